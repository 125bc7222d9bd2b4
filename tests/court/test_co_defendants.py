#!/usr/bin/env python3
"""What each side reads of a defendant's papers, and how they are numbered and forwarded. All
people are invented."""
import json
import subprocess

from support.consortium import Checks
from support.court.court_client import PDF, CourtPlatform
from support.court.court_commands import filing_status
from support.court.registered_suit import GUARANTOR, LAWYER, RegisteredSuit, date_in_days
from support.documents.minimal_files import jpeg
from support.documents.self_checking_html import open_embedded_archive
from support.waiting import until

SHOP, SURETY = 2, 3
MOBILE = "15430000001"
ANSWER = {"rows": {"D8": {"agrees": False, "text": "还过两万元"}}}
check = Checks()


def text_of(pdf):
    text = subprocess.check_output(["pdftotext", "-raw", "-", "-"], input=pdf)
    return "".join(text.decode().split())


def hand_in(visitor, name):
    code, paper = visitor.submit("hand_in", jpeg(name), name=name, text="还过钱")
    assert code == 200, paper
    return paper["number"]


def forward(case, *papers, user="clerk"):
    return case.post_as_staff(user, "forwards", {"papers": list(papers)}, None)


def shown_to(visitor):
    [other] = visitor.get("others")[1]["defendants"]
    return [paper["label"] for paper in other["papers"]], other["withheld"]


def forwarded_names(case):
    return [file["name"] for entry in filing_status(case.filer, "S")["docket"]
            for file in entry.get("files", []) if file["slot"] == "party_paper"]


def write_papers(case):
    """Returns the numbers of the shop's papers."""
    case.add_docket_entry("clerk", "served", party=SHOP)
    keeper = case.sign_in_shopkeeper()
    case.post_defendant_action("clerk", SHOP, "appoint", name="顾明", number=LAWYER,
                               relation="律师", until=date_in_days(90), powers="special")
    case.post_defendant_action("second", SHOP, "allow", agent=1)
    lawyer = case.page.sign_in_defendant(case.number, LAWYER)
    n = {"replaced": keeper.submit("answer", answer={"remarks": "初稿"})[1]["number"]}
    n |= {name: hand_in(keeper, name) for name in ("收条", "错图", "居民身份证", "病历")}
    keeper.call("POST", f"papers/{n['错图']}/take-back")
    n["answer"] = lawyer.submit("answer", answer=ANSWER)[1]["number"]
    n["offer"] = keeper.submit("propose", months=12, monthly="20,000")[1]["number"]
    n["request"] = keeper.submit("request", what="witness", text=f"证人电话{MOBILE}")[1]["number"]
    n["scan"] = case.post_defendant_action("clerk", SHOP, "challenge", PDF + b"%scan",
                                           on=date_in_days(0))[1]["paper"]
    n["address"] = keeper.submit("address", address="青棠区望海街9号",
                                 phone=MOBILE)[1]["number"]
    n["账本"] = hand_in(keeper, "账本")
    labels = [p.get("label") for p in keeper.get("papers")[1]["papers"] if p["kind"] == "evidence"]
    check("exhibits count from 1, and one that is taken back leaves a gap", labels == [
        "被告一证据1：收条", "被告一证据3：居民身份证", "被告一证据4：病历",
        "被告一证据5：账本"], labels)
    return keeper, n


def check_forwarding(case, n):
    def paper(name, **more):
        return {"place": SHOP, "paper": n[name], **more}

    check("a judge does not forward", forward(case, paper("收条"), user="judge")[0] == 403)
    check("a list without papers is refused",
          [forward(case, *papers)[0] for papers in ([], [1], [{"place": SHOP}])] == [400] * 3)
    code, done = forward(case, paper("offer", is_shared=True), paper("居民身份证", is_shared=True),
                         paper("收条", is_shared="yes"))
    check("not even the clerk can share an offer or an identity card",
          code == 200 and len(done["refusals"]) == 3 and not forwarded_names(case), done)
    listed = [*map(paper, ("replaced", "收条", "错图", "居民身份证", "answer", "offer", "request",
                           "scan")), paper("病历", is_shared=False)]
    done = forward(case, *listed)[1]
    names = forwarded_names(case)
    check("one action forwards the papers, and names those that are gone", len(names) == 7
          and [r["paper"] for r in done["refusals"]] == [n["replaced"], n["错图"]], (done, names))
    check("the bank gets the same numbers",
          {"被告一证据1.jpg", "被告一证据3.jpg", "被告一证据4.jpg"} <= set(names), names)
    check("his address for service cannot be passed on",
          forward(case, paper("address", is_shared=True))[1]["refusals"]
          and case.post_defendant_action("clerk", SHOP, "share", paper=n["address"],
                                         is_shared=True)[0] == 409)
    check("a repeat is no error, and changes nothing",
          forward(case, paper("病历", is_shared=True)) == (200, {"refusals": []})
          and case.post_defendant_action("clerk", SHOP, "forward", paper=n["收条"])[0] == 200
          and forwarded_names(case) == names)


