#!/usr/bin/env python3
"""What was changed in a PDF after its signature: `test_changes.py TOOL`."""

import os
import subprocess
import sys
import tempfile
import time
import zlib
from pathlib import Path

from support.signed_pdf import (Authority, packed_update, pdf_of, plain_pdf, references, sign,
                                stream, update)

TOOL = sys.argv[1]
FOLDER = Path(tempfile.mkdtemp(prefix="guzheng-changes-"))
AUTHORITY = Authority(FOLDER / "authority")
SIGNER = AUTHORITY.person("张三·测试")
VALID, CHANGED, UNKNOWN, INVALID = "有效", "有效但其后被改动", "不支持", "无效"
SECONDS_MAX = 5  # of computing, for any file
failures = []

CATALOG = b"<< /Type /Catalog /Pages 2 0 R /AcroForm 9 0 R %s>>"
PAGES = b"<< /Type /Pages /Kids [%s] /Count %d /MediaBox [0 0 300 300] >>"
PAGE = (b"<< /Type /Page /Parent 2 0 R /Contents %d 0 R /Resources << /Font << /F1 7 0 R >> >> "
        b"/Annots [%s] >>")
ONE_PAGE = b"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 300 300] /Contents 4 0 R %s>>"
FONT = b"<< /Type /Font /Subtype /Type1 /BaseFont /%s >>"
FIELD = b"<< /Type /Annot /Subtype /Widget /FT /Tx /T (%s) /Rect [10 10 90 30] /P 3 0 R %s>>"
TEXT = stream(b"BT /F1 12 Tf 20 200 Td (Amount: 100,000.00) Tj ET")
OTHER = stream(b"BT /F1 12 Tf 20 200 Td (Amount: 900,000.00) Tj ET")


def contract(catalog=b""):
    """Two pages, a form with two fields, and 11: the first page again, with another sum."""
    return pdf_of([
        CATALOG % catalog, PAGES % (b"3 0 R 5 0 R", 2), PAGE % (4, b"8 0 R 10 0 R"), TEXT,
        PAGE % (6, b""),
        stream(b"BT /F1 12 Tf (Signatures) Tj ET"), FONT % b"Helvetica", FIELD % (b"place", b""),
        b"<< /Fields [8 0 R 10 0 R] >>", FIELD % (b"date", b""), PAGE % (12, b"8 0 R 10 0 R"),
        OTHER])


def check(what, pdf, state, *words, without=None):
    """The state, and words of the detail in their order; none: nothing is said."""
    path = FOLDER / "a.pdf"
    path.write_bytes(pdf)
    begin = sum(os.times()[2:4])
    answer = subprocess.run([TOOL, "check", path, FOLDER / "roots", str(int(time.time()) + 60)],
                            capture_output=True, text=True, timeout=110, check=False)
    said = (answer.stdout.rstrip("\n").split("|") + [""] * 7)[:7]
    places = [said[6].find(w) for w in words]
    good = (said[0] == state and places == sorted(places) and -1 not in places
            and bool(words) == bool(said[6]) and (without is None or without not in said[6])
            and sum(os.times()[2:4]) - begin < SECONDS_MAX)
    print(("ok   " if good else "FAIL ") + what, "" if good else (said, answer.stderr), flush=True)
    if not good:
        failures.append(what)


def annotation(kind, more=b""):
    return {
        13: b"<< /Type /Annot /Subtype /%s /Rect [10 190 200 220] /P 3 0 R %s>>" % (kind, more),
        3: PAGE % (4, b"8 0 R 10 0 R 13 0 R")}


