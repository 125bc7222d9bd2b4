#!/usr/bin/env python3
"""A bank alone enters the court's notices: fees with their sums, case numbers that are doubted, and
a delivery whose papers find their cases. All people are invented."""
from concurrent.futures import ThreadPoolExecutor
from datetime import date

from support.bank.ledger_bank import ENFORCED, JUDGED, PENDING, LedgerBank, case
from support.bank.staff_forms import fee_item, progress_entry
from support.consortium import Checks, Consortium
from support.documents import court_notices as notices
from support.suits import motions
from support.suits.settlements import pdf_text
from support.waiting import settle
from support.year.simulation import set_simulated_date

check = Checks()
FILED = PENDING | {"起诉日": "2026-12-01", "立案日": "", "案号": ""}
FEE = {"fee_kind": "一审受理费", "sum": "2300"}
QUESTION = "另行缴费的理由"


def number(n, kind="民初"):
    return f"（2026）鲁9902{kind}{n}号"


def send(bank, suit, event, proof=None, **values):
    files = {"proof": proof} if proof else {}
    return bank.officer.send(f"suits/{suit}/days", progress_entry({
        "event": event, "suit": suit, "on": "2026-12-28", "reason": "法院通知",
        **values}), **files)


def enter(bank, suit, event, **values):
    status, said = send(bank, suit, event, **values)
    assert status == 200, said


def refusal(bank, suit, event, **values):
    return send(bank, suit, event, **values)[1].get("detail", "")


def fee_rows(bank, suit, name="due"):
    settle()
    return [row for row in bank.officer.must_send("fees")[name] if row["suit"]["reference"] == suit]


def pay(bank, *rows, on="2026-12-29", **stated):
    """Returns the indexes of the refused rows."""
    items = [fee_item(row, **stated) for row in rows]
    said = bank.officer.must_send("fees/payments", {"on": on, "voucher": "记-7", "items": items})
    return [one["item"] for one in said["refused"]]


def fields(bank, suit, event):
    [act] = [act for act in bank.officer.must_send(f"suits/{suit}/days")["acts"]
             if act["key"] == event]
    return {field["key"]: field for field in act["fields"]}


def fee_tasks(bank, suit):
    settle()
    rows = bank.officer.must_send("today?duties=all&rows=1000&open=all&loans=1000")["duties"]
    return [row for row in rows if row["code"] == "fee" and suit in str(row)]


def timeline(bank, suit):
    return [row["what"] for row in bank.officer.must_send(f"suits/{suit}/timeline")["rows"]]


def check_fees(bank, suit):
    offers = fields(bank, suit, "fee_due")["sum"].get("offers")
    check("the full and the halved fee are offered", offers == [
        {"name": "全额", "value": "2300.00"}, {"name": "减半", "value": "1150.00"}], offers)
    needs = [fields(bank, suit, event)[key].get("needed_when") for event, key in (
        ("fee_due", "fee_kind"), ("fee_due", "sum"), ("fee_paid", "sum"), ("refunded", "sum"))]
    check("the forms say when they demand an optional field", needs == [
        {"key": "sum", "is": []}, None, {"key": "fee_kind", "is": []},
        {"key": "rest", "is": ["尚有余款待退"]}], needs)
    enter(bank, suit, "fee_due", fee_kind="一审受理费", sum="2,138", payment_code="37000001")
    enter(bank, suit, "fee_due", fee_kind="保全费", sum="520", until="2026-12-31")
    rows = fee_rows(bank, suit)
    listed = [(row["fee_kind"], row["amount"], row["payment_code"], row["on"]) for row in rows]
    check("each fee is listed with its sum, code and day", listed == [
        ("一审受理费", "2138.00", "37000001", "2027-01-04"),
        ("保全费", "520.00", "", "2026-12-31")], listed)
    tasks = fee_tasks(bank, suit)
    check("the task has their total", "2658.00" in str(tasks), tasks)
    check("so has the list of cases", bank.listed(suit).get("fee_to_pay") == "2658.00")
    check("a payment cannot precede the notice", pay(bank, rows[1], on="2026-12-25") == [0])
    check("a notice's payment needs its kind and its sum",
          pay(bank, rows[1], fee_kind="", sum="") == pay(bank, rows[1], sum="") == [0])
    check("a row is paid, and only once", pay(bank, rows[1], rows[1]) == [1])
    check("a short payment is taken", pay(bank, rows[0], sum="2000") == [])
    enter(bank, suit, "hearing", on="2026-12-30", until="2027-02-01")
    [rest] = fee_rows(bank, suit)
    check("its rest stays due, although a summons has come",
          (rest["amount"], rest["on"]) == ("138.00", "2027-01-04") and fee_tasks(bank, suit), rest)
    check("the officer's form has that rest",
          fields(bank, suit, "fee_paid")["sum"].get("known") == "138.00")
    check("the outdated row is refused", pay(bank, rows[0], rest, on="2026-12-30") == [0])
    check("the whole sum ends the task, and nothing waits for the court",
          not fee_rows(bank, suit) + fee_rows(bank, suit, "sent") + fee_tasks(bank, suit))
    total = bank.reviewer.must_send("reports/recoveries?from=2026-01-01")["total"]
    check("the report has both fees",
          (total["fees"], total["other_fees"]) == ("2138.00", "520.00"), total)
    enter(bank, suit, "withdrawn", on="2026-12-30")
    refunds = [row.get("amount") for row in fee_rows(bank, suit, "refunds")]
    check("a withdrawal refunds what exceeds the halved fee", refunds == ["988.00"], refunds)


