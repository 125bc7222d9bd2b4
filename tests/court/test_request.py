#!/usr/bin/env python3
"""What a filer asks of a registered suit: a withdrawal waits for the judge's ruling, whichever of
the two the judge names, and its filer hears of it."""

from support.consortium import Checks
from support.court.court_client import (
    COURT, PDF, CourtPlatform, build_filing, filing_document, filing_party, sm3)
from support.court.court_commands import (
    RULING, CourtCommands, SandboxCaseSystem, configure_case_system, filing_status)
from support.waiting import until

check = Checks()


def registered(filer, desk, reference, number):
    """A suit with its case number."""
    filer.post(build_filing(reference,
                            participants=[filing_party("plaintiff", "91379999MA00000016"),
                                          filing_party("defendant", number)]))
    desk.act("clerk", "accept", reference)
    return until(lambda: (s := filer.get(f"/v1/filings/{reference}")[2]).get("case_number") and s)


def withdrawal(filer, about, number=1):
    line = {"reference": f"{about}-C{number}", "kind": "withdrawal", "court": COURT, "about": about,
            "documents": [filing_document("withdrawal_request", PDF)]}
    return filer.post(line)[0]["status"]


def granted(filer, desk, ruling):
    registered(filer, desk, "W1", "92379999MA00000026")
    asked = withdrawal(filer, "W1")
    check("a withdrawal of a registered suit waits for the ruling",
          (asked["state"], "accept_by" in asked, filing_status(filer, "W1")["state"])
          == ("received", False, "accepted"), asked)
    check("the desk lists it", [s["reference"] for s in desk.act("judge", "list")]
          == ["B1", "W1-C1"])
    check("a clerk decides nothing of it", [desk.act("clerk", *act) for act in (
        ["accept", "W1-C1"], ["supplement", "W1-C1", "--reason", "identity_unclear"],
        ["transfer", "W1-C1", "--to", "鲁9903"], ["grant", "W1-C1", "--ruling", ruling])]
          == [1] * 4)
    check("nor a judge without a ruling", desk.act("judge", "grant", "W1-C1") == 1
          and filing_status(filer, "W1-C1") == asked)
    desk.act("judge", "withdraw", "W1", "--ruling", ruling)
    own, whole = filing_status(filer, "W1-C1"), filing_status(filer, "W1")
    check("the ruling on the suit grants it", (own["state"], whole["state"])
          == ("accepted", "withdrawn") and own["version"] > asked["version"], (own, whole))
    check("both have the ruling", all(s["docket"][-1]["by"] == "judge" and
                                      s["docket"][-1]["files"][0]["sm3"] == sm3(RULING)
                                      for s in (own, whole)), (own, whole))


def refused(filer, desk, ruling):
    registered(filer, desk, "W2", "92379999MA00000034")
    withdrawal(filer, "W2")
    desk.act("judge", "refuse", "W2-C1", "--ruling", ruling)
    own, whole = filing_status(filer, "W2-C1"), filing_status(filer, "W2")
    check("a refused withdrawal leaves the suit where it was", (own["state"], whole["state"])
          == ("refused", "accepted"), (own, whole))
    check("and the suit's docket says so", whole["docket"][-1]["code"] == "notice"
          and "W2-C1" in whole["docket"][-1]["text"], whole["docket"])
    check("it is ruled on once", desk.act("judge", "grant", "W2-C1", "--ruling", ruling) == 1)
    withdrawal(filer, "W2", 2)
    desk.act("judge", "grant", "W2-C2", "--ruling", ruling)
    check("a second one is granted by its own name", [filing_status(filer, r)["state"] for r in
                                                      ("W2-C1", "W2-C2", "W2")]
          == ["refused", "accepted", "withdrawn"])


def notice(chain, filer, desk):
    """This case system gives the number without a paper, so the clerk uploads it."""
    paper = chain.folder / "notice.pdf"
    paper.write_bytes(PDF + b"% notice\n")
    filer.post(build_filing("N1", subject=["JJ-N1"]))
    check("no notice before the number", desk.act("clerk", "notice", "N1", "--file", paper) == 1)
    given = registered(filer, desk, "N2", "92379999MA00000069")
    check("the number comes without a paper", not any(e.get("files") for e in given["docket"]
                                                      if e["code"] == "accepted"), given)
    lacking = [s["reference"] for s in desk.act("clerk", "list", "notice")]
    check("the suit stays in the clerk's list", "N2" in lacking and "N1" not in lacking, lacking)
    check("a judge sends none, nor is there one without the paper",
          [desk.act("judge", "notice", "N2", "--file", paper), desk.act("clerk", "notice", "N2")]
          == [1, 1])
    seen_long_ago = ("clerk", "notice", "N2", "--file", paper, "--version", "1")
    desk.act(*seen_long_ago)
    check("a second clerk who saw the same does not send it again", desk.act(*seen_long_ago) == 1)
    entry = filing_status(filer, "N2")["docket"][-1]
    check("until he has uploaded it, and the filer gets it", entry["code"] == "notice"
          and filer.get(f"/v1/files/{entry['files'][0]['sm3']}")[2] == paper.read_bytes()
          and "N2" not in [s["reference"] for s in desk.act("clerk", "list", "notice")], entry)


def ruled_elsewhere(chain, filer, desk):
    """The judge works in the case system, which tells of his ruling."""
    registered(filer, desk, "W4", "92379999MA0000005X")
    withdrawal(filer, "W4")
    configure_case_system(chain, court_step_s=1)
    ended = until(lambda: (s := filing_status(filer, "W4"))["state"] == "withdrawn" and s)
    check("a ruling that the case system tells of grants it too", ended
          and filing_status(filer, "W4-C1")["state"] == "accepted", filing_status(filer, "W4"))


def before_acceptance(filer):
    filer.post(build_filing("W3", participants=[filing_party("plaintiff", "91379999MA00000016"),
                                                filing_party("defendant", "92379999MA00000042")]))
    check("before acceptance it takes effect at once", withdrawal(filer, "W3")["state"]
          == "accepted" and filing_status(filer, "W3")["state"] == "withdrawn")


def main():
    with CourtPlatform() as chain:
        SandboxCaseSystem(chain, 2)
        configure_case_system(chain, court_step_s=0, fate="withdrawn")
        chain.start_all()
        filer, desk = chain.start_platform(), CourtCommands(chain)
        ruling = chain.folder / "ruling.pdf"
        ruling.write_bytes(RULING)
        filer.post(build_filing("B1", batch="sandbox:life"))
        granted(filer, desk, ruling)
        refused(filer, desk, ruling)
        before_acceptance(filer)
        notice(chain, filer, desk)
        ruled_elsewhere(chain, filer, desk)
        check("outside a sandbox a batch is only a label",
              filing_status(filer, "B1")["state"] == "received")
        chain.kill("cases")
        check("it stops when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
