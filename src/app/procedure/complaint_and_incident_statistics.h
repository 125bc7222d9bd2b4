/* The statistics on complaints, compensation and incidents that the public page shows. */
#pragma once
#include "app/bank.h"

struct complaint_and_incident_totals {
    int64_t grievances, complainants;
    int64_t answered, answered_in_time, persons_answered;
    int64_t paid_fen, persons_paid;
    /* The seconds for which new business was stopped, and the number of incidents of severity grade
     * 4 or worse. */
    int64_t business_stopped_s, incidents;
};
/* Counts the complaints received, answers given, payments made and incidents found in [from, to).
 * All unidentified customers count as one person. Call it outside the key gate (the lock that keeps
 * encryption keys from being replaced). */
enum gz_err compliance_statistics_compute(const struct bank *bank, struct db *db, struct time from,
                                          struct time                           to,
                                          struct complaint_and_incident_totals *out);
/* Counts the open complaints that have missed the promised answer date, even if they were extended
 * or answered since, and those whose review is overdue. Call it outside the key gate (the lock that
 * keeps encryption keys from being replaced). */
enum gz_err count_overdue_complaints(const struct bank *bank, struct db *db, struct time now,
                                     size_t *out);
