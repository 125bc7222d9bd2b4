"""The habit `court_lists`: province, city and court, each list filled by the one before."""
from typing import Any

from .courts import COURTS
from .system import options
from .web import esc, fill

# Other courts resemble ours, and stand before them.
REGION = {
    "河北省": {"沙洲市": {"冀9802": "青棠区人民法院", "冀9821": "新澜屿县人民法院"}},
    "江苏省": {"云汀港市": {"苏9802": "云汀港市青棠区人民法院"}},
    "山东省": {"东屿市": {"鲁9802": "青棠区人民法院", "鲁98": "东屿市中级人民法院"}, "临澜市": {},
            "云汀市": {"鲁990201": "云汀市青棠区人民法院城东法庭",
                    **{code: name.replace("云汀市青棠", "青棠") for code, name in COURTS.items()}}}}
UPPER = {"province": "省份", "city": "所在市"}


def offers(province: str, city: str) -> list[dict[str, str]]:
    """What the three lists have, by value, when the first two show these."""
    cities = REGION.get(province, {})
    return [{name: name for name in REGION}, {name: name for name in cities}, cities.get(city, {})]


def court_rows(how: bool | str, values: dict[str, str], lay: dict[str, Any]) -> str:
    """`reload`: a row for each list, and the page loads again; else one row, filled by a script."""
    lists = []
    shown = offers(values.get("province", ""), values.get("city", ""))
    for key, offered in zip([*UPPER, "court"], shown):
        change = "setTimeout('send(\\'reload\\')',0)" if how == "reload" else "fillNext(this)"
        lists.append(
            f'<select id="{key}" name="{lay["ids"].get(key, key)}" onchange="{change}"'
            f'{"" if offered else " disabled"}>'
            f'{options({"": "--请选择--", **offered}, values.get(key, ""))}</select>')
    labels = {**UPPER, "court": lay["labels"]["court"]}
    if how != "reload":
        labels = {"province": labels["court"]}
        lists = [" ".join(lists) + fill("filing_lists.html")]
    return "".join(lay["row"].format(key=key, mark=key, label=esc(label), star=lay["star"],
                                     control=control, hint="", fault="")
                   for (key, label), control in zip(labels.items(), lists))
