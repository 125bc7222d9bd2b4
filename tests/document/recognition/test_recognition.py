#!/usr/bin/env python3
"""Papers of every kind through the program and its networks: clean, photographed, turned. And files
that nobody should open. Skipped where the models are not installed (tools/install-recognition.sh).
"""
import http.server
import io
import json
import os
import shutil
import struct
import subprocess
import sys
import tempfile
import threading
import time
import unicodedata
import zlib
from datetime import date
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

from PIL import Image, ImageDraw, ImageFont
from support.alone import Alone
from support.sanitizer import is_sanitized

sys.path.insert(0, str(Path(__file__).parent))
import scanned_pages
from pdf_pages import FONT, load_font
from reportlab.pdfbase import cidfonts, pdfmetrics
from reportlab.pdfgen.canvas import Canvas

GUZHENG = Path(os.environ["GUZHENG"]).resolve()
ENGINE = GUZHENG.parent / "recognition"
READ_PERCENT = 97
SECONDS_MAX = 20  # to refuse a file, on a busy machine
failures = []


def check(what, truth, detail=""):
    print("ok  " if truth else "FAIL", what, "" if truth else detail)
    if not truth:
        failures.append(what)


def recognise(*arguments):
    return subprocess.run([GUZHENG, "recognise", *map(str, arguments)], capture_output=True,
                          text=True, timeout=900, check=False)


def plain(text):
    return "".join(c for c in unicodedata.normalize("NFKC", text) if c.isalnum())


# --- what it reads --------------------------------------------------------------------------------

def papers(folder):
    pages = scanned_pages.make_pages(folder, 1, seed=7)
    answer = recognise("--json", *[path for path, *_ in pages])
    rows = [json.loads(line) for line in answer.stdout.splitlines()]
    check("every paper is read", len(rows) == len(pages), answer.stderr)
    right = wanted = silent = 0
    for (path, kind, _look, fields), row in zip(pages, rows, strict=False):
        check(f"{path.name} is known", row["kind"] == kind, row["kind"])
        found = {f["name"]: f for f in row["fields"]}
        for name, value in fields.items():
            if scanned_pages.UNKNOWN in value:
                continue
            f = found.get(name, {"text": "", "check": "missing"})
            is_right = plain(f["text"]) == plain(value)
            right += is_right
            wanted += 1
            if not is_right:
                print(f"     {path.name} {name}: {f['text']!r}, not {value!r} ({f['check']})")
                silent += not f["check"]
        for f in row["fields"]:
            page = row["pages"][f["page"] - 1] if f["page"] else {"width": 0, "height": 0}
            x, y, width, height = f["box"]
            if x + width > page["width"] or y + height > page["height"]:
                check(f"{f['name']} lies on its page", False, f)
    check(f"{right} of {wanted} fields are right", 100 * right >= READ_PERCENT * wanted)
    check("few wrong ones pass unseen", 100 * silent <= wanted, silent)
    return pages


def touched_by_seal(folder):
    """The seal of the demonstration's licence is opaque, and touches the end of this scope."""
    firm = SimpleNamespace(kind=scanned_pages.TRADER, name="云汀开发区绿源水果店",
                           credit_code="92379999MARAQ55B2G", founded=date(2012, 3, 15),
                           address="山东省云汀市云汀开发区泉韵街211号", scope="新鲜水果零售",
                           capital="个人经营")
    path = folder / "sealed.jpg"
    scanned_pages.cards.draw_licence(path, SimpleNamespace(name="王玉珍"), firm)
    Image.open(path).save(path, quality=85)
    fields = json.loads(recognise("--json", path).stdout)["fields"]
    check("a clean paper needs nobody", fields and not any(f["check"] for f in fields), fields)


def picture_of(text):
    image = Image.new("RGB", (1240, 1754), "white")
    draw = ImageDraw.Draw(image)
    for row in range(12):
        draw.text((100, 100 + 60 * row), f"{text}{row}", font=ImageFont.truetype(FONT, 34),
                  fill="black")
    return image


