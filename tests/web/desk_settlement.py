"""For settlement.test.js: the plain loan that the script copies."""
import json

from desk_sentences import plain_loan


def prepare(world):
    (world.folder / "loan.json").write_text(json.dumps(plain_loan().items), "utf-8")
