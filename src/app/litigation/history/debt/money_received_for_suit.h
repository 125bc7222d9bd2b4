/* The money received for a decided suit: repayments in the bank's books, and transfers that staff
 * have entered by hand. A payment that appears in both counts once. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "litigation/loan/loan_claim.h"

#define SAME_MONEY_ADVICE "请对照凭证，在该笔回款下选择是否为同一笔"

/* Returns the day from which the payment would reduce a debt whose sums run to `sums_day`. */
int32_t received_payment_day_after(const struct received_payment *m, int32_t sums_day);
/* Inserts the payment in date order, after all other payments of the same day. */
void    received_payment_list_insert(struct received_payment_list *list, struct received_payment m,
                                     struct memory_pool *pool);

/* Joins the lists by the suit's entries, such that money which is in both counts once. */
struct received_payment_list received_payment_list_merge(const struct suit_in_history *suit,
                                                         struct received_payment_list  transfers,
                                                         struct received_payment_list  repayments,
                                                         struct memory_pool           *pool);

/* Returns the list as a new JSON array, for the web UI and for the cache. */
json_t *received_payment_list_encode(struct received_payment_list list);

struct suit_repayment_filter {
    const struct loan_facts       *facts;
    const struct loan_calc_result *calculation;
    /* The identifiers of the loan notes that the suit claims. An empty list means all notes. */
    struct identifier_list         notes;
    /* Repayments count for the suit from this day on, in days since 1970. */
    int32_t                        since_day;
};
struct received_money {
    struct received_payment_list payments;
    int64_t                      waived_fen;
};
/* Returns the repayments in `scope`, together with the transfers among the suit's entries. */
struct received_money suit_collect_received_money(const struct suit_repayment_filter *scope,
                                                  const struct suit_in_history       *suit,
                                                  struct memory_pool                 *pool);

/* Converts the repayment entry `e` to a received sum with its full amount, ignoring any overlap
 * with hand-entered transfers. The result's texts are allocated in the pool. */
struct received_payment received_payment_from_repayment(const struct suit_repayment_filter *scope,
                                                        const struct loan_entry            *e,
                                                        const struct suit_in_history       *suit,
                                                        struct memory_pool                 *pool);
/* Returns the amount in fen that the loan entry `e` repays on the loan notes that the suit claims.
 * Returns 0 if the entry is not such a repayment. */
int64_t                 fen_repaid_on_suit_notes(const struct suit_repayment_filter *scope,
                                                 const struct loan_entry            *e);
/* Returns the amount in fen that the loan entry `e` waives (减免) on the loan notes that the suit
 * claims. */
int64_t                 fen_waived_on_suit_notes(const struct suit_repayment_filter *scope,
                                                 const struct loan_entry            *e);
/* Returns how many fen of the received sum `m` appear as repayments in the bank's books. */
int64_t                 fen_of_payment_in_bank_books(const struct received_payment *m);
/* Whether the record is about a loan note that the suit claims. */
bool                    is_entry_for_claimed_loan_note(const struct suit_repayment_filter *scope,
                                                       const struct loan_entry            *e);

/* Returns the filter that selects the repayments that count for this suit: those on the suit's loan
 * notes, from a certain day on. */
struct suit_repayment_filter suit_repayment_filter_build(const struct loan_facts       *f,
                                                         const struct loan_calc_result *a,
                                                         const struct loan_history     *history,
                                                         const char                    *suit);

/* Returns the day from which the payment reduces the debt, or 0 if its place is not after the
 * sums. */
int32_t                 judgment_day_of_recovery(const struct received_payment   *m,
                                                 const struct judged_debt_inputs *judged);
/* Returns the item of suit->judged.recoveries for one of suit->received_payments, or NULL. */
const struct dated_sum *judgment_recovery_of_payment(const struct suit_in_history  *suit,
                                                     const struct received_payment *m);
