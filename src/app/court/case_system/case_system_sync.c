#include "app/court/case_system/case_system_sync.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/court/case_event_to_docket.h"
#include "app/court/case_system/case_dispatch.h"
#include "app/court/case_system/case_feed.h"
#include "app/court/case_system/feed_event.h"
#include "app/court/case_system/final_state_conflict.h"
#include "app/court/restore_hold.h"
#include "app/court/case_system/stale_event_detection.h"
#include "app/court/case_system/court_document_fetch.h"
#include "app/court/case_system/motion_forwarding.h"
#include "app/court/case_system/send_suit_corrections.h"
#include "app/court/case_system/case_request_builder.h"
#include "app/court/case_system/case_system_protocol.h"
#include "app/court/case_system/ruling_events.h"
#include "app/court/filing/court_paper.h"
#include "app/court/case_system/queued_event_encryption.h"
#include "app/court/docket_duplicate_detection.h"
#include "app/court/filing/clerk_case_corrections.h"
#include "app/court/filing/plaintiff_requests_in_suit.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/filing/unregistered_withdrawal.h"
#include "app/court/filing_status.h"
#include "app/court/party/defendant_appeal.h"
#include "app/court/cases_lost_in_restore.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/court/status_webhook_queue.h"
#include "store/court/case_event_queue.h"
#include "store/court/case_system_suit_queue.h"
#include "store/court/case_file_documents.h"
#include "store/court/pending_acceptance_notices.h"
#include "store/db/db_server.h"

/* Unless they come with a paper, these steps leave the list of a case's files as it is. */
#define SCHEDULING_STEPS                                                                           \
    (DOCKET_BIT(ASSIGNED) | DOCKET_BIT(SERVED) | DOCKET_BIT(PROOF_DUE) | DOCKET_BIT(HEARING))

enum {
    /* How long to wait for the case system to report a suit's case number before polling for it */
    SILENCE_MS = 10 * 1000,
    /* how long to delay notifying the filer while more events are queued, so that one callback
     * covers several steps */
    GATHER_S = 5,
};

/* --- entering the case system's events in the docket ------------------------------------------ */

/* Copies the fee from the event into the status. The platform does not calculate it. */
static enum gz_err copy_event_fee_to_status(const struct case_system_config *s, const json_t *event,
                                            const char *code, json_t *status)
{
    const char *amount = json_string_value(case_system_get_event_detail(s, event, "fee"));
    json_t     *fee = json_object_get(status, "fee");
    if (amount == NULL && strcmp(code, "fee_paid") == 0) /* no amount means paid in full */
        amount = json_string_value(json_object_get(fee, "amount"));
    if (amount == NULL) return GZ_OK;
    if (strcmp(code, "fee_paid") == 0)
        return fee == NULL || json_object_set_new(fee, "paid", json_string(amount)) == 0
                   ? GZ_OK
                   : GZ_MEMORY;
    fee = json_pack(
        "{s:s, s:s*, s:s*, s:s}", "amount", amount, "due_by",
        json_string_value(case_system_get_event_detail(s, event, "due_by")), "payment_code",
        json_string_value(case_system_get_event_detail(s, event, "payment_code")), "paid", "0.00");
    return json_put(status, "fee", fee);
}

/* Translates a case system event into a docket code or a suit state. `rule` is the configured
 * translation for this type of event. The event's result is looked up in rule[result_table], with
 * rule[default_key] as the fallback. */
static const char *docket_code_or_suit_state_for_event(const struct case_system_config *s,
                                                       const json_t *rule, const json_t *event,
                                                       const char *result_table,
                                                       const char *default_key)
{
    const json_t *details = case_system_get_field_by_platform_name(s, event, "says");
    const char   *result = json_string_value(json_object_get(details, "result"));
    const char   *by_result =
        result == NULL
            ? NULL
            : json_string_value(json_object_get(json_object_get(rule, result_table), result));
    return by_result != NULL ? by_result : json_string_value(json_object_get(rule, default_key));
}

