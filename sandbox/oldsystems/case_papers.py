"""文书: the PDFs that the case system gives out, worded from the case's elements."""
import re
from decimal import Decimal
from typing import Any

from .courts import ALL_COURTS, court_fee

Record = dict[str, Any]
DECISIONS = {"裁判": "民事判决书", "二审裁判": "民事判决书", "按撤诉处理": "民事裁定书"}
INTEREST = ("期内利息", "罚息（违约金）", "复利")


def notice_lines(case: Record) -> list[str]:
    return ["受理案件通知书", case["number"], f"你方起诉的{case['cause']}一案，本院已立案受理。",
            ALL_COURTS[case["court"]]]


def order_lines(case: Record, elements: dict[str, str], days: object) -> list[str]:
    """Everything that was claimed. `elements` are keyed by their labels."""
    order = f"一、被告于本文书生效后{days}日内偿还原告借款本金{elements.get('尚欠本金', case['amount'])}元"
    parts = [name for name in INTEREST if name in elements] or ["欠利息合计"]
    order += "".join(f"、{name}{elements[name]}元" for name in parts if name in elements)
    if day := re.fullmatch(r"(\d+)-0?(\d+)-0?(\d+)", elements.get("利息截至日", "")):
        order += "（计至{}年{}月{}日）".format(*day.groups())
    if "罚息年利率" in elements:
        order += f"，此后按年利率{elements['罚息年利率'].removesuffix('%')}%计至清偿之日"
    if "实现债权的费用" in elements:
        order += f"，并支付实现债权的费用{elements['实现债权的费用']}元"
    fee, half = (court_fee(Decimal(case["amount"]), divisor) for divisor in (1, 2))
    halved = "" if case["fate"] == "contested" else f"，减半收取{half}元"  # in the simple procedure
    return [order + "。", f"二、案件受理费{fee}元{halved}，由被告负担。"]


def decision_lines(case: Record, elements: dict[str, str], what: str, says: Record,
                   names: str) -> list[str]:
    kind = str(says.get("kind", DECISIONS[what]))
    if what == "二审裁判" and "kind" not in says:
        result = str(says.get("result", ""))
        kind = "民事调解书" if "调解" in result else "民事裁定书" if re.search("发回|起诉", result) else kind
    lead = {"民事调解书": "双方自愿达成如下协议：", "民事裁定书": "裁定如下："}.get(kind, "判决如下：")
    if what == "裁判" and kind != "民事裁定书":
        orders = order_lines(case, elements, says.get("days", 10))
    else:
        orders = [f"{says.get('result', '本案按撤诉处理')}。"]
    return [kind, case["numbers"][-1], f"{names}{case['cause']}一案，本院已审理终结。", lead, *orders,
            ALL_COURTS[case["court"]], "（模拟文书，没有法律效力）"]
