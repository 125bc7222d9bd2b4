/* The rows of a claim's interest calculation table (利息计算表). Their amounts add up to the total.
 * Rows are generated on demand, so that a long history takes no memory. Pure. */
#pragma once
#include "litigation/loan_claim_calculation.h"
#include "litigation/value_timeline.h"

enum claim_table_row_kind {
    STEP_PRINCIPAL, /* the full principal; payments are subtracted in later rows */
    STEP_BOOKS,     /* one kind of interest that the bank's balance shows as unpaid */
    STEP_INTEREST,  /* the interest of one period */
    STEP_PENALTY,   /* a row for the penalty interest between two payments */
    STEP_COMPOUND,  /* a row for the compound interest on one period's interest */
    STEP_COST,      /* the full amount of one cost of recovering the debt */
    STEP_PAYMENT,   /* the part of a payment that went to one loan note */
    STEP_KINDS,
};
/* Returns the row type's name in the API, such as "principal". */
const char *claim_table_row_kind_name(enum claim_table_row_kind kind);

/* A maximal span of days over which the same amount bears interest at the same rate. Both are above
 * zero. */
struct interest_base_and_rate_for_date_range {
    struct date from, to; /* to: the first day that is not counted */
    int32_t     days;
    int64_t     base; /* the amount that bears interest, in fen */
    int64_t     rate; /* the annual rate, in units of 10⁻¹² */
};
/* An iterator over the spans of equal amount and rate that make up one row of the interest
 * calculation table. */
struct interest_span_iterator {
    /* The unread parts of two timelines: the amount that bears interest, and the rate. */
    const struct value_timeline_period *base, *base_end, *rate, *rate_end;
    int64_t                             base_now, rate_now;
    int32_t                             day, end;
};
bool interest_span_iterator_next(struct interest_span_iterator                *parts,
                                 struct interest_base_and_rate_for_date_range *out);

struct claim_table_row {
    enum claim_table_row_kind     kind;
    size_t                        note_number; /* the loan note's number, from 1; 0 for a cost */
    fen                           amount;      /* negative for a payment */
    /* For interest rows, the first day that bears interest and the day after the last. */
    struct date                   from, to;
    int32_t                       days;            /* the number of days that bear interest */
    int                           year_days;       /* the days per year in the interest formula */
    bool                          is_note_monthly; /* the loan note sets `months` */
    int32_t                       month_days; /* the period's days if it counts as a month, or 0 */
    struct interest_span_iterator interest_spans;
    struct bytes                  name; /* of a cost, or of the kind of interest in the books */
    struct date                   payment_date; /* of a payment, or of the books' balance */
    struct claim_payment_split    split;
};
/* An iterator over the rows of a claim's interest calculation table. Start with {.result = …}. Rows
 * of 0.00 are left out. */
struct claim_table_row_iterator {
    const struct claim_result          *result;
    size_t                              note_index, row_index;
    enum claim_table_row_kind           kind;
    const struct payment_share_of_note *next_payment;
};
bool claim_table_next_row(struct claim_table_row_iterator *steps, struct claim_table_row *out);

/* Appends the interest formula of a row of the calculation table, as Chinese text. It has one term
 * per span of days, such as "1872.92元×4.35%÷360×71天" (yuan × rate ÷ days per year × days). */
enum gz_err claim_table_append_formula(const struct claim_table_row *step, struct buf *out);
/* Appends the formula that pages and papers print. It differs only on a note that counts by months,
 * where "229166.65元×12%÷336×28天" reads "229,166.65元×12%÷12×1个月". */
enum gz_err claim_table_append_printed_formula(const struct claim_table_row *step, struct buf *out);
