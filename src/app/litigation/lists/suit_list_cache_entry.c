#include "app/litigation/lists/suit_list_cache_entry.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/lists/unix_time_to_date.h"
#include "app/litigation/lists/filed_case_list_row.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/joined_matter.h"

char *json_dump_without_braces(const json_t *object)
{
    return json_dumps(object, JSON_COMPACT | JSON_EMBED);
}

void json_text_wipe_and_free(char **text)
{
    if (*text != NULL) explicit_bzero(*text, strlen(*text));
    free(*text);
    *text = NULL;
}

/* Replaces *text with the object's serialised fields, or with NULL if object is NULL. */
static enum gz_err replace_cached_json_fragment(char **text, const json_t *object)
{
    char *made = object == NULL ? NULL : json_dump_without_braces(object);
    if (object != NULL && made == NULL) return GZ_MEMORY;
    json_text_wipe_and_free(text);
    *text = made;
    return GZ_OK;
}

void cached_suit_fini(struct cached_suit *s)
{
    json_text_wipe_and_free(&s->state_json);
    json_text_wipe_and_free(&s->overview_json);
    json_text_wipe_and_free(&s->filings_row_json);
    json_decref(s->court);
    json_decref(s->borrower);
    json_decref(s->officer);
}

/* --- caching a suit's database fields and list summary ---------------------------------------- */

enum gz_err cached_suit_set_metadata(struct cached_suit *s, const struct suit_metadata *metadata)
{
    json_decref(s->officer);
    s->officer = json_stringn((const char *)metadata->officer.p, metadata->officer.n);
    DEFER(json_unref) json_t *state = JSON_OBJECT_OF(
        PUT("reference", metadata->reference), PUT("state", suit_draft_state_name(metadata->state)),
        PUT("drafted_by", metadata->drafter), PUT("drafted_ms", metadata->drafted_ms),
        PUT("officer", json_incref(s->officer)), PUT("officer_id", metadata->officer_id));
    if (state == NULL) return GZ_MEMORY;
    TRY(replace_cached_json_fragment(&s->state_json, state));
    if (s->reference[0] == 0) memcpy(s->reference, metadata->reference, sizeof s->reference);
    s->metadata = *metadata;
    s->metadata.drafter = s->metadata.officer = (struct bytes){0};
    return GZ_OK;
}

struct suit_officer cached_suit_officer(const struct cached_suit *s)
{
    const char *person = json_string_value(s->officer);
    return (struct suit_officer){s->metadata.officer_id, person == NULL ? "" : person};
}

enum gz_err cached_suit_set_list_summary(struct cached_suit *s, json_t *overview)
{
    s->is_changed = json_member_bool(overview, "is_changed");
    s->lacks_facts = json_member_bool(overview, "lacks_facts");
    const json_t *review = json_object_get(overview, "review");
    s->review = (struct cached_data_for_reviewing_draft){
        (uint64_t)json_member_int(review, "version"), (unsigned)json_member_int(review, "marks"),
        json_member_date(json_object_get(overview, "expiry"), "on")};
    json_object_del(overview, "lacks_facts");
    json_object_del(overview, "review");
    json_decref(s->court);
    s->court = json_incref(json_object_get(overview, "court"));
    json_decref(s->borrower);
    s->borrower = json_incref(json_object_get(overview, "borrower"));
    s->claimed.is_known =
        money_decode(json_member_bytes(overview, "total"), &s->claimed.sum) == GZ_OK;
    return replace_cached_json_fragment(&s->overview_json, overview);
}

enum gz_err cached_suit_write_members(const struct cached_suit *s, struct buf *out)
{
    return buf_add_all(out, s->state_json, ",\"label\":\"",
                       suit_stage_draft_label(s->metadata.state, s->lacks_facts), "\",",
                       s->overview_json);
}

json_t *cached_suit_list_summary(const struct cached_suit *s)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    if (s->overview_json == NULL || buf_add_all(&text, "{", s->overview_json, "}") != GZ_OK)
        return NULL;
    return json_parse(buf_bytes(&text));
}

/* --- the suit's state, derived from its filings ----------------------------------------------- */

