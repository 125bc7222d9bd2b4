/* A confirmed balance (余额核定): the debt of a suit on one day, as one person has entered it and a
 * reviewer has approved it. It does not depend on the operative part's sums. Amounts are in fen. */
#pragma once
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/state/history.h"

/* The record's field and the label of each component. Records store the other labels too. */
extern const struct balance_component {
    const char *key, *label;
} confirmed_balance_components[OWED_BALANCES];
extern const char *const confirmed_balance_interest_labels[],
    *const               confirmed_balance_delay_labels[];

#define BALANCE_NO_COMPOUND   "不计"
#define BALANCE_BESIDE_ORDERS "beside_orders" /* a field of its record */
bool confirmed_balance_is_from_sheet(const struct judgment_entry *entry);
/* Whether the balance comes from a ledger whose cell for the interest was blank. */
bool confirmed_balance_lacks_interest(const struct confirmed_balance *b);
/* Whether the balance has a rate for compound interest, but a sheet has put into its interest the
 * penalty interest that an earlier balance stated apart. As on a loan, that sum bears none. */
bool confirmed_balance_lacks_base_of_compounding(const struct suit_in_history *suit,
                                                 const struct judgment_entry  *entry);
/* Decodes an entry of the kind ENTRY_IS_BALANCE. The result borrows from the entry and the suit. */
struct confirmed_balance     confirmed_balance_of_entry(const struct suit_in_history *suit,
                                                        const struct judgment_entry  *entry);
/* Returns the suit's balance that awaits a reviewer, or NULL. */
const struct judgment_entry *confirmed_balance_pending(const struct suit_in_history *suit);
/* Returns the earliest day that a balance can have. A later decision ends the earlier balances. */
int32_t                      confirmed_balance_first_day(const struct loan_history    *h,
                                                         const struct suit_in_history *suit);

/* Whether a debt was confirmed for a day from the fulfilment of the loan's plan up to `day`. */
bool    confirmed_balance_outlasts_plan(const struct loan_history    *h,
                                        const struct suit_in_history *suit, struct date day);
/* Returns the total of the suit's recoveries up to and including `day`. */
int64_t confirmed_balance_money_until(const struct suit_in_history *suit, int32_t day);
/* Whether an undecided suit's balance is its debt. An import can give such a suit one. */
bool    confirmed_balance_counts_without_decision(const struct loan_history    *h,
                                                  const struct suit_in_history *suit);

/* Whether a sheet brought the balance while the debt followed its orders, or a balance of staff's
 * that no row can state. It can only stop the sum. */
bool confirmed_balance_is_beside_orders(const struct suit_in_history *suit,
                                        const struct judgment_entry  *balance);

/* Returns 照计, 不计 or 暂未核算. */
const char *confirmed_balance_delay_label(const struct confirmed_balance *b);
/* Appends which interest runs on, without a full stop. */
enum gz_err confirmed_balance_describe_interest(const struct confirmed_balance *b, struct buf *out);
/* Whether a reviewer has agreed to that, or approved a balance for the cause. */
bool        debt_stop_is_answered(const struct suit_in_history *suit, const struct debt_stop *stop);
