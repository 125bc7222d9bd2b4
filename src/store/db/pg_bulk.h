/* What db_bulk.h keeps of a transaction: writes that are not sent yet, and answers that were read
 * ahead. Every statement of a link that has one comes by here before it goes to the server. */
#pragma once
#include "store/db/pg_plan.h"

/* GZ_MISSING from either: the statement goes to the server by itself. */
enum gz_err pg_bulk_read(struct pg_bulk *b, struct pg_plan *plan, const struct pg_values *values,
                         struct pg_rows *out);
/* *id: what the new row will have, where the plan wants one. */
enum gz_err pg_bulk_write(struct pg_bulk *b, struct pg_plan *plan, const struct pg_values *values,
                          int64_t *id);
void        pg_bulk_free(struct pg_bulk **b); /* at the end of the transaction */
