#!/usr/bin/env python3
"""Seeds for the fuzz targets from the vectors: `seeds.py FOLDER` writes FOLDER/<target>/…"""
import base64
import hashlib
import io
import json
import struct
import sys
import zipfile
from pathlib import Path

from support.documents.minimal_files import png
from support.signed_pdf import packed_update, pdf_of, stream, update

VECTORS = Path(__file__).resolve().parents[1] / "vectors"
DATA = Path(__file__).resolve().parents[2] / "data"
OUT = Path(sys.argv[1])


def put(target, content):
    folder = OUT / target
    folder.mkdir(parents=True, exist_ok=True)
    data = content if isinstance(content, bytes) else content.encode("utf-8", "surrogatepass")
    (folder / hashlib.sha256(data).hexdigest()[:16]).write_bytes(data)


def unb64(text):
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))


def from_proof(proof):
    head, note = proof.split("\n\n", 1)
    path = "".join(line + "\n" for line in head.split("\n")[2:])
    put("note", note)
    put("checkpoint", note)
    put("checkpoint", note.split("\n\n", 1)[0] + "\n")
    put("cosign", f"old 0\n\n{note}")
    put("cosign", f"old 7\n{path}\n{note}")


def from_certificate(path):
    raw = path.read_bytes()
    put("certificate", raw)
    put("json", raw)
    try:
        certificate = json.loads(raw)
        put("entry", unb64(certificate["entry"]))
        for disclosure in certificate["disclosures"]:
            put("disclosure", disclosure)
            put("json", unb64(disclosure))
        put("proof", certificate["proof"])
        from_proof(certificate["proof"])
    except (ValueError, KeyError, TypeError, IndexError, AttributeError,
            RecursionError):
        return  # a bad certificate on purpose


# What stands in a snapshot between the genesis's hash and the sum: an empty tree; a tree of one.
EMPTY_STATE = (0).to_bytes(8, "big") + (1).to_bytes(8, "big") + (0).to_bytes(16, "big")
# Freeze b, suspend b with an engine key, close policy 1; vote yes; withdraw.
GOVERNANCE = [b"\x22\x05\x08\x07\x12\x01b",
              b"\x22\x27\x08\x02\x12\x01b\x2a\x20" + bytes(32),
              b"\x22\x09\x08\x06\x30\x01\x38\x01\x42\x01p",
              b"\x2a\x04\x08\x01\x10\x01", b"\x32\x02\x08\x01"]
TILES = ["0/000", "7/999.p/255", "entries/x001/x234/067", "1/x123/456.p/1"]


def varint(v):
    return bytes([v & 0x7f | 0x80]) + varint(v >> 7) if v > 0x7f else bytes([v])


def served(first, wire):
    return varint(first) + varint(len(wire)) + wire


def genesis(suite):
    rows = json.loads((VECTORS / "submissions.json").read_text(encoding="utf-8"))
    row = next(r for r in rows if r["suite"] == suite and r["status"] == 200)
    key = row["submission_vkey"]
    return json.dumps({
        "type": "guzheng/genesis/v1", "origin": row["origin"], "suite": suite,
        "created_at": "2026-01-02T03:04:05Z",
        "organisations": [{"name": key.split("+")[0], "role": "bank", "submission": key,
                           "receipt": None, "from_index": 0, "until_index": None}],
        "policy": (VECTORS / f"{suite}.policy").read_text(), "continues": None}).encode()


BATCHES = [
    "事件编号|合同编号|客户类型|借款人名称|证件类型|证件号码|统一社会信用代码|手机号|合同金额|年利率|起始日|"
    "到期日|还款方式|签署时间|合同文件\n"
    "C1|L1|小微企业|永𠮷·䶮|居民身份证|11010519491231002X|91350100M000100Y43|15400000001|120000.00|"
    "4.35|2026-11-25|2027-11-25|等额本息|2026-11-25 10:00:00|files/a.pdf\n"
    "C2|L1|企业|甲|居民身份证|11010519491231002X||15400000001|1,000.00|4.35%|2026-02-29|"
    "0000-00-00|x|2026-11-25 10:00:00|../a.pdf",
    "事件编号|合同编号|借据编号|放款金额|放款时间|收款账号|年利率|到期日\r\n"
    "D1|L1|J1|100.00|2026-11-25 10:00:00|6200000000000000|4.35|2027-11-25\r\n"
    "D2|1.2E+17|１|-1.00|2026-11-25 24:00:00|62|100.5|2027-11-31\r\n",
    "事件编号|余额|合同编号|借据编号|还款时间|还本金额|还息金额|罚息金额\n"
    "R1|900.00|L1|J1|2026-11-25 10:00:00|100.00|1.00|0.00\n\nR2|900.00|L1|J1\n",
]


SAMPLES = ["password=Abc12345", "您的验证码是123456", "CVV: 123", ";6222021234567890128=27122200012?",
           "山东省济南市历下区泉城路1号", "买买提·艾力", "[-0.1234, 0.5678, 0.9999]", "a@b.cn"]


PART = b'--b\r\nContent-Disposition: form-data; name="%s"\r\n%s\r\n%s\r\n'


REPAYMENT = {"event_number": "E1", "source": "core", "kind": "loan.repayment", "matter": "L-1",
             "fields": {"contract_no": "L-1", "note_no": "J-1", "principal": "1000.00",
                        "occurred_at": "2026-03-05T09:30:00+08:00", "interest": "10.00",
                        "penalty": "0.00", "balance": "9000.00"}}
ORIGINAL = {"field": "file/1", "name": "a.pdf"}


