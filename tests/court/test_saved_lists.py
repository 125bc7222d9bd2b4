#!/usr/bin/env python3
"""The court's lists survive a restart without being built again, are ready before midnight, and
still change with the date and with their suits."""
import time
from datetime import date, datetime, timedelta

from support.clock import WITH_FAKETIME
from support.consortium import Checks, free_ports
from support.court.court_client import COURT, CourtPlatform, build_filing, filing_party
from support.court.court_commands import CourtCommands, configure_case_system
from support.court.court_restore import CourtPageClient
from support.court.court_services import CourtServices
from support.court.docket_form import enter_step
from support.waiting import is_listening, until

LISTS = ("inbox?view=decide", "inbox?view=accepted", "inbox?q=JJ-SERVED", "cases", "forwards")
NAME, HEARD_AFTER_DAYS, BORN_AFTER_DAYS = "云汀第一商店", 40, 50
check = Checks()


def id_number_born_on(day):
    body = f"379999{day:%Y%m%d}001"
    return body + "10X98765432"[sum(int(d) << (17 - i) for i, d in enumerate(body)) % 11]


class Court:
    def __init__(self, chain):
        self.chain, self.port = chain, free_ports(1)
        self.sql = chain.databases["court"].sql
        self.staff = None

    def sign_in(self, user):
        until(lambda: is_listening(self.port))
        self.staff = CourtPageClient(self.port, user)

    def start_on(self, day):
        ahead_s = datetime.fromisoformat(f"{day}T12:00+08:00").timestamp() - time.time()
        self.chain.start_program("court", "court", self.chain.place / "platform.yaml", {
            "LD_PRELOAD": WITH_FAKETIME, "FAKETIME": f"{int(ahead_s):+d}",
            "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0",
            "ASAN_OPTIONS": "verify_asan_link_order=0"})
        self.sign_in("judge")

    def restart_on(self, day):
        self.chain.stop("court")
        self.start_on(day)

    def ask(self, path, body=None):
        status, answer = self.staff.ask("POST" if body else "GET", path, body)
        assert status == 200, answer
        return answer

    def steps(self, reference):
        cases = self.ask("cases")
        return {row["next"]: row.get("on") for group in ("decide", "hearing", "others")
                for row in cases[group]["rows"] if row["reference"] == reference}

    def saved(self):
        return dict(self.sql("SELECT filed_id, ciphertext FROM filing_list_text"))

    def rebuild_on(self, day):
        """Returns the lists as they are built without saved texts, and waits until those are
        saved again."""
        self.chain.stop("court")
        self.sql("UPDATE filing_list_text SET ciphertext = ?", b"damaged")
        self.start_on(day)
        until(lambda: b"damaged" not in self.saved().values())
        return [self.ask(path) for path in LISTS]

    def saved_lists_on(self, day):
        """Returns the lists while no filing can be decrypted, so that only saved texts serve."""
        self.chain.stop("court")
        lines = self.sql("SELECT line, id FROM filed")
        self.sql("UPDATE filed SET line = ?", b"unreadable")
        self.start_on(day)
        answers = until(lambda: [self.staff.ask("GET", path) for path in LISTS],
                        lambda got: all(status == 200 for status, _ in got), seconds=30)
        for line in lines:
            self.sql("UPDATE filed SET line = ? WHERE id = ?", *line)
        return [answer for _, answer in answers]


def schedule_hearing(court, reference, day):
    enter_step(court.staff, f"cases/ccb.sd/{reference}",
               {"code": "hearing", "on": str(day), "time": "09:00", "room": "第一法庭"})


def file_suits(court, filer, today):
    plaintiff = filing_party("plaintiff", "91379999MA00000016")
    shop = filing_party("defendant", "92379999MA00000026", name=NAME)
    unborn = filing_party("defendant", id_number_born_on(today + timedelta(BORN_AFTER_DAYS)),
                          type="person", name="周建")
    filer.post(*(build_filing(reference, court=COURT, participants=[plaintiff, defendant])
                 for reference, defendant in (("SERVED", shop), ("HEARD", shop), ("NEW", unborn))))
    for reference in ("SERVED", "HEARD", "NEW"):
        court.ask(f"filings/ccb.sd/{reference}/acts", {"act": "accept"})
    until(lambda: court.ask("counts")["approved"] == 0)
    enter_step(court.staff, "cases/ccb.sd/SERVED", {"code": "served", "party": 2, "way": "post"})
    schedule_hearing(court, "HEARD", today + timedelta(HEARD_AFTER_DAYS))


def check_restart_and_midnight(court):
    deadline = date.fromisoformat(court.steps("SERVED")["答辩期届满"])
    next_day = deadline + timedelta(1)
    until(lambda: len(court.saved()) == 3)
    court.restart_on(deadline)
    check("the court fee becomes overdue", any("未缴纳" in step for step in court.steps("NEW")))
    after, before = court.rebuild_on(next_day), court.rebuild_on(deadline)
    check("no name is saved unencrypted",
          not any(NAME.encode() in text for text in court.saved().values()))
    check("a restarted court shows the saved lists", court.saved_lists_on(deadline) == before)
    check("the next day's lists were saved in advance",
          court.saved_lists_on(next_day) == after != before)


def check_later_days(court, today):
    """Each answer must be right although the texts of an earlier day have been saved."""
    def hearing_stages():
        return [stage for stage, group in court.ask("judgments").items()
                if isinstance(group, dict) and group["total"]]

    def has_wrong_number():
        row, = court.ask("inbox?q=JJ-NEW")["filings"]
        return any("公民身份号码有误" in hint["text"] for hint in row["hints"])
    hearing = today + timedelta(HEARD_AFTER_DAYS)
    check("a hearing lies ahead", hearing_stages() == ["scheduled"], hearing_stages())
    court.restart_on(hearing)
    check("on its day the case counts as heard",
          hearing_stages() == ["heard"] and "第一法庭" in court.steps("HEARD"))
    check("a birth date in the future is wrong", has_wrong_number())
    court.restart_on(today + timedelta(BORN_AFTER_DAYS))
    check("afterwards the case awaits its decision", "已开庭，待裁判" in court.steps("HEARD"))
    check("a birth date in the past is right", not has_wrong_number())


def check_change_after_saving(court, today):
    saved = court.sql("SELECT ciphertext, filed_id FROM filing_list_text")
    day = today + timedelta(BORN_AFTER_DAYS)
    schedule_hearing(court, "NEW", day + timedelta(HEARD_AFTER_DAYS))
    court.chain.stop("court")
    for row in saved:
        court.sql("UPDATE filing_list_text SET ciphertext = ? WHERE filed_id = ?", *row)
    court.start_on(day)
    check("texts saved before a change are not shown", "第一法庭" in court.steps("NEW"))


def main():
    with CourtPlatform() as chain:
        court, services = Court(chain), CourtServices(chain, loans=0)
        configure_case_system(chain, court_step_s=0)
        config = chain.place / "platform.yaml"
        config.write_text(f"pages_port: {court.port}\n{config.read_text('utf-8')}", "utf-8")
        services.start("cases")
        chain.start_all()
        filer = chain.start_platform()
        CourtCommands(chain)
        court.sign_in("clerk")
        today = date.fromisoformat(court.ask("session")["today"])
        file_suits(court, filer, today)
        check_restart_and_midnight(court)
        check_later_days(court, today)
        check_change_after_saving(court, today)
    check.finish()


main()
