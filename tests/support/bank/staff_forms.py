"""Request bodies of the bank's forms, answered as a person answers them on the page."""

SERVICES = ("served", "jurisdiction_ruled", "decision_served", "appeal_served", "final_served")


def progress_entry(values):
    """登记进展, for POST suits/ID/days. A service came by post, unless `values` name its way."""
    way = {"served_by": "邮寄"} if values["event"] in SERVICES else {}
    return {"act": "enter", **way, **values}


def repayment(note, on, total, **values):
    """补录还款, for POST loans/ID/events. The contract splits it, unless `values` say otherwise."""
    return {"act": "add", "what": "loan.repayment", "note_no": note, "occurred_at": str(on),
            "total": total, "split": "按合同顺序", **values}


def posted_letter(on, tracking="EA123456789CN"):
    """邮寄, for POST notices/NUMBER/events."""
    return {"act": "post", "on": str(on), "tracking": tracking}


def fee_item(row, **values):
    """A ticked row of 诉讼费, for the items of POST fees/payments or fees/refunds. The row of an
    entered notice has its kind, and proposes its whole amount."""
    notice = {"fee_kind": row["fee_kind"], "sum": row["amount"]} if "fee_kind" in row else {}
    return {"loan": row["suit"]["loan"], "reference": row["suit"]["reference"],
            "amount": row.get("amount", ""), **notice, **values}


def motion_step(motion, name, **values):
    """A step of a motion, for POST suits/ID/motions/MOTION. Approving confirms its warnings."""
    confirmation = {"confirm": True} if name == "approve" else {}
    return {**confirmation, **values, "act": name, "version": motion["version"]}


def settings_change(act, typed):
    """A form of 设置, for POST settings. `typed` is by label; other fields stay as prefilled."""
    values = {one["key"]: typed.get(one["label"], one.get("known", "")) for one in act["fields"]}
    return values | act.get("with", {}) | {"act": act["key"]}
