"""Judgments that an officer enters with a remark, so that they await a reviewer."""
from support.court.judgment_files import make_court_pdf
from support.suits.operative_forms import OfficerForm

UNREAD = "被告应将车辆的钥匙交付原告保管"


def enter_doubted_judgment(officer, suit, row):
    """`row` is the imported case's row of the sheet. The paper has a sentence that is not read."""
    paper = make_court_pdf([
        "云汀市青棠区人民法院", "民事判决书", row["案号"], f"被告：{row['借款人']}。", "判决如下：",
        f"一、被告{row['借款人']}于本判决生效之日起十日内偿还原告本金{row['本金']}元及利息3000元；",
        f"二、{UNREAD}。", f"案件受理费1200元，由被告{row['借款人']}负担。",
        "如不服本判决，可以上诉。"])
    officer.must_send(f"suits/{suit}/judged", {"act": "paper"}, proof=paper)
    OfficerForm(officer, suit, "judgment").submit({"runs": "不再计息"})


def correct_judgment(officer, suit):
    OfficerForm(officer, suit, "judgment").submit({"reason": "重新核对"})
