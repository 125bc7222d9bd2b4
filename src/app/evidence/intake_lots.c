#include "app/evidence/intake_lots.h"

#include "host/host.h"
#include "store/db/db_bulk.h"

struct intake_requests_with_idempotency_keys {
    struct db              *db;
    struct intake_request **requests;
};

static enum gz_err check_idempotency_key_is_new(void *ctx, size_t i)
{
    const struct intake_requests_with_idempotency_keys *g = ctx;
    struct idempotency                                  before;
    if (g->requests[i]->key == NULL) return GZ_OK;
    const enum gz_err e = idempotency_get(g->db, g->requests[i]->key->key, &before);
    if (e == GZ_OK) return GZ_CONFLICT;
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err store_idempotency_key(void *ctx, size_t i)
{
    const struct intake_requests_with_idempotency_keys *g = ctx;
    struct intake_request                              *r = g->requests[i];
    struct idempotency key = {.record_id = r->answer.record_id, .was_new = true};
    if (r->key == NULL || r->answer.result != INTAKE_ACCEPTED) return GZ_OK;
    memcpy(key.key, r->key->key, sizeof key.key);
    return idempotency_add(g->db, &key);
}

static const struct intake_item *intake_item_at_index(void *ctx, size_t i)
{
    const struct intake_requests_with_idempotency_keys *g = ctx;
    return g->requests[i]->item;
}

enum gz_err intake_lots_record(const struct intake_lots *l, struct intake_request **group, size_t n)
{
    struct intake_requests_with_idempotency_keys        g = {l->db, group};
    DEFER(key_gate_leave) struct key_gate              *gate = key_gate_enter(l->bank->gate);
    DEFER(record_pipeline_drop) struct record_pipeline *pipeline = l->pipeline;
    TRY(db_begin_pipelined(l->db, DB_SYNCED_AT_COMMIT));
    DEFER(db_rollback) struct db *open = l->db;
    const struct coming_items coming = {&g, n, intake_item_at_index, check_idempotency_key_is_new};
    for (size_t i = 0; i < n; i++) {
        struct intake_request *r = group[i];
        TRY(record_pipeline_foresee(pipeline, &coming, i));
        TRY(check_idempotency_key_is_new(&g, i));
        TRY(record_pipeline_add_pushed(pipeline, r->item, &r->made, clock_now(), &r->answer));
        if (r->answer.result != INTAKE_ACCEPTED && r->answer.record_id != 0) return GZ_CONFLICT;
    }
    TRY(record_pipeline_end(pipeline));
    TRY(db_write_many(l->db, n, store_idempotency_key, &g));
    for (size_t i = 0; i < n; i++) {
        group[i]->key_is_taken = false;
        group[i]->record = group[i]->answer.record;
    }
    return db_commit(l->db);
}
