#!/usr/bin/env python3
"""Papers open and files are saved in the web view of an app, which has no PDF viewer and whose
downloader has no cookie. web/tests/web_view.js plays the browser. All people are invented."""
import io
import os
import struct
import subprocess
import urllib.request
import zlib
from urllib.parse import quote, unquote

from PIL import Image
from support.bank.audit_log import read_audit_entries
from support.bank.case_commands import CaseCommands
from support.browser import node_for_browser
from support.clock import WITH_FAKETIME
from support.consortium import ROOT, Checks, Consortium, free_ports
from support.court.court_client import COURT, PDF, CourtPlatform, evidence_item, filing_document
from support.court.registered_suit import GUARANTOR, KEEPER, SHOP, RegisteredSuit
from support.defendant_portal import DefendantClient
from support.page_client import PageClient
from support.signed_pdf import pdf_of, stream
from support.suits.defendant_phone_checks import PASSWORD, DefendantPhone
from support.waiting import until
from support.year.simulation import append_lines

from add_borrowers import parties

PAGES = 12
HUGE = b"[0 0 14400 14400]"  # five metres square
check = Checks()


def pdf_with(contents, box=b"[0 0 595 842]"):
    kids = b" ".join(b"%d 0 R" % (3 + 2 * i) for i in range(len(contents)))
    objects = [b"<< /Type /Catalog /Pages 2 0 R >>",
               b"<< /Type /Pages /Kids [%s] /Count %d >>" % (kids, len(contents))]
    for content in contents:
        objects += [b"<< /Type /Page /Parent 2 0 R /MediaBox %s /Contents %d 0 R >>"
                    % (box, len(objects) + 2),
                    stream(zlib.compress(content), b"/Filter /FlateDecode ")]
    return pdf_of(objects)


# Page n is filled with a grey of level 20 n.
LEDGER = pdf_with([b"%.4f g 0 0 595 842 re f" % (20 * n / 255) for n in range(1, PAGES + 1)])


def photo():
    jpeg = io.BytesIO()
    Image.linear_gradient("L").resize((900, 600)).save(jpeg, "JPEG")
    return jpeg.getvalue()


def hand_in(keeper, content, name):
    """The path of the file."""
    status, paper = keeper.submit("hand_in", content, name=name, text="还款")
    assert status == 200, paper
    return f"papers/{paper['number']}/file?place=2"


def address_of(client, path, name="材料"):
    named = f"{path}{'&' if '?' in path else '?'}name={quote(name, safe='')}"
    return f"{named}&view=download&token={client.call('GET', f'{named}&view=facts')[1]['token']}"


def download(client, address):
    """As a downloader does it, without the client's cookie."""
    return PageClient(client.port, client.side).send_request("GET", address)


def name_of(answer):
    return unquote(answer.headers["Content-Disposition"].partition("filename*=UTF-8''")[2])


def check_pictures(case, keeper, ledger):
    facts = keeper.get(f"{ledger}&view=facts&name={quote('账本')}")[1]
    check("the facts have the name and the number of pages",
          (facts["name"], facts["pages"]) == ("账本.pdf", PAGES), facts)
    for page in (1, 5, PAGES):
        picture = Image.open(io.BytesIO(keeper.get(f"{ledger}&view=page&page={page}")[1]))
        check(f"page {page} is its own picture", picture.height == 1754
              and abs(picture.convert("L").getpixel((600, 600)) - 20 * page) < 4)
    for query in (f"page&page={PAGES + 1}", "page&page=0", "page&page=-1", "page", "other",
                  "facts&name=%ff"):
        answer = keeper.get(f"{ledger}&view={query}")
        check(f"view={query} is refused", answer[0] == 400, answer)
    poster = hand_in(keeper, pdf_with([b"0 0 99 99 re f"], HUGE), "海报")
    check("a huge page has no more pixels", Image.open(io.BytesIO(
        keeper.get(f"{poster}&view=page&page=1")[1])).size == (1754, 1754))
    case.add_docket_entry("clerk", "served", party=3)
    guarantor = case.page.sign_in_defendant(case.number, GUARANTOR)
    for view in ("facts", "page&page=1", "text"):
        asked = [(DefendantClient(keeper.port), ledger), (guarantor, ledger),
                 (keeper, "suit/evidence/3?place=2")]
        codes = [who.get(f"{path}&view={view}")[0] for who, path in asked]
        check(f"view={view} has the route's own access check", codes == [401, 404, 403], codes)


