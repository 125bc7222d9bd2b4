#!/usr/bin/env python3
"""For web/tests/desk/seal.test.js: a bank with the sandbox's signing service, and a sub-branch
whose court has only a site. SIGUSR1 starts the bank anew, with its configuration as it is then.

As a program it is stamp and scanner: `desk_seal.py PRINTED SCAN SHEET…`. A sheet is a page's
number, then `-` where its seal is forgotten, `^` where it lies on its head, `!` where a figure was
added."""
import atexit
import io
import json
import os
import signal
import subprocess
import sys
from pathlib import Path

from PIL import Image, ImageDraw, ImageFilter, ImageFont

from support.consortium import free_ports

from oldsystems.seal import TOKEN, find_place


ROOT = Path(__file__).resolve().parents[2]

FONT = "/usr/share/fonts/truetype/babelstone/BabelStoneHan.ttf"
DOTS = 200 / 72  # a point


def prepare(world):
    port, folder = free_ports(1), world.folder
    service = subprocess.Popen([sys.executable, ROOT / "sandbox/seal.py", "--port", str(port),
                                "--state", folder, "--behaviour", folder / "seal.json"],
                               stdout=subprocess.PIPE, text=True)
    atexit.register(service.kill)
    assert service.stdout
    (folder / "seal.token").write_text(TOKEN + "\n")
    world.configure(world.bank, f"seal_url: http://127.0.0.1:{port}/qz/seal",
                    f"seal_roots: {service.stdout.readline().strip()}",
                    f"seal_token_file: {folder}/seal.token")
    settings = json.loads(world.settings.read_text("utf-8"))
    for branch in settings["branches"]:
        if branch["sub_branch"] == "白鹭支行":
            branch["court"] = "云汀市槐安区人民法院"
    world.settings.write_text(json.dumps(settings), "utf-8")

    def start_anew(*_):
        world.chain.stop("bank")
        world.chain.start_all()
        (folder / "started").touch()

    signal.signal(signal.SIGUSR1, start_anew)
    world.environment["WORLD"] = str(os.getpid())


def stamp(sheet, page):
    try:
        _, x, y = find_place(page, "盖章）：")
    except ValueError:
        return  # this page asks for none
    ink = Image.new("RGB", sheet.size, "white")
    left, bottom, side = x * DOTS, sheet.height - y * DOTS, 119 * DOTS
    draw = ImageDraw.Draw(ink)
    draw.ellipse((left, bottom - side, left + side, bottom), outline="#d8444a", width=8)
    draw.text((left + side / 2, bottom - side / 2), "演示专用\n★ 样章 ★\n不是真章", fill="#d8444a",
              font=ImageFont.truetype(FONT, 52), anchor="mm", align="center", stroke_width=1)
    sheet.paste(Image.composite(ink, sheet, sheet.convert("L")))


def scan(printed, wanted):
    page = subprocess.run(["qpdf", printed, "--pages", ".", wanted.rstrip("-^!"), "--", "-"],
                          capture_output=True, check=True).stdout
    sheet = Image.open(io.BytesIO(subprocess.run(["pdftoppm", "-r", "200", "-"], input=page,
                                                 capture_output=True, check=True).stdout)).copy()
    if "-" not in wanted:
        stamp(sheet, page)
    if "!" in wanted:
        ImageDraw.Draw(sheet).text((250, 1800), "另计 58000 元", fill="black",
                                   font=ImageFont.truetype(FONT, 40))
    turned = sheet.rotate(180.8 if "^" in wanted else -0.6, Image.Resampling.BILINEAR,
                          fillcolor="white")
    return turned.filter(ImageFilter.BoxBlur(0.4))


if __name__ == "__main__":
    first, *others = (scan(sys.argv[1], wanted) for wanted in sys.argv[3:])
    more = {"save_all": True, "append_images": others, "resolution": 200}
    first.save(sys.argv[2], **(more if sys.argv[2].endswith(".pdf") else {}))
