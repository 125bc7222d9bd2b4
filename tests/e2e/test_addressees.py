#!/usr/bin/env python3
"""Two guarantors of one name are told apart in records, forms and papers, and a queued reminder to
pay reaches only those who should still pay. The loans are those of test_disorder.py."""
import json
import signal
import sys
import time

from support.bank.mock_app_server import AppMessageHandler, start_mock_app_server
from support.consortium import Consortium
from support.defendant_portal import DefendantPortal
from support.waiting import until
from support.year.borrower import GUARANTOR, days
from support.year.simulation import set_simulated_date

from disorder_lives import (COVERING, FIRST_INSTALMENT, NAMESAKE, START, make_lives, step,
                            with_twins)
from disorder_play import Play
from suit_year_hands import offered
from suit_year_world import SuitYearSimulation

PLAIN_PLAN = COVERING.index(("plan", {"paid late"})) + 1
NAMESAKES = COVERING.index(("namesakes", {"notice by name"})) + 1


def take(play, life, one):
    for wait in play.hands.take(life, one):
        until(wait)


def label_of(person):
    return f"{person.name}（尾号{person.id_number[-4:]}）"


def check_unclear_notice(play, life):
    officer, route, check = play.staff["officer"], f"suits/{life.handle}/days", play.check

    def has_task():
        return any(duty["code"] == "party_unclear" for duty in officer.todo_items())

    def letters(party):
        phone = play.phones.phone(life.people[party].id_number)
        return sum(record["kind"] == "loan.notice"
                   for record in phone.ask(f"loans/{life.handle}/records")["records"])

    take(play, life, step("notice_by_name", START))
    until(has_task)
    [ask] = officer.ask(route)["asks"]
    said = {"act": "name_party", **offered(ask, "name_party")["with"], "reason": "对照回执"}
    status, _ = officer.send(route, {**said, "party": life.people[GUARANTOR].name})
    check("the shared name is no answer", status == 400, status)
    officer.ask(route, {**said, "party": label_of(life.people[NAMESAKE])})
    until(lambda: not has_task() and letters(NAMESAKE) == 1)
    periods = [row["party"] for row in officer.ask(route)["rows"] if row["code"] == "guarantee"]
    check("the notice counts for the one whom staff name, and only he sees it",
          periods == [label_of(life.people[GUARANTOR])] and letters(GUARANTOR) == 0, periods)


def check_suit(play, life):
    labels = [label_of(life.people[party]) for party in (GUARANTOR, NAMESAKE)]
    officer, check = play.staff["officer"], play.check
    take(play, life, step("file", START))
    reference = life.suit.reference
    case = play.courts.person(life, "clerk").ask(f"cases/{play.courts.name(reference)}")
    for page, answer in {"the clerk's forms": case["forms"], "the court's parties": case["parties"],
                         "the bank's forms": officer.ask(f"suits/{reference}/days")["acts"],
                         "the evidence": officer.ask(f"suits/{reference}")["suit"]["evidence"],
                         "the case": officer.ask(f"suits/{reference}/timeline")}.items():
        text = json.dumps(answer, ensure_ascii=False)
        check(f"{page} tell them apart", all(label in text for label in labels), text[:600])


def check_reminders(play, lives):
    paying, dead, bankrupt, owing = lives
    AppMessageHandler.is_down = True
    for life in lives:
        take(play, life, step("agree_plan", START))
    eve = FIRST_INSTALMENT - days(1)
    play.begin_day(eve)
    until(lambda: AppMessageHandler.refused)
    time.sleep(2)  # for the pass that queues the others
    until(play.hands.push(paying, "loan.repayment", "1", eve, play.hands.booking(paying, "1")[0]))
    for life, status in (dead, "死亡"), (bankrupt, "破产受理"):
        until(play.hands.push(life, "loan.status", "status", eve, {"status": status}))
    AppMessageHandler.is_down = False
    play.begin_day(FIRST_INSTALMENT)

    def reminded():
        messages = [json.loads(body) for _, body in AppMessageHandler.requests]
        return {m["data"]["link"].split("/")[-1] for m in messages if m["type"] == "instalment.due"}

    until(lambda: len(AppMessageHandler.requests) > 1 and reminded())
    time.sleep(2)  # for a message that must not come
    play.check("only the borrower who still has to pay is reminded",
               reminded() == {owing.handle}, reminded())


def main():
    lives = make_lives([NAMESAKES, PLAIN_PLAN, PLAIN_PLAN + 1], 1)
    namesakes, *plans = lives
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    set_simulated_date(START - days(1))
    with Consortium() as chain:
        world = SuitYearSimulation(chain, with_twins(lives), 2)
        start_mock_app_server(world.bank)
        party_page = DefendantPortal(chain)
        world.restart_on_day(START - days(1))
        play = Play(world, party_page, lives, 0)
        play.begin_day(START)
        check_unclear_notice(play, namesakes)
        check_suit(play, namesakes)
        check_reminders(play, with_twins(plans))
    play.check.finish()


if __name__ == "__main__":
    main()