def shown_text_counts(folder):
    """Behind the picture lies another text, which readers find and nobody sees."""
    load_font()
    picture_of("借款金额为人民币伍拾万元整第").save(folder / "page.png")
    canvas = Canvas(str(folder / "two.pdf"), pagesize=(595, 842))
    text = canvas.beginText(48, 780)
    text.setFont("han", 16)
    text.setTextRenderMode(3)
    for row in range(12):
        text.textLine(f"借款金额为人民币玖拾万元整第{row}")
    canvas.drawText(text)
    canvas.drawImage(str(folder / "page.png"), 0, 0, 595, 842)
    canvas.save()
    said = recognise("--text", folder / "two.pdf").stdout
    check("what a page shows counts, not the text behind it",
          "伍拾万" in said and "玖拾" not in said, said[:200])


def differing_figure(folder):
    """A copier reads what it scans, and writes its text behind the picture: one figure of a rate is
    wrong, and so is the way in which a guarantor is bound."""
    load_font()
    rows = ["个人借款合同", "合同编号：LS2026112401000001", "贷款人：云汀示范银行",
            "借款人：王思远", "借款金额为人民币肆拾捌万元整（¥480,000.00）", "年利率3.35%",
            "借款期限自2026-11-24起至2027-11-24止", "保证人为上述债务提供一般保证"]
    behind = [row.replace("3.35", "3.85").replace("一般保证", "连带责任保证")
              .replace("王思远", "王 思 远") for row in rows]
    image = Image.new("RGB", (1240, 1754), "white")
    canvas = Canvas(str(folder / "copier.pdf"), pagesize=(595, 842))
    canvas.setFont("han", 16.3)
    for number, (shown, text) in enumerate(zip(rows, behind, strict=True)):
        ImageDraw.Draw(image).text((100, 130 + 60 * number), shown, anchor="ls", fill="black",
                                   font=ImageFont.truetype(FONT, 34))
        canvas.drawString(48, 842 - 0.48 * (130 + 60 * number), text)
    image.save(folder / "copier.png")
    canvas.drawImage(str(folder / "copier.png"), 0, 0, 595, 842)
    canvas.save()
    answer = json.loads(recognise("--json", folder / "copier.pdf").stdout)
    found = {f["name"]: f for f in answer["fields"]}
    check("the text behind the picture is taken, without blanks in its words",
          found["年利率"]["text"] == "3.85" and found["借款人"]["text"] == "王思远", found)
    check("what the page shows otherwise is in doubt",
          "图片" in found["年利率"]["check"] and "图片" in found["保证方式"]["check"], found)
    check("the rest is not", not any(found[name]["check"] for name in (
        "合同编号", "贷款人", "借款人", "合同金额", "大写金额", "到期日")), found)


def copied_font(folder):
    """Somebody has copied a font onto the machine, and no program has listed it yet."""
    (folder / "fonts").mkdir()
    shutil.copy(FONT, folder / "fonts")
    (folder / "fonts.conf").write_text(
        f"<fontconfig><cachedir>{folder}/cache</cachedir><include>/etc/fonts/fonts.conf</include>"
        f"<dir>{folder}/fonts</dir></fontconfig>", encoding="utf-8")
    canvas = Canvas(str(folder / "named.pdf"))
    canvas.drawString(50, 700, "Contract LS2026112401000001")
    canvas.save()
    answer = subprocess.run([GUZHENG, "recognise", "--text", folder / "named.pdf"], check=False,
                            env=os.environ | {"FONTCONFIG_FILE": str(folder / "fonts.conf")},
                            capture_output=True, text=True)
    check("a new font damages no PDF", "LS2026112401000001" in answer.stdout, answer.stderr)


def named_font(folder):
    """Banks' printers name a Chinese font and leave it out of the file."""
    pdfmetrics.registerFont(cidfonts.UnicodeCIDFont("STSong-Light"))
    canvas = Canvas(str(folder / "song.pdf"))
    canvas.setFont("STSong-Light", 16)
    canvas.drawString(50, 700, "借款人应当按期归还借款本息")
    canvas.save()
    check("a font that is only named is read",
          "按期归还" in recognise("--text", folder / "song.pdf").stdout)
    lacking = "echo \"Syntax Error: Missing language pack for 'Adobe-GB1' mapping\" >&2"
    for name, script, says in (("bare", lacking, "poppler-data"),
                               ("noisy", "yes Syntax Error | head -c 300000 >&2", "1 页")):
        said = with_pdfinfo(folder, name, f'{script}\nexec /usr/bin/pdfinfo "$@"',
                            folder / "song.pdf").communicate()[0]
        check(f"{name}: what Poppler lacks is told, and other complaints stop nothing",
              says in said, said)


