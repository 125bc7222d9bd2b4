#!/usr/bin/env python3
"""A paper says only what somebody said. Each loan that has every input gets a twin for each input,
which lacks it. A twin passes if it is refused, stops, or puts a new question to the reviewer.
Otherwise its papers may lose facts, but gain none, and lose no limit or reservation.

The inputs are the columns of the product's own template and the fields of its kinds, so a new one
fails until a loan states it. `test_twins.py short` plays only the twins that have been at fault."""
import io
import json
import re
import subprocess
import sys
import tempfile
import zipfile
from dataclasses import dataclass, field

import yaml
from support.alone import (FIRST_SETTINGS, OFFICER, REVIEWER, Alone, save_contract_text,
                           save_first_settings)
from support.bank.sheet_import import ROUTE, SheetImport, ask
from support.consortium import PROGRAM, ROOT, Checks, free_ports
from support.documents.minimal_files import pdf
from support.loans.claim_examples import ExampleLoan, push_example_loans
from support.loans.stated_loans import (FIRM_TEXT, NUMBERS, SIGNED, STATED_LOANS, STATED_RECORDS,
                                        STATED_SCANS)
from support.waiting import until

from old_cases import as_csv
from old_loans import as_zip

check = Checks()
IS_SHORT = sys.argv[1:] == ["short"]
SOURCE = "source"

# What no loan states, and why.
UNSTATED = {
    "经办支行": "it only chooses the settings, and this bank has no sub-branch",
    "核销日": "a written-off balance starts no claim",
    "其他材料": "only a person's choice admits it, and it states nothing", "不使用": "no evidence",
    "occurred_on": "it only replaces occurred_at", "from_note": "only an import sets it",
    "interest_day": "the source's loan pays all at its end",
    "term.first_end": "the source's loan is not extended", "guarantee.extended_to": "nor that"}
# Inputs that are missed together: each stands in for the other, or needs it.
GROUPS = (("首次逾期日", "逾期天数", "欠息天数"), ("抵质押最高债权额", "抵质押债权确定日"),
          ("抵质押最高债权额", "抵质押债权确定日", "是否最高额抵质押"),
          ("保证最高债权额", "是否最高额保证"), ("罚息年利率", "罚息上浮幅度"),
          ("单位借款的合同名称", "合同文本版本"),
          ("保证合同名称", "保证合同签订日", "保证是否载于借款合同", "保证合同.pdf"),
          ("guarantee.title", "guarantee.in_contract", "保证合同.pdf"),
          ("guarantee.max", "guarantee.is_max"),
          ("security.max", "security.fixed_on", "security.is_max"))
# What a twin may gain or lose, as patterns, and why.
EXCEPTIONS = {
    "保证合同名称": ("《保证合同》", "the plain name of its kind stands for a title"),
    "guarantee.title": ("《保证合同》", "the same"),
    "欠息": ("0.00", "the sheet calls the other parts of the interest complete"),
    "欠复利": ("0.00", "the same; EXPECTED holds a sheet that does not"),
    "欠息是否完整": ("H8", "the reservation of interest names the balance's day"),
    "首次逾期日": ("日$", "the day by which the loan was overdue; EXPECTED holds its wording"),
    "他项权证.pdf": ("evidence.*日$", "the contract alone has its stated day; a bundle has none"),
    "compound_rule": ("复利☑", "the settings state it for a contract that does not")}

