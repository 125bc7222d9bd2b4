#include "api/court/joint_hearing_case_json.h"

#include "api/court/defendant_liability_json.h"
#include "api/court/contested_case_page.h"
#include "api/court/rulings_and_attendance_json.h"
#include "app/court/desk/decision_draft_docx.h"
#include "app/court/desk/decision_papers.h"
#include "app/court/desk/mainland_domicile_check.h"
#include "app/court/desk/pretrial_steps.h"
#include "app/court/desk/proposed_judgment.h"
#include "app/court/desk/cases_heard_together.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "app/court/desk/service_entry.h"
#include "litigation/case/hearing_attendance.h"

/* --- JSON for an undecided case: hearing attendance and the judge's findings ------------------ */

/* Returns whether the judge may decide this issue without giving a reason. That is allowed for the
 * issues of collateral and costs, unless a defendant disputes them. */
static bool is_decidable_without_reason(const struct case_dispute   *c,
                                        const struct disputed_issue *issue)
{
    return (issue_is_about_dispute_topic(issue, TOPIC_GUARANTEE) ||
            issue_is_about_dispute_topic(issue, TOPIC_COSTS)) &&
           dispute_combined_defendants_stance(c, issue) != DEFENCE_OBJECTS;
}

static json_t *issue_with_finding_json(const struct case_award_calculation *a,
                                       const struct disputed_issue         *issue)
{
    return JSON_OBJECT_OF(
        PUT("key", issue->key), PUT("title", issue->title),
        PUT("claims", plaintiff_claims_on_issue_json(a->dispute, issue)),
        PUT_IF_ANY("remark", case_award_issue_outcome(a, issue)->remark),
        PUT_IF_ANY("finding", json_incref(findings_json_for_issue(&a->findings, issue))));
}

static json_t *judgment_payment_terms_json(const struct proposed_judgment *j)
{
    const struct case_with_defendants *c = &j->award.dispute->court_case;
    return JSON_OBJECT_OF(
        PUT("attendees", draft_possible_attendees(c)),
        PUT("lacks_panel", draft_lacks_panel(&c->decoded.status.progress.docket)),
        PUT("questions", judgment_questions_json(&j->questions)),
        PUT("days", json_integer(j->choices.days_to_pay)),
        PUT("direct", j->choices.is_fee_paid_to_plaintiff),
        PUT_IF(j->choices.court_fee > 0, "fee", money_of_fen(j->defendants_court_fee)),
        PUT("total", money_of_fen((int64_t)j->award.award.total)));
}

static enum gz_err add_issues_for_judge_to_decide(const struct case_dispute *c, json_t *page)
{
    DEFER(proposed_judgment_fini) struct proposed_judgment j = {0};
    TRY(proposed_judgment_calculate(c, &j));
    for (const struct disputed_issue *issue = c->issues; issue < c->issues + c->issues_n; issue++) {
        const enum issue_outcome_source source = case_award_issue_outcome(&j.award, issue)->source;
        if (source != OUTCOME_OPEN && source != OUTCOME_FOUND) continue;
        if (issue->kind == ISSUE_LIABILITY)
            TRY(json_append(json_object_get(page, "liabilities"),
                            defendant_liability_json(&j.award, issue)));
        else if (is_decidable_without_reason(c, issue))
            TRY(json_append(json_object_get(page, "topics"),
                            issue_with_finding_json(&j.award, issue)));
    }
    if (j.is_ready && j.has_operative_part)
        TRY(json_put(page, "draft", judgment_payment_terms_json(&j)));
    return json_put(page, "obstacles", proposed_judgment_obstacles_json(&j));
}

static enum gz_err add_attendance_and_findings(const struct case_dispute *c, json_t *page)
{
    json_t *attendance = NULL;
    TRY(attendance_page_build_json(&c->court_case, &attendance));
    TRY(json_put(page, "attendance", attendance));
    if (account_role_allows(&c->court_case.desk.user, ACT_DESK_FIND) &&
        !staff_court_is_appeal_court_for(&c->court_case.desk, &c->court_case.suit))
        return add_issues_for_judge_to_decide(c, page);
    return json_put(page, "obstacles", json_incref(json_object_get(attendance, "obstacles")));
}

/* --- JSON for the service of a complaint or a judgment ---------------------------------------- */

static json_t *service_json(const struct decoded_suit *c, enum docket_entry_code code,
                            const struct filed_party *party)
{
    const struct court_case_progress *progress = &c->status.progress;
    const int                         place = party->position;
    const struct docket_entry        *served =
        court_case_find_entry_since_decision(progress, DOCKET_BIT_OF(code), place);
    const struct docket_entry *failed =
        court_case_find_entry_since_decision(progress, DOCKET_BIT(SERVICE_FAILED), place);
    return JSON_OBJECT_OF(
        PUT("party", json_integer(place)), PUT("label", party->label),
        PUT("role", party->role_name),
        PUT_IF(code == DOCKET_DECISION_SERVED, "paper",
               json_integer(decision_papers_number(progress, code))),
        PUT_IF(served != NULL, "served_on", docket_entry_event_date(served)),
        PUT_IF(served == NULL && failed != NULL, "failed_on", docket_entry_event_date(failed)),
        PUT_IF(service_entry_was_published(&progress->docket, place), "was_published", json_true()),
        PUT_IF_ANY("publication", service_entry_publication_json(&progress->docket, code, place)));
}

