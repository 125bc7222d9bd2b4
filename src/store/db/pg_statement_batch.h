/* Runs one SQL text with many sets of values as a single statement. Each parameter becomes an
 * array. */
#pragma once
#include "store/db/pg_plan.h"

struct pg_batch {
    struct pg_plan *plan; /* The statement to run: a SELECT, or a simple INSERT or UPDATE. */
    /* The number given to the batch's first set of parameter values; each later set gets the next
     * number. An INSERT uses this number as the row ID. A SELECT returns it in an extra last
     * column, to show which set a result row belongs to. */
    int64_t         first_number;
    size_t          n;
    int             parameter_count;
    /* The batch's values by column: arrays[0] holds the row numbers, and arrays[i] holds all values
     * of parameter i. */
    struct buf      arrays[1 + PG_PARAMETERS_MAX];
};
void pg_batch_fini(struct pg_batch *b);

enum gz_err pg_batch_add(struct pg_batch *b, const struct pg_parameter_values *values);
/* Queues the batch as one statement. Result rows come in the order in which their parameter values
 * were added. */
enum gz_err pg_batch_queue(struct pg_batch *b, struct pg_link *link, PGresult **out);