# What a twin's stops, questions and papers must say. A leading ! marks what they must not.
EXPECTED = [
    ("company without nothing", "抵押的望江路1号商铺、望江路2号商铺折价", "!元、210,000.00元",
     "抵押合同及登记证明", "《流动资金借款合同》第四条", "有，条款编号不详", "!没有送达地址条款"),
    ("person without nothing", "《个人借款合同》第三条、第五条、保证条款、抵押条款⏎",
     "|抵押登记证明|",
     "!不是最高额保证", "!的保证载于借款合同", "D12|12. 是否最高额担保（抵押、质押）|是□ 否☑"),
    ("trader without nothing", "|质押合同|"),
    ("company without 抵质押登记", "预告登记□⏎否□", "登记情况不详，仍请求", "抵押，登记情况不详",
     "collateral_registration.1|text|不详"),
    ("person without 是否最高额抵质押", "是□ 否□⏎担保债权的确定时间：不详　担保额度：不详"),
    ("company without 抵质押最高债权额 抵质押债权确定日 是否最高额抵质押",
     "请补填：抵质押最高债权额"),
    ("person without 保证是否载于借款合同", "请补填：保证合同签订日"),
    ("trader without 保证合同.pdf", "缺少证据"),
    ("person without 抵质押是否载于借款合同", "请补填：抵质押合同签订日"),
    ("company without 保证最高债权额 是否最高额保证", "请补填：保证最高债权额"),
    ("trader without 保证最高债权额", "的保证不是最高额保证"),
    ("company without 最高额抵押合同.pdf", "缺少证据"),
    ("company without 他项权证.pdf", "|抵押合同|", "!登记证明"),
    ("company without 首次逾期日 逾期天数", "已经逾期", "!起未按约还款"),
    ("company without 欠复利", "复利未分列", "!复利0.00", "!compound_interest"),
    ("person without 欠罚息", "|利息（含罚息、复利）|截至", "!|43.20元", "!1,264.50"),
    ("company without 罚息上浮幅度", "|罚息|年利率8.1%|", "!上浮☑", "!上浮50"),
    ("source without nothing", "|罚息|年利率7.56%|", "!上浮☑", "|提前到期|未主张|起诉状|"),
    ("company without 计息年天数", "计息年天数|360|本行填报"),
    ("company without 单位借款的合同名称 合同文本版本", "合同文本尚未设置"),
    ("company without 单位类型", "请补填：单位类型"),
    ("company without 保证期间", "“未约定”"),
    ("source without owner security.registered", "预告登记□⏎否□"),
    ("source without owner security.max security.fixed_on security.is_max", "担保额度：不详"),
    ("source without guarantor guarantee.max guarantee.is_max", "在约定的最高债权额范围内",
     "最高债权额不详", "!guarantee_limit.1"),
    ("source without cosigner guarantee.in_contract", "的保证载于借款合同"),
    ("source without guarantor guarantee.signed_on", "与借款合同同日签订")]


@dataclass
class Twin:
    loan: str
    lacks: tuple  # columns, scans, or a record's name and its fields
    no: str = ""
    stops: list = field(default_factory=list)
    questions: set = field(default_factory=set)
    rows: dict = field(default_factory=dict)  # the text of each row of each paper

    @property
    def name(self):
        return f"{self.loan} without {' '.join(self.lacks) or 'nothing'}"

    @property
    def text(self):
        return "\n".join([*self.stops, *self.questions, *self.rows.values()])


# --- the inputs ---------------------------------------------------------------------------------

def template_columns(officer):
    with zipfile.ZipFile(io.BytesIO(ask(officer, f"{ROUTE}/template?kind=loans"))) as book:
        first_row = book.read("xl/worksheets/sheet1.xml").decode().split("</row>")[0]
    return re.findall(r"<t[^>]*>([^<]+)</t>", first_row)


def fields_of(kind):
    return yaml.safe_load((ROOT / f"data/kinds/{kind}.yaml").read_text())["fields"]


def optional_fields(kind):
    return [one["name"] for one in fields_of(kind)
            if not (one["required"] or one.get("derived") or one["type"] == "file")]


def omissions(stated, inputs):
    singles = [(one,) for one in inputs if one in stated]
    groups = [tuple(one for one in group if one in stated) for group in GROUPS]
    return list(dict.fromkeys(singles + [group for group in groups if len(group) > 1]))


def list_twins(columns):
    twins = []
    for loan, (row, scans) in STATED_LOANS.items():
        files = [f"{scan}.pdf" for scan in scans]
        twins += [Twin(loan, lacks) for lacks in [(), *omissions([*row, *files], columns + files)]]
    twins.append(Twin(SOURCE, ()))
    for record, (kind, fields) in STATED_RECORDS.items():
        stated = [*fields, *(["保证合同.pdf"] if record == "guarantor" else [])]
        twins += [Twin(SOURCE, (record, *lacks))
                  for lacks in omissions(stated, optional_fields(kind))]
    expected = {name for name, *_ in EXPECTED}
    twins = [one for one in twins if not IS_SHORT or not one.lacks or one.name in expected]
    for n, twin in enumerate(twins):
        twin.no = f"TW-{n + 1000}"
    return twins


