#!/usr/bin/env python3
"""What a defendant's signed papers say in his name: his answer, his address and his agent's
authority. All people are invented."""
import json
import subprocess

from support.consortium import Checks
from support.court.court_client import PDF, CourtPlatform, filing_party
from support.court.court_commands import filing_status
from support.court.court_restore import CourtPageClient
from support.court.registered_suit import (
    ELEMENTS, GUARANTOR, LAWYER, PARTICIPANTS, RegisteredSuit, date_in_days)

check = Checks()
FILED = {"address": "云汀市旧街1号", "phone": "15400000001", "employer": "旧厂"}
OWN = {"address": "澜屿县新街9号", "phone": "+852 5550 0009", "employer": "新厂"}
CLAUSE = "借款合同第八条约定的保证人的诉讼文书送达地址：罗春燕，云汀市旧街1号。"
SURETY = filing_party("defendant", GUARANTOR, name="罗春燕", type="person",
                      address=FILED["address"], phone=FILED["phone"],
                      elements={"employer": FILED["employer"],
                                "electronic_service": "签约时已同意"})
ACCELERATED = ELEMENTS | {
    "early_maturity": "是", "facts_text": "原告宣布借款提前到期，通知于2026年10月24日送达。",
    "security_claim": "被告罗春燕承担连带清偿责任",
    "other_facts": f"1. 借款合同第八条约定的诉讼文书送达地址：罗春燕商店，东街。\n2. {CLAUSE}"}


def text_of(pdf):
    return "".join(subprocess.run(["pdftotext", "-raw", "-", "-"], input=pdf, capture_output=True,
                                  check=True).stdout.decode().split())


def judge_reads(case, page):
    if "judge" not in case.staff:
        case.staff["judge"] = CourtPageClient(case.desk_port, "judge")
    return case.staff["judge"].call("GET", f"cases/ccb.sd/S/{page}")[1]


def questions_of(visitor):
    return {q["number"]: q for q in visitor.get("suit/questions")[1]["questions"]}


def sign(visitor, answer):
    """The text of the signed 答辩状."""
    code, paper = visitor.submit("answer", answer=answer)
    assert code == 200, paper
    return text_of(visitor.get(f"papers/{paper['number']}/file")[1])


def check_questions(keeper, guarantor):
    asked = questions_of(guarantor)
    check("no question ticks both a fact and a claim",
          all(len({row["row"][0] for row in q["rows"]}) < 2 for q in asked.values()), asked)
    check("the notice is asked about with its day",
          any("2026年10月24日" in q["asks"] and not q["rows"] for q in asked.values()), asked)
    asks = "".join(q["asks"] for q in questions_of(keeper).values())
    check("the head of a shop is asked about the shop, and a person about himself",
          "恒润五金店签过" in asks and "您" not in asks and "您签过" in asked[7]["asks"]
          and [v.get("suit")[1].get("is_own") for v in (keeper, guarantor)] == [False, True], asks)


