/* The room `settle` decides what is owed. To the gathered facts it adds each suit's orders and
 * balances, the payments that count against them, the stops, the agreed plan, the remainder and
 * the property. It may ask every room from `acts` to `debt`, and reads nothing itself. A rule
 * belongs here if it changes a debt, or the debt to which a payment goes. One that only asks a
 * person belongs to `doubts`.
 *
 * Suppose that a judgment orders 80,000 yuan without further interest. Staff enter a transfer of
 * 5,000 yuan from the court, and the core system books the same money as a repayment. This room
 * makes one payment of the two, so that `debt` answers 75,000 and not 70,000. If it cannot tell
 * whether they are the same money, it stops the sum until staff have said so. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/state/history.h"

/* Adds the orders, payments, stops, plan, remainder and property to a reconciled history. */
enum gz_err history_settle(const struct loan_sources *s, struct loan_history *h);
