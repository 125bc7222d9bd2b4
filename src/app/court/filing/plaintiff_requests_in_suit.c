#include "app/court/filing/plaintiff_requests_in_suit.h"

#include <stdio.h>

#include "app/court/docket_duplicate_detection.h"
#include "app/court/filing_content.h"
#include "app/court/filing/suit_amendment.h"
#include "app/docket_decoding.h"
#include "base/beijing.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case/settlement_request_replies.h"
#include "litigation/suit_field_schema.h"
#include "store/court/status_webhook_queue.h"

static const struct bytes withdrawal = BYTES_LIT("withdrawal");

/* LAW 民事诉讼法#148: once a suit is registered, a judge rules on its withdrawal. Before that, a
 * withdrawal (but see unregistered_withdrawal.h) or an amendment takes effect at once. #103: no
 * property is frozen without a ruling. */
bool suit_request_needs_ruling(const struct filing_row *suit, struct bytes kind)
{
    if (spaced_list_contains_word(
            BYTES_LIT("preservation appeal enforcement enforcement_statement settlement"), kind))
        return true;
    return spaced_list_contains_word(BYTES_LIT("withdrawal amendment"), kind) &&
           suit->state == COURT_ACCEPTED;
}

bool suit_request_is_for_clerk(const struct filing_row *request)
{
    return spaced_list_contains_word(BYTES_LIT("appeal enforcement"), bytes_str(request->kind)) ||
           suit_request_is_statement(request);
}

bool suit_request_is_statement(const struct filing_row *request)
{
    return strcmp(request->kind, "enforcement_statement") == 0;
}

bool suit_request_is_settlement(const struct filing_row *request)
{
    return strcmp(request->kind, SETTLEMENT_KIND) == 0;
}

static enum gz_err store_filing_and_queue_webhook(struct db *db, struct filing_row *f,
                                                  struct time at)
{
    TRY(filing_row_update(db, f));
    return status_webhook_enqueue_for_filing(db, f, at);
}

/* Adds a docket entry for the request's new state, and stores the request. The entry's details come
 * from `ruling`, and are borrowed rather than copied. */
static enum gz_err add_ruling_to_request_docket(struct db *db, struct filing_row *f,
                                                const struct docket_entry_draft *ruling)
{
    DEFER(json_unref) json_t *status = filing_status_load(f);
    struct docket_entry_draft e = *ruling;
    if (status == NULL) return GZ_CORRUPT;
    e.code = court_filing_state_name(f->state);
    e.files = json_incref(ruling->files);
    e.extra_fields = NULL;
    TRY(filing_status_apply_change(f, status, &e));
    return store_filing_and_queue_webhook(db, f, e.at);
}

/* --- updating a suit after the court has ruled on a request in it ----------------------------- */

struct request_ruling_context {
    struct court_staff_context       desk;
    const struct filing_row         *request;
    const struct docket_entry_draft *ruling;
    struct filing_row                suit;
    json_t                          *status;
};
static void request_ruling_context_fini(struct request_ruling_context *r)
{
    filing_row_fini(&r->suit);
    json_decref(r->status);
}

static enum gz_err add_ruling_notice_to_suit_docket(struct request_ruling_context *r)
{
    DEFER(json_unref) json_t *more = json_pack("{s:s}", "result", r->request->kind);
    struct docket_entry_draft e = *r->ruling;
    const bool                is_granted = r->request->state == COURT_ACCEPTED;
    const char *word = suit_request_is_for_clerk(r->request) ? (is_granted ? "已登记" : "不予受理")
                                                             : (is_granted ? "准许" : "不准许");
    char        text[FILING_REFERENCE_MAX + 64];
    if (suit_request_is_settlement(r->request) && !is_granted && e.files == NULL) word = "不予调解";
    (void)snprintf(text, sizeof text, "%s %s", word, r->request->reference);
    e.code = "notice";
    e.text = text;
    e.files = json_incref(e.files);
    e.extra_fields = more;
    return filing_status_apply_change(&r->suit, r->status, &e);
}

/* Strikes a refused request from the suit's docket. Otherwise a refused appeal would keep the
 * judgment from becoming final, and a refused enforcement request would count as meeting the
 * filer's deadline. */
static enum gz_err strike_request_from_docket(struct request_ruling_context *r)
{
    DEFER(docket_fini) struct docket d = {0};
    TRY(docket_decode(r->status, &d));
    DOCKET_EACH(entry, &d) {
        if (entry->actor != BY_FILER || strcmp(entry->text, r->request->reference) != 0) continue;
        DEFER(json_unref) json_t *more =
            docket_fields_to_cancel_entry(docket_entry_stored_json(r->status, entry));
        const struct docket_entry_draft e = {.by = r->ruling->by,
                                             .code = "struck",
                                             .at = r->ruling->at,
                                             .text = "不予受理",
                                             .extra_fields = more};
        return more == NULL ? GZ_MEMORY : filing_status_apply_change(&r->suit, r->status, &e);
    }
    return GZ_OK;
}

