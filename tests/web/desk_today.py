"""For today.test.js: the records of a loan, of which the script makes those whose rights end."""
import json

from desk_sentences import plain_loan


def prepare(world):
    (world.folder / "loan.json").write_text(json.dumps(plain_loan().items), "utf-8")
