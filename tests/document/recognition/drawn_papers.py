"""Identity cards, business licences and bank slips in their real sizes and arrangements. Each
layout takes a random source and gives (sheet, [(kind, {field: value})]), in reading order."""
import drawn_values as values
from drawn_sheet import A4, A4_LYING, INK, PEN, RED, Sheet
from drawn_values import LENDER, in_words, some_digits, with_commas

CARD = (85.6, 54)
LABEL_BLUE, LABEL_FAINT, GOLD = (50, 110, 170), (168, 190, 212), (176, 140, 60)
REGISTRAR = "云汀市市场监督管理局"
CODE_HINT = "扫描二维码登录“国家企业信用信息公示系统”了解更多登记、备案、许可、监管信息"
PURPOSES = ["仅用于办理贷款业务", "此复印件仅供示范银行贷款使用", "仅限办理经营贷 再次复印无效"]


# --- identity cards -------------------------------------------------------------------------------

def draw_front(fields, label_colour=LABEL_BLUE, face="hei"):
    card, label, ink = Sheet(CARD, (238, 243, 246)), ("hei", 2.2, label_colour), (face, 3)
    card.waves((222, 228, 240), 2)
    for y, text in ((8.5, "姓名"), (15, "性别"), (21.5, "出生"), (28, "住址")):
        card.spread(6, y, text, label, 6)
    name = fields["姓名"]
    card.spread(15, 8.3, name, (face, 3.6), 3.7 * max(len(name), 2.6))
    card.text(15, 15, fields["性别"], ink)
    card.spread(24.5, 15, "民族", label, 6)
    card.text(32.5, 15, fields["民族"], ink)
    birth = fields["出生日期"].split("-")
    for x, number, unit in zip((22.5, 30.5, 38.5), birth, "年月日", strict=True):
        card.text(x, 21.5, str(int(number)), ink, "r")
        card.text(x + 1, 21.5, unit, label)
    card.wrapped(15, 28, fields["地址"], ink, 33.5, 1.45)
    card.text(6, 46.5, "公民身份号码", label)
    card.spread(28, 46.5, fields["证件号码"], ("ocr", 3.4), 50)
    card.draw.pieslice([660, 320, 950, 640], 180, 360, fill=(54, 58, 74))  # shoulders, in dots
    card.disc(67, 18.5, 7.8, (40, 34, 32))
    card.disc(67, 21, 6.8, (214, 176, 150))
    return card


def draw_back(fields):
    card = Sheet(CARD, (240, 242, 240))
    card.waves((228, 222, 230), 2)
    card.disc(13.5, 13.5, 8, RED)
    card.star(13.5, 12, 3, (240, 200, 80))
    card.spread(31, 9, "中华人民共和国", ("serif", 4.6), 42)
    card.spread(27, 19, "居民身份证", ("title", 7.6), 50)
    term = "-".join(fields[end].replace("-", ".") for end in ("有效期起", "有效期止"))
    for y, label, text in ((39.5, "签发机关", fields["签发机关"]), (46.5, "有效期限", term)):
        card.text(19, y, label, ("hei", 2.7))
        card.text(34, y, text, ("hei", 2.9))
    return card


def some_front(rng, **how):
    fields = values.card_front(rng)
    return draw_front(fields, **how), [("id_front", fields)]


def some_back(rng):
    fields = values.card_back(rng)
    return draw_back(fields), [("id_back", fields)]


def on_one_sheet(rng, size, *placed):
    """placed: ((paper, what it says), x, y) or with a scale behind."""
    sheet, says = Sheet(size), []
    for (paper, own), *place in placed:
        sheet.lay(rng, paper, *place)
        says += own
    return sheet, says


def card_both_sides(rng):
    return on_one_sheet(rng, A4, (some_front(rng), 105, 80), (some_back(rng), 103, 165))


def card_sides_abreast(rng):
    return on_one_sheet(rng, A4, (some_front(rng), 57, 90), (some_back(rng), 152, 91))


def cards_of_two_below(rng):
    return on_one_sheet(rng, A4, (some_front(rng), 100, 70), (some_front(rng), 104, 150))


def cards_of_two_abreast(rng):
    return on_one_sheet(rng, A4_LYING, (some_front(rng), 90, 90), (some_front(rng), 195, 92))


def card_purpose_below(rng):
    """Between address and number, where the card has room."""
    sheet, says = card_both_sides(rng)
    sheet.write(rng, 100, 94.3, rng.choice(PURPOSES), ("kai", 3.2, PEN), rng.uniform(-1, 1))
    return sheet, says


def card_purpose_across(rng):
    card, says = some_front(rng)
    card.write(rng, 44, 32, rng.choice(PURPOSES), ("kai", 4.2, (130, 136, 176)),
               rng.uniform(14, 24))
    return card, says


def card_faint_labels(rng):
    return some_front(rng, label_colour=LABEL_FAINT)


# --- business licences ----------------------------------------------------------------------------

