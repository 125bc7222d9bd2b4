/* 登记回款: the one form for money that a suit has brought in. What a court pays is stored as its
 * transfer, and what a debtor pays as a repayment of the loan. */
#pragma once
#include "app/litigation/deadline/loan_deadlines.h"
#include "app/litigation/judged/enter_judgment_details.h"

struct receipt_entry_context {
    const struct litigation_context *l;
    struct loan_deadlines           *loan;
    const char                      *reference;
    bool                             takes_transfers; /* The suit has a decision or a balance. */
};

/* Returns the new action, or NULL if the user may not take it or no court has the suit. */
json_t *receipt_entry_action_json(const struct receipt_entry_context *c, const struct account *who);
/* Stores the money of the form in `x`, and appends the message for the user to *says. */
enum gz_err receipt_entry_enter(const struct receipt_entry_context *c,
                                struct judgment_entry_request *x, struct buf *says);