def check_unknown_sum(bank, suit):
    enter(bank, suit, "fee_due", payment_code="37000002")
    [row] = fee_rows(bank, suit)
    check("an unknown sum stays unknown", "amount" not in row and row["payment_code"] == "37000002",
          row)
    check("also in the list of cases", "fee_to_pay" not in bank.listed(suit))
    pay(bank, row)
    check("its payment waits for the receipt", len(fee_rows(bank, suit, "sent")) == 1)
    enter(bank, suit, "fee_paid", on="2026-12-30")
    rows = timeline(bank, suit)
    check("the timeline has the payment once",
          rows.count("已缴纳诉讼费") == rows.count("收到法院收据") == 1, rows)


def check_notice_after_payment(bank, suit):
    enter(bank, suit, "fee_paid", on="2026-12-25", **FEE)
    said = refusal(bank, suit, "fee_due", **FEE)
    check("a notice that is dated after its payment is refused", "2026-12-25" in said, said)
    enter(bank, suit, "fee_due", on="2026-12-24", payment_code="37000003", **FEE)
    said = [refusal(bank, suit, "fee_due", on="2026-12-23", **FEE),
            refusal(bank, suit, "fee_due", payment_code="37000003", **FEE)]
    check("a paid notice is known under another day", all("已缴" in one for one in said), said)
    check("so nothing is due again", not fee_rows(bank, suit))
    enter(bank, suit, "fee_due", payment_code="37000004", **FEE)
    rows = fee_rows(bank, suit)
    check("but the court may ask for as much again", [row["amount"] for row in rows] == ["2300.00"])
    with ThreadPoolExecutor() as pool:
        refused = list(pool.map(lambda _: pay(bank, rows[0]), range(4)))
    check("of four payments at one time, one is stored", refused.count([]) == 1, refused)
    enter(bank, suit, "decided", on="2026-12-30")
    asked = bank.officer.must_send(f"suits/{suit}/judged")["debt"]["asked"]
    check("the claim has the fees of both notices", asked["fee"] == "4600.00", asked)


def check_doubtful_notices(bank, suit):
    said = refusal(bank, suit, "fee_due", **FEE | {"sum": "100000"})
    check("the claim is not taken for its fee", "起诉金额" in said, said)
    said = refusal(bank, suit, "fee_due", payment_code="3.7E+19")
    check("nor a code that Excel has rounded", "科学计数法" in said, said)
    enter(bank, suit, "fee_due", on="2026-12-26", fee_kind="保全费", sum="520")
    enter(bank, suit, "fee_due", on="2026-12-27", fee_kind="一审受理费")
    said = [refusal(bank, suit, "fee_due", **FEE),
            refusal(bank, suit, "fee_due", fee_kind="保全费")]
    check("one fee is not listed both with and without its sum",
          all("未缴清" in one for one in said) and len(fee_rows(bank, suit)) == 2, said)


