"""Unusual characters that people type between words, and how a document must print each."""
import re
import subprocess

LINE_ENDS = ["\n", "\r", "\r\n", "\v", "\f", "\x1e", "\x85", "\u2028", "\u2029"]
BLANKS = ["\t", "\x07", "\x1f", "\xa0", "\u1680", *map(chr, range(0x2000, 0x200b)), "\u202f",
          "\u205f", "\u3000", "\u3164", "\ufe0f\u20e3"]
MARKS = ["\xad", "\u034f", "\u200b", "\u200c", "\u200d", "\u200e", "\u202c", "\u202d", "\u2060",
         "\ufe0e", "\ufe0f", "\ufeff", "\U000e0100"]
# Each row has the typed characters and a pattern for what is printed.
TABLE = [*((one, r"\n") for one in LINE_ENDS), *((one, r"[^\S\n]+") for one in BLANKS),
         *((one, "") for one in MARKS)]
SAMPLES = [f"a{i}x{typed}y{i}z" for i, (typed, _) in enumerate(TABLE)]


def misprinted_characters(text):
    """Returns the unusual test characters that a document's text shows wrongly. The document must
    have been made with all the sample texts."""
    return [ascii(typed) for i, (typed, printed) in enumerate(TABLE)
            if not re.search(f"a{i}x{printed}y{i}z", text)]


def pdf_text(pdf):
    return subprocess.run(["pdftotext", "-raw", "-", "-"], input=pdf, capture_output=True,
                          check=True, timeout=100).stdout.decode()
