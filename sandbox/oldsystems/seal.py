"""The bank's signing service: it puts a visible specimen seal on a PDF, beside a keyword, and signs
the file by an incremental update (ISO 32000-1, 12.8.1). Its authority and its seals are invented."""
import base64
import hashlib
import html
import math
import re
import subprocess
import threading
import time
from pathlib import Path

from .faults import Faults
from .pdf import FONT
from .web import Drop, Request, Response, as_json

TOKEN = "qz-token-2026"
DIGITS = 8000  # room for the signature, in hexadecimal
SIDE = 119  # points: 42 mm
WRONG = ("unsigned", "altered", "covering", "broken", "stranger", "union", "untrusted")


def run(*arguments: object, data: bytes = b"") -> bytes:
    return subprocess.run([str(a) for a in arguments], input=data, capture_output=True,
                          check=True).stdout


class Authority:
    """root.pem is what the bank may trust. Each seal gets its certificate when it is first used."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.lock = folder, threading.Lock()

    def root(self) -> tuple[Path, Path]:
        return self.make("root", "演示电子印章根证书（虚构）", "keyUsage=critical,keyCertSign")

    def certificate(self, name: str) -> tuple[Path, Path]:
        root, key = self.root()
        return self.make(hashlib.sha256(name.encode()).hexdigest()[:16], f"{name}（样章）",
                         "keyUsage=critical,digitalSignature,nonRepudiation", "-addext",
                         "basicConstraints=critical,CA:false", "-CA", root, "-CAkey", key)

    def make(self, stem: str, name: str, usage: str, *more: object) -> tuple[Path, Path]:
        made, key = self.folder / f"{stem}.pem", self.folder / f"{stem}.key"
        subject = "/CN=" + re.sub(r"[/+\\]", r"\\\g<0>", name)
        with self.lock:
            if not made.exists():
                self.folder.mkdir(parents=True, exist_ok=True)
                run("openssl", "req", "-x509", "-utf8", "-newkey", "rsa:2048", "-nodes", "-days",
                    7300, "-subj", subject, "-addext", usage, *more, "-keyout", key, "-out", made)
        return made, key


def find_place(pdf: bytes, keyword: str) -> tuple[int, float, float]:
    """Page, from 0, and the lower left corner of a seal upon the name behind the last keyword."""
    pages = run("pdftotext", "-bbox", "-", "-", data=pdf).decode().split("<page ")[1:]
    for number, page in reversed(list(enumerate(pages))):
        width, height = map(float, re.findall(r'"([\d.]+)"', page)[:2])
        for *box, text in reversed(re.findall(
                r'xMin="(.*?)" yMin="(.*?)" xMax="(.*?)" yMax="(.*?)">(.*?)</word>', page)):
            word, (left, top, right, bottom) = html.unescape(text), map(float, box)
            if keyword in word:
                x = left + (right - left) * (word.index(keyword) + len(keyword)) / len(word) - 25
                y = height - (top + bottom) / 2 - SIDE * 0.62
                return number, min(x, width - SIDE - 40), max(y, 10)
    raise ValueError("文件里没有这个关键字")


def draw_seal(name: str) -> str:
    """A ring, a star, the name around it, and across it that it is a specimen."""
    def text(words: str, size: float, turn: float, out: float) -> str:
        cos, sin = math.cos(turn), math.sin(turn)
        return (f"BT /F {size:.1f} Tf {cos:.4f} {sin:.4f} {-sin:.4f} {cos:.4f} 0 0 Tm "
                f"{-size * len(words) / 2:.2f} {out} Td <{words.encode('utf-16-be').hex()}> Tj ET")

    r, k, step = 57, 57 * 0.5523, math.radians(250) / len(name)
    ring = (f"{r} 0 m {r} {k} {k} {r} 0 {r} c {-k} {r} {-r} {k} {-r} 0 c "
            f"{-r} {-k} {-k} {-r} 0 {-r} c {k} {-r} {r} {-k} {r} 0 c S")
    star = " ".join(f"{15 * math.sin(a):.2f} {15 * math.cos(a) + 8:.2f} {'l' if n else 'm'}"
                    for n, a in enumerate(i * 0.8 * math.pi for i in range(5)))
    around = [text(c, min(12, 41 * step), ((len(name) - 1) / 2 - i) * step, 42)
              for i, c in enumerate(name)]
    return "\n".join([f"/Ink gs 0.86 0.08 0.1 rg 0.86 0.08 0.1 RG 1 0 0 1 {SIDE / 2} {SIDE / 2} cm",
                      f"3 w {ring} {star} f 0.35 w 2 Tr", *around, text("样　章", 17, 0, -25),
                      text("仅供演示", 9, 0, -40)])


def stream(about: str, content: str) -> bytes:
    return f"<< {about} /Length {len(content)} >>\nstream\n{content}\nendstream".encode()


def open_up(pdf: bytes, name: str, keyword: str, wrong: str) -> tuple[bytes, bytes]:
    """The file with its update, before and behind the signature's digits. It takes files with plain
    objects, one table and one list of pages."""
    def number(key: bytes, text: bytes) -> int:
        return int(re.findall(key + rb"\s+(\d+)", text)[-1])

    def members(of: int) -> bytes:
        return bytes(re.findall(rb"\n%d 0 obj\s*<<(.*?)>>\s*endobj" % of, pdf, re.S)[-1])

    size, catalog = number(b"/Size", pdf), number(b"/Root", pdf)
    index, x, y = find_place(pdf, keyword)
    kids = re.findall(rb"/Kids\s*\[(.*?)\]", members(number(b"/Pages", members(catalog))), re.S)[0]
    page = int(re.findall(rb"(\d+) 0 R", kids)[index])
    box = (0, 0, 595, 842) if wrong == "covering" else (x, y, x + SIDE, y + SIDE)
    objects = {
        page: b"<<%s/Annots [%d 0 R] >>" % (members(page), size + 1),
        catalog: b"<<%s/AcroForm << /Fields [%d 0 R] /SigFlags 3 >> >>" % (members(catalog), size + 1),
        size + 1: b"<< /Type /Annot /Subtype /Widget /FT /Sig /T (seal) /V %d 0 R /F 132 /P %d 0 R "
                  b"/Rect [%.2f %.2f %.2f %.2f] /AP << /N %d 0 R >> >>" % (size, page, *box, size + 2),
        size + 2: stream(f"/Type /XObject /Subtype /Form /BBox [0 0 {SIDE} {SIDE}] /Resources << "
                         f"/Font << /F {FONT} >> /ExtGState << /Ink << /BM /Multiply >> >> >>",
                         draw_seal(name))}
    if wrong == "altered":
        objects[number(b"/Contents", members(page))] = stream("", "0 0 99 99 re f")
    places, out = {}, pdf
    for n, body in objects.items():
        places[n] = len(out)
        out += b"%d 0 obj\n%s\nendobj\n" % (n, body)
    places[size] = len(out)
    head = out + (b"%d 0 obj\n<< /Type /Sig /Filter /Adobe.PPKLite /SubFilter /adbe.pkcs7.detached "
                  b"/M (D:%sZ) /Contents " % (size, time.strftime("%Y%m%d%H%M%S", time.gmtime()).encode()))
    where, end, gap = b" /ByteRange [0 %010d %010d %010d]", b" >>\nendobj\n", DIGITS + 2
    table = len(head) + gap + len(where % (0, 0, 0)) + len(end)
    rows = b"".join(b"%d 1\n%010d 00000 n \n" % (n, places[n]) for n in sorted(places))
    identity = b"".join(re.findall(rb"/ID\s*\[.*?\]", pdf[-400:]))
    end += (b"xref\n%strailer\n<< /Size %d /Root %d 0 R /Prev %d %s >>\nstartxref\n%d\n%%%%EOF\n"
            % (rows, size + 3, catalog, number(b"startxref", pdf), identity, table))
    return head, where % (len(head), len(head) + gap, len(where % (0, 0, 0)) + len(end)) + end


class SealService:
    prefix = "/qz"

    def __init__(self, folder: Path, faults: Faults) -> None:
        self.authority, self.faults = Authority(folder / "seal"), faults

    def seal(self, pdf: bytes, name: str, keyword: str, wrong: str) -> bytes:
        if wrong == "unsigned":
            return pdf
        authority = Authority(self.authority.folder / "other") if wrong == "untrusted" else self.authority
        holder = {"stranger": "别家公司", "union": f"{name}工会"}.get(wrong, name)
        certificate, key = authority.certificate(holder)
        head, tail = open_up(pdf, name, keyword, wrong)
        signature = run("openssl", "cms", "-sign", "-binary", "-nosmimecap", "-md", "sha256", "-signer",
                        certificate, "-inkey", key, "-certfile", authority.root()[0], "-outform", "DER",
                        data=head + (b"" if wrong == "broken" else tail))
        return head + b"<" + signature.hex().encode().ljust(DIGITS, b"0") + b">" + tail

    def respond(self, request: Request) -> Response:
        if (request.method, request.path) != ("POST", self.prefix + "/seal"):
            return as_json({"message": "没有这个地址"}, 404)
        if request.headers.get("authorization") != f"Bearer {TOKEN}":
            return as_json({"message": "令牌不对"}, 401)
        try:
            asked = request.json()
            fault = self.faults.strike("seal", asked.get("title", ""), "slow", "error", "drop", *WRONG)
            do = fault["do"] if fault else ""
            if do == "drop":
                raise Drop
            if do == "error":
                return as_json({"message": "系统繁忙"}, 500)
            if fault:
                time.sleep(fault.get("seconds", 0))
            return Response(self.seal(base64.b64decode(asked["pdf"]), asked["seal"], asked["keyword"], do),
                            "application/pdf")
        except (ValueError, LookupError, AttributeError, subprocess.CalledProcessError):
            return as_json({"message": "请求不对，文件读不了，或者里面没有这个关键字"}, 400)