/* An event from the case system that is being entered in the docket. */
struct incoming_case_event {
    const struct court              *court;
    const struct case_system_config *system;
    struct db                       *db;
    /* `event` is the case system's event, and `rule` is the mapping file's entry for its type */
    const json_t                    *rule, *event;
    struct announced_court_document  document;
    /* True if the case system returned the maximum number of events, so more may follow */
    bool                             has_more_events;
    struct buf *conflict; /* receives the way in which the event contradicts a final state */
};

/* Sets the case number and marks the acceptance notice as due. If the event does not bring that
 * notice, the clerk has to upload it. */
static enum gz_err store_assigned_case_number(const struct incoming_case_event *n,
                                              const char *number, json_t *status,
                                              const struct filing_row *f)
{
    if (number == NULL || json_object_get(status, "case_number") != NULL) return GZ_OK;
    TRY(json_put(status, "case_number", json_string(number)));
    TRY(case_file_list_create_for_suit(n->db, f->id));
    TRY(case_dispatch_row_remove(n->db, (struct case_dispatch_key){.filed_id = f->id}));
    return acceptance_notice_mark_due(n->db, f->id);
}

static struct court_staff_context staff_context_for_event(const struct incoming_case_event *n)
{
    return (struct court_staff_context){.court = n->court, .db = n->db, .now = clock_now()};
}

/* Reads the filing's JSON with the clerk's corrections, and keeps each party's original name as
 * "filed_name". The case system may use either name. */
static enum gz_err read_corrected_filing(const struct incoming_case_event *n,
                                         const struct filing_row *f, json_t **out)
{
    const struct court_staff_context desk = {.court = n->court, .db = n->db};
    TRY(merged_filing_json_omitting_one_filing(&desk, f, 0, out));
    JSON_EACH(p, json_object_get(*out, "participants"))
        json_object_set(p, "filed_name", json_object_get(p, "name"));
    return case_corrections_apply_stored(&desk, f, *out);
}

/* The details of a case system event, converted into the fields, text and time of a docket
 * entry. */
struct converted_event_details {
    json_t    *fields;
    struct buf text; /* the docket entry's text, NUL-terminated; empty if it has none */
    char       when[TIME_TEXT_SIZE];
};
static void converted_event_details_fini(struct converted_event_details *p)
{
    json_decref(p->fields);
    wiped_buf_fini(&p->text);
}

/* Sets the time of the step that a docket entry reports (e->when). For a hearing this is the time
 * of the hearing, never the time at which it was scheduled. */
static enum gz_err set_entry_time_from_event(const struct incoming_case_event *n,
                                             struct converted_event_details   *p,
                                             struct docket_entry_draft        *e)
{
    const bool    is_hearing = strcmp(e->code, "hearing") == 0;
    const json_t *time_text =
        is_hearing ? case_system_get_event_detail(n->system, n->event, "hearing")
                   : case_system_get_field_by_platform_name(n->system, n->event, "at");
    e->when = case_system_time_to_rfc3339(time_text, p->when);
    if (e->when != NULL || (time_text == NULL && !is_hearing)) return GZ_OK;
    return case_event_field_mark_unusable(p->fields, "when");
}

static enum gz_err drop_event_asset_number_if_unknown(const struct incoming_case_event *n,
                                                      const struct filing_row *f, json_t *fields)
{
    uint64_t asset_number = 0;
    bool     is_unknown = false;
    if (text_to_u64(json_member_bytes(fields, "thing"), UINT64_MAX, &asset_number) != GZ_OK)
        return GZ_OK;
    TRY(asset_number_exceeds_freeze_motions(n->court, n->db, f, asset_number, &is_unknown));
    if (!is_unknown) return GZ_OK;
    (void)json_object_del(fields, "thing");
    return case_event_field_mark_unusable(fields, "thing");
}

/* Fills a docket entry's fields, time and text from a case system event. The text comes from the
 * event field that the mapping file names under "text", by default from the field "result". */