def items():
    yield REPAYMENT
    yield {**REPAYMENT, "corrects": "E0", "files": []}
    for more in ({"part": "p1"},
                 {"content_base64": "JVBERi0xLjQ=", "media_type": "application/pdf"}):
        yield {**REPAYMENT, "kind": "loan.contract", "files": [{**ORIGINAL, **more}]}
    fields = {"contract_no": "L-1", "corrects": "E1", "field": "amount", "value": "1",
              "reason": "x", "occurred_at": "2026-03-05 09:30:00"}
    yield {**REPAYMENT, "kind": "evidence.correction", "corrects": "E1", "fields": fields}


def requests():
    """Heads of HTTP with bodies of both forms, and the next request behind them."""
    head = b"POST /v1/evidence?a=b%20c&d HTTP/1.1\r\nHost: 127.0.0.1\r\nExpect: 100-continue\r\n"
    put("http_message", head + b"Content-Length: 3\r\n\r\nabcGET / HTTP/1.1\r\nHost: x\r\n\r\n")
    put("http_message", head + b"Transfer-Encoding: chunked\r\n\r\n3;x=y\r\nabc\r\n1A\r\n"
        + b"z" * 26 + b"\r\n0\r\nTrailer: 1\r\n\r\nGET /")
    put("http_message", b"GET / HTTP/1.0\r\nConnection: keep-alive\r\n\r\n")
    signed = (b"GET /v1/filings?after=3&limit=100 HTTP/1.1\r\nHost: x\r\n"
              b'Signature-Input: sig=("@method" "@target-uri");created=1797816600;'
              b'nonce="n0nce-example-B01";keyid="bank-example+e0f6a4a5"\r\n'
              b"Signature: sig=:r7+6a1BBakqs99DV0jj0s1bjF7HA8K6QNEBXsUFKehbJWX8vdLCPfF20Xoxeot8n4Nx"
              b"CSmsmAVZ+Zi8z6jXCDg==:\r\n\r\n")
    put("http_signature", signed)
    put("http_signature", signed.replace(b"GET", b"POST").replace(
        b"Host: x", b"Host: x\r\nContent-Type: a/b\r\nContent-Digest: sha-256=:aaaa:").replace(
        b'uri"', b'uri" "content-type" "content-digest"'))


def filings():
    """The lines of the interface's own example."""
    document = json.loads((DATA / "api/court.openapi.json").read_text(encoding="utf-8"))
    for line in document["components"]["examples"]["Batch"]["value"].splitlines():
        put("filing", line.encode())


def receipts():
    text = ("guzheng/filing-receipt/v1\nguzheng/test\ncourt\n鲁9999\nbank\nA-1\n" + "0a" * 32
            + "\n2026-12-21T09:30:00.123+08:00\n2026-12-21T10:30:00.123+08:00\n"
            "0197c2f0-0000-7000-8000-000000000001\n\n— court " + "A" * 92 + "\n")
    put("filing_receipt", text.encode())


def from_callers():
    for item in items():
        put("json_item", json.dumps(item, ensure_ascii=False).encode())
        put("json_item", json.dumps(item, indent=1).encode())
    pdf = b"Content-Type: application/pdf\r\n"
    for body in (b"--b--\r\n", PART % (b"item", b"", b"{}") + b"--b--",
                 PART % (b"item", b"Content-Type: application/json\r\n", b"{}")
                 + PART % (b"p1", pdf, b"%PDF-1.4\r\n--c\r\n") + b"--b--\r\n",
                 PART % (b"a", b"Content-Transfer-Encoding: binary\r\n", b"") + b"--b"):
        put("multipart", b"multipart/form-data; boundary=b\n" + body)
        put("multipart", b'multipart/form-data; x="a\\"b" ; boundary="b"\n' + body)
    # What is behind \x01 becomes long (fuzz_received.c).
    large = PART % (b"p1", pdf, b"%PDF-1.4\x01\x48x\r\n--c\r\n\x01\x01-")
    for pieces in range(16):
        put("received", bytes([pieces]) + large + PART % (b"item", b"", b"{}") + b"--b--\r\n")
        put("received", bytes([pieces]) + PART % (b"item", b"", b"\x01\x42 ") + large
            + PART % (b"p2", pdf, b"\x01\x40-") + PART % (b"p3", pdf, b"\x01\x10-") + b"--b--")


ROWS = [
    (0, "id|@a|@b|@c/d|@c/@e|@f\nE1|@ １ |@12,000|@20261125|@01|@0012\n"),
    (17, "id,a,b,c/d,c/@e,f\r\nE1,\"x\"\"y\",5,20261125,2,0000\r\nT,1,0.05\r\n"),
    (25, "id,a,b,c/d,c/@e,f\nE1,\"x\ny\",500,,01,\nT,1,500\n"),
    (33, "E1,x,5,20261125,2,0000\r\n"),
    (2, '{"id":"E1","a":" x ","b":"1,000","c":{"d":"20261125","@e":"01"},"f":"1234"}\n'),
    (3, '<?xml version="1.0" encoding="utf-8"?><r><head><x/></head><row id="1"><g>a<b/></g>'
        '<id>E1</id><a>&lt;</a><b>5</b>'
        '<c e="01"><d>20261125</d></c><f><![CDATA[1234]]></f></row></r>'),
    (26, "rows=1\nsum=5\n"),
]


