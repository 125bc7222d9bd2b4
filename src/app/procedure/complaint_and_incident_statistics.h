/* The statistics on complaints, compensation and incidents that the public page shows. */
#pragma once
#include "app/bank.h"

struct complaint_and_incident_totals {
    int64_t grievances, complainants;
    int64_t answered, answered_in_time, persons_answered;
    int64_t paid_fen, persons_paid;
    /* For how many seconds the bank stopped taking new business, and how many serious incidents
     * (severity grade 4 or worse) occurred. */
    int64_t business_stopped_s, incidents;
};
/* Counts the complaints, answers, payments and incidents in the period [from, to). All unidentified
 * customers count as one person. The caller must not hold the lock that blocks key rotation (the
 * key gate). */
enum gz_err compliance_statistics_compute(const struct bank *bank, struct db *db, struct time from,
                                          struct time                           to,
                                          struct complaint_and_incident_totals *out);
