"""The desk under `people: named`. Its three members of staff have accounts from before."""
import json

from support.named_accounts import PASSWORD, NamedAccounts
from support.waiting import is_listening, until


def prepare(world):
    start_open = world.start

    def start():
        court = NamedAccounts(world.platform, court=True)
        start_open()
        world.chain.stop("bank")
        bank = NamedAccounts(world.bank)
        world.chain.start_all()
        bank.sign_in_administrators(world.environment["BANK"])
        until(lambda: is_listening(int(world.environment["COURT"].rpartition(":")[2])))
        people = {"sec": bank.sec, "ops": bank.ops, "court": court.sec}
        for person in people.values():
            person.one_time_code()  # which frees the codes that the set-up has used
        world.environment |= {"PASSWORD": PASSWORD, "SECRETS": json.dumps(
            {key: one.secret for key, one in people.items()})}

    world.start = start
