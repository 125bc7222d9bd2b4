/* The summary figures of a loan that its borrowers and other parties see. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_calculation_input.h"
#include "base/date.h"
#include "base/money.h"
#include "litigation/loan/loan_claim.h"
#include "litigation/loan_event.h"

struct customer_loan_summary {
    struct date  borrowed_on; /* The first drawdown, or else the signing date. */
    bool         is_drawn;
    struct money outstanding_principal;
    struct date  overdue_since; /* The first missed due date. Year 0: nothing is overdue. */
    struct date  next_due;      /* The next due date that is not overdue. Year 0: none. */
    struct money next_sum;      /* The amount still to be paid on next_due. */
    struct date  books_on;      /* The oldest balance from which the figures start. Year 0: none. */
    bool         is_lump;       /* The books give all interest as one sum. */
    bool         lacks_default_day; /* `overdue_since` is only the latest possible day. */
    /* True if the figures are known to be current; otherwise "nothing overdue" may only mean
     * missing data. All records must be on the chain and free of doubt. Each loan note must match
     * the bank's last recorded balance, and have a repayment plan or a recorded balance of zero. */
    bool         is_up_to_date;
};
/* Calculates a loan's summary figures as of today. `interest_rules` has the lender's interest
 * settings, or is NULL. GZ_MISSING: no contract is recorded. GZ_MALFORMED: a record is unusable.
 * GZ_LIMIT: the loan is too large. */
enum gz_err customer_loan_summary_as_of_today(const struct loan_facts *f,
                                              struct interest_rules    interest_rules,
                                              struct date today, struct customer_loan_summary *out);
/* The input for calculating a loan's summary or arrears. Loan notes can be excluded if the contract
 * no longer governs their repayment. */
struct customer_loan_query {
    const struct loan_facts *facts;
    struct interest_rules    interest_rules;
    struct date              day;
    struct identifier_list   excluded_notes; /* The numbers of the loan notes to leave out. */
};
enum gz_err customer_loan_summary_calculate(const struct customer_loan_query *query,
                                            struct customer_loan_summary     *out);

/* An instalment that is not overdue, less what has been paid ahead. */
struct upcoming_instalment {
    struct date      on; /* The due date. Its year is 0 if the instalment is fully paid. */
    struct loan_sums sums;
    bool             differs_from_plan; /* The amounts differ from the recorded repayment plan. */
};
struct upcoming_instalment customer_loan_unpaid_part_of_instalment(
    const struct loan_calc_result *a, const struct loan_note *n,
    const struct loan_instalment *instalment, struct date today);
/* Calculates the amount that must be paid on the query's day to leave nothing overdue. Principal
 * and interest that are not due yet are excluded. GZ_MISSING: the records do not give this
 * amount. */
enum gz_err customer_loan_calculate_arrears(const struct customer_loan_query *query,
                                            struct loan_sums                 *out);
/* Calculates the principal of the overdue notes that is not due yet, in fen. A claim includes it,
 * as if the loan had been called. */
enum gz_err customer_loan_calculate_principal_not_due(const struct customer_loan_query *query,
                                                      int64_t                          *out);
