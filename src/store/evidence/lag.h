/* How long records took, step by step: the figures of 固证时延. */
#pragma once
#include "store/db/db.h"

enum lag_step { LAG_SEQUENCED, LAG_PUBLISHED }; /* received → sequenced; received → published */

struct lag {
    uint64_t records;                /* that have taken the step */
    int64_t  p50_ms, p99_ms, max_ms; /* 0 where there are none */
};
/* Of the records received in [from, to). */
enum gz_err lag_get(struct db *db, enum lag_step step, int64_t from_ms, int64_t to_ms,
                    struct lag *out);
/* received_ms of the n-th newest record, n > 0; 0: there are fewer. */
enum gz_err lag_newest(struct db *db, uint64_t n, int64_t *received_ms);
/* Records received before before_ms that are not published, and received_ms of the oldest. */
enum gz_err lag_overdue(struct db *db, int64_t before_ms, uint64_t *n, int64_t *oldest_ms);
/* The largest size of the log that the database has noted as published; 0: none. */
enum gz_err lag_published_size(struct db *db, uint64_t *size);
/* Counts the records received from from_ms on. Begin with {0}; a further call with the same
 * from_ms reads only the records that have come since. */
struct received_records {
    uint64_t n;
    int64_t  newest_id;
};
enum gz_err lag_received(struct db *db, int64_t from_ms, struct received_records *count);
