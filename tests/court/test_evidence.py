#!/usr/bin/env python3
"""The gate: certificates and files of a bank's records, checked against the court's own copy of the
chain, also while the bank is away; the report that both sides read."""
from support.consortium import Checks
from support.court.court_client import (
    PDF, CourtPlatform, build_filing, evidence_item, record_contract)
from support.waiting import until

check = Checks()


def results(filer, reference, *items):
    answer = filer.post(build_filing(reference, evidence=list(items)))[0]
    return answer, [e["result"] for e in answer["status"]["evidence"]]


def at_the_gate(filer, certificate, original):
    altered = original[:-1] + b" "
    broken = certificate.replace(b'"entry":"ey', b'"entry":"eZ', 1)
    broken = broken if broken != certificate else certificate[:-20] + b"}"
    for content in (certificate, original, altered, broken):
        filer.put(content)
    answer, found = results(filer, "E1", evidence_item(1, original, certificate),
                            evidence_item(2, altered, certificate),
                            evidence_item(3, PDF, certificate),
                            evidence_item(4, PDF), evidence_item(5, original, broken))
    check("each item has its own result",
          found == ["matches", "differs", "differs", "uncertified", "invalid"], answer)
    check("those that do not verify hinder the acceptance alone", answer["result"] == "received" and
          [e["pointer"] for e in answer["errors"] if e["code"] == "evidence"] ==
          ["/evidence/1", "/evidence/2", "/evidence/4"], answer.get("errors"))
    verified = answer["status"]["docket"][-1]
    report = filer.get(f"/v1/files/{verified['files'][0]['sm3']}")[2].decode()
    check("the report is a paper of the case", verified["code"] == "verified" and
          all(word in report
              for word in ("一致", "第十八条", "核验不能证明的事项", "不构成法官的认定")),
          report)


def while_the_bank_is_away(chain, filer, certificate, original):
    chain.kill("bank")
    answer, found = results(filer, "E2", evidence_item(1, original, certificate))
    check("evidence is checked while the bank is away", found == ["matches"], answer)
    check("a filing is received, its receipt waits for the log",
          filer.get("/v1/filings/E2/certificate")[0] == 409)
    chain.start("bank")
    status = until(lambda: filer.get("/v1/filings/E2/certificate")[0], lambda code: code != 409)
    check("and is on the chain once the bank is back", status == 200)


def while_the_copy_lags(chain, filer):
    """Two courts cosign a record; the third, whose copy the gate asks, comes back later."""
    chain.kill("court-high")
    known = {p.name for p in chain.certificates().glob("*.gzcert")}
    folder, _ = chain.batch(part=2, loans=1)
    chain.submit(folder)
    certificates = chain.certificates()
    original = next(p for p in (certificates / "files").rglob("*.pdf")
                    if f"{p.parent.name}.gzcert" not in known)
    certificate = (certificates / f"{original.parent.name}.gzcert").read_bytes()
    filer.put(certificate)
    filer.put(original.read_bytes())
    answer, found = results(filer, "E3", evidence_item(1, original.read_bytes(), certificate))
    check("evidence beyond the court's copy waits", found == ["pending"], answer)
    chain.start("court-high")
    status = until(lambda: filer.get("/v1/filings/E3")[2],
                   lambda filing: filing["evidence"][0]["result"] != "pending")
    reports = [e for e in status["docket"] if e["code"] == "verified"]
    check("and is checked once the copy reaches it, with a report of its own",
          status["evidence"][0]["result"] == "matches" and len(reports) == 2
          and reports[0]["files"] != reports[1]["files"], status)


def main():
    with CourtPlatform() as chain:
        chain.start_all()
        filer = chain.start_platform()
        certificate, original = record_contract(chain)
        at_the_gate(filer, certificate, original)
        while_the_bank_is_away(chain, filer, certificate, original)
        while_the_copy_lags(chain, filer)
        check("it stops when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
