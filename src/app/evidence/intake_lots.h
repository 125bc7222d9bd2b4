/* Records many items that arrived through the API in one go. With a database server, this takes a
 * few round trips for the whole group instead of several for each item. */
#pragma once
#include "app/evidence/intake_queue.h"
#include "app/record/record_pipeline.h"

struct intake_lots {
    const struct bank      *bank;
    struct db              *db;
    struct record_pipeline *pipeline;
};
/* Records the evidence of n API requests in one transaction, and fills in each request's result.
 * GZ_CONFLICT: one of the events or idempotency keys was already recorded. Errors do not say which
 * request caused them. */
enum gz_err intake_lots_record(const struct intake_lots *l, struct intake_request **group,
                               size_t n);