def pages(signed):
    for how in (update, packed_update, lambda p, o: packed_update(p, o, is_hybrid=True)):
        check("another font", how(signed, {7: FONT % b"Courier"}), CHANGED,
              "签名之后，第 1、2 页所用的字体、图像或图层被替换。")
        check("the pages again, one less", how(signed, {2: PAGES % (b"3 0 R", 1)}), CHANGED,
              "页面有增减或调换")
        check(
            "the same again, written in another way",
            how(
                signed, {
                    7: b"<</BaseFont/Helvetic#61/Subtype/Type1/Type/Font>>",
                    2: PAGES.replace(b"300]", b"300.0 ]") % (b"3 0 R  5 0 R", 2)}), VALID)
    check("the text of a page", update(signed, {4: OTHER}), CHANGED, "第 1 页的内容被改动")
    check("both pages", update(signed, {4: OTHER, 6: OTHER}), CHANGED, "第 1、2 页的内容被改动")
    check("a page added", update(signed, {2: PAGES % (b"3 0 R 5 0 R 11 0 R", 3)}), CHANGED,
          "页面有增减或调换")
    check("another size", update(
        signed, {2: PAGES.replace(b"300]", b"150]") % (b"3 0 R 5 0 R", 2)}), CHANGED,
          "第 1、2 页的大小、方向或其他设置被改动")
    check("another page than was signed",
          update(signed, {2: PAGES % (b"11 0 R 5 0 R", 2)}),
          CHANGED,
          "第 1 页的内容被改动",
          without="2")
    check("pages in another order", update(signed, {2: PAGES % (b"5 0 R 3 0 R", 2)}), CHANGED,
          "第 1、2 页")
    # Another text was there when the contract was signed; only the way to it is new.
    prepared = sign(update(update(contract(), {4: OTHER}), {4: TEXT}), SIGNER, number=20)
    way = b"4 1\n%010d 00000 n \n"
    at = prepared.rindex(OTHER) - len(b"4 0 obj\n")
    check("a prepared text is put in place",
          prepared + references(prepared, len(prepared), 12, way % at), CHANGED,
          "第 1 页的内容被改动")
    check("the way to another object",
          signed + references(signed, len(signed), 12, way % signed.index(b"12 0 obj")), UNKNOWN,
          "不能判断")
    check("a page in a circle", update(signed, {2: PAGES % (b"2 0 R 5 0 R", 2)}), UNKNOWN,
          "不能判断")


def whole_file(signed):
    check(
        "what the archive needs",
        update(
            signed, {
                1: CATALOG % b"/DSS 13 0 R /Metadata 14 0 R /Version /2.0 ", 13: b"<< /Certs [] >>",
                14: stream(b"<x/>", b"/Type /Metadata ")}), VALID)
    for what, more in [("a script", b"/OpenAction << /S /JavaScript /JS (app.alert\\(1\\)) >> "),
                       ("an attachment", b"/Names << /EmbeddedFiles << /Names [(a) 13 0 R] >> >> "),
                       ("layers", b"/OCProperties << /OCGs [13 0 R] /D << /OFF [13 0 R] >> >> ")]:
        check(what, update(signed, {1: CATALOG % more, 13: b"<< >>"}), CHANGED,
              "文件的附件、图层、脚本或打开方式被改动")
    check("a line break behind the end", signed + b"\r\n", VALID)
    check("bytes of no PDF behind the end", signed + b"--boundary--", VALID, "12 字节")


def stray(signed):
    """Readers that find no cross reference search the whole file."""
    loose = signed + b"4 0 obj\n%s\nendobj\n" % OTHER
    check("objects without cross references", loose, CHANGED, "没有编入目录")
    old = signed[signed.rindex(b"startxref"):]
    check("with the old ones again", loose + old, CHANGED, "没有编入目录")
    check("behind a sound update",
          update(signed, {7: FONT % b"Helvetica"}) + loose[len(signed):], CHANGED, "没有编入目录")
    check("with references to nowhere", loose + b"startxref\n99999999\n%%EOF\n", UNKNOWN,
          "不能判断")
    first = signed[:signed.index(b"%%EOF")]
    check("the references of before once more", signed + first[first.rindex(b"startxref"):], VALID)


