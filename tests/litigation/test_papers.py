#!/usr/bin/env python3
"""guzheng papers: every row of every example, each rule that stops a paper and that it leaves
others alone, refusals that say what to do, and suits that are rare."""
import json
import re
import subprocess
import sys
import tempfile
from copy import deepcopy
from pathlib import Path

PROGRAM, VECTORS = sys.argv[1], Path(sys.argv[2]) / "papers"
ROOT = Path(__file__).resolve().parents[2]
KINDS = {"complaint": "complaint", "elements": "elements", "evidence": "evidence",
         "interest": "interest", "papers": "others"}
FAILED = []


def check(what, truth, detail=""):
    print(("ok   " if truth else "FAIL ") + what + ("" if truth else f"  {detail}"))
    if not truth:
        FAILED.append(what)


def papers(suit, *arguments):
    """suit: an object, or the bytes themselves."""
    data = suit if isinstance(suit, bytes) else json.dumps(suit, ensure_ascii=False).encode()
    run = subprocess.run([PROGRAM, "papers", *map(str, arguments)], input=data,
                         capture_output=True, timeout=60, check=False)
    return run.returncode, run.stdout.decode(), run.stderr.decode()


def example(name):
    return json.loads((VECTORS / f"{name}.json").read_text(encoding="utf-8"))


def rows(suit, kind="complaint"):
    """Rows by their first column; of several of one key a list of them."""
    out = {}
    for line in papers(suit, kind)[1].splitlines():
        key, _, rest = line.partition("|")
        out.setdefault(key, []).append(rest.rpartition("|")[2] if kind == "complaint" else rest)
    return out


# --- examples -----------------------------------------------------------------------------------

def resolves(suit, pointer):
    """Does it lead to a member, or to where one could be filled in?"""
    steps = pointer.split("/")[1:]
    for n, step in enumerate(steps):
        if isinstance(suit, list):
            suit = suit[int(step)]
        elif step in suit:
            suit = suit[step]
        else:
            return n == len(steps) - 1
    return True


def examples():
    wanted = [p for p in sorted(VECTORS.glob("*.*.txt")) if p.name.split(".")[1] in KINDS]
    check("there are examples", len(wanted) >= 26, len(wanted))
    for path in wanted:
        name, kind = path.name.split(".")[:2]
        suit = (VECTORS / f"{name}.json").read_bytes()
        status, out, _ = papers(suit, KINDS[kind])
        want = path.read_text(encoding="utf-8")
        new = [line for line in out.splitlines() if line not in want.splitlines()][:1]
        check(f"{name}: {kind}", status == 0 and out == want, (status, new))
        check(f"{name}: {kind} again", papers(suit, KINDS[kind])[1] == out)
        as_json(name, json.loads(suit), KINDS[kind], out)


def as_json(name, suit, kind, lines):
    paper = json.loads(papers(suit, kind, "--json")[1])
    same = ["|".join(r["cells"]).replace("\n", "⏎") for r in paper["rows"]] == lines.splitlines()
    lost = [p for r in paper["rows"] for p in r["sources"] if not resolves(suit, p)]
    beyond = [n for r in paper["rows"] for n in r["evidence"] if not 0 < n <= len(suit["evidence"])]
    check(f"{name}: {kind} as JSON", same and not lost and not beyond, (same, lost, beyond))
    wrong = [m for r in paper["rows"] for m in r["marks"] if not fact_stands(suit, r, m)]
    check(f"{name}: {kind}, each figure with its source", not wrong, wrong[:2])


def fact_stands(suit, row, mark):
    """Does a fact stand there that the row names as its source, and a text as it was given?"""
    text = row["cells"][mark["cell"]][mark["from"]:mark["to"]]
    sources = mark["sources"].split(" ")
    given = suit
    for step in sources[0].split("/")[1:]:
        given = (given[int(step)] if isinstance(given, list)
                 else given.get(step) if isinstance(given, dict) else None)
    as_given = sources[0].rpartition("/")[2] in ("name", "address", "credit_code", "phone")
    return text != "" and set(sources) <= set(row["sources"]) and (
        not as_given or given is None or given in text)


