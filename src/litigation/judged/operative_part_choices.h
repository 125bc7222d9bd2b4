/* The choices within an operative part, and their labels. Pure. */
#pragma once

enum decision_document_kind { DECIDED_BY_UNKNOWN, DECIDED_BY_JUDGMENT, DECIDED_BY_SETTLEMENT };
/* The rate at which interest continues after the period that the awarded sums cover. */
enum continuing_interest_rate_kind {
    CONTINUING_UNSTATED,
    CONTINUING_AT_CONTRACT_RATE,
    CONTINUING_AT_PENALTY_RATE,
    CONTINUING_AT_NAMED_RATE,
    CONTINUING_NONE
};
enum interest_end_rule {
    UNTIL_PAID,
    UNTIL_JUDGMENT_IN_FORCE,
    UNTIL_PAYMENT_DEADLINE,
    UNTIL_NAMED_DAY
};
/* What can be enforced once an instalment is missed. */
enum missed_instalment_effect { DEFAULT_UNSTATED, DEFAULT_ALL_DUE, DEFAULT_EACH_DUE };
/* Whether a settlement's late penalty replaces the statutory delay interest (民诉法 264). */
enum statutory_delay_interest_rule {
    DELAY_INTEREST_UNSTATED,
    DELAY_INTEREST_APPLIES,
    DELAY_INTEREST_REPLACED
};
/* The order of payment that the paper states. It outranks the contract's. */
enum stated_payment_order {
    PAYMENT_ORDER_UNSTATED,
    PAYMENT_ORDER_INTEREST_FIRST,
    PAYMENT_ORDER_PRINCIPAL_FIRST,
    PAYMENT_ORDER_COSTS_THEN_PRINCIPAL
};

/* The Chinese labels of the enums' values, in enum order and ending with NULL. Forms show these
 * labels and records store them, so they must not be reworded. */
extern const char *const decided_by_labels[], *const later_interest_labels[];
extern const char *const interest_end_labels[], *const on_default_labels[], *const delay_labels[];
#define INTEREST_FIRST_LABEL       "费用、利息、本金"
#define PRINCIPAL_FIRST_LABEL      "本金、费用、利息"
#define COSTS_THEN_PRINCIPAL_LABEL "费用、本金、利息"
extern const char *const payment_order_labels[];
extern const char *const
    on_default_codes[]; /* the values of enum missed_instalment_effect in the filing API */
/* The labels for false and true of a priority's is_granted, and of is_collateral_first. */
extern const char *const priority_labels[], *const recourse_labels[];
/* Those of is_fee_on_debtors_only, and of is_limit_shared. */
extern const char *const fee_bearer_labels[], *const limit_use_labels[];
/* Returns the index of `text` in a NULL-terminated list, or 0 if it is not in the list. */
int index_in_string_list(const char *const *list, const char *text);
