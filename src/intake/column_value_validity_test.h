/* Tests whether a column of a sample file holds valid values for a record field, and finds the
 * conversion (such as a date format) that its cells need. It validates as the real import does. */
#pragma once
#include "base/time.h"
#include "intake/sample_file_reader.h"

enum { FIT_CELLS_MAX = 200 /* the most cells that are tested per column */ };

enum column_format_ambiguity {
    FIT_SURE,
    FIT_FEN_OR_YUAN,       /* Whole numbers, which could be fen or yuan. */
    FIT_FRACTION,          /* Rates below 1, which could be fractions, or monthly or daily rates. */
    FIT_DAY_ORDER,         /* Ambiguous dates such as 05/03/2026; no conversion is chosen. */
    FIT_DATE_WITHOUT_TIME, /* Dates without a time, where the field needs a time. */
    FIT_TIME_FORMAT,       /* Times such as 930, which could be 09:30 or 00:09:30. */
    FIT_UNKNOWN_CODES,     /* Values that are not among the field's choices. */
};
struct column_value_test_result {
    size_t filled_cells, valid_cells; /* The counts of non-empty cells and of valid cells. */
    /* The cell conversion, such as a date format, that makes the most cells valid. */
    struct conversion            conversion;
    enum column_format_ambiguity ambiguity;
};
struct column_value_test_options {
    struct time now;
    /* The cells come from a spreadsheet, so hand-typed formats are tolerated. */
    bool        is_spreadsheet;
    bool        amounts_may_be_fen;
};
enum gz_err column_test_values_against_field(const struct sample *s, size_t column,
                                             const struct kind_field         *f,
                                             struct column_value_test_options o,
                                             struct column_value_test_result *out);
/* Returns true if at least half the non-empty cells are valid, or if the cells are dates whose only
 * problem is an ambiguous day order or a missing time. An empty column also passes. */
bool        column_values_mostly_fit_field(const struct column_value_test_result *fit);
/* Sets *out if the column holds dates without a time, or with the 00:00:00 that databases add. */
enum gz_err column_holds_only_dates(const struct sample *s, size_t column, struct time now,
                                    bool *out);
/* Tests how well the column holds times of day, and in which format. */
enum gz_err column_test_values_as_times_of_day(const struct sample *s, size_t column,
                                               struct column_value_test_result *out);