def from_bank():
    for first, text in ROWS:
        put("rows", bytes([first]) + text.encode())
        put("rows", bytes([first | 4]) + text.encode("gb18030"))
    for text in SAMPLES:
        put("tripwire", text)
    for text in BATCHES:
        put("batch", text)
        put("batch", text.encode("gb18030"))
    for path in sorted(DATA.parent.glob("flows/*.yaml")):
        put("flow", path.read_bytes())
    for path in sorted(DATA.glob("*/*.yaml")):
        put("mapping", path.read_bytes())
        put("yaml", path.read_bytes())
    for text in ("", "\n", "# 注\n", "\ufeff", "\ufeffa: 1\nb: 2\n", "---\n"):
        put("yaml", text)
    put("s3_xml", "<?xml version='1.0'?><Error><Code>NoSuchKey</Code></Error>")
    put("s3_xml", "<ListBucketResult><IsTruncated>true</IsTruncated><Contents><Key>a&amp;b</Key>"
        "<LastModified>2026-03-05T01:30:00.000Z</LastModified></Contents>"
        "<NextContinuationToken>1/x=</NextContinuationToken></ListBucketResult>")
    put("yaml", "a: [1, {b: 'c'}]\nd: |\n  x\n  y\n? e\n: f\na: \"\\u4e00\"\n")


def pdf_with(content):
    """A small PDF with one embedded file."""
    objects = [b"<< /Type /Catalog /Pages 2 0 R /Names << /EmbeddedFiles << /Names "
               b"[(certificate.gzcert) 4 0 R] >> >> >>",
               b"<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
               b"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 9 9] >>",
               b"<< /Type /Filespec /F (certificate.gzcert) /EF << /F 5 0 R >> >>",
               b"<< /Type /EmbeddedFile /Length %d >>\nstream\n%s\nendstream"
               % (len(content), content)]
    out, places = b"%PDF-1.7\n", []
    for number, body in enumerate(objects, 1):
        places.append(len(out))
        out += b"%d 0 obj\n%s\nendobj\n" % (number, body)
    table = b"".join(b"%010d 00000 n \n" % place for place in places)
    return out + (b"xref\n0 %d\n0000000000 65535 f \n%strailer\n<< /Size %d /Root 1 0 R >>\n"
                  b"startxref\n%d\n%%%%EOF\n"
                  % (len(objects) + 1, table, len(objects) + 1, len(out)))


def abci_requests():
    """A stream as the engine sends it: info, a check, a proposal, a block, commit, flush."""
    def field(number, content):
        return varint(number << 3 | 2) + varint(len(content)) + content

    def message(number, content):
        whole = field(number, content)
        return varint(len(whole)) + whole

    tx = field(1, b"\x0a\x03abc\x12\x02de")
    txs = field(2, b"one") + field(2, b"two") + b"\x08\x80\x80\x40\x28\x07"
    block = field(1, b"one") + field(4, bytes(32)) + b"\x28\x07"
    init = field(2, b"guzheng") + field(5, b'"00"') + b"\x30\x01"
    return [message(3, field(1, b"0.38.26")), message(5, init), message(8, tx + b"\x10\x01"),
            message(16, txs), message(17, block), message(20, block), message(11, b""),
            message(13, field(1, b"\x08\x20\x10\x01\x18\x01" + field(5, b"state"))),
            message(15, b"\x08\x01" + field(2, b"chunk") + field(3, b"peer")),
            message(2, b"")]


def package_of(pdf, certificate):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as package:
        package.writestr("certificate.gzcert", certificate)
        package.writestr("certificate.pdf", pdf)
        package.writestr("files/1-contract.pdf", b"%PDF-1.4 contract")
    return packed.getvalue()


def from_forms():
    certificate = (VECTORS / "gm-003.gzcert").read_bytes()
    pdf = pdf_with(certificate)
    put("pdf", pdf)
    put("pdf", (VECTORS / "gm-contract-0.pdf").read_bytes())
    put("package", package_of(pdf, certificate))
    put("package", package_of(pdf, certificate + b" "))


# A whole signed PDF takes openssl to make; these have its form.
SIGNED = (b"%%PDF-1.7\n9 0 obj\n<< /Type /Sig /SubFilter /adbe.pkcs7.detached /M "
          b"(D:20261125093000+08'00') /Contents <%s>/ByteRange [0 %d %d %d] >>\nendobj\n")


def from_signatures():
    for cms in (b"", b"3000", b"30820102" + b"00" * 40, b"308006092a864886f70d010702a0803080020101"
                b"310f300d06096086480165030402010500308006092a864886f70d01070100000000"):
        start = SIGNED.index(b"<%s>") - 1  # "%%" is one byte
        put("pdf_signature", SIGNED % (cms, start, start + len(cms) + 2, 33))
        put("pdf_signature", SIGNED % (cms, start, start + len(cms) + 2, 99))
    put("pdf_signature", (VECTORS / "gm-contract-0.pdf").read_bytes())


def from_claims():
    for line in (VECTORS / "calc.jsonl").read_text(encoding="utf-8").splitlines():
        row = json.loads(line)
        put("claim", row.get("raw") or json.dumps(row["input"], ensure_ascii=False))
    for line in (VECTORS / "loan.jsonl").read_text(encoding="utf-8").splitlines()[::3]:
        put("loan", json.dumps(json.loads(line)["input"], ensure_ascii=False))
    for line in (VECTORS / "deadlines.jsonl").read_text(encoding="utf-8").splitlines():
        put("deadline", json.dumps(json.loads(line)["input"], ensure_ascii=False))


def from_suits():
    for path in sorted((VECTORS / "papers").glob("*.json")):
        suit = json.loads(path.read_text(encoding="utf-8"))
        put("suit", json.dumps(suit, ensure_ascii=False))
        suit["defendants"][0]["name"] = "\u202e|"
        put("suit", json.dumps(suit, ensure_ascii=False))
        del suit["plaintiff"]["head"]
        put("suit", json.dumps(suit, ensure_ascii=False))
    for path in sorted((DATA / "forms").glob("*.txt")):
        put("paper_form", path.read_bytes())
        put("paper_form", path.read_text(encoding="utf-8").replace("{name}", "{nom}"))
    put("paper_form", "X = [guarantors、: {@date}{#}]\n"
        "[notes] A.{#} (cost) | {X#；} {□mediation=是}\n")


