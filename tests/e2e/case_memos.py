"""Memos, earlier totals and the write-off: from a sheet, entered singly, and who never sees a memo.
test_case_import.py runs these checks."""
import io
import json
import zipfile
from urllib.parse import unquote

from support.suits.settlements import pdf_text
from support.waiting import settle

SECRET = "内部意见KEEPOUT7"
LONG = f"2023年上门两次\n{SECRET}？？ <b>已搬家</b>；" + "再联系，" * 100
COLUMNS = [
    {"起诉金额": "20万", "此前已收回": "50000", "核销日": "2025.12.31", "备注": LONG},
    {"起诉金额": "100000", "此前已收回": "不详", "核销日": "", "备注": ""},
    {"起诉金额": "", "此前已收回": "无", "核销日": "", "备注": "无"}]


def note_secret(life):
    """Call this before the suit is drafted, so that every paper and delivery could have it."""
    records = life.chain.databases["bank"].sql("SELECT count(*) FROM record")
    life.officer.ask(f"suits/{life.handle}/memos", {"act": "add", "text": SECRET})
    assert life.chain.databases["bank"].sql("SELECT count(*) FROM record") == records


def text_of(answer):
    if not isinstance(answer, bytes):
        return json.dumps(answer, ensure_ascii=False)
    if answer.startswith(b"PK"):
        with zipfile.ZipFile(io.BytesIO(answer)) as archive:
            return "".join(text_of(archive.read(name)) for name in archive.namelist())
    if answer.startswith(b"%PDF"):
        return "".join(pdf_text(answer).split())
    return answer.decode(errors="ignore")


def check_package(check, life, suit):
    text = text_of(life.officer.ask(f"suits/{suit}/package", {"file_mb": 20}))
    check("no memo in the package", life.loan.loan.number in text and "KEEPOUT" not in text)


def check_secrecy(check, life, lived):
    """Each answer must name the contract, which shows that the search can read it."""
    loan, number = life.handle, life.loan.loan.number
    answers = {
        "the case's page": life.officer.ask(f"suits/{lived}"),
        "its archive": life.officer.ask(f"suits/{lived}/archive", {"reason": "委托律师"}),
        "the court's pages": [life.clerk.ask(f"{part}/ccb.sd/{lived}")
                              for part in ("filings", "cases")],
        "the customer's pages": [life.phone.ask(route) for route in (
            "home", f"loans/{loan}", f"loans/{loan}/records", f"suits/{lived}")],
        "his copy of his data": life.phone.ask(f"loans/{loan}/data/json"),
        "his complaint": life.phone.ask(f"suits/{lived}/complaint")}
    for name, answer in answers.items():
        text = text_of(answer)
        check(f"no memo in {name}", number in text and "KEEPOUT" not in text, text[:200])
    check("the memo is there all the same", SECRET in str(life.officer.ask(f"suits/{lived}/memos")))
    files = [path for path in life.chain.folder.rglob("*") if path.is_file()]
    plain = [path for path in files if b"KEEPOUT" in path.read_bytes()]
    check("no log, database or other file holds one unencrypted", files and not plain, plain)


def rate(life, until="2026-06-01"):
    settle()
    report = life.reviewer.ask(f"reports/recoveries?from=2024-01-01&to={until}")
    total = report["total"]
    return [float(total.get(name, 0)) for name in ("rate_cash", "rate_base", "all_cash")] + [
        report["unrated"]]


def totals(life, suit):
    shown = life.officer.ask(f"suits/{suit}/memos")["totals"]
    return [shown.get(name) for name in (
        "claimed", "recovered_before", "recovered_until", "recovered_in_all", "written_off_on")]


def grown(before, after):
    return [new - old for old, new in zip(before, after, strict=True)]


