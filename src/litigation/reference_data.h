/* The holidays and quotes of the loan prime rate (LPR): the tables in data/legal, and what an
 * operator has added or corrected. docs/ops/monitoring.md describes his text. The data hold for the
 * whole process, and are the one mutable global of the pure layers. */
#pragma once
#include "base/buf.h"
#include "base/date.h"

#define REFERENCE_DATA_FILE "reference-data.txt" /* in the data folder, or a pair's shared one */

enum { REFERENCE_YEAR_FIRST = 2019, REFERENCE_YEARS = 80, REFERENCE_MONTHS = REFERENCE_YEARS * 12 };
enum reference_day { REFERENCE_DAY_USUAL, REFERENCE_DAY_REST, REFERENCE_DAY_WORKED };

/* One announcement of the loan prime rate (LPR). The rates are annual, in parts per million. */
struct prime_rate_announcement {
    struct date from;
    int32_t     one_year, five_years;
};

struct reference_data {
    /* Cache keys for the holidays alone, and for everything. They are 0 if nothing is added. */
    uint64_t                       calendar_version, version;
    bool                           has_year[REFERENCE_YEARS];
    uint8_t                        days[REFERENCE_YEARS][12][31]; /* enum reference_day */
    /* The operator's quotes and corrections, by month. A month without one has the day 0. */
    struct prime_rate_announcement written[REFERENCE_MONTHS];
    /* The first stored line that does not count, or 0. A new text with such a line is refused. */
    int                            ignored_line;

    /* All quotes in force, by day, and the last day that they cover. */
    size_t                         quotes_n;
    struct prime_rate_announcement quotes[REFERENCE_MONTHS];
    struct date                    last_lpr_day;
};

/* GZ_MALFORMED: *why has the first wrong line and its cause, and *out is of no use. */
enum gz_err reference_data_decode(struct bytes text, struct date today, struct reference_data *out,
                                  struct buf *why);
/* The same for a text that was accepted earlier, perhaps by another release or clock. */
enum gz_err reference_data_decode_stored(struct bytes text, struct reference_data *out,
                                         struct buf *why);
/* `data` must never be freed, because other threads may be reading it. */
void        reference_data_install(const struct reference_data *data);
const struct reference_data *reference_data_now(void); /* never NULL */
const struct reference_data *reference_data_built_in(void);

enum reference_day reference_data_day(const struct reference_data *data, struct date day);
/* Whether data/legal/lpr.tbl has the quote of this day's month. */
bool               reference_data_is_built_in_month(struct date day);
/* The next three include the built-in tables. */
bool reference_data_is_working_day(const struct reference_data *data, struct date day);
bool reference_data_has_year(const struct reference_data *data, int year);
/* The last year of the holidays that follow the built-in table without a gap. */
int  reference_data_last_year(const struct reference_data *data);
/* The year whose holidays are needed and missing, or 0. The next year's are needed from December.
 */
int  reference_data_missing_year(const struct reference_data *data, struct date today);

/* Returns the note for a last day that holidays still to be announced may move, or "". */
const char *reference_data_holiday_note(struct date last_day);