static enum gz_err fill_docket_entry_from_event(const struct incoming_case_event *n,
                                                const struct filing_row          *f,
                                                struct converted_event_details   *p,
                                                struct docket_entry_draft        *e)
{
    DEFER(json_unref) json_t *registered = NULL;
    const json_t *details = case_system_get_field_by_platform_name(n->system, n->event, "says");
    const char   *place = json_string_value(json_object_get(n->rule, "text"));
    TRY(buf_add_str(&p->text, json_member_str(details, place != NULL ? place : "result")));
    /* Decrypting the filing is the most expensive step, so do it only when party names are
     * needed. */
    if (p->text.n > 0 || json_object_get(json_object_get(n->rule, "members"), "party") != NULL)
        TRY(read_corrected_filing(n, f, &registered));
    e->extra_fields = p->fields = case_event_to_docket_fields(
        n->system->mapping, n->rule, details, json_object_get(registered, "participants"));
    if (p->fields == NULL) return GZ_MEMORY;
    TRY(set_entry_time_from_event(n, p, e));
    TRY(drop_event_asset_number_if_unknown(n, f, p->fields));
    if (json_object_get(p->fields, "set_aside") != NULL)
        log_line(LOG_WARNING, "court", "members of an event are set aside reference=%s code=%s",
                 f->reference, e->code);
    if (p->text.n == 0) return GZ_OK;
    TRY(merged_filing_mask_parties(&(struct court_staff_context){.court = n->court, .db = n->db}, f,
                                   registered, &p->text));
    TRY(buf_add_byte(&p->text, 0));
    e->text = (const char *)p->text.p;
    return GZ_OK;
}

/* Only their papers tell two correcting rulings of one day apart. */
static const struct docket_entry *find_entry_by_staff(const struct incoming_case_event *n,
                                                      const struct docket              *d,
                                                      struct docket_entry_draft         e)
{
    DEFER(json_unref) json_t *files = NULL;
    const struct bytes        pdf = buf_bytes(&n->document.content);
    if (pdf.n > 0 && docket_code_from_name(e.code) == DOCKET_CORRECTING_RULING)
        e.files = files = json_pack("[{s:o}]", "sm3", json_of_hash(hash_of(SUITE_GM, pdf)));
    return docket_find_duplicate_manual_entry(d, &e);
}

/* Returns the state that the mapping file gives for this case system event, or 0. */
static enum court_filing_state suit_state_for_event(const struct incoming_case_event *n)
{
    const char *name =
        docket_code_or_suit_state_for_event(n->system, n->rule, n->event, "states", "state");
    enum court_filing_state state;
    return name != NULL && court_filing_state_from_name(name, &state) == GZ_OK ? state : 0;
}

/* Returns the case number if this is the event that assigns it, else NULL. */
static const char *assigned_case_number(const struct incoming_case_event *n)
{
    const char *code =
        docket_code_or_suit_state_for_event(n->system, n->rule, n->event, "codes", "code");
    if (code == NULL || strcmp(code, "accepted") != 0) return NULL;
    return case_system_answer_case_number(
        case_system_get_event_detail(n->system, n->event, "number"));
}

static enum gz_err check_event_fits_final_state(const struct incoming_case_event *n,
                                                const struct decoded_suit        *suit,
                                                const struct docket_entry_draft  *e)
{
    DEFER(json_unref) json_t *stored = docket_entry_json(e);
    const char               *number = assigned_case_number(n);
    if (stored == NULL) return GZ_MEMORY;
    const struct reported_step step = {
        docket_entry_decode(stored), suit_state_for_event(n),
        .has_other_number = number != NULL && strcmp(number, suit->status.case_number) != 0};
    if (!final_state_conflicts_with(suit->suit->state, &suit->status.progress.docket, &step))
        return GZ_OK;
    const char *label =
        step.state != 0 ? court_filing_state_label(step.state) : docket_code_label(step.entry.code);
    return refusef(n->conflict, GZ_CONFLICT, "本案在平台的状态为“%s”，办案系统却报告“%s”%s",
                   court_filing_state_label(suit->suit->state), label[0] != 0 ? label : "作出裁定",
                   step.has_other_number ? number : "");
}

