"""Builds the PDFs and the form values that a judge submits in the tests."""
import io
import re
import zipfile
from html import unescape

from reportlab.pdfbase import cidfonts, pdfmetrics
from reportlab.pdfgen.canvas import Canvas


def draw_line(canvas, x, y, line):
    """The font lacks the dot of names, and 𠮷. A box with their text stands in."""
    for number, run in enumerate(re.split("([·\U00010000-\U0010ffff])", line)):
        is_rare = number % 2
        if is_rare:
            canvas.addLiteral(f"/Span <</ActualText <FEFF{run.encode('utf-16-be').hex()}>>> BDC")
        drawn = "口" if is_rare else run
        canvas.drawString(x, y, drawn)
        x += canvas.stringWidth(drawn)
        if is_rare:
            canvas.addLiteral("EMC")


def make_court_pdf(*pages):
    """Builds a PDF from each page's lines, with a slanted watermark and page numbers, as a court's
    case management system prints them."""
    pdfmetrics.registerFont(cidfonts.UnicodeCIDFont("STSong-Light"))
    file = io.BytesIO()
    canvas = Canvas(file)
    for number, lines in enumerate(pages, 1):
        canvas.setFont("STSong-Light", 9)
        for row, line in enumerate(lines):
            draw_line(canvas, 30, 780 - 20 * row, line)
        canvas.drawString(280, 30, f"— {number} —")
        canvas.rotate(30)
        canvas.drawString(300, 200, "人民法院 钟衡 2026-12-17")
        canvas.showPage()
    canvas.save()
    return file.getvalue()


def prefilled_values(form):
    return {field["key"]: field["known"] for field in form["fields"] if "known" in field}


def docx_paragraphs(docx):
    xml = zipfile.ZipFile(io.BytesIO(docx)).read("word/document.xml").decode()
    return [unescape(re.sub("<[^>]*>", "", paragraph)) for paragraph in xml.split("</w:p>")]


def remove_draft_marks(text):
    return re.sub(r"草\s*稿", "", text).replace("【请补充】", "略")


def draft_to_pdf(docx):
    """Converts a draft judgment to a PDF without its draft marks, breaking lines and pages at
    arbitrary places."""
    texts = map(remove_draft_marks, docx_paragraphs(docx))
    lines = [text[at:at + 28] for text in texts for at in range(0, len(text), 28)]
    return make_court_pdf(*(lines[at:at + 22] for at in range(0, len(lines), 22)))
