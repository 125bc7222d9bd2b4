/* A group of pushed items, recorded in lots as the rows of a batch file are: on a database server
 * that takes a few calls for the group, where one item after the other takes several for each. */
#pragma once
#include "app/evidence/intake_queue.h"
#include "app/record/record_pipeline.h"

struct intake_lots {
    const struct bank      *bank;
    struct db              *db;
    struct record_pipeline *pipeline;
};
/* In one transaction; fills each request's answer and record. GZ_CONFLICT: an event or a key is
 * known already. An error does not say of which request it is. */
enum gz_err intake_lots_record(const struct intake_lots *l, struct intake_request **group,
                               size_t n);