def check_reading(case, keeper, n):
    surety = case.page.sign_in_defendant(case.number, GUARANTOR)
    check("an unserved defendant reads nothing", {surety.get(path)[0] for path in (
        "others", f"others/{SHOP}/{n['收条']}/file")} == {409})
    case.add_docket_entry("clerk", "served", party=SURETY)
    check("once served, he sees the answer and the receipt, and that four papers are withheld",
          shown_to(surety) == (["被告一证据1：收条", "答辩状"], 4), surety.get("others"))
    opened = {name for name, number in n.items() for part in ("file", "certificate")
              if surety.get(f"others/{SHOP}/{number}/{part}")[0] != 404}
    check("no other paper opens", opened == {"收条", "answer"}, opened)
    answer = text_of(surety.get(f"others/{SHOP}/{n['answer']}/file")[1])
    check("the answer numbers the exhibits, and names the agent without his number",
          "被告一证据1：收条" in answer and "顾明" in answer and LAWYER not in answer, answer)
    paths = [case.chain.folder / name for name in ("shared.gzcert", "shared")]
    for path, part in zip(paths, ("certificate", "file"), strict=True):
        path.write_bytes(until(lambda part=part: surety.get(f"others/{SHOP}/{n['收条']}/{part}"),
                               lambda got: got[0] == 200)[1])
    check("he verifies the exhibit", case.chain.verify(*paths)[0] == 0)
    archive = open_embedded_archive(surety.get("suit/case.html")[1])
    held = list(map(archive.read, archive.namelist()))
    check("his case file holds the same papers, and tells of the withheld ones",
          {name for name, number in n.items() if keeper.get(f"papers/{number}/file")[1] in held}
          == {"收条", "answer"} and "被告一材料 4 份" in archive.read("说明.txt").decode(),
          archive.namelist())
    return surety


def check_reports(case, keeper, surety):
    hand_in(surety, "笔迹样本")
    clerk = case.staff["clerk"]
    reports = [clerk.call("GET", "filings/ccb.sd/S/files/report.pdf")[1],
               case.filer.get("/v1/filings/S/report.pdf")[2],
               keeper.get("suit/report.pdf")[1], surety.get("suit/report.pdf")[1]]
    exhibits = ["被告一证据1收条", *(f"被告一证据{n}" for n in (3, 4, 5)), "被告二证据1", "错图"]
    listed = [[i for i, name in enumerate(exhibits) if name in text_of(pdf)] for pdf in reports]
    check("each reader's report lists the exhibits that he may open",
          listed == [[0, 1, 2, 3, 4], [0, 1, 2], [0, 1, 2, 3], [0, 4]], listed)
    check("with the result", "提交后存证，此后未改动" in text_of(reports[3]))
    contest = json.dumps(clerk.call("GET", "cases/ccb.sd/S/contest")[1], ensure_ascii=False)
    check("the judge's page has the same numbers",
          '"被告一证据5"' in contest and '"被告二证据1"' in contest, contest)


def check_later_choice(case, surety, n):
    def share(name, is_shared=True, user="clerk"):
        return case.post_defendant_action(user, SHOP, "share", paper=n[name],
                                          is_shared=is_shared)[0]

    codes = [share("offer"), share("居民身份证"), share("账本"), share("错图"), share("scan", None),
             share("scan", user="judge"), share("scan"), share("收条", False)]
    check("the clerk shares a reviewed scan later, or withholds a shared paper",
          codes == [409, 409, 409, 404, 400, 403, 200, 200]
          and shown_to(surety) == (["答辩状", "管辖权异议申请书"], 4), codes)
    case.add_docket_entry("judge", "dropped", PDF + b"%dropped", party=SURETY)
    check("a dropped defendant reads no more", shown_to(surety) == ([], 0))


def check_private_by_name(case, keeper):
    """He can fill in the court's forms by hand, and hand in their photographs as exhibits."""
    names = ["送达地址确认书", "手写的调解方案", "授权委托书", "现住址证明", "借条"]
    numbers = [hand_in(keeper, name) for name in names]
    forward(case, *({"place": SHOP, "paper": number} for number in numbers))
    shared = [p["content"]["name"] for p in keeper.get("papers")[1]["papers"]
              if p["number"] in numbers and p["is_shared"]]
    check("an exhibit that is named like a private paper waits for the clerk's word",
          shared == ["借条"], shared)


def main():
    with CourtPlatform() as chain:
        case = RegisteredSuit(chain)
        keeper, n = write_papers(case)
        check_forwarding(case, n)
        surety = check_reading(case, keeper, n)
        check_reports(case, keeper, surety)
        check_later_choice(case, surety, n)
        check_private_by_name(case, keeper)
    check.finish()


if __name__ == "__main__":
    main()
