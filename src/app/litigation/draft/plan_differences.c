#include "app/litigation/draft/plan_differences.h"

#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "litigation/claim_result_json.h"
#include "litigation/loan/plan_difference.h"

struct difference_totals {
    uint64_t periods_n;
    int64_t  planned, claimed;
    bool     is_moved, is_rate_changed, is_repaid_early, needs_review;
};

/* `number` counts the notes sued on, from 1. */
static const struct loan_note *sued_note(const struct loan_calc_result *a, size_t number)
{
    const struct loan_note *n = a->notes;
    while (!n->is_sued || --number > 0) n++;
    return n;
}

static json_t *difference_json(const struct loan_note *n, const struct claim_table_row *row,
                               const struct plan_difference *d)
{
    return JSON_OBJECT_OF(
        PUT("no", n->no), PUT("from", row->from), PUT("to", row->to),
        PUT("planned", money_of_fen(d->planned)),
        PUT("claimed", money_of_fen((int64_t)row->amount)),
        PUT_IF(d->moved != NULL, "moved_from", date_of_days(d->moved->due)),
        PUT_IF(d->moved != NULL, "moved_to", date_of_days(d->moved->adjusted_due)),
        PUT_IF(d->is_rate_changed, "is_rate_changed", d->is_rate_changed),
        PUT_IF(d->is_repaid_early, "is_repaid_early", d->is_repaid_early));
}

/* The reviewer would only be asked whether due days move, which the contract's record or the bank's
 * settings have answered. The interest table still explains the difference to the court. */
static bool follows_from_stated_terms(const struct loan_calc_result *a,
                                      const struct plan_difference  *d)
{
    const bool is_only_moved = d->moved != NULL && !d->is_rate_changed && !d->is_repaid_early;
    return is_only_moved && loan_entry_has_field(a->contract, LOAN_REST_DAYS);
}

static enum gz_err list_differences(const struct loan_calc_result *a,
                                    const struct claim_result *result, json_t *list,
                                    struct difference_totals *totals)
{
    struct claim_table_row_iterator rows = {.result = result};
    struct claim_table_row          row;
    struct plan_difference          d;
    while (claim_table_next_row(&rows, &row)) {
        if (row.kind != STEP_INTEREST) continue;
        const struct loan_note *n = sued_note(a, row.note_number);
        if (!plan_difference_find(n, &row, &d)) continue;
        TRY(json_append(list, difference_json(n, &row, &d)));
        totals->periods_n++;
        totals->planned += d.planned;
        totals->claimed += (int64_t)row.amount;
        totals->needs_review |= !follows_from_stated_terms(a, &d);
        totals->is_moved |= d.moved != NULL;
        totals->is_rate_changed |= d.is_rate_changed;
        totals->is_repaid_early |= d.is_repaid_early;
    }
    return GZ_OK;
}

static enum gz_err warn_reviewer(const struct difference_totals *t,
                                 struct screening_results       *findings)
{
    const struct {
        bool        applies;
        const char *text;
    } kinds[] = {{t->is_moved, "还款日顺延"},
                 {t->is_rate_changed, "利率调整"},
                 {t->is_repaid_early, "提前还本"}};
    DEFER(buf_fini) struct buf planned = {0}, claimed = {0}, causes = {0};
    char                       periods[TEXT_U64_SIZE];
    TRY(money_add_grouped(money_of_fen(t->planned), &planned));
    TRY(money_add_grouped(money_of_fen(t->claimed), &claimed));
    for (size_t i = 0; i < COUNT_OF(kinds); i++)
        if (kinds[i].applies) TRY(buf_add_all(&causes, causes.n > 0 ? "、" : "", kinds[i].text));
    if (causes.n == 0) TRY(buf_add_str(&causes, "计息本金或起止日不同"));
    const struct bytes fill[] = {bytes_str(text_of_u64(t->periods_n, periods)), buf_bytes(&planned),
                                 buf_bytes(&claimed), buf_bytes(&causes)};
    return screening_results_add(findings, SCREENING_DRAFT_PLAN_INTEREST, fill);
}

/* The rows are calculated from the suit's own input, with its costs, so that they are the rows that
 * the interest table prints. */
enum gz_err plan_differences_add_to_suit(const struct loan_claim *claim, json_t *suit,
                                         struct screening_results *findings)
{
    DEFER(wiped_buf_fini) struct buf input = {0}, memory = {0};
    DEFER(json_unref) json_t        *list = json_array();
    struct json_input_errors         refusals;
    struct claim_result              result;
    struct difference_totals         totals = {0};
    if (claim->notes_n == 0) return GZ_OK;
    TRY(json_add_text(claim->input_json, &input));
    TRY(claim_calculate_from_json(buf_bytes(&input), &memory, &refusals, &result));
    TRY(list_differences(&claim->calculation, &result, list, &totals));
    if (totals.periods_n == 0) return GZ_OK;
    TRY(json_put(suit, "plan_differences", json_incref(list)));
    return findings == NULL || !totals.needs_review ? GZ_OK : warn_reviewer(&totals, findings);
}
