"""For privacy.test.js: the staff who write and publish agreements, and the first borrower."""
from add_borrowers import parties


def prepare(world):
    world.staff = [("ruolan", "protection", "徐若兰", "云汀分行"),
                   ("liang", "chief", "梁振宇", "云汀分行")]
    world.environment["BORROWER"] = next(parties(world.loans))["证件号码"]
