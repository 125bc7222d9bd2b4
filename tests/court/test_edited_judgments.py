#!/usr/bin/env python3
"""A judge edits the draft's DOCX, and the form follows the paper:
`test_edited_judgments.py [LibreOffice]`. With the argument, LibreOffice makes the PDFs. All people
are invented."""
import io
import re
import sys
import zipfile
from decimal import Decimal

from support.consortium import Checks, Consortium
from support.court.docket_form import enter_step
from support.court.judgment_pdfs import (
    BODY,
    convert_with_libreoffice,
    docx_paragraphs,
    remove_draft_marks,
    text_to_pdf,
)
from support.court.undefended_cases import UndefendedCases
from support.suits.operative_forms import JudgeForm

check = Checks()
AMOUNT = r"[\d,.]+元"
FUTURE_COMPOUND = ("，以利息[^<]*?的复利", "")
FREEING = "保证人对复利不承担责任"
DEED = "原告于债务清偿后注销抵押登记"
OWN_WORDS = ("限被告{debtors}于本判决生效后三十日内归还原告借款本金20000元。"
             "驳回原告的其他诉讼请求。案件受理费1150元，由被告{debtors}负担。")
LAWYER = "被告于本判决生效之日起十日内支付律师费6,000元"


def ordinary_edits(known, plaintiff, guarantor):
    """{name: (the replacements in the orders, the answers that print the same text)}"""
    on_principal = known["periods"].splitlines()[0]
    name, place, fee = guarantor["name"], guarantor["place"], Decimal(known["fee"])
    return {
        "a freed guarantor": (
            [(f"被告{name}[^<]*追偿", f"驳回原告{plaintiff}对被告{name}的诉讼请求"),
             (f"、被告{name}共同负担", "负担")], {f"liable.{place}": "不承担责任"}),
        "a freeing order beside the guarantor's": ([("追偿。", f"追偿；四、{FREEING}。")], None),
        "sixty days": ([("十日内", "六十日内")], {"days": "60"}),
        "a lower principal in the first order only": (
            [(f"借款本金{AMOUNT}", "借款本金46,500.00元")], None),
        "interest until the effect": (
            [("至实际清偿之日", "至本判决生效之日")], {"runs_until": "生效之日"}),
        "no future compound interest": ([FUTURE_COMPOUND], {"periods": on_principal}),
        "a guarantor's cap in capitals": (
            [(f"被告{name}[^<]*?对本判决", f"被告{name}在最高债权额壹拾万元范围内对本判决")],
            {f"max.{place}": "100000", f"max_principal.{place}": ""}),
        "a shared fee": (
            [("，由(被告[^<]*?负担)。",
              rf"，由原告{plaintiff}负担1,000元，由\g<1>{fee - 1000}元。")],
            {"fee": str(fee - 1000)}),
        "a fee paid directly": (
            [("，于本判决生效之日起七日内[^<]*退还",
              "已由原告预交，由被告于本判决生效之日起十日内直接向原告支付")],
            {"fee_to_bank": known["fee"]}),
        "another penalty interest": ([(f"罚息{AMOUNT}", "罚息1,234.00元")], {"penalty": "1234"}),
        "no compound interest at all": (
            [(f"、复利{AMOUNT}", ""), FUTURE_COMPOUND], {"compound": "0", "periods": on_principal}),
        "保全费 and 公告费": (
            [("元，由被告", "元，保全费1,000元、公告费260元，由被告")],
            {"fee_preservation": "1000", "fee_publication": "260", "fee": str(fee + 1260),
             "fee_total": str(fee + 1260)}),
    }


def edit_orders(draft, replacements):
    edited = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(draft)) as old, zipfile.ZipFile(edited, "w") as new:
        front, lead_in, rest = old.read(BODY).decode().partition("判决如下")
        orders, closing, back = rest.partition("如不服")
        for pattern, replacement in replacements:
            orders, count = re.subn(pattern, replacement, orders)
            assert count, (pattern, re.sub("<[^>]*>", "", orders))
        for name in old.namelist():
            new.writestr(name, front + lead_in + orders + closing + back if name == BODY
                         else old.read(name))
    return edited.getvalue()


def convert(drafts, folder):
    if sys.argv[1:] != ["LibreOffice"]:
        return [text_to_pdf(remove_draft_marks("\n".join(docx_paragraphs(draft))))
                for draft in drafts]
    convert_with_libreoffice(drafts, folder)
    return [(folder / f"{number}.pdf").read_bytes() for number in range(len(drafts))]


class Case:
    def __init__(self, judge, reference):
        self.judge, self.path = judge, f"cases/ccb.sd/{reference}"

    def seal(self, pdf):
        """Replaces the case's judgment, and returns the form."""
        for place, entry in enumerate(self.judge.ask(self.path)["docket"], 1):
            if entry["code"] == "decision" and entry.get("can_strike"):
                enter_step(self.judge, self.path,
                           {"code": "struck", "entry": place, "text": "登记有误"})
        enter_step(self.judge, self.path, {"code": "decision", "result": "judgment"},
                   ("判决书.pdf", pdf))
        return self.form()

    def form(self):
        return JudgeForm(self.judge, self.path)

    def is_refused(self, typed):
        return self.form().send(typed, only_typed=True)[0] == 400

    def confirm(self, typed=None, **how):
        self.form().submit(typed, only_typed=True, **how)
        return self.judge.ask(self.path)["operative"]["confirmed"]


def check_ordinary_edit(case, name, pdf, known, changes):
    form = case.seal(pdf)
    check(f"{name}: the draft's values do not pass", case.is_refused(known), form.beside)
    if name == "a freeing order beside the guarantor's":
        check("it does not agree by being copied into 其他判项",
              case.is_refused(known | {"other": FREEING}))
    if changes:
        again = form.questions(known | changes)
        check(f"{name}: the changed form prints the paper's text", again["state"] == "equal", again)
        check(f"{name}: so do the values that were read",
              form.beside["state"] == "equal" and case.confirm()["is_compared"], form.page)