/* Changes the suit's state to the one that the mapping file gives for this case system event. The
 * change gets a docket entry of its own, unless the event's entry already names the new state. */
static enum gz_err apply_event_state_change(const struct incoming_case_event *n,
                                            const struct docket_entry_draft *e, json_t *status,
                                            struct filing_row *f)
{
    const enum court_filing_state to = suit_state_for_event(n);
    const char                   *state = court_filing_state_name(to);
    if (court_filing_state_transition(&f->state, e->by, to) != GZ_OK || strcmp(state, e->code) == 0)
        return GZ_OK;
    return filing_status_apply_change(
        f, status,
        &(struct docket_entry_draft){.by = e->by, .code = state, .at = e->at, .when = e->when});
}

/* Marks pending motions as granted when the case system reports the step that they asked for. For
 * example, a withdrawn suit grants its withdrawal requests. Other motions are left alone if the
 * event names one specific motion. */
static enum gz_err grant_motions_fulfilled_by_event(const struct incoming_case_event *n,
                                                    const struct filing_row          *f,
                                                    const struct docket_entry_draft  *e)
{
    if (f->state == COURT_WITHDRAWN)
        return suit_grant_pending_withdrawal_requests(
            n->db, f,
            &(struct docket_entry_draft){
                .by = BY_JUDGE, .at = e->at, .when = e->when, .text = e->text});
    if (json_is_string(case_system_get_event_detail(n->system, n->event, "request"))) return GZ_OK;
    return suit_accept_requests_fulfilled_by_entry(n->court, n->db, f, e);
}

static enum gz_err add_event_to_docket(const struct incoming_case_event *n, struct filing_row *f)
{
    const struct case_system_config *s = n->system;
    DEFER(json_unref) json_t        *status = filing_status_load(f);
    DEFER(converted_event_details_fini) struct converted_event_details parts = {0};
    const char *code = docket_code_or_suit_state_for_event(s, n->rule, n->event, "codes", "code");
    const char *by = json_string_value(json_object_get(n->rule, "by"));
    if (status == NULL || code == NULL || by == NULL) return GZ_CORRUPT;
    struct docket_entry_draft e = {.by = strcmp(by, "judge") == 0 ? BY_JUDGE : BY_CASE_SYSTEM,
                                   .code = code,
                                   .at = clock_now()};
    TRY(fill_docket_entry_from_event(n, f, &parts, &e));
    const struct court_staff_context             desk = staff_context_for_event(n);
    DEFER(decoded_suit_fini) struct decoded_suit suit = {&desk, f, .today = date_in_beijing(e.at)};
    TRY(court_status_decode(status, NULL, &suit.status));
    if (docket_code_from_name(e.code) == DOCKET_DECISION && suit.status.progress.decision != NULL &&
        court_paper_is_correction(&n->document.read.heading))
        e.code = docket_code_name(DOCKET_CORRECTING_RULING);
    TRY(ruling_events_complete(s, n->event, &suit, &e, parts.fields));
    const struct docket_entry    *known = find_entry_by_staff(n, &suit.status.progress.docket, e);
    DEFER(json_unref) json_t     *before = known != NULL ? json_deep_copy(status) : NULL;
    const enum court_filing_state was = f->state;
    if (known == NULL) TRY(check_event_fits_final_state(n, &suit, &e));
    TRY(apply_event_state_change(n, &e, status, f));
    TRY(store_assigned_case_number(
        n, case_system_answer_case_number(case_system_get_event_detail(s, n->event, "number")),
        status, f));
    TRY(copy_event_fee_to_status(s, n->event, code, status));
    TRY(grant_motions_fulfilled_by_event(n, f, &e));
    /* If staff have already entered this procedural step by hand, and the event changes nothing
     * else, add only the event's court document. */
    if (known != NULL && f->state == was && json_equal(before, status))
        return announced_document_add_as_separate_entry(&desk, &n->document, known, f);
    TRY(announced_document_attach_to_docket_entry(&desk, &n->document, f, &e, parts.fields));
    const bool keeps_files = e.files == NULL && f->state == was &&
                             (SCHEDULING_STEPS >> docket_code_from_name(e.code) & 1) != 0;
    TRY(filing_status_apply_change(f, status, &e));
    TRY(keeps_files ? filing_row_update_keeping_files(n->db, f) : filing_row_update(n->db, f));
    TRY(recheck_appeals_after_docket_entry(&desk, docket_code_from_name(e.code), f));
    /* Delay the webhook that notifies the filer while more events are waiting, so that one call
     * covers them all. Each call makes the filer recalculate the loan's deadlines, which is
     * expensive. */
    return status_webhook_enqueue_for_filing(n->db, f,
                                             time_add_s(e.at, n->has_more_events ? GATHER_S : 0));
}