const char *const notable_court_event_codes[CASE_NEWS_N] = {
#define CASE_NEWS_CODE(constant, code, words) code,
    CASE_NEWS(CASE_NEWS_CODE)
#undef CASE_NEWS_CODE
};

static void update_last_docket_event_time(const struct docket_entry *e,
                                          int64_t                    last_event_s[CASE_NEWS_N])
{
    for (size_t i = 0; i < CASE_NEWS_N; i++)
        if (strcmp(e->code_name, notable_court_event_codes[i]) == 0 &&
            e->recorded_at.s > last_event_s[i])
            last_event_s[i] = e->recorded_at.s;
}

static struct cached_suit_state derive_suit_state(const struct cached_suit                    *s,
                                                  const struct inputs_for_filed_case_list_row *row)
{
    const struct suit_status *at = row->status;
    const struct docket      *docket = &at->status->progress.docket;
    struct cached_suit_state  c = {.is_included_in_lists =
                                       s->metadata.state != SUIT_DROPPED || at->is_filed,
                                   .continue_requested_by = at->continue_requested_by,
                                   .route = at->route,
                                   .progress = at->progress,
                                   .is_at_court = at->status->stored != NULL,
                                   .motions = at->motions,
                                   .submitted_s = at->submitted_s};
    c.task_facts = (struct suit_todo_input){
        .reference = bytes_str(s->reference),
        /* A later draft of a suit whose filed version is unknown is nobody's task. */
        .suit = at->is_version_unknown ? SUIT_APPROVED : s->metadata.state,
        .is_blocked_by_screening = s->lacks_facts,
        .have_records_changed = row->is_changed,
        .is_filed = at->is_filed,
        .is_delivery_unknown = at->progress.filing_state == FILING_UNKNOWN,
        .told = at->open_tasks,
        .drafted_on = beijing_date_or_none(s->metadata.drafted_ms / 1000),
        .approved_on = beijing_date_or_none(s->metadata.approved_ms / 1000),
        .told_on = beijing_date_or_none(at->oldest_task_ms / 1000),
        .change_due = at->changes_deadline,
        .total = row->total,
        .fee = at->unpaid_fee};
    if (at->motion_review_ms != 0)
        c.task_facts.motion_review_on = beijing_date_or_none(at->motion_review_ms / 1000);
    if (at->motion_work_ms != 0)
        c.task_facts.motion_work_on = beijing_date_or_none(at->motion_work_ms / 1000);
    memcpy(c.batch, at->batch, sizeof c.batch);
    for (size_t i = 0; i < docket->stored_entries_n; i++)
        update_last_docket_event_time(&docket->stored_entries[i], c.last_event_s);
    return c;
}

static void set_event_date_in_json(json_t *dates, const char *code, int64_t at_s)
{
    if (at_s > 0)
        json_object_set_new(dates, code, json_of_date_or_null(beijing_date_or_none(at_s)));
}

/* Adds the dates of the suit's main events to its list row (JSON field "news"), so that the web UI
 * can filter suits by recent events. */
static void add_event_dates_to_list_row(const struct cached_suit       *s,
                                        const struct cached_suit_state *c, json_t *row)
{
    json_t *dates = json_object();
    for (size_t i = 0; i < CASE_NEWS_N; i++)
        set_event_date_in_json(dates, notable_court_event_codes[i], c->last_event_s[i]);
    set_event_date_in_json(dates, "handed_in", c->submitted_s);
    set_event_date_in_json(dates, "approved", s->metadata.approved_ms / 1000);
    json_object_set_new(row, "news", dates);
}

/* Derives the suit's state and row from its filings. A suit with damaged filings is skipped, so
 * that it does not block the others. */