def notes(signed):
    for kind in (b"Highlight", b"Text", b"Link"):
        check("a note: " + kind.decode(), update(signed, annotation(kind)), VALID,
              "第 1 页有批注增减或改动")
    for kind in (b"FreeText", b"Stamp", b"Square", b"Redact"):
        check("over the text: " + kind.decode(), update(signed, annotation(kind)), CHANGED,
              "第 1 页加上或改动了可以遮住原文的批注")
    noted = sign(
        update(plain_pdf(), {3: ONE_PAGE % b"/Annots [5 0 R] ", 5: annotation(b"Stamp")[13]}),
        SIGNER)
    check("what hid something is taken away", update(noted, {3: ONE_PAGE % b""}), CHANGED,
          "可以遮住原文")
    check("a harmless note in its place", update(noted, {5: annotation(b"Highlight")[13]}), CHANGED,
          "可以遮住原文")
    link, stamp = (ONE_PAGE % (b"/Annots [%s] " % annotation(kind)[13])
                   for kind in (b"Link", b"Stamp"))
    check("the same in the page itself", update(sign(update(plain_pdf(), {3: stamp}), SIGNER),
                                                {3: link}), CHANGED, "可以遮住原文")
    check("a harmless note for another", update(sign(update(plain_pdf(), {3: link}), SIGNER), {
        3: link.replace(b"/Link", b"/Highlight")}), VALID, "第 1 页有批注增减或改动")


def drawn(kind, content, resources=b"", more=b"", form=b""):
    """A mark with an appearance of its own."""
    return annotation(kind, b"/AP << /N 14 0 R >> " + more) | {
        14: stream(content, b"/Subtype /Form /BBox [0 0 190 30] %s/Resources << %s >> "
                   % (form, resources))}


def marks(signed):
    """As Acrobat, Foxit and browsers draw them; and what can hide an amount or pass for one."""
    multiply = (b"/ExtGState << /R0 << /BM /Multiply >> /R1 << /CA .4 /ca .4 >> "
                b"/R2 << /BM /Normal >> >> ")
    inner = {15: stream(b".588 .262 .988 rg 0 0 m 0 9 l 90 9 l f",
                        b"/Subtype /Form /BBox [0 0 190 30] /Group << /S /Transparency >> ")}
    icon = annotation(b"Text", b"/AP << /N 14 0 R >> ")
    icon[13] = icon[13].replace(b"[10 190 200 220]", b"[10 190 30 210]")
    icon[14] = stream(b"1 1 0 rg 0 G 0 0 20 20 re B", b"/Subtype /Form /BBox [0 0 20 20] ")
    for what, objects in [
            ("a highlight", drawn(b"Highlight", b"1 1 .6 rg /R0 gs 0 0 90 9 re f*", multiply)),
            ("in forms, half transparent", inner | drawn(
                b"Highlight", b"/R1 gs /R0 gs /F0 Do", multiply + b"/XObject << /F0 15 0 R >> ")),
            ("that programs draw", annotation(b"Highlight", b"/C [1 1 0] ")),
            ("a note's icon", icon), ("a link without border", annotation(
                b"Link", b"/Border [0 0 0] /C [1 1 1] "))]:
        check("a mark: " + what, update(signed, objects), VALID, "第 1 页有批注增减或改动")
    seven = b"1 g 0 0 8 12 re f 0 G 1 10 m 7 10 l 3 1 l S"
    for what, objects in [
            ("text", drawn(b"Highlight", b"/R0 gs BT (9) Tj ET", multiply)),
            ("digits as lines", drawn(b"Caret", seven)),
            ("the same in an icon", drawn(b"Text", seven)),
            ("white paper", drawn(b"Highlight", b"1 g 0 0 9 9 re f")),
            ("blended as usual again", drawn(b"Highlight", b"/R0 gs /R2 gs 1 g 0 0 9 9 re f",
                                             multiply)),
            ("blended with nothing", drawn(b"Highlight", b"/R0 gs 1 g 0 0 9 9 re f", multiply,
                                           form=b"/Group << /S /Transparency /I true >> ")),
            ("black", drawn(b"Highlight", b"/R0 gs 0 0 9 1 re f", multiply)),
            ("black that programs draw", annotation(b"Highlight", b"/C [0 0 0] ")),
            ("white lines", annotation(b"StrikeOut", b"/C [1 1 1] ")),
            ("a wide border", annotation(b"Link", b"/Border [0 0 12] "))]:
        check("a mark: " + what, update(signed, objects), CHANGED,
              "第 1 页加上或改动了可以遮住原文的批注")


