#include "app/court/case_system/motion_forwarding.h"

#include <stdio.h>

#include "app/court/case_system/case_dispatch.h"
#include "app/court/case_system/case_request_builder.h"
#include "app/court/case_system/case_system_protocol.h"
#include "app/court/court_staff_context.h"
#include "app/court/filing/plaintiff_requests_in_suit.h"
#include "base/refusal.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/court/skipped_event.h"
#include "store/court/status_webhook_queue.h"
#include "store/court/follow_up_filing_queue.h"
#include "store/court/case_lost_in_restore.h"
#include "store/db/db_server.h"

enum { POLL_MS = 5 * 1000, POLL_MS_MAX = 3600 * 1000, DOUBLINGS_MAX = 10 };

/* --- applying the case system's rulings on motions -------------------------------------------- */

bool case_system_parse_ruling_code(const struct case_system_config *s, const json_t *code,
                                   enum court_filing_state *out)
{
    return json_is_string(code) &&
           court_filing_state_from_name(
               case_system_translate_name(s, "rulings", json_string_value(code)), out) == GZ_OK &&
           (*out == COURT_ACCEPTED || *out == COURT_REFUSED);
}

static enum gz_err add_docket_entry_to_filing(struct db *db, struct filing_row *f,
                                              const struct docket_entry_draft *e)
{
    DEFER(json_unref) json_t *status = filing_status_load(f);
    if (status == NULL) return GZ_CORRUPT;
    TRY(filing_status_apply_change(f, status, e));
    TRY(filing_row_update(db, f));
    return status_webhook_enqueue_for_filing(db, f, e->at);
}

/* Lists the ruling among the skipped events, since nobody reads the docket of an ended suit. */
static enum gz_err give_ruling_conflict_to_clerk(struct db *db, const struct filing_row *suit,
                                                 const struct filing_row         *motion,
                                                 const struct case_motion_ruling *a)
{
    struct skipped_event task = {.suit_id = suit->id, .state = SKIPPED_OPEN};
    (void)snprintf(task.name, sizeof task.name, "r%lld", (long long)motion->id);
    (void)snprintf(task.cause, sizeof task.cause, "本案在平台的状态为“%s”，办案系统却%s申请 %s",
                   court_filing_state_label(suit->state),
                   a->new_state == COURT_ACCEPTED ? "准许" : "不准许", motion->receipt_id);
    return skipped_event_put(db, &task, time_to_ms(clock_now()));
}

/* Notes in the suit's docket that the case system's ruling contradicts the platform's records, so
 * that somebody checks it. The state does not change. */
static enum gz_err note_ruling_conflict_in_docket(struct db *db, const struct filing_row *f,
                                                  const struct case_motion_ruling *a)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    DEFER(json_unref) json_t                *more = json_pack("{s:[s]}", "set_aside", "result");
    char                                     text[FILING_REFERENCE_MAX + 128];
    if (more == NULL) return GZ_MEMORY;
    (void)snprintf(text, sizeof text, "办案系统记为%s %s，与平台已有记录不一致",
                   a->new_state == COURT_ACCEPTED ? "准许" : "不准许", f->reference);
    log_line(LOG_WARNING, "court", "the case system rules otherwise reference=%s", f->reference);
    TRY(filing_row_get_by_id(db, f->parent_filing_id, &suit));
    if (suit.state != COURT_ACCEPTED) TRY(give_ruling_conflict_to_clerk(db, &suit, f, a));
    return add_docket_entry_to_filing(db, &suit,
                                      &(struct docket_entry_draft){.by = BY_CASE_SYSTEM,
                                                                   .code = "notice",
                                                                   .at = clock_now(),
                                                                   .when = a->when,
                                                                   .text = text,
                                                                   .extra_fields = more});
}

enum gz_err motion_apply_case_system_ruling(const struct court *c, struct db *db, int64_t suit_id,
                                            const struct case_motion_ruling *a)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    struct docket_entry_draft ruling = {.by = BY_JUDGE, .at = clock_now(), .when = a->when};
    enum gz_err               e = filing_row_get_by_receipt_id(db, bytes_str(a->receipt_id), &f);
    /* An unknown filing is no error: the case system also holds filings that were made on paper. */
    if (e == GZ_MISSING || (e == GZ_OK && f.parent_filing_id != suit_id)) return GZ_OK;
    TRY(e);
    if (f.state != COURT_RECEIVED)
        return f.state == a->new_state ? GZ_OK : note_ruling_conflict_in_docket(db, &f, a);
    f.state = a->new_state;
    ruling.code = court_filing_state_name(f.state);
    TRY(add_docket_entry_to_filing(db, &f, &ruling));
    /* If the case system reported only that a request was carried out, such as a freeze of assets,
     * that report already updates the suit. An amendment is the exception, because the report does
     * not contain its changes. */
    if (a->is_implied && strcmp(f.kind, "amendment") != 0) return GZ_OK;
    e = suit_request_apply_ruling(c, db, &f, &ruling);
    return e == GZ_CONFLICT ? note_ruling_conflict_in_docket(db, &f, a) : e;
}

