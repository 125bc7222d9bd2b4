/* Converts values shown by a website to the standard form used in evidence records. For example,
 * 20260321 becomes 2026-03-21, a monthly rate of 3.625‰ becomes the annual rate 4.35, and a code
 * such as RM04 becomes its meaning. This module does no I/O. */
#pragma once
#include "intake/sheet_currency_unit.h"
#include "robot/label_dictionary.h"

/* The result of a conversion. Unless it is NORMALISE_DONE, the text is output unchanged. */
enum normalise_result {
    NORMALISE_DONE,
    NORMALISE_UNRECOGNISED, /* The text is neither a known code nor a valid value of its type. */
    /* This result and the following ones mean that the text looks like a valid value, but could be
     * misread. */
    NORMALISE_UNCLEAR_UNIT,     /* An amount whose unit is unclear or contradictory. */
    NORMALISE_FOREIGN_CURRENCY, /* An amount in a foreign currency. */
    NORMALISE_IMPLAUSIBLE_RATE, /* A rate that is implausible in its apparent unit. */
};
/* A value read from a web page, with the surrounding texts that may state its unit. The nearest
 * such text counts. */
struct displayed_value {
    struct bytes      text;
    struct bytes      label; /* The label above or beside the value. */
    /* In a table with several header rows, the headers above the value's own column header. */
    struct bytes      parent_headers;
    struct sheet_unit unit; /* The unit stated for the whole table. */
};
/* Appends the value in its standard form to `out`. `codes` is the website's own list of what its
 * codes mean, as rows of {"参数类别","代码","含义"} (category, code, meaning), or NULL. */
enum gz_err normalise_field_value(const struct label_dictionary_entry *entry,
                                  const struct displayed_value *from, const json_t *codes,
                                  struct buf *out, enum normalise_result *result);
