#include "api/court/defendant_liability_json.h"

#include "app/court/desk/defendant_liability.h"
#include "host/json_object_builder.h"

static json_t *guarantee_period_json(const struct case_award_calculation *a,
                                     const struct case_defendant         *d)
{
    const struct guarantee_period p =
        guarantee_period_check_expiry(a->dispute, &a->evidence, d, a->claim.all_due_on);
    return JSON_OBJECT_OF(
        PUT("terms", p.terms), PUT_IF(p.until.year != 0, "from", p.from),
        PUT_IF_ANY("until", json_of_date_unless_unset(p.until)),
        PUT("is_statutory", p.is_statutory),
        PUT_IF(p.demanded_on.year != 0, "demand",
               JSON_OBJECT_OF(PUT("on", p.demanded_on), PUT("evidence", p.demand_evidence_number))),
        PUT("sued_on", p.sued_on), PUT_IF(d->is_served, "served_on", d->service_status.served_on),
        PUT("is_missed", p.is_missed));
}

json_t *defendant_liability_json(const struct case_award_calculation *a,
                                 const struct disputed_issue         *issue)
{
    const struct case_dispute   *c = a->dispute;
    const struct case_defendant *d = case_defendant_at_position(&c->court_case, issue->number);
    const struct issue_outcome  *outcome = case_award_issue_outcome(a, issue);
    const struct award_defendant party = defendant_claimed_liability(c, d);
    return JSON_OBJECT_OF(
        PUT("key", issue->key), PUT("name", issue->name),
        PUT("is_open", (bool)(outcome->source == OUTCOME_OPEN)),
        PUT_IF_ANY("finding", json_incref(findings_json_for_issue(&a->findings, issue))),
        PUT_IF(outcome->source == OUTCOME_PROPOSED, "proposal",
               finding_liability_code(outcome->liability)),
        PUT_IF_ANY("remark", outcome->remark),
        PUT_IF_ANY("claimed", finding_liability_code(party.claimed_liability)),
        PUT_IF(party.limit > 0, "max", money_of_fen((int64_t)party.limit)),
        PUT_IF(defendant_has_role(c, d, "guarantor"), "guarantee", guarantee_period_json(a, d)));
}
