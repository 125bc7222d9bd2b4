#!/usr/bin/env python3
"""By every way in, a court's paper must open, and a decision must be this case's final paper of
its kind. The case system's way is in test_case_system_file.py, and the batch's in
tests/web/test_sitting.py."""
from support.consortium import Checks
from support.court.court_client import COURT, PDF, CourtPlatform, filing_document
from support.court.court_commands import filing_status
from support.court.judgment_pdfs import text_to_pdf
from support.court.registered_suit import RegisteredSuit
from support.documents.court_notices import merged

check = Checks()
STRANGER, APPEAL = "（2020）鲁9902民初77号", "（2020）鲁99民终5号"


def paper(title, number, body="被告：张三。"):
    return text_to_pdf(f"民事{title}\n{number}\n{body}")


def refuses(name, words, content, path="docket", **body):
    before = filing_status(case.filer, "S")["docket"]
    status, said = case.post_as_staff("judge", path, body, content)
    detail = said.get("detail", "")
    check(f"{body.get('code', path)}: {name} is refused", status == 400 and words in detail
          and "--" not in detail and "截图" not in detail
          and filing_status(case.filer, "S")["docket"] == before, (status, detail))


def command_takes(content, user, *words):
    file = chain.folder / "paper.pdf"
    file.write_bytes(content)
    return isinstance(case.commands.act(user, *words, file), dict)


def check_first_instance():
    own = paper("判决书", case.number)
    judgment = {"code": "decision", "result": "judgment"}
    for name, words, content in [
            ("no file", "请附", None), ("five bytes", "已损坏", b"%PDF-"),
            ("half a PDF", "不完整", own[:len(own) // 2]), ("an OFD", "不是 PDF", b"PK\3\4OFD.xml"),
            ("a locked PDF", "密码", text_to_pdf(case.number, "secret")),
            ("a stranger's judgment", "民初77号", paper("判决书", STRANGER)),
            ("a draft", "草稿", text_to_pdf(f"草稿\n民事判决书\n{case.number}")),
            ("one that cites this case", "民初77号",
             paper("判决书", STRANGER, f"被告：罗春燕。另见{case.number}")),
            ("one with a stranger's behind it", "每案一个文件",
             merged(paper("判决书", case.number), paper("判决书", STRANGER))),
            ("a longer number", "本案的案号", paper("调解书", case.number.replace("号", "0号"))),
            ("an appeal's number without an appeal", "民终5号", paper("判决书", APPEAL))]:
        for way in judgment, {"code": "dismissed"}, {"code": "notice"}, {"path": "mediation"}:
            refuses(name, words, content, **way)
    for title, way in (("裁定书", judgment), ("起诉状", judgment),
                       ("判决书", {"path": "mediation"}),
                       ("判决书", {"code": "dismissed"})):
        refuses(f"a {title}", f"{title}，不是", paper(title, case.number), **way,
                paper_reason="已核对")
    for words in (("withdraw", "S", "--ruling"), ("docket", "S", "--code", "dismissed", "--file")):
        check(f"the command {words[0]} refuses them too", not any(
            command_takes(content, "judge", *words)
            for content in (b"%PDF-", paper("裁定书", STRANGER), own)))
    check("a notice must open", [command_takes(content, "clerk", "notice", "S", "--file")
                                 for content in (b"%PDF-", PDF)] == [False, True])
    case.filer.post({"reference": "F", "kind": "preservation", "court": COURT, "about": "S",
                     "amount": "1.00", "things": [{"number": 1, "name": "账户", "kind": "deposit"}],
                     "documents": [filing_document("preservation_request", PDF)]})
    check("a freeze under its own number needs a reason if it names no defendant", [
        command_takes(paper("裁定书", "（2020）鲁9902执保3号"), "judge", "grant", "F", *reason,
                      "--ruling") for reason in ((), ("--paper-reason", "系本案保全"))]
          == [False, True] and "系本案保全" in str(filing_status(case.filer, "F")["docket"]))
    case.add_docket_entry("judge", "notice", paper("裁定书", f"{case.number}之十一"), text="补正")
    case.add_docket_entry("judge", "notice", text_to_pdf(f"协助执行通知书\n{STRANGER}"), text="函")
    case.add_docket_entry("judge", "decision", own, result="judgment")


def check_appeal():
    remand = {"code": "appeal_decision", "result": "remanded"}
    case.add_docket_entry("judge", "appeal", party=2)
    refuses("the review of another case", "一审案号",
            paper("裁定书", APPEAL, f"上诉人不服{STRANGER}民事判决"), **remand)
    case.add_docket_entry("judge", "notice", paper("裁定书", APPEAL, f"上诉人不服{case.number}"),
                          text="中止")
    case.add_docket_entry("judge", "notice", paper("裁定书", APPEAL), text="延期。",
                          paper_reason="一审案号漏写")
    check("a number that the case cannot know passes with a reason, which the bank sees",
          filing_status(case.filer, "S")["docket"][-1]["text"]
          == "延期。采用该文书的理由：一审案号漏写")
    case.add_docket_entry("judge", "appeal_accepted", text=f"案号{APPEAL}")
    refuses("another appeal", "二审立案", paper("裁定书", APPEAL.replace("5", "6")), **remand)
    refuses("a stranger's judgment", "民初77号", paper("判决书", STRANGER), **remand)
    case.add_docket_entry("judge", scan=paper("裁定书", APPEAL), **remand)
    refuses("a stranger's judgment at the retrial", "未写明本案", paper("判决书", STRANGER),
            code="decision", result="judgment")
    case.add_docket_entry("judge", "dismissed", paper("裁定书", STRANGER, "被告：恒润五金店"))


with CourtPlatform() as chain:
    case = RegisteredSuit(chain)
    check_first_instance()
    check_appeal()
check.finish()
