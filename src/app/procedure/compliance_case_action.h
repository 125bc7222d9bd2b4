/* Applies one event to a compliance case: a complaint, a compensation, an incident or the service's
 * shutdown. One transaction stores the event as evidence, the new state, the deadline and the
 * messages to customers. The caller then triggers submitting the evidence to the chain. */
#pragma once
#include "app/procedure/compliance_form_input.h"

struct compliance_action_request {
    /* The case's database row. For a new case, the caller sets only its kind. */
    struct procedure_row row;
    unsigned             event;
    const json_t        *body; /* The answers to the event's form. */
    struct bytes         attachment;
    /* The number of unfinished cases, filings and other work that block the next step of shutting
     * down the service. */
    int64_t              exit_blocker_count;
};
/* Applies the requested event to its compliance case and stores the result. The caller must have
 * checked the user's access (compliance_case_check_access), and must not hold the lock that blocks
 * key rotation. */
enum gz_err compliance_case_run_action(const struct compliance_user_context *u,
                                       struct compliance_action_request *r, struct buf *why);
/* Only the customer, or staff who handle complaints, may withdraw a complaint or a claim, or enter
 * new facts that restart a complaint's period. Other staff could use these events to get rid of a
 * complaint about themselves. */
bool compliance_event_is_barred(const struct compliance_user_context *u, enum procedure_kind kind,
                                const struct procedure_event *e);

/* Returns a sentence for the user with the cause of a refusal and its remedy. */
const char *compliance_refusal_message(enum event_refusal refusal);