def check_notice_without_kind(bank, suit, reverse):
    enter(bank, suit, "fee_due", on="2026-12-21")
    said = refusal(bank, suit, "fee_due", **FEE)
    check("a notice without a kind may be any fee, so staff are asked",
          QUESTION in said and "2026-12-21" in said and len(fee_rows(bank, suit)) == 1, said)
    pay(bank, fee_rows(bank, suit)[0], on="2026-12-22")
    said = [refusal(bank, suit, "fee_due", on="2026-12-27", **FEE),
            refusal(bank, suit, "fee_due", on="2026-12-26")]
    check("also after its payment",
          all(QUESTION in one for one in said) and not fee_rows(bank, suit), said)
    enter(bank, suit, "fee_due", fee_kind="公告费", sum="300", fee_reason="公告送达另行收费")
    check("a second fee is taken with its reason", "公告送达另行收费" in str(
        bank.officer.must_send(f"suits/{suit}/timeline")))

    enter(bank, reverse, "fee_due", on="2026-12-21", **FEE)
    said = refusal(bank, reverse, "fee_due", on="2026-12-22")
    check("the order of the two entries does not matter", QUESTION in said, said)
    enter(bank, reverse, "fee_paid", on="2026-12-24", **FEE)
    said = [refusal(bank, reverse, "fee_due", **FEE),
            refusal(bank, reverse, "fee_due", on="2026-12-23", **FEE | {"sum": "1150"})]
    check("a paid fee is not listed again unasked, with its sum or from before its payment",
          all(QUESTION in one for one in said), said)
    said = refusal(bank, reverse, "fee_due", on="2026-12-29", **FEE | {"sum": "180"})
    check("a later notice with another sum is a supplement", not said, said)


def check_payments_at_one_time(bank, suit):
    """Each way gives another day, so that the entries are not equal."""
    for kind in ("一审受理费", "上诉费", "保全费", "公告费"):
        fee = {"fee_kind": kind, "sum": "520"}
        enter(bank, suit, "fee_due", on="2026-12-21", **fee)
        [row] = fee_rows(bank, suit)
        with ThreadPoolExecutor() as pool:
            sheet = pool.submit(pay, bank, row, **fee)
            forms = [pool.submit(refusal, bank, suit, "fee_paid", on=f"2026-12-2{n}", **fee,
                                 if_new=n == 2) for n in (2, 3, 4)]
        refused = [one.result() for one in (sheet, *forms)]
        check(f"the list, the table and the form store one payment of {kind}",
              sum(not one for one in refused) == 1, refused)


def check_case_of_two_loans(bank, first, second):
    check("no fee is offered for a part of a case's claim",
          "offers" not in fields(bank, first, "fee_due")["sum"])
    enter(bank, first, "fee_due", **FEE)
    said = [refusal(bank, second, "fee_due", on="2026-12-29", **FEE)]
    pay(bank, *fee_rows(bank, first))
    said.append(refusal(bank, second, "fee_due", **FEE))
    check("a case's fee is entered for only one of its loans",
          all("另一笔贷款" in one for one in said), said)
    check("another kind of fee may stand on the other",
          not refusal(bank, second, "fee_due", fee_kind="保全费", sum="520"))


def check_numbers(bank, tang, again, shao, wu, far, enforced):
    def ask(suit, typed, proof=None, event="accepted", reason=""):
        status, said = send(bank, suit, event, proof, case_no=typed, number_reason=reason)
        return "" if status == 200 else said["detail"]

    paper = notices.acceptance_notice(number(810), ["唐雨"])
    said = ask(tang, "810")
    check("an incomplete number is questioned", "不完整" in said and "案号无误的理由" in said, said)
    said = ask(tang, number(801), paper)
    check("a proof with another number is questioned",
          number(810) in said and "案号无误的理由" in said, said)
    check("another spelling is not", ask(tang, "(2026)鲁9902民初第810号", paper) == "")
    said = ask(shao, number(810), paper)
    check("another debtor's number is named at once", "唐雨" in said and "AJ-3" in said, said)
    check("his other loan may be the same case", ask(again, number(810), notices.scan()) == "")
    check("another court may have the number", ask(far, number(810)) == "")
    check("a reason is accepted", ask(shao, number(810), reason="法院合并审理") == "")
    check("and kept", "法院合并审理" in str(bank.officer.must_send(f"suits/{shao}/timeline")))
    check("a request without the reason's member is asked too",
          "案号无误的理由" in refusal(bank, wu, "accepted", case_no=number(810)))
    said = [*(ask(wu, typed) for typed in (number(14, "执"), number(14, "财保"), number("101-105"),
                                           "（2062）鲁9902民初17号")),
            *(ask(enforced[0], number(14, kind), event="enforcement_numbered")
              for kind in ("民初", "民终", "执保"))]
    check("another procedure's number, a range and a year to come are questioned",
          all("案号无误的理由" in one for one in said), said)
    said = [ask(suit, number(15, "执"), event="enforcement_numbered") for suit in enforced[:2]]
    check("an enforcement's number is checked too", not said[0] and "石青禾" in said[1], said)
    with ThreadPoolExecutor() as pool:
        said = list(pool.map(
            lambda suit: ask(suit, number(16, "执"), event="enforcement_numbered"), enforced[1:]))
    check("of two requests at one time, one is refused", said.count("") == 1, said)


