#!/usr/bin/python3
"""Undefended cases go from their hearing to confirmed and served judgments in Chromium:
`test_sitting.py [CASES]`. CASES is a multiple of 5. With 50, LibreOffice makes the PDFs. All people
are invented."""
import sys
from types import SimpleNamespace

from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.court.judgment_pdfs import text_to_pdf
from support.court.undefended_cases import COURT, UndefendedCases
from support.loans.scripted_loan import PASSWORD, CourtStaffClient

check = Checks()
CASES = int(sys.argv[1]) if len(sys.argv) > 1 else 5


def refuses(what, answer, status, words):
    check(what, answer[0] == status and words in answer[1]["detail"], answer)


def path_of(case):
    return f"cases/{case['organisation']}/{case['reference']}"


def check_before(w):
    def drafts(who, cases):
        return who.send("judgments/drafts", {"cases": cases})
    other = CourtStaffClient(w.port, w.config, "other", "judge", COURT)
    other.sign_in()
    plain, guaranteed = w.later
    check("a judge lists only his own cases", w.judge.ask("cases")["to_judge"] == CASES
          and other.ask("judgments")["heard"]["total"] == 0)
    seen = w.clerk.ask(f"{path_of(guaranteed)}/sitting")
    check("a clerk sees nothing of the findings", not seen["liabilities"] and "draft" not in seen
          and all(o["code"] != "finding" for o in seen["obstacles"]), seen)
    check("never says 「可生成草稿」: the guarantor's liability has no finding",
          "draft" not in w.judge.ask(f"{path_of(guaranteed)}/sitting")
          and "draft" in w.judge.ask(f"{path_of(plain)}/sitting"))
    refuses("a clerk gets no drafts", drafts(w.clerk, [plain]), 403, "")
    refuses("nor does a colleague", drafts(other, [plain]), 409, "法官")
    refuses("without any draft the obstacles are the answer", drafts(w.judge, [guaranteed]), 409,
            "尚未认定")
    refuses("a sitting has at most 50 cases", drafts(w.judge, [plain] * 51), 400, "至多 50 件")
    refuses("an unknown case is named", drafts(w.judge, [{**plain, "reference": "NONE"}]), 404,
            "NONE")


def check_after(w):
    for case in w.heard:
        page = w.judge.ask(path_of(case))
        part = page["operative"]["confirmed"]
        check(f"{page['case_number']} is confirmed as claimed and served",
              part["is_compared"] and part["total"] == page["amount"]
              and [one["part"] for one in part["liable"]]
              == ["debtor", "joint"][:len(page["defendants"])]
              and page["decision"]["stage"] == "computed", page)
    case = w.later[1]
    paper = text_to_pdf(
        f"民事判决书\n{w.judge.ask(path_of(case))['case_number']}\n判决如下：驳回。")
    body, file = {"cases": [case]}, ("paper/1", ("判决书.pdf", paper))
    refuses("a clerk uploads no judgment", w.clerk.send("judgments/sealed", body, *file), 403, "")
    refuses("one before the hearing needs a reason", w.judge.send("judgments/sealed", body, *file),
            409, "尚未开庭")


def main():
    with Consortium() as chain:
        w = UndefendedCases(chain, CASES, has_later=True)
        check_before(w)
        environment = {"COURT": f"http://127.0.0.1:{w.port}", "PASSWORD": PASSWORD,
                       "CASES": str(CASES), "FOLDER": str(chain.folder)}
        check("the pages",
              run_browser_test(SimpleNamespace(environment=environment), "sitting", []))
        check_after(w)
    check.finish()


if __name__ == "__main__":
    main()
