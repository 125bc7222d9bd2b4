/* Determines a note's repayment method in the wording of the court's form. The method that the plan
 * shows takes precedence over the recorded one. */
#include <stdlib.h>

#include "litigation/loan/loan_calculation_state.h"
#include "litigation/repayment_method_wording.h"

struct bytes note_recorded_repayment_method(const struct loan_calculation *c,
                                            const struct loan_note        *n)
{
    const bool has_own = loan_entry_has_field(n->drawdown, LOAN_REPAYMENT_METHOD);
    return loan_entry_text(has_own ? n->drawdown : &c->contract, LOAN_REPAYMENT_METHOD);
}

struct value_range {
    int64_t min, max;
};

static void extend_range_to_include(struct value_range *s, int64_t value)
{
    if (value < s->min) s->min = value;
    if (value > s->max) s->max = value;
}

/* Infers the repayment method from the instalments, ignoring the first and last, which are often
 * uneven. Returns NULL if there are too few. */
static const char *infer_repayment_method_from_amounts(const struct loan_repayment_plan *plan)
{
    struct value_range principal = {INT64_MAX, 0}, whole = principal;
    if (plan->n < 4) return NULL;
    for (size_t i = 1; i + 1 < plan->n; i++) {
        extend_range_to_include(&principal, plan->rows[i].principal);
        extend_range_to_include(&whole, plan->rows[i].principal + plan->rows[i].interest);
    }
    if (principal.max - principal.min <= LOAN_LITTLE_FEN) return "等额本金";
    return whole.max - whole.min <= LOAN_LITTLE_FEN ? "等额本息" : "分期还本";
}

static int compare_month_counts(const void *a, const void *b)
{
    const int32_t *x = a, *y = b;
    return (*x > *y) - (*x < *y);
}

/* Infers the repayment method from the most frequent number of months between interest payments. In
 * a tie, the largest number wins. */
static const char *infer_repayment_method_from_intervals(int32_t *interest_gaps_in_months, size_t n)
{
    int32_t usual = 0;
    size_t  most = 0;
    if (n == 0) return NULL;
    qsort(interest_gaps_in_months, n, sizeof *interest_gaps_in_months, compare_month_counts);
    for (size_t first = 0, end = 0; first < n; first = end) {
        while (end < n && interest_gaps_in_months[end] == interest_gaps_in_months[first]) end++;
        if (end - first < most) continue;
        most = end - first;
        usual = interest_gaps_in_months[first];
    }
    if (usual <= 1) return "按月" INTEREST_THEN_PRINCIPAL;
    if (usual <= 4) return "按季" INTEREST_THEN_PRINCIPAL;
    return usual <= 8 ? "按半年" INTEREST_THEN_PRINCIPAL : "按年" INTEREST_THEN_PRINCIPAL;
}

static enum gz_err infer_repayment_method_from_due_days(struct loan_calculation          *c,
                                                        const struct loan_note           *n,
                                                        const struct loan_repayment_plan *plan,
                                                        const char                      **out)
{
    enum { TEN_MONTHS_DAYS = 304 };
    int32_t *months = arena_array(c->arena, plan->n, sizeof *months);
    int32_t  before = plan == n->plans ? n->drawn_on : LOAN_NEVER;
    size_t   found = 0;
    if (months == NULL) return GZ_MEMORY;
    for (const struct loan_instalment *row = plan->rows; row < plan->rows + plan->n; row++) {
        if (row->interest == 0) continue;
        if (before <= row->due)
            months[found++] =
                (int32_t)divide_round_half_up((exact)(row->due - before) * 10, TEN_MONTHS_DAYS);
        before = row->due;
    }
    *out = infer_repayment_method_from_intervals(months, found);
    return GZ_OK;
}

/* Infers the repayment method from the plan with the most rows, or the newest in a tie. Sets *out
 * to NULL if the plan is inconclusive. */
static enum gz_err infer_repayment_method_from_plans(
    struct loan_calculation *c, const struct loan_note *n,
    const struct repayment_method_as_shown_in_complaint *recorded, const char **out)
{
    const struct loan_repayment_plan *plan = n->plans;
    bool                              has_instalments = false;
    for (size_t i = 0; i < n->plans_n; i++)
        if (n->plans[i].n >= plan->n) plan = &n->plans[i];
    for (size_t i = 0; i + 1 < plan->n; i++) has_instalments |= plan->rows[i].principal > 0;
    if (plan->n == 1) *out = recorded->is_known ? NULL : REPAID_AT_ONCE;
    else if (has_instalments) *out = infer_repayment_method_from_amounts(plan);
    else return infer_repayment_method_from_due_days(c, n, plan, out);
    return GZ_OK;
}

enum gz_err note_infer_repayment_method(struct loan_calculation *c, struct loan_note *n)
{
    const struct repayment_method_as_shown_in_complaint recorded =
        repayment_method_from_bank_text(note_recorded_repayment_method(c, n));
    const char *planned = NULL;
    if (n->books == NULL && n->plans_n > 0 &&
        !bytes_eq(recorded.court_form_label, BYTES_LIT(REPAID_AT_WILL)))
        TRY(infer_repayment_method_from_plans(c, n, &recorded, &planned));
    n->repayment_method = planned == NULL ? recorded.court_form_label : bytes_str(planned);
    if (recorded.is_known && !bytes_eq(n->repayment_method, recorded.court_form_label))
        LOAN_REPORT(c, METHOD, .note = n, .message_args = {n->no});
    return GZ_OK;
}
