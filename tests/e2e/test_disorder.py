#!/usr/bin/env python3
"""Bank, court and customer give one account of a loan, in whatever order its news arrives.

Lives of loans (disorder_lives.py) run through the HTTP interfaces of bank and court
(disorder_hands.py). After each step the script reads every page that speaks of the loan
(disorder_pages.py) and checks its rules (disorder_rules.py). Each life has a twin that is told in
order. A failure prints its rule, its seed and the steps so far, and the run goes on.

disorder_money.py adds further lives, which are numbered from 1001, and disorder_appeals.py those
from 2001. Those of disorder_imports.py, from 3001, come from a ledger of judged suits. Those of
disorder_routes.py, from 4001, draw a route to court, and those of disorder_blanks.py, from 5001,
the days that their ledger lacks. Those of disorder_intakes.py, from 6001, import their loan, with
or without its history.

To add a kind of news, give it a step in a life, a method of Hands, and its effect on the account.
"""
import argparse
import os
import signal
import sys

from support import schemas
from support.consortium import Consortium
from support.defendant_portal import DefendantPortal
from support.year.borrower import days
from support.year.simulation import set_simulated_date

from disorder_appeals import APPEALS_COVERING, APPEALS_FROM, make_appealed_life
from disorder_blanks import BLANKS_COVERING, BLANKS_FROM, make_blanked_life
from disorder_imports import IMPORTS_FROM, make_imported_life
from disorder_intakes import INTAKES_FROM, make_intake_lives
from disorder_lives import COVERING, DAYS, START, make_lives, with_twins
from disorder_money import MONEY_COVERING, MONEY_FROM, make_money_life
from disorder_play import Play
from disorder_routes import ROUTES_COVERING, ROUTES_FROM, make_routed_lives
from suit_year_world import SuitYearSimulation

FIRST_LIVES = [1, MONEY_FROM, APPEALS_FROM, IMPORTS_FROM, ROUTES_FROM, BLANKS_FROM, INTAKES_FROM]


def read_options():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--lives", type=int, default=len(COVERING))
    parser.add_argument("--life", type=int, action="append", help="only this one, counted from 1")
    parser.add_argument("--short", dest="life", action="store_const", const=FIRST_LIVES,
                        help="only the first life of each kind, as in CI")
    parser.add_argument("--seed", type=int, default=int(os.environ.get("GUZHENG_SEED", "1")))
    parser.add_argument("--patience", type=float, default=30,
                        help="seconds that a new kind of fault must last; 3 lists many faults fast")
    return parser.parse_args()


def main():
    options = read_options()
    more = max(len(MONEY_COVERING), options.lives // 6)
    appealed = options.lives // 6 or len(APPEALS_COVERING)
    imported = options.lives // 10 + 1
    routed = max(len(ROUTES_COVERING), options.lives // 10)
    blanked = max(len(BLANKS_COVERING), options.lives // 20)
    numbers = options.life or [*range(1, options.lives + 1), *range(MONEY_FROM, MONEY_FROM + more),
                               *range(APPEALS_FROM, APPEALS_FROM + appealed),
                               *range(IMPORTS_FROM, IMPORTS_FROM + imported),
                               *range(ROUTES_FROM, ROUTES_FROM + routed),
                               *range(BLANKS_FROM, BLANKS_FROM + blanked),
                               *range(INTAKES_FROM, INTAKES_FROM + 3 + options.lives // 12)]
    lives = make_lives([n for n in numbers if n < MONEY_FROM], options.seed)
    lives += [make_money_life(n, options.seed) for n in numbers if MONEY_FROM <= n < APPEALS_FROM]
    lives += [make_appealed_life(n, options.seed) for n in numbers
              if APPEALS_FROM <= n < IMPORTS_FROM]
    lives += [make_imported_life(n, options.seed) for n in numbers
              if IMPORTS_FROM <= n < ROUTES_FROM]
    lives += make_routed_lives([n for n in numbers if ROUTES_FROM <= n < BLANKS_FROM],
                               options.seed)
    lives += [make_blanked_life(n, options.seed) for n in numbers
              if BLANKS_FROM <= n < INTAKES_FROM]
    lives += make_intake_lives([n for n in numbers if n >= INTAKES_FROM], options.seed, lives)
    # The validator would take most of a long run's time, and the short run has the same routes.
    schemas.Api.is_checking = len(lives) <= len(COVERING + MONEY_COVERING + APPEALS_COVERING
                                                + ROUTES_COVERING + BLANKS_COVERING) + imported + 3
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    set_simulated_date(START - days(1))
    with Consortium() as chain:
        world = SuitYearSimulation(chain, with_twins(lives), 1 + options.seed % 2)
        party_page = DefendantPortal(chain)
        world.restart_on_day(START - days(1))
        play = Play(world, party_page, lives, options.patience)
        for today in DAYS:
            play.play(today)
        play.finish()


if __name__ == "__main__":
    main()
