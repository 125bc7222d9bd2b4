"""A second family of layouts, with other arrangements, labels and fonts than drawn_papers.py. It
shows what the rules of recognition do with layouts that they were not written for."""
import drawn_values as values
from drawn_papers import (
    draw_cells,
    draw_registrar,
    draw_rows,
    draw_side,
    licence_paper,
    licence_rows,
    lying_licence,
    on_one_sheet,
    side_rows,
    some_back,
    some_front,
    upright_licence,
)
from drawn_sheet import A4, A4_LYING, PEN, RED, Sheet
from drawn_values import in_words, some_digits, with_commas

# --- identity cards -------------------------------------------------------------------------------


def card_back_above(rng):
    return on_one_sheet(rng, A4, (some_back(rng), 108, 70),
                        (some_front(rng, face="sans"), 106, 140))


def cards_of_a_couple(rng):
    """Each person a row, front and back."""
    return on_one_sheet(rng, A4, (some_front(rng, face="sans"), 58, 70), (some_back(rng), 152, 71),
                        (some_front(rng, face="sans"), 57, 150), (some_back(rng), 151, 149))


def cards_of_two_askew(rng):
    """With a clerk's word beside each."""
    sheet, says = on_one_sheet(rng, A4, (some_front(rng), 70, 65), (some_front(rng), 135, 128))
    sheet.write(rng, 140, 55, "借款人", ("kai", 7, PEN), 3)
    sheet.write(rng, 60, 130, "保证人", ("kai", 7, PEN), -2)
    return sheet, says


def card_enlarged_and_certified(rng):
    sheet, says = on_one_sheet(rng, A4, (some_front(rng, face="sans"), 105, 70, 1.4),
                               (some_back(rng), 105, 160, 1.4))
    stamp = Sheet((62, 22))
    stamp.frame((1, 1, 60, 20), RED, 0.6)
    stamp.text(31, 7, "与原件核对一致", ("title", 6, RED), "m")
    stamp.text(4, 16, f"核对人：{values.some_name(rng)}", ("serif", 4.5, RED))
    sheet.overlay(stamp, 140, 225, rng.uniform(-8, 8))
    return sheet, says


def card_with_watermark(rng):
    """As a telephone's program lays it over a picture, again and again."""
    card, says = some_front(rng, face="sans")
    words = Sheet((50, 5))
    words.text(1, 2.5, "仅供申请贷款使用 他用无效", ("sans", 3.4, (196, 196, 200)))
    for x, y in ((22, 12), (62, 16), (26, 38), (64, 42)):
        card.overlay(words, x, y, 25)
    return card, says


def card_purpose_beside(rng):
    sheet, says = on_one_sheet(rng, A4, (some_front(rng), 62, 75), (some_back(rng), 62, 140))
    sheet.write(rng, 152, 76, "本复印件只用于银行授信", ("kai", 6.5, PEN), 2)
    sheet.write(rng, 150, 88, f"{says[0][1]['姓名']} 2025.3.12", ("kai", 6, PEN), 1)
    return sheet, says


# --- business licences ----------------------------------------------------------------------------

def company_of_2022(rng):
    """The lying form without a term, as it is issued now; the code stands behind its label."""
    fields = values.company_licence(rng)
    sheet, rows = licence_paper(A4_LYING), licence_rows(fields)
    sheet.spread(104, 52, "营业执照", ("title", 16), 90)
    sheet.text(24, 72, "统一社会信用代码", ("title", 4.4))
    sheet.text(64, 72, fields["信用代码"], ("sans", 4.4))
    sheet.square_code(rng, 238, 40, 26)
    pens = ("title", 4.6), ("serif", 4)
    draw_rows(sheet, {k: rows[k] for k in ("名称", "类型", "法定代表人", "经营范围")},
              (24, 90, 29, 104), pens, 10)
    draw_rows(sheet, {k: rows[k] for k in ("注册资本", "成立日期", "住所")}, (178, 90, 28, 64),
              pens, 10)
    draw_registrar(rng, sheet, 184, 162)
    return sheet, [("licence", fields)]


def licence_of_other_head(rng, kind, head, place, ending):
    """Firms that are no companies have other words for their head and seat, and no capital."""
    fields = values.company_licence(rng)
    del fields["注册资本"]
    fields |= {"企业类型": kind, "名称": fields["名称"].partition("有限")[0] + ending}
    sheet = licence_paper(A4_LYING)
    sheet.spread(100, 53, "营业执照", ("title", 17), 97)
    sheet.text(26, 54, "统一社会信用代码", ("sans", 4.6))
    sheet.text(26, 61, fields["信用代码"], ("serif", 4.4))
    pens = ("sans", 4.6), ("kai", 4.6)
    draw_rows(sheet, {"名称": fields["名称"], "类型": kind, head: fields["法定代表人"],
                      "经营范围": fields["经营范围"]}, (24, 84, 34, 94), pens, 12)
    draw_rows(sheet, {"成立日期": in_words(fields["成立日期"]), place: fields["地址"]},
              (168, 84, 30, 72), pens, 12)
    draw_registrar(rng, sheet, 186, 163)
    return sheet, [("licence", fields)]


