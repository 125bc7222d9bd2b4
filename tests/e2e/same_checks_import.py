"""The rows of test_same_checks.py for the import of a sheet of cases."""
from same_checks_world import Row
from support.bank.sheet_import import ROUTE, SheetImport, import_sheet, review
from support.waiting import settle

from old_cases import as_csv

COMMAND = "case-imports"


def make_sheet(w, days_ago=9, **cells):
    row = {"合同编号": "TZ-1", "借款人": "石青禾", "法院": "云汀市青棠区人民法院",
           "案号": "（2025）鲁9902民初901号", "余额基准日": str(w.date_in_days(-days_ago)),
           "本金": "150000", "利息": "3600", "罚息复利": "11980", "本息合计": "165580"} | cells
    return as_csv([list(row), list(row.values())])


def submit_on_page(officer, sheet, confirms):
    """The page gives a refusal's causes in the preview, so they are added to it."""
    upload = SheetImport(officer, {"台账.csv": sheet})
    upload.send("try", confirms=confirms)
    status, body = officer.send(ROUTE, {"act": "submit", "draft": upload.draft["draft"]})
    causes = [fault["cause"] for fault in upload.draft["preview"]["reading"]["faults"]]
    return status, body | {"detail": " ".join([body.get("detail", ""), *causes])}


def submitting(w):
    officer = w["officer"]

    def row(wrong, sheet, says, option="", *, confirms=True):
        return Row(COMMAND, wrong, lambda: submit_on_page(officer, sheet, confirms),
                   w.command(officer, "case-import", "submit", w.file("ledger.csv", sheet),
                             *(["--confirm"] if confirms else [])), says, option)

    yield row("the sum is not confirmed", make_sheet(w), "请核对欠款由哪几列相加", "--confirm",
              confirms=False)
    yield row("the parts exceed the row's total", make_sheet(w, 利息="15580"),
              "各项之和为 177,560.00 元，本列为 165,580.00 元", "--total")
    yield row("the rows differ from their total",
              make_sheet(w) + "合计,,,,,1,3600,11980,\r\n".encode(), "与各行之和不符")
    yield row("an amount is unreadable", make_sheet(w, 本金="约10"), "金额")
    yield row("a day in the future", make_sheet(w, days_ago=-1), "晚于")
    yield row("no contract number", as_csv([["借款人", "案号", "执行案号"], ["石青禾", "", ""]]),
              "缺少合同编号")
    import_sheet(officer, w["reviewer"], make_sheet(w))
    settle()
    zeros = dict.fromkeys(("本金", "利息", "罚息复利", "本息合计"), "0")
    yield row("a zero has no meaning", make_sheet(w, days_ago=1, **zeros), "余额为零的原因未选择",
              "--zero")


def deciding(w):
    reviewer = w["reviewer"]
    sheet = make_sheet(w, 合同编号="TZ-2", 案号="（2025）鲁9902民初902号")
    number = str(SheetImport(reviewer, {"台账.csv": sheet}).submit())
    approval = {"act": "approve", "id": number, "draft": review(reviewer, number)["draft"]}

    def row(route, wrong, who, body, *options):
        return Row(route, wrong, w.post(who, ROUTE, body),
                   w.command(who, "case-import", body["act"], body["id"], *options))

    def returning(wrong, who, reason):
        return row(COMMAND, wrong, who, {"act": "return", "id": number, "reason": reason},
                   "--reason", reason)

    yield row(f"{COMMAND}:approve", "the submitter approves", reviewer, approval)
    yield row(f"{COMMAND}:approve", "no such import", reviewer, approval | {"id": "99"})
    yield returning("no reason", reviewer, " ")
    yield returning("an officer returns a colleague's", w["officer"], "传错了")
    reviewer.ask(ROUTE, {"act": "return", "id": number, "reason": "传错了"})
    yield returning("it is returned already", reviewer, "传错了")


def rows(w):
    yield from submitting(w)
    yield from deciding(w)
