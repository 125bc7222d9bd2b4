"""Loans for which everything is stated: three rows of the template's sheet with their scans, and
one loan of a source system. All people are invented."""
from datetime import date, timedelta

from support.alone import BANK

from check_digits import REGION, credit_code, id_number
from loans import add_months

TODAY = date.today()
LENT = add_months(TODAY.replace(day=16), -18)
SIGNED, DUE = LENT - timedelta(3), add_months(LENT, 12)
BALANCE_DAY = TODAY - timedelta(20)
GUARANTOR, CO_BORROWER, OWNER, PLEDGOR, HEAD = "闻竹君", "晏清和", "邵听澜", "阮青川", "岑望舒"
NUMBERS = {name: id_number(REGION, "19780612", 301 + n)
           for n, name in enumerate((GUARANTOR, CO_BORROWER, OWNER, PLEDGOR, HEAD))}
FIRM, ACCOUNT = "云汀市望舒食品有限公司", "6200990001100773670"
NUMBERS[FIRM] = credit_code(1, REGION, "MA0KD001")
FIRM_TEXT = "流动资金借款合同"
SHOPS, SHARES = "望江路1号商铺；望江路2号商铺", "云汀某某公司股权"

TERMS = {
    "借据编号": "JJ-{no}", "借款人住所": "云汀市青棠区望江路11号", "借款人电话": "15430000001",
    "经办人": "赵经理", "合同签订日": SIGNED, "放款金额": "120000.00",
    "放款日": LENT, "到期日": DUE, "年利率": "5.4%", "还款方式": "按月付息到期还本", "付息日": "16",
    "罚息年利率": "8.1%", "罚息上浮幅度": "50%", "余额基准日": BALANCE_DAY, "本金余额": "90000.00",
    "欠息": "1264.50", "欠罚息": "3300.00", "欠复利": "43.20", "逾期本金": "90000.00",
    "首次逾期日": add_months(DUE, -2), "逾期天数": (BALANCE_DAY - add_months(DUE, -2)).days + 1,
    "欠息是否完整": "否", "利率是否固定": "是", "合同金额": "120000.00", "合同起始日": LENT,
    "合同到期日": DUE, "是否计收复利": "计收", "还款顺序": "费用利息本金", "计息年天数": "365",
    "节假日顺延": "不顺延", "币种": "人民币", "约定送达地址": "云汀市青棠区望江路12号",
    "余额口径": "借据", "是否展期": "否", "核销标志": "否"}
GUARANTEE = {"保证人": GUARANTOR, "保证人证件号码": NUMBERS[GUARANTOR],
             "保证人住所": "云汀市青棠区望江路21号", "保证人电话": "15430000002",
             "保证方式": "连带", "保证期间": "三年"}
PAPERS = ("借款合同", "借据", "还款明细")

# Each loan is a row and the names of its scans.
STATED_LOANS = {
    "company": (TERMS | GUARANTEE | {
        "借款人": FIRM, "借款人证件号码": NUMBERS[FIRM],
        "法定代表人或经营者": HEAD, "法定代表人或经营者证件号码": NUMBERS[HEAD],
        "法定代表人职务": "执行董事", "单位类型": "有限公司", "所有制性质": "民营",
        "单位借款的合同名称": FIRM_TEXT, "合同文本版本": "2", "担保方式": "保证、最高额抵押",
        "保证最高债权额": "150000.00", "保证合同名称": "最高额保证合同",
        "保证合同签订日": SIGNED - timedelta(1), "保证是否载于借款合同": "否",
        "是否最高额保证": "是",
        "抵押物": SHOPS, "抵押人": OWNER, "抵押人证件号码": NUMBERS[OWNER],
        "抵押人住所": "云汀市青棠区望江路31号", "抵质押合同签订日": SIGNED - timedelta(2),
        "抵质押登记": "正式", "抵质押最高债权额": "210000.00",
        "抵质押债权确定日": DUE + timedelta(9),
        "抵质押是否载于借款合同": "否", "是否最高额抵质押": "是"},
        (*PAPERS, "营业执照", f"{GUARANTOR}身份证", f"{OWNER}身份证", "保证合同", "最高额抵押合同",
         "他项权证")),
    "person": (TERMS | GUARANTEE | {
        "借款人": HEAD, "借款人证件号码": NUMBERS[HEAD], "合同文本编号": "个人借款合同",
        "合同文本版本": "2",
        "共同借款人": CO_BORROWER, "共同借款人证件号码": NUMBERS[CO_BORROWER],
        "共同借款人住所": "云汀市青棠区望江路41号", "共同借款人电话": "15430000003",
        "欠息是否完整": "是", "担保方式": "保证、抵押", "保证是否载于借款合同": "是",
        "是否最高额保证": "否", "抵押物": "望江路11号房产", "抵押人": HEAD, "抵质押登记": "预告",
        "抵质押是否载于借款合同": "是", "是否最高额抵质押": "否"},
        (*PAPERS, *(f"{name}身份证" for name in (HEAD, CO_BORROWER, GUARANTOR)), "登记证明")),
    "trader": (TERMS | GUARANTEE | {
        "借款人": "青棠区望舒茶叶店", "借款人证件号码": credit_code(2, REGION, "MA0KD002"),
        "法定代表人或经营者": HEAD, "法定代表人或经营者证件号码": NUMBERS[HEAD],
        "原到期日": add_months(DUE, -3), "是否展期": "是", "欠息天数": TERMS["逾期天数"],
        "担保方式": "保证、质押", "保证方式": "一般", "保证最高债权额": "150000.00",
        "保证合同签订日": SIGNED, "质押物": SHARES, "出质人": PLEDGOR,
        "出质人证件号码": NUMBERS[PLEDGOR], "出质人住所": "云汀市青棠区望江路51号",
        "抵质押合同签订日": SIGNED, "抵质押登记": "正式", "抵质押最高债权额": "210000.00",
        "抵质押债权确定日": DUE + timedelta(9)},
        (*PAPERS, "营业执照", *(f"{name}身份证" for name in (HEAD, GUARANTOR, PLEDGOR)), "保证合同",
         "质押合同"))}


