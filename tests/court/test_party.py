#!/usr/bin/env python3
"""Defendants at the court's page, from entering to the judgment. All people are invented."""
import base64
import http.client
import json
import re
import shutil
import subprocess
from datetime import date

from support.clock import WITH_FAKETIME
from support.consortium import Checks, run
from support.court.court_client import (
    COURT, PDF, CourtPlatform, FilingClient, evidence_item, filing_document, filing_party, sm3,
    upload_status_as_file)
from support.court.court_commands import RULING, filing_status
from support.court.court_restore import CourtPageClient, restore_older_backup
from support.court.docket_form import enter_step
from support.court.registered_suit import (
    CARD, COMPLAINT, GUARANTOR, KEEPER, LAWYER, PARTICIPANTS, PRESERVATION, SHOP, RegisteredSuit,
    date_in_days)
from support.defendant_portal import PHOTO, DefendantClient
from support.http_api.route_table import ROUTES
from support.loans.scripted_loan import ScriptedLoan, export_new_events
from support.recovery.backups import MASTERS, restore, run_for_json
from support.waiting import is_listening, until

from check_digits import id_number

check = Checks()
RETYPED, NAMESAKE = (id_number("379999", "19800101", n) for n in (2, 4))
WORDS = "已转到放款的账户"
ANSWER = {"rows": {"D1": {"agrees": True}, "D8": {
    "agrees": False, "text": WORDS, "paid": [{"on": "2026-05-28", "amount": "5,000"}]}}}
MIB = 1024 * 1024


def text_of(pdf):
    return "".join(subprocess.run(["pdftotext", "-raw", "-", "-"], input=pdf, capture_output=True,
                                  check=True).stdout.decode().split())


def refused(what, answer, code, words=""):
    check(what, answer[0] == code and words in answer[1]["detail"], answer)


def check_tickets(case):
    page = case.page
    answer = page.request_sign_in_ticket(case.number, GUARANTOR, key=case.filer.key)
    check("the plaintiff's key gets no ticket", answer[1].get("code") == "key_unknown", answer)
    check("the identity service cannot read filings",
          FilingClient(case.chain.court_port, page.key).get("/v1/filings")[0] == 401)
    refused("an old identity check gets no ticket",
            page.request_sign_in_ticket(case.number, GUARANTOR, checked_s_ago=400), 400,
            "checked_at")
    stranger = case.try_defendant_sign_in(ticket=page.get_sign_in_ticket(case.number, LAWYER))
    unknown = case.try_defendant_sign_in(
        ticket=page.get_sign_in_ticket(case.number.replace("号", "0号"), GUARANTOR))
    check("a stranger and an unknown case get the same words",
          stranger == unknown and stranger[0] == 403, (stranger, unknown))
    year, court, serial = re.findall(r"\d+", case.number)
    wide = case.number.translate({digit: digit + 0xfee0 for digit in b"0123456789"})
    for typed in (f"{year} 鲁{court} 民初 {serial}",
                  f"〔{year}〕鲁{court}民初字第00{serial}号", wide):
        ticket = page.get_sign_in_ticket(typed, GUARANTOR)
        check(f"{typed} finds the case",
              case.try_defendant_sign_in(ticket=ticket)[1].get("person") == "罗春燕")
    refused("a ticket works once", case.try_defendant_sign_in(ticket=ticket), 403, "已过期")
    ticket = page.get_sign_in_ticket(case.number, GUARANTOR)
    case.chain.databases["court"].sql("UPDATE party_ticket SET issued_ms = issued_ms - 61000")
    refused("a ticket works for a minute", case.try_defendant_sign_in(ticket=ticket), 403, "已过期")
    first, second = case.sign_in_shopkeeper(), case.sign_in_shopkeeper()
    check("a second entry ends the first",
          (first.get("suit")[0], second.get("suit")[0]) == (401, 200))


def check_listener(case):
    def fetch(port, path):
        connection = http.client.HTTPConnection("127.0.0.1", port)
        connection.request("GET", path)
        return connection.getresponse().status

    paths = ("/", "/court.html", "/api/session", "/v1/policy")
    check("the public listener has no desk", {fetch(case.page.port, p) for p in paths} == {404})
    check("the rules name the page", case.filer.get("/v1/policy")[2]["party_page"] == case.page.url)
    nobody = DefendantClient(case.page.port)
    check("anybody gets the courts and a blank form", nobody.get("entry")[1]["courts"]
          and "答辩状" in text_of(nobody.get("entry/forms/answer")[1]))


