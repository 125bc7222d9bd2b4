"""The rows of test_same_checks.py for the bank's suits, robots and batch files."""
import json

from same_checks_world import Row
from support.court.court_client import PDF
from support.waiting import settle

NO_PDF = b"no PDF"


def drafting(w, suit):
    officer, reviewer = w["officer"], w["reviewer"]
    reference, contract = suit["reference"], suit["contract_no"]

    def draft(wrong, body, options, says, option):
        return Row("cases:draft", wrong, w.post(officer, f"suits/{reference}/draft", body),
                   w.command(officer, "case", "draft", contract, *options), says, option)

    def review(act, wrong, version):
        body = {"act": act, "version": version, "reason": " ", "confirm": True}
        options = ("--confirm",) if act == "approve" else ("--reason", " ")
        return Row(f"cases:{act}", wrong, w.post(reviewer, f"suits/{reference}/review", body),
                   w.command(reviewer, "case", act, reference, "--version", version, *options))

    *_, guarantor = w.desk.ask("yu", "show", reference)[1]["suit"]["defendants"]
    answers = {"defendants": [{"id_number": guarantor["id_number"], "sued": False}]}
    yield draft("a guarantor is dropped without a reason", {"answers": answers},
                ("--answers", w.file("answers.json", json.dumps(answers).encode())),
                f"不起诉{guarantor['name']}须写明理由", "--answers")
    assert w.desk.ask("yu", "draft", contract)[0] == 0
    settle()
    yield review("approve", "another version than the current one", 1)
    yield review("return", "no reason", 2)
    yield review("drop", "no reason", 2)
    assert w.desk.ask("feng", "return", reference, "--reason", "请核对利息")[0] == 0
    settle()
    yield draft("the reviewer gets no answer", {"act": "draft"}, (), "尚有 1 项未答复", "--reply")
    status, said = w.desk.ask("yu", "draft", contract, "--reply", "已核对，利息无误")
    assert status == 0 and "利息无误" in str(reviewer.ask(f"reviews/{reference}")), said
    settle()


def filing(w, reference):
    """The suit is not approved."""
    officer, these = w["officer"], {"references": [reference]}

    def row(route, wrong, page, words, says=""):
        return Row(route, wrong, page, w.command(officer, "case", *words), says)

    yield row("cases:check", "no such suit", w.post(officer, "suits/S0/check", {"act": "check"}),
              ("check", "S0"), "不存在")
    yield row("cases:seal", "not approved",
              w.post(officer, "seals", {"act": "scan", **these}, "file/1", ("scan.pdf", PDF)),
              ("seal", reference, "--paper", "起诉状", "--scan", w.file("scan.pdf", PDF)))
    yield row("cases:file", "not approved", w.post(officer, "filings/site", these),
              ("file", reference))
    yield row("robots:file", "not approved", w.post(officer, "filings/site", these),
              ("file", reference, "--site"))
    day = w.today
    approved = w.spare[-1]["reference"]
    yield row("cases:handed-in", "no version was downloaded",
              w.post(officer, "hand-ins", {"references": [approved], "on": day}),
              ("handed-in", approved, "--on", day))
    for act in "withdraw", "amend":
        yield Row(f"cases:{act}", "no PDF",
                  w.upload(w["reviewer"], f"filings/{act}?reference={w.reference}", NO_PDF),
                  w.command(w["reviewer"], "case", act, w.reference, "--request",
                            w.file("request.pdf", NO_PDF)), "PDF")
    yield row("cases:done", "no such task",
              w.post(officer, "filings/done",
                     {"filing": w.reference, "reference": w.reference, "task": "changed"}),
              ("done", w.reference, "--task", "changed"), "该待办")
    contract = w.spare[-1]["contract_no"]
    yield row("cases:take", "the court lists no such filing",
              w.post(officer, "restored/take", {"reference": "S0", "contract_no": contract}),
              ("take", "S0", "--contract", contract), "该待核实申请不存在")


def robots(w):
    officer, contract = w["officer"], w.spare[-1]["contract_no"]
    yield Row("robots:collect", "no time of day",
              w.post(officer, "robots/collect", {"contracts": [contract], "from": "25:00"}),
              w.command(officer, "robot", "collect", contract, "--from", "25:00"), "开始时间")
    yield Row("robots:reply", "no such question",
              w.post(officer, "robots/reply", {"question": 7, "answer": "1234"}),
              w.command(officer, "robot", "reply", 7, "1234"))
    for act in "stop", "again":
        yield Row(f"robots:{act}", "no such task", w.post(officer, f"robots/{act}", {"tasks": [7]}),
                  w.command(officer, "robot", act, 7), "任务")


def batch_files(w):
    name, content, operator = "repayment_20261230_9.txt", b"a|b\n1|2\n", w["operator"]

    def upload():
        """The page reads a batch in the background, and shows its outcome afterwards."""
        folder = operator.send_request("POST", "intake/uploads", b"{}").body["upload"]
        operator.send_request("POST", f"intake/files?upload={folder}&part=rows&number=1", content,
                              "application/octet-stream")
        [batch] = operator.ask("intake/batches", {
            "upload": folder, "batches": [{"number": 1, "name": name}]})["batches"]
        settle()
        return 400, {"detail": json.dumps(operator.ask(f"intake/batches/{batch}"),
                                          ensure_ascii=False)}

    yield Row("batches", "other columns than the mapping's", upload,
              w.command(None, "submit", w.file(name, content)), "事件编号")


def rows(w):
    suit = next(one for one in w.spare if len(
        w.desk.ask("yu", "show", one["reference"])[1]["suit"]["defendants"]) > 1)
    w.spare.remove(suit)
    yield from drafting(w, suit)
    yield from filing(w, suit["reference"])
    yield from robots(w)
    yield from batch_files(w)
