"""For sentences.test.js: the records of a loan that could be sued upon as it is, of which each row
makes its own, and what the settings' file says of some of these."""
import json
from datetime import datetime, timedelta

from support.court.mock_court import CHINA
from support.loans.claim_examples import ExampleLoan


def day(ago):
    return f"{datetime.now(CHINA) - timedelta(days=ago):%Y-%m-%d}"


def plain_loan():
    """100,000 yuan for 270 days, due 60 days ago; 30 days ago a little was repaid."""
    signed = {"occurred_at": f"{day(330)}T10:00:00+08:00"}
    terms = {"amount": "100000.00", "rate": "3.6", "term.end": day(60), **signed}
    records = [
        ("loan.contract", {**terms, "term.start": day(330), "penalty_rate": "5.4",
                           "repayment_method": "到期一次还本付息", "day_base": "360",
                           "compound_rule": "计收", "rest_days": "不顺延"}),
        ("loan.drawdown", {**terms, "note_no": "JJ-HB-0"}),
        ("loan.repayment_plan", {"note_no": "JJ-HB-0", "plan_version": "1", "instalment": "1",
                                 "due_date": day(60), "principal": "100000.00",
                                 "interest": "2700.00", **signed}),
        ("loan.repayment", {"note_no": "JJ-HB-0", "principal": "0.00", "interest": "500.00",
                            "penalty": "0.00", "balance": "100000.00",
                            "occurred_at": f"{day(30)}T10:00:00+08:00"})]
    return ExampleLoan(0, [{"event": kind[5:], "source": "core", "kind": kind, "fields": fields}
                           for kind, fields in records])


def prepare(world):
    loan = plain_loan()
    (world.folder / "loan.json").write_text(json.dumps(loan.items), "utf-8")
    other = {"role": "borrower", "kind": "person", "name": "郑海", "phone": "15430000009",
             "address": "山东省云汀市青棠区望海街9号"}
    said = {
        "number": {"defendants": [{**other, "id_number": "379999197403180170"}]},
        "fee": {"costs": [{"name": "案件受理费", "amount": "2300.00", "date": day(5)}]},
        "voucher": {"costs": [{"name": "律师费", "amount": "3000.00", "date": day(5)}]},
        "alone": {"defendants": [{"id_number": loan.who, "sued": False, "why": "下落不明"}]}}
    settings = json.loads(world.settings.read_text("utf-8"))
    settings["matters"] += [{"contract_no": f"HB-{key}", **said[key]} for key in said]
    text = settings["texts"][0]["contract"]
    clause = {"no": "第十条", "text": "争议提交云汀仲裁委员会仲裁"}
    settings["texts"].append({
        "template_id": "ZC", "template_version": "2026.1",
        "contract": {**text, "clauses": {**text["clauses"], "jurisdiction": clause}}})
    world.settings.write_text(json.dumps(settings, ensure_ascii=False), "utf-8")
