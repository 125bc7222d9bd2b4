#!/usr/bin/python3
"""A batch file is deleted only when all that it holds is stored, sound and in a checked backup.
Rows are spread over sheets, hidden sheets and the lines around the headings. Each is then stored,
refused by name, or in a file that is kept. All loans are invented."""
import argparse
import csv
import io
import itertools
import random
import shutil
import tempfile

from openpyxl import Workbook
from support.alone import OFFICER, Alone, days_later
from support.bank.sheet_import import SheetImport
from support.consortium import Checks, run
from support.databases import SqliteDatabase
from support.inbox import back_up_and_check, cleanup_rounds, counts, wait_empty
from support.waiting import until

HEAD = ["事件编号", "合同编号", "借据编号", "还款时间", "还本金额", "还息金额", "罚息金额", "余额",
        "复利金额", "还款渠道", "付款账号", "核心交易流水号"]
OTHER_HEAD = ["借款合同号", "交易日期", "实还本金"]
TITLES = [["2026年3月还款明细"], ["制表日期：2026-03-31", "", "单位：元"], [], ["日期", "20260331"],
          ["合计", "", "", "", "12000.00"], ["云汀农商银行", "2026-03-31"]]
NOTES = [["填表说明"], ["1. 每笔还款一行"], ["2. 请于2026年4月5日前报送"]]
check = Checks()
serials = itertools.count(1001)


def rows(n):
    return [[f"HK-{k}", f"HT-{k}", f"JJ-{k}", "2026-03-05 09:30:00", "100.00", "5.00", "0.00",
             "900.00", "0.00", "柜面", "6200990001100773670", f"LS{k}"]
            for k in itertools.islice(serials, n)]


def in_other_columns(some):
    return [[row[1], "2026-03-05", row[4]] for row in some]


def workbook(*sheets):
    """Each sheet is its name, its lines, and its state if it is hidden."""
    book, out = Workbook(), io.BytesIO()
    book.remove(book.active)
    for name, lines, *state in sheets:
        sheet = book.create_sheet(name)
        sheet.sheet_state = state[0] if state else "visible"
        for line in lines:
            sheet.append(line)
    book.active = next(sheet for sheet in book if sheet.sheet_state == "visible")
    book.save(out)
    return out.getvalue()


def text(lines, delimiter="|"):
    return "".join(delimiter.join(line) + "\r\n" for line in lines).encode("gb18030")


class Inbox:
    def __init__(self, bank):
        self.bank, self.inbox, self.done = bank, bank.folder / "in", bank.folder / "done"
        bank.start()
        shutil.copytree(bank.folder / "example-mappings", bank.folder / "mappings",
                        dirs_exist_ok=True)
        self.db = SqliteDatabase(bank.folder / "bank.sqlite")
        self.restart(0)

    def restart(self, days):
        """Returns once the bank has cleaned up."""
        self.bank.stop()
        before = cleanup_rounds(self.bank.log)
        self.bank.start(days_later(days))
        until(lambda: cleanup_rounds(self.bank.log) > before)

    def hand_in(self, files):
        for name, content in files.items():
            (self.inbox / name).write_bytes(content)
            (self.inbox / f"{name}.ok").touch()
        wait_empty(self.inbox)

    def result(self, name):
        return (self.done / f"{name}.result.csv").read_text("utf-8-sig")

    def has(self, name):
        return (self.done / name).exists()

    def stored(self):
        return {row[0] for row in self.db.sql("SELECT number FROM record WHERE source = 'demo'")}

    def kept(self):
        """The clean-up's own list, as {file: [code, sentence]}."""
        path = self.done / "kept.result.csv"
        lines = path.read_text("utf-8-sig").splitlines()[1:] if path.exists() else []
        return {name: rest for name, *rest in csv.reader(lines)}