def forms(signed):
    filled = {8: FIELD % (b"place", b"/V (Jinan) ")}
    check("a field is filled in", update(signed, filled), VALID, "第 1 页的表单有填写")
    check("a field is moved", update(signed, {8: filled[8].replace(b"[10", b"[50")}), CHANGED,
          "第 1 页的表单域有增减或移动")
    check("a field is added",
          update(signed, {3: PAGE % (4, b"8 0 R 10 0 R 13 0 R"), 13: FIELD % (b"more", b"")}),
          CHANGED, "表单域有增减")
    for kind, more, state in [("/Include", b"(place)", CHANGED), ("/Include", b"(date)", VALID),
                              ("/Exclude", b"(place)", VALID), ("/All", b"", CHANGED)]:
        locking = (b"/Reference [<< /TransformMethod /FieldMDP /TransformParams << /Action %s "
                   b"/Fields [%s] >> >>]\n" % (kind.encode(), more))
        check(f"{kind} locks {more.decode()}",
              update(sign(contract(), SIGNER, number=20, more=locking), filled), state,
              "锁定" if state == CHANGED else "有填写")


def filled(_):
    """What was filled in when somebody signed is part of what he signed, with the way it looks."""
    looks = b"/DA (/F1 12 Tf 0 g) /AP << /N 14 0 R >> "
    text = b"BT /F1 12 Tf (%s) Tj ET"
    form = (b"<< /Fields [8 0 R 10 0 R] /DA (/F1 12 Tf 0 g) "
            b"/DR << /Font << /F1 %d 0 R /F2 7 0 R >> >> %s>>")
    amount = FIELD % (b"place", b"/V (100,000.00) %s" + looks)
    before = {8: amount % b"", 9: form % (7, b""), 14: stream(text % b"100,000.00")}
    signed = sign(update(contract(), before), SIGNER, number=20)
    check("a form's other field", update(signed, {10: FIELD % (b"date", b"/V (today) ")}), VALID,
          "第 1 页的表单有填写")
    for what, objects in [
            ("another amount", {8: before[8].replace(b"100,", b"900,")}),
            ("another appearance", {14: stream(text % b"900,000.00")}),
            ("white letters", {8: before[8].replace(b"0 g", b"1 g")}),
            ("a password's dots", {8: amount % b"/Ff 8192 "})]:
        check("filled: " + what, update(signed, objects), CHANGED,
              "第 1 页签名时已填写或只读的表单内容被改动")
    check("filled: locked since", update(signed, {8: amount % b"/Ff 1 "}), VALID)
    redrawn = b"/NeedAppearances true "
    check("filled: another font", update(
        signed, {9: form % (15, redrawn), 15: FONT % b"Courier"}), CHANGED,
          "表单所用的字体或样式被改动")
    check("filled: more fonts", update(
        signed, {9: form.replace(b"/F2", b"/F3 7 0 R /F2") % (7, b"")}), VALID)
    check("filled: readers draw it anew", update(signed, {9: form % (7, redrawn)}), VALID,
          "已填写的表单改由阅读器重新显示")
    note = annotation(b"Highlight") | {9: form % (7, redrawn)}
    check("filled: a note hides nothing of it", update(signed, note), VALID, "重新显示", "批注")
    fixed = sign(update(contract(), {8: FIELD % (b"place", b"/Ff 1 ")}), SIGNER, number=20)
    check("a field for nobody to fill in", update(fixed, {8: FIELD % (b"place", b"/Ff 1 /V (x) ")}),
          CHANGED, "已填写或只读")