def check_transfer(bank, numbered, unnumbered, in_jinan, reversed_news):
    other, far = "澜屿县人民法院", "（2026）鲁9921民初7{}号".format

    def paper(title, n):
        return notices.notice(title, far(n), notices.cause(["石青禾"]), court=other)

    def place(suit):
        row = bank.listed(suit)
        return row["court"], row["case_number"]

    said = [refusal(bank, numbered, "accepted", case_no=far(1)),
            refusal(bank, unnumbered, "accepted", case_no=far(2), proof=paper("受理案件通知书", 2)),
            refusal(bank, in_jinan, "accepted", case_no="（2026）鲁0112民初73号")]
    check("an earlier number, a notice and a known code each tell of another court",
          all("受移送法院" in one for one in said)
          and other in said[1] and "历城区" in said[2], said)
    check("its own code does not",
          not refusal(bank, in_jinan, "accepted", case_no="（2026）鲁0102民初73号"))
    enter(bank, unnumbered, "accepted", case_no=far(2))
    judgment = paper("民事判决书", 2)
    said = [refusal(bank, unnumbered, "hearing", until="2027-02-01", proof=paper("传票", 2)),
            refusal(bank, unnumbered, "decided", proof=judgment, paper_reason="已移送"),
            refusal(bank, numbered, "decided", proof=paper("民事判决书", 1))]
    check("that court's summons and judgment ask for the transfer",
          all("受移送法院" in one and other in one for one in said), said)
    said = [refusal(bank, numbered, "accepted", court=other),
            refusal(bank, numbered, "accepted", court="澜屿", case_no=far(1)),
            refusal(bank, numbered, "accepted", court="白鹭县人民法院", case_no=far(1),
                    proof=paper("受理案件通知书", 1))]
    check("a transfer needs a number, and a whole name that is the notice's",
          "案号" in said[0] and "全称" in said[1] and other in said[2], said)
    enter(bank, unnumbered, "accepted", case_no=far(2), court=other)
    check("the judgment is then taken", not refusal(bank, unnumbered, "decided", proof=judgment))
    entered = bank.officer.must_send(f"suits/{unnumbered}/days")["entered"]
    check("the list and the page name the new court, and the filing keeps the first",
          place(unnumbered) == (other, far(2))
          and bank.officer.must_send(f"suits/{unnumbered}")["court"] == other
          and [notices.COURT in str(one) for one in entered if one["title"] == "已在窗口起诉"]
          == [True], (place(unnumbered), entered))

    enter(bank, reversed_news, "accepted", case_no=far(4), court=other)
    enter(bank, reversed_news, "accepted", case_no=number(74), on="2026-12-10")
    check("late news from the first court changes nothing", place(reversed_news) == (other, far(4)))
    row = case(22, FILED, 法院=other, 起诉日="2026-11-30")
    [item] = bank.upload([row]).preview()["items"]
    check("a ledger with the new court differs only in its day",
          [one["label"] for one in item["changes"]] == ["起诉日"], item)
    bank.import_cases(row)
    entered = bank.officer.must_send(f"suits/{reversed_news}/days")["entered"]
    check("and leaves the filing's court",
          not any(other in str(one) for one in entered if one["title"] == "已在窗口起诉"), entered)
    [item] = bank.upload([case(19, PENDING, 案号=far(1))]).preview()["items"]
    check("a ledger that changes only the number is asked", "移送" in str(item["notices"]), item)


def check_enforcement_after_transfer(bank, suit):
    other, there = "澜屿县人民法院", "（2024）鲁9921民初75号"
    enter(bank, suit, "accepted", on="2024-03-01", case_no=there, court=other)
    motion = motions.draft(bank.officer, suit, "enforcement")
    paper = bank.officer.must_send(f"{motions.motion_api_path(motion)}/papers/1")
    text = "".join(pdf_text(paper).split())
    check("the application names the court that has decided, and goes to it",
          f"此致{other}" in text and text.count(other) > 1 and there in text
          and notices.COURT not in text, text)


def check_merged_proofs(bank, suit):
    """The suit's own paper comes first, so only the second one is wrong."""
    own = bank.listed(suit)["case_number"]
    for event, title, values in [("accepted", "受理案件通知书", {"number_reason": "法院告知"}),
                                 ("hearing", "传票", {"until": "2027-02-01"}),
                                 ("decided", "民事判决书", {})]:
        papers = [notices.notice(title, one, notices.cause(["石青禾"]))
                  for one in (own, number(811))]
        if event == "accepted":
            values["case_no"] = own
        said = refusal(bank, suit, event, proof=notices.merged(*papers), **values)
        check(f"a merged proof of {event} must be split", number(811) in said and "拆分" in said,
              said)
        said = refusal(bank, suit, event, proof=papers[0], **values)
        check("its first paper alone is taken", not said, said)


