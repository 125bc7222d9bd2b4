#!/usr/bin/env python3
"""The steps before the hearing are due exactly while the docket lacks them, and uploaded notices
reach only their own case. The case system gives only numbers. All people are invented."""
import io
import json
import subprocess
from datetime import date, timedelta

from PIL import Image

from support.consortium import Checks, free_ports
from support.court.court_client import PDF, ROOT, CourtPlatform, build_filing, filing_party
from support.court.court_commands import CourtCommands, configure_case_system
from support.court.court_restore import CourtPageClient
from support.court.court_services import CourtServices
from support.court.docket_form import send_step
from support.court.judgment_pdfs import text_to_pdf
from support.documents.court_notices import merged, scan
from support.waiting import until

check = Checks()
STEPS = ["notice", "served", "assigned", "fee_paid", "hearing"]
SUITS = ("PLAIN", "ABROAD", "CHALLENGED", "WITHDRAWN", "HEARD", "DECIDED", "BOOKED", "ASKED")
PARTICIPANTS = [filing_party("plaintiff", "91379999MA00000016", name="示例银行"),
                filing_party("defendant", "379999198501010012", name="宋海", type="person"),
                filing_party("defendant", "E12345678", name="罗春燕", type="person")]


class Court:
    def __init__(self, chain):
        self.port, services = free_ports(1), CourtServices(chain, loans=0)
        configure_case_system(chain, court_step_s=0)
        shipped, config = ROOT / "data/court/case-system-2020.json", chain.place / "platform.yaml"
        mapping, rules = (json.loads(path.read_bytes())
                          for path in (shipped, ROOT / "data/court/policy-1.json"))
        del mapping["file_path"], mapping["paper_path"], mapping["says"]["fee"]
        (chain.place / "mapping.json").write_text(json.dumps(mapping), "utf-8")
        (chain.place / "rules").mkdir()
        (chain.place / "rules/1.json").write_text(json.dumps({**rules, "sandbox": True}), "utf-8")
        config.write_text(config.read_text("utf-8").replace(str(shipped), "mapping.json")
                          + f"policies: rules\npages_port: {self.port}\n", "utf-8")
        chain.start_all()
        services.start("cases")
        self.filer, self.commands = chain.start_platform(), CourtCommands(chain)
        self.clerk, self.judge, self.other = (CourtPageClient(self.port, name)
                                              for name in ("clerk", "judge", "other"))
        self.filer.post(*(build_filing(name, participants=PARTICIPANTS) for name in SUITS),
                        build_filing("CHARGED", batch="sandbox:accept"), build_filing("WAITING"))
        for name in SUITS:
            self.commands.act("clerk", "accept", name)
        until(lambda: len(self.listed()) == len(SUITS) + 1)
        self.today = date.fromisoformat(self.clerk.call("GET", "session")[1]["today"])

    def listed(self, user=None):
        return {row["reference"]: row["pretrial"]
                for row in (user or self.clerk).call("GET", "pretrial")[1]["rows"]}

    def case(self, name):
        return self.clerk.call("GET", f"cases/ccb.sd/{name}/pretrial")[1]

    def due(self, name):
        """Returns the due steps, on which the list and the case must agree."""
        steps = self.case(name).get("pretrial", [])
        assert self.listed().get(name, []) == steps, (name, steps, self.listed())
        return steps

    def send(self, name, code, user=None, pdf=None, **members):
        return send_step(user or self.clerk, f"cases/ccb.sd/{name}", {"code": code, **members}, pdf)

    def enter(self, *step, **members):
        status, answer = self.send(*step, **members)
        assert status == 200, answer
        return answer

    def book(self, name, days):
        self.enter(name, "hearing", on=str(self.today + timedelta(days)), time="09:00", room="一庭")

    def days_to_answer(self, name):
        last = self.case(name).get("answer_by")
        assert last == self.clerk.call("GET", f"cases/ccb.sd/{name}")[1].get("answer_by"), name
        return last and (date.fromisoformat(last) - self.today).days

    def unserved(self, name):
        count = self.case(name)["unserved"]
        assert count == self.clerk.call("GET", f"cases/ccb.sd/{name}")[1]["unserved"], name
        return count

    def to_serve(self, name):
        """Returns the places of the defendants under 待送达被告."""
        rows = self.clerk.call("GET", "forwards")[1]["services"]["rows"]
        return [row["place"] for row in rows if row["reference"] == name]

    def notice(self, name, defendant="宋海"):
        return (f"受理案件通知书\n{self.case(name)['case_number']}\n示例银行：\n"
                f"你单位与{defendant}金融借款合同纠纷一案，本院已立案受理。\n")

    def upload(self, pdf, names=SUITS, user=None):
        status, answer = (user or self.clerk).call(
            "POST", "pretrial/notices",
            {"cases": [{"organisation": "ccb.sd", "reference": name} for name in names]},
            {"paper/1": ("a.pdf", pdf)})
        return status, answer.get("detail", answer.get("reference"))


