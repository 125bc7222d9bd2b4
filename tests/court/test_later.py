#!/usr/bin/python3
"""After the case number: later filings, what clerk and judge make of them, and what they enter
that the case system does not bring."""
import json

from court_client import COURT, PDF, ROOT, Checks, Platform, document, party, sm3, suit
from test_desk import CaseSystem, Desk, until
from test_request import RULING, behave, status

check = Checks()
SLOTS = {"amendment": "amendment_request", "evidence": "evidence_list", "appeal": "appeal_petition",
         "preservation": "preservation_request", "enforcement": "enforcement_request"}
BANK = party("plaintiff", "91379999MA00000016", name="示例银行")
SHOP = party("defendant", "92379999MA00000026", name="恒润五金店")
SURETY = party("defendant", "92379999MA00000034", name="晨露花店")
HEIR = party("defendant", "92379999MA00000042", name="双桥餐饮店")
THINGS = [{"number": 1, "name": "尾号 1234 的账户", "kind": "deposit"},
          {"number": 2, "name": "一辆货车", "kind": "movable", "is_renewal": False}]


def item(number):
    return {"number": number, "name": "还款凭证", "source": "原告", "proves": "还款",
            "sm3": sm3(PDF)}


class Case:
    """A registered suit, as its filer and the desk see it."""

    def __init__(self, filer, desk, reference, *defendants):
        self.filer, self.desk, self.reference, self.count = filer, desk, reference, 0
        filer.post(suit(reference, participants=[BANK, *defendants], evidence=[item(1)]))
        desk.act("clerk", "accept", reference)
        self.number = until(lambda: self.status().get("case_number"))

    def status(self):
        return status(self.filer, self.reference)

    def codes(self, *wanted):
        return [(e["code"], e.get("party")) for e in self.status()["docket"] if e["code"] in wanted]

    def line(self):
        self.count += 1
        return {"reference": f"{self.reference}-M{self.count}", "court": COURT,
                "about": self.reference}

    def ask(self, kind, **members):
        """The status of a later filing, or the codes of its defects."""
        result = self.filer.post({**self.line(), "kind": kind,
                                  "documents": [document(SLOTS[kind], PDF)], **members})[0]
        return result.get("status") or [e["code"] for e in result["errors"]]


def older_rules(chain):
    """The courts keep rules of their own, written before there were later kinds."""
    rules = json.loads((ROOT / "data/court/policy-1.json").read_text(encoding="utf-8"))
    rules["kinds"] = rules["kinds"][:3]
    del rules["labels"]["appeal_petition"]
    (chain.place / "rules").mkdir()
    (chain.place / "rules/1.json").write_text(json.dumps(rules), encoding="utf-8")
    with open(chain.place / "platform.yaml", "a", encoding="utf-8") as config:
        config.write("policies: rules\n")


def before_the_decision(case, ruling):
    rules = case.filer.get("/v1/policy")[2]
    check("older rules get the later kinds with their words",
          set(SLOTS) < {k["kind"] for k in rules["kinds"]} and "appeal_petition" in rules["labels"])
    check("neither appeal nor enforcement without a decision",
          [case.ask("appeal"), case.ask("enforcement", amount="1.00")] == [["too_late"]] * 2)
    check("evidence is numbered on", case.ask("evidence", evidence=[item(1)]) == ["number_twice"])
    added = case.ask("evidence", evidence=[item(2)])
    check("further evidence is checked and on file at once", added["state"] == "accepted"
          and [e["number"] for e in case.status()["evidence"]] == [1, 2]
          and case.status()["docket"][-1]["text"] == added["reference"], case.status())
    check("a preservation names its things, each once",
          [case.ask("preservation", amount="1.00"),
           case.ask("preservation", amount="1.00", things=THINGS[:1] * 2),
           case.ask("preservation", amount="1.00", things=[{**THINGS[0], "is_renewal": "true"}])]
          == [["required"], ["number_twice"], ["type"]])
    amended = case.ask("amendment", amount="400000.00", participants=[BANK, SHOP, HEIR],
                       evidence=[item(3)])
    check("an amendment waits, and changes nothing yet", amended["state"] == "received"
          and len(case.status()["evidence"]) == 2 and not case.codes("joined", "dropped"))
    case.desk.act("judge", "grant", amended["reference"], "--ruling", ruling)
    check("granted, it shifts nobody's place", len(case.status()["evidence"]) == 3
          and case.codes("joined", "dropped") == [("dropped", 3), ("joined", 4)], case.status())


def main():
    with Platform() as chain:
        CaseSystem(chain, 2)
        behave(chain, court_step_s=0)
        older_rules(chain)
        chain.start_all()
        filer, desk = chain.open_court(), Desk(chain)
        ruling = chain.folder / "ruling.pdf"
        ruling.write_bytes(RULING)
        case = Case(filer, desk, "L1", SHOP, SURETY)
        before_the_decision(case, ruling)
        chain.kill("cases")
        check("it stops when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
