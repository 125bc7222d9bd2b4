/* Screening decides whether the bank can sue on a loan now. It checks the amounts against the
 * records and the contract, and looks for earlier suits, missing data, and claims that are not yet
 * due or have expired. Each result has a reason and a remedy. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/screening_results.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

struct screened_loan {
    struct loan_facts facts;
    struct loan_claim claim;
    /* The composed suit, without evidence; NULL if none can be composed. */
    json_t           *suit;
    json_t           *manual_edits;   /* staff's manual corrections that were applied to the suit */
    struct loan_history     *history; /* the loan's history; NULL if no suit could be composed */
    struct screening_results findings;
    bool is_too_large; /* the loan has too much data; `facts` may hold only the contract */
};
/* Frees the loan's data and screening results. Use with DEFER. */
void screened_loan_fini(struct screened_loan *s);

struct loan_screening_request {
    /* The loan's internal identifier, or its contract number if is_contract_number is set. */
    struct bytes        loan;
    struct date         today;
    bool                is_contract_number;
    /* Fields of the suit that staff have typed in for this call, or NULL. */
    const json_t       *typed_fields;
    struct loaded_suit *loaded_suit; /* the loan's suit if the caller has loaded it, or NULL */
    const json_t *override_reasons;  /* They can choose the basis (choice_of_basis.h), or NULL. */
};
/* Checks whether the bank can sue on the loan. If nothing is overdue, the loan is too large or its
 * records contradict one another, *out has a blocking screening result and no suit. GZ_MISSING:
 * there is no such loan; *why has the message. */
enum gz_err loan_screen_for_suit(const struct litigation_context     *l,
                                 const struct loan_screening_request *asked,
                                 struct screened_loan *out, struct buf *why);
/* The same for the records in s->facts, which is all that `s` has so far. It ignores asked->loan.
 */
enum gz_err loan_screen_facts(const struct litigation_context     *l,
                              const struct loan_screening_request *asked, struct screened_loan *s,
                              struct buf *why);
/* Returns true if the loan is in default. It can also return true if the records are inconclusive,
 * so that lists of defaulted loans show such a loan. */
bool        screened_loan_is_in_default(const struct screened_loan *s);
/* Sets "contract_no" and "borrower" in the JSON object `row` from the loan contract, unless they
 * are already set. */
void screened_loan_add_contract_and_borrower_json(const struct screened_loan *s, json_t *row);
