/* Finds the checks (open_check.h) about money: what the court has enforced and the bank has not
 * received, and the hand entries without which a debt would be open. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* The history has everything else, and `a` is the answer to q. */
enum gz_err money_checks_add(const struct loan_facts *f, const struct loan_question *q,
                             const struct loan_answer *a, struct loan_history *h);
/* Whether staff have entered or corrected a repayment, or have entered the loan as settled. */
bool        money_has_hand_entry(const struct loan_facts *f, const struct loan_answer *a);
