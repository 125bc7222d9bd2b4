/* Parses the unit of a table's amounts, such as 单位：万元 ("unit: 10,000 yuan") or 币种：美元
 * ("currency: US dollar"). People write it above or beside the table, in the sheet's name, or after
 * a column's name. Pure. */
#pragma once
#include "base/bytes.h"

/* The enum below classifies what a text says about the unit of a table's amounts. If several values
 * apply, the one listed last wins. */
enum { SHEET_UNIT_TEXT_MAX = 1024 /* bytes of a text that are searched for a unit */ };
enum currency_unit_parse_status {
    UNIT_UNSAID,
    /* The text mentions a currency unit, but it may not apply to the table's amounts. */
    UNIT_UNCLEAR,
    UNIT_YUAN,    /* The unit is 10^power yuan. */
    UNIT_FOREIGN, /* A foreign currency. */
    /* The text is labelled as the unit but is not understood, such as "unit: 50,000 yuan". */
    UNIT_UNKNOWN,
    UNIT_CONFLICTING, /* The table states two units that contradict each other. */
};
struct sheet_unit {
    enum currency_unit_parse_status says;
    int power; /* The unit is 10^power yuan: 4 for 万元, and -2 for 分 (fen). */
};

/* Parses a text that consists only of a currency unit, such as 万元 (10,000 yuan). Surrounding
 * punctuation is ignored. */
struct sheet_unit sheet_unit_parse(struct bytes text);
/* Finds the currency unit that free text, such as a table's title, states for the table's amounts.
 * A plain amount, such as "a loan of 50,000 yuan", does not state a unit. Neither does the word
 * 单位 ("unit") where it means an organisation, as in 工作单位 ("employer"). */
struct sheet_unit sheet_unit_stated(struct bytes text);
/* Parses a cell in a column headed 单位 (unit) or 币种 (currency). */
struct sheet_unit sheet_unit_labelled(struct bytes text);
/* Returns the first text after a label such as "unit:" that looks like a currency unit but is not
 * understood, or an empty text if there is none. */
struct bytes      sheet_unit_find_unrecognised(struct bytes text);
/* Combines two currency units that were found in the same table. If they contradict each other, the
 * result is UNIT_CONFLICTING. */
struct sheet_unit sheet_unit_join(struct sheet_unit a, struct sheet_unit b);
const char       *sheet_unit_name(struct sheet_unit unit); /* Returns a name such as 万元. */