/* --- checking the numbers of assets to freeze ------------------------------------------------- */

struct highest_asset_number_search {
    struct court_staff_context desk;
    uint64_t                   highest;
};

static enum gz_err track_highest_asset_number(void *ctx, const struct filing_row *f)
{
    struct highest_asset_number_search              *n = ctx;
    DEFER(filing_content_fini) struct filing_content line = {0};
    if (strcmp(f->kind, "preservation") != 0) return GZ_OK;
    TRY(filing_content_read(&n->desk, f, &line));
    POOL_EACH(asset, line.assets)
        if ((uint64_t)asset->number > n->highest) n->highest = (uint64_t)asset->number;
    return GZ_OK;
}

enum gz_err asset_number_exceeds_freeze_motions(const struct court *c, struct db *db,
                                                const struct filing_row *suit,
                                                uint64_t asset_number, bool *out)
{
    struct highest_asset_number_search n = {.desk = {.court = c, .db = db}};
    TRY(filing_row_list_follow_ups(db, suit->id, track_highest_asset_number, &n));
    *out = n.highest > 0 && asset_number > n.highest;
    return GZ_OK;
}

/* --- sending motions to the case system ------------------------------------------------------- */

struct motion_send_attempt {
    struct court_staff_context       desk;
    const struct case_system_config *system;
    struct queued_follow_up_filing   queue_entry;
    struct filing_row                motion, suit;
    struct case_dispatch             dispatch;
};
static void motion_send_attempt_fini(struct motion_send_attempt *h)
{
    filing_row_fini(&h->motion);
    filing_row_fini(&h->suit);
    case_dispatch_fini(&h->dispatch);
}

static bool is_withdrawal(const struct filing_row *motion)
{
    return strcmp(motion->kind, "withdrawal") == 0;
}

/* Returns whether the case system should learn of a follow-up filing, such as a motion. If court
 * staff have already ruled on it, it must not go before a judge again. A granted withdrawal is the
 * exception, because the case would otherwise go on there. */
static bool concerns_case_system(const struct motion_send_attempt *h)
{
    DEFER(json_unref) json_t *own = filing_status_load(&h->motion);
    DEFER(json_unref) json_t *suit = filing_status_load(&h->suit);
    const json_t             *first = json_array_get(json_object_get(own, "docket"), 0);
    if (json_object_get(suit, "case_number") == NULL) return false;
    if (h->motion.state == COURT_RECEIVED || json_member_is(first, "code", "accepted")) return true;
    const bool is_unsent = h->queue_entry.poll_count == 0;
    return is_withdrawal(&h->motion) && h->motion.state == COURT_ACCEPTED && is_unsent;
}

static bool has_interface_for_motion(const struct motion_send_attempt *h)
{
    return case_system_path(h->system, "request_path")[0] != 0 &&
           case_system_translate_name(h->system, "requests", h->motion.kind)[0] != 0;
}

static json_t *mapped_assets_json(const struct case_system_config *s,
                                  const struct filing_content     *content)
{
    json_t *list = json_array();
    POOL_EACH(asset, content->assets)
        (void)json_array_append_new(
            list, json_pack("{s:I, s:s, s:s}", case_system_translate_name(s, "fields", "thing"),
                            (json_int_t)asset->number,
                            case_system_translate_name(s, "fields", "thing_name"), asset->name,
                            case_system_translate_name(s, "fields", "thing_kind"),
                            case_system_translate_name(s, "things", asset->kind)));
    return list;
}

static enum gz_err post_motion_to_case_system(void *ctx)
{
    struct motion_send_attempt                      *h = ctx;
    const struct case_system_config                 *s = h->system;
    DEFER(filing_content_fini) struct filing_content line = {0};
    TRY(filing_content_read(&h->desk, &h->motion, &line));
    DEFER(json_unref) json_t *request =
        json_pack("{s:s, s:s, s:s, s:s*}", case_system_translate_name(s, "fields", "ref"),
                  h->suit.receipt_id, case_system_translate_name(s, "fields", "request"),
                  h->motion.receipt_id, case_system_translate_name(s, "fields", "request_kind"),
                  case_system_translate_name(s, "requests", h->motion.kind),
                  case_system_translate_name(s, "fields", "amount"),
                  line.amount[0] == 0 ? NULL : line.amount);
    TRY(case_request_add_parties_and_fields(s, &line, request));
    TRY(json_put(request, case_system_translate_name(s, "fields", "things"),
                 mapped_assets_json(s, &line)));
    TRY(db_exit_if_standby_has_taken_over(h->desk.db));
    return case_system_http_post(s, (struct case_system_call_options){.why = &h->dispatch.why},
                                 "request_path", request);
}

/* Applies a ruling that polling has found. If the event with the same ruling arrives later, it
 * changes nothing. */
