#include "app/court/case_system/case_dispatch.h"

#include "app/court/case_system/file_exchange_job.h"
#include "app/court/case_system/queued_event_encryption.h"
#include "app/court/restore_hold.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/court/follow_up_filing_queue.h"

enum { LOOK_AGAIN_MS = 60 * 1000, SLOW_POST_MS = 5000, SLOW_POST_WAIT_MS = 120 * 1000 };

void case_dispatch_fini(struct case_dispatch *d)
{
    case_system_rows_fini(&d->found);
    wiped_buf_fini(&d->why);
}

static enum gz_err check_post_is_safe(struct case_dispatch *d, enum gz_err lookup)
{
    struct case_dispatch_row row;
    TRY(case_dispatch_row_get(d->db, d->key, &row));
    if (row.stage == DISPATCH_ORDERED && (lookup == GZ_DENIED || lookup == GZ_MALFORMED))
        return GZ_OK;
    if (lookup != GZ_OK || row.stage == DISPATCH_ORDERED) return lookup;
    if (d->was_taken || row.stage == DISPATCH_ANSWERED)
        return refuse(&d->why, GZ_MALFORMED, "此前已发送，办案系统未拒绝，但查询不到");
    if (row.stage == DISPATCH_UNSENT) return GZ_OK;
    if (d->found.is_partial)
        return refuse(&d->why, GZ_MALFORMED, "此前的发送未获答复，办案系统的查询结果又可能不全");
    /* The post of a process that was killed may still be on its way. */
    const int64_t age_ms = time_to_ms(clock_now()) - row.stage_ms;
    return age_ms >= 0 && age_ms < CASE_UNANSWERED_MS ? GZ_BUSY : GZ_OK;
}

static enum gz_err store_dispatch_stage(const struct case_dispatch *d,
                                        enum case_dispatch_stage    stage)
{
    TRY(db_begin_early(d->db));
    DEFER(db_rollback) struct db *open = d->db;
    TRY(case_dispatch_row_set_stage(d->db, d->key, stage, time_to_ms(clock_now())));
    return db_commit(d->db);
}

static enum gz_err record_post_if_wanted(const struct case_dispatch *d, void *ctx, bool *is_wanted)
{
    TRY(db_begin_early(d->db));
    DEFER(db_rollback) struct db *open = d->db;
    if (d->is_still_wanted != NULL) TRY(d->is_still_wanted(ctx, is_wanted));
    if (*is_wanted)
        TRY(case_dispatch_row_set_stage(d->db, d->key, DISPATCH_POSTED, time_to_ms(clock_now())));
    return db_commit(d->db);
}

enum gz_err case_dispatch_post(struct case_dispatch *d, enum gz_err  lookup,
                               enum gz_err (*post)(void *ctx), void *ctx)
{
    bool is_wanted = true;
    TRY(check_post_is_safe(d, lookup));
    TRY(record_post_if_wanted(d, ctx, &is_wanted));
    /* After a power cut, only this row tells a withdrawal that its suit was posted. Where lookups
     * prove nothing, it alone prevents a second post. */
    const bool is_suit = d->key.filed_id == d->key.suit_id && d->key.item == 0;
    if (is_suit || d->found.is_partial || lookup != GZ_OK) TRY(db_sync(d->db));
    if (!is_wanted) return GZ_OK;
    d->why.n = 0;
    d->posted_ms = clock_monotonic_ms();
    const enum gz_err e = post(ctx);
    if (e == GZ_DENIED || e == GZ_MALFORMED)
        TRY(store_dispatch_stage(d, e == GZ_DENIED ? DISPATCH_UNSENT : DISPATCH_ANSWERED));
    return e;
}

int64_t case_dispatch_wait_ms(const struct case_dispatch *d, enum gz_err result)
{
    if (d->posted_ms == 0) return result == GZ_BUSY ? CASE_UNANSWERED_MS : LOOK_AGAIN_MS;
    if (result == GZ_DENIED) return CASE_REFUSED_MS;
    /* A case system that was too slow to answer may still be storing the post. */
    return clock_monotonic_ms() - d->posted_ms > SLOW_POST_MS ? SLOW_POST_WAIT_MS
                                                              : CASE_UNANSWERED_MS;
}