def held_any_way(folder):
    """A telephone stores the dots as it was held, and says in Exif how they are to be shown."""
    upright = Image.new("RGB", (420, 200), "white")
    ImageDraw.Draw(upright).text((20, 20), "借款人按期归还", font=ImageFont.truetype(FONT, 34),
                                 fill="black")
    way = Image.Transpose
    stored = [upright] + [upright.transpose(how) for how in (
        way.FLIP_LEFT_RIGHT, way.ROTATE_180, way.FLIP_TOP_BOTTOM, way.TRANSPOSE, way.ROTATE_90,
        way.TRANSVERSE, way.ROTATE_270)]
    pictures = [(picture, n + 1) for n, picture in enumerate(stored)]
    pictures += [(upright, 6), (upright.convert("CMYK"), 1)]  # a camera that errs; a scanner
    paths = [folder / f"held-{n}.jpg" for n in range(len(pictures))]
    for path, (picture, orientation) in zip(paths, pictures, strict=True):
        exif = Image.Exif()
        exif[0x112] = orientation
        picture.save(path, exif=exif)
    rows = [json.loads(line) for line in recognise("--json", *paths).stdout.splitlines()]
    check("each is read, and turned upright",
          [(row["text"].strip(), row["pages"][0]["turn"]) for row in rows] ==
          [("借款人按期归还", turn) for turn in (0, 0, 180, 180, 270, 90, 90, 270, 0, 0)], rows)


# --- what it refuses ------------------------------------------------------------------------------

def png(width, height, colours=0):
    """All black, which packs well."""
    def part(name, content):
        return (struct.pack(">I", len(content)) + name + content +
                struct.pack(">I", zlib.crc32(name + content)))
    rows = zlib.compress(bytes(1000) * 1000)
    head = struct.pack(">IIBBBBB", width, height, 8, colours, 0, 0, 0)
    return (b"\x89PNG\r\n\x1a\n" + part(b"IHDR", head) + part(b"IDAT", rows) + part(b"IEND", b""))


def hostile(folder, pages):
    photo = next(p for p, *_ in pages if p.suffix == ".jpg").read_bytes()
    scan = next(p for p, *_ in pages if p.suffix == ".tif").read_bytes()
    endless = b"II*\0" + struct.pack("<IHHHIIHHIII", 8, 2, 256, 4, 1, 64, 257, 4, 1, 64, 8)
    files = {
        "bomb.png": png(60000, 60000), "wide.png": png(20000, 19000), "empty.jpg": b"",
        "text.jpg": b"just text", "half.png": png(800, 800)[:60], "zip.pdf": b"PK\3\4" + bytes(99),
        "broken.pdf": b"%PDF-1.7\n" + bytes(500), "endless.tif": endless,
        "head.jpg": photo[:700], "cut.tif": scan[:3000],
    }
    for name, content in files.items():
        (folder / name).write_bytes(content)
        start = time.monotonic()
        answer = recognise(folder / name)
        check(f"{name} is refused", answer.returncode == 1 and name in answer.stderr,
              (answer.returncode, answer.stdout[:100], answer.stderr[:200]))
        check(f"{name} takes no time", time.monotonic() - start < SECONDS_MAX)
    blank = io.BytesIO()
    Image.new("L", (900, 900), 255).save(blank, "PNG")
    (folder / "blank.png").write_bytes(blank.getvalue())
    answer = recognise(folder / "blank.png")
    check("a blank page is nothing that it knows",
          answer.returncode == 1 and "未识别" in answer.stdout)


def with_pdfinfo(folder, name, script, paper):
    """Begins to read a paper with a program in the place of Poppler's."""
    (folder / name).mkdir()
    (folder / name / "pdfinfo").write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
    (folder / name / "pdfinfo").chmod(0o755)
    return subprocess.Popen([GUZHENG, "recognise", paper], stdout=subprocess.PIPE, text=True,
                            stderr=subprocess.STDOUT,
                            env={**os.environ, "PATH": f"{folder / name}:{os.environ['PATH']}"})


