#include "api/litigation/progress/suit_progress_page.h"

#include <string.h>

#include "api/litigation/progress/suit_progress_request_context.h"
#include "api/litigation/progress/suit_progress_stages.h"
#include "api/litigation/progress/case_property_view.h"
#include "api/litigation/progress/case_summary_view.h"
#include "api/litigation/progress/case_timeline.h"
#include "api/litigation/progress/decided_suit_page.h"
#include "api/litigation/progress/next_decision_on_suit_prompt.h"
#include "api/litigation/progress/receipt_correction.h"
#include "api/litigation/suit/suit_totals_view.h"
#include "host/json_object_builder.h"
#include "api/litigation/progress/defendant_documents_json.h"
#include "api/litigation/progress/hearing_calendar.h"
#include "api/litigation/progress/hearing_view.h"
#include "app/litigation/lists/filed_case_list_row.h"
#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/loan_memo_masking.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/court_document.h"
#include "store/litigation/suit_handover.h"

static json_t *upcoming_hearing_json(const struct suit_progress_request *c,
                                     const struct account               *who)
{
    json_t *shown = hearing_json(&c->all_hearings, &c->hearing), *acts = json_array();
    if (account_role_allows(who, ACT_SUIT_ASSIGN))
        json_array_append_new(acts, hearing_assign_attendee_action(&c->all_hearings, &c->hearing,
                                                                   &c->attendee_choices));
    json_object_set_new(shown, "bring", hearing_checklist_json(&c->hearing, c->suit_json));
    json_object_set_new(shown, "acts", acts);
    return shown;
}

static enum gz_err require_upcoming_hearing(const struct suit_progress_request *c,
                                            struct page_call                   *call)
{
    if (c->hearing.suit != NULL) return GZ_OK;
    return refuse(&call->why, GZ_CONFLICT,
                  "本案暂无开庭安排：已收到传票的，请先在“登记进展”中登记");
}

static enum gz_err get_hearing(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(suit_progress_request_fini) struct suit_progress_request c = {0};
    TRY(suit_progress_request_open(ctx, call, http_query(call->request, "suit"), &c));
    TRY(require_upcoming_hearing(&c, call));
    return json_assign_or_fail_if_null(answer, upcoming_hearing_json(&c, &call->who));
}

static enum gz_err find_chosen_attendee(const struct suit_progress_request *c,
                                        struct page_call *call, struct hearing_goer *out)
{
    const struct attendee_choice *list = (const void *)c->attendee_choices.p;
    if (json_member_is(call->body, "who", ATTENDEE_NOBODY)) return GZ_OK;
    for (size_t i = 0; i < c->attendee_choices.n / sizeof *list; i++) {
        if (!json_member_is(call->body, "who", list[i].label)) continue;
        *out = list[i].attendee;
        return GZ_OK;
    }
    return refuse(&call->why, GZ_MALFORMED, "“出庭人员”须为本案代理人，或有权办理该笔贷款的人员");
}

/* Assigns the hearing's attendee. A clash with another hearing is reported but not refused, because
 * the bank may intend to ask a court for another date. */