def from_changes():
    """A page with a note, a field and a seal that locks it; each of them changed."""
    annotation = b"<< /Type /Annot /Subtype /%s /Rect [1 1 9 9] %s>>"
    field = annotation % (b"Widget", b"/FT /Tx /T (a) /V (%s) ")
    pdf = pdf_of([
        b"<< /Type /Catalog /Pages 2 0 R /Perms << /DocMDP 8 0 R >> "
        b"/AcroForm << /Fields [6 0 R] >> >>",
        b"<< /Type /Pages /Kids [3 0 R] /Count 1 /MediaBox [0 0 9 9] >>",
        b"<< /Type /Page /Parent 2 0 R /Contents 4 0 R /Annots [5 0 R 6 0 R 7 0 R] >>",
        stream(b"BT ET"), annotation % (b"Text", b"/AP << /N 4 0 R >> "), field % b"1",
        annotation % (b"Widget", b"/FT /Sig /T (s) /V 8 0 R "),
        b"<< /ByteRange [0 1 2 3] /Reference [<< /TransformMethod /DocMDP >> << /TransformMethod "
        b"/FieldMDP /TransformParams << /Action /Include /Fields [(a)] >> >>] >>"])
    changes = {4: stream(b"BT (9) Tj ET"), 5: annotation % (b"Stamp", b""),
               6: field % b"<fEff4E00>", 2: b"<< /Type /Pages /Kids [3 0 R 3 0 R] /Count 2 >>"}
    for number, body in changes.items():
        put("pdf_changes", update(pdf, {number: body}))
        put("pdf_changes", packed_update(pdf, {number: body, 9: b"[9 0 R]"}))
        put("pdf_changes", packed_update(pdf, {number: body}, is_hybrid=True))


def from_images():
    head = struct.pack(">I4sIIBBBBB", 13, b"IHDR", 640, 480, 8, 2, 0, 0, 0)
    put("image_header", b"\x89PNG\r\n\x1a\n" + head)
    frame = b"\xff\xc0" + struct.pack(">HBHHB3s", 11, 8, 480, 640, 1, b"\x01\x11\0")
    scan = b"\xff\xda\0\x08\x01\x01\0\0\x3f\0\x55\xff\0\xff\xd0\x12"
    put("image_header", b"\xff\xd8" + frame + 3 * scan + b"\xff\xd9")
    for order in "<>":
        pages = [struct.pack(order + "HHHIIHHIII", 2, 256, 4, 1, 640, 257, 4, 1, 480, after)
                 for after in (8 + 30, 0)]
        put("image_header", (b"II*\0" if order == "<" else b"MM\0*") + struct.pack(order + "I", 8) +
            b"".join(pages))
    put("image_header", b"BM" + struct.pack("<IIIIiiHHIIiiII", 0, 0, 54, 40, 640, -480, 1, 24,
                                            0, 0, 0, 0, 0, 0))
    put("image_header", b"%PDF-1.7\n")


def fields(*parts):
    """Each part behind its length, as input_take_field of sealed_file.h reads them."""
    return b"".join(struct.pack(">H", len(part)) + part for part in parts)


def verifier_key():
    rows = json.loads((VECTORS / "submissions.json").read_text(encoding="utf-8"))
    return next(row["submission_vkey"] for row in rows if row["suite"] == "gm").encode()


def from_envelopes():
    for made in (b"2026-12-27T03:30:00.123+08:00", b"1969-12-31T23:59:59.999Z",
                 b"9999-12-31T23:59:59Z"):
        put("envelope", b"guzheng/envelope/v1 backup\nlabel bank organisation=ccb.sd made=%s "
            b"generation=2 genesis=%s\nkey %s AAAA\nmaster AAAA\n\n\x80\0\0\1%s"
            % (made, b"0a" * 32, verifier_key(), bytes(17)))
    for damage, position in enumerate((30, 400, 0, 200, 250, 100)):
        put("envelope", struct.pack(">BHB", damage, position, 7) + b"the pieces of a backup")


def from_backups():
    def chunk(content):
        return struct.pack(">I", len(content)) + content

    def file(path, *chunks):
        return (b"F" + chunk(path) + b"".join(map(chunk, chunks)) + chunk(b"")
                + hashlib.new("sm3", b"".join(chunks)).digest())

    end = b"E" + chunk(verifier_key()) + bytes(64)
    put("backup", b"\x10D" + chunk(b"data/vault") + file(b"data/bank.db", b"one", b"two")
        + file(b"keys/a\\b\n") + end)
    put("backup", b"\xff" + file(b"a", b"1") + file(b"a/b", b"2") + end)
    put("backup", b"\xff" + file(b"../outside", b"1") + end)
    for position in (8, 50, 300):
        put("backup", b"W" + struct.pack(">H", position)
            + fields(b"data/bank.db", b"rows", b"a\\b\n", b"", b"x//y", b"refused"))


def from_journals():
    def head(number, before=0, length=0):
        return b"H" + struct.pack(">Q16xQ16xQ", number, before, length)

    def entry(kind, where, number, rest=b""):
        return kind + struct.pack(">BQ", where, number) + rest

    end = entry(b"E", 0, 1798300000000)
    first = [head(1), entry(b"P", 0, 4096, b"page"), entry(b"S", 1, 8192),
             entry(b"D", 0, 0, b"\1\xc0ab\0"), entry(b"F", 0, 0, b"\1\xa4ab/blob\0one"),
             entry(b"F", 0, 3, b"\1\xa4ab/blob\0two"), end]
    second = [entry(b"R", 0, 0, b"\0\0ab/blob\0"), end]
    for options in (b"\0", b"\1"):
        put("journal", options + fields(*first, entry(b"P", 1, 0, b"torn")))
        put("journal", options + fields(*first, entry(b"D", 2, 0, b"\0\0../outside\0"), end))
        for length in (450, 9000):  # inside of the first file, and beyond its end
            put("journal", options + fields(*first, b"", head(2, 1, length), *second))
    put("journal", b"\2" + fields(head(1), *first[3:]))


