"""The import as the page drives it: choices, refused rows, ZIP files, the approval and a crash.
test_case_import.py runs these checks."""
import io
import zipfile
from datetime import date

from support.bank.sheet_import import (ROUTE, SheetImport, approve, finished_draft,
                                       finished_import, review)
from support.loans.scripted_loan import SCAN, StaffClient
from support.waiting import is_listening, until

from old_cases import as_csv, old_case

TODAY, CRASHED = date(2026, 6, 1), 60
OWN_HEADINGS = {"合同编号": "协议编号", "借款人": "被执行人", "本金": "剩余本金（万元）",
                "利息": "欠息（万元）", "法院": "承办单位"}


def case(n, **cells):
    return old_case(2000 + n, TODAY, "officer") | {"查封到期日": "2028.1.1；2027.5.1"} | cells


def ledger(*rows):
    return {"台账.csv": as_csv([[OWN_HEADINGS.get(name, name) for name in rows[0]],
                                *(list(row.values()) for row in rows)])}


def verdicts(preview):
    return [one["verdict"] for one in preview["items"]]


def counts(row):
    return [row[name] for name in ("imported", "changed", "existing", "refused", "overtaken")]


def zip_with_raw_names(files):
    """zipfile writes only UTF-8, so each name replaces an ASCII one of its length."""
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for letter, (name, content) in zip("QWYZJ", files.items(), strict=False):
            archive.writestr(letter * len(name), content)
    packed = out.getvalue()
    for letter, name in zip("QWYZJ", files, strict=False):
        packed = packed.replace(letter.encode() * len(name), name)
    return packed


def check_choices(check, life, far):
    rows = case(0), case(1, 经办人="老于"), case(2, 裁判日="2024.2.30")
    up = SheetImport(life.officer, ledger(*rows))
    up.send("try")
    said = life.officer.send(ROUTE, {"act": "submit", "draft": up.draft["draft"]})
    check("an unconfirmed amount holds back the file",
          said[0] == 409 and up.draft["preview"]["blocking"], said)
    stale = up.draft["draft"]
    up.assign("承办单位", "court")
    up.mean("老于", "officer")
    preview = up.preview()
    check("right rows go ahead", verdicts(preview) == ["new", "new", "wrong"]
          and preview["items"][2]["faults"][0]["cell"] == "M4", preview)
    check("only the preview that was seen is submitted",
          life.officer.send(ROUTE, {"act": "submit", "draft": stale})[0] == 409)
    number = up.submit()
    check("the reviewer is reminded", "台账待复核" in str(life.reviewer.ask("session")["notices"]))
    check("it is submitted only once",
          life.officer.send(ROUTE, {"act": "submit", "draft": up.draft["draft"]})[0] == 404)
    check("another sub-branch reaches neither it nor its refused rows",
          far.send(ROUTE, {"act": "review", "id": str(number)})[0] == 404
          and far.send(f"{ROUTE}/rest?id={number}")[0] == 404)
    seen = review(life.reviewer, number)
    check("the reviewer sees the same, with the choices", seen["preview"] == preview
          and seen["survey"]["words"] == up.survey["words"] and "court" in [
              one["use"] for one in seen["survey"]["sheets"][0]["columns"]], seen)
    approve(life.reviewer, seen)
    row = finished_import(life.officer, number)
    check("the wrong row is counted", counts(row) == [2, 0, 0, 1, 0], row)
    rest = SheetImport(life.officer, {"未导入的行.xlsx": up.rest()})
    check("the choices are remembered", rest.survey["is_complete"], rest.survey)
    check("and read the refused row again", [
        (one["contract_no"], one["verdict"]) for one in rest.preview()["items"]]
        == [(rows[2]["合同编号"], "wrong")], rest.draft)
    other = SheetImport(far, ledger(*rows)).survey
    check("another sub-branch gets the columns, but confirms them and chooses its own names",
          not other["sheets"][0]["missing"] and not other["is_complete"]
          and not any("means" in one for field in other["words"] for one in field["words"]), other)
    again = SheetImport(life.officer, ledger(*rows[:2])).preview()
    check("the same rows bring nothing",
          verdicts(again) == ["equal", "equal"] and not again["can_go_ahead"], again)


