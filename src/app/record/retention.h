/* Calculates how long a loan's records must be kept, from the retention period of each record's
 * type. The record counts that this program adds (loan.tally) do not extend the period. */
#pragma once
#include "app/bank.h"
#include "base/date.h"

struct retention {
    int64_t     until_ms;
    struct date last_day; /* The end of the retention period, as a date in Beijing time. */
    size_t      records;
    /* The period is unknown, because one record's type is no longer defined. */
    bool        is_unknown;
};
enum gz_err retention_of_loan(const struct bank *bank, struct db *db, int64_t loan_id,
                              struct retention *out);
