/* Detects cells that hold no real value. Pure. These are:
 * - placeholders for nothing (NULL, -, 无) or for the cell above (同上);
 * - names and numbers that an export has masked (周*梅);
 * - numbers that a spreadsheet has turned into dates (3-12 becomes 3月12日). */
#pragma once
#include "base/bytes.h"

enum cell_placeholder_kind {
    SIGN_VALUE,   /* An ordinary value. */
    SIGN_PROGRAM, /* A placeholder that programs write for an empty cell: NULL, (null), NaN. */
    /* A placeholder that people write for an empty cell, such as - or N/A. In free text it may be a
     * real answer. */
    SIGN_PERSON,
    SIGN_ABOVE, /* A ditto: the same as in the row above. */
};
/* Classifies a cell as a real value or a placeholder. `text` must be non-empty UTF-8 without
 * leading or trailing spaces. */
enum cell_placeholder_kind cell_sign_of(struct bytes text);
/* Returns true if the text consists only of dashes, of any kind and number. */
bool                       cell_sign_is_line(struct bytes text);

enum masked_text {
    MASKED_NUMBER,
    MASKED_ADDRESS, /* An address, where XX路 ("XX Road") also counts as masked. */
    /* A person's name. Here 某 ("so-and-so"), as in 周某, also counts as masking. */
    MASKED_NAME
};
bool cell_sign_is_masked(struct bytes text, enum masked_text is);

enum made_day {
    MADE_NO_DAY,
    MADE_DAY,       /* Certainly a date, such as 3月12日, 12-Mar or Mar-26. */
    MADE_DAY_LIKELY /* Probably a date, such as 2026/3/12, but possibly a real identifier. */
};
/* Checks whether a spreadsheet has turned an identifier into a date. */
enum made_day cell_sign_made_day(struct bytes text);
/* Removes the quotation marks, of any kind, that enclose a whole cell: “Lin” becomes Lin. A cell in
 * which only parts are quoted, such as “A” and “B”, is returned unchanged. */
struct bytes  cell_sign_unquote(struct bytes cell);