def check_overtaking(check, life):
    second = StaffClient(life.world.port, life.world.bank, "second", "reviewer")
    second.sign_in()
    slow = SheetImport(life.officer, ledger(case(0, 本金="50"), case(3))).submit()
    seen = review(life.reviewer, slow)
    row = SheetImport(life.officer, ledger(case(0, 本金="60"))).carry_out(second)
    check("a change is counted", counts(row) == [1, 1, 0, 0, 0], row)
    approve(life.reviewer, seen)
    row = finished_import(life.officer, slow)
    now = SheetImport(life.officer, ledger(case(0, 本金="60"), case(3))).preview()
    check("a value that has changed since the review is not overwritten",
          counts(row) == [1, 0, 0, 1, 1] and verdicts(now) == ["equal", "equal"], (row, now))


def check_scope(check, life):
    near = StaffClient(life.world.port, life.world.bank, "near", "officer", "青棠支行")
    near.sign_in()
    up = SheetImport(near, ledger(case(4), case(5, 经办支行="白鹭支行")))
    row = up.carry_out(life.reviewer)
    check("a reviewer's wide access does not widen the submitter's",
          counts(row) == [1, 0, 0, 1, 0], row)
    number = SheetImport(life.officer,
                         ledger(case(6), case(7, 经办支行="白鹭支行", 本金="约10"))).submit()
    check("a sub-branch does not see another's wrong row",
          number not in [one["id"] for one in near.ask(ROUTE)["imports"]])
    life.officer.ask(ROUTE, {"act": "return", "id": str(number), "reason": "传错了"})
    check("a returned import leaves no file",
          life.officer.send(f"{ROUTE}/rest?id={number}")[0] == 404
          and not life.chain.databases["bank"].sql("SELECT 1 FROM case_import_part"))


def check_scans(check, life):
    packed = zip_with_raw_names({
        "甲\\合同.png".encode("gbk"): SCAN, "乙/身份证.png".encode(): SCAN[:-20],
        b"__MACOSX/._a.png": b"x", b"folder/Thumbs.db": b"x", b"notes.docx": b"PK"})
    preview = SheetImport(life.officer, ledger(case(8)),
                          {"a.zip": packed, "b.zip": packed[:40]}).preview()
    causes = {one["name"]: one["cause"] for one in preview["unused_scans"]}
    expected = {"甲/合同.png": "不带扫描件", "乙/身份证.png": "无法打开", "notes.docx": "不是 PDF",
                "b.zip": "已损坏"}
    check("each file of a ZIP is named with its cause", causes.keys() == expected.keys()
          and all(expected[name] in causes[name] for name in causes), causes)
    large = zip_with_raw_names({f"large{n}.png".encode(): bytes(20 << 20) for n in range(5)})
    draft = SheetImport(life.officer, ledger(case(8)), {"large.zip": large}).draft
    check("unpacking ends at the limit", draft["state"] == "failed" and "100 MB" in draft["says"])


def check_crash(check, life):
    sql = life.chain.databases["bank"].sql
    progress = "SELECT imported FROM case_import ORDER BY id DESC LIMIT 1"
    suits = sql("SELECT count(*) FROM suit")[0][0]
    rows = [case(100 + n, **({"本金": "约10"} if n % 20 == 5 else {})) for n in range(CRASHED)]
    number = SheetImport(life.officer, ledger(*rows)).submit()
    approve(life.reviewer, review(life.reviewer, number))
    assert any(sql(progress)[0][0] for _ in range(1_000_000))  # A pause could miss the import.
    life.chain.kill("bank")
    done = sql(progress)[0][0]
    life.chain.start("bank")
    until(lambda: is_listening(life.world.port))
    life.officer.sign_in()
    row = finished_import(life.officer, number)
    check("after kill -9 the approved rows follow, once", done < CRASHED - 3
          and counts(row) == [CRASHED - 3, 0, 0, 3, 0]
          and sql("SELECT count(*) FROM suit")[0][0] == suits + CRASHED - 3, (done, row))
    check("no draft is left", finished_draft(life.officer) == {"state": "none"})


def check_workflow(check, life, far):
    for staff in (life.reviewer, far):
        staff.sign_in()
    check_choices(check, life, far)
    check_overtaking(check, life)
    check_scope(check, life)
    check_scans(check, life)
    check_crash(check, life)