def contact(name, n):
    return {"name": name, "id_type": "居民身份证", "id_number": NUMBERS[name], "people": "汉",
            "sex": "男", "birth_date": "1978-06-12", "phone": f"1543000001{n}",
            "address": f"云汀市青棠区望江路{n}号", "service_address": f"云汀市青棠区望海街{n}号",
            "e_service": "是", "email": f"p{n}@example.com", "occurred_at": f"{SIGNED} 09:00:00"}


# The kinds and fields of the source system's records, by a name for each.
STATED_RECORDS = {
    "contract": ("loan.contract", {
        "borrower.kind": "企业", "borrower.name": FIRM, "borrower.id_type": "居民身份证",
        "borrower.credit_code": NUMBERS[FIRM], "lender": BANK, "read_seconds": "47",
        "disburse.account": ACCOUNT, "repay.account": ACCOUNT, "ip": "192.0.2.1",
        "template_sm3": "d9" * 32, "device_sm3": "e7" * 32,
        "borrower.id_number": NUMBERS[HEAD], "borrower.phone": "15430000011", "amount": "120000.00",
        "rate": "5.40", "term.start": LENT, "term.end": DUE, "repayment_method": "利随本清",
        "occurred_at": f"{SIGNED} 09:00:00", "sub_branch": "青棠支行", "product": "经营贷",
        "currency": "人民币", "purpose": "进货", "guarantee": "保证+抵押",
        "guarantor.name": GUARANTOR,
        "rate_type": "LPR 加点", "rate_bp": "240", "penalty_rate": "7.56", "day_base": "365",
        "compound_rule": "不计收", "rest_days": "不顺延", "grace_days": "0",
        "allocation": "先本后息", "repay_day": "16", "clause.acceleration": "第十九条",
        "clause.jurisdiction": "第二十条", "clause.costs": "第二十一条",
        "clause.service": "第二十二条",
        "template_id": FIRM_TEXT, "template_version": "2", "channel": "手机银行",
        "method": "柜面签字"}),
    "drawdown": ("loan.drawdown", {
        "note_no": "JJ-{no}", "amount": "120000.00", "occurred_at": f"{LENT} 09:00:00",
        "payee.account": ACCOUNT, "payee.name": FIRM, "rate": "5.40", "term.end": DUE,
        "applied_at": f"{LENT} 08:00:00", "approved_at": f"{LENT} 08:30:00",
        "confirm.method": "柜面核验", "confirm.result": "通过", "transaction_no": "LS-{no}",
        "currency": "人民币", "pay_mode": "自主支付", "repayment_method": "利随本清"}),
    "borrower": ("loan.party", contact(HEAD, 1) | {
        "role": "企业", "name": FIRM, "id_type": "营业执照", "credit_code": NUMBERS[FIRM],
        "person.name": HEAD, "person.post": "执行董事", "enterprise.name": FIRM,
        "enterprise.type": "有限责任公司", "enterprise.ownership": "民营"}),
    "guarantor": ("loan.party", contact(GUARANTOR, 2) | {
        "role": "保证人", "guarantee.mode": "连带责任保证", "guarantee.months": "36",
        "guarantee.each": "否", "guarantee.max": "150000.00", "guarantee.title": "最高额保证合同",
        "guarantee.signed_on": SIGNED - timedelta(1), "guarantee.in_contract": "否",
        "guarantee.is_max": "是"}),
    "cosigner": ("loan.party", contact(CO_BORROWER, 3) | {
        "role": "保证人", "guarantee.mode": "一般保证", "guarantee.months": "24",
        "guarantee.in_contract": "是", "guarantee.is_max": "否"}),
    "owner": ("loan.party", contact(OWNER, 4) | {
        "role": "抵押人", "security.object": "望江路1号商铺", "security.registered": "正式",
        "security.signed_on": SIGNED - timedelta(2), "security.max": "210000.00",
        "security.fixed_on": DUE + timedelta(9), "security.in_contract": "否",
        "security.is_max": "是"})}
# A source system's scans: the kind of paper, and whose it is.
STATED_SCANS = {"保证合同": ("保证合同", GUARANTOR), "抵押合同": ("抵押或质押材料", OWNER),
                **{f"{name}证件": ("身份证件", name)
                   for name in (FIRM, GUARANTOR, CO_BORROWER, OWNER)}}
