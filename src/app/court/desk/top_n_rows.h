/* Keeps only the first `max` rows of a long sorted list. Rows may arrive in any order, and at most
 * twice `max` are held at a time. The rows contain people's names, so they are wiped when freed. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

/* Holds the first `max` rows of a sorted list. The caller sets only `max`, which must be at least
 * 1. */
struct top_n_rows {
    size_t     max, total;
    struct buf rows; /* array of pointers to struct retained_list_row */
};
void top_n_rows_fini(struct top_n_rows *l); /* Frees its contents. Use with DEFER. */

/* Adds a row. Rows are sorted by the bytes of `sort_key`; rows with equal keys stay in the order
 * added. */
enum gz_err top_n_rows_add(struct top_n_rows *l, struct bytes sort_key, struct bytes json);
/* Returns a new object {"total", "rows"} with the count of all added rows and the first rows in
 * order, or NULL if out of memory. */
json_t     *top_n_rows_json(struct top_n_rows *l);
