#include "app/litigation/import/sheet_debt_question.h"

#include <stdio.h>

#include "app/litigation/import/sheet_assignment.h"
#include "app/litigation/import/sheet_cells.h"
#include "base/text.h"

enum { LOAN_NAME_SIZE = 512 };

/* --- the loan --------------------------------------------------------------------------------- */

static const char *text_of_field(const struct import_sheet *s, const struct import_row *row,
                                 const char *key)
{
    const size_t field = sheet_assignment_find_field(s->kind, key);
    return field < KEPT_AS_TEXT ? import_row_text(row, field) : "";
}

static const char *name_loan(const struct import_sheet *s, const struct import_row *row,
                             char out[LOAN_NAME_SIZE])
{
    const char *contract = text_of_field(s, row, "contract_no"),
               *note = text_of_field(s, row, "note_no");
    (void)snprintf(out, LOAN_NAME_SIZE, "%s%s%s", contract,
                   contract[0] != 0 && note[0] != 0 ? "/" : "", note);
    return out;
}

const struct typed_debt *sheet_debt_question_find_typed(const struct import_sheet *s,
                                                        const struct import_row   *row)
{
    char loan[LOAN_NAME_SIZE];
    POOL_EACH(typed, s->file->reading->source.choices->debts)
        if (strcmp(typed->loan, name_loan(s, row, loan)) == 0) return typed;
    return NULL;
}

/* --- earlier confirmations -------------------------------------------------------------------- */

static bool has_same_total(const struct import_sheet *s, const struct sheet_choice *earlier)
{
    const char *total = sheet_debt_decided_total(s);
    return strcmp(total == NULL ? "" : total, earlier->total == NULL ? "" : earlier->total) == 0;
}

/* A tick beside a total does not hold once that total is given up. */
static bool has_confirmed_same_sum(const struct import_sheet *s, const struct sheet_choice *earlier)
{
    const struct sheet_layout *l = s->layout;
    if (earlier == NULL || earlier->is_untested || !sheet_assignment_has_same_headings(earlier, l))
        return false;
    for (size_t i = 0; i < l->columns.n && i < earlier->columns.n; i++) {
        const struct column_choice *then = &earlier->columns.all[i];
        const size_t                field = sheet_assignment_find_field(s->kind, then->use);
        const bool                  was_part =
            field < KEPT_AS_TEXT && (s->kind->columns[field].traits & COLUMN_DEBT_PART) != 0;
        if (was_part != sheet_debt_is_part(s, &l->columns.all[i])) return false;
        if (was_part && !(then->is_confirmed && then->unit == l->columns.all[i].unit)) return false;
    }
    return has_same_total(s, earlier);
}

/* A workbook may have such a sheet for each sub-branch. Returns NULL if none has been confirmed. */
static const struct sheet_choice *find_earlier_confirmation(const struct import_sheet *s)
{
    const struct sheet_choice *remembered = sheet_assignment_remembered(s);
    POOL_EACH(other, s->file->choices.sheets)
        if (has_confirmed_same_sum(s, other)) return other;
    return has_confirmed_same_sum(s, remembered) ? remembered : NULL;
}

/* --- the question ----------------------------------------------------------------------------- */

static const char *copy_reason(struct import_sheet *s, const char *reason)
{
    if (reason == NULL || !text_says_something(bytes_str(reason))) return NULL;
    return sheet_layout_copy_heading(s->pool, bytes_str(reason));
}

/* The bank's system may keep the costs of a suit apart. */
static enum gz_err compare_typed_debt(struct import_sheet *s, const struct typed_debt *typed)
{
    struct sheet_debt    *d = s->layout->debt;
    struct debt_question *q = d->question;
    q->typed = (struct typed_debt){
        q->loan, sheet_layout_copy_heading(s->pool, bytes_str(typed->amount)), ""};
    d->shown.total = DEBT_NO_AMOUNT;
    TRY(sheet_cells_read_amount(bytes_str(q->typed.amount), 0, &d->shown.total));
    if (d->shown.total == DEBT_NO_AMOUNT) {
        q->fault = "不是金额：请按元填写，如 1200.50";
        return GZ_OK;
    }
    d->may_omit_costs = true;
    TRY(sheet_debt_compare(d, &d->shown));
    if (d->differing.n > 0) d->reason = copy_reason(s, typed->reason);
    if (d->reason != NULL) q->typed.reason = d->reason;
    return GZ_OK;
}

static enum gz_err ask_for_debt(struct import_sheet *s, const struct import_row *row,
                                const struct typed_debt *typed)
{
    struct sheet_debt *d = s->layout->debt;
    const char        *borrower = text_of_field(s, row, "borrower");
    char               loan[LOAN_NAME_SIZE];
    d->question = pool_alloc(s->pool, sizeof *d->question);
    if (d->question == NULL) return GZ_MEMORY;
    *d->question =
        (struct debt_question){pool_copy_string(s->pool, bytes_str(name_loan(s, row, loan))),
                               borrower[0] != 0 ? borrower : text_of_field(s, row, "borrowers"),
                               .balance_on = text_of_field(s, row, "balance_on")};
    if (typed != NULL) TRY(compare_typed_debt(s, typed));
    POOL_EACH(c, s->layout->columns) {
        if (!sheet_debt_is_part(s, c)) continue;
        c->is_confirmed_by_person = d->fitting.n > 0 || d->reason != NULL;
        c->needs_confirmation = !c->is_confirmed_by_person;
    }
    return pool_check_for_failed_allocation(s->pool);
}

/* An upload that has been submitted has no remembered choices. Its own say what was confirmed. */
enum gz_err sheet_debt_question_settle(struct import_sheet *s)
{
    struct sheet_debt *d = s->layout->debt;
    if (d == NULL) return GZ_OK;
    const bool                 is_submitted = s->file->reading->source.remembered == NULL;
    const struct sheet_choice *earlier =
        is_submitted ? sheet_assignment_chosen(s) : find_earlier_confirmation(s);
    d->is_untested = earlier == NULL && !d->has_several_interests;
    if (d->has_several_interests && d->fitting.n + d->differing.n == 0) {
        const struct import_row *row = &s->rows.all[d->shown_index];
        const struct typed_debt *typed = sheet_debt_question_find_typed(s, row);
        if (typed != NULL || (earlier == NULL && !is_submitted)) return ask_for_debt(s, row, typed);
    }
    if (earlier != NULL) d->reason = copy_reason(s, earlier->reason);
    return pool_check_for_failed_allocation(s->pool);
}