static enum gz_err add_enforcement_docket_entry(struct request_ruling_context *r)
{
    DEFER(docket_fini) struct docket d = {0};
    DEFER(json_unref) json_t        *more = json_pack("{s:b}", DOCKET_ENTERED, 1);
    struct docket_entry_draft        e = *r->ruling;
    e.code = "enforcement";
    e.files = NULL;
    e.extra_fields = more;
    TRY(docket_decode(r->status, &d));
    if (docket_find_duplicate_entry(&d, &e) != NULL) return GZ_OK;
    return filing_status_apply_change(&r->suit, r->status, &e);
}

static enum gz_err update_suit_after_ruling_on_request(struct request_ruling_context *r)
{
    const char *kind = r->request->kind;
    if (r->request->state != COURT_ACCEPTED)
        return suit_request_is_for_clerk(r->request) ? strike_request_from_docket(r) : GZ_OK;
    if (strcmp(kind, "enforcement") == 0) return add_enforcement_docket_entry(r);
    if (strcmp(kind, "amendment") != 0) return GZ_OK;
    return suit_amendment_apply(&r->desk, r->request, r->ruling, &r->suit, r->status);
}

enum gz_err suit_request_apply_ruling(const struct court *c, struct db *db,
                                      const struct filing_row         *request,
                                      const struct docket_entry_draft *ruling)
{
    DEFER(request_ruling_context_fini) struct request_ruling_context r = {
        .desk = {.court = c, .db = db}, .request = request, .ruling = ruling};
    TRY(filing_row_get_by_id(db, request->parent_filing_id, &r.suit));
    if (request->state == COURT_ACCEPTED && bytes_eq(bytes_str(request->kind), withdrawal)) {
        TRY(court_filing_state_transition(&r.suit.state, BY_JUDGE, COURT_WITHDRAWN));
        return add_ruling_to_request_docket(db, &r.suit, ruling);
    }
    r.status = filing_status_load(&r.suit);
    if (r.status == NULL) return GZ_CORRUPT;
    TRY(add_ruling_notice_to_suit_docket(&r));
    TRY(update_suit_after_ruling_on_request(&r));
    return store_filing_and_queue_webhook(db, &r.suit, ruling->at);
}

/* --- granting a plaintiff's pending request once the docket shows it carried out -------------- */

struct pending_plaintiff_request_search {
    struct court_staff_context desk;
    /* The kind of request to find; the asset that it must name, or NULL for any */
    const char                *kind, *asset;
    struct date step_date; /* the date of the docket entry that may fulfil a request */
    int64_t     found_id;
};

/* Whether the request asks to renew an asset freeze and arrived after the date of the freeze now
 * being entered. That freeze is then the original one, reported late, and must not be taken as
 * granting the renewal. */
static bool was_renewal_requested_after_asset_freeze(
    const struct pending_plaintiff_request_search *s, const struct filing_row *f,
    const struct asset_to_freeze *asset)
{
    const struct date came = date_in_beijing((struct time){f->received_ms / 1000, 0});
    return asset->is_renewal && date_to_days(s->step_date) < date_to_days(came);
}

/* Whether this docket entry about an asset freeze had an invalid asset number, which was discarded.
 * Such an entry must not be taken as granting a pending request, because it may concern another
 * asset. */
static bool was_invalid_asset_number_discarded(const json_t *docket_entry)
{
    JSON_EACH(member, json_object_get(docket_entry, "set_aside"))
        if (json_is_string(member) && strcmp(json_string_value(member), "thing") == 0) return true;
    return false;
}

static enum gz_err match_pending_request_by_kind_and_asset(void *ctx, const struct filing_row *f)
{
    struct pending_plaintiff_request_search         *s = ctx;
    DEFER(filing_content_fini) struct filing_content line = {0};
    char                                             number[TEXT_U64_SIZE];
    if (s->found_id != 0 || f->state != COURT_RECEIVED || strcmp(f->kind, s->kind) != 0)
        return GZ_OK;
    if (s->asset == NULL) s->found_id = f->id;
    if (s->asset == NULL) return GZ_OK;
    TRY(filing_content_read(&s->desk, f, &line));
    POOL_EACH(asset, line.assets)
        if (strcmp(text_of_u64((uint64_t)asset->number, number), s->asset) == 0 &&
            !was_renewal_requested_after_asset_freeze(s, f, asset))
            s->found_id = f->id;
    return GZ_OK;
}

