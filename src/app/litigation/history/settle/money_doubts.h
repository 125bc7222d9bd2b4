/* The entries of the bank's books that a judged debt cannot follow without a person's answer: a
 * waiver (减免), money that may be reported twice, and a repayment that fits nothing. Each stops
 * the sum (debt_stop.h). */
#pragma once
#include "app/litigation/history/debt/money_received_for_suit.h"

/* Adds their stops. */
enum gz_err money_doubts_stop_sum(const struct suit_repayment_filter *scope, struct loan_history *h,
                                  struct suit_in_history *suit);
/* Drops the stops for waivers that only clear the books of a debt that is over. */
enum gz_err money_doubts_spare_ended_debt(const struct loan_history *h,
                                          struct suit_in_history    *suit);