static enum gz_err derive_suit_state_and_list_row(const struct cached_suit *s, struct db *db,
                                                  const json_t             *rules,
                                                  struct cached_suit_state *out, char **row_json)
{
    DEFER(suit_filings_fini) struct suit_filings filings = {0};
    struct suit_status                           at;
    if (s->overview_json == NULL || s->state_json == NULL || s->metadata.state == SUIT_DRAFTING)
        return GZ_OK;
    enum gz_err e = suit_filings_load_without_statuses(db, s->metadata.id, &filings);
    if (e == GZ_OK) e = suit_filings_decode_statuses(&filings, SUIT_STATUS_KINDS);
    if (e == GZ_OK) e = suit_status_of(db, s->metadata.state, &filings, &at);
    if (e != GZ_OK) return e == GZ_CORRUPT ? GZ_OK : e;
    DEFER(json_unref) json_t *brief = cached_suit_list_summary(s);
    if (brief == NULL) return GZ_MEMORY;
    const struct filing_steps_not_yet_in_docket filing =
        filing_steps_not_yet_in_docket_of_suit(&at);
    override_suit_status_with_staff_entries(&at, brief);
    const bool is_in_hand =
        suit_has_unsent_documents(&(struct suit){.state = s->metadata.state}, &at);
    struct inputs_for_filed_case_list_row row = {
        s->metadata.reference, &at, brief, {0}, s->is_changed && is_in_hand};
    if (s->claimed.is_known) row.total = s->claimed.sum;
    *out = derive_suit_state(s, &row);
    out->filing = filing;
    /* The row tells of the delivery to the court. Staff's own has nothing to tell but its tasks. */
    if (suit_route_is_told_by_staff(at.route) && at.open_tasks == 0) return GZ_OK;
    if (!at.is_filed && s->metadata.state != SUIT_APPROVED) return GZ_OK;
    DEFER(json_unref) json_t *made = case_row_json(rules, &row);
    if (made == NULL) return GZ_MEMORY;
    out->waits_for_bank = case_needs_bank_action(&at);
    add_event_dates_to_list_row(s, out, made);
    TRY(json_put(made, "officer", json_incref(s->officer)));
    TRY(json_put(made, "officer_id", json_integer(s->metadata.officer_id)));
    return replace_cached_json_fragment(row_json, made);
}

enum gz_err cached_suit_rebuild(struct cached_suit *s, struct db *db, const json_t *rules,
                                bool *has_changed)
{
    struct cached_suit_state now = {0};
    char                    *row = NULL;
    TRY(joined_matter_loan(db, s->metadata.matter_id, &s->loan_id));
    TRY(derive_suit_state_and_list_row(s, db, rules, &now, &row));
    *has_changed =
        now.submitted_s != s->derived.submitted_s ||
        strcmp(row == NULL ? "" : row, s->filings_row_json == NULL ? "" : s->filings_row_json) != 0;
    json_text_wipe_and_free(&s->filings_row_json);
    s->filings_row_json = row;
    s->derived = now;
    return GZ_OK;
}

/* Just after a court has received a suit, the loan's history does not contain the suit yet. The
 * suit is then shown without a stage, because the stage of its draft would be wrong. */
bool cached_suit_update_stage(struct cached_suit *s, const struct case_status_known_to_bank *facts,
                              struct date day)
{
#define PROGRESS(code, words, tone, detail)                                                        \
    ",\"progress\":{\"code\":\"" code "\",\"label\":\"" words "\",\"tone\":\"" tone "\"" detail "}"
#define DETAIL(code, words) ",\"detail\":{\"code\":\"" code "\",\"label\":\"" words "\"}"
#define PROGRESS_MEMBERS(constant, code, words, tone)                                              \
    {PROGRESS(code, words, tone, ""),                                                              \
     PROGRESS(code, words, tone, DETAIL("awaiting_money", DETAIL_AWAITING_MONEY_WORDS)),           \
     PROGRESS(code, words, tone, DETAIL("fee_sent", DETAIL_FEE_SENT_WORDS)),                       \
     PROGRESS(code, words, "warn", DETAIL("delay_reserved", DETAIL_RESERVED_WORDS)),               \
     PROGRESS(code, words, "warn", DETAIL("lacks_pay_by", DETAIL_LACKS_PAY_BY_WORDS))},
    static const char *const members[][STAGE_DETAILS_N] = {SUIT_STAGES(PROGRESS_MEMBERS)};
    const char *const        before = s->progress;
    const struct case_status at = suit_stage_from_facts(
        facts == NULL ? (struct case_status_known_to_bank){0} : *facts,
        suit_stage_draft_state(s->metadata.state, s->lacks_facts), s->derived.filing, day);
    s->stage = at.stage;
    s->progress = facts == NULL && s->derived.is_at_court ? "" : members[at.stage][at.detail];
    return before == NULL || strcmp(before, s->progress) != 0;
}
