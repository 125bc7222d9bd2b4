/* Says which of the repayments that the complaint lacks a judgment's sums have deducted. Sums that
 * repeat the claim have deducted none, and the draft's sums have deducted what the findings say.
 * About any other sums the judge is asked. The bank's officer answers for a 调解书, since he has
 * agreed on it. */
#pragma once
#include "app/court/filing/confirmed_operative_part.h"
#include "base/buf.h"

enum deduction_finding { FOUND_NOTHING, FOUND_DEDUCTED, FOUND_DECLINED };
struct listed_repayment {
    struct dated_sum       paid;
    enum deduction_finding finding;
    bool                   is_booked; /* The bank's books have it with this day and amount. */
};
struct deducted_repayments {
    struct listed_repayment *all;
    size_t                   n;
    int32_t                  decided_on;
    enum { DEDUCTIONS_LEFT_TO_BANK, DEDUCTIONS_KNOWN, DEDUCTIONS_ASKED } state;
    /* The principal is that of the claim, or of a draft in which all of it is due. */
    bool leaves_no_principal_open;
    /* It is neither, but less than was claimed of a loan that was declared due early. */
    bool may_leave_principal_open;
};

/* Holds the part's sums against the claim and the findings. This is slow unless they repeat the
 * claim. The list is in the pool. */
enum gz_err deducted_repayments_find(const struct decoded_suit *c, const struct operative_part *p,
                                     struct date decided_on, struct memory_pool *pool,
                                     struct deducted_repayments *out);
/* Sets *out to a new DeductionQuestion, or to NULL if nothing is asked. */
enum gz_err deducted_repayments_ask(const struct deducted_repayments *list, json_t **out);
/* Reads the judge's answer, and sets the part's `repayments`, `declined` and `has_all_repayments`.
 * GZ_MALFORMED: an answer is missing or wrong. GZ_CONFLICT: he has seen another list. */
enum gz_err deducted_repayments_add_to_part(struct deducted_repayments list, const json_t *request,
                                            struct memory_pool *pool, struct operative_part *p,
                                            struct buf *why);
