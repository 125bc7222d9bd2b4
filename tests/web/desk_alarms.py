"""For alarms.test.js: an operator and a chief, and an assessment that ends in some months."""
from datetime import date, timedelta


def prepare(world):
    world.staff = [("ren", "operator", "任建军", "云汀分行"), ("lu", "chief", "陆明远", "云汀分行")]
    world.configure(world.bank,
                    f"expires: [{{what: 安全评估, until: {date.today() + timedelta(days=120)}}}]")