def walk_routes(visitor, query=""):
    """The status of each route that needs a session."""
    return {f"{r.method} {path}": visitor.call(r.method, re.sub(r"\{\w+\}", "1", path) + query)[0]
            for r in ROUTES if r.door == "party" and r.act.act not in ("open", "session")
            for path in [r.path.removeprefix("/party/api/")]}


def check_before_service(case, keeper):
    check("every route needs a session",
          set(walk_routes(DefendantClient(case.page.port)).values()) == {401})
    check("before service he sees nothing of the case", "served" not in keeper.get("suit")[1]
          and "示例银行" not in text_of(keeper.get("forms/answer")[1]))
    passed = {route for route, code in walk_routes(keeper).items() if code != 409}
    check("and the other routes refuse",
          passed == {"GET suit", "GET forms/{name}", "POST ways"}, passed)
    codes = [keeper.call("POST", "ways", {"act": "agree", "step": step})[0]
             for step in ("service", "hearing")]
    check("he may consent to online service alone", codes == [200, 409], codes)


def check_reading(case, keeper):
    case.add_docket_entry("clerk", "served", party=2)
    served = keeper.get("suit")[1]["served"]
    check("he has his own deadline and the parts of the sum",
          served["answer_by"] >= date_in_days(14)
          and served["claim"] == {"total": "530978.61", "principal": "500001.00",
                                  "penalty": "30977.61", "until": "2026-06-30"}, served)
    check("the guarantor is not served by that",
          case.page.sign_in_defendant(case.number, GUARANTOR).get("suit")[1]["state"] == "unserved")
    files = [keeper.get(f"suit/{path}")[1] for path in
             (f"papers/{sm3(COMPLAINT)}", "evidence/1", "evidence/1/certificate")]
    check("he opens the complaint, the evidence and its certificate",
          files == [COMPLAINT, case.contract, case.certificate])
    first = until(lambda: keeper.get("suit")[1]["served"]["evidence"][0], lambda e: "fixing" in e)
    check("with the court's result", first["result"] == "matches", first)
    check("he gets questions", keeper.get("suit/questions")[1]["questions"])
    refused("another's identity card stays closed",
            keeper.get("suit/evidence/3"), 403, "到法院查阅")
    for name, content in (("that card", CARD), ("a request to freeze assets", PRESERVATION)):
        refused(f"no digest opens {name}", keeper.get(f"suit/papers/{sm3(content)}"), 404)


def check_codes(case):
    """Returns the guarantor, who has entered with a code."""
    def attempt(code, number=GUARANTOR):
        return case.try_defendant_sign_in(case_number=case.number, number=number, code=code)

    case.add_docket_entry("clerk", "served", party=3)
    code = case.post_defendant_action("clerk", 3, "hand_out")[1]["code"]
    wrong = [attempt("1") for _ in range(4)]
    check("a code is no other person's, and all refusals read alike",
          wrong[0][0] == 403 and attempt(code, SHOP) == attempt(code, LAWYER) == wrong[0])
    check("it outlasts four mistakes", attempt(code.replace("-", " "), GUARANTOR.lower())[0] == 200)
    check("the fifth in a row ends it", [attempt(c) for c in [*"11111", code]][-1] == wrong[0])
    guarantor = DefendantClient(case.page.port)
    guarantor.start_session(case_number=case.number, number=GUARANTOR,
                            code=case.post_defendant_action("clerk", 3, "hand_out")[1]["code"])
    check("a new code lets her in, to her own card", guarantor.get("suit/evidence/3")[1] == CARD)
    return guarantor