def passing_faults(folder, slow):
    """What is the machine's fault is not told as the file's."""
    paper = folder / "copier.pdf"
    for name, script, says in (("renewed", "exit 127", "poppler-utils"),
                               ("endless", "kill -XCPU $$", "过于复杂"),
                               ("killed", "kill -KILL $$", "内存不足"),
                               ("broken", "exit 1", "已损坏")):
        said = with_pdfinfo(folder, name, script, paper).communicate()[0]
        check(f"{name}: the reason is told", says in said, said)
    if not is_sanitized():
        large = folder / "large.png"
        large.write_bytes(png(10900, 10000, colours=6))  # just below the limit: 436 MB once decoded
        said = subprocess.run(["prlimit", "--data=400000000", GUZHENG, "recognise", large],
                              capture_output=True, text=True, check=False).stderr
        check("short memory is not called damage", "内存不足" in said, said)
    said = slow.communicate()[0]
    check("a PDF may wait for a busy machine", "借款合同" in said, said)


# --- the engine -----------------------------------------------------------------------------------

def engine(folder):
    names = subprocess.run(["nm", "-D", "--undefined-only", ENGINE / "libonnxruntime.so"],
                           capture_output=True, text=True, check=True).stdout
    found = {line.split()[-1].partition("@")[0] for line in names.splitlines()}
    check("its library can reach no network",
          not found & {"connect", "getaddrinfo", "socket", "sendto", "gethostbyname"}, found)
    check("its licences lie beside it",
          {"LICENSE.onnxruntime", "ThirdPartyNotices.onnxruntime", "MODELS.txt"} <=
          set(os.listdir(ENGINE)))
    other = folder / "other"
    shutil.copytree(ENGINE, other)
    with open(other / "libonnxruntime.so", "ab") as library:
        library.write(b"\0getaddrinfo\0")
    answer = recognise("--engine", other, folder / "blank.png")
    check("one that could is refused", answer.returncode == 4 and "网络" in answer.stderr,
          answer.stderr)
    answer = recognise("--engine", folder / "nowhere", folder / "blank.png")
    check("where there is none it says what to do",
          answer.returncode == 4 and "配置项 recognition" in answer.stderr, answer.stderr)
    (other / "libonnxruntime.so").unlink()
    answer = recognise("--engine", other, folder / "blank.png")
    check("a folder of models alone uses the program's library",
          answer.returncode == 1 and "未识别" in answer.stdout, answer.stderr)


# --- where its models come from -------------------------------------------------------------------

def as_published(folder):
    """The models as the repositories of PaddlePaddle have them."""
    for name, here in (("PP-OCRv6_tiny_det_onnx", "find-text"),
                       ("PP-OCRv6_tiny_rec_onnx", "skim-text"),
                       ("PP-OCRv6_small_rec_onnx", "read-text")):
        (folder / name).mkdir(parents=True)
        for path in ENGINE.glob(f"{here}.*"):
            shutil.copy(path, folder / name / f"inference{path.suffix}")


class Hub(http.server.BaseHTTPRequestHandler):
    """Answers as Hugging Face does, from the server's folder."""

    def do_GET(self):
        _, owner, name, _, revision, file = self.path.split("/")
        path = self.server.folder / name / file
        is_there = (owner, revision) == ("PaddlePaddle", "main") and path.exists()
        self.send_response(200 if is_there else 404)
        self.end_headers()
        self.wfile.write(path.read_bytes() if is_there else b"")

    def log_message(self, *_):
        pass


def install(to, **settings):
    return subprocess.run([scanned_pages.ROOT / "tools/install-recognition.sh", to],
                          env={**os.environ, **settings}, capture_output=True, text=True,
                          timeout=100, check=False)


def install_from_hub(to, repositories):
    """A server here takes the place of the publisher's hub."""
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Hub) as hub:
        hub.folder = repositories
        threading.Thread(target=hub.serve_forever, daemon=True).start()
        made = install(to, HF_ENDPOINT=f"http://127.0.0.1:{hub.server_port}")
        hub.shutdown()
    return made


def models(folder, paper):
    """Of a folder, and of the publisher's hub."""
    published, other = folder / "published", folder / "models"
    as_published(published)
    shutil.copytree(ENGINE, other)
    said = recognise("--text", paper).stdout
    made = install(other, RECOGNITION_MODELS=published)
    check("models of a folder are taken, without a word",
          made.returncode == 0 and made.stdout + made.stderr == "" and
          str(published) in (other / "MODELS.txt").read_text(encoding="utf-8"), made)
    check("they read the same", recognise("--engine", other, "--text", paper).stdout == said != "")
    shutil.rmtree(published / "PP-OCRv6_tiny_rec_onnx")
    made = install(other, RECOGNITION_MODELS=published)
    check("one reader will do", made.returncode == 0 and not list(other.glob("skim-text.*")) and
          recognise("--engine", other, "--text", paper).stdout == said, made)
    as_published(folder / "whole")
    made = install(other, RECOGNITION_MODELS=folder)
    check("a folder without models is refused",
          made.returncode == 1 and "*rec*/inference.onnx" in made.stderr, made)

    (other / "MODELS.txt").unlink()
    made = install_from_hub(other, folder / "whole")
    check("those of the publisher are taken", made.returncode == 0 and
          "http://127.0.0.1:" in (other / "MODELS.txt").read_text(encoding="utf-8"), made)


