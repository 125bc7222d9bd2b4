/* What the public page reports about complaints, compensation and incidents. */
#pragma once
#include "app/bank.h"

struct procedure_figures {
    int64_t grievances, answered, answered_in_time, complainants;
    int64_t paid_fen, persons_paid;
    int64_t stopped_s, incidents; /* of grade 4 and above */
};
/* Counts the complaints received, payments made and incidents found from `from` until before `to`.
 * Customers who are not identified count as one person. Call it outside the key gate. */
enum gz_err procedure_figures_count(const struct bank *bank, struct db *db, struct time from,
                                    struct time to, struct procedure_figures *out);
