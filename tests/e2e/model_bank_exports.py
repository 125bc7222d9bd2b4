"""The model bank's short export, which has five columns and holds sued and unsued loans together,
under twelve ordinary sets of headings and names."""
from dataclasses import dataclass

from support.bank.sheet_import import SheetImport

from old_cases import as_csv
from old_loans import as_workbook

USUAL = ("contract", "borrower", "day", "principal", "interest")
BY_NOTE = ("note", *USUAL[1:])


@dataclass
class Export:
    name: str  # of a CSV file, or else of a worksheet
    headings: str
    cells: tuple = USUAL
    above: str = ""  # a title, or the upper row of headings

    def upload(self, staff, rows, day):
        return SheetImport(staff, self.files(rows, day))

    def files(self, rows, day):
        """Each row maps the names in `cells` to texts."""
        headings = self.headings.split(",")
        lines = [[row[cell] for cell in self.cells] for row in rows]
        if not self.name.endswith(".csv"):
            named = [dict(zip(headings, line, strict=True)) for line in lines]
            return {"导出.xlsx": as_workbook({self.name: named})}
        above = [self.above.format(day=day).split(",")] if self.above else []
        return {self.name: as_csv([*above, headings, *lines])}


EXPORTS = [
    Export("12月末余额表.csv", "合同编号,借款人,余额基准日,本金余额,欠息"),
    Export("Sheet1", "借据号,客户名称,数据日期,贷款余额,欠息", BY_NOTE),
    Export("不良贷款.csv", ",,,本金,欠息", above="合同编号,借款人,数据日期,贷款余额,"),
    Export("Sheet1", "合同号,客户名称,数据日期,贷款余额,应收利息"),
    Export("台账.csv", "合同编号,借款人,基准日,本金,利息"),
    Export("不良贷款余额", "借款合同号,户名,统计日期,结欠本金,结欠利息"),
    Export("export.csv", "贷款账号,客户姓名,报表日期,借据余额,欠息余额", BY_NOTE),
    Export("清收明细.csv", "协议编号,债务人,截至日期,尚欠本金,尚欠利息"),
    Export("Sheet1", "合同编号,借据编号,余额日期,剩余本金,拖欠利息",
           ("contract", "note", *USUAL[2:])),
    Export("月报.csv", "合同号,借据号,借款人名称,本金余额（元）,欠息（元）",
           ("contract", "note", "borrower", "principal", "interest"),
           "不良贷款余额表（截至{day.year}年{day.month}月{day.day}日）,,,,"),
    Export("诉讼及未诉讼", "客户名称,贷款合同号,余额,利息余额,截止日期",
           ("borrower", "contract", "principal", "interest", "day")),
    Export("Sheet1", "借款合同编号,借款人姓名,计息截止日,未还本金,应收未收利息")]