def from_keepers():
    def file(generation, keys, damage=0):
        return struct.pack(">H", damage) + fields(b"generation %d 0011223344556677" % generation,
                                                  keys)

    right, half = bytes(32), bytes(16) + b"x" * 16
    for content in (file(1, right), file(2, right), file(1, right, 400), file(1, right[1:]),
                    file(1, half), file(1, half) + file(2, half[::-1])):
        put("keeper_file", content)


def from_sealed_files():
    for line in map(json.loads, (VECTORS / "people.jsonl").read_bytes().splitlines()):
        if line.get("machine") == "sealed":
            put("sealed", base64.b64decode(line["file"]))


def docket_entry(code, day, **members):
    return {"at": f"2026-{day}T10:00:00.000+08:00", "by": "case_system", "code": code, **members}


def dockets():
    """States and dockets: a suit at each stage, its other ends, and entries with extreme dates."""
    e = docket_entry
    start = [e("received", "03-02"), e("accepted", "03-04", result="simple")]
    trial = [e("fee_paid", "03-05"), e("assigned", "03-05", judge="王"),
             e("preserved", "03-06", thing="1", result="deposit", until="2027-03-05"),
             e("served", "03-12", party=3, when="2026-03-09T09:00:00+08:00"),
             e("service_failed", "03-12", party=4), e("defence", "03-13", party=3),
             e("proof_due", "03-14", until="2026-04-01"),
             e("hearing", "03-15", when="2026-04-14T09:30:00+08:00", room="第三法庭"),
             e("hearing", "03-16", when="2026-04-20T09:30:00+08:00", entered=True)]
    judged = [e("served", "03-12", party=3),
              e("decision", "05-06", result="judgment", days=10,
                files=[{"slot": "judgment", "name": "判决书.pdf", "sm3": "0a" * 32}]),
              *(e("decision_served", "05-20", party=party) for party in (1, 3, 4))]
    appealed = [e("appeal", "05-21", party=3), e("appeal_served", "05-22", party=1),
                e("appeal_accepted", "05-23"), e("appeal_decision", "08-01"),
                e("final_served", "08-02", party=3)]
    enforced = [e("effective", "06-05", until="2026-06-15"), e("enforcement", "09-01"),
                e("released", "09-02", thing="1"), e("enforcement_ended", "10-01", result="none")]
    yield "supplement_due", [start[0], e("supplement_due", "03-03", until="2026-03-10", text="补")]
    yield "accepted", start + trial
    yield "accepted", start + [e("served", "03-09"), e("served", "03-10", set_aside=["party"]),
                               e("dropped", "03-11", party=4), e("joined", "03-12", party=4),
                               e("jurisdiction_objection", "03-13", party=3),
                               e("struck", "03-14", result="accepted", strikes=start[1]["at"])]
    yield "concluded", start + judged + appealed
    yield "concluded", start + judged + enforced
    yield "concluded", start + judged[:1] + [e("decision", "05-06", result="mediation")]
    for end in ("withdrawn", "refused", "dismissed"):
        yield "concluded" if end == "dismissed" else end, start + judged[:1] + [e(end, "04-01")]
    yield "accepted", start + judged
    for moment in ("9999-12-31T10:00:00+08:00", "9999-12-31T23:59:59Z",
                   "0001-01-01T00:00:00+14:00"):
        for member in ("at", "when"):
            yield "accepted", start + [{**one, member: moment} for one in trial[3:] + judged]


def from_dockets():
    forms = [{"code": "hearing", "on": "2026-12-20", "time": "09:30", "room": "一", "judge": "王"},
             {"code": "preserved", "thing": 2, "result": "movable", "until": "2027-12-01"},
             {"code": "served", "party": "3", "who": "甲"},
             {"code": "finding", "result": "proved", "text": "a", "rows": "D5 D6", "items": "1 2"},
             {"code": "decision", "result": "judgment", "days": 10}]
    for number, (state, docket) in enumerate(dockets()):
        status = {"state": state, "received_at": docket[0]["at"], "docket": docket}
        asked = {"supplement": {"due_by": "2026-03-10"}} if state == "supplement_due" else {}
        fee = {"amount": "90.00", "paid": "50.00", "due_by": "2026-03-11"}
        put("docket_bank", json.dumps({**status, **asked, "fee": fee}, ensure_ascii=False))
        put("docket_court", json.dumps({**status, "said": forms[number % len(forms)]},
                                       ensure_ascii=False))


def from_uploaded_images():
    """Grey images of 8 by 8 pixels. The JPEG has one Huffman code in each table."""
    def segment(marker, content):
        return struct.pack(">BBH", 0xff, marker, len(content) + 2) + content

    jpeg = (b"\xff\xd8" + segment(0xdb, b"\0" + b"\1" * 64)
            + segment(0xc0, struct.pack(">BHHB3s", 8, 8, 8, 1, b"\1\x11\0"))
            + segment(0xc4, b"\0\1" + bytes(16)) + segment(0xc4, b"\x10\1" + bytes(16))
            + segment(0xda, b"\1\1\0\0\x3f\0") + b"\x3f")
    for image in (png("receipt"), jpeg + b"\xff\xd9", jpeg + b"SEFT", jpeg):
        put("image_integrity", image)