/* If the case system's event rules on a follow-up filing, such as a motion, applies that ruling.
 * The motion counts as granted unless the mapping file names an event field for the outcome. Call
 * this before adding the event to the docket, because the event may concern a party whom the motion
 * adds. */
static enum gz_err apply_ruling_on_motion(const struct incoming_case_event *n, struct filing_row *f)
{
    const struct case_system_config *s = n->system;
    const char                      *place = json_string_value(json_object_get(n->rule, "ruling"));
    char                             when[TIME_TEXT_SIZE];
    struct case_motion_ruling        a = {.new_state = COURT_ACCEPTED, .is_implied = place == NULL};
    a.receipt_id = json_string_value(case_system_get_event_detail(s, n->event, "request"));
    a.when = case_system_time_to_rfc3339(case_system_get_field_by_platform_name(s, n->event, "at"),
                                         when);
    if (a.receipt_id == NULL) return GZ_OK;
    if (place != NULL &&
        !case_system_parse_ruling_code(
            s, json_object_get(case_system_get_field_by_platform_name(s, n->event, "says"), place),
            &a.new_state)) {
        log_line(LOG_WARNING, "court", "an answer is not understood reference=%s", f->reference);
        return GZ_OK;
    }
    TRY(motion_apply_case_system_ruling(n->court, n->db, f->id, &a));
    return filing_row_get_by_id(n->db, f->id, f);
}

static enum gz_err apply_incoming_event(const struct incoming_case_event *n, struct filing_row *f)
{
    enum event_freshness order;
    TRY(event_classify_as_new_duplicate_or_stale(n->system, n->db, f->id, n->event,
                                                 json_member_str(n->rule, "code"), &order));
    if (order != EVENT_IN_ORDER) {
        log_line(LOG_WARNING, "court", "an event is left out as %s reference=%s",
                 order == EVENT_DUPLICATE ? "doubled" : "outdated", f->reference);
        return GZ_OK;
    }
    TRY(apply_ruling_on_motion(n, f));
    if (json_object_get(n->rule, "ruling") == NULL) return add_event_to_docket(n, f);
    const struct court_staff_context desk = staff_context_for_event(n);
    return announced_document_add_as_separate_entry(&desk, &n->document, NULL, f);
}

/* Queues a case system event that cannot be entered in the docket yet. */
static enum gz_err queue_event_until_suit_ready(const struct incoming_case_event *n, uint64_t seq,
                                                const char *receipt_id)
{
    const char   *number = assigned_case_number(n);
    const json_t *at = case_system_get_field_by_platform_name(n->system, n->event, "at");
    DEFER(buf_fini) struct buf sealed = {0};
    uint64_t                   key = 0;
    TRY(case_feed_position_take_queue_key(n->db, seq, &key));
    TRY(queued_event_encrypt(n->court, key, n->event, &sealed));
    struct new_case_system_event early = {.seq = key,
                                          .receipt_id = bytes_str(receipt_id),
                                          .event = buf_bytes(&sealed),
                                          .case_number = bytes_str(number != NULL ? number : "")};
    return lost_cases_queue_event_of_unknown_filing(n->db, early, json_string_value(at));
}