def licence_paper(size):
    sheet = Sheet(size, (253, 251, 240))
    sheet.waves((244, 240, 222), 5)
    sheet.frame((9, 9, size[0] - 18, size[1] - 18), GOLD, 1.6)
    sheet.frame((12, 12, size[0] - 24, size[1] - 24), GOLD, 0.3)
    sheet.disc(size[0] / 2, 27, 12, RED)
    sheet.star(size[0] / 2, 25, 5, (240, 200, 80))
    foot = ("song", 2.8)
    sheet.text(14, size[1] - 5, "国家企业信用信息公示系统网址：http://www.gsxt.example", foot)
    sheet.text(size[0] - 14, size[1] - 5, "国家市场监督管理总局监制", foot, "r")
    return sheet


def licence_rows(fields):
    """{label as it is printed: text} of a company or a sole trader."""
    day = in_words(fields["成立日期"])
    both = {"名称": fields["名称"], "类型": fields["企业类型"]}
    if "组成形式" in fields:
        return both | {"经营者": fields["法定代表人"], "经营场所": fields["地址"],
                       "组成形式": fields["组成形式"], "注册日期": day,
                       "经营范围": fields["经营范围"]}
    return both | {"住所": fields["地址"], "法定代表人": fields["法定代表人"],
                   "注册资本": fields["注册资本"], "成立日期": day, "营业期限": f"{day}至长期",
                   "经营范围": fields["经营范围"]}


def draw_rows(sheet, rows, place, pens, apart):
    """place: (x, y, width of labels, width of values). Returns the y of the next row."""
    x, y, labels, width = place
    for label, text in rows.items():
        sheet.spread(x, y, label, pens[0], labels)
        y += apart + sheet.wrapped(x + labels + 5, y, text, pens[1], width)
    return y


def draw_registrar(rng, sheet, x, y):
    """The day of issue is not the day of founding."""
    sheet.spread(x, y, "登记机关", ("hei", 5.5), 30)
    sheet.text(x + 22, y + 17, f"{rng.randint(2024, 2025)} 年 {rng.randint(1, 12):02d} 月 "
               f"{rng.randint(1, 28):02d} 日", ("song", 4.6))
    sheet.seal(rng, x + 46, y + 3, REGISTRAR)


def lying_licence(rng, fields, face):
    """The form of 2019, in two columns."""
    sheet, rows = licence_paper(A4_LYING), licence_rows(fields)
    sheet.spread(100, 53, "营业执照", ("title", 17, (120, 90, 30)), 97)
    sheet.text(148.5, 69, "(副 本)", ("song", 6), "m")
    sheet.spread(26, 50, "统一社会信用代码", ("hei", 4.6), 46)
    sheet.text(26, 58, fields["信用代码"], ("song", 5))
    sheet.square_code(rng, 226, 42, 24)
    sheet.wrapped(252, 45, CODE_HINT, ("song", 2.7), 23)
    left = [k for k in ("名称", "类型", "法定代表人", "经营者", "经营范围") if k in rows]
    right = [k for k in ("注册资本", "组成形式", "成立日期", "注册日期", "营业期限", "住所",
                         "经营场所") if k in rows]
    pens = ("hei", 4.8), (face, 4.2)
    draw_rows(sheet, {k: rows[k] for k in left}, (26, 86, 26, 100), pens, 11.5)
    draw_rows(sheet, {k: rows[k] for k in right}, (170, 86, 25, 76), pens, 11.5)
    draw_registrar(rng, sheet, 188, 165)
    return sheet, [("licence", fields)]


def upright_licence(rng, fields, face):
    """The form before 2019, in one column."""
    sheet = licence_paper(A4)
    sheet.spread(55, 58, "营业执照", ("title", 18), 100)
    sheet.text(105, 75, "(副 本)", ("kai", 6), "m")
    sheet.text(88, 88, "统一社会信用代码", ("hei", 4.2))
    sheet.text(126, 88, fields["信用代码"], (face, 4.6))
    draw_rows(sheet, licence_rows(fields), (32, 104, 30, 112), (("hei", 5), (face, 4.6)), 11)
    sheet.square_code(rng, 34, 238, 26)
    draw_registrar(rng, sheet, 108, 248)
    return sheet, [("licence", fields)]


def company_lying(rng):
    return lying_licence(rng, values.company_licence(rng), "song")


def trader_lying(rng):
    return lying_licence(rng, values.trader_licence(rng), "kai")


def company_upright(rng):
    return upright_licence(rng, values.company_licence(rng), "kai")


def trader_upright(rng):
    return upright_licence(rng, values.trader_licence(rng), "song")


def licence_sealed(rng):
    """The company has put its own seal on the copy, over the end of the address."""
    sheet, says = company_lying(rng)
    sheet.seal(rng, rng.uniform(245, 262), rng.uniform(128, 136), says[0][1]["名称"])
    return sheet, says


def licence_and_card(rng):
    return on_one_sheet(rng, A4, (company_lying(rng), 105, 85, 0.66), (some_front(rng), 105, 215))


# --- bank slips -----------------------------------------------------------------------------------

