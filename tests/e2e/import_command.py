"""`guzheng case-import` runs the page's checks, and takes the page's answers as options.
test_sheet_totals.py runs these checks. All people are invented."""
import re
from datetime import date, timedelta
from urllib.parse import quote

from support.alone import OFFICER, PASSWORD, REVIEWER
from support.bank.case_commands import run_with_stdin
from support.bank.sheet_import import ROUTE, ask, finished_import

from old_cases import as_csv

DOUBLED = {"本金": "150000", "利息": "15580", "罚息复利": "11980", "本息合计": "165580"}
RIGHT = DOUBLED | {"利息": "3600"}
MAPPING = """{kind: case.import, file: cases, source: ledger, charset: utf-8, format: csv,
spreadsheet: true, event_number: [合同编号], matter: 合同编号, ignored: [本息合计],
columns: {合同编号: 合同编号, 借款人: 借款人, 经办支行: 经办支行, 经办人: 经办人, 法院: 法院,
案号: 案号, 余额基准日: 余额基准日, 利息: 利息, 本金: 本金, 罚息复利: 罚息复利,
诉讼费: {field: 诉讼费, optional: true}}}"""


def case(n, amounts, days_ago=9):
    return {"合同编号": f"ML-{n}", "借款人": "石青禾", "经办支行": "", "经办人": OFFICER,
            "法院": "云汀市青棠区人民法院", "案号": f"（2025）鲁9902民初{900 + n}号",
            "余额基准日": str(date.today() - timedelta(days_ago))} | amounts


class Commands:
    def __init__(self, check, bank, officer):
        self.check, self.bank, self.officer = check, bank, officer

    def run(self, user, *arguments):
        return run_with_stdin(PASSWORD, "case-import", *arguments, "--user", user,
                              "--socket", self.bank.socket)

    def submit(self, rows, *options):
        sheet = self.bank.folder.with_name("ledger.csv")
        sheet.write_bytes(as_csv([list(rows[0]), *(list(row.values()) for row in rows)]))
        return self.run(OFFICER, "submit", sheet, *options)

    def check_refusal(self, rule, rows, options, *words):
        before = ask(self.officer, ROUTE)["imports"]
        said = self.submit(rows, *options)
        self.check(rule, said.returncode == 1 and ask(self.officer, ROUTE)["imports"] == before
                   and all(word in said.stdout + said.stderr for word in words), said)

    def carry_out(self, rows, *options):
        """Returns the import's row in the list, and what the reviewer was shown."""
        said = self.submit(rows, *options)
        assert said.returncode == 0, said
        number = re.search(r"已提交复核：第 (\d+) 批", said.stdout)[1]
        shown, approved = (self.run(REVIEWER, act, number) for act in ("show", "approve"))
        assert shown.returncode == approved.returncode == 0, (shown, approved)
        return finished_import(self.officer, int(number)), shown.stdout

    def debt(self, done, line=2):
        suit = quote(f"台账{done['id']}-{line:04d}")
        return ask(self.officer, f"suits/{suit}")["owed"]["total"]


def check_total(c):
    figures = "177,560.00", "165,580.00", "--total"
    c.check_refusal("a row that exceeds its own total is refused", [case(1, DOUBLED)], [], *figures)
    c.check_refusal("a sum waits for its confirmation", [case(1, RIGHT)], [], "--confirm",
                    "本金 150000.00 + 利息 3600.00 + 罚息复利 11980.00 = 165580.00 元")
    c.check_refusal("a mistyped heading lets no wrong total pass", [case(1, DOUBLED)],
                    ["--total", "本息和计"], "“本息和计”列")
    c.check_refusal("nor does a confirmation", [case(1, DOUBLED)], ["--confirm"], *figures)
    done, shown = c.carry_out([case(1, RIGHT)])
    c.check("the same headings need no second confirmation, and give the books' figure",
            c.debt(done) == "165580.00" and "= 165580.00 元" in shown, shown)
    rows = [case(2, DOUBLED), case(3, RIGHT)]
    c.check_refusal("one wrong row holds back the others", rows, [], "--skip-wrong")
    done, _ = c.carry_out(rows, "--skip-wrong")
    c.check("unless it is skipped", (done["imported"], done["refused"]) == (1, 1), done)
    done, _ = c.carry_out([case(2, DOUBLED)], "--total", "", "--debt", "ML-2=177560")
    c.check("a column that is not the whole debt stops nothing", c.debt(done) == "177560.00")
    c.check_refusal("a total of another name is compared once it is named",
                    [case(4, {"本金": "150000", "应收总数": "165580"})],
                    ["--confirm", "--total", "应收总数"], "150,000.00", "165,580.00")


def check_mapping(c):
    mapping = c.bank.folder.with_name("ledger.yaml")
    mapping.write_text(MAPPING)
    c.check_refusal("a mapping that ignores the total is held to it too", [case(5, DOUBLED)],
                    ["--mapping", mapping], "177,560.00", "165,580.00", "--total")
    done, _ = c.carry_out([case(5, RIGHT)], "--mapping", mapping)
    c.check("and needs no confirmation", c.debt(done) == "165580.00", done)
    done, _ = c.carry_out([case(6, DOUBLED)], "--mapping", mapping, "--total", "")
    c.check("the answer about its total reaches the reviewer", c.debt(done) == "177560.00", done)


def check_typed_debt(c):
    rows = [case(9, {"本金": "64000", "利息": "7410", "罚息复利": "5315"})]
    c.check_refusal("without a total, a tick confirms no second column of interest", rows,
                    ["--confirm"], "--debt", "欠款待填写：ML-9 石青禾")
    c.check("and the sum is not shown before", "76725" not in c.submit(rows, "--confirm").stdout)
    c.check_refusal("a typed debt that differs is refused", rows, ["--debt", "ML-9=71410"],
                    "= 76725.00 元", "71410.00 元；与之相符的是 本金 + 利息\n", "--reason")
    _, shown = c.carry_out(rows, "--debt", "ML-9=71410", "--reason", "系统未计罚息")
    c.check("unless it has a reason, which the reviewer sees", "理由：系统未计罚息" in shown, shown)


def check_zeros(c):
    c.carry_out([case(n, {"本金": "9000"}) for n in (7, 8)], "--confirm")
    zeros = [case(n, {"本金": "0"}, days_ago=1) for n in (7, 8)]
    c.check_refusal("a zero needs its meaning", zeros, [], "--zero", "ML-7：余额为零")
    c.check_refusal("and so does each", zeros, ["--zero", "ML-7=sold"], "--zero")
    c.check("an unknown meaning is a wrong option",
            c.submit(zeros, "--zero", "paid").returncode == 2)
    done, shown = c.carry_out(zeros, "--zero", "written_off", "--zero", "ML-7=sold")
    c.check("each zero is stored with its own meaning", done["changed"] == 2
            and "ML-7 债权转让" in shown and "ML-8 核销" in shown, (done, shown))


def check_command(check, bank, officer):
    commands = Commands(check, bank, officer)
    check_total(commands)
    check_mapping(commands)
    check_typed_debt(commands)
    check_zeros(commands)
