/* Parses a column header as people write it, with extras such as an asterisk, a currency unit or
 * the remark "required". Pure. */
#pragma once
#include "intake/sheet_currency_unit.h"

/* A column header longer than this, in bytes, is not searched for extras such as a currency
 * unit. */
enum { HEADER_TEXT_MAX = 512 };

struct header_text {
    /* The column's name: the header cell without asterisks, colons and bracketed remarks. */
    struct bytes      name;
    struct sheet_unit unit; /* The unit of the column's amounts. */
    bool              is_percent;
};
/* Strips a bracketed unit, input instruction or date pattern from a column header. Other bracketed
 * text is part of the name: 余额（本金）, "balance (principal)", is a different column from
 * 余额. */
struct header_text header_text_read(struct bytes cell);
/* Returns true if `cell` equals `header` apart from spaces and line ends. */
bool               header_text_is(struct bytes cell, struct bytes header);
/* Returns true for the header of a row-number column, such as 序号 ("No."). */
bool               header_text_counts_rows(struct bytes cell);