/* `code` is DOCKET_SERVED or DOCKET_DECISION_SERVED. No complaint is served on its plaintiff. */
static json_t *services_json(const struct decoded_suit *c, enum docket_entry_code code)
{
    json_t *list = json_array();
    POOL_EACH(party, c->filing.parties)
        if (court_case_has_party(&c->status.progress, party->position) &&
            (code != DOCKET_SERVED || party->role != CASE_PLAINTIFF))
            (void)json_array_append_new(
                list, domicile_add_to_party_json(c, party->position, service_json(c, code, party)));
    return list;
}

/* --- JSON for a case before its hearing ------------------------------------------------------- */

static json_t *booked_hearing_json(const struct docket_entry *e)
{
    if (e == NULL) return NULL;
    return JSON_OBJECT_OF(PUT("on", e->occurs_on), PUT_IF(e->has_occurs_at, "at", e->occurs_at),
                          PUT("room", e->room));
}

enum gz_err joint_hearing_pretrial_json(const struct decoded_suit *c, json_t **out)
{
    DEFER(json_unref) json_t   *page = NULL;
    const struct answer_periods periods = pretrial_answer_periods(c);
    const struct docket_entry  *assigned =
        docket_find_last_entry(&c->status.progress.docket, DOCKET_BIT(ASSIGNED), 0);
    struct pretrial_steps steps;
    TRY(pretrial_steps_find(c, &steps));
    TRY(decoded_suit_summary_json(c, &page));
    json_t *members = JSON_OBJECT_OF(
        PUT("version", c->suit->version), PUT("is_open", steps.is_open),
        PUT_IF_ANY("pretrial", pretrial_steps_json(&steps)),
        PUT("parties", services_json(c, DOCKET_SERVED)),
        PUT_IF_ANY("answer_by", json_of_date_unless_unset(periods.last_day)),
        PUT("unserved", periods.unserved_n), PUT("panel", assigned == NULL ? "" : assigned->panel),
        PUT_IF(c->status.fee.is_charged, "fee", c->status.fee.amount),
        PUT_IF_ANY("hearing", booked_hearing_json(
                                  docket_find_last_dated_hearing(&c->status.progress.docket))));
    if (json_object_update_new(page, members) != 0) return GZ_MEMORY;
    *out = json_incref(page);
    return GZ_OK;
}

/* --- JSON for a decided case ------------------------------------------------------------------ */

static json_t *entered_judgment_json(const struct decoded_suit *c,
                                     const struct docket_entry *judgment)
{
    const struct docket            *docket = &c->status.progress.docket;
    const struct decision_finality *f = &c->case_status.finality;
    return JSON_OBJECT_OF(
        PUT_IF(f->stage >= FINALITY_COMPUTED, "force_on", f->effective_on),
        PUT("is_effect_provisional", f->is_provisional),
        PUT("is_effect_confirmed", (bool)(f->stage == FINALITY_CONFIRMED)),
        PUT("on", docket_entry_event_date(judgment)),
        PUT("has_paper",
            (bool)(docket_find_entry_with_decision_pdf(c->status.stored, docket) != NULL)),
        PUT("is_confirmed",
            (bool)(docket_find_standing_court_decision(docket).operative_part_entry != NULL)),
        PUT("parties", services_json(c, DOCKET_DECISION_SERVED)));
}

enum gz_err joint_hearing_remaining_work_json(const struct case_dispute *c, json_t **out)
{
    DEFER(json_unref) json_t  *page = NULL;
    const struct decoded_suit *open = &c->court_case.decoded;
    const struct docket       *docket = &open->status.progress.docket;
    const enum hearing_stage   stage = hearing_stage_of_case(open);
    TRY(decoded_suit_summary_json(open, &page));
    json_t *members = JSON_OBJECT_OF(
        PUT("plaintiffs", filing_content_party_names(&open->filing, CASE_PLAINTIFF)),
        PUT("stage", hearing_stage_name(stage)),
        PUT("is_colleagues", case_is_assigned_to_other_judge(open->desk, docket)),
        PUT("obstacles", json_array()), PUT("liabilities", json_array()),
        PUT("topics", json_array()),
        PUT_IF(stage >= HEARING_STAGE_JUDGED && stage <= HEARING_STAGE_DONE, "judgment",
               entered_judgment_json(open, docket_find_current_judgment(docket))));
    if (json_object_update_new(page, members) != 0) return GZ_MEMORY;
    if (stage <= HEARING_STAGE_HEARD) TRY(add_attendance_and_findings(c, page));
    *out = json_incref(page);
    return GZ_OK;
}
