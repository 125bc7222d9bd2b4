#include "app/court/case_system/send_suit_corrections.h"

#include "app/court/case_system/case_request_builder.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/filing/merge_later_filings.h"
#include "base/heap_cleanup.h"
#include "base/refusal.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "store/court/case_file_documents.h"
#include "store/court/case_lost_in_restore.h"
#include "store/db/db_server.h"

static bool case_system_accepts_updates(const struct case_system_config *s)
{
    return json_object_get(s->mapping, "update_path") != NULL;
}

/* Hashes the suit's data, to detect changes that must reach the case system. If that system has an
 * update API, only the fields sent to it are hashed. Otherwise clerks copy changes by hand, and all
 * fields are hashed. */
enum gz_err suit_hash_values_sent_to_case_system(const struct case_system_config *s,
                                                 const struct filing_row         *suit,
                                                 const struct filing_content     *content,
                                                 struct hash                     *out)
{
    DEFER(json_unref) json_t     *values = case_system_accepts_updates(s)
                                               ? case_request_build_for_suit(s, suit, content)
                                               : filing_parties_and_fields_json(content);
    DEFER(free_secret_text) char *text = json_dumps(values, JSON_COMPACT | JSON_SORT_KEYS);
    if (text == NULL) return GZ_MEMORY;
    DEFER(hmac_fini) struct hmac m;
    hmac_init_suite(&m, SUITE_INTL, buf_bytes(&s->signing_secret));
    *out = hmac_of(&m, bytes_str(text));
    return GZ_OK;
}

/* Stores whether a suit's corrected data has yet to reach the case system. Also refreshes the
 * staff's cached lists if the clerk's task to enter that data by hand appears or disappears. Call
 * inside a transaction. */
static enum gz_err store_correction_sync_state(struct db                           *db,
                                               const struct case_system_sync_state *u)
{
    struct case_system_sync_state old;
    TRY(case_system_sync_get_state(db, u->filed_id, &old));
    TRY(case_system_sync_set_state(db, u));
    if (old.needs_manual_update == u->needs_manual_update) return GZ_OK;
    return filing_row_touch(db, u->filed_id);
}

static enum gz_err post_updated_suit_values(const struct file_exchange_job *c,
                                            const struct filing_row        *suit,
                                            const struct filing_content    *content)
{
    DEFER(json_unref) json_t *request = case_request_build_for_suit(c->system, suit, content);
    /* The case system must not receive a change that a crash could still undo. */
    TRY(db_sync(c->db));
    TRY(db_exit_if_standby_has_taken_over(c->db));
    return case_system_http_post(c->system, c->call, "update_path", request);
}

enum gz_err suit_correction_send_next_to_case_system(const struct file_exchange_job *c)
{
    DEFER(filing_row_fini) struct filing_row         suit = {0};
    DEFER(filing_content_fini) struct filing_content line = {0};
    struct case_system_sync_state                    u;
    struct hash                                      mark;
    TRY(case_system_sync_next_due_suit(c->db, time_to_ms(clock_now()), &u));
    TRY(filing_row_get_by_id(c->db, u.filed_id, &suit));
    TRY(merged_filing_decode(&(struct court_staff_context){.court = c->court, .db = c->db}, &suit,
                             &line));
    TRY(lost_case_get_original_receipt_id(c->db, suit.id, suit.receipt_id));
    TRY(suit_hash_values_sent_to_case_system(c->system, &suit, &line, &mark));
    const bool  is_owed = u.needs_manual_update || !hash_eq(mark, u.sent_values_hash);
    const bool  is_posted = is_owed && case_system_accepts_updates(c->system);
    enum gz_err e = is_posted ? post_updated_suit_values(c, &suit, &line) : GZ_OK;
    if (e == GZ_MALFORMED) e = GZ_DENIED; /* The clerk checks it, and a repetition does no harm. */
    if (e != GZ_OK && e != GZ_BUSY && e != GZ_DENIED) return e;
    if (e != GZ_BUSY) u.needs_manual_update = e == GZ_DENIED || (is_owed && !is_posted);
    u.sent_values_hash = e == GZ_OK ? mark : (struct hash){0};
    u.next_ms = time_to_ms(clock_now()) + (e == GZ_BUSY ? CASE_UNANSWERED_MS : CASE_REFUSED_MS);
    if (e == GZ_OK) u.next_ms = 0;
    DB_BEGIN(c->db);
    TRY(store_correction_sync_state(c->db, &u));
    TRY(db_commit(c->db));
    return e == GZ_BUSY ? e : GZ_OK;
}

enum gz_err suit_correction_confirm_done_by_hand(const struct court_staff_context *d,
                                                 int64_t suit_id, int64_t seen_change_count,
                                                 struct buf *why)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    struct case_system_sync_state            u;
    DB_BEGIN(d->db);
    TRY(case_system_sync_get_state(d->db, suit_id, &u));
    if (!u.needs_manual_update) return refuse(why, GZ_CONFLICT, "本案没有待在办案系统中更正的内容");
    if (u.change_count != seen_change_count)
        return refuse(why, GZ_CONFLICT, "本案信息在打开后又有变更：请按最新内容更正后再确认");
    /* The queued update is about to be cancelled, so the hash of the data last sent no longer tells
     * what the case system holds. Clear it, so that the next change is always noticed. */
    if (u.next_ms != 0) u.sent_values_hash = (struct hash){0};
    u.needs_manual_update = false;
    u.next_ms = 0;
    TRY(store_correction_sync_state(d->db, &u));
    TRY(filing_row_get_by_id(d->db, suit_id, &suit));
    TRY(staff_action_write_to_audit_log(d, &suit, "case_system_corrected", (struct bytes){0}));
    return db_commit(d->db);
}

enum gz_err case_file_record_marked_do_not_serve(const struct court_staff_context *d,
                                                 int64_t suit_id, int64_t file_number,
                                                 struct buf *why)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    DB_BEGIN(d->db);
    const enum gz_err e = case_file_item_clear_pending_restriction(d->db, suit_id, file_number);
    if (e == GZ_MISSING)
        return refuse(why, GZ_CONFLICT, "该材料已确认标记，或无须标记：请查看案件的最新情况");
    TRY(e);
    TRY(filing_row_get_by_id(d->db, suit_id, &suit));
    TRY(filing_row_update(d->db, &suit));
    TRY(staff_action_write_to_audit_log(d, &suit, "case_system_marked", (struct bytes){0}));
    return db_commit(d->db);
}