def sources():
    paper = json.loads(papers(example("trader-matured"), "complaint", "--json")[1])
    by_key = {r["cells"][0]: r for r in paper["rows"]}
    total, guarantor = by_key["B8"], by_key["A4"]
    check("the total comes from the result, and the calculation proves it",
          total["sources"] == ["/result/total"] and total["evidence"] == [9], total)
    check("a party comes from its members, and its own card proves it",
          "/defendants/1/id_number" in guarantor["sources"] and guarantor["evidence"] == [2],
          guarantor)
    check("the form's notes stand before the table", "特别提示" in paper["head"])


# --- rules --------------------------------------------------------------------------------------

def change(*path, to):
    """A suit with one member changed; to=None takes it away."""
    def apply(suit):
        for step in path[:-1]:
            suit = suit[step]
        if to is None:
            del suit[path[-1]]
        else:
            suit[path[-1]] = to
    return apply


def both(*changes):
    def apply(suit):
        for c in changes:
            c(suit)
    return apply


def without(kind):
    def apply(suit):
        suit["evidence"] = [e for e in suit["evidence"] if e["kind"] != kind]
    return apply


def warned(code):
    return change("result", "warnings", to=[{"code": code, "detail": "…"}])


def again(part, number):
    return lambda suit: suit[part].append(deepcopy(suit[part][number]))


def cost(name):
    def apply(suit):
        suit["result"]["steps"][-1]["name"] = name
    return apply


