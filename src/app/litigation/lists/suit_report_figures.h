/* The figures that one suit contributes to the reports and to the sheet of court fees. */
#pragma once
#include "app/litigation/lists/court_fee_status.h"
#include "litigation/case/case_status.h"

/* The unit of a report figure. For a group of suits, a report sums counts and amounts, but takes
 * the median of durations in days. */
enum figure_unit { FIGURE_IN_SUITS, FIGURE_IN_FEN, FIGURE_IN_DAYS };

/* Lists the report figures of a suit as X(constant, name in the API, unit).
 * data/api/pages/bank/reports.json explains each figure. */
#define SUIT_FIGURES(X)                                                                            \
    X(SUITS, "suits", SUITS)                                                                       \
    X(UNPRICED, "unpriced", SUITS)                                                                 \
    X(UNRATED, "unrated", SUITS)                                                                   \
    X(UNKNOWN_CASH, "unknown_cash", SUITS)                                                         \
    X(SUPPLEMENTED, "supplemented", SUITS)                                                         \
    X(DECIDED, "decided", SUITS)                                                                   \
    X(CLAIMED, "claimed", FEN)                                                                     \
    X(TRIED, "tried", FEN)                                                                         \
    X(AWARDED, "awarded", FEN)                                                                     \
    X(RECOVERED, "recovered", FEN)                                                                 \
    X(RECOVERED_BEFORE, "recovered_before", FEN)                                                   \
    X(PRICED_RECOVERED, "priced_recovered", FEN)                                                   \
    X(RATE_BASE, "rate_base", FEN)                                                                 \
    X(OWED, "owed", FEN)                                                                           \
    X(PROVISIONAL, "provisional", FEN)                                                             \
    X(FEES, "fees", FEN)                                                                           \
    X(REFUNDS, "refunds", FEN)                                                                     \
    X(COSTS, "costs", FEN)                                                                         \
    X(ACCEPT_DAYS, "accept_days", DAYS)                                                            \
    X(TRIAL_DAYS, "trial_days", DAYS)                                                              \
    X(FORCE_DAYS, "force_days", DAYS)                                                              \
    X(COLLECT_DAYS, "collect_days", DAYS)

enum suit_figure {
#define SUIT_FIGURE_ENUM(constant, name, unit) SUIT_FIGURE_##constant,
    SUIT_FIGURES(SUIT_FIGURE_ENUM)
#undef SUIT_FIGURE_ENUM
        SUIT_FIGURES_N
};
extern const struct report_figure_name_and_unit {
    const char      *name;
    enum figure_unit unit;
} figure_shapes[SUIT_FIGURES_N];

enum { FIGURE_ABSENT = -1 }; /* the figure does not apply to this suit */

struct suit_figures {
    struct date             filed_on;                  /* if unknown, the day of acceptance */
    int32_t                 filed_day;                 /* only orders suits; 0: not filed */
    unsigned                unknown_days, needed_days; /* see unknown_days.h */
    enum suit_stage         stage;
    enum suit_substage      detail;
    int64_t                 values[SUIT_FIGURES_N];
    struct court_fee_status fee;
    /* The day of the first instance's decision; year 0 if the suit does not count as decided. */
    struct date             decided_on;
    /* The date of a court fee payment that only the court has reported, and that staff have not
     * entered. */
    struct date             fee_paid_on;
    /* If the suit failed, the day on which its debt was sued on again; year 0: it was not. */
    struct date             sued_again_on;
    /* True if an earlier suit's claim already covers this suit's debt. */
    bool                    is_covered_by_earlier_suit;
    /* The fen recovered on this suit's debt, including by later suits, for calculating the recovery
     * rate. It is 0 if an earlier suit already claims this debt, and so counts that money. */
    int64_t                 recovered_for_rate;
    /* A suit with stated totals (suit_totals.h) enters the recovery rate on their day, with all the
     * fen that it had recovered by then. The day is absent for any other suit. */
    struct date             rated_from;
    int64_t                 cash_when_rated;
    bool                    is_unrated; /* it has a claim, but lacks another sum of the rate */
    bool                    is_stopped; /* the sum is stopped, so the debt counts as unknown */
    bool                    lacks_lpr;  /* yesterday's interest ran at an estimated LPR */
    bool                    is_open;    /* the bank still pursues the suit or its debt */
    /* The outstanding debt and principal, in fen, while the bank pursues the suit; FIGURE_ABSENT if
     * unknown. If two open suits claim the same debt, only the one with the larger amount reports
     * it, and the other has 0. */
    int64_t                 open_debt, open_principal;
};
/* Calculates the suit's figures for reports as of `day`. `facts` is the case's status on that day.
 * The caller must already have set out->fee. */
enum gz_err suit_figures_calculate(const struct loan_history *h, const struct suit_in_history *suit,
                                   const struct case_status_known_to_bank *facts, struct date day,
                                   struct suit_figures *out);
/* Returns the total of the money recovered under the suit, in fen. */
int64_t     suit_recovered_fen(const struct suit_in_history *suit);
/* Marks the suits that are about the same debt, so that reports count the debt once, and then adds
 * their stated totals. `all` has the figures of each suit in the history `h`. */
void        mark_suits_about_same_debt(const struct loan_history *h, struct suit_figures *all);
/* Fills in the suit's report figures that depend on the sum claimed, which the loan's history does
 * not contain. */
void        suit_figures_set_claimed_amount(struct suit_figures *f, struct money claimed);
/* Whether the suit's cash counts in the recovery rate. Call this after the claim is filled in. */
bool        suit_figures_count_in_rate(const struct suit_figures *f);
