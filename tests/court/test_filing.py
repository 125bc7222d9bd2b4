#!/usr/bin/env python3
"""The courts' filing interface over a running platform: each line by itself, repeats, conflicts,
all defects at once, a suit filed twice, files that resume, the receipt and its way onto the
chain."""
import base64
import hashlib
import json
import time

from support.consortium import Checks
from support.court.court_client import (
    COURT, PDF, CourtPlatform, FilingClient, SigningKey, build_filing, filing_document,
    filing_party, ndjson, signed_headers, sm3)
from support.waiting import until

check = Checks()


def codes(result):
    return [(e["pointer"], e["code"], e["hinders"]) for e in result.get("errors", [])]


def lines_by_themselves(filer):
    twice = b'{"reference":"L2","reference":"L2"}'
    results = filer.post(build_filing("L1"), twice, b"", b'{"reference":"L3"', build_filing("L4"))
    check("a result for each line, bad ones do not sink the others",
          [r["result"] for r in results] == ["received", *["defects"] * 3, "received"], results)
    check("what is no JSON object is the whole line's defect",
          [codes(r) for r in results[1:4]] == [[("", "json", "receipt")]] * 3, results[1:4])
    status = results[0]["status"]
    check("the status is whole", status["state"] == "received" and status["version"] > 0
          and status["accept_by"] > status["received_at"][:10] and "case_number" not in status)


def repeats(filer):
    first = filer.post(build_filing("R1"))[0]
    again = filer.post(build_filing("R1"), build_filing("R1", amount="1.00"), build_filing("R1"))
    check("the same bytes are repeated, others conflict, as often as one likes",
          [r["result"] for r in again] == ["repeated", "conflict", "repeated"])
    check("each with the status of what is held",
          all(r["status"] == first["status"] for r in again))
    check("a query says the same", filer.get("/v1/filings/R1")[2] == first["status"])
    status, _, body = filer.get("/v1/filings/R9")
    check("what was never filed is not there", (status, body["code"]) == (404, "not_found"))


def all_defects(filer):
    wrong = build_filing(
        "D1", court="鲁0000", cause="没有的案由", amount="1,000", more=1, batch=None,
        elements={"nothing": "x", "Principal": "1"}, documents=[filing_document("identity", PDF)],
        evidence=[{"number": 1, "name": "合同", "source": "本行", "sm3": sm3(b"absent")},
                  {"number": 1, "name": "", "source": "本行", "proves": "借款", "sm3": sm3(PDF)}])
    result = filer.post(wrong)[0]
    expected = {("/more", "unknown_member"), ("/batch", "type"), ("/amount", "format"),
                ("/elements/Principal", "format"), ("/evidence/0/proves", "required"),
                ("/evidence/1/name", "format"), ("/court", "court_unknown"),
                ("/cause", "cause_unknown"), ("/documents", "slot_missing"),
                ("/evidence/1/number", "number_twice"), ("/evidence/0/sm3", "file_missing")}
    found = {(pointer, code) for pointer, code, _ in codes(result)}
    check("all defects at once", result["result"] == "defects" and found == expected,
          found ^ expected)
    check("the reference stays free", filer.post(build_filing("D1"))[0]["result"] == "received")
    late = filer.post(build_filing("D2", documents=[filing_document("complaint", PDF)],
                                   elements={"nothing": "x"}))[0]
    check("what only hinders the acceptance is received, and told", late["result"] == "received" and
          {(c, h) for _, c, h in codes(late)} ==
          {("slot_missing", "acceptance"), ("element_unknown", "acceptance")}, late)
    facts = {"day_base": "366", "guarantee_limit.2": "50万", "guarantee_months": "36"}
    result = filer.post(build_filing("D3", elements=facts))[0]
    check("the elements for the award need no rule, but their format", set(codes(result)) == {
        (f"/elements/{name}", "format", "receipt") for name in ("day_base", "guarantee_limit.2")},
        result)


def dry_run(filer):
    supplement = {"reference": "C1-B1", "kind": "supplement", "court": COURT, "about": "C1"}
    ready, early = filer.check(build_filing("C1"), supplement)
    check("a dry run says ready, with the court's fee",
          (ready["result"], ready["fee"]) == ("ready", {"amount": "9109.79"}), ready)
    check("and what a supplement would meet", codes(early) == [("/about", "not_asked", "receipt")],
          early)
    check("and files nothing", filer.get("/v1/filings/C1")[0] == 404)