def check_inputs_are_stated(columns):
    stated = {"合同编号", *(column for row, _ in STATED_LOANS.values() for column in row)}
    stated |= {name for _, fields in STATED_RECORDS.values() for name in fields}
    stated |= {paper for paper, _ in STATED_SCANS.values()} | set(STATED_LOANS["company"][1])
    papers = next(one["choices"] for one in fields_of("loan.paper") if one["name"] == "paper")
    fields = [name for kind, _ in STATED_RECORDS.values() for name in optional_fields(kind)]
    lacking = sorted({*columns, *papers, *fields} - stated - set(UNSTATED))
    check("some loan states each column, kind of scan and optional field",
          len(columns) > 60 and not lacking, lacking)


# --- playing the twins --------------------------------------------------------------------------

def filled(values, twin):
    return {name: str(value).replace("{no}", twin.no) for name, value in values.items()}


def upload(officer, twins, columns):
    rows, files = [], {}
    for twin in twins:
        row, scans = STATED_LOANS[twin.loan]
        cells = filled(row, twin) | {"合同编号": twin.no}
        rows.append(["" if name in twin.lacks else cells.get(name, "") for name in columns])
        files |= {f"{twin.no}/{scan}.pdf": pdf(f"{twin.no} {n}") for n, scan in enumerate(scans)
                  if f"{scan}.pdf" not in twin.lacks}
    return SheetImport(officer, {"贷款.csv": as_csv([columns, *rows])}, {"影像.zip": as_zip(files)})


def import_twins(officer, reviewer, twins, columns):
    """The preview tells which twins are refused or would stop. Only the others are imported."""
    preview = upload(officer, twins, columns).preview()
    items = {item["contract_no"]: item for item in preview["items"]}
    for twin in twins:
        item = items[twin.no]
        twin.stops = [*(one["cause"] for one in item["faults"]), *item["stops"]]
    done = upload(officer, [one for one in twins if not one.stops], columns).carry_out(reviewer)
    assert done["state"] == "done" and not done["refused"], done


def push_twin(port, twin):
    loan = ExampleLoan.__new__(ExampleLoan)
    loan.no, loan.count, loan.items, loan.records = twin.no, 0, [], []
    for record, (kind, fields) in STATED_RECORDS.items():
        lacks = twin.lacks[1:] if twin.lacks[:1] == (record,) else ()
        loan.add(kind, {name: value for name, value in filled(fields, twin).items()
                        if name not in lacks}, *[pdf(twin.no)] * (kind == "loan.contract"))
    for n, (scan, (paper, holder)) in enumerate(STATED_SCANS.items()):
        if f"{scan}.pdf" not in twin.lacks:
            loan.add("loan.paper", {"paper": paper, "subject.number": NUMBERS[holder],
                                    "upload_name": f"{scan}.pdf", "known_by": "文件名",
                                    "occurred_at": f"{SIGNED} 09:00:00"}, pdf(f"{twin.no} {n}"))
    sent = len(loan.items)
    push_example_loans(port, [loan])
    if len(loan.records) < sent:
        twin.stops = ["a record is refused"]


def read_papers(suit):
    """The rows of the complaint and of the element table keep their numbers."""
    rows = {}
    for paper in ("complaint", "elements", "evidence", "interest", "others", "filing", "site"):
        done = subprocess.run([PROGRAM, "papers", paper], input=json.dumps(suit), text=True,
                              capture_output=True, check=False)
        assert done.returncode == 0, done
        for printed in done.stdout.splitlines():
            # An element's last cell has the numbers of its exhibits.
            line = printed.rpartition("|")[0] + "|" if paper == "elements" else printed
            key = line.split("|")[0] if paper in ("complaint", "elements", "filing", "site") else ""
            name = f"{paper} {re.sub(r'[.][0-9]+', '', key)}"
            rows[name] = rows.get(name, "") + line + "\n"
    return rows


