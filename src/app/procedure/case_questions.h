/* The questions that a safeguard adds to a step, such as whom a complaint accuses. Whether one is
 * asked depends on the case. One function decides that for the form and for the step itself. */
#pragma once
#include "app/procedure/claim_payment.h"
#include "app/procedure/compliance_form_input.h"

struct case_question_offer {
    bool       is_asked, is_required;
    struct buf initial; /* The proposed answer, if any. */
    json_t    *options; /* The answers to choose from, or NULL for a text. */
};
void        case_question_offer_fini(struct case_question_offer *o);
/* Says how the form of the case's next step shows the question. */
enum gz_err case_questions_offer(const struct compliance_user_context *u,
                                 const struct compliance_case *f, enum case_question question,
                                 struct case_question_offer *out);
struct case_step {
    const struct procedure_event *event;
    json_t                       *answers;
    const struct claim_payee     *payee; /* Only a payment needs it filled. */
};
/* Refuses the step if it lacks an answer that the case needs, and names the field and its key.
 * Removes from its answers what the case does not ask. Call it in the step's transaction. */
enum gz_err case_questions_check(const struct compliance_user_context *u,
                                 const struct compliance_case *f, struct case_step step,
                                 struct buf *why);
/* Whether the answer to a complaint names an existing claim, so that none is opened. */
bool        case_questions_link_claim(const json_t *answers);