def partnership_lying(rng):
    return licence_of_other_head(rng, "有限合伙企业", "执行事务合伙人", "主要经营场所",
                                 "合伙企业(有限合伙)")


def branch_lying(rng):
    return licence_of_other_head(rng, "有限责任公司分公司", "负责人", "营业场所",
                                 "有限公司白鹭分公司")


def trader_printed_off_line(rng):
    """The labels were on the form already, and the office's printer sets the values a bit low."""
    fields = values.trader_licence(rng)
    sheet, rows = licence_paper(A4), licence_rows(fields)
    sheet.spread(50, 60, "营业执照", ("kai", 20), 110)
    sheet.text(105, 84, f"统一社会信用代码 {fields['信用代码']}", ("serif", 4.6), "m")
    y = 104
    for label in ("经营者", "名称", "类型", "经营场所", "组成形式", "注册日期", "经营范围"):
        sheet.spread(30, y, label, ("title", 5.4), 34)
        y += 14 + sheet.wrapped(74, y + 1.6, rows[label], ("sans", 4.2), 104, 1.3)
    draw_registrar(rng, sheet, 108, 250)
    return sheet, [("licence", fields)]


def company_electronic(rng):
    """Printed from the electronic licence, with its notes at the foot."""
    sheet, says = lying_licence(rng, values.company_licence(rng), "sans")
    notes = ["说明：", "1、本营业执照于2025年03月12日10时21分由法定代表人留存（打印）",
             f"2、数字签名：ADBEAiB{some_digits(rng, 28)}"]
    for n, note in enumerate(notes):
        sheet.text(26, 176 + 5 * n, note, ("song", 3.2))
    return sheet, says


def company_purpose_across(rng):
    sheet, says = upright_licence(rng, values.company_licence(rng), "serif")
    sheet.write(rng, 108, 158, "此件仅限于向示范银行申请贷款", ("kai", 9, (150, 156, 196)), 28)
    sheet.seal(rng, 62, 214, says[0][1]["名称"])
    return sheet, says


def card_beside_licence(rng):
    licence = upright_licence(rng, values.trader_licence(rng), "serif")
    return on_one_sheet(rng, A4_LYING, (licence, 82, 105, 0.68), (some_front(rng), 222, 60),
                        (some_back(rng), 222, 130))


# --- bank slips -----------------------------------------------------------------------------------

def titled_slip(rng, title, height):
    sheet = Sheet((210, height))
    sheet.text(12, 10, "鲁商示范银行", ("title", 4.6, RED))
    sheet.text(105, 12, title, ("title", 5.6), "m")
    sheet.text(12, height - 6, f"打印时间：2026-03-{rng.randint(10, 28)} 09:41:07    "
               f"打印柜员：{some_digits(rng, 5)}", ("sans", 2.8))
    return sheet


def slip_with_rows_below(rng):
    """Serial number and day stand in the table's last rows, and the seal lies on them."""
    fields, pen = values.payment(rng), ("sans", 3.1)
    sheet = titled_slip(rng, "电子回单（补打）", 112)
    for x, side in ((12, "付款"), (105, "收款")):
        draw_side(sheet, (x, 22, 93, 27), (side + "人", 13),
                  side_rows(fields, side, ("户名", "账号", "开户银行")), pen)
    rows = [("金额", f"¥{with_commas(fields['金额'])}元",
             "金额（大写）", "人民币 " + fields["大写金额"]),
            ("摘要", fields["摘要"], "业务种类", "转账"),
            ("交易流水号", fields["流水号"], "记账网点", some_digits(rng, 5)),
            ("记账日期", in_words(fields["交易日期"]), "记账柜员", some_digits(rng, 5))]
    for n, row in enumerate(rows):
        draw_cells(sheet, 49 + 9 * n, zip((31, 54, 26, 75), row, strict=True), pen)
    sheet.seal(rng, 170, 84, "鲁商示范银行股份有限公司", 14, "电子回单章")
    return sheet, [("receipt", fields)]


