#!/usr/bin/env python3
"""A corrected rule reaches the suits that an earlier release has stored, without any new record.

That release drafted three loans of 200,000.00 with `--decide balance=记录无误`, although their
books showed 150,000.00. A fourth loan's records agree with its books. All people are invented."""
import tarfile
import tempfile
from datetime import date

from support.alone import OFFICER, PASSWORD, REVIEWER, Alone
from support.consortium import ROOT, Checks
from support.suits import motions
from support.suits.settlements import pdf_text
from support.waiting import until
from support.year.simulation import set_simulated_date

check = Checks()
WAITING, APPROVED, HANDED_IN, ORDINARY = (f"S20261229-000{n}" for n in range(1, 5))
STORED_PORT = 31016


def unpack(bank):
    with tarfile.open(ROOT / "tests/released/b279e1f3/bank.tar.xz") as stored:
        stored.extractall(bank.folder.parent)
    for path in (bank.config, bank.folder / "setup.json"):
        text = path.read_text().replace(str(STORED_PORT), str(bank.port))
        path.write_text(text.replace(f"port: {STORED_PORT - 1}", f"port: {bank.port - 1}"))


def changed_suits(officer):
    rows = officer.must_send("today?duties=all&open=all")["duties"]
    return [one["suit"] for row in rows for one in row.get("loans") or [row]
            if one["code"] == "changed"]


def check_suits(officer, reviewer):
    version = reviewer.must_send(f"suits/{WAITING}")["version"]
    said = reviewer.send(f"suits/{WAITING}/review",
                         {"act": "approve", "version": version, "confirm": True})
    check("a draft that claims repaid principal is not approved", "重新起草" in str(said), said)
    packed = [officer.send(f"suits/{suit}/package", {"file_mb": 20})[0]
              for suit in (APPROVED, ORDINARY)]
    check("nor packed, but an ordinary one is", packed == [409, 200], packed)
    check("a suit that was handed in gets its task",
          until(lambda: changed_suits(officer)) == [HANDED_IN])
    motion = motions.draft(officer, HANDED_IN, "amendment")
    paper = officer.must_send(f"{motions.motion_api_path(motion)}/papers/1")
    text = "".join(pdf_text(paper).split())
    check("its amendment claims the books, and states no payment during the suit",
          "150,000.00" in text and "更正" in text and "归还了" not in text, text)


def main():
    set_simulated_date(date(2026, 12, 30))
    with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
        unpack(bank)
        bank.start()
        check_suits(*(motions.BankStaffClient(bank.port, user, PASSWORD)
                      for user in (OFFICER, REVIEWER)))
    check.finish()


if __name__ == "__main__":
    main()
