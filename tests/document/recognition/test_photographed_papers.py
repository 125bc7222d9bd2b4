#!/usr/bin/env python3
"""Faults that photographs of real papers bring, on drawn ones: a last row of one stroke, a damaged
title, and papers that only resemble a licence or a bank slip. Skipped without the models."""
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from PIL import Image, ImageDraw, ImageFilter, ImageFont
from support.consortium import SKIPPED, Checks

GUZHENG = Path(os.environ["GUZHENG"]).resolve()
SERIF = "/usr/share/fonts/opentype/noto/NotoSerifCJK-Regular.ttc"
LONG = "山东省云汀市青棠区石榴峪镇临港工业园滨河一路3"


def write(page, place, text, size, width=None, colour="#222"):
    """With a width, the characters are spread over it."""
    draw, font = ImageDraw.Draw(page), ImageFont.truetype(SERIF, size, index=2)
    if width is None:
        draw.text(place, text, colour, font)
        return
    for at, character in enumerate(text):
        left = place[0] + at * (width - size) / (len(text) - 1)
        draw.text((left, place[1]), character, colour, font)


def licence(address=(LONG + "号",), title="营业执照", more=()):
    page = Image.new("RGB", (1240, 1754), "#f7f4e8")
    if title:
        write(page, (270, 300), title, 130 if len(title) < 6 else 70, 700, "#a8842c")
    write(page, (520, 520), "统一社会信用代码 91370100MA3C8Q7X2N", 26)
    y = 620
    for label, rows in [("名称", ["云汀市青棠区禾丰农资有限公司"]), ("类型", ["有限责任公司"]),
                        ("住所", address),
                        ("法定代表人", ["岑望舒"]), ("注册资本", ["伍拾万元整"]),
                        ("成立日期", ["2015年03月12日"]), ("经营范围", ["化肥、农膜销售。"]),
                        *more]:
        write(page, (150, y), label, 31, 190)
        for row in rows:
            write(page, (380, y), row, 29)
            y += 36
        y += 34
    write(page, (640, 1400), "登记机关", 34, 200)
    return page


def card(address):
    page = Image.new("RGB", (1010, 638), "#e6eef2")
    for y, label, value in [(70, "姓名", "岑望舒"), (150, "性别", "男"),
                            (230, "出生", "1975 年 3 月 1 日"),
                            (310, "住址", ""), (520, "公民身份号码", "")]:
        write(page, (60, y + 6), label, 26, colour="#2a5a9a")
        write(page, (180, y), value, 36)
    write(page, (330, 156), "民族", 26, colour="#2a5a9a")
    write(page, (420, 150), "汉", 36)
    for row in range(0, len(address), 11):
        write(page, (180, 310 + 52 * row // 11), address[row:row + 11], 36)
    write(page, (330, 516), "370102197503010019", 42)
    return page


def printed(*rows):
    page = Image.new("RGB", (1240, 800), "white")
    for at, row in enumerate(rows):
        write(page, (100, 60 + 80 * at), row, 32)
    return page


ADDRESSES = {  # what, its page, the whole address, whether a mark would be needless
    "a licence's last row of one stroke":
        (licence([LONG + "座之", "一"]), LONG + "座之一", False),
    "a lost stroke after an ordinary ending":
        (licence([LONG + "号楼", "一"]), LONG + "号楼一", False),
    "a lost stroke after a house number": (licence([LONG + "33号", "一"]), LONG + "33号一", False),
    "a card's third row of one stroke":
        (card("山东省云汀市白鹭县城关街道东槐荫巷147号之一"),
         "山东省云汀市白鹭县城关街道东槐荫巷147号之一", False),
    "a building above blank paper": (licence(["山东省云汀市青棠区文化路280号临港工业园8号楼"]),
                                     "山东省云汀市青棠区文化路280号临港工业园8号楼", True),
    "a district above blank paper":
        (licence(["山东省云汀市青棠区经济工业区"]), "山东省云汀市青棠区经济工业区", True),
}
KINDS = {
    "a licence whose title lacks a character": (licence(title="营业执 "), "licence"),
    "a licence without a title": (licence(title=""), "licence"),
    "a permit": (licence(title="道路运输经营许可证"), "unknown"),
    "an application": (licence(title="公司登记申请书"), "unknown"),
    "a credit report": (licence(title="企业信用报告"), "unknown"),
    "a page of particulars": (licence(title="", more=[("登记状态", ["存续"])]), "unknown"),
    "an invoice": (printed("山东增值税专用发票", "开户行及账号：云汀农商银行 9010112345678",
                           "货物名称　　金额　　税额",
                           "价税合计（大写）　伍仟叁佰元整", "收款人：岑望舒"), "unknown"),
    "a slip that mentions an invoice":
        (printed("电子回单", "付款人：岑望舒", "付款人账号：9010112345678", "收款人：云汀农商银行",
                 "金额：5,300.00", "用途：支付增值税专用发票款"), "receipt"),
}


def recognise(pages, folder):
    files = [folder / f"{at}.jpg" for at in range(len(pages))]
    for page, file in zip(pages, files, strict=False):
        page.filter(ImageFilter.GaussianBlur(0.7)).save(file, quality=85)
    done = subprocess.run([GUZHENG, "recognise", "--json", *files], capture_output=True, text=True,
                          timeout=900, check=False)
    return [json.loads(line) for line in done.stdout.splitlines()]


def main():
    if not (GUZHENG.parent / "recognition/.packages").exists():
        sys.exit(SKIPPED)
    check = Checks()
    with tempfile.TemporaryDirectory() as name:
        results = recognise([case[0] for case in (ADDRESSES | KINDS).values()], Path(name))
    read = dict(zip(ADDRESSES | KINDS, results, strict=True))
    for what, (_, whole, is_plain) in ADDRESSES.items():
        [field] = [one for one in read[what]["fields"] if one["name"] == "地址"]
        if is_plain:
            check(f"{what} is whole and unmarked",
                  (field["text"], field["check"]) == (whole, ""), field)
        else:
            check(f"{what} is whole or marked", field["text"] == whole or field["check"], field)
    for what, (_, kind) in KINDS.items():
        check(f"{what} is of the kind {kind}", read[what]["kind"] == kind, read[what]["text"])
    check.finish()


if __name__ == "__main__":
    main()
