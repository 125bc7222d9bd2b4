"""Twelve invented loans, as a ledger shows them and as a robot should return them."""
from datetime import date, timedelta

USER, PASSWORD = "luxq01", "Tz@2026-x"
NAMES = ["王建国", "李秀兰", "赵德顺", "孙玉梅", "周长河", "吴桂芳", "郑海峰", "冯丽娟", "陈永康",
         "褚春燕", "卫国庆", "蒋素珍"]
# The name in a flow, and the label on the screen.
LABELS = {
    "合同": {"合同编号": "合同编号", "借款人": "客户名称", "证件号码": "身份证号",
           "电话": "联系电话",
           "地址": "联系地址", "合同金额": "合同金额", "贷款余额": "本金余额", "年利率": "年利率",
           "罚息年利率": "罚息利率", "还款方式": "还款方式", "起始日": "起始日期",
           "到期日": "到期日期",
           "担保方式": "担保方式", "逾期本金": "逾期本金", "欠息": "拖欠利息",
           "逾期日期": "逾期起始日",
           "贷款状态": "贷款状态"},
    "借据": {"借据编号": "借据编号", "发放日": "放款日期", "借据到期日": "到期日期",
           "借据金额": "借据金额",
           "借据余额": "借据余额"},
    "还款": {"还款日期": "还款日期", "交易类型": "交易类型", "还本": "实还本金", "还息": "实还利息",
           "还罚息": "实还罚息", "还复利": "实还复利", "流水号": "流水号"},
    "担保": {"担保人姓名": "姓名", "证件号码": "身份证号", "电话": "联系电话", "地址": "联系地址"},
    "催收": {"催收日期": "催收日期", "催收方式": "催收方式", "催收结果": "催收结果"},
}
TABS = {"借据": "借据信息", "还款": "还款明细", "担保": "担保信息", "催收": "催收记录"}


def identity_number(serial):
    body = f"3701021975030{serial % 9 + 1}{serial:03}"
    total = sum(int(digit) * pow(2, 17 - at, 11) for at, digit in enumerate(body))
    return body + "10X98765432"[total % 11]


def make_loan(at, number):
    """The first loan has a row in every table. The others differ in their numbers of rows."""
    start = date(2024, 4, 6) + timedelta(days=at)
    amount, end = 320000 + 5000 * at, str(start.replace(year=2026))
    repayments = [
        {"还款日期": str(start + timedelta(days=30 * (n + 1))), "交易类型": "还款",
         "还本": "1000.00",
         "还息": f"{900 + at + n}.50", "还罚息": "0.00", "还复利": "0.00",
         "流水号": f"L{at:02}{n:04}"}
        for n in range([3, 23, 0, 10, 11, 1][at % 6])]
    guarantors = [
        {"担保人姓名": NAMES[(at + n + 5) % 12], "证件号码": identity_number(100 + 2 * at + n),
         "电话": f"154060281{at:02}", "地址": f"山东省云汀市青棠区文化路{200 + at + n}号"}
        for n in range([1, 1, 0, 2][at % 4])]
    balance = f"{amount - 1000 * len(repayments)}.00"
    return {
        "合同": {"合同编号": number, "借款人": NAMES[at % 12], "证件号码": identity_number(at),
               "电话": f"154060277{at:02}", "地址": f"山东省云汀市白鹭县东槐荫巷{at + 1}号",
               "合同金额": f"{amount}.00", "贷款余额": balance, "年利率": "4.35%",
               "罚息年利率": "6.525%",
               "还款方式": "等额本金", "起始日": str(start), "到期日": end,
               "担保方式": "保证" if guarantors else "信用", "逾期本金": balance,
               "欠息": f"{1779 + at}.27", "逾期日期": "2026-03-10", "贷款状态": "逾期"},
        "借据": [{"借据编号": f"JJ{7000 + at}", "发放日": str(start), "借据到期日": end,
                "借据金额": f"{amount}.00", "借据余额": balance}],
        "还款": repayments,
        "担保": guarantors,
        "催收": [{"催收日期": f"2026-0{5 + n}-{10 + at}", "催收方式": "电话催收",
                "催收结果": "已接听"}
               for n in range([2, 0, 1][at % 3])],
        "文件": {"借款合同.pdf": f"%PDF-1.4\n% {number}\n%%EOF\n".encode()},
    }


def make_loans():
    """A search for the second loan also lists the first of these, above it."""
    numbers = [f"YT2025000{300 + at}" for at in range(12)]
    loans = {number: make_loan(at, number) for at, number in enumerate(numbers)}
    return {f"{numbers[1]}-1": make_loan(12, f"{numbers[1]}-1")} | loans, numbers


def with_files(loans, counts):
    """Gives the loans in turn so many files, most of which bear a person's name."""
    def files_of(at, number):
        names = ["借款合同.pdf", *(f"{NAMES[(at + n) % 12]}身份证.pdf" for n in range(12))]
        return {name: f"%PDF-1.4\n% {number} {name}\n%%EOF\n".encode()
                for name in names[:counts[at % len(counts)]]}

    return {number: loan | {"文件": files_of(at, number)}
            for at, (number, loan) in enumerate(loans.items(), -1)}
