/* The input for calculating what a debtor owes: loan notes, payments and costs
 * (docs/dev/claims.md). To build a loan note in code, start from claim_note_defaults. All lists are
 * borrowed, and rates are in 10⁻¹². Pure. */
#pragma once
#include "base/date.h"
#include "base/money.h"

enum {
    CLAIM_NOTES_MAX = 100,
    CLAIM_RATE_STEPS_MAX = 400,  /* the most rate changes per loan note */
    CLAIM_INSTALMENTS_MAX = 400, /* the most instalments per loan note */
    CLAIM_PAY_DAYS_MAX = 400,    /* the most interest payment days per loan note */
    CLAIM_PAYMENTS_MAX = 1000,   /* the most payments per loan note, and for the claim as a whole */
    CLAIM_COSTS_MAX = 100,       /* the most costs per loan note, and for the claim as a whole */
    CLAIM_RATE_NONE = -1,        /* stands for an optional rate that is not given */
};

enum claim_posting_frequency { POSTING_MONTHLY, POSTING_QUARTERLY, POSTING_AT_MATURITY };
enum claim_compound_mode { COMPOUND_CONTRACT_THEN_PENALTY, COMPOUND_PENALTY_ALWAYS, COMPOUND_NONE };
enum claim_payment_allocation_rule {
    ALLOCATION_561,
    ALLOCATION_PRINCIPAL_FIRST,
    ALLOCATION_PRINCIPAL_FIRST_90
};
enum claim_interest_kind { CLAIM_INTEREST, CLAIM_PENALTY, CLAIM_COMPOUND, CLAIM_INTEREST_KINDS };

struct claim_rate_change {
    struct date from;
    int64_t     annual_rate;
};
/* One date on which interest is charged. The interest accrued up to `to` is charged on that date.
 * Compound interest on it starts on `due`, or on `to` if `due` is absent (year 0). */
struct interest_posting_date {
    struct date to, due;
};
struct claim_instalment {
    struct date  due;
    struct money principal;
};
struct claim_payment {
    struct date  date;
    struct money amount;
};
/* A payment that states what it has paid. */
struct claim_split_payment {
    struct date  date;
    struct money principal, interest, penalty, compound;
};
struct claim_recovery_cost {
    struct bytes name;
    struct money amount;
    struct date  date; /* when the cost was incurred; year 0: not given */
};

/* One loan note (借据). An absent optional date has the year 0. */
struct claim_loan_note {
    struct money                        principal;
    int64_t                             annual_rate;
    struct date                         interest_from, maturity;
    /* The day up to which interest is calculated. If absent, the whole claim's cutoff applies. */
    struct date                         cutoff;
    /* How far the penalty rate exceeds the contract rate; CLAIM_RATE_NONE means 50%. */
    int64_t                             penalty_surcharge;
    /* A fixed penalty rate, or CLAIM_RATE_NONE for the contract rate plus the surcharge. */
    int64_t                             penalty_rate;
    /* The day on which the contract was signed. If absent, the rules for older contracts apply. */
    struct date                         contract_date;
    int                                 day_base; /* days per year: 360 or 365 */
    enum claim_posting_frequency        posting;
    /* The day of the month on which interest is posted, from 1 to 31. */
    int                                 posting_day;
    /* If set, an interest period of 28 to 31 days counts as a twelfth of a year (按月计息). */
    bool                                months;
    size_t                              pay_days_n, rate_steps_n, schedule_n, payments_n, costs_n;
    /* Explicit interest payment days. If given, they replace the monthly or quarterly schedule. */
    const struct interest_posting_date *pay_days;
    const struct claim_rate_change     *rate_steps;
    const struct claim_instalment      *schedule;
    /* When the bank declared the whole note due early; may be absent. */
    struct date                         accelerated_on;
    /* When the debtor's bankruptcy began. If absent, the whole claim's date applies. */
    struct date                         bankruptcy_on;
    enum claim_compound_mode            compound_mode;
    enum claim_payment_allocation_rule  allocation;
    enum claim_interest_kind            interest_order[CLAIM_INTEREST_KINDS];
    const struct claim_payment         *payments; /* payments for this note alone */
    const struct claim_recovery_cost   *costs;
    /* The note starts from the bank's balance of the day before `interest_from`. Only then may it
     * have the three sums and two days below, and be due before that day. */
    bool                                from_books;
    struct money books_interest, books_penalty, books_compound; /* unpaid on that day */
    /* If `compound_from` is absent, `books_interest` bears no compound interest. */
    struct date  compound_from, overdue_since;
    size_t       split_payments_n;
    const struct claim_split_payment *split_payments;
};
extern const struct claim_loan_note claim_note_defaults;

struct claim_input {
    /* The JSON was a single loan note without a "notes" list, which changes the paths in error
     * messages. */
    bool                              is_single;
    size_t                            notes_n, payments_n, costs_n;
    const struct claim_loan_note     *notes;
    const struct claim_payment       *payments; /* payments for all notes together */
    const struct claim_recovery_cost *costs;
    /* These dates apply to each loan note that has none of its own. */
    struct date                       cutoff, bankruptcy_on;
};

/* Returns the days per year to use in the interest formula, normally `day_base` (360 or 365). If
 * interest is calculated by months, a period of 28 to 31 days must earn exactly a twelfth of a
 * year's interest, so the result is 12 × `period_days`. */
int claim_days_per_year(int day_base, bool by_months, int32_t period_days);
/* Reads a contract's 还款顺序. Any other text means the statutory order. */
enum claim_payment_allocation_rule claim_allocation_of_words(struct bytes words);
/* Each returns the loan note's own cutoff or bankruptcy date, or else the whole claim's. */
struct date claim_cutoff_date(const struct claim_input *in, const struct claim_loan_note *note);
struct date claim_bankruptcy_date(const struct claim_input *in, const struct claim_loan_note *note);