def check_bad_input(keeper):
    for name, file, code, words in [
            ("an empty file", b"", 400, "为空"), ("a web page", b"<html>", 400, "JPG、PNG"),
            ("a HEIC photograph", b"\0\0\0\x18ftypheic", 400, "HEIC"),
            ("one byte too many", PHOTO.ljust(20 * MIB + 1), 413, "20 MB"),
            ("a far larger file", PHOTO.ljust(22 * MIB), 413, "20 MB")]:
        refused(f"{name} is refused", keeper.submit("hand_in", file, name="截图", text="还款"),
                code, words)
    for act, members, code, words in [
            ("answer", {}, 400, "答辩"), ("challenge", {"text": " "}, 400, "理由"),
            ("challenge", {"text": "字" * 2001}, 400, "2000"),
            ("dispute", {"item": 2, "points": ["true"], "text": "假"}, 404, "序号"),
            ("dispute", {"item": 1, "points": ["true", 7], "text": "假"}, 400, "真实性"),
            ("propose", {"months": 12}, 400, "每月"), ("request", {"text": "请"}, 400, "申请事项"),
            ("forward", {"paper": 1}, 403, ""), ("serve", {}, 400, ""), ("close", {}, 400, "")]:
        refused(f"a wrong {act} is refused", keeper.submit(act, **members), code, words)
    refused("so is a huge draft", keeper.call("POST", "draft", {"draft": {"a": "x" * 300000}}), 413)
    check("refusals leave nothing behind", keeper.get("papers")[1] == {"papers": []})


def check_writing(case, keeper, guarantor):
    """Leaves the papers 1 (evidence) and 3 (answer)."""
    before = filing_status(case.filer, "S")["docket"]
    keeper.call("POST", "draft", {"draft": {"answer": ANSWER}})
    check("he previews his draft", WORDS in text_of(keeper.get("draft/answer")[1]))
    exhibit = {"name": "转账截图", "text": WORDS, "rows": ["D8"]}
    paper = keeper.submit("hand_in", PHOTO, **exhibit)[1]
    check("while the bank is down, evidence gets a receipt and waits for the chain",
          paper["receipt"].split("\n")[3:7] == [COURT, "party", "S/2", sm3(PHOTO)]
          and paper["check"]["result"] == "pending", paper)
    refused("its certificate comes later", keeper.get("papers/1/certificate"), 409, "回执")
    check("a repeat returns the same paper", keeper.submit("hand_in", PHOTO, **exhibit)[1] == paper)
    keeper.submit("answer", answer={"rows": {"D1": {"agrees": True}}})
    answer = keeper.submit("answer", answer=ANSWER, on=date_in_days(-3))[1]
    pdf = keeper.get("papers/3/file")[1]
    check("the answer is a PDF with his words and evidence, under today's receipt",
          all(word in text_of(pdf) for word in (WORDS, "转账截图"))
          and sm3(pdf) in answer["receipt"]
          and answer["came_on"] == answer["received_at"][:10], answer)
    challenge = keeper.submit("challenge", text="约定了仲裁")[1]
    check("a challenge after the answer is marked", challenge["is_after_answer"], challenge)
    keeper.call("POST", "papers/4/take-back")
    check("replaced and withdrawn papers are gone",
          [p["number"] for p in keeper.get("papers")[1]["papers"]] == [1, 3])
    check("the plaintiff has learnt nothing", filing_status(case.filer, "S")["docket"] == before
          and case.filer.get(f"/v1/files/{sm3(PHOTO)}")[0] == 404)
    check("nor has the other defendant", guarantor.get("draft")[1] == {"draft": {}}
          and guarantor.get("papers/1/file")[0] == 404
          and set(walk_routes(guarantor, "?place=2").values()) == {404})
    both = case.page.sign_in_defendant(case.number, GUARANTOR, [SHOP])
    check("a person who is two defendants chooses between them",
          [len(both.get(f"papers?place={place}")[1]["papers"]) for place in (2, 3)] == [2, 0])


def check_late_certificate(case):
    """The guarantor's evidence was forwarded while the bank was down."""
    entries = until(lambda: [e for e in filing_status(case.filer, "S")["docket"]
                             if e["code"] == "party_evidence" and e["party"] == 3],
                    lambda found: len(found) > 1)
    check("a certificate follows evidence that was forwarded without it, once",
          [(e["paper"], [file["slot"] for file in e["files"]]) for e in entries]
          == [(1, ["party_paper", "party_content"]), (1, ["party_certificate"])], entries)
    paths = [case.chain.folder / name for name in ("late.gzcert", "late")]
    for path, entry in zip(paths, (entries[-1], entries[0]), strict=True):
        path.write_bytes(case.filer.get(f"/v1/files/{entry['files'][0]['sm3']}")[2])
    check("and the plaintiff verifies the file with it", case.chain.verify(*paths)[0] == 0)