def check_lost_images(keeper):
    """The second page's JPEG claims 108 megapixels, and the third's is none."""
    file = io.BytesIO()
    Image.new("RGB", (64, 64)).save(file, "JPEG", progressive=True, subsampling=0)
    small = file.getvalue()
    huge = small.replace(struct.pack(">BHH", 8, 64, 64), struct.pack(">BHH", 8, 9000, 12000))
    objects = [b"<< /Type /Catalog /Pages 2 0 R >>",
               b"<< /Type /Pages /Kids [4 0 R 6 0 R 8 0 R] /Count 3 >>",
               stream(b"500 0 0 500 0 0 cm /I Do")]
    for jpeg, size in (small, (64, 64)), (huge, (12000, 9000)), (b"none", (64, 64)):
        objects += [b"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 500 500] /Contents 3 0 R "
                    b"/Resources << /XObject << /I %d 0 R >> >> >>" % (len(objects) + 2),
                    stream(jpeg, b"/Subtype /Image /Width %d /Height %d /ColorSpace /DeviceRGB "
                           b"/BitsPerComponent 8 /Filter /DCTDecode " % size)]
    path = hand_in(keeper, pdf_of(objects), "照片")
    shown = [keeper.get(f"{path}&view=page&page={page}") for page in (1, 2, 3)]
    check("a page whose image cannot be drawn is no white sheet", shown[0][0] == 200 and all(
        status != 200 and "无法显示" in said["detail"] for status, said in shown[1:]),
        [status for status, _ in shown])


def check_damaged(case, keeper):
    cut_off = LEDGER[:40]
    case.filer.put(cut_off)
    case.filer.post({"reference": "MORE", "kind": "evidence", "court": COURT, "about": "S",
                     "documents": [filing_document("evidence_list", PDF)],
                     "evidence": [evidence_item(90, cut_off)]})
    path = "suit/evidence/90"
    status, facts = keeper.get(f"{path}?view=facts")
    check("a PDF that cannot be read has no pages, and can be saved",
          status == 200 and "pages" not in facts
          and download(keeper, address_of(keeper, path)).body == cut_off, facts)


def check_names(keeper, ledger):
    for path, title, name in (
            (ledger, '../账"本\r\nSet-Cookie: a=b;\u202e.exe', "_账_本__Set-Cookie_ a=b;_.exe.pdf"),
            (ledger, "长" * 200, "长" * 60 + ".pdf"), (ledger, "账本.pdf", "账本.pdf"),
            ("suit/evidence/1/certificate", "证书.gzcert", "证书.gzcert"),
            ("suit/evidence/1/certificate", "证书.apk", "证书.apk.bin")):
        answer = download(keeper, address_of(keeper, path, title))
        check(f"a file is saved as {name[:30]}",
              name_of(answer) == name and "Set-Cookie" not in answer.headers, answer.headers)


def check_tokens(case, keeper, ledger):
    address = address_of(keeper, ledger)
    token = address.rpartition("=")[2]
    with urllib.request.urlopen(urllib.request.Request(
            f"{case.page.url}/api/{address}", method="HEAD")) as head:
        size = int(head.headers["Content-Length"])
    check("an address answers HEAD and two downloads without a cookie", size == len(LEDGER)
          and download(keeper, address).body == download(keeper, address).body == LEDGER)
    check("the route's own answer has not changed", keeper.get(ledger)[1] == LEDGER
          and "Content-Disposition" not in keeper.send_request("GET", ledger).headers)
    for what, other, status in (
            ("another file", address.replace("papers/1/", "papers/2/"), 403),
            ("another defendant's seat", address.replace("place=2", "place=3"), 403),
            ("another name", address.replace("name=", "name=x"), 403),
            ("a later end", address.replace(token, token[:70] + "1" + token[71:]), 403),
            ("the plain route", address.replace("&view=download", ""), 401),
            ("another token", address.replace("view=download", "view=facts"), 401)):
        answer = download(keeper, other)
        check(f"a token does not serve for {what}", answer.status == status, answer)
    check("nor for a route that has no file",
          download(keeper, f"suit?view=download&token={token}").status == 401)
    again = case.sign_in_shopkeeper()
    his = address_of(again, ledger)
    codes = [download(again, one).status for one in (address, his)]
    check("a token ends when he enters again elsewhere", codes == [403, 200], codes)
    again.call("POST", "session/end")
    ended = download(again, his)
    check("and when he signs out, which a browser is told in words",
          ended.status == 403 and ended.body.decode().startswith("这个下载地址已经失效"), ended)
    return token