def check_concessions(case, guarantor):
    asked = questions_of(guarantor)

    def answer(choices):
        """Returns the claims that he is shown, the signed text, and what the judge reads."""
        typed = {"replies": {n: {"choice": choice, "claim": asked[n]["claim"]}
                             for n, choice in choices.items()}}
        guarantor.call("POST", "draft", {"draft": {"answer": typed}})
        shown = [row["row"] for row in guarantor.get("draft/concessions")[1]["concessions"]]
        text = sign(guarantor, typed)
        return shown, text, {i["key"]: i["opinions"][1]
                             for i in judge_reads(case, "contest")["issues"]}

    facts = {n: "yes" for n, q in asked.items() if q["subject"] in ("fact", "notice")}
    shown, text, said = answer(facts | {6: "yes"})
    check("true answers about the facts concede no claim", shown == [] and all(w in text for w in (
        "对借款期限有无异议无☑有□", "解除合同有无异议无□有□", "对担保权利诉请有无异议无□有□",
        "对本金有无异议无□有□", "确认原告的通知于2026年10月24日送达")), text)
    check("the judge reads the admitted facts, and no agreement with the claims",
          [(said[key]["stance"], said[key]["admissions"]) for key in ("topic-3", "topic-7")]
          == [("silent", ["借款期限", "提前到期通知的送达"]), ("silent", ["保证合同"])], said)
    shown, text, said = answer(facts | {11: "no"})
    check("a notice that did not arrive is a disputed issue",
          "否认原告的通知于2026年10月24日送达" in text and said["topic-3"]["stance"] == "objects"
          and said["topic-3"]["objections"][0]["what"] == "提前到期通知的送达", said)
    shown, text, said = answer(facts | {5: "no", 14: "yes", 6: "yes"})
    check("he concedes no sum after he has disputed the repayments", shown == ["B3"]
          and "对本金有无异议无□有□" in text and said["topic-6"]["stance"] != "agrees", said)
    shown, text, said = answer(facts | {14: "yes", 6: "yes", 16: "no"})
    check("the claims that he accepts are listed before he signs, and ticked",
          shown == ["B1", "B2", "B3", "B8"] and "解除合同有无异议无☑有□" in text
          and [said[f"topic-{n}"]["stance"] for n in (3, 6, 7)] == ["agrees", "agrees", "objects"],
          (shown, said))
    check("he cannot admit words that he has not read", guarantor.submit(
        "answer", answer={"replies": {14: {"choice": "yes", "claim": "旧的说法"}}})[0] == 409)


def check_address(case, keeper, guarantor):
    def service():
        return judge_reads(case, "defendants")["parties"][1].get("service")

    check("he sees what the bank has filed",
          guarantor.get("suit")[1]["served"].get("contact") == FILED)
    check("the judge sees it too, with the contract's clause",
          service() == {"filed": FILED, "clause": CLAUSE, "electronic": "签约时已同意"}, service())
    for members, words in (({"address": " "}, "送达地址"), ({"phone": "问我"}, "联系电话")):
        code, refusal = guarantor.submit("address", **OWN | members)
        check(f"a wrong {words} is refused", code == 400 and words in refusal["detail"], refusal)
    paper = guarantor.submit("address", **OWN)[1]
    number, own = paper["number"], [value.replace(" ", "") for value in OWN.values()]
    text = text_of(guarantor.get(f"papers/{number}/file")[1])
    check("his correction is a signed paper with a receipt, which the judge reads",
          all(w in text for w in ("送达地址确认书", "受送达人：罗春燕", *own))
          and paper["sm3"] in paper["receipt"] and service()["confirmed"].items() >= OWN.items(),
          text)
    waiting = case.staff["clerk"].call("GET", "forwards")[1]["papers"]["rows"]
    check("it is neither forwarded nor taken back", "forward_by" not in paper
          and number not in [row.get("paper") for row in waiting]
          and case.post_defendant_action("clerk", 3, "forward", paper=number)[0] == 409
          and guarantor.call("POST", f"papers/{number}/take-back")[0] == 409)
    texts = [sign(guarantor, {"remarks": "无"}),
             *(text_of(guarantor.get(f"forms/{name}")[1]) for name in ("answer", "challenge"))]
    check("his other papers refer to it, and have neither version", all(
        "见《送达地址确认书》" in text and not any(w in text for w in (*own, *FILED.values()))
        for text in texts), texts)
    case.post_defendant_action("clerk", 3, "forward", paper=number + 1)
    seen = [filing_status(case.filer, "S"), keeper.get("suit")[1], keeper.get("papers")[1]]
    check("neither the bank nor the other defendant can read it",
          OWN["address"] not in json.dumps(seen, ensure_ascii=False)
          and case.filer.get(f"/v1/files/{paper['sm3']}")[0] == 404
          and keeper.get(f"suit/papers/{paper['sm3']}")[0] == 404)
    case.post_defendant_action("clerk", 3, "address", PDF, on=date_in_days(0),
                               address="石榴峪区3号")
    check("a later one on paper counts, and the first stays",
          service()["confirmed"]["address"] == "石榴峪区3号"
          and guarantor.get(f"papers/{number}/file")[0] == 200, service())
    check("an older program takes both for removed papers", case.chain.databases["court"].sql(
        "SELECT count(*) FROM party_paper WHERE kind = 5 AND removed_ms > 0") == [(2,)])


