/* What a person has chosen for a file's sheets, columns and unknown words. Everything is named by
 * its text and not by its place, so the same choices fit the next such file. */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "litigation/memory_pool.h"

/* X(constant, name in JSON, label) */
#define COLUMN_UNIT_TABLE(X)                                                                       \
    X(NONE, "", "")                                                                                \
    X(YUAN, "yuan", "元")                                                                          \
    X(WAN, "wan", "万元")                                                                          \
    X(FEN, "fen", "分")                                                                            \
    X(STATED, "stated", "表格写明的单位")                                                          \
    X(PERCENT, "percent", "年利率 %")                                                              \
    X(FRACTION, "fraction", "年利率，小数（0.06 即 6%）")                                          \
    X(PERMILLE_MONTH, "permille_month", "月利率 ‰")                                                \
    X(PERCENT_MONTH, "percent_month", "月利率 %")
enum column_unit {
#define COLUMN_UNIT_ENUM(constant, ...) IN_##constant,
    COLUMN_UNIT_TABLE(COLUMN_UNIT_ENUM)
#undef COLUMN_UNIT_ENUM
        COLUMN_UNITS
};
const char *sheet_choices_unit_name(enum column_unit unit);
const char *sheet_choices_unit_label(enum column_unit unit);

#define USE_AS_TEXT "text"
#define USE_NONE    "none"
struct column_choice {
    const char      *heading; /* whole, as the survey gives it */
    const char      *use;     /* a column's key, USE_AS_TEXT or USE_NONE */
    enum column_unit unit;
    enum column_unit stated; /* what the file itself said when this was chosen */
    bool             is_confirmed;
};
/* For a field without a column of its own: one value for the whole sheet, or the heading of a
 * column that another field has. If both are "", the field is unknown. */
struct field_choice {
    const char *field, *value, *column;
    bool        is_remembered; /* It was given for an earlier file, and only taken over. */
};
struct sheet_choice {
    const char *name;
    const char *kind; /* USE_NONE leaves the sheet out */
    struct {
        struct column_choice *all;
        size_t                n;
    } columns;
    struct {
        struct field_choice *all;
        size_t               n;
    } fields;
    /* The heading of the debt's total (sheet_debt.h); "" if no column is that; NULL if unsaid. */
    const char *total;
    const char
        *reason; /* why its debt was confirmed against the bank's own figure; or NULL, or "" */
    /* No row has had two amounts that could be interest yet, so an overlap could not show. */
    bool is_untested;
};
/* A loan's debt in yuan, as a person has read it in the bank's own system (sheet_debt_question.h).
 */
struct typed_debt {
    const char *loan, *amount, *reason;
};
/* `means` is "" if the cell is to count as empty. The word is then kept as labelled text. */
struct word_choice {
    const char *field, *word, *means;
};
/* {0} has no choices. What they do not name is guessed. */
struct sheet_choices {
    struct memory_pool pool;
    struct {
        struct sheet_choice *all;
        size_t               n;
    } sheets;
    struct {
        struct word_choice *all;
        size_t              n;
    } words;
    struct {
        struct typed_debt *all;
        size_t             n;
    } debts;
    /* These answer for every sheet, since a command names no single sheet or column. */
    bool        is_all_confirmed;
    const char *total;
    const char *kind; /* of what would be a sheet of balances; "" or NULL if unsaid */
};
void sheet_choices_fini(struct sheet_choices *c);

/* The schema is SheetChoices in data/api/pages/bank/import_sheets.json. Decoding adds to *out, and
 * returns GZ_MALFORMED with *why. Of two choices for one thing the first counts, so several
 * remembered ones are decoded into one struct, newest first. */
enum gz_err sheet_choices_decode(const json_t *json, struct sheet_choices *out, struct buf *why);
enum gz_err sheet_choices_encode(const struct sheet_choices *c, json_t **out);