def slip_heads_on_top(rng):
    """Each side is a column below a head that is merged across it."""
    fields, pen = values.payment(rng), ("serif", 3.3)
    sheet = titled_slip(rng, "客户专用回单", 105)
    sheet.text(12, 22, f"回单编号：{fields['流水号']}", pen)
    sheet.text(198, 22, f"日期：{fields['交易日期'].replace('-', '/')}", pen, "r")
    for x, side in ((12, "付款"), (105, "收款")):
        sheet.cell((x, 26, 93, 8), side + "人信息", pen, "middle")
        rows = side_rows(fields, side, ("账户名称", "账号", "开户行"))
        for n, (label, text) in enumerate(rows.items()):
            sheet.cell((x, 34 + 9 * n, 22, 9), label, pen, "spread")
            sheet.cell((x + 22, 34 + 9 * n, 71, 9), text, pen)
    draw_cells(sheet, 61, [(22, "交易金额"), (164, f"（大写）{fields['大写金额']}      "
                                                f"（小写）￥{with_commas(fields['金额'])}")], pen)
    draw_cells(sheet, 70, [(22, "用    途"), (164, fields["摘要"])], pen)
    return sheet, [("receipt", fields)]


def slip_payee_first(rng):
    """A notice of credit begins with the payee, and its narrow cells wrap the names."""
    fields, pen = values.payment(rng), ("kai", 4)
    sheet = titled_slip(rng, "贷记通知回单", 108)
    sheet.text(12, 22, f"记账日期：{in_words(fields['交易日期'])}", pen)
    sheet.text(118, 22, f"凭证号：{fields['流水号']}", pen)
    for x, side in ((12, "收款"), (105, "付款")):
        draw_side(sheet, (x, 27, 93, 39), (side + "单位", 9),
                  side_rows(fields, side, ("全称", "账号", "开户行")), ("kai", 4.2))
    draw_cells(sheet, 66, [(36, "人民币（大写）"), (104, fields["大写金额"]), (12, "小写"),
                           (34, "￥" + fields["金额"])], pen, 11)
    draw_cells(sheet, 77, [(36, "附    言"), (150, fields["摘要"])], pen, 11)
    return sheet, [("receipt", fields)]


def slip_of_a_telephone(rng):
    """One narrow column, the values set to the right, account numbers in groups of four."""
    fields, sheet = values.payment(rng), Sheet((105, 175))
    grey, ink = ("sans", 3.4, (110, 110, 116)), ("sans", 3.4)
    sheet.text(52, 14, "鲁商示范银行转账电子回单", ("sans", 5), "m")

    def grouped(number):
        return " ".join(number[n:n + 4] for n in range(0, len(number), 4))
    rows = {"收款人户名": fields["收款人"], "收款账号": grouped(fields["收款账号"]),
            "收款银行": "鲁商示范银行", "付款人户名": fields["付款人"],
            "付款账号": grouped(fields["付款账号"]), "交易金额": with_commas(fields["金额"]) + "元",
            "大写金额": fields["大写金额"], "交易时间": fields["交易日期"] + " 14:07:52",
            "交易流水号": fields["流水号"], "附言": fields["摘要"]}
    for n, (label, text) in enumerate(rows.items()):
        sheet.text(7, 32 + 11 * n, label, grey)
        sheet.text(98, 32 + 11 * n, text, ink, "r")
    sheet.seal(rng, 76, 154, "鲁商示范银行股份有限公司", 14, "业务专用章")
    return sheet, [("receipt", fields)]


def slip_of_a_needle_printer(rng):
    """Pale, without cells, the payer's lines above the payee's."""
    fields, pen = values.payment(rng), ("hei", 3.5, (84, 84, 124))
    sheet = titled_slip(rng, "业务回单（付款）", 99)
    rows = [(f"日期:{fields['交易日期'].replace('-', '')}", f"流水号:{fields['流水号']}"),
            (f"付款方户名:{fields['付款人']}", f"付款方账号:{fields['付款账号']}"),
            (f"收款方户名:{fields['收款人']}", f"收款方账号:{fields['收款账号']}"),
            ("币种:人民币", f"小写金额:{with_commas(fields['金额'])}"),
            (f"大写金额:{fields['大写金额']}", "渠道:柜面"), (f"摘要:{fields['摘要']}", "")]
    for n, (left, right) in enumerate(rows):
        sheet.text(14, 27 + 8 * n, left, pen)
        sheet.text(118, 27 + 8 * n, right, pen)
    return sheet, [("receipt", fields)]


def slips_two_on_a_sheet(rng):
    return on_one_sheet(rng, A4, (slip_heads_on_top(rng), 105, 70, 0.96),
                        (slip_heads_on_top(rng), 105, 190, 0.96))


LAYOUTS = [card_back_above, cards_of_a_couple, cards_of_two_askew, card_enlarged_and_certified,
           card_with_watermark, card_purpose_beside, company_of_2022, partnership_lying,
           branch_lying, trader_printed_off_line, company_electronic, company_purpose_across,
           card_beside_licence, slip_with_rows_below, slip_heads_on_top, slip_payee_first,
           slip_of_a_telephone, slip_of_a_needle_printer, slips_two_on_a_sheet]
