/* Joins the bookings of one transaction into the payment that people see (payment_parts.h). The
 * history's lists keep the parts, and each part has its payment's key: the evidence number of the
 * part that was recorded first. That key outlasts a late part and the reversal of any part, so an
 * answer about the whole payment names it. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "litigation/loan/loan_claim.h"

/* Returns the key of the entry's payment, in the pool. */
const char  *whole_payment_key(const struct loan_facts *f, const struct loan_calc_result *a,
                               const struct loan_entry *e, struct memory_pool *pool);
struct bytes whole_payment_note_of_part(const struct loan_entry *e);

/* Whether both are the same record, or parts of one payment. */
bool whole_payment_has_both(const struct received_payment *a, const struct received_payment *b);
/* Whether staff's answer is about this part, or about its whole payment. An answer about a whole
 * payment states the transaction number, which those of earlier releases lack. */
bool whole_payment_is_named_by(const struct judgment_entry *e, const struct received_payment *part);

/* These return a list in the pool with one item for each payment, which has its first part's
 * record. Parts stay apart if they have different places, since they then reduce different debts.
 */
struct received_payment_list   whole_payments_join(struct received_payment_list parts,
                                                   struct memory_pool          *pool);
struct suit_recovered_payments whole_payments_join_receipts(const struct suit_in_history  *suit,
                                                            struct suit_recovered_payments parts,
                                                            struct memory_pool            *pool);

/* Whether the core system says that this repayment came from a court, and staff can confirm it as
 * a transfer of the suit. */
bool whole_payment_is_unconfirmed(const struct loan_history *h, const struct suit_in_history *suit,
                                  const struct received_payment *m);
/* Returns the fen that the suit's receipts up to `day` leave out, because they are in doubt. */
int64_t whole_payments_in_doubt(const struct suit_in_history *suit, struct date day);