def check_chain(case, keeper):
    check("his draft has survived the court's crash",
          keeper.get("draft")[1]["draft"] == {"answer": ANSWER})
    paper = until(lambda: keeper.get("papers")[1]["papers"][0],
                  lambda p: p["check"]["result"] != "pending")
    check("once the bank is back, the court verifies his evidence",
          paper["check"]["result"] == "matches", paper)

    def is_valid(path, content):
        folder = case.chain.folder
        (folder / "his.gzcert").write_bytes(keeper.get(path)[1])
        (folder / "his").write_bytes(content)
        return case.chain.verify(folder / "his.gzcert", folder / "his")[0] == 0

    check("anybody verifies his photograph and his receipt", is_valid("papers/1/certificate", PHOTO)
          and is_valid("papers/1/receipt/certificate", keeper.get("papers/1/receipt")[1]))
    check("but not an altered photograph", not is_valid("papers/1/certificate", PHOTO + b" "))


def check_forwarding(case, keeper):
    keeper.submit("dispute", item=3, points=["relevant", "true"], text=WORDS)
    keeper.submit("propose", months=12, monthly="20,000")
    keeper.submit("request", what="order", text=WORDS)
    keeper.submit("challenge", text=WORDS)
    for number in (1, 3, 5, 6, 7, 8):
        case.post_defendant_action("clerk", 2, "forward", paper=number)
    entries = filing_status(case.filer, "S")["docket"][-6:]
    check("forwarding adds a docket entry of each kind",
          [(e["code"], e.get("rows") or e.get("items"), e.get("text")) for e in entries] == [
              ("party_evidence", ["D8"], None), ("defence", ["D8"], None),
              ("objection", [3], "对真实性、关联性有异议"), ("settlement_offer", None, None),
              ("party_request", None, "申请调查取证"), ("jurisdiction_objection", None, None)],
          entries)
    photo, content, certificate = (case.filer.get(f"/v1/files/{file['sm3']}")[2]
                                   for file in entries[0]["files"])
    check("the plaintiff fetches file, words and certificate", photo == PHOTO
          and json.loads(content)["text"] == WORDS and "entry" in json.loads(certificate))
    refused("a forwarded paper stays", keeper.call("POST", "papers/1/take-back"), 409, "已转送")


def check_judge(case, keeper):
    refused("a refusal needs a reason",
            case.post_defendant_action("judge", 2, "decide", paper=7, granted=False), 400)
    case.post_defendant_action("judge", 2, "decide", paper=7, granted=False, text="可自行取得")
    request = keeper.get("papers")[1]["papers"][-2]
    check("he reads the decision",
          (request["ruling"], request["reason"]) == ("refused", "可自行取得"))
    answer_by, holiday = date_in_days(40), f"{int(date_in_days(0)[:4]) + 1}-10-01"
    case.post_defendant_action("judge", 2, "extend", what="answer", until=answer_by)
    case.add_docket_entry("judge", "proof_due", until=holiday)
    served = keeper.get("suit")[1]["served"]
    check("and his new deadline", served["answer_by"] == answer_by)
    check("the period for evidence outlasts a holiday, as the plaintiff's does",
          holiday < served["proof_by"] < f"{holiday[:8]}12", served["proof_by"])
    def count_acts():
        return case.chain.databases["court"].sql(
            "SELECT count(*) FROM audit WHERE action = 'party_act'")[0][0]
    before = count_acts()
    codes = {keeper.call("POST", "ways", {"act": act, "step": "hearing"})[0]
             for act in ("agree", "agree", "decline", "decline")}
    check("a choice that changes nothing is not recorded",
          codes == {200} and count_acts() == before + 2, (codes, before, count_acts()))
    refused("a withdrawn consent waits",
            case.post_defendant_action("clerk", 2, "begin", step="hearing"), 409, "法官")
    case.post_defendant_action("judge", 2, "way", step="hearing", way="off")
    case.post_defendant_action("clerk", 2, "begin", step="hearing")
    ways = [(way["way"], way["has_begun"]) for way in keeper.get("suit")[1]["ways"]]
    check("each step has its own way",
          ways == [("on", False), *[("unsaid", False)] * 3, ("off", True)], ways)


