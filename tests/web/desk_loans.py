"""A bank whose configuration names no settings for suits: the script enters them on the page."""
import re


def prepare(world):
    config = world.bank.read_text("utf-8")
    world.bank.write_text(re.sub(r"(?m)^suits:.*\n", "", config), "utf-8")
