/* What the public page reports about complaints, compensation and incidents. */
#pragma once
#include "app/bank.h"

struct procedure_figures {
    int64_t grievances, complainants;
    int64_t answered, answered_in_time, persons_answered;
    int64_t paid_fen, persons_paid;
    int64_t stopped_s, incidents; /* of grade 4 and above */
};
/* Counts the complaints received, answers given, payments made and incidents found from `from`
 * until before `to`. Customers who are not identified count as one person. Call it outside the key
 * gate. */
enum gz_err procedure_figures_count(const struct bank *bank, struct db *db, struct time from,
                                    struct time to, struct procedure_figures *out);
/* Counts the complaints that are not closed and have missed the promised day, even if they were
 * extended or have been answered since, or whose review is overdue. Call it outside the gate. */
enum gz_err grievances_count_late(const struct bank *bank, struct db *db, struct time now,
                                  size_t *out);
