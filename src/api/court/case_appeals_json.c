#include "api/court/case_appeals_json.h"

#include "api/court/docket_paper_page.h"
#include "app/court/desk/appeal_list.h"
#include "app/court/party/defendant_appeal.h"
#include "host/json_object_builder.h"
#include "litigation/remand_for_retrial.h"

/* --- appeals as court staff see them ---------------------------------------------------------- */

static json_t *appeal_parties_json(const struct decoded_suit *c)
{
    json_t *list = json_array();
    for (int place = 1; place <= c->status.progress.participants_n; place++) {
        const struct party_appeal_status p = appeal_status_of_party(&c->status.progress, place);
        const bool                       awaits_remand =
            remand_ruling_awaits_service_on_party(&c->status.progress, place);
        if (p.appeal == NULL && p.responds_to == NULL && !awaits_remand) continue;
        (void)json_array_append_new(
            list,
            JSON_OBJECT_OF(
                PUT("place", json_integer(place)), PUT("label", decoded_suit_party_name(c, place)),
                PUT_IF(p.appeal != NULL, "appealed_on", docket_entry_event_date(p.appeal)),
                PUT_IF(p.appeal != NULL && p.appeal->file_hash[0] != 0, "sm3", p.appeal->file_hash),
                PUT_IF(p.withdrawal != NULL, "withdrawn_on", docket_entry_event_date(p.withdrawal)),
                PUT_IF(awaits_remand, "awaits_remand", json_true()),
                PUT_IF_ANY("serve_by", json_of_date_unless_unset(p.serve_by)),
                PUT_IF_ANY("served_on", json_of_date_unless_unset(p.served_on)),
                PUT_IF_ANY("answer_by", json_of_date_unless_unset(p.answer_by)),
                PUT_IF_ANY("answered_on", json_of_date_unless_unset(p.answered_on))));
    }
    return list;
}

static json_t *late_appeals_json(const struct case_with_defendants *c)
{
    json_t *list = json_array();
    for (const struct case_defendant *d = c->defendants; d < c->defendants + c->defendants_n; d++) {
        const struct appeal_right right = appeal_right_of(&c->decoded.status.progress, d->position);
        const struct submitted_document *p = defendant_appeal_newest_document(d, &right);
        if (p == NULL || p->machine_state.is_sent ||
            defendant_appeal_docket_entries(c, d->position, &right).appeal != NULL)
            continue;
        (void)json_array_append_new(
            list, JSON_OBJECT_OF(
                      PUT("place", json_integer(d->position)), PUT("label", d->participant->label),
                      PUT("paper", p->machine_state.number),
                      PUT("came_on", p->machine_state.received_on), PUT("last_day", right.last_day),
                      PUT("is_refused", (bool)(p->machine_state.ruling == PARTY_REFUSED)),
                      PUT("reason", p->reason)));
    }
    return list;
}

json_t *appeals_for_staff_json(const struct case_with_defendants *c)
{
    const struct appeal_status      s = appeal_status_of(&c->decoded.status.progress);
    const enum docket_entry_outcome result = c->decoded.status.progress.appeal_result;
    json_t                         *late = late_appeals_json(c);
    if (s.stage == APPEAL_STAGE_NONE && json_array_size(late) == 0) {
        json_decref(late);
        return NULL;
    }
    const struct appeal_citation cited = decoded_suit_cite_appeal(&c->decoded);
    const struct docket_entry   *decision = court_case_find_entry_since_decision(
        &c->decoded.status.progress, DOCKET_BIT(APPEAL_DECISION), 0);
    json_t *paper = decision == NULL ? NULL : docket_paper_page_appeal_json(decision->paper_says);
    return JSON_OBJECT_OF(
        PUT("stage", appeal_stage_name(s.stage)), PUT_IF_ANY("paper", paper),
        PUT_IF(cited.number[0] != 0, "case_number", cited.number),
        PUT_IF(decoded_suit_is_appeal_contradicted(&c->decoded), "is_contradicted", json_true()),
        PUT("court", decoded_suit_appeal_court_name(&c->decoded)),
        PUT("first_court", (const char *)c->court_name),
        PUT_IF(s.sent_up != NULL, "sent_on", docket_entry_event_date(s.sent_up)),
        PUT_IF_ANY("send_by", json_of_date_unless_unset(s.send_by.date)),
        PUT_IF(s.stage == APPEAL_STAGE_DECIDED &&
                   remand_is_pending(&c->decoded.status.progress.docket),
               "is_remanded", json_true()),
        PUT_IF(result != RESULT_ABSENT && result != RESULT_DATA, "result_label",
               docket_outcome_label(result)),
        PUT("is_provisional", s.send_by.is_provisional),
        PUT("parties", appeal_parties_json(&c->decoded)), PUT("late", late));
}

/* --- a defendant's own appeal ----------------------------------------------------------------- */

static const char *defendant_appeal_state(const struct case_with_defendants *c,
                                          const struct case_defendant       *d,
                                          const struct submitted_document   *appeal_document)
{
    const struct court_case_progress *progress = &c->decoded.status.progress;
    if (defendant_appeal_refusal_reason(c, d, FORM_BY_PARTY) == NULL) return "open";
    const struct party_appeal_status own = appeal_status_of_party(progress, d->position);
    if (own.withdrawal != NULL) return "withdrawn";
    if (own.appeal != NULL) return appeal_stage_name(appeal_status_of(progress).stage);
    return appeal_document != NULL && appeal_document->machine_state.ruling == PARTY_REFUSED
               ? "refused"
               : "waiting";
}

json_t *appeal_for_defendant_json(const struct case_with_defendants *c,
                                  const struct case_defendant       *d)
{
    const struct appeal_right right = appeal_right_of(&c->decoded.status.progress, d->position);
    if (right.obstacle != NULL) return NULL;
    const struct submitted_document *paper = defendant_appeal_newest_document(d, &right);
    return JSON_OBJECT_OF(PUT("against", appeal_target_name(right.target)),
                          PUT("last_day", right.last_day),
                          PUT("court", decoded_suit_appeal_court_name(&c->decoded)),
                          PUT("state", defendant_appeal_state(c, d, paper)),
                          PUT_IF(paper != NULL, "paper", paper->machine_state.number));
}