def scan_of(text):
    drawn = subprocess.check_output(["pdftoppm", "-r", "200", "-gray", "-"],
                                    input=text_to_pdf(text))
    file = io.BytesIO()
    Image.open(io.BytesIO(drawn)).save(file, "PDF", resolution=200)
    return file.getvalue()


def check_ended_cases(court):
    check("every step is due at first", all(court.due(name) == STEPS for name in SUITS))
    court.enter("DECIDED", "dismissed", court.judge, PDF)
    court.book("HEARD", 0)
    (ruling := court.commands.chain.folder / "ruling.pdf").write_bytes(PDF)
    assert court.commands.act("judge", "withdraw", "WITHDRAWN", "--ruling", ruling)["state"]
    for name in "WAITING", "DECIDED", "HEARD", "WITHDRAWN":
        check(f"{name} has no step", not court.due(name) and not court.case(name)["is_open"])
    check("a withdrawn case gets no judge",
          court.send("WITHDRAWN", "assigned", judge="傅")[0] == 409)
    check("another court sees nothing", court.listed(court.other) == {}
          and court.other.call("GET", "cases/ccb.sd/PLAIN/pretrial")[0] == 404)


def check_notices(court):
    own = text_to_pdf(court.notice("PLAIN"))
    for what, answer, status, words in (
            ("a judge's", court.upload(own, user=court.judge), 403, ""),
            ("another court's", court.upload(own, user=court.other), 404, ""),
            ("one for a case that is not ticked", court.upload(own, ["ABROAD"]), 400, "不在本批"),
            ("too many cases", court.upload(own, ["PLAIN"] * 201), 400, "至多 200 件"),
            ("a blank scan", court.upload(scan()), 400, "案号"),
            ("a scan that names another defendant",
             court.upload(scan_of(court.notice("PLAIN", "宋海涛"))), 400, "未读到该案被告"),
            ("two notices in one file", court.upload(text_to_pdf(
                court.notice("ABROAD") + "略\n" * 30 + court.notice("PLAIN"))),
             400, "每案一个文件"),
            ("also if the second case is not ticked", court.upload(merged(
                text_to_pdf(court.notice("ABROAD")), own), ["ABROAD"]), 400, "每案一个文件"),
            ("a withdrawn case's", court.upload(text_to_pdf(court.notice("WITHDRAWN"))), 409,
             "已终结")):
        check(f"refused: {what}", answer[0] == status and words in answer[1], answer)
    check("and none was sent", court.due("PLAIN") == court.due("ABROAD") == STEPS)
    answer = court.upload(scan_of(court.notice("PLAIN")))
    check("a scan finds its case", answer == (200, "PLAIN") and court.due("PLAIN") == STEPS[1:],
          answer)
    check("a second notice is refused", court.upload(own)[0] == 409)