enum gz_err suit_accept_requests_fulfilled_by_entry(const struct court *c, struct db *db,
                                                    const struct filing_row         *suit,
                                                    const struct docket_entry_draft *docket_step)
{
    static const char *const                 answers[][2] = {{"preserved", "preservation"},
                                                             {"appeal_accepted", "appeal"},
                                                             {"appeal_decision", "appeal"},
                                                             {"enforcement", "enforcement"}};
    DEFER(filing_row_fini) struct filing_row f = {0};
    struct pending_plaintiff_request_search  s = {.desk = {.court = c, .db = db}};
    s.asset = json_string_value(json_object_get(docket_step->extra_fields, "thing"));
    for (size_t i = 0; i < COUNT_OF(answers); i++)
        if (strcmp(answers[i][0], docket_step->code) == 0) s.kind = answers[i][1];
    if (strcmp(docket_step->code, "decision") == 0 &&
        json_member_is(docket_step->extra_fields, "result", "mediation"))
        s.kind = "settlement";
    if (s.kind == NULL || was_invalid_asset_number_discarded(docket_step->extra_fields))
        return GZ_OK;
    DEFER(json_unref) json_t *stored = docket_entry_json(docket_step);
    const struct docket_entry entry = docket_entry_decode(stored);
    s.step_date = docket_entry_event_date(&entry);
    TRY(filing_row_list_follow_ups(db, suit->id, match_pending_request_by_kind_and_asset, &s));
    if (s.found_id == 0) return GZ_OK;
    TRY(filing_row_get_by_id(db, s.found_id, &f));
    f.state = COURT_ACCEPTED;
    const enum court_step_actor by = docket_step->by == BY_PLATFORM ? BY_JUDGE : docket_step->by;
    return add_ruling_to_request_docket(
        db, &f,
        &(struct docket_entry_draft){.by = by, .at = docket_step->at, .when = docket_step->when});
}

enum gz_err withdraw_older_settlement_requests(struct db *db, const struct filing_row *request,
                                               struct time now)
{
    while (suit_request_is_settlement(request)) {
        DEFER(filing_row_fini) struct filing_row f = {0};
        const enum gz_err e = filing_row_oldest_pending_follow_up(db, request->parent_filing_id,
                                                                  BYTES_LIT(SETTLEMENT_KIND), &f);
        if (e == GZ_MISSING || (e == GZ_OK && f.id == request->id)) return GZ_OK;
        TRY(e);
        f.state = COURT_WITHDRAWN;
        TRY(add_ruling_to_request_docket(
            db, &f,
            &(struct docket_entry_draft){
                .by = BY_FILER, .at = now, .text = "已由新的调解申请取代"}));
    }
    return GZ_OK;
}

enum gz_err suit_grant_pending_withdrawal_requests(struct db *db, const struct filing_row *suit,
                                                   const struct docket_entry_draft *ruling)
{
    for (;;) {
        DEFER(filing_row_fini) struct filing_row f = {0};
        const enum gz_err e = filing_row_oldest_pending_follow_up(db, suit->id, withdrawal, &f);
        if (e == GZ_MISSING) return GZ_OK;
        TRY(e);
        f.state = COURT_ACCEPTED;
        TRY(add_ruling_to_request_docket(db, &f, ruling));
    }
}

static enum gz_err collect_pending_request(void *ids, const struct filing_row *f)
{
    const struct bytes id = {(const uint8_t *)&f->id, sizeof f->id};
    return f->state == COURT_RECEIVED ? buf_add(ids, id) : GZ_OK;
}

enum gz_err suit_requests_move_to_new_court(struct db *db, const struct filing_row *suit,
                                            const struct docket_entry_draft *transfer)
{
    DEFER(buf_fini) struct buf ids = {0};
    TRY(filing_row_list_follow_ups(db, suit->id, collect_pending_request, &ids));
    for (size_t at = 0; at < ids.n; at += sizeof suit->id) {
        DEFER(filing_row_fini) struct filing_row f = {0};
        int64_t                                  id;
        memcpy(&id, ids.p + at, sizeof id);
        TRY(filing_row_get_by_id(db, id, &f));
        DEFER(json_unref) json_t *status = filing_status_load(&f);
        if (status == NULL) return GZ_CORRUPT;
        memcpy(f.court, suit->court, sizeof f.court);
        TRY(filing_status_apply_change(&f, status, transfer));
        TRY(filing_row_update(db, &f));
        TRY(status_webhook_enqueue_for_filing(db, &f, transfer->at));
    }
    return GZ_OK;
}