static enum gz_err add_event_to_docket_or_queue_it(const struct incoming_case_event *n,
                                                   uint64_t                          seq)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    const char                              *ref =
        json_string_value(case_system_get_field_by_platform_name(n->system, n->event, "ref"));
    bool              waits = false;
    const enum gz_err e = filing_row_get_by_receipt_id(n->db, bytes_str(ref), &f);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    /* If earlier events of this filing are still queued, for example because it was just
     * resubmitted, queue this event too, to keep their order. */
    TRY(case_event_is_queued_for_receipt_id(n->db, bytes_str(ref), &waits));
    /* Queue the event until the suit has a case number. Before that, a payment event would find no
     * fee to settle, and a closing event no case to close. */
    if (f.state == COURT_RECEIVED || f.state == COURT_SUPPLEMENT_DUE)
        waits = assigned_case_number(n) == NULL;
    return e == GZ_OK && !waits ? apply_incoming_event(n, &f)
                                : queue_event_until_suit_ready(n, seq, ref);
}

static enum gz_err apply_queued_event(const struct incoming_case_event *n, int64_t suit_id)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    TRY(filing_row_get_by_id(n->db, suit_id, &f));
    return apply_incoming_event(n, &f);
}

static void incoming_case_event_fini(struct incoming_case_event *n)
{
    announced_document_fini(&n->document);
}

enum gz_err case_system_enter_event(struct case_feed *feed, const struct feed_event *event,
                                    struct buf *conflict)
{
    const json_t *rule = case_system_event_rule(feed->system, event->json);
    DEFER(incoming_case_event_fini) struct incoming_case_event n = {
        feed->court,
        feed->system,
        feed->db,
        rule,
        event->json,
        .document = {.system = feed->system, .rule = rule, .event = event->json},
        .has_more_events = feed->has_more,
        .conflict = conflict};
    TRY(announced_document_fetch(&n.document, feed->call, &feed->has_slow_papers));
    /* The transaction need not be synced to disk yet: an event that a crash undoes is read again,
     * and no filer has been notified of it. */
    TRY(db_begin_early(n.db));
    DEFER(db_rollback) struct db *open = n.db;
    TRY(event->queued_for == 0 ? add_event_to_docket_or_queue_it(&n, event->seq)
                               : apply_queued_event(&n, event->queued_for));
    TRY(feed_event_record(n.db, event, FEED_EVENT_TAKEN));
    return db_commit(n.db);
}

/* --- sending suits, and polling for case numbers whose event was lost ------------------------- */

/* Returns the mapping's rule for the event that assigns the case number. */
static const json_t *find_acceptance_event_rule(const struct case_system_config *s)
{
    const char *sort;
    json_t     *rule;
    json_object_foreach(json_object_get(s->mapping, "events"), sort, rule) {
        if (strcmp(json_member_str(rule, "code"), "accepted") == 0) return rule;
    }
    return NULL;
}

static enum gz_err store_polled_case_number(const struct court              *c,
                                            const struct case_system_config *s, struct db *db,
                                            const json_t *found, int64_t filed_id)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    DEFER(buf_fini) struct buf               conflict = {0};
    DEFER(json_unref) json_t                *event =
        json_pack("{s:O*, s:{s:O}}", case_system_translate_name(s, "fields", "at"),
                  case_system_get_field_by_platform_name(s, found, "at"),
                  case_system_translate_name(s, "fields", "says"),
                  case_system_translate_name(s, "says", "number"),
                  case_system_get_field_by_platform_name(s, found, "number"));
    if (event == NULL) return GZ_MEMORY;
    DB_BEGIN(db);
    TRY(filing_row_get_by_id(db, filed_id, &f));
    const struct incoming_case_event n = {
        c, s, db, find_acceptance_event_rule(s), event, .conflict = &conflict};
    TRY(add_event_to_docket(&n, &f));
    return db_commit(db);
}

