/* One text with many sets of values, run as one statement: each parameter becomes an array. */
#pragma once
#include "store/db/pg_plan.h"

struct pg_batch {
    struct pg_plan *plan; /* any verb but PG_WRITES */
    /* The sets are numbered from here: that is a new row's id, or an answer's last column. */
    int64_t         first;
    size_t          n;
    int             parameters;
    struct buf      arrays[1 + PG_PARAMETERS_MAX]; /* the numbers, then each parameter */
};
void pg_batch_fini(struct pg_batch *b);

enum gz_err pg_batch_add(struct pg_batch *b, const struct pg_values *values);
/* Rows come in the order of their sets. */
enum gz_err pg_batch_run(struct pg_batch *b, struct pg_link *link, PGresult **out);