def check_address_outside(case, keeper, guarantor):
    def asked():
        """For the guarantor: on the case's page, on the defendants' page, and in the list."""
        return [*("domicile_question" in clerk_reads(path)["parties"][-1]
                  for path in ("S", "S/defendants")),
                "罗春燕在内地有无住所，待确认" in str(clerk.call("GET", "cases")[1])]

    def clerk_reads(path):
        return clerk.call("GET", f"cases/ccb.sd/{path}")[1]

    clerk = case.staff["clerk"]
    code, refusal = guarantor.submit("address", **OWN | {"address": "新街👍9号"})
    check("an address that cannot be printed is refused",
          code == 400 and "无法打印" in refusal["detail"], refusal)
    check("addresses in the mainland prompt no question", not any(asked()), asked())
    before = filing_status(case.filer, "S")
    guarantor.submit("address", **OWN | {"address": "香港九龙弥敦道9号"})
    check("one outside prompts the question about her domicile", all(asked()), asked())
    check("and tells the others nothing",
          filing_status(case.filer, "S") == before and "弥敦道" not in str(keeper.get("others")[1]))
    case.add_docket_entry("clerk", "domicile", party=3, result="mainland")
    check("the clerk's entry answers it", not any(asked()), asked())
    case.post_defendant_action("clerk", 3, "address", PDF + b"%moved", on=date_in_days(0),
                               address="澳门新马路1号")
    check("a later address on paper prompts it again", all(asked()), asked())
    for _ in range(2):
        case.post_as_staff("clerk", "docket",
                           {"code": "domicile", "party": 3, "result": "mainland"}, None)
    entries = [e for e in filing_status(case.filer, "S")["docket"] if e["code"] == "domicile"]
    check("and the same answer ends it, with one more entry",
          not any(asked()) and len(entries) == 2, entries)
    case.commands.act("clerk", "correct", "S", "--text", "号码有误",
                      "--set", "/participants/2/id_number=H12345678")
    check("another person in her place does not inherit her domicile", all(asked()), asked())


def check_authority(keeper, guarantor):
    agent = keeper.call("POST", "agents", {
        "act": "appoint", "name": "韩律", "number": LAWYER, "relation": "律师",
        "until": "2099-03-01", "powers": "special"})[1]["served"]["agents"][0]["id"]
    text = text_of(keeper.get(f"forms/authority?agent={agent}")[1])
    check("the 授权委托书 has the agent, his authority and its term", all(w in text for w in (
        "姓名：韩律", LAWYER, "关系：律师", "一般授权□", "特别授权☑", "至2099年3月1日止")), text)
    check("the other defendant does not get it",
          guarantor.get(f"forms/authority?agent={agent}")[0] == 404)
    check("the blank form has no tick", "☑" not in text_of(keeper.get("forms/authority")[1]))


def main():
    with CourtPlatform() as chain:
        case = RegisteredSuit(chain, [*PARTICIPANTS[:2], SURETY], ACCELERATED)
        for place in (2, 3):
            case.add_docket_entry("clerk", "served", party=place)
        keeper, guarantor = case.sign_in_shopkeeper(), case.page.sign_in_defendant(case.number,
                                                                                   GUARANTOR)
        check_questions(keeper, guarantor)
        check_authority(keeper, guarantor)
        check_address(case, keeper, guarantor)
        check_concessions(case, guarantor)
        check_address_outside(case, keeper, guarantor)
    check.finish()


if __name__ == "__main__":
    main()
