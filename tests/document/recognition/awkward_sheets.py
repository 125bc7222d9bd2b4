"""Sheets on which papers were laid without care, or were covered. They are in no family: of some
nothing is asked but that what could not be read is named."""
from drawn_papers import on_one_sheet, some_back, some_front

A5 = (148, 210)


def cards_turned(rng):
    """A second card on its side, and a back on its head."""
    sheet, says = on_one_sheet(rng, A5, (some_front(rng), 74, 35))
    for (card, own), y, degrees in ((some_back(rng), 95, 180), (some_front(rng), 167, 90)):
        sheet.overlay(card, 74, y, degrees)
        says += own
    return sheet, says


def second_card_askew(rng):
    sheet, says = on_one_sheet(rng, A5, (some_front(rng), 74, 45))
    card, own = some_front(rng)
    sheet.overlay(card, 74, 140, rng.uniform(16, 26))
    return sheet, says + own


def front_under_dark_watermark(rng):
    sheet, says = on_one_sheet(rng, A5, (some_back(rng), 74, 45), (some_front(rng), 74, 150))
    for y in range(110, 200, 9):
        for x in (30, 74, 118):
            sheet.write(rng, x, y, "仅供贷款审批使用", ("hei", 5, (60, 60, 60)), 30)
    return sheet, says
