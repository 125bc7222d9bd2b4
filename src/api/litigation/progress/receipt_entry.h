/* 登记回款: the one form for money that a suit has brought in. What a court pays is stored as its
 * transfer, and what a debtor pays as a repayment of the loan. */
#pragma once
#include "app/litigation/deadline/loan_deadlines.h"
#include "app/litigation/judged/enter_judgment_details.h"
#include "app/loan/repayment_allocation.h"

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

/* Returns a new array with the labels of the suit's defendants. */
json_t *receipt_entry_list_defendants(const struct loan_history *h, const char *reference);

#define RECEIPT_BY_COURT "法院划转" /* the payer of a transfer */
struct receipt {
    struct new_repayment paid;
    struct bytes         payer, voucher_no;
    /* The evidence number and the sum of the payment that this one corrects, if any. */
    struct bytes         corrected;
    int64_t              corrected_fen;
};
/* Refuses money that repeats the transaction number and the sum of another payment. */
enum gz_err receipt_entry_check_number(const struct receipt_entry_context *c,
                                       const struct receipt *r, struct buf *why);
/* Refuses a repayment from before the suit, and one that repeats another's day and sum. */
enum gz_err receipt_entry_check_repayment(const struct receipt_entry_context *c,
                                          const struct receipt *r, struct buf *why);
/* Appends a warning if a balance may include the money, or if it exceeds the debt. */
enum gz_err receipt_entry_add_warning(const struct receipt_entry_context *c,
                                      const struct receipt *r, struct buf *says);
/* Sets *out to the contract's split of a repayment that the records `f` lack, if they give one that
 * lasts, and else to zeros. */
enum gz_err receipt_entry_split(const struct receipt_entry_context *c, const struct loan_facts *f,
                                struct new_repayment paid, struct loan_sums *out);