def models_for_tests(folder, paper):
    """A build that could not reach the publisher, and a bank that starts from it as `make start`
    does."""
    def run(*arguments):
        done = subprocess.run([build / "guzheng", *arguments], capture_output=True, text=True,
                              timeout=900, check=False)
        return done.stdout + done.stderr

    build, copy = folder / "build", folder / "copy"
    for place in build / "recognition", copy:
        shutil.copytree(ENGINE, place, ignore=shutil.ignore_patterns("*-text.*", "MODELS.txt"))
    shutil.copy(GUZHENG, build)
    (build / "data").symlink_to(GUZHENG.parent / "data")  # the fonts
    made = install_from_hub(build / "recognition", folder / "nowhere")
    text = run("recognise", "--text", paper)
    check("without the publisher, tests read with a copy of its models",
          made.returncode == 0 and text == recognise("--text", paper).stdout != "", (made, text))
    with mock.patch.dict(os.environ), Alone(folder, build / "guzheng") as bank:
        del os.environ["GUZHENG_ALLOW_TEST_MODELS"]
        bank.start()
        for command in (("status", "--socket", bank.socket), ("recognise", paper),
                        ("check-config", "--offline", bank.config)):
            said = run(*command)
            check(f"a real bank does not, and {command[0]} says why", "仅供测试" in said, said)
        made = install(copy, RECOGNITION_MODELS=build / "recognition")
        said = run("recognise", "--engine", copy, paper)
        check("they keep their mark in another folder", "仅供测试" in said, (made, said))
        made = install_from_hub(build / "recognition", folder / "whole")
        said = run("status", "--socket", bank.socket)
        check("a later build takes the publisher's, which the bank uses",
              "无法识别" not in said and run("recognise", "--text", paper) == text, (made, said))


def wrong_models(folder, paper):
    other = folder / "models"
    (other / "read-text.yml").unlink()
    answer = recognise("--engine", other, paper)
    check("a reader without a list is refused",
          answer.returncode == 4 and "inference.yml" in answer.stderr, answer.stderr)
    (other / "read-text.txt").write_text("一\n二\n", encoding="utf-8")
    answer = recognise("--engine", other, paper)
    check("so is another model's list", answer.returncode == 4 and "字表" in answer.stderr,
          answer.stderr)
    shutil.copy(other / "read-text.onnx", other / "find-text.onnx")
    answer = recognise("--engine", other, paper)
    check("and a model of another purpose", answer.returncode == 4 and "det" in answer.stderr,
          answer.stderr)


def rules(folder):
    (folder / "rules.yaml").write_text(
        "营业执照:\n  凭据: [执照]\n  字段:\n    名称: {类型: 数学}\n", encoding="utf-8")
    answer = recognise("--rules", folder / "rules.yaml", folder / "blank.png")
    check("rules with a defect name its line",
          answer.returncode == 4 and "第 4 行" in answer.stderr, answer.stderr)
    check("an unknown kind is a wrong use",
          recognise("--kind", "cat", folder / "blank.png").returncode == 2)


def main():
    if not (ENGINE / ".packages").exists():
        print("no models: tools/install-recognition.sh", ENGINE)
        return 77
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        differing_figure(folder)
        slow = with_pdfinfo(folder, "slow", 'sleep 65\nexec /usr/bin/pdfinfo "$@"',
                            folder / "copier.pdf")
        pages = papers(folder)
        touched_by_seal(folder)
        hostile(folder, pages)
        shown_text_counts(folder)
        copied_font(folder)
        named_font(folder)
        held_any_way(folder)
        passing_faults(folder, slow)
        engine(folder)
        models(folder, pages[0][0])
        models_for_tests(folder, pages[0][0])
        wrong_models(folder, pages[0][0])
        rules(folder)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
