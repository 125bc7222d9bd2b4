/* Questions about the loans of a case (shared_case.h), and about what two of them have in
 * common. */
#pragma once
#include "app/litigation/history/state/history.h"

/* Returns the case of which the suit is a part, or NULL. A cached history knows none. */
const struct shared_case *shared_case_of_suit(const struct loan_history *h, const char *reference);
/* Returns the loan of the case that has this suit, or NULL. */
const struct case_loan   *shared_case_find_loan(const struct shared_case *c, const char *reference);
/* A party who has no identity number in one of the loans is known by his name. */
bool shared_case_is_same_party(const struct party_in_history *a, const struct party_in_history *b);
/* Loans without a person in common may share a number by mistake. No application or step of one
 * counts for the other. */
bool shared_case_has_common_party(const struct case_loan *a, const struct case_loan *b);
/* A court may enforce several decisions under one number. An application rests on one of them. */
bool shared_case_has_same_decision(const struct case_loan *a, const struct case_loan *b);
/* Whether the suit stays alone only because its numbers link too many loans. */
bool shared_case_is_too_large(const struct loan_history *h, const char *reference);
/* Returns the account that typed this record on any loan of the suit's case, or NULL. */
const char *shared_case_author(const struct loan_history *h, const char *reference,
                               const char *record);
