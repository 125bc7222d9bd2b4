#include "app/litigation/import/import_writer.h"

#include "app/litigation/import/import_storage.h"
#include "app/litigation/import/reading_digest.h"
#include "base/wiped_buf.h"
#include "host/disk_room.h"
#include "host/host.h"

enum { ITEMS_PER_COMMIT_MAX = 32 };

/* A reviewer with wide access must not let through what its author was refused. */
const struct account *import_writer_scope_of(const struct account *author,
                                             const struct account *reviewer)
{
    const struct permission_request permit =
        account_build_permission_request(author, ACT_SUIT_ENTER);
    return permission_target_is_in_scope(&permit, &(struct permission_target){0}) ? reviewer
                                                                                  : author;
}

struct item_batch {
    struct checked_item items[ITEMS_PER_COMMIT_MAX];
    size_t              n;
    struct routine_row *routine_rows[ITEMS_PER_COMMIT_MAX];
    size_t              routine_n;
};
/* What the reviewer saw. */
struct approval {
    struct bytes               fingerprints;
    const struct routine_list *routine; /* NULL if it is no longer on the shelf */
};

static void item_batch_fini(struct item_batch *batch)
{
    for (size_t i = 0; i < batch->n; i++) checked_item_fini(&batch->items[i]);
}

static size_t count_finished_items(const struct case_import_row *row)
{
    return row->imported + row->existing + row->refused;
}

static void count_verdict(struct case_import_row *row, enum import_verdict verdict)
{
    row->changed += verdict == IMPORT_CHANGED;
    if (import_verdict_writes(verdict)) row->imported++;
    else if (verdict == IMPORT_WRONG) row->refused++;
    else row->existing++;
}

/* The item is checked again, unless it is a routine one whose loan has not changed. It is written
 * only if it would still write what the reviewer saw. */
static enum gz_err take_next_item(struct import_reading *r, struct approval approval,
                                  struct case_import_row *row, struct item_batch *batch)
{
    const size_t   index = count_finished_items(row);
    const uint8_t *seen = approval.fingerprints.p + index * IMPORT_FINGERPRINT_SIZE;
    if (!import_verdict_writes((enum import_verdict)seen[0])) {
        count_verdict(row, (enum import_verdict)seen[0]);
        return GZ_OK;
    }
    struct routine_row *routine;
    TRY(routine_list_find_current(approval.routine, r, index, &routine));
    if (routine != NULL && memcmp(seen, routine->fingerprint, IMPORT_FINGERPRINT_SIZE) == 0) {
        batch->routine_rows[batch->routine_n++] = routine;
        count_verdict(row, IMPORT_CHANGED);
        return GZ_OK;
    }
    struct checked_item *c = &batch->items[batch->n++];
    TRY(import_reading_check(r, index, IMPORT_TO_WRITE, c));
    const bool is_overtaken = c->item.verdict != IMPORT_EQUAL &&
                              (memcmp(seen, c->fingerprint, sizeof c->fingerprint) != 0 ||
                               c->item.balances.is_zero_unanswered);
    if (is_overtaken) c->item.verdict = IMPORT_WRONG;
    row->overtaken += is_overtaken;
    count_verdict(row, c->item.verdict);
    return GZ_OK;
}

static enum gz_err write_next_items(struct import_reading *r, struct approval approval,
                                    struct import_writing writing, struct case_import_row *row)
{
    DEFER(item_batch_fini) struct item_batch batch = {0};
    assert(r->kind->items_per_commit > 0 && r->kind->items_per_commit <= ITEMS_PER_COMMIT_MAX);
    if (!witness_clock_is_trusted(writing.bank->clock) || !disk_has_room()) return GZ_BUSY;
    while (batch.n < r->kind->items_per_commit && batch.routine_n < ITEMS_PER_COMMIT_MAX &&
           count_finished_items(row) < row->total)
        TRY(take_next_item(r, approval, row, &batch));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(writing.bank->gate);
    DB_BEGIN(writing.db);
    writing.now = clock_now();
    for (const struct checked_item *c = batch.items; c < batch.items + batch.n; c++)
        if (import_verdict_writes(c->item.verdict)) TRY(c->kind->write(&c->item, &writing));
    for (size_t i = 0; i < batch.routine_n; i++)
        TRY(routine_row_write(batch.routine_rows[i], &writing));
    const bool is_done = count_finished_items(row) == row->total;
    TRY(case_import_row_update(writing.db, row, is_done ? CASE_IMPORT_DONE : CASE_IMPORT_RUNNING));
    return db_commit(writing.db);
}

static enum gz_err write_items(const struct litigation_context *l, struct routine_shelf *shelf,
                               struct case_import_row row, const _Atomic bool *is_ending)
{
    DEFER(stored_import_fini) struct stored_import stored = {0};
    DEFER(wiped_buf_fini) struct buf               why = {0};
    struct account                                 author, reviewer;
    TRY(account_get_by_id(l->db, row.asked_by, &author));
    TRY(account_get_by_id(l->db, row.decided_by, &reviewer));
    TRY(import_storage_open(l, &row, &stored));
    DEFER(import_reading_fini) struct import_reading r = {
        l, import_writer_scope_of(&author, &reviewer), &stored.bundle, .choices = stored.choices};
    TRY(import_reading_begin(&r, &why));
    TRY(import_reading_open_items(&r, &why));
    if (r.items_n != row.total) return GZ_MISMATCH;
    if (stored.fingerprints.n != row.total * IMPORT_FINGERPRINT_SIZE) return GZ_MISMATCH;
    struct hash digest;
    TRY(reading_digest_take(&r, &digest));
    DEFER(routine_list_release) struct routine_list *routine = routine_shelf_hold(shelf, digest);
    const struct approval       approval = {buf_bytes(&stored.fingerprints), routine};
    const struct import_writing writing = {l->bank, l->db,   r.source.now,
                                           row.id,  &author, &reviewer};
    while (row.state == CASE_IMPORT_RUNNING && !*is_ending) {
        TRY(write_next_items(&r, approval, writing, &row));
        l->on_new_records(l->ctx);
    }
    routine_shelf_drop(shelf, digest);
    return GZ_OK;
}

enum gz_err import_writer_run(const struct litigation_context *l, struct routine_shelf *shelf,
                              int64_t id, const _Atomic bool *is_ending)
{
    struct case_import_row row;
    TRY(case_import_row_get_up_to(l->db, id, &row));
    const enum gz_err e = write_items(l, shelf, row, is_ending);
    if (e == GZ_OK || e == GZ_BUSY || e == GZ_IO || e == GZ_MEMORY) return e;
    /* Another attempt would fail again, and hold up the imports behind this one. */
    log_line(LOG_WARNING, "suits", "case import %lld stopped: %s", (long long)id, err_name(e));
    TRY(case_import_row_get_up_to(l->db, id, &row));
    DB_BEGIN(l->db);
    TRY(case_import_row_update(l->db, &row, CASE_IMPORT_LAPSED));
    return db_commit(l->db);
}