def check_totals(check, life, import_rows):
    before, earlier = rate(life), rate(life, "2026-04-30")
    full, half, bare = suits = import_rows(COLUMNS)
    shown = [totals(life, suit) for suit in suits]
    check("the sheet's totals are kept, and an unknown one is not zero", shown == [
        ["200000.00", "50000.00", "2026-05-02", "50000.00", "2025-12-31"],
        ["100000.00", None, None, None, None], [None, "0.00", "2026-04-30", "0.00", None]], shown)
    check("only a case with both is in the rate, from their day, and none adds cash",
          grown(before, rate(life)) == [50000, 200000, 0, 2]
          and grown(earlier, rate(life, "2026-04-30")) == [0, 0, 0, 3], (before, rate(life)))
    form = {"act": "totals", "claimed": "100,000", "recovered": "10000"}
    for more in ({}, {"recovered_until": "2020-01-01"}, {"recovered_until": "2026-06-02"}):
        said = life.officer.send(f"suits/{half}/memos", form | more)
        check(f"a total needs a possible day: {more}", "截至日" in str(said), said)
    life.officer.ask(f"suits/{half}/memos", form | {"recovered_until": "2026-05-20"})
    for day in ("2026-05-20", "2026-05-21"):
        life.officer.ask(f"suits/{full if day.endswith('1') else half}/judged", {
            "act": "transfer", "on": day, "amount": "3000", "way": "法院执行款"}, "proof/1")
    check("money up to a total's day is in it, and later money adds to it",
          grown(before, rate(life)) == [63000, 300000, 6000, 1]
          and [life.officer.ask(f"suits/{suit}")["recovered_in_all"] for suit in (full, half)]
          == ["53000.00", "10000.00"], (before, rate(life)))
    life.officer.ask(f"suits/{half}/memos", {"act": "totals", "claimed": "90000"})
    check("a correction can make a sum unknown again",
          totals(life, half)[:4] == ["90000.00", None, None, None])
    check_write_off(check, life, full, bare)
    return full


def check_write_off(check, life, imported, bare):
    def act_on(suit, **values):
        act = life.officer.ask(f"suits/{suit}/memos")["totals"]["write_off_act"]
        loan = life.officer.ask(f"suits/{suit}")["id"]
        return life.officer.ask(f"loans/{loan}/events",
                                {**act["with"], **values, "act": act.get("event", act["key"])})

    def written_off_cash():
        settle()
        return life.reviewer.ask("reports/recoveries")["total"].get("written_off_cash")

    check("money after the write-off is told apart", written_off_cash() == "3000.00")
    act_on(imported, value="2026-05-22", reason="核销批复")
    check("its day can be corrected", totals(life, imported)[4] == "2026-05-22"
          and not written_off_cash(), totals(life, imported))
    asked = act_on(bare, occurred_at="2026-03-31")
    check("a write-off by hand waits for the reviewer", totals(life, bare)[4] is None)
    life.reviewer.ask(f"suits/{bare}/days", {"act": "confirm", "record": asked["record"]})
    check("and then shows", totals(life, bare)[4] == "2026-03-31"
          and life.officer.ask(f"suits/{bare}")["owed"].get("is_written_off"))


def searched_text(life, suit):
    return next(one["text"] for one in life.officer.ask("memos/texts")["loans"]
                if unquote(suit) in one["keys"])


def check_memos(check, life, suit, far):
    route = f"suits/{suit}/memos"
    life.reviewer.ask(route, {"act": "add", "text": "周五再打电话"})
    typed, imported = life.officer.ask(route)["memos"]
    check("the sheet's memo is kept whole, below a dated one",
          (imported["text"], imported["label"]) == (LONG, "备注") and "label" not in typed
          and (typed["on"], typed["by"]) == ("2026-06-01", "行员reviewer"), (typed, imported))
    for text in (" ", "长" * 2001):
        check(f"{len(text)} characters are refused",
              "内容" in str(life.officer.send(route, {"act": "add", "text": text})))
    listed = life.officer.ask("memos")
    check("the list has memos and totals", listed["totals"][unquote(suit)]["claimed"] == "200000.00"
          and [len(one["memos"]) for one in listed["loans"] if unquote(suit) in one["keys"]] == [2])
    check("the search has the memos, and 添加一项 their headings",
          searched_text(life, suit) == f"周五再打电话，{LONG}"
          and "备注" in life.officer.ask("memos/labels")["labels"])
    delete = {"act": "delete", "memo": str(typed["id"])}
    elsewhere = far.ask("memos")
    check("another sub-branch reaches none",
          not elsewhere["loans"] and unquote(suit) not in elsewhere["totals"]
          and not far.ask("memos/texts")["loans"] and not far.ask("memos/labels")["labels"]
          and far.send(route)[0] == far.send(route, delete)[0] == 404)
    check("nor does another case",
          life.reviewer.send(f"suits/{life.handle}/memos", delete)[0] == 409)
    check("an officer cannot delete a colleague's", "act" not in typed
          and life.officer.send(route, delete)[0] == 403)
    life.reviewer.ask(route, delete)
    check("its author can, once", life.reviewer.send(route, delete)[0] == 409
          and len(life.officer.ask(route)["memos"]) == 1 and searched_text(life, suit) == LONG)
