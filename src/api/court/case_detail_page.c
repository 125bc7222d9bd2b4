#include "api/court/case_detail_page.h"

#include "api/court/case_appeals_json.h"
#include "api/court/operative_part_view.h"
#include "api/court/settlement_request_json.h"
#include "app/court/comparison/suit_evidence_comparison.h"
#include "app/court/desk/cases_heard_together.h"
#include "app/court/desk/filing_history.h"
#include "app/court/desk/manual_docket_entry.h"
#include "app/court/desk/docket_entry_form.h"
#include "app/court/desk/mainland_domicile_check.h"
#include "app/court/desk/mediation_statement.h"
#include "app/court/desk/follow_up_filings_view.h"
#include "app/court/desk/pretrial_steps.h"
#include "app/court/party/case_with_defendants.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/case/settlement_request_replies.h"
#include "litigation/remand_for_retrial.h"
#include "app/court_ruling_json.h"
#include "app/court/desk/service_entry.h"

/* Returns the docket entry's date as a new reference, or NULL if `entry` is NULL. */
static json_t *docket_entry_date_json(const struct docket_entry *entry)
{
    return entry == NULL ? NULL : json_of_date(docket_entry_event_date(entry));
}

static json_t *way_of_service_json(const struct docket_entry *e)
{
    if (e == NULL) return NULL;
    const char *way = service_method_label(service_method_from_text(e->service_method));
    if (way[0] == 0) return e->text[0] == 0 ? NULL : json_string(e->text);
    return e->text[0] == 0 ? json_sprintf("%s送达", way) : json_string(e->text);
}

/* Returns one party of the case as JSON. Its field "served_on" is the day on which the complaint
 * was served or, once the case is decided, the decision. */
static json_t *case_party_json(const struct decoded_suit *c, int party_number)
{
    const struct filed_party    *one = &c->filing.parties.all[party_number - 1];
    const struct docket         *docket = &c->status.progress.docket;
    const enum docket_entry_code code =
        c->status.progress.decision != NULL ? DOCKET_DECISION_SERVED : DOCKET_SERVED;
    const struct docket_entry *served = court_case_find_entry_since_decision(
        &c->status.progress, DOCKET_BIT_OF(code), party_number);
    const struct docket_entry *last = court_case_find_entry_since_decision(
        &c->status.progress,
        DOCKET_BIT(SERVED) | DOCKET_BIT(SERVICE_FAILED) | DOCKET_BIT(DECISION_SERVED) |
            DOCKET_BIT(FINAL_SERVED) | DOCKET_BIT(PUBLISHED),
        party_number);
    struct date until;
    const bool  may_appeal =
        court_case_find_appeal_deadline(&c->status.progress, party_number, &until);
    return JSON_OBJECT_OF(
        PUT("place", json_integer(party_number)),
        PUT("appeal_days",
            json_integer(court_case_appeal_period_days(&c->status.progress, party_number))),
        PUT("name", one->name), PUT("label", one->label), PUT("role", one->role_name),
        PUT_IF(one->address[0] != 0, "address", one->address),
        PUT_IF_ANY("served_on", docket_entry_date_json(served)),
        PUT_IF_ANY("how", way_of_service_json(served)),
        PUT_IF_ANY("publication", service_entry_publication_json(docket, code, party_number)),
        PUT_IF(service_entry_was_published(docket, party_number), "was_published", json_true()),
        PUT_IF_ANY("final_publication",
                   service_entry_publication_json(docket, DOCKET_FINAL_SERVED, party_number)),
        PUT_IF(docket_entry_has_code(last, DOCKET_BIT(SERVICE_FAILED)), "failed_on",
               docket_entry_date_json(last)),
        PUT_IF(may_appeal, "appeal_until", until),
        PUT_IF_ANY("appealed_on", docket_entry_date_json(court_case_find_entry_since_decision(
                                      &c->status.progress, DOCKET_BIT(APPEAL), party_number))),
        PUT_IF_ANY("final_on", docket_entry_date_json(court_case_find_entry_since_decision(
                                   &c->status.progress, DOCKET_BIT(FINAL_SERVED), party_number))));
}

static json_t *parties_json(const struct decoded_suit *c)
{
    json_t *list = json_array();
    for (int place = 1; place <= c->status.progress.participants_n; place++)
        if (court_case_has_party(&c->status.progress, place))
            (void)json_array_append_new(
                list, domicile_add_to_party_json(c, place, case_party_json(c, place)));
    return list;
}

static docket_code_set docket_entry_types_staff_may_add(const struct decoded_suit *c)
{
    return staff_allowed_docket_codes(c->desk, c->suit, &c->status.progress);
}

static bool judge_may_add_docket_entry_type(const struct decoded_suit *c, docket_code_set code)
{
    return account_role_allows(&c->desk->user, ACT_DESK_RULE) &&
           (docket_entry_types_staff_may_add(c) & code) != 0;
}