def check_named_places(box):
    """Returns the files, each of which holds three rows that are not stored."""
    cases = {
        "hidden.xlsx": (workbook(("三月", [HEAD, *rows(2)]), ("二月", [HEAD, *rows(3)], "hidden")),
                        3, "隐藏的工作表“二月”有 3 行数据未读取（第 2 至 4 行）"),
        "continued.xlsx": (workbook(("三月", [HEAD, *rows(2)]), ("续", rows(3))),
                           3, "工作表“续”有 3 行数据未读取（第 1 至 3 行）"),
        "other.xlsx": (workbook(("三月", [HEAD, *rows(2)]),
                                ("柜面", [OTHER_HEAD, *in_other_columns(rows(3))])),
                       0, "工作表“柜面”有 3 行数据未读取（第 2 至 4 行）"),
        "sorted.xlsx": (workbook(("三月", [*rows(3), HEAD, *rows(2)])),
                        3, "工作表“三月”的列名行上方有 3 行数据未读取（第 1 至 3 行）"),
        "sorted.txt": (text([*rows(3), HEAD, *rows(2)]), 3, "列名行上方有 3 行数据未读取"),
        "joined.txt": (text(rows(3), ",") + text([HEAD, *rows(2)]), 0, "列名行上方有 3 行")}
    files = {f"repayment_{name}": content for name, (content, _, _) in cases.items()}
    box.hand_in(files)
    for name, (_, refused, words) in zip(files, cases.values(), strict=True):
        said, found = box.result(name), counts(box.done / f"{name}.result.csv")
        check(f"the result of {name} names what was not read", words in said
              and "每行都有结果" not in said and said.count("outside_table") == refused
              and (found["rows"], found["accepted"], found["refused"]) == (2 + refused, 2, refused),
              said)
    for name, status in ("repayment_continued.xlsx", 1), ("repayment_other.xlsx", 0):
        for options in ["--look"], []:
            done = run("submit", "--socket", box.bank.socket, *options, box.done / name)
            check(f"so does submit {options} of {name}", done.returncode == status
                  and "有 3 行数据未读取" in done.stdout + done.stderr, done)
    return list(files)


def spread(chance):
    """Returns a file's ending, its content, its event numbers, and those outside its table."""
    inside, outside = rows(chance.randint(0, 3)), []

    def strays():
        some = rows(chance.randint(1, 3))
        outside.extend(some)
        return chance.choice([some, some, in_other_columns(some), [[row[1]] for row in some],
                              [[" ".join(row[:5])] for row in some],
                              [[f"备注：{row[1]} 已还"] for row in some]])

    above = chance.sample(TITLES, chance.randint(0, 3)) + (strays() if chance.random() < .3 else [])
    chance.shuffle(above)
    table = [*above, HEAD, *inside]
    if chance.random() < .3:
        return "txt", text(table, chance.choice("|,\t")), inside, outside
    sheets = [("明细", table)]
    for n in range(chance.randint(0, 3)):
        state = chance.choice(["visible", "hidden", "veryHidden"])
        heads = [[], [OTHER_HEAD], [TITLES[0]]] + [[HEAD]] * (state != "visible")
        lines = (chance.choice(heads) + strays() if chance.random() < .5
                 else chance.choice([NOTES, [], TITLES[:1]]))
        sheets.insert(chance.randint(0, len(sheets)), (f"表{n}", lines, state))
    return "xlsx", workbook(*sheets), inside, outside


def hand_in_seeded_files(box, seed, count):
    chance, files, numbers = random.Random(seed), {}, {}
    for n in range(count):
        ending, content, inside, outside = spread(chance)
        name = f"repayment_{seed}_{n}.{ending}"
        files[name] = content
        numbers[name] = [{row[0] for row in some} for some in (inside, outside)]
    box.hand_in(files)
    stored = box.stored()
    wrong = [name for name, (inside, outside) in numbers.items()
             if not inside <= stored or outside & stored
             or bool(outside) != ("skipped" in box.result(name))]
    check(f"seed {seed}: each table is stored, and a result names skipped data if there is any",
          not wrong, [(name, box.result(name)) for name in wrong[:3]])
    return {name: bool(outside) for name, (_, outside) in numbers.items()}


def check_skipped_data(box, seed, count):
    has_strays = dict.fromkeys(check_named_places(box), True)
    has_strays |= hand_in_seeded_files(box, seed, count)
    check("some files hold nothing but their table", not all(has_strays.values()))
    back_up_and_check(box.bank.socket)
    stored = box.stored()
    box.restart(33)
    check("exactly the files with skipped data stay",
          {name: box.has(name) for name in has_strays} == has_strays,
          [name for name, stays in has_strays.items() if box.has(name) != stays])
    box.bank.stop()
    box.db.sql("UPDATE batch SET rows = rows - refused, refused = 0")
    box.restart(33)
    stays = {name for name in has_strays if has_strays[name]}
    check("they stay too if an older release has counted them as wholly read",
          all(box.has(name) for name in stays) and box.kept().keys() == stays, box.kept())
    check("the clean-up names their data, and stores none of it", box.stored() == stored
          and "工作表“续”有 3 行" in box.kept().get("repayment_continued.xlsx", ["", ""])[1])