def check_plain_case(court):
    court.enter("PLAIN", "service_failed", party=3)
    check("no period runs before a service", court.days_to_answer("PLAIN") is None)
    seen = court.case("PLAIN")["version"]
    version = court.enter("PLAIN", "served", party=2, way="post", version=seen)["version"]
    check("one defendant is still to serve", "served" in court.due("PLAIN")
          and 15 <= court.days_to_answer("PLAIN") < 30)
    check("a table that has not seen this service enters nothing",
          court.send("PLAIN", "served", party=3, way="post", version=seen)[0] == 409)
    court.enter("PLAIN", "defence", party=2, version=version)
    check("an answer ends the wait for it", court.days_to_answer("PLAIN") is None)
    court.enter("PLAIN", "dropped", court.judge, party=3)
    check("a dropped defendant needs no service", court.due("PLAIN") == STEPS[2:])
    court.enter("PLAIN", "assigned", judge="傅嘉懿")
    check("an assigned case is only its judge's", court.due("PLAIN") == STEPS[3:]
          and "PLAIN" not in court.listed(court.judge) and "ABROAD" in court.listed(court.judge))
    paid = len(court.enter("PLAIN", "fee_paid")["docket"])
    court.book("PLAIN", 1)
    check("nothing is left", court.due("PLAIN") == [] and court.case("PLAIN")["is_open"])
    court.enter("PLAIN", "struck", entry=paid, text="误登")
    check("a struck payment is due again", court.due("PLAIN") == ["fee_paid"])


def check_hearing_before_service(court):
    def is_warned():
        heading = court.clerk.call("GET", "cases/ccb.sd/BOOKED")[1]["heading"]
        assert ("请改期" in str(heading)) == ("hearing" in court.due("BOOKED")), heading
        return "请改期" in str(heading)

    check("both defendants' periods are unknown", court.unserved("BOOKED") == 2)
    court.book("BOOKED", 4)
    assert not is_warned()
    entry = len(court.enter("BOOKED", "served", party=2, way="post")["docket"])
    check("a later service warns of the booked hearing",
          is_warned() and court.unserved("BOOKED") == 1)
    court.enter("BOOKED", "struck", entry=entry, text="误登")
    check("unless it is struck", not is_warned())
    court.enter("BOOKED", "served", party=2, way="post")
    court.book("BOOKED", 5)
    check("whoever books after the service has been asked already", not is_warned())
    court.book("BOOKED", 40)
    court.enter("BOOKED", "defence", party=3)
    check("a defendant who has answered holds nothing back", court.unserved("BOOKED") == 0)
    court.enter("BOOKED", "served", party=3, way="post", text="被告罗春燕签收，被告一宋海在场")
    check("nor does a period that ends before the hearing", not is_warned())
    remark = court.clerk.call("GET", "cases/ccb.sd/BOOKED")[1]["docket"][-1]["text"]
    check("a masked name says its role once", remark.endswith("；被告二签收，被告一在场"), remark)


def check_choices(court):
    own, other = (user.call("GET", "pretrial/choices")[1] for user in (court.clerk, court.other))
    judge, clerk = (user.call("GET", "session")[1]["person"] for user in (court.judge, court.clerk))
    check("a court chooses among its own judges",
          judge in own["judges"] and clerk not in own["judges"] and judge not in other["judges"],
          (own["judges"], other["judges"]))