static enum gz_err apply_polled_ruling(struct motion_send_attempt *h, bool *is_ruled)
{
    char                      when[TIME_TEXT_SIZE];
    struct case_motion_ruling a = {.receipt_id = h->motion.receipt_id};
    JSON_EACH(row, h->dispatch.found.all) {
        enum court_filing_state ruling;
        if (!case_system_parse_ruling_code(
                h->system, case_system_get_field_by_platform_name(h->system, row, "request_state"),
                &ruling))
            continue;
        if (a.new_state != 0 && a.new_state != ruling)
            return refuse(&h->dispatch.why, GZ_MALFORMED, "办案系统中该申请有不同的处理结果");
        a.new_state = ruling;
        a.when = case_system_time_to_rfc3339(
            case_system_get_field_by_platform_name(h->system, row, "at"), when);
    }
    if (a.new_state == 0) return GZ_OK;
    DB_BEGIN(h->desk.db);
    TRY(motion_apply_case_system_ruling(h->desk.court, h->desk.db, h->suit.id, &a));
    TRY(db_commit(h->desk.db));
    *is_ruled = true;
    return GZ_OK;
}

/* Stores the outcome of an attempt to send or poll a motion, and schedules the next poll if one is
 * needed. `call_result` is the result of contacting the case system. */
static enum gz_err store_motion_attempt_result(struct motion_send_attempt *h,
                                               enum gz_err                 call_result)
{
    struct db *db = h->desk.db;
    bool       is_ruled = false;
    if (call_result == GZ_OK) call_result = apply_polled_ruling(h, &is_ruled);
    if (h->dispatch.posted_ms != 0) h->queue_entry.poll_count = 0;
    DB_BEGIN(db);
    TRY(case_dispatch_store_result(&h->dispatch, call_result));
    const int64_t wait_ms = call_result == GZ_OK ? (int64_t)POLL_MS << h->queue_entry.poll_count
                                                 : case_dispatch_wait_ms(&h->dispatch, call_result);
    if (call_result == GZ_OK && h->queue_entry.poll_count < DOUBLINGS_MAX)
        h->queue_entry.poll_count++;
    if (h->queue_entry.poll_count > 0) h->queue_entry.failing_since_ms = 0;
    else if (h->queue_entry.failing_since_ms == 0)
        h->queue_entry.failing_since_ms = time_to_ms(clock_now());
    h->queue_entry.next_ms =
        time_to_ms(clock_now()) + (wait_ms < POLL_MS_MAX ? wait_ms : POLL_MS_MAX);
    const bool is_over = is_ruled || (call_result == GZ_OK && h->motion.state != COURT_RECEIVED);
    TRY(is_over ? follow_up_queue_remove(db, h->motion.id)
                : follow_up_queue_put(db, &h->queue_entry));
    TRY(db_commit(db));
    if (is_ruled) h->desk.court->changed(h->desk.court->ctx);
    return GZ_OK;
}

static enum gz_err remove_motion_from_send_queue(struct case_dispatch *d)
{
    DB_BEGIN(d->db);
    TRY(follow_up_queue_remove(d->db, d->key.filed_id));
    TRY(case_dispatch_store_result(d, GZ_OK));
    return db_commit(d->db);
}

static enum gz_err give_withdrawal_to_clerk(struct motion_send_attempt *h)
{
    struct case_dispatch *d = &h->dispatch;
    DB_BEGIN(d->db);
    TRY(follow_up_queue_put(d->db,
                            &(struct queued_follow_up_filing){h->motion.id, .next_ms = INT64_MAX}));
    TRY(case_dispatch_store_result(
        d, refuse(&d->why, GZ_CONFLICT, "办案系统没有接收撤诉申请的接口，须人工录入")));
    return db_commit(d->db);
}

enum gz_err motion_send_or_poll_next(const struct court *c, const struct case_system_config *s,
                                     struct db *db, struct http_client *http, bool *was_due)
{
    DEFER(motion_send_attempt_fini) struct motion_send_attempt h = {.desk = {.court = c, .db = db},
                                                                    .system = s};
    enum gz_err e = follow_up_queue_next_due(db, time_to_ms(clock_now()), &h.queue_entry);
    *was_due = e == GZ_OK;
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(filing_row_get_by_id(db, h.queue_entry.filed_id, &h.motion));
    TRY(filing_row_get_by_id(db, h.motion.parent_filing_id, &h.suit));
    struct case_dispatch *d = &h.dispatch;
    *d = (struct case_dispatch){
        c, db, {h.motion.id, .suit_id = h.suit.id}, .was_taken = h.queue_entry.poll_count > 0};
    if (!concerns_case_system(&h)) return remove_motion_from_send_queue(d);
    if (!has_interface_for_motion(&h))
        return is_withdrawal(&h.motion) ? give_withdrawal_to_clerk(&h)
                                        : remove_motion_from_send_queue(d);
    TRY(lost_case_get_original_receipt_id(db, h.suit.id, h.suit.receipt_id));
    TRY(db_sync(db)); /* never send a filing that a crash could still undo */
    e = case_system_look_up(
        s, (struct case_system_call_options){http, .why = &d->why},
        (struct case_system_lookup){LOOKUP_FOLLOW_UP, .receipt_id = h.motion.receipt_id},
        &d->found);
    if (json_array_size(d->found.all) == 0)
        e = case_dispatch_post(d, e, post_motion_to_case_system, &h);
    return store_motion_attempt_result(&h, e);
}