def draft_twin(officer, reviewer, twin):
    loan = ask(officer, "loans/find", {"text": twin.no})["loans"][0]["id"]
    said = until(lambda: ask(officer, f"suits/{loan}/draft", {"decisions": {}}),
                 lambda said: "unpublished" not in str(said) and said["outcome"] != "waiting")
    if said["outcome"] != "drafted":
        twin.stops = [one["words"] for one in said["findings"] if one["grade"] == "stop"]
        assert twin.stops, said
        return
    shown = ask(reviewer, f"reviews/{said['reference']}")
    twin.questions = {*shown["to_confirm"], *(
        one["code"] for one in said["findings"] if one["grade"] == "notice")}
    twin.rows = {name: text.replace(twin.no, "TW")
                 for name, text in read_papers(shown["page"]["suit"]).items()}


# --- comparing them -----------------------------------------------------------------------------

FACT = re.compile("|".join((
    r"[^\s|⏎（□☑]*☑", r"\d{4}年\d+月\d+日", r"\d{4}-\d\d-\d\d", "《[^》]+》",
    "第[一二三四五六七八九十百]+条", "[保证抵质押]+条款", r"[\d.]+%", r"(?<![\d,.])0\.00",
    r"(?<=[|：])无(?=[|　⏎\n])", "未登记", "登记证明")))
LIMIT = re.compile(r"最高债权额|保留|保证期间为|仍不能履行")


def facts_of(twin, pattern):
    return {f"{name}: {fact}" for name, text in twin.rows.items() for fact in pattern.findall(text)}


def find_faults(twin, whole):
    if twin.stops or twin.questions - whole.questions:
        return []
    faults = [*(f"gains {one}" for one in facts_of(twin, FACT) - facts_of(whole, FACT)),
              *(f"loses {one}" for one in facts_of(whole, LIMIT) - facts_of(twin, LIMIT))]
    allowed = [EXCEPTIONS[one][0] for one in twin.lacks if one in EXCEPTIONS]
    return sorted(one for one in faults if not any(re.search(pattern, one) for pattern in allowed))


def check_twins(twins):
    wholes = {one.loan: one for one in twins if not one.lacks}
    stopped = {loan: one.stops for loan, one in wholes.items() if one.stops}
    check("the loans that state everything are drafted", not stopped, stopped)
    for twin in twins:
        if faults := find_faults(twin, wholes[twin.loan]):
            check(f"{twin.name} states nothing new", False, faults)
    compared = [one for one in twins if one.lacks and one.rows]
    check(f"{len(compared)} of {len(twins)} twins have papers", len(compared) > len(twins) // 3)
    by_name = {one.name: one for one in twins}
    for name, *words in EXPECTED:
        twin = by_name.get(name, Twin(name, (), stops=["there is no such twin"]))
        text = twin.text
        wrong = [one for one in words if (one.lstrip("!") in text) == one.startswith("!")]
        check(f"{name} says what it should", not wrong, (wrong, twin.stops))


def start_with_push_api(bank):
    bank.start()
    port = free_ports(1)
    bank.stop()
    others = re.sub(r"(?m)^api_port:.*\n", "", bank.config.read_text())
    bank.config.write_text(f"{others}api_port: {port}\n")
    bank.start()
    return port


def save_settings(reviewer):
    """The text without a number is the one for persons. Companies sign another."""
    typed = {label: value for label, value in FIRST_SETTINGS.items() if label != "计息年天数"}
    save_first_settings(reviewer, typed | {"合同名称": "个人借款合同"})
    save_contract_text(reviewer, FIRM_TEXT, "2")


def main():
    with tempfile.TemporaryDirectory() as place, Alone(place, PROGRAM) as bank:
        push_port = start_with_push_api(bank)
        officer, reviewer = bank.sign_in(OFFICER), bank.sign_in(REVIEWER)
        save_settings(reviewer)
        columns = template_columns(officer)
        check_inputs_are_stated(columns)
        twins = list_twins(columns)
        import_twins(officer, reviewer, [one for one in twins if one.loan != SOURCE], columns)
        for twin in twins:
            if twin.loan == SOURCE:
                push_twin(push_port, twin)
            if not twin.stops:
                draft_twin(officer, reviewer, twin)
        check_twins(twins)
    check.finish()


if __name__ == "__main__":
    main()