ADDED = both(again("notes", 0), lambda suit: suit["notes"][1].update(no="JJ-2"))
DUE_BY_COMPLAINT = both(change("notes", 0, "due_by_complaint", to=True), without("acceleration"))
SHOP, FIRM = "trader-matured", "firm-accelerated"
# Each breaks one rule and no other: example, rule, place, some of the words, change.
BROKEN = [
    (SHOP, "missing", "/plaintiff/head/phone", "请补填：负责人联系电话",
     change("plaintiff", "head", "phone", to="")),
    (SHOP, "missing", "/defendants/1/guarantee", "保证合同",
     change("defendants", 1, "guarantee", to=None)),
    (SHOP, "missing", "/defendants/0/operator", "经营者",
     change("defendants", 0, "operator", to=None)),
    (SHOP, "form", "/contract/from", "应为日期", change("contract", "from", to="2025-02-30")),
    (SHOP, "form", "/contract/amount", "金额", change("contract", "amount", to="0.00")),
    (SHOP, "form", "/contract/revolving", "true 或 false",
     change("contract", "revolving", to="是")),
    (SHOP, "form", "/defendants/1/guarantee/mode", "joint general",
     change("defendants", 1, "guarantee", "mode", to="连带")),
    (SHOP, "form", "/defendants/1/residense", "没有这个成员",
     change("defendants", 1, "residense", to="某地")),
    (SHOP, "form", "/form", "2024-03、2025-07", change("form", to="2019-01")),
    (SHOP, "text", "/contract/title", "竖线", change("contract", "title", to="借款|合同")),
    (SHOP, "text", "/defendants/1/name", "", change("defendants", 1, "name", to="罗\u202e燕")),
    (SHOP, "text", "/defendants/1/address", "", change("defendants", 1, "address", to="甲\n乙")),
    (SHOP, "text", "/court", "", change("court", to="甲⏎乙")),
    (SHOP, "text", "/defendants/0/operator/name", "",
     change("defendants", 0, "operator", "name", to="宋\ue000")),
    (SHOP, "number", "/defendants/1/id_number", "校验位",
     change("defendants", 1, "id_number", to="379999198603020288")),
    (SHOP, "number", "/plaintiff/credit_code", "",
     change("plaintiff", "credit_code", to="91379999MA0YTFH130")),
    (FIRM, "same_party", "defendants", "删除重复项",
     change("defendants", 2, "id_number", to="379999197905230519")),
    (SHOP, "sum", "B8", "不符", change("result", "steps", 0, "amount", to="240000.01")),
    (SHOP, "ledger", "B1", "JJ-20250910-0417-01账面尚欠239,999.00元，计算结果240,000.00元",
     change("notes", 0, "paid", "principal", to="60001.00")),
    ("revolving-four-notes", "notes", "B1", "笔数", ADDED),
    (SHOP, "drawn", "D6", "发放金额", change("contract", "amount", to="299999.99")),
    (SHOP, "drawn", "D6", "日期", change("notes", 0, "drawn_on", to="2025-09-09")),
    (SHOP, "dates", "D9", "顺序有误", change("overdue_since", to="2026-12-01")),
    (SHOP, "old_cutoff", "B2", "较早", change("date", to="2027-01-02")),
    (SHOP, "not_due", "B3", "提前到期通知", warned("not_due")),
    (FIRM, "acceleration", "B3", "送达回执", without("acceleration")),
    (FIRM, "acceleration", "B3", "条款", change("contract", "clauses", "acceleration", to=None)),
    (FIRM, "declares_due", "B3", "以起诉状宣布", both(
        DUE_BY_COMPLAINT, change("claim", "notes", 0, "accelerated_on", to=None))),
    (FIRM, "due_by_service", "B3", "起诉状送达", DUE_BY_COMPLAINT),
    (SHOP, "overpaid", "B1", "还款多于欠款", warned("overpaid")),
    (SHOP, "bankruptcy", "B2", "破产", change("claim", "bankruptcy_on", to="2026-11-01")),
    (SHOP, "over_24", "B2", "24%", warned("over_24")),
    (SHOP, "surcharge", "D5", "50%", warned("surcharge_high")),
    (FIRM, "court_fee", "B5", "法院收取", cost("案件受理费")),
    (FIRM, "costs", "B5", "付款凭证", without("cost")),
    (FIRM, "costs", "B5", "条款", change("contract", "clauses", "costs", to=None)),
    (SHOP, "no_borrower", "A4", "没有借款人", change("defendants", 0, "role", to="owner")),
    (SHOP, "guarantee_over", "D14", "罗春燕的保证期间已于2026年11月10日届满",
     change("defendants", 1, "guarantee", "months", to=2)),
    (SHOP, "guarantee_soon", "D14", "罗春燕的保证期间至2026年12月10日届满",
     change("defendants", 1, "guarantee", "months", to=3)),
    ("repriced-rate", "limitation", "D9", "时效", both(
        change("reminded_on", to="2023-10-25"),
        change("claim", "notes", 0, "maturity", to="2023-09-20"))),
    (SHOP, "arbitration", "C1", "仲裁",
     change("contract", "clauses", "jurisdiction", "text", to="提交云汀仲裁委员会仲裁")),
    (SHOP, "proof", "D19", "缺少证据：居民身份证（罗春燕）",
     change("evidence", 1, "about", to="宋海涛")),
    (SHOP, "proof", "D19", "缺少证据：保证合同（罗春燕）", without("guarantee")),
    (SHOP, "proof", "D19", "缺少证据：小微快贷借款合同", without("contract")),
    (SHOP, "proof", "D19", "缺少证据：借据及放款凭证", without("drawdown")),
    (SHOP, "proof", "D19", "缺少证据：还款明细", without("repayment")),
    (SHOP, "proof", "D19", "缺少证据：利息计算表", without("calculation")),
    ("shop-closed", "proof", "D19", "缺少证据：注销登记信息（吴国栋）", without("succession")),
    (SHOP, "check", "D19", "证据4核验不一致", change("evidence", 3, "check", to="不一致")),
    (SHOP, "late", "D19", "证据7的存证时间", change("evidence", 6, "on", to="2026-12-02")),
    (FIRM, "agents", "A3", "最多两人", lambda suit: again("agents", 0)(suit["plaintiff"])),
]
# What comes close to a rule and does not break it.
FINE = [
    (SHOP, "the first day on which the cutoff is not old", change("date", to="2026-12-31")),
    (SHOP, "a joint guarantor who was asked in time", both(
        change("defendants", 1, "guarantee", "months", to=2),
        change("defendants", 1, "guarantee", "demanded_on", to="2026-10-01"))),
    (SHOP, "a guarantee that ends in 31 days", both(
        change("defendants", 1, "guarantee", "months", to=3), change("date", to="2026-11-30"),
        change("claim", "cutoff", to="2026-11-30"), change("evidence", 6, "on", to="2026-11-30"),
        change("evidence", 8, "on", to="2026-11-30"),
        change("claim", "notes", 0, "maturity", to="2026-10-01"))),
    ("revolving-four-notes", "drawdowns above the limit of a revolving credit",
     change("contract", "amount", to="540000.00")),
    (FIRM, "insurance for a preservation is a cost", cost("保全保险费")),
    (SHOP, "one party alone need not be named", lambda suit: None),
    (SHOP, "members of the claim that only the calculation knows",
     change("claim", "notes", 0, "posting_day", to=20)),
    (SHOP, "a value that staff do not know", change("plaintiff", "type", to="不详")),
    (SHOP, "characters beyond the first plane, names with ·",
     change("court", to="䶮𠮷·买买提人民法院")),
]
REMINDERS = {"old_cutoff", "over_24", "surcharge", "guarantee_soon", "limitation", "declares_due",
             "due_by_service"}