struct suit_attempt {
    struct case_dispatch             dispatch;
    const struct case_system_config *system;
    struct http_client              *http;
    struct filing_row                suit;
    struct case_system_sync_state    sent; /* set if the suit is posted */
};
static void suit_attempt_fini(struct suit_attempt *a)
{
    case_dispatch_fini(&a->dispatch);
    filing_row_fini(&a->suit);
}

static enum gz_err post_suit(void *ctx)
{
    DEFER(filing_content_fini) struct filing_content line = {0};
    struct suit_attempt                             *a = ctx;
    struct case_dispatch                            *d = &a->dispatch;
    TRY(case_system_sync_get_state(d->db, a->suit.id, &a->sent));
    TRY(merged_filing_decode(&(struct court_staff_context){.court = d->court, .db = d->db},
                             &a->suit, &line));
    TRY(suit_hash_values_sent_to_case_system(a->system, &a->suit, &line,
                                             &a->sent.sent_values_hash));
    a->sent.next_ms = 0;
    DEFER(json_unref) json_t *request = case_request_build_for_suit(a->system, &a->suit, &line);
    TRY(db_exit_if_standby_has_taken_over(d->db));
    return case_system_http_post(a->system, (struct case_system_call_options){.why = &d->why},
                                 "case_path", request);
}

static bool awaits_case_number(const struct filing_row *suit)
{
    return suit->state == COURT_RECEIVED || suit->state == COURT_SUPPLEMENT_DUE;
}

/* The case system lacks the suit, so a withdrawal ends it here. A withdrawal that comes after this
 * transaction finds the post recorded, and waits. */
static enum gz_err is_suit_still_wanted(void *ctx, bool *out)
{
    struct suit_attempt *a = ctx;
    struct db           *db = a->dispatch.db;
    bool                 is_withdrawn = false;
    TRY(filing_row_get_by_id(db, a->suit.id, &a->suit));
    TRY(unregistered_withdrawal_is_waiting(db, &a->suit, &is_withdrawn));
    if (is_withdrawn) TRY(unregistered_withdrawal_grant(db, &a->suit, clock_now()));
    *out = awaits_case_number(&a->suit);
    return GZ_OK;
}

static enum gz_err send_suit_or_take_its_number(struct suit_attempt *a)
{
    struct case_dispatch *d = &a->dispatch;
    const json_t         *numbered = NULL;
    const char           *number = NULL;
    const enum gz_err     e = case_system_look_up(
        a->system, (struct case_system_call_options){a->http, .why = &d->why},
        (struct case_system_lookup){LOOKUP_SUIT, .receipt_id = a->suit.receipt_id}, &d->found);
    /* The suit may have been withdrawn or refused during the lookup. */
    TRY(filing_row_get_by_id(d->db, d->key.suit_id, &a->suit));
    if (!awaits_case_number(&a->suit)) return GZ_OK;
    d->is_still_wanted = is_suit_still_wanted;
    if (json_array_size(d->found.all) == 0) return case_dispatch_post(d, e, post_suit, a);
    if (!d->was_taken) return GZ_OK; /* The event, which also brings the fee, gets time to come. */
    JSON_EACH(row, d->found.all) {
        const char *own = case_system_answer_case_number(
            case_system_get_field_by_platform_name(a->system, row, "number"));
        if (own == NULL) continue;
        if (number != NULL && strcmp(own, number) != 0)
            return refuse(&d->why, GZ_MALFORMED, "办案系统中该收件编号下有多个案号");
        number = own;
        numbered = row;
    }
    return number == NULL
               ? GZ_OK
               : store_polled_case_number(d->court, a->system, d->db, numbered, a->suit.id);
}

/* Cancels the clerk's approval of a suit, so that the clerk decides again. This is used when the
 * case system has since reported a case that may be this same suit. */
