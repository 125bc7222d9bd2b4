"""The desk under `people: named`. Its three members of staff have accounts from before."""
import json

from support.named import PASSWORD, Named
from support.waiting import is_listening, until


def prepare(world):
    start_open = world.start

    def start():
        court = Named(world.platform, court=True)
        start_open()
        world.chain.stop("bank")
        bank = Named(world.bank)
        world.chain.start_all()
        bank.open(world.told["BANK"])
        until(lambda: is_listening(int(world.told["COURT"].rpartition(":")[2])))
        people = {"sec": bank.sec, "ops": bank.ops, "court": court.sec}
        for person in people.values():
            person.code()  # which frees the codes that the set-up has used
        world.told |= {"PASSWORD": PASSWORD,
                       "SECRETS": json.dumps({key: one.secret for key, one in people.items()})}

    world.start = start
