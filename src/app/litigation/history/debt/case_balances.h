/* The approved balances of a suit, with their verdicts (litigation/loan/balance_verdict.h). Only
 * those from a sheet are judged. */
#pragma once
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/state/history.h"

typedef bool (*case_balance_test)(const struct loan_history *h, const struct suit_in_history *suit,
                                  const struct judgment_entry *balance);
/* Judges the balances from `first_day` on, without those that `is_void` accepts, which may be NULL.
 * A balance replaces those entered before it for the same or a later day. The source of each is
 * its struct confirmed_balance. All is in the pool. */
struct balance_series case_balances_judge(const struct loan_history    *h,
                                          const struct suit_in_history *suit, int32_t first_day,
                                          case_balance_test is_void, struct memory_pool *pool);
struct balance_series case_balances_of_sheets(const struct loan_history    *h,
                                              const struct suit_in_history *suit,
                                              struct memory_pool           *pool);
/* Returns the balances from which the debt runs. If the ledger's are booked out, or stand beside
 * the orders or a balance of staff's, it returns those. */
struct balance_series case_balances_of_ledger(const struct loan_history    *h,
                                              const struct suit_in_history *suit,
                                              struct memory_pool           *pool);
/* Whether the balance is compared with the ledger's last one, and not with the orders. */
bool                  case_balances_continues_ledger(const struct suit_in_history *suit,
                                                     const struct judged_balance  *b);
/* These return the day of an approved balance, even if the orders replace it; or 0. */
int32_t               case_balances_first_day(const struct suit_in_history *suit);
int32_t               case_balances_last_day(const struct suit_in_history *suit);