static json_t *case_decision_json(const struct decoded_suit *c)
{
    static const char *const        stages[] = {[FINALITY_UNSERVED] = "unserved",
                                                [FINALITY_APPEALED] = "appealed",
                                                [FINALITY_COMPUTED] = "computed",
                                                [FINALITY_CONFIRMED] = "confirmed"};
    const struct decision_finality *f = &c->case_status.finality;
    const bool                      has_day = f->stage >= FINALITY_COMPUTED;
    const struct case_decisions     list = case_decisions_read(&c->status.progress.docket);
    const bool                      awards = list.title.newest_entry != NULL;
    const int                       days = case_decisions_days_to_pay(&c->status.progress.docket);
    if (c->status.progress.decision == NULL) return NULL;
    return JSON_OBJECT_OF(
        PUT("word", decoded_suit_decision_label(c)), PUT("is_enforceable", awards),
        PUT("appeal_days", json_integer(court_case_appeal_period_days(&c->status.progress, 0))),
        PUT("on", docket_entry_date_json(c->status.progress.decision)),
        PUT_IF(days >= 0, "days", json_integer(days)),
        PUT("is_final", court_case_is_unappealable(&c->status.progress)),
        PUT("has_second",
            (bool)(court_case_find_entry_since_decision(
                       &c->status.progress, DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(FINAL_SERVED),
                       0) != NULL)),
        PUT_IF_ANY("appeal_result",
                   court_ruling_appeal_result(&c->status.progress, list.appeal.newest_entry)),
        PUT_IF_ANY("papers", court_ruling_further_papers(&c->status.progress.docket,
                                                         list.title.newest_entry)),
        PUT("stage", stages[f->stage]), PUT_IF(has_day, "force_on", f->effective_on),
        PUT_IF(awards && f->pay_by.year != 0, "pay_until", f->pay_by),
        PUT("is_provisional", f->is_provisional),
        PUT("can_confirm", (bool)(case_effect_awaits_confirmation(c) &&
                                  c->status.progress.state <= COURT_CONCLUDED &&
                                  judge_may_add_docket_entry_type(c, DOCKET_BIT(EFFECTIVE)))));
}

/* Returns the page's heading: the next step or, after a decision, whether the decision is final and
 * if not, why. */
json_t *case_page_heading_json(const struct decoded_suit *c, const struct next_step *first_step)
{
    const struct decision_finality *f = &c->case_status.finality;
    const char                     *word = decoded_suit_decision_label(c);
    const int                       asked = first_party_with_unchecked_domicile(c);
    const struct docket_entry      *refusal =
        settlement_find_refusal_still_in_effect(&c->status.progress);
    if (case_decisions_ends_suit(c->status.progress.appeal_result))
        return json_sprintf("二审裁定%s", docket_outcome_label(c->status.progress.appeal_result));
    if (refusal != NULL && c->status.progress.decision != NULL)
        return json_sprintf("%s在调解书生效前反悔", decoded_suit_party_name(c, refusal->party));
    for (int place = 1; place <= c->status.progress.participants_n; place++)
        if (foreign_domicile_invalidates_final_date(c, place))
            return json_sprintf("生效日期待更正：%s在内地没有住所",
                                decoded_suit_party_name(c, place));
    if (f->stage == FINALITY_CONFIRMED &&
        service_find_doubt_on_effect(&c->status.progress.docket) != NULL)
        return json_string("生效日期待更正：公告期和上诉期当时尚未届满");
    if (f->stage >= FINALITY_COMPUTED && c->waiting_appeals != 0)
        return json_string("被告逾期上诉，待法官决定是否准许");
    if (f->stage == FINALITY_COMPUTED && asked != 0)
        return json_sprintf("生效日期待定：请先确认%s在内地有无住所",
                            decoded_suit_party_name(c, asked));
    if (f->stage == FINALITY_UNSERVED)
        return json_sprintf("%s尚未生效：未送达%s", word,
                            decoded_suit_party_name(c, f->unserved_party));
    if (f->stage == FINALITY_APPEALED) return json_sprintf("%s尚未生效：当事人已上诉", word);
    if (f->stage == FINALITY_CONFIRMED)
        return json_sprintf("%s已于%s生效", word, date_in_chinese(f->effective_on).text);
    if (f->stage == FINALITY_COMPUTED)
        return json_sprintf(case_effect_awaits_confirmation(c) ? "%s于%d月%d日生效，待法官确认"
                                                               : "如无人上诉，%s于%d月%d日生效",
                            word, f->effective_on.month, f->effective_on.day);
    if (first_step == NULL) return json_string(court_filing_state_label(c->status.progress.state));
    const struct date day = first_step->on;
    if (first_step->kind == NEXT_HEARING)
        return json_sprintf("%d月%d日 %s 开庭", day.month, day.day, first_step->at);
    if (first_step->kind != NEXT_WAITING || day.year == 0) return json_string(first_step->text);
    return json_sprintf("%s%d月%d日", first_step->text, day.month, day.day);
}

json_t *case_page_appeal_heading_json(const struct decoded_suit *c,
                                      const struct next_step    *first_step)
{
    return remand_is_pending(&c->status.progress.docket) ? json_string("二审裁定发回重审")
                                                         : case_page_heading_json(c, first_step);
}