def check_import_of_sheets(bank):
    bank.start()
    head = ["合同编号", "借款人", "经办支行", "经办人", "法院", "案号"]
    first, second = ([f"AJ-100{n}", "岑望舒", "青棠支行", OFFICER, "云汀市青棠区人民法院",
                      f"（2026）鲁9901民初100{n}号"] for n in (1, 2))
    book = workbook(("台账", [head, first]), ("去年", [head, second], "hidden"))
    reading = SheetImport(bank.sign_in(OFFICER), {"台账.xlsx": book}).preview()["reading"]
    check("an import names a hidden sheet", "隐藏的工作表“去年”有 1 行" in str(reading), reading)


def check_stays(box, what, name, code):
    box.restart(33)
    check(what, box.has(name) and box.kept().get(name, [""])[0] == code, box.kept())


def flip_bit(box, number):
    box.bank.stop()
    (sealed,), = box.db.sql("SELECT sealed FROM record WHERE number = ?", number)
    box.db.sql("UPDATE record SET sealed = ? WHERE number = ?",
               sealed[:-1] + bytes([sealed[-1] ^ 1]), number)


def check_damage(box):
    """The second file only repeats rows, so no record belongs to its batch."""
    five, first = rows(5), "repayment_first.txt"
    files = {first: text([HEAD, *five]),
             "repayment_repeated.txt": text([HEAD, *five[3:]])}
    for name, content in files.items():
        box.hand_in({name: content})
    back_up_and_check(box.bank.socket)
    flip_bit(box, five[-1][0])
    check_stays(box, "the last sound copy of a damaged record stays", first, "damaged")
    check("with a file that repeats it, and an alarm", box.has("repayment_repeated.txt")
          and "store_damaged" in run("status", "--socket", box.bank.socket).stdout)
    flip_bit(box, five[-1][0])
    check_stays(box, "nothing goes until a reconciliation has passed", first, "damaged")
    back_up_and_check(box.bank.socket)
    reconciled = run("reconcile", "--socket", box.bank.socket)
    assert reconciled.returncode == 0, reconciled
    box.restart(33)
    check("then both go", not any(box.has(name) for name in files) and not box.kept(), box.kept())


def check_backups(box):
    """Without a backup folder, the bank makes and tests no backup by itself."""
    bank, name, place = box.bank, "repayment_late.txt", box.bank.folder.parent
    bank.config.write_text(bank.config.read_text().replace("\nbackup_folder:", "\n#backup_folder:")
                           .replace("keeper_file_with_backups: true", ""))
    box.restart(0)
    back_up_and_check(bank.socket, place / "early")
    box.hand_in({name: text([HEAD, *rows(2)])})
    check_stays(box, "a file stays that is newer than the checked backup", name, "no_backup")
    assert run("backup", "--socket", bank.socket, "--to", place / "late").returncode == 0
    check_stays(box, "a backup that nobody has checked changes nothing", name, "no_backup")
    assert run("backup", "check", "--socket", bank.socket, place / "late").returncode == 0
    mapping = next((bank.folder / "mappings").glob("*repayment.yaml"))
    written = mapping.read_text()
    mapping.write_text(written.replace("source: demo", "source: other"))
    check_stays(box, "nor does a file go whose records are not found", name, "mapping")
    mapping.write_text(written)
    box.restart(33)
    check("with a checked backup it goes", not box.has(name) and name not in box.kept())


def check_lost_backup(box):
    name = "repayment_lost.txt"
    box.restart(0)
    box.hand_in({name: text([HEAD, *rows(2)])})
    back_up_and_check(box.bank.socket)
    box.bank.stop()
    shutil.rmtree(box.bank.folder / "backups")
    check_stays(box, "a checked backup that is gone does not count", name, "no_backup")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--files", type=int, default=60)
    options = parser.parse_args()
    for play in (lambda box: check_skipped_data(box, options.seed, options.files), check_damage,
                 check_lost_backup, check_backups):
        with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
            play(Inbox(bank))
    with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
        check_import_of_sheets(bank)
    check.finish()


if __name__ == "__main__":
    main()