def shown(_):
    """Fields without a value that show something all the same, and those that show nothing."""
    look = b"/Subtype /Form /BBox [0 0 80 20] /Resources << /XObject << /I 16 0 R >> >> "
    picture = b"/Type /XObject /Subtype /Image /Width 1 /Height 1 /BitsPerComponent 8 "
    text = FIELD % (b"place", b"/AP << /N 14 0 R >> ")
    button = text.replace(b"/Tx", b"/Btn /Ff 65536")
    icon = button.replace(b"/AP", b"/MK << /I 14 0 R >> /AP")
    box = text.replace(b"/Tx", b"/Btn").replace(b"14 0 R", b"<< /Yes 14 0 R >>")
    ticked, open_box = box.replace(b"/T ", b"/AS /Yes /T "), box.replace(b"/T ", b"/AS /Off /T ")
    choices = text.replace(b"/Tx", b"/Ch /Opt [(yes) (no)]")
    print_of = b"BT /F1 12 Tf (%s) Tj ET"
    frame = b"1 g 0 0 80 20 re f "
    for what, field, before, later, state in [
            ("a picture upon a button", button, b"/I Do", {16: stream(b"\1", picture)}, CHANGED),
            ("a drawing upon a button", icon, b"0 0 m 9 9 l S", {14: stream(frame, look)}, CHANGED),
            ("a text", text, print_of % b"100,000", {14: stream(print_of % b"900,000", look)},
             CHANGED),
            ("a text whose value is blank", text.replace(b"/T ", b"/V ( ) /T "),
             print_of % b"100,000", {14: stream(b"", look)}, CHANGED),
            ("a tick", ticked, b"0 0 m 9 9 l S", {8: open_box}, CHANGED),
            ("one of a list's choices", choices, print_of % b"yes no",
             {8: choices.replace(b"/T ", b"/V (no) /T ")}, VALID),
            ("no tick", open_box, b"0 0 m 9 9 l S", {8: ticked}, VALID),
            ("no picture", button, frame, {14: stream(b"/I Do", look)}, VALID),
            ("a frame", text, frame, {14: stream(print_of % b"100,000", look)}, VALID),
            ("spaces", text, frame + b"BT ( ) Tj [<0020> -9 ()] TJ ET",
             {14: stream(print_of % b"100,000", look)}, VALID)]:
        signed = sign(update(contract(), {
            8: field, 14: stream(before, look), 16: stream(b"\0", picture)}), SIGNER, number=20)
        said = "已填写或只读的表单内容被改动" if state == CHANGED else "表单有填写"
        check("shown: " + what, update(signed, later), state, said)
    redrawn = {9: b"<< /Fields [8 0 R 10 0 R] /NeedAppearances true >>"}
    for what, field, before, state in [
            ("a text that readers draw anew", text, print_of % b"100,000", CHANGED),
            ("a frame that they draw anew", text, frame, VALID),
            ("a button that they draw anew", button, print_of % b"OK", VALID)]:
        signed = sign(update(contract(), {8: field, 14: stream(before, look)}), SIGNER, number=20)
        check("shown: " + what, update(signed, redrawn), state,
              *(["第 1 页签名时已填写"] if state == CHANGED else []))


def certified(_):
    """DocMDP: 1 permits nothing, 2 forms, 3 notes too."""
    changes = {
        "archive": {1: CATALOG % b"/Perms << /DocMDP 20 0 R >> /DSS << >> "}, "form": {
            8: FIELD % (b"place", b"/V (Jinan) ")}, "note": annotation(b"Highlight")}
    for permitted, fine in [(1, ["archive"]), (2, ["archive", "form"]), (3, list(changes))]:
        signed = sign(
            contract(b"/Perms << /DocMDP 20 0 R >> "),
            SIGNER,
            number=20,
            more=(b"/Reference [<< /TransformMethod /DocMDP /TransformParams << /P %d >> >>]\n" %
                  permitted))
        for what, objects in changes.items():
            words = [] if what == "archive" else ["第 1 页"]
            words += [] if what in fine else ["，而签名人已声明不得作此改动"]
            check(f"permitted {permitted}: {what}", update(signed, objects),
                  VALID if what in fine else CHANGED, *words)
        words = ["第 1 处签名之后，又加了签名，而签名人已声明不得"] if permitted == 1 else []
        check(f"permitted {permitted}: another signature", sign(signed, SIGNER, number=21),
              CHANGED if permitted == 1 else VALID, "共 2 处签名", *words)