def slip_paper(rng, fields, pen, height=110, serial="交易流水号"):
    sheet = Sheet((210, height))
    sheet.text(105, 11, "鲁商示范银行  网上银行电子回单", ("hei", 5.4), "m")
    sheet.text(12, 21, f"交易日期：{rng.choice([in_words, str])(fields['交易日期'])}", pen)
    sheet.text(120, 21, f"{serial}：{fields['流水号']}", pen)
    sheet.text(12, height - 12, f"打印次数：1    验证码：{some_digits(rng, 8)}", pen)
    sheet.text(12, height - 6, "重要提示：本回单不作为收款方发货依据，请勿重复记账。", pen)
    sheet.seal(rng, 176, height - 18, "鲁商示范银行股份有限公司", 14, "回单专用章")
    return sheet


def draw_side(sheet, box, head, rows, pen):
    """A head that spans the rows of its side: upright where its cell is narrow.
    head: (text, width); rows: {label: text}."""
    x, y, width, height = box
    sheet.cell((x, y, head[1], height), head[0], pen, "upright" if head[1] < 10 else "middle")
    step = height / len(rows)
    for n, (label, text) in enumerate(rows.items()):
        sheet.cell((x + head[1], y + n * step, 18, step), label, pen, "spread")
        sheet.cell((x + head[1] + 18, y + n * step, width - head[1] - 18, step), text, pen)


def side_rows(fields, side, labels):
    bank = "鲁商示范银行云汀分行营业部" if fields[side + "人"] == LENDER else "鲁商示范银行青棠支行"
    return dict(zip(labels, (fields[side + "人"], fields[side + "账号"], bank), strict=True))


def draw_cells(sheet, y, cells, pen, height=9):
    """One row from the left margin. cells: (width, text), labels and values in turn."""
    x = 12
    for n, (width, text) in enumerate(cells):
        sheet.cell((x, y, width, height), text, pen, "left" if n % 2 else "middle")
        x += width


def draw_amount(sheet, y, fields, pen):
    draw_cells(sheet, y, [(26, "金额（大写）"), (93, "人民币" + fields["大写金额"]),
                          (26, "金额（小写）"), (41, "￥" + with_commas(fields["金额"]))], pen)
    draw_cells(sheet, y + 9, [(26, "摘    要"), (93, fields["摘要"]), (26, "币    种"),
                              (41, "人民币")], pen)


def slip_abreast(rng, pen, head=("付款人", "收款人", 8), labels=("户名", "账号", "开户行"), **how):
    fields = values.payment(rng)
    sheet = slip_paper(rng, fields, pen, **how)
    for x, side, text in ((12, "付款", head[0]), (105, "收款", head[1])):
        draw_side(sheet, (x, 26, 93, 30), (text, head[2]), side_rows(fields, side, labels), pen)
    draw_amount(sheet, 56, fields, pen)
    return sheet, [("receipt", fields)]


def slip_upright_heads(rng):
    return slip_abreast(rng, ("song", 3.5))


def slip_merged_heads(rng):
    return slip_abreast(rng, ("hei", 3.2), ("付款方", "收款方", 15), ("全称", "账号", "开户银行"))


def slip_variant_characters(rng):
    return slip_abreast(rng, ("serif", 3.4), labels=("户名", "帐號", "开户行"), serial="交易流水號")


def slip_sides_below(rng):
    fields, pen = values.payment(rng), ("kai", 3.7)
    sheet = slip_paper(rng, fields, pen, 130)
    for y, side in ((26, "付款"), (50, "收款")):
        draw_side(sheet, (12, y, 186, 24), (side + "人", 8),
                  side_rows(fields, side, ("名称", "账号", "开户行")), pen)
    draw_amount(sheet, 74, fields, pen)
    return sheet, [("receipt", fields)]


def slip_without_cells(rng):
    """From the printer of a counter."""
    fields, pen = values.payment(rng), ("song", 3.6, INK)
    sheet = slip_paper(rng, fields, pen, 100)
    sheet.rule(12, 25, 186)
    for x, side in ((12, "付款"), (108, "收款")):
        rows = side_rows(fields, side, ("户名", "账号", "开户行"))
        for n, (label, text) in enumerate(rows.items()):
            sheet.text(x, 31 + 7 * n, f"{side}人{label}：{text}", pen)
    sheet.text(12, 52, f"金额（大写）：人民币{fields['大写金额']}", pen)
    sheet.text(12, 59, f"金额（小写）：CNY {with_commas(fields['金额'])}", pen)
    sheet.text(12, 66, f"摘要：{fields['摘要']}", pen)
    sheet.text(108, 66, "手续费：0.00", pen)
    return sheet, [("receipt", fields)]


LAYOUTS = [card_both_sides, card_sides_abreast, cards_of_two_below, cards_of_two_abreast,
           card_purpose_below, card_purpose_across, card_faint_labels, company_lying, trader_lying,
           company_upright, trader_upright, licence_sealed, licence_and_card, slip_upright_heads,
           slip_merged_heads, slip_variant_characters, slip_sides_below, slip_without_cells]