static enum gz_err store_dispatch_note(const struct case_dispatch *d, enum gz_err result)
{
    DEFER(buf_fini) struct buf sealed = {0};
    const struct bytes reason = d->why.n > 0 ? buf_bytes(&d->why) : BYTES_LIT("平台无法读取该申请");
    DEFER(json_unref) json_t *note =
        json_pack("[s+%]", result == GZ_DENIED ? "办案系统拒绝：" : "", reason.p, reason.n);
    TRY(queued_event_encrypt(d->court, (uint64_t)d->key.filed_id, note, &sealed));
    return case_dispatch_row_set_note(d->db, d->key, buf_bytes(&sealed));
}

enum gz_err case_dispatch_store_result(struct case_dispatch *d, enum gz_err result)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    struct case_dispatch_row                 row;
    if (result == GZ_BUSY || result == GZ_MEMORY) return GZ_OK;
    TRY(case_dispatch_row_get(d->db, d->key, &row));
    TRY(result == GZ_OK ? case_dispatch_row_remove(d->db, d->key) : store_dispatch_note(d, result));
    if (result != GZ_OK && json_array_size(d->found.all) > 0) /* A clerk's order lapses. */
        TRY(case_dispatch_row_set_stage(d->db, d->key, DISPATCH_ANSWERED, row.stage_ms));
    if (row.has_note == (result != GZ_OK)) return GZ_OK;
    TRY(filing_row_get_by_id(d->db, d->key.filed_id, &f));
    if (result != GZ_OK)
        log_line(LOG_WARNING, "court", "a filing needs its clerk reference=%s court=%s cause=%s",
                 f.reference, f.court, err_name(result));
    return filing_row_touch(d->db, d->key.suit_id);
}

enum gz_err case_dispatch_list(const struct court_staff_context *desk, int64_t suit_id, json_t *out)
{
    for (int64_t id = 0;;) {
        DEFER(filing_row_fini) struct filing_row f = {0};
        DEFER(buf_fini) struct buf               sealed = {0};
        DEFER(json_unref) json_t                *note = NULL;
        bool                                     is_held = false;
        const enum gz_err e = case_dispatch_row_next_note(desk->db, suit_id, &id, &sealed);
        if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
        TRY(filing_row_get_by_id(desk->db, id, &f));
        TRY(queued_event_decrypt(desk->court, (uint64_t)id, buf_bytes(&sealed), &note));
        TRY(restore_hold_applies_to_id(desk->db, id, &is_held));
        TRY(json_append(out, JSON_OBJECT_OF(PUT("id", id), PUT("reference", f.reference),
                                            PUT("receipt_id", f.receipt_id),
                                            PUT("is_suit", (bool)(id == suit_id)),
                                            PUT("is_held", is_held),
                                            PUT("reason", json_incref(json_array_get(note, 0))))));
    }
}

enum gz_err case_dispatch_decide(const struct court_staff_context *desk,
                                 struct case_dispatch_key key, enum case_dispatch_decision decision,
                                 struct buf *why)
{
    DEFER(buf_fini) struct buf note = {0};
    int64_t                    id = key.filed_id > 0 ? key.filed_id - 1 : 0;
    DB_BEGIN(desk->db);
    const enum gz_err e = case_dispatch_row_next_note(desk->db, key.suit_id, &id, &note);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_MISSING || id != key.filed_id)
        return refuse(why, GZ_CONFLICT, "该申请已无须核对：请查看案件的最新情况");
    bool is_held = false;
    TRY(restore_hold_applies_to_id(desk->db, id, &is_held));
    if (is_held)
        return refuse(why, GZ_CONFLICT, RESTORE_HOLD_REASON "：请核对当事人后确认另取案号");
    if (decision == DISPATCH_SEND_AGAIN) {
        TRY(case_dispatch_row_set_stage(desk->db, key, DISPATCH_ORDERED, time_to_ms(desk->now)));
        TRY(case_dispatch_row_set_note(desk->db, key, BYTES_LIT("")));
        TRY(case_dispatch_row_make_due(desk->db, id, time_to_ms(desk->now)));
    } else {
        if (id == key.suit_id)
            return refuse(why, GZ_CONFLICT, "案号须由办案系统传回：请重新发送，或联系运维人员");
        TRY(case_dispatch_row_remove(desk->db, key));
        TRY(follow_up_queue_remove(desk->db, id));
    }
    TRY(filing_row_touch(desk->db, key.suit_id));
    return db_commit(desk->db);
}