static enum gz_err cancel_clerk_approval_of_suit(const struct case_dispatch *d)
{
    DB_BEGIN(d->db);
    TRY(case_system_queue_remove_suit(d->db, d->key.suit_id));
    TRY(case_dispatch_row_set_note(d->db, d->key, BYTES_LIT("")));
    TRY(filing_row_touch(d->db, d->key.suit_id));
    TRY(db_commit(d->db));
    log_line(LOG_WARNING, "court", "an approved suit may have a case already: its clerk is asked");
    d->court->changed(d->court->ctx);
    return GZ_OK;
}

/* Tells the clerk why the suit waits, unless he has just answered that it is a new case. */
static enum gz_err hold_suit_after_restore(struct case_dispatch *d)
{
    struct case_system_queued_suit link;
    bool                           is_held = false;
    DB_BEGIN(d->db);
    TRY(case_system_queue_get_suit(d->db, d->key.suit_id, &link));
    TRY(restore_hold_applies(d->db, &link, &is_held));
    if (!is_held) return GZ_OK;
    link.next_ms = time_to_ms(clock_now()) + SILENCE_MS;
    TRY(case_system_queue_put_suit(d->db, &link));
    TRY(case_dispatch_store_result(d, refuse(&d->why, GZ_CONFLICT, RESTORE_HOLD_REASON)));
    return db_commit(d->db);
}

/* Attends to the next due suit among those that the case system has taken, or has not. */
static enum gz_err attempt_next_suit(struct suit_attempt *a, bool *was_due)
{
    struct case_dispatch          *d = &a->dispatch;
    struct case_system_queued_suit l;
    bool                           is_untold = false, is_held = false, is_withdrawn = false;
    enum gz_err                    e = case_system_queue_next_due_suit(d->db, d->was_taken, &l);
    *was_due = e == GZ_OK && l.next_ms <= time_to_ms(clock_now());
    if (!*was_due) return e == GZ_MISSING ? GZ_OK : e;
    d->key = (struct case_dispatch_key){l.filed_id, .suit_id = l.filed_id};
    TRY(filing_row_get_by_id(d->db, l.filed_id, &a->suit));
    const bool waits = awaits_case_number(&a->suit);
    TRY(unregistered_withdrawal_is_waiting(d->db, &a->suit, &is_withdrawn));
    if (waits && !l.is_received && !is_withdrawn) {
        TRY(lost_cases_check_for_new_match_to_suit(d->db, &a->suit, &l, &is_untold));
        TRY(restore_hold_applies(d->db, &l, &is_held));
    }
    if (is_untold) return cancel_clerk_approval_of_suit(d);
    if (is_held) return hold_suit_after_restore(d);
    if (waits) e = send_suit_or_take_its_number(a);
    l.is_received = e == GZ_OK || (l.is_received && d->posted_ms == 0);
    l.tries += d->posted_ms != 0;
    l.next_ms = time_to_ms(clock_now()) + (e == GZ_OK ? SILENCE_MS : case_dispatch_wait_ms(d, e));
    if (!awaits_case_number(&a->suit)) l.next_ms = INT64_MAX;
    DB_BEGIN(d->db);
    TRY(case_system_queue_put_suit(d->db, &l));
    TRY(case_dispatch_store_result(d, e));
    if (a->sent.filed_id != 0) TRY(case_system_sync_set_state(d->db, &a->sent));
    TRY(db_commit(d->db));
    if (waits && (d->was_taken || is_withdrawn)) d->court->changed(d->court->ctx);
    return GZ_OK;
}

enum gz_err case_system_send_next_suit(const struct court *c, const struct case_system_config *s,
                                       struct db *db, struct http_client *http, bool *was_due)
{
    DEFER(suit_attempt_fini) struct suit_attempt a = {{c, db, .was_taken = false}, s, .http = http};
    return attempt_next_suit(&a, was_due);
}

enum gz_err case_system_poll_case_number(const struct court *c, const struct case_system_config *s,
                                         struct db *db, struct http_client *http, bool *was_due)
{
    DEFER(suit_attempt_fini) struct suit_attempt a = {{c, db, .was_taken = true}, s, .http = http};
    return attempt_next_suit(&a, was_due);
}