def check_paper_answer(case):
    refused("a paper needs its day", case.post_defendant_action("clerk", 3, "answer", PDF), 400,
            "收到日期")
    refused("which is not before the suit",
            case.post_defendant_action("clerk", 3, "answer", PDF, on=date_in_days(-9)), 400)
    case.post_defendant_action("clerk", 3, "answer", PDF, on=date_in_days(0))
    papers = case.page.sign_in_defendant(case.number, GUARANTOR).get("papers")[1]["papers"]
    check("the clerk enters an answer on paper",
          [(p["is_on_paper"], p["sm3"]) for p in papers[1:]] == [(True, sm3(PDF))], papers)


def check_late_evidence(case, keeper):
    case.chain.databases["court"].sql("UPDATE party_state SET proof_by = 20000")  # in 2024
    large = PHOTO.ljust(20 * MIB)
    paper = keeper.submit("hand_in", large, name="账本", text="还款")[1]
    check("late evidence of the largest size is accepted and marked",
          paper["is_late"] and keeper.get("papers/9/file")[1] == large, paper)
    keeper.call("POST", "papers/9/take-back")


def check_admissions(case, keeper, lawyer):
    """The lawyer has general powers. Every answer here has the same words."""
    rows = {row["row"]: {"agrees": True} for question in
            keeper.get("suit/questions")[1]["questions"] for row in question["rows"]}

    def opinions_after(writer):
        writer.submit("answer", answer={"rows": rows | ANSWER["rows"]})
        issues = case.staff["judge"].call("GET", "cases/ccb.sd/S/contest")[1]["issues"]
        return {issue["key"]: issue["opinions"][0] for issue in issues}

    said = opinions_after(lawyer)
    check("with general powers an agent objects, but admits nothing",
          said["topic-5"]["stance"] == "objects"
          and "特别授权" in said["topic-6"].get("silence", ""), said)
    check("the defendant confirms the answer by submitting it himself",
          opinions_after(keeper)["topic-6"]["stance"] == "agrees"
          and keeper.get("papers")[1]["papers"][-1]["by"] == "恒润五金店")
    ruling = case.chain.folder / "ruling.pdf"
    ruling.write_bytes(RULING)
    case.filer.post({"reference": "MORE", "kind": "amendment", "about": "S", "court": COURT,
                     "amount": "999999.00",
                     "documents": [filing_document("amendment_request", PDF)]})
    case.commands.act("judge", "grant", "MORE", "--ruling", ruling)
    check("and again after an amendment", opinions_after(keeper)["topic-6"]["stance"] == "agrees")