def several(signed):
    changed = sign(update(signed, {4: OTHER}), SIGNER, number=21)
    check("between two signatures", changed, CHANGED, "第 1 处签名之后，第 1 页的内容被改动。")
    check("after two", update(sign(signed, SIGNER, number=21), {4: OTHER}), CHANGED,
          "第 1 至 2 处签名之后，第 1 页的内容被改动。")
    check("after each", update(changed, {6: OTHER}), CHANGED, "第 1 处签名之后，第 1、2 页的内容",
          "第 2 处签名之后，第 2 页的内容")
    check("a seal that was there is another one", update(sealed(signed), {23: OTHER}), CHANGED,
          "第 2 处签名之后，第 1 页已有签章的外观被改动")
    check("a seal of a further signature", sealed(signed), VALID, "共 2 处签名", without="页")
    apart = seal(b"")
    apart[22] = apart[22].replace(b"/FT /Sig /T (s) ", b"")
    apart |= {9: b"<< /Fields [24 0 R] >>", 24: b"<< /FT /Sig /T (s) /Kids [22 0 R] /V 21 0 R >>"}
    check("a seal that only its field names", sign(update(signed, apart), SIGNER, number=21), VALID,
          "共 2 处签名", without="页")
    check("a seal of nobody", update(signed, seal(b"")), CHANGED, "第 1 页的表单域有增减")
    check("a seal of one who had signed", update(signed, seal(b"/V 20 0 R ")), CHANGED,
          "第 1 页的表单域有增减")
    vacant = sign(update(contract(), seal(b"")), SIGNER, number=20)
    check("a text in a field that nobody signed is taken away", update(vacant, {23: stream(
        b"", b"/Subtype /Form ")}), CHANGED, "第 1 页的表单域有增减")
    check("a seal in the place of that text", sign(update(vacant, seal(b"/V 21 0 R ") | {
        23: OTHER}), SIGNER, number=21), VALID, "共 2 处签名", without="页")
    packed = {21: b"<< /Type /Sig /ByteRange [0 0 0 0] /SubFilter /adbe.pkcs7.detached >>"}
    check("a seal of a signature that is none",
          packed_update(update(signed, seal(b"/V 21 0 R ")), packed), CHANGED,
          "第 1 页的表单域有增减")


