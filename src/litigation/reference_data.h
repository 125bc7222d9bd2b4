/* The holidays and quotes of the loan prime rate (LPR) that an operator has added to the tables in
 * data/legal. docs/ops/monitoring.md describes their text. They hold for the whole process, as the
 * built-in tables do, and are the one mutable global of the pure layers. */
#pragma once
#include "base/buf.h"
#include "base/date.h"

#define REFERENCE_DATA_FILE "reference-data.txt" /* in the data folder, or a pair's shared one */

enum { REFERENCE_YEAR_FIRST = 2019, REFERENCE_YEARS = 80 };
enum reference_day { REFERENCE_DAY_USUAL, REFERENCE_DAY_REST, REFERENCE_DAY_WORKED };

struct reference_data {
    /* Cache keys for the holidays alone, and for everything. They are 0 if nothing is added. */
    uint64_t calendar_version, version;
    bool     has_year[REFERENCE_YEARS];
    uint8_t  days[REFERENCE_YEARS][12][31]; /* enum reference_day */

    /* One quote for each month, without a gap after the built-in table. */
    size_t quotes_n;
    struct reference_quote {
        struct date from;
        int32_t     one_year, five_years; /* in ppm */
    } quotes[REFERENCE_YEARS * 12];
};

/* GZ_MALFORMED: *why has the first wrong line and its cause, and *out is of no use. */
enum gz_err reference_data_decode(struct bytes text, struct date today, struct reference_data *out,
                                  struct buf *why);
/* `data` must never be freed, because other threads may be reading it. */
void        reference_data_install(const struct reference_data *data);
const struct reference_data *reference_data_now(void); /* never NULL */

enum reference_day reference_data_day(const struct reference_data *data, struct date day);
/* The next three include the built-in tables. */
bool               reference_data_has_year(const struct reference_data *data, int year);
/* The last year of the holidays that follow the built-in table without a gap. */
int                reference_data_last_year(const struct reference_data *data);
struct date        reference_data_last_lpr_day(const struct reference_data *data);
/* The year whose holidays are needed and missing, or 0. The next year's are needed from December.
 */
int reference_data_missing_year(const struct reference_data *data, struct date today);

/* Returns the note for a last day that holidays still to be announced may move, or "". */
const char *reference_data_holiday_note(struct date last_day);