def check_agents(case, keeper):
    terms = {"name": "顾明", "number": LAWYER, "relation": "律师", "until": date_in_days(90),
             "powers": "general"}
    for wrong in ({"until": date_in_days(-1)}, {"number": LAWYER[:-1] + "0"}):
        refused(f"an appointment with {wrong} is refused",
                keeper.call("POST", "agents", {"act": "appoint", **terms, **wrong}), 400)
    appointed = keeper.call("POST", "agents", {"act": "appoint", **terms})[1]
    agent = appointed["served"]["agents"][0]["id"]
    refused("a defendant cannot allow his agent",
            keeper.call("POST", "agents", {"act": "allow", "agent": agent}), 403)
    refused("an agent waits for the clerk",
            case.try_defendant_sign_in(ticket=case.page.get_sign_in_ticket(case.number, LAWYER)),
            403)
    case.post_defendant_action("clerk", 2, "allow", agent=agent)
    lawyer = case.page.sign_in_defendant(case.number, LAWYER)
    check("then he writes under his own name",
          lawyer.submit("request", what="witness", text="店员")[1]["by"] == "顾明")
    refused("settling needs special powers", lawyer.submit("propose", text="分期"), 403, "特别授权")
    check_admissions(case, keeper, lawyer)
    refused("he appoints nobody", lawyer.call("POST", "agents", {"act": "appoint", **terms}), 403)
    keeper.call("POST", "agents", {"act": "revoke", "agent": agent})
    refused("revoking ends his session", lawyer.get("suit"), 401)
    case.post_defendant_action("clerk", 3, "appoint", **{**terms, "powers": "special"})
    refused("at the counter, allowing needs a second clerk",
            case.post_defendant_action("clerk", 3, "allow", agent=agent + 1), 403, "另一名")
    case.post_defendant_action("second", 3, "allow", agent=agent + 1)
    refused("nobody revokes another's agent",
            keeper.call("POST", "agents", {"act": "revoke", "agent": agent + 1}), 404)
    lawyer.start_session(case_number=case.number, number=LAWYER,
                         code=case.post_defendant_action("clerk", 3, "hand_out",
                                                         agent=agent + 1)[1]["code"])
    check("with special powers he settles",
          "S/3" in lawyer.submit("propose", text="分期")[1]["receipt"])
    case.post_defendant_action("clerk", 3, "revoke", agent=agent + 1)
    case.post_defendant_action("clerk", 3, "appoint", **terms)
    assert case.post_defendant_action("second", 3, "allow", agent=agent + 2)[0] == 200
    refused("a new appointment does not revive the revoked one's session", lawyer.get("suit"), 401)


def check_judgment(case, keeper):
    case.add_docket_entry("judge", "decision", RULING, result="judgment", days=10)
    refused("the judgment closes his case", keeper.submit("propose", text="分期"), 409, "已经结束")
    case.add_docket_entry("clerk", "decision_served", party=3)
    check("he cannot read it before his own service",
          "judgment" not in keeper.get("suit")[1]["served"]
          and keeper.get(f"suit/papers/{sm3(RULING)}")[0] == 404)
    case.add_docket_entry("clerk", "decision_served", party=2)
    judgment = keeper.get("suit")[1]["served"]["judgment"]
    check("then he has it, with his last day to appeal", judgment["appeal_by"] >= date_in_days(14)
          and keeper.get(f"suit/papers/{judgment['sm3']}")[1] == RULING, judgment)


def check_session_limits(case):
    clock = case.chain.folder / "clock"

    def status_at(minutes, visitor):
        clock.with_suffix(".new").write_text(f"+{minutes * 60}\n")
        clock.with_suffix(".new").replace(clock)
        return visitor.get("suit")[0]

    clock.write_text("+0\n")
    check("the court stops when asked", case.chain.stop("court") == 0)
    case.chain.start_program("court", "court", case.chain.place / "platform.yaml", {
        "LD_PRELOAD": WITH_FAKETIME, "NO_FAKE_STAT": "1",
        "FAKETIME_TIMESTAMP_FILE": str(clock), "FAKETIME_NO_CACHE": "1",
        "FAKETIME_DONT_FAKE_MONOTONIC": "1", "ASAN_OPTIONS": "verify_asan_link_order=0"})
    busy, idle = case.sign_in_shopkeeper(), case.page.sign_in_defendant(case.number, GUARANTOR)
    check("a session ends after ten idle minutes",
          (status_at(7, busy), status_at(10, idle)) == (200, 401))
    codes = [status_at(minutes, busy) for minutes in (*range(14, 57, 7), 60)]
    check("and after an hour in all", codes == [200] * 7 + [401], codes)
    case.chain.kill("court")


def check_restore(case):
    """The court loses a forwarded paper, and takes its docket entry back from the plaintiff."""
    held = {}

    def forward(filer):
        case.staff = {}
        case.post_defendant_action("clerk", 3, "forward", paper=2)
        case.add_docket_entry("judge", "decision", RULING, result="judgment", reason="代为登记")
        held.update(filing_status(filer, "S"))

    case.filer, case.staff = restore_older_backup(case.chain, forward), {}
    upload_status_as_file(case.filer, held)
    case.filer.post(case.line)
    told = case.commands.act("clerk", "show", "S")["told"]
    check("after a restore, a forwarding waits to be entered again", "defence" in str(told), told)
    check("so does a judgment with its reason", "代为登记" in str(told), told)