def suit_twice(filer, other):
    other.put(PDF)
    filer.post(build_filing("T1"))
    same = {"subject": ["JJ-9", "JJ-T1"]}
    again = filer.post(build_filing("T2", **same))[0]
    check("a suit about the same is stopped", codes(again) == [("/subject", "duplicate_suit",
                                                                "receipt")], again)
    check("whoever files it", other.post(build_filing("T2", **same))[0]["result"] == "defects")
    check("but for a reason that a person gives", filer.post(
        build_filing("T3", earlier_suit="前案遗漏保证人", **same))[0]["result"] == "received")
    check("another defendant is another suit", filer.post(build_filing(
        "T4", participants=[filing_party("plaintiff", "91379999MA00000016"),
                            filing_party("defendant", "92379999MA00000099")], **same))[0]["result"]
          == "received")

    def result(reference, contract, sender=filer):
        elements = {"contract_number": contract} if contract else {"principal": "1.00"}
        filing = build_filing(reference, subject=["JJ-1"], elements=elements)
        return sender.post(filing)[0]["result"]

    check("a second contract with the same note number is another suit",
          [result("T5", "HT-1"), result("T6", "HT-2")] == ["received"] * 2)
    check("but not either contract again, however it is spelt, nor a suit that names none",
          [result("T7", "ht 01"), result("T7", "HT-2", other), result("T7", "")] == ["defects"] * 3)
    check("nor one after a suit that named none", filer.post(build_filing(
        "T7", subject=["JJ-T1"], elements={"contract_number": "HT-6"}))[0]["result"] == "defects")


def files(filer, other):
    content = b"%PDF-1.7\n" + b"0123456789" * 1000
    put = lambda *a, **k: filer.put(*a, size=len(content), digest=sm3(content), **k)  # noqa: E731
    steps = [put(content[:4000]), put(b""), put(content[6000:], offset=6000),
             put(content[2000:6000], offset=2000), put(content[5000:], offset=5000)]
    check("an upload goes on from wherever it stands, and takes nothing beyond",
          [s[2]["received"] for s in steps] == [4000, 4000, 4000, 6000, len(content)], steps)
    far = [put(content, offset=offset) for offset in (1, len(content), 10 * len(content))]
    fresh = [filer.put(PDF + b"x", offset=offset) for offset in (1, 10 ** 6)]
    check("wherever a piece begins", all(s[0] == 200 for s in far + fresh)
          and [s[2]["received"] for s in fresh] == [0, 0], fresh)
    check("one that goes on beyond the size is refused", filer.put(b"1234", size=3)[0] == 400)
    check("the file is handed out", filer.get(f"/v1/files/{sm3(content)}")[2] == content)
    check("to nobody else", other.get(f"/v1/files/{sm3(content)}")[0] == 404)
    wrong = filer.put(b"%PDF-other", digest=sm3(b"something else"))
    check("with another SM3 all is dropped", (wrong[0], wrong[2]["code"]) == (409, "file_digest"))
    line = ndjson(build_filing("F1"))[:-1]
    filer.post(line)
    check("a line is handed out by its SM3", filer.get(f"/v1/files/{sm3(line)}")[2] == line)
    filer.put(b"plain text")
    result = filer.post(build_filing("F2",
                                     documents=[filing_document("complaint", b"plain text")]))[0]
    check("a format is judged by the content", ("/documents/0/sm3", "file_format", "receipt")
          in codes(result), result)


def small_files(filer, other):
    def post(*texts):
        return filer.ask("POST", "/v1/files", json.dumps({"files": texts}).encode(),
                         "application/json")

    def encoded(*contents):
        return [base64.b64encode(content).decode() for content in contents]

    begun = b"%PDF-1.7\nbegun"
    filer.put(begun[:4], size=len(begun), digest=sm3(begun))
    contents = [begun, begun, bytes(16384), *(b"small %d" % n for n in range(125))]
    answers = [post(*encoded(*contents)) for _ in range(2)]
    check("128 small files go in one request, also a second time",
          all((a[0], a[2]["files"]) == (200, list(map(sm3, contents))) for a in answers), answers)
    check("each is handed out, and only to its filer",
          all(filer.get(f"/v1/files/{sm3(c)}")[2] == c for c in contents[::9] + contents[-1:])
          and other.get(f"/v1/files/{sm3(begun)}")[0] == 404)
    good = encoded(b"never stored")
    refused = [post(*good, bad) for bad in ("", "not Base64", 7, *encoded(bytes(16385)))]
    refused += [post(), post(*good * 129)]
    check("one bad file or too many refuse the whole request",
          all(a[0] == 400 and "16384" in str(a[2]) for a in refused)
          and filer.get(f"/v1/files/{sm3(b'never stored')}")[0] == 404, refused)


