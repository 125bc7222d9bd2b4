"""Makes the PDFs that a judge would upload from a ZIP of drafts:
`python3 -m support.court.judgment_pdfs ZIP FOLDER printed|office|spoilt`.

`printed` prints each draft's text and `office` has LibreOffice convert it. `spoilt` takes the first
draft, and makes faulty judgment files from it."""
import html
import io
import re
import subprocess
import sys
import textwrap
import zipfile
from pathlib import Path

from reportlab.pdfbase import cidfonts, pdfmetrics
from reportlab.pdfgen.canvas import Canvas

from support.court.judgment_files import draw_line, remove_draft_marks

BODY = "word/document.xml"
LINE, PAGE = 36, 32  # characters per line, and lines per page


def unzip_drafts(bundle: bytes) -> list[bytes]:
    with zipfile.ZipFile(io.BytesIO(bundle)) as files:
        return [files.read(name) for name in files.namelist() if name.endswith(".docx")]


def docx_paragraphs(draft: bytes) -> list[str]:
    with zipfile.ZipFile(io.BytesIO(draft)) as files:
        body = files.read(BODY).decode()
    return [html.unescape(re.sub("<[^>]*>", "", one)) for one in body.split("</w:p>")]


def text_to_pdf(text: str, password: str | None = None) -> bytes:
    pdfmetrics.registerFont(cidfonts.UnicodeCIDFont("STSong-Light"))
    lines = [line for one in text.split("\n") for line in textwrap.wrap(one, LINE)]
    file = io.BytesIO()
    canvas = Canvas(file, encrypt=password)
    for first in range(0, len(lines) or 1, PAGE):
        canvas.setFont("STSong-Light", 13)
        for row, line in enumerate(lines[first:first + PAGE]):
            draw_line(canvas, 60, 780 - 22 * row, line)
        canvas.drawString(280, 40, f"— {first // PAGE + 1} —" if lines else "")
        canvas.showPage()
    canvas.save()
    return file.getvalue()


def convert_with_libreoffice(drafts: list[bytes], folder: Path) -> None:
    for number, draft in enumerate(drafts):
        with (zipfile.ZipFile(io.BytesIO(draft)) as old,
              zipfile.ZipFile(folder / f"{number}.docx", "w") as new):
            for name in old.namelist():
                new.writestr(name, remove_draft_marks(old.read(name).decode()))
    subprocess.run(["soffice", f"-env:UserInstallation=file://{folder}/office", "--headless",
                    "--convert-to", "pdf", "--outdir", folder, *folder.glob("*.docx")],
                   check=True, capture_output=True)


def make_faulty_judgments(draft: str) -> dict[str, bytes]:
    """Returns {name: content} of faulty judgment files made from one draft, in upload order. In the
    one that the court accepts, the judge has changed the principal."""
    text = remove_draft_marks(draft)
    number = re.search(r"（\d{4}）.*?号", text)[0]
    front, lead_in, orders = text.partition("判决如下")
    changed = front + lead_in + re.sub(r"本金[\d,.]+", "本金12,345", orders)
    spaced = " ".join(number).replace("（", "(").replace("）", ")")
    return {"0-别案": text_to_pdf(text.replace(number, "（2020）鲁9922民初7号")
                                + f"\n另见{number}"),
            "1-无案号": text_to_pdf(text.replace(number, "") + f"\n{number}"),
            "2-扫描件": text_to_pdf(""), "3-加密": text_to_pdf(text, "secret"),
            "4-残缺": text_to_pdf(text)[:-300],
            "5-裁定书": text_to_pdf(re.sub(r"判\s*决\s*书", "裁定书", text)),
            "6-未定稿": text_to_pdf(draft), "7-改判": text_to_pdf(changed.replace(number, spaced)),
            "8-第二份": text_to_pdf(text), "9-文本": text.encode()}


def main() -> None:
    drafts, folder, mode = unzip_drafts(Path(sys.argv[1]).read_bytes()), Path(
        sys.argv[2]), sys.argv[3]
    texts = ["\n".join(docx_paragraphs(draft)) for draft in drafts]
    folder.mkdir()
    if mode == "office":
        convert_with_libreoffice(drafts, folder)
        return
    files = (make_faulty_judgments(texts[0]) if mode == "spoilt"
             else {f"{number}": text_to_pdf(remove_draft_marks(text))
                   for number, text in enumerate(texts)})
    for name, content in files.items():
        (folder / f"{name}.pdf").write_bytes(content)


if __name__ == "__main__":
    main()