def check_backup(case):
    """The court gets new master keys, and later comes back from a backup in another folder."""
    def holdings():
        keeper = case.sign_in_shopkeeper()
        return [keeper.get(path) for path in ("draft", "papers/1/file", "papers/3/receipt")]

    chain, new = case.chain, case.chain.folder / "restored"
    config, before = chain.place / "platform.yaml", holdings()
    code = case.post_defendant_action("clerk", 3, "hand_out")[1]["code"]
    chain.stop("court")
    done = run("make-master", "--replace", "--config", config, "--by", "管理员")
    assert done.returncode == 0, done
    chain.start_platform()
    made = run_for_json("court", "backup", "--to", chain.folder / "shelf", "--config", config)
    chain.stop("court")
    done = restore(chain, made["file"], new)
    assert done.returncode == 0, done
    for name in MASTERS:
        shutil.copy(chain.place / f"platform-{name}", new)
    chain.start_program("court", "court", new / "platform.yaml")
    check("papers, draft and code survive new master keys and a restore",
          holdings() == before and before[1] == (200, PHOTO)
          and case.try_defendant_sign_in(case_number=case.number, number=GUARANTOR,
                                         code=code)[0] == 200)


def check_at_rest(case):
    chain = case.chain
    secrets = [PHOTO, *(text.encode() for text in (WORDS, KEEPER, GUARANTOR, LAWYER, "可自行取得"))]
    files = {*chain.place.rglob("*"), *chain.databases["court"].files(), chain.folder / "court.log"}
    found = [file for file in files if file.is_file() for content in [file.read_bytes()]
             if any(secret in content for secret in secrets)]
    check("nothing personal is stored or logged in clear", not found, found)
    config = chain.place / "platform.yaml"
    config.write_text(config.read_text("utf-8").replace(case.page.key.vkey, case.filer.key.vkey),
                      "utf-8")
    for command in (["court", "--config"], ["check-config"]):
        done = run(*command, config)
        check(f"{command[0]} refuses a filer as the identity service",
              done.returncode != 0 and "不能兼任" in done.stdout + done.stderr, done)


def find_image(folder, sort):
    """(certificate, original, fields) of an image among the certificates in this folder."""
    for path in sorted(folder.glob("*.gzcert")):
        fields = dict(json.loads(base64.urlsafe_b64decode(f"{one}=="))[1:]
                      for one in json.loads(path.read_bytes())["disclosures"])
        if fields.get("image_kind") == sort:
            [original] = (folder / "files" / path.stem).iterdir()
            return path.read_bytes(), original.read_bytes(), fields
    raise AssertionError(sort)


def check_misnamed_card(case):
    """The list calls a card and a licence "补充材料", and two defendants have the card's name."""
    signed, batch = date(2025, 9, 10), case.chain.folder / "shop"
    export_new_events([ScriptedLoan(3, signed, 12)], batch, signed)
    case.chain.submit(batch)
    shutil.rmtree(case.chain.folder / "certificates")
    folder = case.chain.certificates()
    images = [find_image(folder, sort) for sort in ("身份证正面", "营业执照")]
    name, holder = (images[0][2][f"subject.{field}"] for field in ("name", "id_number"))
    for certificate, original, _ in images:
        case.filer.put(certificate)
        case.filer.put(original)
    case.filer.post({**case.line, "reference": "M", "subject": ["JJ-M"],
                     "participants": [*PARTICIPANTS[:2],
                                      *(filing_party("defendant", number, name=name, type="person")
                                        for number in (holder, NAMESAKE))],
                     "evidence": [{**evidence_item(n, original, certificate), "name": "补充材料"}
                                  for n, (certificate, original, _) in enumerate(images, 1)]})
    number = until(lambda: filing_status(case.filer, "M").get("case_number"))
    clerk, opened = CourtPageClient(case.desk_port, "clerk"), []
    for place, who in enumerate(([KEEPER, [SHOP]], [holder], [NAMESAKE]), 2):
        enter_step(clerk, "cases/ccb.sd/M", {"code": "served", "party": place})
        visitor = case.page.sign_in_defendant(number, *who)
        opened.append([visitor.get(f"suit/evidence/{path}")[0] for path in (1, "1/certificate", 2)])
    check("whatever the list calls it, a card opens for its holder alone, and a licence for all",
          opened == [[403, 403, 200], [200, 200, 200], [403, 403, 200]], opened)