def from_certificate_zips():
    certificate = (VECTORS / "gm-003.gzcert").read_bytes()
    for names in (["1.gzcert"], ["证书/", "证书/1.GZCERT", "__MACOSX/._1.gzcert", "a\\2.gzcert"],
                  ["../1.gzcert", "notes.txt", "证" * 80 + ".gzcert"],
                  [f"{number}.gzcert" for number in range(5)]):
        for method in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
            packed = io.BytesIO()
            with zipfile.ZipFile(packed, "w") as archive:
                for name in names:
                    content = b"" if name.endswith("/") else certificate
                    archive.writestr(zipfile.ZipInfo(name), content, method)
            put("certificate_zip", packed.getvalue())


def relationships(*links):
    return "<Relationships>" + "".join(
        f'<Relationship Id="r{number}" Type="/{kind}" Target="{target}"/>'
        for number, (kind, target) in enumerate(links, 1)) + "</Relationships>"


def from_workbooks():
    """The parts are in the order of fuzz_workbook.c."""
    head = "<row>" + "".join(f'<c t="s"><v>{n}</v></c>' for n in range(4)) + "</row>"
    rows = ('<row r="2"><c r="A2" t="inlineStr"><is><t>一_x000D_"</t></is></c><c s="1"><v>1.5E3</v>'
            '</c><c s="2"><v>46000.25</v></c><c t="b"><v>1</v></c></row>',
            '<row r="5"><c r="B5" s="3"><f>1+1</f><v>230000</v></c><c t="d"><v>2026-03-05T09:30:00'
            '</v></c><c t="e"><v>#N/A</v></c><c r="F5" t="str"><f>A1</f><v>a,b</v></c></row>')
    for epoch, row in enumerate(rows):
        put("workbook", "\0".join([
            relationships(("officeDocument", "xl/workbook.xml")),
            f'<workbook><workbookPr date1904="{epoch}"/><sheets><sheet name="说明" id="r1"/>'
            '<sheet name="还款" id="r2"/></sheets></workbook>',
            relationships(("worksheet", "worksheets/sheet1.xml"),
                          ("worksheet", "/xl/worksheets/sheet2.xml"), ("styles", "styles.xml"),
                          ("sharedStrings", "../xl/sharedStrings.xml")),
            '<styleSheet><numFmt numFmtId="164" formatCode="0!.0,&quot;万&quot;"/><cellXfs><xf/>'
            '<xf numFmtId="4"/><xf numFmtId="22"/><xf numFmtId="164"/></cellXfs></styleSheet>',
            "<sst><si><r><t>id</t></r><rPh><t>x</t></rPh></si><si><t>sum</t></si>"
            "<si><t>day</t></si><si><t>remark</t></si></sst>",
            "<worksheet><sheetData/></worksheet>",
            f'<worksheet><sheetData>{head}{row}</sheetData><mergeCell ref="A2:A3"/></worksheet>']))


def from_judgment_texts():
    """Pages with a watermark and page numbers, and figures in each notation."""
    heading = "示例人民法院\n民 事 判 决 书\n（２０２６）鲁9999民初12号之一\n原告：示例银行。\n"
    for orders in ("一、偿还本金300,\n副本\n000.00元及至2026年9月30日的利息，按年利率6.525%计算；",
                   "偿还三十万零五百元、叁仟陆佰玖拾柒元伍角，自二〇二六年十月一日起按日万分之五计算。",
                   "1.2026-09-30前付30.5万元，12月31日后按LPR的1.5倍加50个基点、月16.1‰计算。"):
        put("judgment_text", f"{heading}副本\n- 1 -\n\f判决如下：\n{orders}\n2\n\f")
    put("judgment_text", "民事判决书（草稿）\n〔2026〕鲁9999民初1号\n判决如下：【请补充】\f")
    words = [(10, 10, "判决"), (10.4, 10, "判决"), (10, 40, "本金"), (70, 40, "元&amp;"),
             (40, 41, "30")]
    put("printed_lines", '<page width="595" height="842">' + "".join(
        f'<word xMin="{x}" yMin="{y}" xMax="{x + 28}" yMax="{y + 14}">{word}</word>'
        for x, y, word in words) + "</page>")
    put("remainder", "2025-05-06 2025-02-28 20000.00 2025-03-01 80000.00 2025-06-10 5.00 #J 1")


INSTALMENTS = [{"on": "2027-01-31", "amount": "100000.00"},
               {"on": "2027-06-30", "amount": "203697.50"}]
LIABLE = [{"party": 3, "part": "debtor"}, {"party": 4, "part": "joint", "max": "200000.00"}]


def from_operative_part():
    judgment = {"type": "guzheng/operative/v1", "case_number": "(2026)鲁9999民初12号",
                "judgment": "0a" * 32, "principal": "300000.00", "interest": "3697.50",
                "penalty": "0.00", "compound": "0.00", "costs": "8000.00",
                "counted_until": "2026-09-30", "day_base": 360, "days": 10, "accrues": [],
                "fee": {"total": "5800.00", "defendants": "2900.00", "direct": True},
                "liable": LIABLE, "other": "", "compared": True}
    for rate, until in (({"rate": "6.525"}, "effective"),
                        ({"rate": "18", "rate_text": "日利率万分之五"}, "2027-01-31"),
                        ({"rate_text": "LPR的1.5倍"}, "pay_by")):
        orders = {**judgment, "accrues": [{"on": "principal", "base": "300000.00", **rate}],
                  "accrues_until": until, "bases": INSTALMENTS[:1]}
        put("operative_part", json.dumps(orders, ensure_ascii=False))
    settlement = {**judgment, "kind": "settlement", "instalments": INSTALMENTS, "delay": False,
                  "on_default": "all_due", "late_sum": "500.00", "late_rate": "年利率12%",
                  "late_from": "2026-10-01", "damages": "1.00", "deducted_until": "2026-10-08"}
    put("operative_part", json.dumps(settlement, ensure_ascii=False))