def listing(filer, other):
    seen, after = [], ""
    while True:
        page = filer.get(f"/v1/filings?limit=3{after}")[2]
        if not page["filings"]:
            break
        seen += [f["reference"] for f in page["filings"]]
        after = f"&after={page['next']}"
    check("the list has each filing once", len(seen) == len(set(seen)) > 8, seen)
    filer.post(build_filing("N1"))
    page = filer.get(f"/v1/filings?{after[1:]}")[2]
    check("and goes on with what is new", [f["reference"] for f in page["filings"]] == ["N1"])
    check("of the filer alone", not other.get("/v1/filings")[2]["filings"])
    check("an unknown place reads from the beginning",
          len(filer.get("/v1/filings?after=zzz&limit=1000")[2]["filings"]) == len(seen) + 1)


def receipt(chain, filer):
    line = ndjson(build_filing("Q1"))[:-1]
    status = filer.post(line)[0]["status"]
    text = status["receipt"].split("\n")
    check("the receipt names chain, court, filer, reference and line", text[:7] == [
        "guzheng/filing-receipt/v1", "guzheng/demo-gm", "court.sd", COURT, "ccb.sd", "Q1",
        hashlib.new("sm3", line).hexdigest()], text)
    answer = until(lambda: filer.get("/v1/filings/Q1/certificate"), lambda got: got[0] != 409)
    (chain.folder / "receipt.txt").write_text(status["receipt"], encoding="utf-8")
    certificate = chain.folder / "receipt.gzcert"
    filer.connection.request("GET", "/v1/filings/Q1/certificate", headers=signed_headers(
        filer.key, "GET", "/v1/filings/Q1/certificate"))
    certificate.write_bytes(filer.connection.getresponse().read())
    exit_status, report = chain.verify(certificate, chain.folder / "receipt.txt")
    check("anybody verifies it on the chain", answer[0] == 200 and exit_status == 0 and
          (report["entry"]["org"], report["entry"]["id"]) == ("court.sd", text[9]), report)
    check("where it says nothing else", list(report["disclosed"]) == ["file/1"], report)


def rules_of_a_signature(chain, filer):
    """The first rule that fails is told, in the order of the specification."""
    def refused(method="GET", target="/v1/filings", body=b"", kind=None, **changes):
        status, headers, problem = filer.ask(method, target, body, kind, **changes)
        return problem["code"] if status == 401 and headers["WWW-Authenticate"] else status

    now = int(time.time())
    kind = "application/x-ndjson"
    check("no signature", filer.send("GET", "/v1/filings")[2]["code"] == "signature_missing")
    both = {"nonce": "short", "covered": ["@method"]}
    check("form before coverage", refused(**both) == "signature_form")
    check("coverage before key", refused(covered=["@method"], keyid="x+00000000")
          == "signature_coverage")
    check("key before time", refused(keyid="x+00000000", created=now - 900) == "key_unknown")
    check("time before signature", refused(created=now - 900) == "signature_time")
    once = {"nonce": "0123456789abcdefghij"}
    check("a nonce once", [refused(**once), refused(**once)] == [200, "nonce_reused"])
    check("the body last", refused("POST", body=b"{}\n", kind=kind, digest=b"other")
          == "content_digest")
    chain.kill("court")
    expired = FilingClient(chain.court_port, SigningKey(chain.folder / "expired.pem", "expired.sd"))
    with open(chain.place / "platform.yaml", "a", encoding="utf-8") as config:
        config.write(f"  - key: {expired.key.vkey}\n    first_day: 2020-01-01\n"
                     "    last_day: 2020-12-31\n")
    chain.start_platform()
    filer.connection.close()
    check("a nonce once, across restarts", refused(**once) == "nonce_reused")
    told, stale, stranger = (expired.ask("GET", "/v1/filings", **changes)[2] | {"request_id": ""}
                             for changes in ({}, {"created": now - 900}, {"keyid": "x+00000000"}))
    check("only a valid signature learns that its key has expired", stale == stranger
          and (told["code"], told.get("caller_state")) == ("key_unknown", "key_expired"), told)
    check("whoever asks for the rules signs nothing", filer.send("GET", "/v1/policy")[0] == 200)


def limits(filer):
    check("a batch without a line has no results", (filer.post(), filer.check()) == ([], []))
    status, problem = filer.post(*[b"{}"] * 1001)
    check("too many lines are refused whole", (status, problem["code"]) == (413, "too_large"))
    status, _, problem = filer.ask("POST", "/v1/filings", b"{}", "application/json")
    check("another type too", (status, problem["code"]) == (415, "media_type"))


def main():
    with CourtPlatform() as chain:
        chain.start_all()
        filer, other = chain.start_platform(), chain.filing_client(1)
        lines_by_themselves(filer)
        repeats(filer)
        all_defects(filer)
        dry_run(filer)
        suit_twice(filer, other)
        files(filer, other)
        small_files(filer, other)
        receipt(chain, filer)
        limits(filer)
        rules_of_a_signature(chain, filer)
        listing(filer, chain.filing_client(1))
        alarms = chain.complaints("court")
        check("the platform has nothing to complain of", not alarms, alarms[:3])
        check("it stops when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