def rules():
    for name, rule, place, words, breaks in BROKEN:
        suit = example(name)
        breaks(suit)
        status, out, err = papers(suit, "check")
        found = [line.split("|") for line in out.splitlines()]
        level = "提醒" if rule in REMINDERS else "停止"
        good = len(found) == 1 and found[0][:3] == [level, rule, place] and words in found[0][3]
        check(f"{rule} at {place}: {words}", good and status == (rule not in REMINDERS)
              and err == "", (status, out, err))
    for name, what, alters in FINE:
        suit = example(name)
        alters(suit)
        check(f"no rule: {what}", papers(suit, "check") == (0, "", ""), papers(suit, "check"))
    table = (ROOT / "data/findings.tbl").read_text(encoding="utf-8")
    codes = set(re.findall(r'FINDING\(PAPER, \w+, "(\w+)"', table))
    codes.remove("acceleration_clause")  # never broken alone: see declared_due
    check("each rule is broken here", codes == {row[1] for row in BROKEN},
          codes ^ {row[1] for row in BROKEN})


def several_at_once():
    suit = example(SHOP)
    suit["court"], suit["plaintiff"]["address"] = "", "a\tb"
    suit["defendants"][1]["id_number"] = "379999198603020288"
    status, out, _ = papers(suit, "check")
    check("all defects at once, also those of an incomplete suit",
          status == 1 and [line.split("|")[1] for line in out.splitlines()] ==
          ["missing", "text", "number"], out)
    status, out, err = papers(suit, "complaint")
    check("no paper is made of an incomplete suit, and it says why",
          status == 1 and out == "" and "请补填：受诉法院" in err, (status, out, err))
    suit = example(SHOP)
    suit["result"]["warnings"] = [{"code": "not_due"}]
    status, out, err = papers(suit, "complaint")
    check("a draft that is stopped is shown, with a word to whoever sees it",
          status == 0 and out.startswith("T1|") and "guzheng papers check" in err, (status, err))


# --- rare suits ---------------------------------------------------------------------------------

def says(what, row, *parts):
    """One row has all of the parts."""
    missing = [part for part in parts if part not in row[0]]
    check(what, len(row) == 1 and not missing, (missing, row))


