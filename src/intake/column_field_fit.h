/* Tests whether a sample column's cells are valid values of a field, and finds the conversion that
 * they need. Uses the same validation as batch intake. */
#pragma once
#include "base/time.h"
#include "intake/sample_file_reader.h"

enum { FIT_CELLS_MAX = 200 /* the most cells that are tested per column */ };

enum column_ambiguity {
    FIT_SURE,
    FIT_FEN_OR_YUAN,       /* Whole numbers, which could be fen or yuan. */
    FIT_FRACTION,          /* Rates below 1, which could be fractions, or monthly or daily rates. */
    FIT_DAY_ORDER,         /* Ambiguous dates such as 05/03/2026; no conversion is chosen. */
    FIT_DATE_WITHOUT_TIME, /* Dates without a time, where the field needs a time. */
    FIT_TIME_FORMAT,       /* Times such as 930, which could be 09:30 or 00:09:30. */
    FIT_UNKNOWN_CODES,     /* Values that are not among the field's choices. */
};
struct column_field_fit {
    size_t filled_cells, valid_cells; /* The counts of non-empty cells and of valid cells. */
    struct conversion     conversion; /* The conversion that the mapping needs. */
    enum column_ambiguity ambiguity;
};
struct column_fit_options {
    struct time now;
    /* Read cells as a mapping with `spreadsheet: true` does, tolerating hand-typed formats. */
    bool        is_spreadsheet;
    bool        amounts_may_be_fen;
};
enum gz_err column_fit_test_against_field(const struct sample *s, size_t column,
                                          const struct kind_field *f, struct column_fit_options o,
                                          struct column_field_fit *out);
/* Returns true if at least half the non-empty cells are valid, or if the cells are dates whose only
 * problem is an ambiguous day order or a missing time. An empty column also passes. */
bool        column_fit_is_good(const struct column_field_fit *fit);
/* Sets *out if the column holds dates without a time, or with the 00:00:00 that databases add. */
enum gz_err column_holds_only_dates(const struct sample *s, size_t column, struct time now,
                                    bool *out);
/* Tests how well the column holds times of day, and in which format. */
enum gz_err column_fit_test_as_time_of_day(const struct sample *s, size_t column,
                                           struct column_field_fit *out);
