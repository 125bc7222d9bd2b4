/* Issues a mediation statement (出具调解书). A judge drafts it from the agreed terms, and later
 * uploads the sealed PDF with the same terms. One transaction then stores the decision, grants the
 * plaintiff's request and confirms the operative part. Nothing is stored before that. */
#pragma once
#include "app/court/desk/operative_part_confirmation.h"
#include "app/court/filing/settlement_request_filing.h"

/* Returns a sentence on why the user cannot issue a mediation statement (调解书) in this case, or
 * NULL if he can. */
const char *mediation_statement_blocking_reason(const struct decoded_suit *c);
/* Sets *out to the prefilled form for issuing a mediation statement, as a JSON object with the
 * form's "fields" and the "warnings" for the judge. */
enum gz_err mediation_statement_prefilled_form(const struct case_with_defendants *court_case,
                                               json_t                           **out);

/* The validated terms of a mediation statement (调解书), ready to be drafted or issued. */
struct mediation_statement {
    struct validated_operative_part prepared;
    struct settlement_filing        request;
    /* The judge's input apart from the settlement terms, such as the date */
    struct form                     form;
    struct bytes pdf; /* the mediation statement with the court's seal; borrowed */
    struct date  on;
    /* The parties have agreed that the terms bind them once they sign the court's transcript */
    bool         is_in_force_at_once;
    bool is_as_requested; /* the terms are the same as in the plaintiff's settlement request */
    /* The terms differ from the plaintiff's plan, and the plaintiff has not consented. */
    bool lacks_consent;
};
void mediation_statement_fini(
    struct mediation_statement *m); /* Frees its contents. Use with DEFER. */
/* Validates the judge's answers in the mediation form, and compares them with the sealed `pdf`,
 * which is empty for a draft. *out starts as {0}. GZ_DENIED: the user is not a judge. GZ_MALFORMED:
 * *why names the wrong fields, or what he must declare about a difference. */
enum gz_err mediation_statement_parse_form(const struct case_with_defendants *court_case,
                                           const json_t *answers, struct bytes pdf,
                                           struct mediation_statement *out, struct buf *why);
/* Enters the mediation statement and its operative part in one transaction. GZ_CONFLICT, with a
 * message in *why: the plaintiff has not consented, or the case has changed since the terms were
 * validated. */
enum gz_err mediation_statement_issue(struct court_staff_context *d, struct bytes reference,
                                      const struct mediation_statement *m, struct buf *why);

#define MEDIATION_OUTDATED "本案在打开后已有变更：请查看各方的最新意见后再出具调解书"
