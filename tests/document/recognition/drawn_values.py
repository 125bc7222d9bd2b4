"""What stands on drawn papers, by the names that recognition gives to fields. All is invented, in a
region that does not exist; check digits are real."""
import sys
from datetime import date, timedelta
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "tools/demo"))
from check_digits import CODE_ALPHABET, REGION, card_number, credit_code, id_number
from loans import LENDER, yuan
from parties import CITY, DISTRICTS, FAMILIES, SHOPS, STREETS, TRADES
from pdf_pages import yuan_in_words

GIVEN = "伟芳娜敏静丽强磊军洋勇艳杰娟涛明超霞平刚桂兰凤洁梅琳素云莲真环雪荣佳嘉琼勤珍贞莉璐鹏辉峰"
BRANDS = ["华信", "博远", "晨曦", "鼎盛", "嘉禾", "联创", "润泽", "天合", "优品", "正源", "卓越"]
VILLAGES = ["柳沟镇东石桥村", "双泉乡北孙家庄村", "马山镇大崮头村", "临港街道西海崖社区"]
BUILDINGS = ["银座中心", "科创大厦", "万象商务广场", "滨河产业园"]
COMPANY_TYPES = ["有限责任公司(自然人独资)", "有限责任公司(自然人投资或控股)", "其他有限责任公司"]
APPROVAL = "（依法须经批准的项目，经相关部门批准后方可开展经营活动）"


def some_day(rng, first_year, years):
    return date(first_year, 1, 1) + timedelta(days=rng.randrange(365 * years))


def some_digits(rng, n):
    return str(rng.randrange(10 ** (n - 1), 10 ** n))


def in_words(day):
    """2021-03-07 as 2021年03月07日."""
    return "{}年{}月{}日".format(*day.split("-"))


def some_name(rng):
    return rng.choice(FAMILIES) + "".join(rng.sample(GIVEN, rng.choice([1, 2, 2])))


def some_company(rng):
    return "".join(map(rng.choice, (["云汀", "山东", "云汀市青棠区"], BRANDS, list(TRADES),
                                    ["有限公司", "科技有限公司", "有限责任公司"])))


def some_home(rng):
    street = f"{rng.choice(STREETS)}{rng.randint(1, 399)}号"
    flat = f"{rng.randint(1, 30)}号楼{rng.randint(1, 5)}单元{rng.randint(101, 1804)}室"
    village = f"{rng.choice(VILLAGES)}{rng.randint(1, 500)}号"
    return CITY + rng.choice(DISTRICTS) + rng.choice([street, street + flat, village])


def some_office(rng):
    return (f"{CITY}{rng.choice(DISTRICTS)}{rng.choice(STREETS)}{rng.randint(1, 2999)}号"
            + rng.choice(["", "院内东侧沿街房", f"{rng.choice(BUILDINGS)}{rng.choice('ABC')}座"
                          f"{rng.randint(2, 26)}层{rng.randint(201, 2609)}室"]))


def card_front(rng):
    birth, order = some_day(rng, 1962, 38), rng.randrange(1, 999)
    return {"姓名": some_name(rng), "性别": "男" if order % 2 else "女",
            "民族": rng.choice(["汉"] * 5 + ["回", "满", "蒙古", "土家"]),
            "出生日期": birth.isoformat(), "地址": some_home(rng),
            "证件号码": id_number(REGION, f"{birth:%Y%m%d}", order)}


def card_back(rng):
    begin = date(rng.randint(2016, 2024), rng.randint(1, 12), rng.randint(1, 28))
    end = rng.choice([begin.replace(year=begin.year + 20).isoformat()] * 3 + ["长期"])
    return {"签发机关": rng.choice(["澜屿县公安局", "白鹭县公安局", "云汀市公安局青棠分局"]),
            "有效期起": begin.isoformat(), "有效期止": end}


def any_licence(rng, kind):
    return {"信用代码": credit_code(kind, REGION, "MA" + "".join(rng.choices(CODE_ALPHABET, k=6))),
            "法定代表人": some_name(rng), "成立日期": some_day(rng, 2009, 15).isoformat(),
            "地址": some_office(rng)}


def company_licence(rng):
    scope = "；".join(rng.sample(list(TRADES.values()), rng.randint(2, 6)))
    return any_licence(rng, "1") | {
        "名称": some_company(rng), "企业类型": rng.choice(COMPANY_TYPES),
        "注册资本": rng.choice(["伍拾", "壹佰", "贰佰", "叁佰陆拾", "壹仟"]) + "万元整",
        "经营范围": f"{rng.choice(['', '一般项目：'])}{scope}。{APPROVAL}"}


def trader_licence(rng):
    shop = rng.choice(list(SHOPS))
    return any_licence(rng, "2") | {
        "名称": rng.choice(DISTRICTS) + rng.choice(BRANDS) + shop, "企业类型": "个体工商户",
        "组成形式": rng.choice(["个人经营", "家庭经营"]), "经营范围": f"{SHOPS[shop]}。{APPROVAL}"}


def payment(rng):
    fen = rng.choice([rng.randint(10_000, 90_000_000), rng.randint(1, 900) * 100_000])
    sides = [rng.choice([some_name, some_company])(rng), LENDER]
    is_loan = rng.random() < 0.4
    return {"流水号": some_digits(rng, rng.choice([12, 16, 20])),
            "交易日期": some_day(rng, 2024, 2).isoformat(),
            "付款人": sides[is_loan], "付款账号": card_number("620099", rng.randrange(10**12), 19),
            "收款人": sides[not is_loan], "收款账号": some_digits(rng, rng.choice([17, 19, 20])),
            "大写金额": yuan_in_words(fen), "金额": yuan(fen),
            "摘要": "贷款发放" if is_loan else rng.choice(["归还贷款本息", "提前还款", "还贷"])}


def with_commas(amount):
    whole, cents = amount.split(".")
    return f"{int(whole):,}.{cents}"
