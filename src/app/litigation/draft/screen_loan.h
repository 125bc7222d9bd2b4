/* May a loan be sued upon as things stand? Amounts against records and contract, an earlier suit,
 * what is missing, what is not due yet or no more: each with its reason and its remedy. */
#pragma once
#include "app/litigation/history/loan_history.h"
#include "app/litigation/litigation.h"
#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/suit_findings.h"

struct screened_loan {
    struct loan_facts    facts;
    struct loan_claim    claim;
    json_t              *suit;     /* without evidence; NULL: there is none to make */
    json_t              *mendings; /* that it has taken in (suit_corrections.h) */
    struct loan_history *history;  /* NULL where there is no suit */
    struct suit_findings findings;
    bool is_too_large; /* for one suit; of its facts there may be the contract alone */
};
void screened_loan_fini(struct screened_loan *s); /* for DEFER */

struct screening {
    struct bytes        loan; /* its handle, or its contract's number */
    struct date         today;
    bool                by_contract;
    const json_t       *answers; /* as suit_answers.given */
    struct loaded_suit *open;    /* a suit that need not be read again, or NULL */
};
/* A loan on which nothing is overdue, that is too large, or whose records contradict one another,
 * has a finding that stops it and no suit. GZ_MISSING: no such loan, *why. */
enum gz_err loan_screen(const struct litigation *l, const struct screening *asked,
                        struct screened_loan *out, struct buf *why);
/* Or may be, for all that can be told of its records: lists show it. */
bool        screened_loan_is_in_default(const struct screened_loan *s);
/* Where no suit names the loan, its contract does: sets "contract_no" and "borrower" if missing. */
void        screened_loan_name(const struct screened_loan *s, json_t *row);