def sealed_pages(_):
    """Two parties seal each of 75 pages, with time stamps and all issuers in each signature."""
    kids = b" ".join(b"%d 0 R" % n for n in range(100, 175))
    own = {2: PAGES % (kids, 75), 7: FONT % b"Helvetica", 23: seal(b"")[23]}
    pdf = update(plain_pdf(), own | dict.fromkeys(range(100, 175), PAGE % (4, b"")))
    for n in range(150):
        page, widget, value = 100 + n // 2, 200 + n, 400 + n
        shown = b" ".join(b"%d 0 R" % w for w in range(200 + n // 2 * 2, widget + 1))
        field = seal(b"/V %d 0 R " % value)[22]
        pdf = sign(update(pdf, {page: PAGE % (4, shown), widget: field}), SIGNER, number=value,
                   room=40000)
    check("two seals on each page", pdf, VALID, "共 150 处签名", without="签名之后")


def signed_again(_):
    """Somebody signs, clears the field, and signs again."""
    first = sealed(contract())
    cleared = update(first, seal(b""))
    check("a seal that was cleared", cleared, CHANGED, "第 1 页已有签章的外观被改动")

    def again(pdf, signer):
        return sign(update(pdf, seal(b"/V 25 0 R ")), signer, number=25)

    check("signed again", again(cleared, SIGNER), VALID, "其中 1 处已由同一签名人在原处重新签署")
    check("and another contract", again(update(cleared, {4: OTHER}), SIGNER), VALID, "重新签署")
    check("by somebody else", again(cleared, AUTHORITY.person("李四")), CHANGED,
          "第 1 处签名之后，第 1 页已有签章的外观被改动", without="重新签署")
    check("by another person of that name",
          again(update(cleared, {4: OTHER}), AUTHORITY.person("张三·测试", company="另一公司")),
          CHANGED, "第 1 处签名之后，第 1 页的内容被改动", without="重新签署")
    check("with a renewed certificate", again(cleared, AUTHORITY.person("张三·测试")), VALID,
          "重新签署")
    unknown = Authority(FOLDER / "unknown")
    own = unknown.person("王芳")
    foreign = update(sign(update(contract(), seal(b"/V 21 0 R ")), own, number=21), seal(b""))
    check("with the same certificate of an unknown authority", again(foreign, own),
          "有效但证书未被信任", "重新签署")
    check("with another one of it, which anybody can make", again(foreign, unknown.person("王芳")),
          CHANGED, "已有签章的外观被改动", without="重新签署")
    check("and changed since", update(again(cleared, SIGNER), {4: OTHER}), CHANGED, "重新签署",
          "第 2 处签名之后，第 1 页的内容被改动")
    witnessed = update(sign(first, AUTHORITY.person("李四"), number=24), {4: OTHER})
    check("what another had signed", again(witnessed, SIGNER), CHANGED, "重新签署",
          "第 2 处签名之后，第 1 页的内容被改动")


def seal(value):
    return {
        1: CATALOG % b"", 3: PAGE % (4, b"8 0 R 10 0 R 22 0 R"), 9: b"<< /Fields [22 0 R] >>",
        22: b"<< /Type /Annot /Subtype /Widget /FT /Sig /T (s) /Rect [9 9 99 99] /AP << /N 23 0 R "
        b">> %s>>" % value, 23: stream(b"BT (seal) Tj ET",
                                       b"/Subtype /Form /Resources << /Font << /F 7 0 R >> >> ")}


def sealed(signed):
    return sign(update(signed, seal(b"/V 21 0 R ")), SIGNER, number=21)


def hostile(signed):
    """Whatever was appended, there is an answer, soon and in bounded memory."""
    bomb = zlib.compress(bytes(200 * 1024 * 1024), 9)
    packed = stream(bomb, b"/Type /ObjStm /N 1 /First 4 /Filter /FlateDecode ")
    at = len(signed) + len(b"30 0 obj\n%s\nendobj\n" % packed)
    entries = (b"\x02" + (30).to_bytes(4, "big") + b"\0\0" + b"\x01" +
               len(signed).to_bytes(4, "big") + b"\0\0")
    check(
        "an object stream that never ends", signed + b"30 0 obj\n%s\nendobj\n" % packed +
        b"31 0 obj\n%s\nendobj\nstartxref\n%d\n%%%%EOF\n" % (stream(
            entries, b"/Type /XRef /Size 32 /Root 1 0 R /W [1 4 2] /Index [4 1 30 1] /Prev %d " %
            contract().rindex(b"xref\n0 ")), at), UNKNOWN, "不能判断")
    tree = {2: PAGES %
            (b"100 0 R", 1)} | {n: PAGES % (b"%d 0 R" % (n + 1), 1) for n in range(100, 5000)}
    check("a deep tree of pages", update(signed, tree), UNKNOWN, "不能判断")
    wide = {2: PAGES % (b"100 0 R " * 50, 1)} | {
        n: PAGES % (b"%d 0 R " % (n + 1) * 50, 1) for n in range(100, 140)}
    check("a tree whose branches are shared", update(signed, wide), UNKNOWN, "不能判断")
    chain = {7: b"[100 0 R]"} | {n: b"[%d 0 R %d 0 R]" % (n + 1, n) for n in range(100, 60000)}
    check("a long chain of objects", update(signed, chain), CHANGED, "字体")
    check("nested deeply", update(signed, {7: b"[" * 100000}), UNKNOWN, "不能判断")
    loop = b"xref\n0 0\ntrailer\n<< /Size 13 /Root 1 0 R /Prev %d >>\nstartxref\n%d\n4 0 obj"
    check("cross references in a circle", signed + loop % (len(signed), len(signed)), UNKNOWN,
          "不能判断")
    check(
        "a count of four thousand million", signed +
        b"xref\n0 4294967295\n0000000000 65535 f \ntrailer\n<< >>\nstartxref\n%d\n4 0 obj" %
        len(signed), UNKNOWN, "不能判断")


def main():
    (FOLDER / "roots").mkdir()
    (FOLDER / "roots/root.pem").write_bytes(AUTHORITY.root.read_bytes())
    signed = sign(contract(), SIGNER, number=20)
    check("not changed", signed, VALID)
    for test in (pages, whole_file, stray, notes, marks, forms, filled, shown, certified, several,
                 sealed_pages, signed_again, hostile):
        test(signed)
    subprocess.run(["rm", "-r", str(FOLDER)], check=True)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