static enum gz_err post_assign_hearing_attendee(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(suit_progress_request_fini) struct suit_progress_request c = {0};
    DEFER(buf_fini) struct buf                                     message = {0};
    struct hearing_goer                                            attendee = {0};
    TRY(suit_progress_request_open(ctx, call,
                                   json_string_value(json_object_get(call->body, "suit")), &c));
    TRY(require_upcoming_hearing(&c, call));
    TRY(find_chosen_attendee(&c, call, &attendee));
    TRY(hearing_attendee_store_choice(c.l->db, &call->who, &c.hearing, attendee, call->now));
    const struct hearing *other = hearing_list_find_clash(&c.all_hearings, &c.hearing, &attendee);
    if (attendee.person[0] == 0) TRY(buf_add_str(&message, "当前未指定出庭人员"));
    else
        TRY(buf_add_all(&message, "已指定", attendee.person,
                        other == NULL ? "出庭" : "出庭，但其"));
    if (other != NULL) TRY(hearing_describe_clash(&c.hearing, other, &message));
    *answer =
        json_pack("{s:s%+, s:b}", "says", message.p, message.n, "。", "has_clash", other != NULL);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err read_all_hearings(const struct litigation_pages_context *p,
                                     struct page_call *call, struct hearing_list *l)
{
    TRY(litigation_pages_require_feature_available(p, call));
    l->who = &call->permit;
    return hearing_list_read(l, p->days, date_in_beijing(call->now));
}

/* Adds the bank officer in charge of the hearing's suit to `json`, if the suit has one. */
static enum gz_err add_hearing_officer_to_json(struct db *db, const struct hearing *h, json_t *json)
{
    struct account    officer;
    const enum gz_err e = suit_officer_get_by_reference(db, h->suit, &officer.id);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(account_get_by_id(db, officer.id, &officer));
    TRY(json_put(json, "officer_id", json_integer(officer.id)));
    return json_put(json, "officer", json_string(officer.person));
}

static enum gz_err get_hearings(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context *p = ctx;
    DB_SESSION(db, p->bank->pool);
    DEFER(hearing_list_fini) struct hearing_list l = {.db = db};
    DEFER(json_unref) json_t                    *list = json_array();
    const struct hearing                        *all;
    json_int_t                                   mine = 0;
    TRY(read_all_hearings(p, call, &l));
    for (size_t i = 0, n = hearing_list_items(&l, &all); i < n; i++) {
        if (!all[i].is_in_viewer_scope) continue;
        mine += all[i].attendee.account == call->who.id;
        json_t *shown = hearing_json(&l, &all[i]);
        TRY(json_append(list, shown));
        TRY(add_hearing_officer_to_json(db, &all[i], shown));
    }
    return json_assign_or_fail_if_null(answer,
                                       json_pack("{s:O, s:I}", "hearings", list, "mine", mine));
}

static enum gz_err get_hearing_calendar(void *ctx, struct page_call *call, json_t **)
{
    const struct litigation_pages_context *p = ctx;
    const char                            *whose = http_query(call->request, "whose");
    const bool                             is_mine = whose != NULL && strcmp(whose, "mine") == 0;
    if (whose != NULL && !is_mine && strcmp(whose, "all") != 0)
        return refuse(&call->why, GZ_MALFORMED, "whose 请写 mine 或 all");
    DB_SESSION(db, p->bank->pool);
    DEFER(hearing_list_fini) struct hearing_list l = {.db = db};
    TRY(read_all_hearings(p, call, &l));
    TRY(hearing_calendar_write(&l, is_mine ? &call->who : NULL, call->now, &call->reply->body));
    call->reply->content_type = "text/calendar; charset=utf-8";
    call->reply->status = 200;
    return buf_add_str(&call->reply->fields,
                       "Content-Disposition: attachment; filename=hearings.ics\r\n");
}

static enum gz_err assign_court_document_number(void *numbers, const struct court_document *p)
{
    char hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(p->sm3.b), hex);
    return json_put(numbers, hex, json_integer((json_int_t)json_object_size(numbers) + 1));
}

/* Reads the suit's docket and assigns numbers to the documents that the court has issued. Does
 * nothing for a suit filed on paper. */
static enum gz_err read_docket_and_document_numbers(struct suit_progress_request *c,
                                                    struct suit_as_filed         *court_record,
                                                    json_t                       *document_numbers)
{
    const struct suit_filings *filings;
    const enum gz_err          e = suit_as_filed_read(&c->loaded, court_record);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(loaded_suit_get_filings_of_kinds(&c->loaded, 0, &filings));
    return court_document_list_metadata(c->l->db, filings->first_instance->row.id,
                                        assign_court_document_number, document_numbers);
}

/* Everything from which a suit's stages and steps are built. */
struct progress_view {
    struct suit_progress_request request;
    struct suit_as_filed         court_record;
    json_t                      *rules, *document_numbers;
    struct hearing_goer          attendee;
    struct suit_progress_inputs  inputs;
};

static void progress_view_fini(struct progress_view *v)
{
    suit_as_filed_fini(&v->court_record);
    json_decref(v->rules);
    json_decref(v->document_numbers);
    suit_progress_request_fini(&v->request);
}