def check_own_words(case, pdf, known, guarantor):
    form = case.seal(pdf)
    read, liable = form.offered, f"liable.{guarantor['place']}"
    check("the form has the paper's sum, days and parties",
          [read[key] for key in ("principal", "days", liable, "fee", "fee_to_bank")]
          == ["20000.00", "30", "不承担责任", "1150.00", "0.00"]
          and "三十日" in form.beside["fields"]["days"]["words"][0], form.page)
    drafted = read | {"days": known["days"], liable: known[liable], "not_due": "0"}
    asked = form.questions(drafted | {"costs": ""})
    check("each of the draft's values needs a reason of its own",
          [one["field"] for one in asked["reasons"]] == ["days", liable]
          and case.is_refused(drafted | {"reason.days": "笔误"}), asked)
    part = case.confirm(drafted | {"reason.days": "笔误", f"reason.{liable}": "漏写"})
    check("the reasons are kept, and stop nothing", "further_orders" not in part
          and [one["reason"] for one in part["check"]["remarks"]] == ["笔误", "漏写"], part)
    check("a correction with the draft's values needs its reasons too",
          case.is_refused(known | {"reason": "更正"}))


def check_wordings(case, papers):
    for pdf in papers:
        form = case.seal(pdf)
        part = case.confirm()
        check("another wording needs one confirmation, and stops nothing",
              form.beside["state"] == "read" and part["check_label"] == "已人工核对"
              and not part["is_compared"] and "further_orders" not in part
              and {piece["kind"] for piece in part["differences"]} == {"wording"}, part)


def check_added_orders(case, known, strange, extended):
    form = case.seal(strange)
    read = known | form.offered
    check("an order that the form cannot hold is unread, and needs an answer",
          [one["text"] for one in form.beside["sentences"]] == [f"四、{DEED}。"]
          and case.is_refused(read), form.beside)
    part = case.confirm(form.answers(read | {"sentence.1": "further"}))
    check("it becomes 另有判项", part["further_orders"] == f"四、{DEED}。", part)
    form = case.seal(extended)
    check("an order to pay does not agree by being copied into 其他判项",
          all("费用与文书不同" in str(form.send(known | {"other": other}, only_typed=True))
              for other in ("", LAWYER)))
    part = case.confirm()
    check("the paper's added order is kept",
          {"what": "律师费等费用", "amount": "6000.00"} in part["sums"], part)


def check_paper_without_text(case):
    form = case.seal(text_to_pdf("已签章"))
    check("与草稿相同 is offered only without text, as the judge's own statement",
          form.beside["statement"] == "与草稿相同"
          and case.confirm(is_stated=True)["check_label"] == "未经比对", form.beside)
    check("never says 「已人工核对」: a statement is only confirmed again",
          case.confirm({"reason": "更正"})["check_label"] == "未经比对")


def check_correcting_ruling(case, pdf):
    checked = case.confirm(case.seal(pdf).offered)
    enter_step(case.judge, case.path, {"code": "correcting_ruling", "text": "补正"},
               ("裁定书.pdf", text_to_pdf("民事裁定书\n裁定如下：\n“十日”补正为“三十日”。")))
    labels = [part["check_label"]
              for part in (checked, case.judge.ask(case.path)["operative"]["confirmed"])]
    check("never says 「已人工核对」: a ruling has corrected the paper since",
          labels == ["已人工核对", "未经比对"], labels)


def main():
    with Consortium() as chain:
        court = UndefendedCases(chain, 5)
        court.clear_obstacles()
        case = Case(court.judge, next(one["reference"] for one in court.heard
                                      if len(court.defendant_numbers(one["reference"])) > 1))
        plaintiff, *debtors, guarantor = court.judge.ask(case.path)["parties"]
        draft = court.judge.ask(f"{case.path}/judgment.docx")
        form = case.seal(convert([draft], chain.folder)[0])
        check("the unedited draft agrees",
              form.beside["state"] == "equal" and case.confirm()["is_compared"], form.page)
        drafted, known = form.offered, form.filled()
        edits = ordinary_edits(known, plaintiff["name"], guarantor)
        own = OWN_WORDS.format(debtors="、".join(one["name"] for one in debtors))
        wordings = [[("偿还", "归还")], [("一、被告", "一、限被告")],
                    [("。被告负担的部分[^<]*退还", "")]]
        changes = [[("追偿。", f"追偿；四、{DEED}。")], [("追偿。", f"追偿；四、{LAWYER}。")],
                   [("追偿。", f"追偿；四、驳回原告{plaintiff['name']}的其他诉讼请求。")],
                   *wordings, *(replacements for replacements, _ in edits.values())]
        strange, extended, dismissing, *papers = convert(
            [edit_orders(draft, one) for one in changes], chain.folder)
        case.seal(dismissing)
        check("the dismissal of the rest is read from the paper, and not from the draft",
              case.is_refused(known) and case.confirm()["is_compared"])
        for (name, (_, answers)), pdf in zip(edits.items(), papers[len(wordings):], strict=True):
            check_ordinary_edit(case, name, pdf, known, answers)
        check_wordings(case, papers[:len(wordings)])
        check_own_words(case, text_to_pdf(f"民事判决书\n判决如下：\n{own}\n如不服本判决，可上诉。"),
                        known, guarantor)
        check_added_orders(case, drafted, strange, extended)
        check_paper_without_text(case)
        check_correcting_ruling(case, papers[0])
    check.finish()


if __name__ == "__main__":
    main()