def declared_due():
    suit = example(FIRM)
    without("acceleration")(suit)
    del suit["claim"]["notes"][0]["accelerated_on"], suit["contract"]["clauses"]["acceleration"]
    suit["notes"][0]["due_by_complaint"] = True
    suit["result"]["notes"][0]["overdue"] = "0.00"
    suit["result"]["warnings"] = [{"code": "not_due"}]
    principal = f"{float(suit['result']['principal']):,.2f}"
    status, out, _ = papers(suit, "check")
    codes = {line.split("|")[1] for line in out.splitlines()}
    check("a complaint that declares the loan due is not stopped, but warned of",
          status == 0 and {"declares_due", "acceleration_clause"} <= codes, out)
    says("the element table names the declaration", rows(suit, "elements")["G3"], "以起诉状宣布")
    for form in ("2025-07", "2024-03"):
        got = rows({**suit, "form": form})
        says(f"form {form} declares the loan due", got["B3"], "是☑ 提前还款（加速到期）☑",
             f"原告以本起诉状宣布尚未到期的借款本金{principal}元提前到期")
        says("and asks for two rates", got["B2"], f"以尚未到期的本金{principal}元为基数",
             "送达借款人之日前按年利率", "自送达之日")


def served_before_amendment():
    suit = example("repriced-rate")
    suit["notes"][0]["due_by_complaint"] = True
    suit["claim"]["notes"][0]["accelerated_on"] = "2026-05-06"
    for died_on, addressee in (("2026-05-01", "借款人的债务承担人"), ("2026-05-07", "借款人")):
        suit["defendants"][0]["stands_for"] = {"name": "沈怀𠮷", "why": "died", "on": died_on}
        says("the complaint was served on heirs only if the borrower was dead by then",
             rows(suit)["B3"], f"起诉状副本已于2026年5月6日送达{addressee}。")


def heirs():
    suit = example("repriced-rate")
    first = suit["defendants"][0]
    first["stands_for"] = {"name": "沈怀𠮷", "why": "died", "on": "2026-05-01"}
    suit["defendants"].append({**first, "name": "沈思·近", "id_number": "379999198603020289"})
    got = rows(suit)
    says("heirs answer with the estate, together", got["B0"],
         "判令被告沈思远、沈思·近在所得沈怀𠮷遗产实际价值范围内共同偿还")
    says("a death stands by its date", got["D0"],
         "未按约还款。沈怀𠮷已于2026年5月1日死亡，沈思远、沈思·近系其继承人。")
    says("the dead borrower stays the contract's party", got["D2"], "⏎借款人：沈怀𠮷")
    del first["stands_for"]
    says("beside a living borrower only the heir is limited", rows(suit)["B0"],
         "判令被告沈思远、沈思·近（在所得沈怀𠮷遗产实际价值范围内）共同偿还")
    suit = example("guarantee-ending")
    surety = next(one for one in suit["defendants"] if "guarantee" in one)
    surety.update(role="borrower", stands_for={"name": "沈怀𠮷", "why": "died", "on": "2026-05-01"})
    claims = rows(suit)["B0"][0]
    check("the estate does not limit the heir's own guarantee",
          "遗产" in claims and "遗产" not in claims.partition("⏎3. ")[2], claims)


def foreigners():
    """Papers name the document that a defendant's number is of."""
    suit = example("guarantee-ending")
    person = next(d for d in suit["defendants"] if d["kind"] == "person")
    for number, document in (("937840197802140015", "外国人永久居留身份证"), ("E12345678", "护照")):
        person["id_number"] = number
        text = papers(suit, "complaint")[1]
        check(f"a complaint names: {document}",
              f"证件类型：{document}" in text and f"证件号码：{number}" in text, text[-1500:])
        check(f"the list of evidence names: {document}", document in papers(suit, "evidence")[1])


def securities():
    suit = example(FIRM)
    suit["defendants"][1]["guarantee"].update(mode="general", months=None)
    suit["collateral"] = [{"owner": "何丽华", "kind": "抵押", "object": "房屋一套",
                           "signed_on": "2026-01-15", "registered": "预告", "max": "500000"}]
    got = rows(suit)
    says("guarantors of both modes", got["D15"],
         "一般保证☑（高文博）⏎连带责任保证☑（何丽华）")
    says("a general guarantor comes after enforcement", got["B0"],
         "判令被告高文博对上述第1项至第3项债务中就被告云汀市宏图机械有限公司的财产依法",
         "强制执行后仍不能履行的部分承担保证责任")
    says("a thing, up to its maximum", got["B0"],
         "原告有权在上述第1项至第3项债权范围内（以最高债权额500,000.00元为限），",
         "就何丽华提供抵押的房屋一套折价或者拍卖、变卖所得价款优先受偿")
    says("its registration", got["D13"], "是☑ 正式登记□⏎预告登记☑⏎否□")
    says("who gives security is named once", got["D11"],
         "担保人：高文博、何丽华⏎担保物：房屋一套")
    suit["defendants"][1]["name"] = "何丽华"
    label = f"何丽华（尾号{suit['defendants'][2]['id_number'][-4:]}）"
    check("a shared name is no owner", "有多名被告名为何丽华" in str(papers(suit, "check")))
    suit["collateral"][0]["owner"] = label
    check("a label is one", "有多名被告名为" not in str(papers(suit, "check")))


