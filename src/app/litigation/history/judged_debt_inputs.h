/* What the debt of a decided suit is calculated from (loan_debt.h). */
#pragma once
#include "app/litigation/history/remainder_state.h"
#include "app/litigation/history/debt_stop.h"
#include "litigation/judged/judged_sums.h"
#include "litigation/judged/judgment_debt.h"
#include "litigation/loan/balance_verdict.h"
#include "litigation/loan_event.h"

struct received_payment_list {
    struct received_payment *all; /* sorted by the day of receipt */
    size_t                   n;
};
/* What confirmed balances have added to the calculated debt, in fen; negative if they lowered it.
 */
struct debt_adjustments {
    struct debt_adjustment {
        int32_t day;
        int64_t amount, principal;
    }     *all;
    size_t n;
};
/* What the loan's records add to the verdicts on a suit's balances (case_balances.h). */
struct ledger_facts {
    struct dated_sums bookings_out; /* the days of write-offs and sales, without amounts */
    struct dated_sums waivers;
};
/* See judged_contract.h. */
struct judged_contract {
    enum claim_payment_allocation_rule allocation;
    struct judged_sums                 judged;
    const struct continued_claim      *claim; /* NULL: the part has its own periods */
};
struct judged_debt_inputs {
    struct judgment_debt_terms terms; /* derived from the operative part */
    bool is_unreadable; /* a stored rate cannot be parsed, so the debt cannot be calculated */
    /* The appeal's paper contradicts 维持原判, and no reviewer has found it harmless. A balance
     * ends the stop, but does not bring back the first judgment's days. */
    bool is_upholding_contradicted;
    /* The payments that reduce the debt, sorted by the day from which each does. */
    struct dated_sums       recoveries;
    /* For each of the recoveries, the payer's party identifier; empty if the payer is unknown. */
    struct identifier_list  payers;
    struct payment_targets  targets; /* one for each of the recoveries */
    struct debt_stops       stops;   /* in a complete history, only those that are not answered */
    struct debt_adjustments adjustments;
    /* The newest balance that counts, from which the calculation starts again, or NULL. */
    const struct confirmed_balance *balance;
    struct balance_series           balances; /* also those that are passed over */
    struct ledger_facts             ledger;
    struct judged_contract          contract;
};
