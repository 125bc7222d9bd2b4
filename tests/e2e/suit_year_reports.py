"""The reports and the sheet of fees that test_suit_year.py expects, computed from the script's own
account of each loan."""
from collections import Counter, defaultdict
from statistics import median_high
from urllib.parse import urlencode

from suit_facts import COURTS
from suit_year_checks import unequal
from suit_year_loan import fen_of, half_fee, yuan

COUNTS = ["suits", "unpriced", "unrated", "unknown_cash", "supplemented", "decided"]
SUMS = ["claimed", "tried", "awarded", "recovered", "recovered_before", "priced_recovered",
        "rate_base", "owed", "provisional", "fees", "costs"]
STAGES = {"accept_days": ("filed", "accepted"), "trial_days": ("accepted", "decided"),
          "force_days": ("decided", "effective"), "collect_days": ("effective", "settled")}
EVENT_FIGURES = ["receipts", "cash", "principal", "interest", "costs", "excess", "unsplit", "filed",
                 "claimed", "decided", "awarded", "fees", "undated_fees"]
FAILED = {"returned", "refused", "withdrawn", "deemed_withdrawn", "dismissed"}
PERIOD = {"from": "2000-01-01"}


def days_of(loan, suit):
    days = {e["event"]: e["on"] for e in loan.account if e.get("suit") == suit.reference}
    if "effective" in days:
        days.setdefault("decided", days["effective"])  # a settlement takes effect at once
        if loan.is_paid:
            days["settled"] = loan.debt.day
    return days


def filed_suits(loan):
    return [suit for suit in loan.suits if suit.state]


def figures_of(loan, suit, today):
    """Only the figures behind which this suit stands. No debtor pays between two suits."""
    days, is_last = days_of(loan, suit), suit is loan.suit
    figures = {"suits": 1, "claimed": suit.claim.total, "fees": suit.fee * suit.is_fee_paid,
               "supplemented": "supplement_due" in days, "decided": "decided" in days,
               "recovered": loan.came_in * is_last, "priced_recovered": loan.came_in * is_last,
               "rate_base": suit.claim.total * (suit is filed_suits(loan)[-1]),
               "awarded": suit.awarded,
               "tried": suit.awarded and suit.claim.total,
               "owed": is_last and loan.debt and loan.debt.total(today)}
    return ({name: value for name, value in figures.items() if value}
            | {name: (days[end] - days[start]).days for name, (start, end) in STAGES.items()
               if end in days})


def add_up(suits):
    def values(name):
        return [figures[name] for figures in suits.values() if name in figures]

    return ({name: sum(values(name)) for name in COUNTS}
            | {name: yuan(sum(values(name))) for name in SUMS}
            | {name: median_high(values(name)) for name in STAGES if values(name)})


def compare_reports(reader, loans, today, *, with_suits=False):
    """with_suits: also opens every figure of every line."""
    groups = defaultdict(dict)
    for loan in loans:
        for suit in filed_suits(loan):
            branch = loan.loan.sub_branch
            for group in [("", ""), ("month", f"{days_of(loan, suit)['filed']:%Y-%m}"),
                          ("branch", branch), ("officer", "行员yu"), ("court", COURTS[branch])]:
                groups[group][suit.reference] = figures_of(loan, suit, today)
    report = reader.ask(f"reports?{urlencode(PERIOD)}")
    lines = {(by, line["name"]): line for by in ("month", "branch", "officer", "court")
             for line in report[by]} | {("", ""): {"key": "", "figures": report["total"]}}
    # The script does not count the debt under a judgment that the bank appeals against.
    unknown = {"owed": None} if any(loan.suits and loan.suit.awarded and not loan.debt
                                    for loan in loans) else {}
    unknown["refunds"] = None  # compare_fees has them
    found = [("no line", group) for group in groups.keys() - lines.keys()]
    for group, line in lines.items():
        found += unequal(**{str(group): (add_up(groups[group]) | unknown,
                                         line["figures"] | unknown)})
        for figure in [*COUNTS, *SUMS, *STAGES] if with_suits else []:
            query = {**PERIOD, "by": group[0], "key": line["key"], "figure": figure, "rows": "all"}
            rows = reader.ask(f"reports/suits?{urlencode(query)}")["rows"]
            found += unequal(**{f"{group} {figure}": (
                sorted(suit for suit, figures in groups[group].items() if figure in figures),
                sorted(row["suit"]["reference"] for row in rows))})
    return found


