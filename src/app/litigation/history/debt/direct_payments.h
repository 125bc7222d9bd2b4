/* The money that debtors pay to the bank itself. The enforcing court knows of it only if the bank
 * says so, while it knows what it has collected. Payments are added up by their day, so that one
 * payment over several notes is one, and a record that replaces its twin is no news.
 *
 * Suppose that an application deducts 9,000 of 2 April. The bank then reverses that payment, and
 * learns of 15,000 paid on 10 April. The court does not know of either, and enforces 6,000 too
 * much. Amounts are in fen. */
#pragma once
#include "app/litigation/history/state/history.h"

struct direct_payments {
    struct dated_sums direct; /* sorted by day */
    /* Booked money that is no such payment: the court has sent it, or the paper has deducted it. */
    struct dated_sums other;
    int32_t           court_paid_on; /* the last day on which the court's money arrived, or 0 */
};
bool    direct_payments_is_from_court(const struct received_payment *m);
/* Returns how much of the payment, which is one of `list`, is direct and reduces the judged debt.
 */
int64_t direct_payments_share(struct received_payment_list list, const struct received_payment *m);
/* Adds one loan's payments. */
void    direct_payments_add(struct received_payment_list list, struct memory_pool *pool,
                            struct direct_payments *out);
/* Adds an amount to the list's sum of that day. */
void    direct_payments_add_sum(struct dated_sum sum, struct memory_pool *pool,
                                struct dated_sums *list);
/* Returns for each day what was paid beyond `known`. What has been reversed is negative. */
struct dated_sums direct_payments_beyond(const struct direct_payments *now, struct dated_sums known,
                                         struct memory_pool *pool);
/* Returns the day from which payments are the instalments of an agreement that has not had its
 * last one, or else OWED_NEVER. */
int32_t           direct_payments_agreed_from(const struct loan_history    *h,
                                              const struct suit_in_history *suit);
