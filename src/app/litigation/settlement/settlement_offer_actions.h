/* The actions of staff and borrowers on a settlement. Once both sides agree, one transaction
 * records the agreement and drops any unsent suit. The caller must not be in a transaction or hold
 * the lock against encryption key changes (key_gate.h). */
#pragma once
#include "app/form/input_form.h"
#include "app/litigation/settlement/refresh_settlement_status.h"

/* A user's action on a loan's settlement. The caller has checked that the user may act on the
 * loan. */
struct settlement_request {
    int64_t               loan_id;
    const struct account *who;
    const struct permission_request
                 *permit;   /* the user's permissions, which give access to the loan */
    struct bytes  customer; /* the borrower's name; empty for staff */
    const json_t *body;     /* the HTTP request's JSON body (schema SettlementEvent) */
};
/* Performs a user's action on a settlement. *answer is a new reference: {"plan"} for the action
 * "preview", and otherwise {}. On refusal, *why has a message. A message for a borrower never
 * mentions a suit, which may not have been served on him. */
enum gz_err settlement_perform_action(const struct litigation_context *l,
                                      const struct settlement_request *r, json_t **answer,
                                      struct buf *why);

#define SETTLEMENT_ASK_BRANCH "这笔贷款现在不能在手机上提出还款方案，请联系贷款的支行"
/* Returns why no plan can be proposed now, or NULL if one can. */
const char *settlement_why_no_offer_is_possible(const struct settlement_being_updated *c,
                                                bool                                   is_customer);
extern const struct form_field settlement_reason_field;