def from_settlement_requests():
    plan = {"agreed_on": "2026-12-01", "counted_until": "2026-11-30", "agreement": 1,
            "principal": "300000.00", "instalments": INSTALMENTS, "on_default": "all_due",
            "liable": LIABLE}
    document = json.loads((DATA / "api/court.openapi.json").read_text(encoding="utf-8"))
    suit, supplement = map(json.loads,
                           document["components"]["examples"]["Batch"]["value"].splitlines())
    request = {**supplement, "kind": "settlement", "evidence": suit["evidence"], "settlement": plan}
    put("filing", json.dumps(request, ensure_ascii=False))


def from_typed_texts():
    for title in ("01_民事起诉状.pdf", "../..\\a:b.JPG", " .证书.gzcert", "a\u202efdp.exe", "..",
                  'a"\r\nb%0a. ', "𠮷" * 120 + ".docx"):
        put("file_name", title)
    put("file_name", "证" * 95 + ".pdf")
    for text in ("LPR 2026-12-21 3 3.5%\nLPR 2027-01-20 3 3.5 # 虚构\n上班 2027-03-06",
                 "\ufeff放假\u30002027-12-31 2028-01-02 元旦\r\n", "更正 LPR 2026-01-20 2.8 3.3"):
        put("reference_data", text)
    for text in ("我已还款\t3,000元。\r\n请核对\u2028谢谢👍👍", "1\ufe0f\u20e32\u200b\u202e𠮷\0\x85",
                 "葛\U000e0100\u00a0\u2003\u3164\ufeff\r"):
        put("printed_text", text)


def from_case_sheets():
    head = "合同编号,借款人,经办支行,经办人,法院,案号"
    row = "HT-1,张三,一支行,yu,青棠区人民法院,（2023）鲁9902民初101号"
    for headers, cells in (
            ("起诉日,立案日", "2023年3月1日,44991"),
            ("二审裁判日,二审结果,裁判日,结案方式", "2023/8/1,维持,2023.5.6,判决"),
            ("借款人证件号码,借款人住所,保证人,保证方式",
             "379999198307262646,某路1号,李四、某某有限公司,连带、一般"),
            ("查封财产,财产种类,查封日,查封到期日",
             '"房产\n账户",不动产；存款,2026-03-02,2029-03-01；2027-03-01'),
            ("裁判日,生效日,执行案号,执行立案日,执行结束日,执行结果",
             "20230506,不详,（2023）鲁9902执55号(2024)鲁9902执恢1号,2023-07-05,2023-12-20,终本"),
            ("裁判日,生效日,余额基准日,本金,利息,年利率,此后的加倍利息",
             '2023-05-06,2023-05-26,2026-09-30,10万元,"1,310.00",6.525%,照计\n'
             "合计,,,,,,,,,100000,1310,,")):
        put("case_sheet", f"{head},{headers}\n{row},{cells}\n")
    put("case_sheet", f"案件台账\n{head},欠费\n{row},无\n制表人：王\n".encode("gb18030"))
    put("case_sheet", f"{head},本金\n" + f"{row},999999999999.99\n" * 12)
    put("case_sheet", "a,b,c\nHT-1,张三,06/03/2023\n\0kind: case.import\nfile: cases\n"
        "source: ledger\ncharset: utf-8\nformat: csv\nspreadsheet: true\nevent_number: [a]\n"
        "matter: 合同编号\ncolumns:\n  a: 合同编号\n  b: 借款人\n"
        "  c: {field: 立案日, date: DD/MM/YYYY}\n"
        "constants: {经办支行: 一支行, 经办人: yu, 法院: 青棠区人民法院}\n")


def from_case_answers():
    mapping = json.loads((DATA / "court/case-system-2020.json").read_text(encoding="utf-8"))
    suits, results = list(dockets()), list(mapping["results"])
    for n, code in enumerate(mapping["events"]):
        state, docket = suits[n % len(suits)]
        row = {"outerCaseId": "R1", "offset": "007", "nodeCode": code,
               "nodeTime": "2026-11-24 09:30", "status": {"state": state, "docket": docket},
               "nodeData": {"number": "（2026）鲁99民终2号", "kind": results[n % 3],
                            "result": results[n % len(results)]}}
        data = (row, [row, {"outerCaseId": "r2"}], {"total": "3", "list": [row]})[n % 3]
        put("case_answer", json.dumps({"status": 200, "result": data}, ensure_ascii=False))
    for body in (b'{"status":200,"result":null}', b'{"status":"200","result":{"total":0}}',
                 b'{"status":200,"result":["\xff\\u0000\\\\"]}', b"<html>",
                 '{"status":500,"message":"a' + "案由有误" * 60 + '"}'):
        put("case_answer", body)