def many_notes():
    suit = example("revolving-four-notes")
    for part in (suit["notes"], suit["claim"]["notes"], suit["result"]["notes"]):
        part.extend(deepcopy(part[n % 4]) for n in range(36))
    got = rows(suit)
    says("forty drawdowns stand on a page of their own", got["D6"],
         "共40笔，5,500,000.00元，见附页1")
    check("a row each, and their sum", "X41" in got and "X42" not in got, got.keys())
    check("equal rates are one amount", got["B0"][0].count("计算的罚息") == 2, got["B0"])


def plain_text():
    odd = "=SUM(A1)<b>{result.total}[court: x]&amp;%s☑\\"
    suit = example("repriced-rate")
    suit["defendants"][0].update(name=odd, address="某" * 2000)
    got = rows(suit)
    check("what looks like markup, a formula or a form's sign stays text",
          got["A4"][0].startswith(f"姓名：{odd}⏎") and f"判令被告{odd}偿还" in got["B0"][0],
          got["A4"])
    check("a very long address is whole", "某" * 2000 + "⏎" in got["A4"][0])


def bankruptcy():
    suit = example("shop-closed")
    suit["result"]["notes"][0].update(penalty_rate="0", compound_rate="0")
    got = rows(suit)
    says("nothing is asked for later where nothing bears interest", got["B0"],
         "支付截至2026年12月6日的罚息2,141.05元；")
    says("and the box says so", got["B2"], "是否请求支付至实际清偿之日止：是□ 否☑")


# --- the command --------------------------------------------------------------------------------

def refusals():
    good = json.dumps(example(SHOP)).encode()
    for what, data, words in [
            ("nothing", b"", "标准输入为空"),
            ("no JSON", good[:-3], "JSON"),
            ("a list", b"[]", "JSON"),
            ("GB 18030", "{\"court\":\"法院\"}".encode("gb18030"), "UTF-8"),
            ("too much", b" " * (8 << 20) + good, "上限")]:
        for kind in ("complaint", "check"):
            status, out, err = papers(data, kind)
            check(f"{kind}: {what} is refused with a word on it",
                  status == 1 and out == "" and words in err, (status, out[:99], err))
    suit = example(SHOP)
    suit["form"] = "2019-01"
    status, out, err = papers(suit, "complaint")
    check("an unknown form: which there are",
          status == 1 and out == "" and "2024-03、2025-07" in err, err)
    for arguments in ([], ["defence"], ["complaint", "x"], ["check", "--json"], ["--bad", "check"]):
        status, out, err = papers(good, *arguments)
        check(f"usage: {arguments}", status == 2 and out == "" and err != "", (status, out[:99]))
    status, out, _ = papers(b"", "--help")
    check("--help", status == 0 and out.startswith("usage: guzheng papers"))