def check_logs(chain, token):
    chain.stop("court")
    lines = read_audit_entries(chain.databases["court"].path)
    reads = [line for line in lines if line.get("route") == "GET /party/api/papers/{number}/file"
             and line["result"] == "done"]
    check("the audit log has one line for each paper that was read", len(reads) == 4, reads)
    check("no log has the token", token[-32:] not in str(lines)
          and token[-32:] not in (chain.folder / "court.log").read_text())


def check_expiry(case, ledger):
    clock = case.chain.folder / "clock"

    def status_at(seconds, address):
        clock.with_suffix(".new").write_text(f"+{seconds}\n")
        clock.with_suffix(".new").replace(clock)
        return download(keeper, address).status

    clock.write_text("+0\n")
    case.chain.start_program("court", "court", case.chain.place / "platform.yaml", {
        "LD_PRELOAD": WITH_FAKETIME, "NO_FAKE_STAT": "1",
        "FAKETIME_TIMESTAMP_FILE": str(clock), "FAKETIME_NO_CACHE": "1",
        "FAKETIME_DONT_FAKE_MONOTONIC": "1", "ASAN_OPTIONS": "verify_asan_link_order=0"})
    keeper = case.sign_in_shopkeeper()
    address = address_of(keeper, ledger)
    codes = [status_at(200, address), status_at(301, address), keeper.get("suit")[0]]
    check("a token ends after five minutes, while its session goes on", codes == [200, 403, 200],
          codes)
    case.chain.kill("court")


def play(scene, **given):
    node = node_for_browser()
    done = subprocess.run([node, ROOT / "web/tests/web_view.js"], check=False,
                          env=os.environ | {"SCENE": scene, **given})
    check(f"the {scene}'s pages in a web view", done.returncode == 0)


def check_court(chain):
    case = RegisteredSuit(chain)
    case.add_docket_entry("clerk", "served", party=2)
    keeper = case.sign_in_shopkeeper()
    ledger = hand_in(keeper, LEDGER, "账本")
    hand_in(keeper, photo(), "收条")
    until(lambda: keeper.get("papers/1/certificate")[0] == 200)
    check_pictures(case, keeper, ledger)
    check_damaged(case, keeper)
    check_lost_images(keeper)
    check_names(keeper, ledger)
    token = check_tokens(case, keeper, ledger)
    play("defendant",
         ENTRY=f"{case.page.url}#t={case.page.get_sign_in_ticket(case.number, KEEPER, [SHOP])}")
    check_logs(chain, token)
    check_expiry(case, ledger)


def check_bank(chain):
    desk, port = CaseCommands(chain), free_ports(1)
    append_lines(desk.config, f"pages_port: {port}")
    desk.set_up()
    number = next(parties(chain.folder / "overdue"))["证件号码"]
    phone = DefendantPhone(desk, port, number)
    loan = until(lambda: phone.call("GET", "home")[1]["loans"])[0]["id"]
    play("borrower", BANK=f"http://127.0.0.1:{port}", NUMBER=number, PASSWORD=PASSWORD.strip(),
         LOAN=loan)


def main():
    with CourtPlatform() as chain:
        check_court(chain)
    with Consortium() as chain:
        check_bank(chain)
    check.finish()


if __name__ == "__main__":
    main()