def check_delivery(bank):
    def match(event, cases, *papers):
        files = {f"paper/{n}": (None, paper) for n, paper in enumerate(papers, 1)}
        body = {"event": event, "cases": cases, "other_borrowers": ["甘霖"]}
        return bank.officer.call("POST", "delivered-papers", body, files)

    def outcomes(*request):
        return [(one["outcome"], *one["cases"]) for one in match(*request)[1]["papers"]]

    cases = [{"defendants": ["邵峰"], "case_no": number(811)}, {"defendants": ["唐雨"]}]
    delivery = notices.first_delivery("〔2026〕鲁9902 民初 900号", ["唐雨"]).values()
    found = match("accepted", cases, *delivery)[1]["papers"]
    check("one paper of a delivery is used, and proposes its number",
          [(one["cases"], one["case_no"]) for one in found if one["outcome"] != "unused"]
          == [([1], number(900))], found)
    found = outcomes("accepted", cases, notices.acceptance_notice(number(901), ["唐雨晴"]),
                     notices.scan(), b"%PDF-1.4 broken", b"text")
    check("a longer name, a scan and damaged files find no case",
          found == [("undecided",), ("undecided",), ("faulty",), ("faulty",)], found)
    both = notices.merged(notices.acceptance_notice(number(810), ["吴桐"]),
                          notices.acceptance_notice(number(812), ["唐雨"]))
    found = match("accepted", [*cases, {"defendants": ["甘霖"]}], both,
                  notices.acceptance_notice(number("810-812"), ["唐雨等"]),
                  notices.acceptance_notice(number(813), ["甘霖"]))[1]["papers"]
    check("a merged file finds no case, and a range and an unticked namesake are questioned",
          [(one["outcome"], one["cases"], one["why"][:5]) for one in found]
          == [("faulty", [], "文件中还有"), ("undecided", [1], "含多个案号"),
              ("undecided", [2], "未勾选的案")] and not found[1]["is_number_proposed"], found)
    for event, paper in [("fee_due", notices.fee_notice(number(811), ["邵峰"])),
                         ("hearing", notices.summons(number(811))),
                         ("effective", notices.certificate_of_effect(number(811))),
                         ("enforcement_numbered",
                          notices.enforcement_notice(number(3, "执"), ["邵峰"], number(811)))]:
        found = outcomes(event, cases, paper, *notices.leaflets().values())
        check(f"the paper for {event} finds its case",
              found == [("matched", 0)] + [("unused",)] * 5, found)
    refused = [match("accepted", cases, *[b"x"] * 21)[0], match("accepted", cases * 101, b"x")[0],
               match("none", cases, b"x")[0], match("accepted", [{"defendants": [1]}], b"x")[0]]
    check("the limits are kept", refused == [400] * 4, refused)


def main():
    set_simulated_date(date(2026, 12, 30))
    with Consortium() as chain:
        bank = LedgerBank(chain)
        names = ["唐雨", "唐雨", "邵峰", "吴桐"]
        suits = bank.import_cases(
            case(1, PENDING, 起诉金额="100000"), case(2, PENDING),
            *(case(n, FILED, 借款人=name) for n, name in enumerate(names, 3)),
            case(7, FILED, 借款人="李娜", 法院="澜屿县人民法院"), case(8, ENFORCED),
            case(9, ENFORCED, 借款人="周岚"), case(10, ENFORCED, 借款人="何川"),
            *(case(n, PENDING, 起诉金额="100000") for n in (11, 12, 13)),
            case(14, PENDING, 案号="(2024)鲁9902民初13号", 起诉金额="50000"),
            *(case(n, PENDING) for n in (15, 16, 17, 18, 19)), case(20, FILED),
            case(21, FILED, 法院="历下区法院"), case(22, FILED),
            case(23, JUDGED, 履行期限届满日="2025-01-02"))
        check_fees(bank, suits[0])
        check_unknown_sum(bank, suits[1])
        check_numbers(bank, *suits[2:7], suits[7:10])
        check_notice_after_payment(bank, suits[10])
        check_doubtful_notices(bank, suits[11])
        check_case_of_two_loans(bank, *suits[12:14])
        check_notice_without_kind(bank, *suits[14:16])
        check_payments_at_one_time(bank, suits[16])
        check_merged_proofs(bank, suits[17])
        check_transfer(bank, *suits[18:22])
        check_enforcement_after_transfer(bank, suits[22])
        check_delivery(bank)
    check.finish()


if __name__ == "__main__":
    main()