def events_of(loan):
    """(day, figures) of all that the recovery report counts."""
    for day, parts in loan.receipts:
        yield day, {"receipts": 1, "cash": parts.total(), **parts}
    for suit in filed_suits(loan):
        days = days_of(loan, suit)
        yield days["filed"], {"filed": 1, "claimed": suit.claim.total}
        if "decided" in days:
            yield days["decided"], {"decided": 1, "awarded": suit.awarded}
        if suit.is_fee_paid:
            yield days["fee_paid"], {"fees": suit.fee}


def numbers_of(figures, names):
    return {name: fen_of(value) if isinstance(value, str) else value
            for name, value in figures.items() if name in names}


def compare_recoveries(reader, loans, today, *, with_events=False):
    """with_events: also opens the receipts of every line."""
    own, days = defaultdict(Counter), defaultdict(list)
    for loan in loans:
        for day, figures in events_of(loan):
            groups = [("total", ""), ("month", f"{day:%Y-%m}"), ("branch", loan.loan.sub_branch),
                      ("officer", "行员yu"), *[("year_so_far", "")] * (day.year == today.year),
                      *[("month_so_far", "")] * (day >= today.replace(day=1))]
            for group in groups:
                own[group] += figures
                days[group] += [(str(day), yuan(figures["cash"]))] if "cash" in figures else []
    report = reader.ask(f"reports/recoveries?{urlencode(PERIOD)}")
    lines = {(by, line["name"]): line for by in ("month", "branch", "officer")
             for line in report[by]}
    sums = {group: line["figures"] for group, line in lines.items()} | {
        (name, ""): report[name] for name in ("total", "month_so_far", "year_so_far")}
    sued = [loan for loan in loans if filed_suits(loan)]
    found = unequal(
        **{str(group): (dict(own[group]), numbers_of(sums.get(group, {}), EVENT_FIGURES))
           for group in own.keys() | sums.keys()},
        stock=(sum(filed_suits(loan)[-1].state not in FAILED and not (loan.debt and loan.is_paid)
                   for loan in sued),
               report["total"].get("open", 0),
               sum(line["figures"]["open"] for line in report["stage"])),
        rate=(sum(filed_suits(loan)[-1].claim.total for loan in sued),
              *(fen_of(figures.get("rate_base", "0")) for figures in
                [report["total"], *(line["figures"] for line in report["month"][-1:])])))
    for group, line in lines.items() if with_events else []:
        query = {**PERIOD, "by": group[0], "key": line["key"], "rows": "all"}
        rows = reader.ask(f"reports/recoveries/events?{urlencode(query)}")["rows"]
        found += unequal(**{f"{group} receipts": (
            sorted(days[group]), sorted((row["on"], row["figures"]["cash"]) for row in rows))})
    return found


def refund_of(suit):
    """A withdrawal costs half the fee of the claim as it was last amended, rounded once."""
    kept = {"dismissed": 0, "withdrawn": half_fee(suit.claim.total)}
    return suit.fee - kept.get(suit.state, suit.halved_fee)


def compare_fees(reader, deadlines, today):
    """deadlines: {loan: its rows}, counted from the script's events."""
    own = {"due": set(), "sent": set(), "refunds": set()}
    to_come = 0
    for loan, rows in deadlines.items():
        for suit, row in ((s, r) for s in loan.suits for r in rows if r["suit"] == s.reference):
            listed = (suit.reference, row["last"], (row["last"] or "") < str(today))
            if row["code"] == "fee":
                own["due"].add((*listed, yuan(suit.fee)))
            if row["code"] == "refund" and row["from"] <= str(today):
                own["refunds"].add((*listed, yuan(refund_of(suit))))
                to_come += refund_of(suit)
    sheet = reader.ask("fees")
    tasks = {(duty["suit"], duty.get("amount")) for duty in reader.todo_items()
             if duty["code"] == "refund" and duty["is_waiting"]}
    return unequal(
        tasks=({(suit, fen) for suit, _, is_late, fen in own["refunds"] if not is_late}, tasks),
        report=(yuan(to_come), reader.ask(f"reports?{urlencode(PERIOD)}")["total"]["refunds"]),
        **{name: (rows, {(row["suit"]["reference"], row["on"], row["is_late"], row.get("amount"))
                         for row in sheet[name]}) for name, rows in own.items()})
