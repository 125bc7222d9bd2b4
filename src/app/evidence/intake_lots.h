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
/* Records all n intake requests in one transaction, and fills in each request's answer and record.
 * GZ_CONFLICT: an event or an idempotency key is already known. An error does not identify the
 * request that caused it. */
enum gz_err intake_lots_record(const struct intake_lots *l, struct intake_request **group,
                               size_t n);
