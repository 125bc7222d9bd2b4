"""An old sheet, or one that lags behind staff, undoes nothing. test_case_import.py runs these
checks."""
from urllib.parse import unquote

from case_revisions import FREEZE, ROW, Desk, changes
from support.bank.staff_forms import progress_entry

RUNNING = {"执行结果": "执行中", "执行结束日": ""}
TERMINATED = {"执行结果": "终结执行", "执行结束日": "2025.3.3"}


def case(n, **cells):
    return ROW | {"合同号": f"JB-{n}", "案号": f"(2022)鲁9902民初710{n}号",
                  "执行案号": f"(2022)鲁9902执710{n}号"} | cells


def enter(desk, suit, event, **values):
    desk.officer.ask(f"suits/{suit}/days", progress_entry({
        "event": event, "reason": "案卷", "suit": unquote(suit), **values}), "proof/1")


def check_unchanged(desk, what, row):
    item = desk.preview(row)
    desk.check(what, item["verdict"] in ("equal", "conflict"), item)


def check_older_sheet(desk):
    old = case(1, **RUNNING, **FREEZE)
    _, suit = desk.carry_out(old)
    desk.officer.ask(f"suits/{suit}/judged", {"act": "transfer", "on": "2026-05-25",
                                              "amount": "5000", "way": "法院执行款"})
    check_unchanged(desk, "a repayment changes nothing in the comparison", old)
    new = old | TERMINATED | {"余额基准日": "2026.5.31", "利息": "20054", "保证人": "连志远",
                              "查封到期日": "2026.6.20", "上门地点": "槐安路2号"}
    desk.carry_out(new)
    item = desk.preview(old)
    desk.check("a sheet of an earlier day undoes nothing", item["verdict"] == "conflict"
               and [label for label, *_ in changes(item, conflicts=True)]
               == ["执行结果", "保证人", "查封到期日（槐安路住宅）", "上门地点"], item)
    item = desk.preview(old | {"立案日": "2022.3.2"})
    desk.check("but it fills a gap", changes(item) == [("立案日", "", "2022-03-02")], item)
    item = desk.preview(new | RUNNING)
    desk.check("an end that is taken back is announced", "执行结束" in str(item["notices"]), item)
    desk.check("终结执行 has its own name",
               "已终结执行，可再次申请" in str(desk.officer.ask(f"suits/{suit}/judged")))


def check_values_of_staff(desk):
    row = case(2, **RUNNING, **FREEZE, 执行案号="")
    _, suit = desk.carry_out(row)
    enter(desk, suit, "enforcement_ended", on="2025-03-03", how="撤回申请")
    desk.check("a withdrawal is called one",
               "申请已撤回，可再次申请" in str(desk.officer.ask(f"suits/{suit}/judged")))
    item = desk.preview(row | {"执行案号": "(2022)鲁9902执7102号"})
    desk.check("the ended enforcement's own number does not resume it",
               [label for label, *_ in changes(item)] == ["执行案号"], item)
    desk.act_on_entry(suit, "preserved", on="2022-06-01", until="2025-05-31")
    check_unchanged(desk, "a freeze's days that staff have corrected are no renewal", row)
    check_unchanged(desk, "nor is a day soon after theirs", row | {"查封日": "2022.6.9"})


def check_earlier_enforcement(desk):
    first = case(3, **RUNNING)
    desk.carry_out(first)
    desk.carry_out(case(3))
    desk.carry_out(first | TERMINATED | {"执行案号": "(2024)鲁9902执恢7号",
                                         "申请执行日": "2024.9.2"})
    check_unchanged(desk, "the first enforcement's row does not reopen the second", first)
    check_unchanged(desk, "nor does it end it otherwise", case(3, 执行结果="撤回申请"))


def check_shared_case(desk):
    row = case(4, 执行案号="", 申请执行日="", 执行结果="", 执行结束日="", 履行期限届满日="2025.6.5")
    _, suit = desk.carry_out(row)
    _, other = desk.carry_out(row | {"合同号": "JB-5", "本金": "20000"})

    def stage():
        return str(desk.officer.ask(f"suits/{other}/judged"))

    assert "可申请执行" in stage(), stage()
    enter(desk, suit, "enforcement", on="2026-01-05")
    assert "可申请执行" not in stage(), stage()
    desk.carry_out(row | {"执行立案日": "2026.1.7"})
    desk.check("staff's application still covers the other loan when a sheet adds to it",
               "可申请执行" not in stage(), stage())


def check_old_sheets(check, life):
    desk = Desk(check, life)
    check_older_sheet(desk)
    check_values_of_staff(desk)
    check_earlier_enforcement(desk)
    check_shared_case(desk)