static enum gz_err add_docket_to_case_page(const struct decoded_suit *c, const json_t *policy,
                                           json_t *page)
{
    json_t *docket =
               filing_history_labelled_docket(&c->status, policy, c->filing.participants_json),
           *entry;
    size_t i;
    TRY(json_put(page, "docket", docket));
    const struct court_case_progress *progress = &c->status.progress;
    const struct docket_entry        *stored = progress->docket.stored_entries;
    json_array_foreach(docket, i, entry)
        if (!stored[i].is_struck && docket_user_may_strike_entry(c->desk, &progress->docket, i) &&
            staff_court_may_strike_entry(c->desk, c->suit, progress, &stored[i]))
            (void)json_object_set_new(entry, "can_strike", json_true());
    return filing_history_add_staff_details(c->desk, c->suit, docket);
}

static enum gz_err add_operative_part_to_case_page(const struct decoded_suit *c, json_t *page)
{
    DEFER(case_operative_part_fini) struct case_operative_part confirmed = {0};
    if (case_operative_part_why_not_confirmable(c) != NULL) return GZ_OK;
    TRY(case_operative_part_read(
        c, docket_find_standing_court_decision(&c->status.progress.docket).operative_part_entry,
        &confirmed));
    return json_put(
        page, "operative",
        JSON_OBJECT_OF(
            PUT("is_due", case_operative_part_needs_confirming(c)),
            PUT_IF(c->status.part_differs_since.year != 0, "differs", json_true()),
            PUT("can_confirm", judge_may_add_docket_entry_type(c, DOCKET_BIT(OPERATIVE))),
            PUT_IF(confirmed.stored != NULL, "confirmed",
                   operative_part_view_json(c, &confirmed.part, 0))));
}

static enum gz_err build_case_page_json(const struct decoded_suit *c, json_t **out)
{
    const struct bytes rules = court_rules_in_force_on(c->desk->court->rules, c->today)->text;
    DEFER(json_unref) json_t                *policy = json_parse(rules);
    DEFER(json_unref) json_t                *page = NULL, *requests = NULL, *records = NULL;
    DEFER(next_steps_fini) struct next_steps next = {0};
    const struct docket_form_case_context    entered = {&c->status.progress,
                                                        c->filing.participants_json, c->today};
    const unsigned                           barred =
        account_role_allows(&c->desk->user, ACT_DESK_RULE) ? 0 : FORM_JUDGE_ONLY;
    const struct answer_periods periods = pretrial_answer_periods(c);
    struct pretrial_steps       pretrial;
    TRY(pretrial_steps_find(c, &pretrial));
    TRY(decoded_suit_summary_json(c, &page));
    TRY(case_next_steps_list(c, &next));
    TRY(follow_up_filings_json(c, policy, &requests));
    TRY(add_docket_to_case_page(c, policy, page));
    TRY(add_operative_part_to_case_page(c, page));
    TRY(suit_repayment_review_json(c, &records));
    json_t *heading = staff_court_is_appeal_court_for(c->desk, c->suit)
                          ? case_page_appeal_heading_json(c, next.all)
                          : case_page_heading_json(c, next.all);
    json_t *members = JSON_OBJECT_OF(
        PUT("version", c->suit->version),
        PUT("state_label", court_filing_state_label(c->status.progress.state)),
        PUT("heading", heading), PUT("requests", json_incref(requests)),
        PUT("records", json_incref(records)), PUT("parties", parties_json(c)),
        PUT_IF_ANY("decision", case_decision_json(c)),
        PUT("can_mediate", (bool)(mediation_statement_blocking_reason(c) == NULL &&
                                  judge_may_add_docket_entry_type(c, DOCKET_BIT(DECISION)))),
        PUT("forms",
            docket_available_forms_json(&entered, barred, docket_entry_types_staff_may_add(c))),
        PUT_IF_ANY("pretrial", pretrial_steps_json(&pretrial)),
        PUT_IF_ANY("answer_by", json_of_date_unless_unset(periods.last_day)),
        PUT("unserved", periods.unserved_n),
        PUT("progress", suit_stage_json(c->case_status.stage, DETAIL_NONE)));
    if (json_object_update_new(page, members) != 0) return GZ_MEMORY;
    *out = json_incref(page);
    return GZ_OK;
}

enum gz_err case_page_build_json(const struct court_staff_context *d, struct bytes reference,
                                 json_t **out, struct buf *why)
{
    DEFER(filing_row_fini) struct filing_row                     suit = {0};
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    DEFER(json_unref) json_t                                    *settlement = NULL;
    TRY(staff_find_accessible_filing(d, reference, &suit, why));
    if (suit.parent_filing_id != 0)
        return refuse(why, GZ_CONFLICT, "该申请属于另一案件：请打开原案");
    TRY(case_with_defendants_load(&c, d, suit.id));
    TRY(settlement_for_staff_json(&c, &settlement));
    TRY(build_case_page_json(&c.decoded, out));
    json_t *appeals = appeals_for_staff_json(&c);
    if (appeals != NULL) TRY(json_put(*out, "appeals", appeals));
    return settlement == NULL ? GZ_OK : json_put(*out, "settlement", json_incref(settlement));
}