def correct(case, number, *options):
    answer = case.commands.act("clerk", "correct", "S", "--text", "号码有误", *options,
                               "--set", f"/participants/2/id_number={number}")
    assert isinstance(answer, dict), answer
    return case.page.sign_in_defendant(case.number, number)


def has_holdings(visitor):
    return (visitor.get("draft")[1] == {"draft": {"answer": ANSWER}}
            and visitor.get("papers/1/file") == (200, PHOTO))


def take_part(case, place, visitor):
    case.add_docket_entry("clerk", "served", party=place)
    visitor.call("POST", "draft", {"draft": {"answer": ANSWER}})
    case.post_defendant_action("clerk", place, "hand_in", PHOTO, name="收条", on=date_in_days(0))
    case.post_defendant_action("clerk", place, "forward", paper=1)
    assert has_holdings(visitor)
    return visitor


def check_corrected_number(case):
    keeper = take_part(case, 2, case.sign_in_shopkeeper())
    take_part(case, 3, case.page.sign_in_defendant(case.number, GUARANTOR))
    case.post_defendant_action("clerk", 3, "appoint", name="顾明", number=LAWYER, relation="律师",
                               until=date_in_days(90), powers="general")
    case.post_defendant_action("second", 3, "allow", agent=1)
    lawyer = case.page.sign_in_defendant(case.number, LAWYER)
    former = correct(case, RETYPED, "--same-person")
    check("a typing error costs him nothing",
          has_holdings(former) and lawyer.get("suit")[0] == 200)

    namesake = correct(case, NAMESAKE)
    check("the former defendant's session ends", former.get("suit")[0] == 401)
    check("so does his agent's", lawyer.get("suit")[0] == 401)
    check("the agent cannot come back", case.try_defendant_sign_in(
        ticket=case.page.get_sign_in_ticket(case.number, LAWYER))[0] == 403)
    check("the new defendant is not served yet", "served" not in namesake.get("suit")[1])
    case.post_as_staff("clerk", "docket", {"code": "served", "on": date_in_days(0), "party": 3},
                       None)
    check("he has no draft", namesake.get("draft")[1] == {"draft": {}})
    check("he has no agent", namesake.get("suit")[1]["served"]["agents"] == [])
    for path in ("papers/1/file", "papers/1/receipt", f"suit/papers/{sm3(PHOTO)}"):
        check(f"he cannot read {path}", namesake.get(path)[0] == 404)
    check("the court keeps the forwarded paper",
          case.staff["clerk"].call("GET", f"filings/ccb.sd/S/files/{sm3(PHOTO)}")[1] == PHOTO)
    check("the other defendant loses nothing", has_holdings(keeper))


def main():
    with CourtPlatform() as chain:
        case = RegisteredSuit(chain)
        check_tickets(case)
        check_listener(case)
        keeper = case.sign_in_shopkeeper()
        check_before_service(case, keeper)
        check_reading(case, keeper)
        chain.kill("bank")
        guarantor = check_codes(case)
        check_bad_input(keeper)
        check_writing(case, keeper, guarantor)
        case.post_defendant_action("clerk", 3, "hand_in", PDF + b"%note", name="收条",
                                   on=date_in_days(0))
        case.post_defendant_action("clerk", 3, "forward", paper=1)
        chain.kill("court")
        chain.start_all()
        case.filer, case.staff = chain.start_platform(), {}
        until(lambda: is_listening(keeper.port))
        check("a session outlasts kill -9", keeper.get("suit")[0] == 200)
        check_chain(case, keeper)
        check_late_certificate(case)
        check_forwarding(case, keeper)
        check_late_evidence(case, keeper)
        check_judge(case, keeper)
        check_paper_answer(case)
        check_agents(case, keeper)
        check_restore(case)
        check_judgment(case, case.sign_in_shopkeeper())
        check_backup(case)
        check_session_limits(case)
        check_at_rest(case)
    with CourtPlatform() as chain:
        case = RegisteredSuit(chain)
        check_corrected_number(case)
        check_misnamed_card(case)
    check.finish()


if __name__ == "__main__":
    main()