def own_form():
    """What a lawyer does: take the file, change a label, add a row, try."""
    text = (ROOT / "data/forms/complaint-2025-07.txt").read_text(encoding="utf-8")
    suit = example(SHOP)
    with tempfile.TemporaryDirectory(prefix="guzheng-papers-") as folder:
        path = Path(folder) / "mine.txt"
        path.write_text(text.replace("| 7. 其他请求 |", "| 7. 其他诉讼请求 |")
                        + "G1 | 联系人 | {plaintiff.service.receiver}\n", encoding="utf-8")
        before = papers(suit, "complaint")[1].splitlines()
        after = papers(suit, "complaint", "--form", path)[1].splitlines()
        check("a label changed and a row added, without a compiler",
              set(after) - set(before) == {"B7|7. 其他诉讼请求|无", "G1|联系人|于雅静"}, after[-1:])
        path.write_text(text + "G1 | 联系人 | {plaintiff.service.reciever}\n", encoding="utf-8")
        status, out, err = papers(suit, "complaint", "--form", path)
        check("a slip is found, with its line", status == 1 and out == "" and "reciever" in err
              and f"第 {text.count(chr(10)) + 1} 行" in err, err)
        status, _, err = papers(suit, "complaint", "--form", path.parent / "none.txt")
        check("no such file", status == 1 and "none.txt" in err, err)


def own_sentences():
    own = {"own_facts": ["甲。", "乙{date}。"], "own_claims": ["丙", "丁"], "own_remarks": ["戊"]}
    suit = example("firm-accelerated") | own
    new, old = (rows(suit | {"form": form}) for form in ("2025-07", "2024-03"))
    check("own sentences end their rows, and stay text",
          new["D0"][0].endswith("元。甲。乙{date}。") and new["B7"] == ["1. 丙；⏎2. 丁"]
          and re.search(r"负担；⏎\d\. 丙；⏎\d\. 丁。$", new["B0"][0])
          and new["D18"][0].endswith(". 戊。"), [new[key] for key in ("D0", "B7", "B0", "D18")])
    check("the form of 2024 loses none of them", old["B6"][0].endswith("负担；丙；丁")
          and re.fullmatch("甲。乙{date}。⏎.*戊。", old["D17"][0]), (old["B6"], old["D17"]))
    check("the printed filing has no element that an older platform refuses",
          "elements.day_base" not in rows(suit, "filing"))
    check("the court's elements have them", rows(suit, "filing")["elements.other_claims"]
          == ["text|丙；丁"])


def described():
    """docs/dev/documents.md names every member that a suit can have and a form can use."""
    table = (ROOT / "src/litigation/suit_field_schema_tables.c").read_text(encoding="utf-8")
    page = (ROOT / "docs/dev/documents.md").read_text(encoding="utf-8")
    page = page.partition("### The suit object")[2].partition("### Layout")[0]
    own = "".join(part for part in table.split("/* --- ")
                  if not part.startswith("schemas of the amounts"))
    names = re.findall(r"(?:NEEDED|OPTIONAL|FACT|VIEW|NAMED)"
                       r"\((?!claim|rate_step)\w+, [A-Z_]+, (\w+)", own)
    lost = {name for name in names if not re.search(rf"\b{name}\b", page)}
    check("every member is described", len(names) > 100 and not lost, lost)


def electronic_service():
    """A suit without the member was drafted by a release that always consented."""
    suit = example("form-2024")
    released = [papers(suit, kind)[1] for kind in ("complaint", "others")]
    for answer, yes, no in (("是", "☑", "□"), ("否", "□", "☑"), ("未表态", "□", "□")):
        suit["plaintiff"]["service"]["e_service"] = answer
        both = [papers(suit, kind)[1] for kind in ("complaint", "others")]
        row = "".join(rows(suit).get("A9", []))
        check(f"electronic service: {answer}", f"电子送达：同意{yes} 不同意{no}" in both[1]
              and row.startswith(f"是{yes} 方式：短信{yes}") and f"邮箱{yes}" in row
              and row.endswith(f"否{no}") and (both == released) == (answer == "是"), row)
        filed = str(rows(suit, "filing").get("plaintiff.1.electronic_service"))
        check("and the filing says the same",
              ("短信" in filed, "不同意" in filed) == (yes == "☑", no == "☑"), filed)


def main():
    for part in (examples, sources, described, rules, several_at_once, declared_due, heirs,
                 foreigners, securities, many_notes, plain_text, bankruptcy, refusals, own_form,
                 own_sentences, served_before_amendment, electronic_service):
        part()
    return 1 if FAILED else 0


if __name__ == "__main__":
    sys.exit(main())