def check_doubts(court):
    cases = [{"organisation": "ccb.sd", "reference": "ASKED"}]

    def preview(step):
        answer = court.clerk.call("POST", "pretrial/doubts", {**step, "cases": cases})[1]
        return answer["doubts"] + [one["says"] for one in answer["periods"] if one["is_early"]]

    def hearing(day, time="09:00", **more):
        return {"code": "hearing", "on": str(day), "time": time, "room": "一庭", **more}

    def first_day(start, *, is_rest):
        days = (start + timedelta(n) for n in range(30))
        return next(day for day in days if (day.weekday() > 4) == is_rest
                    and ("休息日" in str(preview(hearing(day)))) == is_rest)

    def asks(name, step, *words):
        """The form shows beforehand what the entry is refused for."""
        before, shown = court.case("ASKED")["version"], preview(step)
        status, answer = court.send("ASKED", confirm=False, **step)
        is_stored = court.case("ASKED")["version"] != before
        check(name, len(shown) == len(words) and is_stored != bool(words)
              and status == (409 if words else 200)
              and all(word in doubt and doubt in answer["detail"]
                      for word, doubt in zip(words, shown, strict=True)), (shown, answer))

    far = first_day(court.today + timedelta(60), is_rest=False)
    asks("no day is safe before the service", hearing(far), "2 名被告尚未送达")
    for party in 2, 3:
        court.enter("ASKED", "served", party=party, way="post")
    last = court.today + timedelta(court.days_to_answer("ASKED"))
    asks("nor is the last day to answer", hearing(last), "不能缺席判决")
    asks("the next working day is", hearing(first_day(last + timedelta(1), is_rest=False)))
    rest = first_day(far, is_rest=True)
    asks("a rest day and the night are named together", hearing(rest, "07:59"), "休息日", "07:59")
    asks("the day ends at six", hearing(far, "18:00"), "18:00")
    asks("and begins at eight", hearing(far, "08:00"))
    asks("a hearing's judge needs an account", hearing(far, judge="查无此人"), "查无此人")
    judge, clerk = (user.call("GET", "session")[1]["person"] for user in (court.judge, court.clerk))
    asks("a clerk is no judge", {"code": "assigned", "judge": clerk}, "在办案件")
    asks("the court's own judge is", {"code": "assigned", "judge": f" {judge} "})
    words = ("docket", "ASKED", "--code", "hearing", "--on", str(rest), "--set", "time=03:00",
             "--set", "room=一庭")
    check("a command confirms with its option", court.commands.act("clerk", *words) == 1
          and court.commands.act("clerk", *words, "--confirm") != 1
          and court.case("ASKED")["hearing"]["on"] == str(rest))


def check_charged_fee(court):
    check("a charged fee is due", "fee_paid" in court.due("CHARGED")
          and "fee" in court.case("CHARGED") and "fee" not in court.case("PLAIN"))
    court.enter("CHARGED", "fee_paid")
    check("until it is paid, which happens once", "fee_paid" not in court.due("CHARGED")
          and court.send("CHARGED", "fee_paid")[0] == 409)


def check_publication_abroad(court):
    def questions():
        return ["domicile_question" in party for party in court.case("ABROAD")["parties"]]
    check("a passport raises the question of domicile", questions() == [False, True])
    court.enter("ABROAD", "served", party=3, way="publication", published_on=str(court.today))
    check("a published defendant no longer waits for service",
          court.to_serve("ABROAD") == [2] and court.unserved("ABROAD") == 1)
    court.enter("ABROAD", "served", party=2, way="direct")
    check("a publication needs no further entry, and its period to answer follows it",
          "served" not in court.due("ABROAD") and 45 <= court.days_to_answer("ABROAD") < 60)
    court.enter("ABROAD", "domicile", party=3, result="abroad")
    check("both periods are doubled abroad",
          questions() == [False, False] and 90 <= court.days_to_answer("ABROAD") < 105)


def check_challenge(court):
    court.enter("CHALLENGED", "jurisdiction_objection", party=2)
    check("no hearing is due while a challenge waits", court.due("CHALLENGED") == STEPS[:-1])
    court.enter("CHALLENGED", "jurisdiction_decided", court.judge, PDF, result="rejected", party=2)
    check("nor before its ruling is final", court.due("CHALLENGED") == STEPS[:-1])


def main():
    with CourtPlatform() as chain:
        court = Court(chain)
        for run in (check_ended_cases, check_notices, check_plain_case, check_charged_fee,
                    check_publication_abroad, check_challenge, check_hearing_before_service,
                    check_choices, check_doubts):
            run(court)
    check.finish()


if __name__ == "__main__":
    main()