static enum gz_err open_progress_view(const struct litigation_pages_context *p,
                                      struct page_call *call, const char *suit,
                                      struct progress_view *v)
{
    struct suit_progress_request *c = &v->request;
    TRY(suit_progress_request_open(p, call, suit, c));
    v->document_numbers = json_object();
    if (c->reference[0] != 0) {
        TRY(read_docket_and_document_numbers(c, &v->court_record, v->document_numbers));
        TRY(court_filing_rules_read(c->l->db, &v->rules));
        TRY(hearing_goer_get(c->l->db, c->loan.facts.matter_id, c->reference, &v->attendee));
    }
    v->inputs = (struct suit_progress_inputs){
        .action_context = {&c->loan, &call->who, NULL},
        .reference = c->reference,
        .court_record = v->court_record.status.stored == NULL ? NULL : &v->court_record,
        .docket = v->court_record.status.progress.docket,
        .labels = json_object_get(v->rules, "labels"),
        .document_numbers = v->document_numbers,
        .next_hearing = c->hearing.suit == NULL ? NULL : c,
        .attendee = &v->attendee};
    return GZ_OK;
}

/* Adds what only a suit has: its stages, the defendants' papers and the events to expect. */
static enum gz_err add_suit_to_timeline(struct progress_view *v, const struct page_call *call,
                                        json_t *page)
{
    struct suit_progress_request *c = &v->request;
    struct case_status            status;
    json_t                       *answered = NULL;
    TRY(suit_stage_read(&c->loaded, c->reference, c->loan.history, c->loan.today, &status));
    TRY(json_put(page, "likely", next_decision_likely_events_json(status.stage)));
    TRY(json_put(page, "course", suit_progress_stages_json(&v->inputs)));
    TRY(json_put(page, "payment_acts",
                 receipt_correction_actions_json(&c->loan, c->reference, &call->who)));
    TRY(decided_suit_page_add_stages(c->l, call, &c->loaded, &c->loan, page));
    TRY(defendant_documents_json(c->l, &c->suit, &v->inputs, &answered));
    return answered == NULL ? GZ_OK : json_put(page, "defendant_papers", answered);
}

static enum gz_err get_timeline(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(progress_view_fini) struct progress_view v = {.request.may_lack_suit = true};
    DEFER(loan_memos_fini) struct loan_memos       memos = {0};
    const struct suit_progress_request            *c = &v.request;
    TRY(open_progress_view(ctx, call, "", &v));
    TRY(loan_memos_read(c->l->bank, c->l->db, c->loan.facts.matter_id, &memos));
    if (loan_memos_are_masked_for(&call->who))
        TRY(loan_memos_mask(c->l->bank, c->l->db, c->loan.facts.matter_id, &memos));

    const struct case_timeline_inputs in = {&v.inputs, &memos, c->l->db,
                                            suit_settings_payments_since(c->l->settings)};
    const struct suit_totals_view     totals = {
        {c->l->bank, c->l->db, &call->who, &call->permit, call->now},
        &c->loan.facts,
        c->loan.history,
        loan_history_suit_by_reference(c->loan.history, c->reference)};
    DEFER(json_unref) json_t *page = JSON_OBJECT_OF(
        PUT("rows", case_timeline_json(&in)), PUT("summary", case_summary_view_json(&in)),
        PUT("property", case_property_view_json(&v.inputs.action_context, c->reference)));
    if (page == NULL) return GZ_MEMORY;
    TRY(suit_totals_view_add_to_page(&totals, page));
    if (c->suit.id != 0) TRY(add_suit_to_timeline(&v, call, page));
    *answer = json_incref(page);
    return loan_memo_mask_asset_names(&call->who, &c->loan.facts, answer);
}

const struct page_route progress_page_routes[] = {
    {"GET /api/suits/{id}/timeline", get_timeline},
    {"GET /api/suits/{id}/hearing", get_hearing},
    {"POST /api/suits/{id}/hearing", post_assign_hearing_attendee},
    {"GET /api/hearings", get_hearings},
    {"GET /api/hearings/calendar", get_hearing_calendar},
};
const size_t progress_page_routes_n = COUNT_OF(progress_page_routes);