def from_court_sentences():
    for text in ("被告张三在最高债权额500,000.00元范围内承担连带保证责任；保证期间三年。\n张三",
                 "最高本金余额伍拾万元，保证期间为主债务履行期限届满之日起24个月",
                 "被告张三在继承李四遗产的范围内清偿。一年按360天计，日利率＝年利率÷365",
                 "原告宣布贷款提前到期，通知于2026年3月2日送达被告。未约定保证期间。\n"):
        put("complaint_prose", text)
    orders = ("一、被告张三于十日内偿还本金100,000.00元，自2026年3月1日起按年利率6.525%计息。"
              "案件受理费50.50元，由被告张三负担。")
    for old, new in (("", ""), ("100,000.00", "壹拾万"), ("6.525%", "百分之六点五二五"),
                     ("偿还", "归还"), ("张三", "张三丰"), ("50.50元", "伍拾元伍角整"),
                     ("2026", "二〇\n- 1 -\f二六"), ("计息。", "计息；二、日万分之五。")):
        put("orders", f"{orders}\0民事判决书\n（2026）鲁9902民初1号之一\n判决如下：\n"
            f"{orders.replace(old, new)}\n如不服本判决，可以上诉。\n审判员 王")
    pays = "被告张三于本判决生效后十日内偿还原告示例银行本金10万元"
    for title, lead_in, rest in (
            ("判决", "判决如下", "、利息（含罚息）93元，合计100093元（截至2026年3月2日），此后按合同约定计算"),
            ("判决", "判决如下", "及利息（2026年1月1日至2月1日以9万元为基数按月利率3‰×1.5，此后按LPR加5个基点）"),
            ("判决", "判决如下", "；二、张三丰在最高额5万元内承担连带责任；三、原告对8号房屋优先受偿"),
            ("调解", "协议如下", "，于2026年5月1日前支付4万元，于6月1日前支付6万元，被告还应支付违约金1元"),
            ("裁定", "裁定如下", "。撤销原判，发回重审")):
        put("decision_reading", f"民事{title}书\n{lead_in}：\n一、{pays}{rest}。"
            "案件受理费100元，减半收取50元，公告费4元，由原告负担4元，张三负担50元，径付原告。")


def from_device_files():
    common = 'library: "/opt/厂商/lib\\x73df.so"\npassword_file: /etc/guzheng/device.password\n'
    put("device_key", f"{common}sessions: 8\nlog: 1\nmaster: 2\nlog_password_file: '/a b'\n")
    put("device_key", "library: /a.so\ntimeout: 1m\nlogin_tries: 10\nlog: 1\n")
    for escape in ("x95", "x7f", "N", "L ", "uffff", "ufeff"):
        put("device_key", common.replace("x73", escape) + "log: 1\n")
    put("device_key", f"type: guzheng/sdf-key/v1\n{common}layout: compact\nindex: 3\n"
        'public: "00ff10ab"\n')


def main():
    from_device_files()
    from_case_sheets()
    from_case_answers()
    from_court_sentences()
    from_envelopes()
    from_backups()
    from_journals()
    from_keepers()
    from_sealed_files()
    from_dockets()
    from_images()
    from_uploaded_images()
    from_certificate_zips()
    from_workbooks()
    from_judgment_texts()
    from_operative_part()
    from_settlement_requests()
    from_typed_texts()
    from_suits()
    from_callers()
    requests()
    receipts()
    filings()
    from_signatures()
    for path in sorted(VECTORS.rglob("*.gzcert")):
        from_certificate(path)
    for pattern in ("*policy*", "*history*.json"):
        for path in sorted(VECTORS.rglob(pattern)):
            put("policy", path.read_bytes())
            for word in path.read_bytes().split():
                if word.count(b"+") >= 2 and len(word) < 400:
                    put("key", word)
    for path in sorted(VECTORS.rglob("submissions.json")):
        for row in json.loads(path.read_text(encoding="utf-8")):
            put("submission", bytes.fromhex(row["submission"]))
            put("reference", bytes.fromhex(row["submission"]))
            put("stream", served(0, bytes.fromhex(row["submission"])))
            put("key", row["submission_vkey"])
    for suite in ("gm", "intl"):
        put("genesis", genesis(suite))
        put("ledger", genesis(suite) + b"\n" + EMPTY_STATE)
    put("ledger", b"\n")  # an empty genesis
    for path in TILES:
        put("tile", path)
    put("reference", b"\x2a\x06ccb.sd\x30" + varint(300) + b"\x3a\x20" + bytes(32) +
        b"\x42\x40" + bytes(64))
    put("reference", b"\x2a\0")  # the end of the part that is named
    for inside in GOVERNANCE:
        body = b"\x0a\x01a\x12\x04\0\0\0\0\x18\x01" + inside
        put("governance_wire", b"\x1a" + varint(len(body)) + body + b"\x22\x40" + bytes(64))
    put("receipt", "guzheng/receipt/v1\nguzheng/test\nccb.sd\n" + "Bwc" * 14 + "w\n"
        "2026-11-25T09:30:00.000+08:00\n2026-11-25T10:30:00.000Z\n\n"
        "\u2014 ccb.sd " + base64.b64encode(bytes(68)).decode() + "\n")
    order = ('{"type":"guzheng/destroy-order/v1","organisation":"ccb.sd","record":"01a2130e",\n'
             '"reason":"r","ground":"g","retention_until":"2026-01-31","no_legal_hold":true,'
             '"no_open_grievance":true}\n')
    put("order", order)
    put("order", order.replace('"record":"01a2130e"', '"matter":"q2tlyc3Mhx8bXUtBEzmEZQ"'))
    put("order", order + "\n\u2014 op.a " + base64.b64encode(bytes(68)).decode() + "\n")
    for chunks, length in ((0, 0), (1, 700), (2, (8 << 20) + 1)):
        state = b"guzheng/block-state/v1\n\0" + bytes(7) + b"\x20" + bytes(72)
        put("snapshot", state + hashlib.sha256(state).digest() + length.to_bytes(8, "big") +
            bytes(8) + bytes(32 * chunks))
    for request in abci_requests():
        put("abci", request)
    put("abci", b"".join(abci_requests()))
    from_bank()
    from_claims()
    from_forms()
    from_changes()
    for target in sorted(OUT.iterdir()):
        print(f"  {target.name}: {len(list(target.iterdir()))} seeds")


if __name__ == "__main__":
    main()
