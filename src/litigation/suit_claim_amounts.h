/* The claim's terms and calculated amounts that a suit's documents print, and the totals and dates
 * derived from the whole suit. Pure. */
#pragma once
#include "litigation/suit_book_balance.h"
#include "litigation/suit_data_model.h"

struct suit_word {
    struct bytes at, text;
};
struct suit_rate_step {
    struct bytes at, annual_rate;
    struct date  from;
};
struct suit_claim_note {
    struct bytes             at, annual_rate, penalty_surcharge, penalty_rate, compound_mode;
    struct date              interest_from, maturity, accelerated_on, cutoff, bankruptcy_on;
    uint64_t                 day_base;
    struct suit_struct_array rate_steps; /* changes of the interest rate (suit_rate_step) */
};
struct suit_claim {
    struct bytes             at;
    struct date              cutoff, bankruptcy_on;
    struct suit_struct_array notes; /* the claim's loan notes (suit_claim_note) */
};

struct suit_result_note {
    struct bytes at, penalty_rate, compound_rate;
    struct money principal, interest, penalty, compound, overdue;
};
struct suit_step {
    /* Both formulas hold only the right-hand side of the step's equation. A note that counts by
     * months has `printed_formula`, which documents prefer. */
    struct bytes at, kind, name, formula, printed_formula;
    struct date  from, to, date;
    uint64_t     note, days;
    struct money amount; /* for a payment, the amount deducted, without a minus sign */
    const struct suit_split {
        struct bytes at;
        struct money costs, interest, penalty, compound, principal;
    } *split;
};
/* A period whose claimed interest differs from the repayment plan (loan/plan_difference.h). */
struct suit_plan_difference {
    struct bytes at, no;
    struct date  from, to, moved_from, moved_to;
    struct money planned, claimed;
    bool         is_rate_changed, is_repaid_early;
};
struct suit_warning {
    struct bytes at, code;
};
struct suit_result {
    struct bytes             at;
    struct money             principal, interest, penalty, compound, costs, total;
    struct suit_struct_array notes /* the calculated amounts for each loan note */,
        warnings /* the claim calculation's warnings */,
        steps /* the calculation's individual steps */;
};

/* An amount that keeps bearing interest at one rate after the claim's last calculated day. */
struct suit_interest_base {
    struct bytes at, rate;
    struct money base;
};
/* Loan notes with the same rates that the complaint declares due. `base` is their principal that is
 * not yet due, and `interest` their unpaid interest. Their rates change when they fall due. */
struct suit_declared_base {
    struct bytes at, rate, penalty_rate, compound_rate;
    struct money base, interest;
};
struct suit_guarantors { /* guarantors with the same terms, whom documents name together */
    struct bytes             at, mode;
    struct money             max;
    bool                     lacks_max;
    struct suit_struct_array members; /* the guarantors in this group (suit_party) */
};
struct suit_succession { /* the successors of a dead, deregistered or merged debtor */
    struct bytes             at, name, why;
    struct date              on;
    struct suit_struct_array heirs; /* the debtor's successors (suit_party) */
};
struct suit_derived {
    /* `estate` is the dead borrower's name, if all defendants sued as borrowers are that person's
     * heirs. */
    struct bytes                  at, estate;
    struct date                   last; /* the last day for which the claim includes interest */
    struct date                   next, first_drawn, last_maturity;
    /* The earliest days on which a notice, and the service of a complaint, accelerated a note. */
    struct date                   accelerated_on, complaint_served_on;
    bool                          served_on_successors; /* the borrowers were gone by that day */
    /* This complaint declares `declared_principal` due, as the suit_declared_base items show. */
    bool                          declares_due;
    struct money                  declared_principal;
    struct suit_struct_array      later_declared;
    /* interest is paid through this day; year 0: none was ever paid */
    struct date                   paid_through;
    uint64_t                      overdue_days, pages;
    bool                          matured, rates_differ, is_head_office;
    bool                          terms_differ; /* some note does not end with the contract */
    /* The claimed interest, with penalty and compound interest */
    struct money                  interest;
    struct money                  drawn, paid_principal, paid_interest, costs_paid, costs_spent;
    /* The notes that have matured later than agreed, after rest days or grace (suit_note). */
    struct suit_struct_array      moved_notes;
    /* The defendants by role and by legal form, as arrays of suit_party. */
    struct suit_struct_array      borrowers, guarantors, persons, firms;
    /* Who signed as a borrower or guarantor, sued or not, as arrays of suit_party. */
    struct suit_struct_array      signed_borrowers, signed_guarantors;
    struct suit_struct_array      guarantees; /* grouped by equal terms (suit_guarantors) */
    struct suit_struct_array      priorities; /* the collateral, with one item for each maximum */
    /* One suit_succession for each dead or closed debtor whose successors are sued. */
    struct suit_struct_array      successions;
    /* The amounts that keep bearing penalty and compound interest, as arrays of
     * suit_interest_base. */
    struct suit_struct_array      later_penalty, later_compound;
    /* The costs that the bank claims, each as a row of the claim's calculation. */
    struct suit_struct_array      costs;
    /* The terms of the first loan note. All loan notes of a contract have the same terms. */
    const struct suit_claim_note *terms;
    const struct suit_on_books   *on_books; /* NULL if all notes start from their records */
};
