/* Whether two of a loan's repayment records may report the same money. Staff type what the core
 * system has not reported, and it may report it after all: under another number or note, on another
 * day, or split otherwise. A typed number proves a match, but never a difference. Pure. */
#pragma once
#include "litigation/loan/parsed_loan_record.h"

struct repayment_search {
    const struct loan_entry *entries; /* all of the loan's, with their `use` decided */
    size_t                   n;
    /* How long before and after a typed repayment its booking may be dated. */
    int32_t                  days_before, days_after;
};

/* Whether both count, and nothing shows that they are different money. Symmetric. */
bool repeated_repayment_is_possible(const struct repayment_search *s, const struct loan_entry *a,
                                    const struct loan_entry *b);
/* Whether two records share a number, and are not the principal and interest of one booking. */
bool repeated_repayment_reuses_number(const struct loan_entry *a, const struct loan_entry *b);
/* Whether the bank's systems have booked the typed repayment's whole sum under its number. */
bool repeated_repayment_is_booked(const struct repayment_search *s, const struct loan_entry *typed);
/* Whether a reversal that has found no repayment may mean one that still counts. */
bool repeated_repayment_may_be_reversed(const struct repayment_search *s,
                                        const struct loan_entry       *reversal);
