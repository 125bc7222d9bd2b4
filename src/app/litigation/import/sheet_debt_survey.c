#include "app/litigation/import/sheet_debt_survey.h"

#include "app/litigation/import/sheet_assignment.h"
#include "app/litigation/import/sheet_debt_proposal.h"
#include "app/litigation/import/sheet_debt_question.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static json_t *encode_yuan(int64_t fen)
{
    char text[MONEY_TEXT_SIZE];
    return json_string(money_encode(money_of_fen(fen), text));
}

static enum gz_err add_shown_amounts(const struct sheet_debt *d, json_t *parts, json_t *unused)
{
    for (size_t i = 0; i < d->columns.n; i++) {
        const struct debt_column *c = &d->columns.all[i];
        const int64_t             fen = d->shown.amounts[i];
        if (fen == DEBT_NO_AMOUNT) continue;
        TRY(json_append(
            c->is_part ? parts : unused,
            JSON_OBJECT_OF(PUT("heading", c->column->heading), PUT("amount", encode_yuan(fen)))));
    }
    return GZ_OK;
}

/* A column that is taken in counts as interest, unless its heading suggests another part. */
static const char *propose_use(const struct import_sheet *s, const struct debt_column *c)
{
    const size_t like = c->column->resembles;
    if (c->is_part) return sheet_assignment_use_name(s, c->column);
    const bool is_like_part =
        like != UNDECIDED && (s->kind->columns[like].traits & COLUMN_DEBT_PART) != 0;
    return is_like_part ? s->kind->columns[like].key : "interest";
}

static enum gz_err add_proposal(const struct sheet_debt *d, json_t *columns)
{
    bool is_part[IMPORT_COLUMNS_MAX];
    if (!sheet_debt_proposal_find(d, is_part)) return GZ_OK;
    for (size_t i = 0; i < d->columns.n; i++) {
        const struct debt_column *c = &d->columns.all[i];
        if (!is_part[i]) continue;
        const enum column_unit unit =
            c->is_part ? c->column->unit : sheet_layout_unit_of_power(c->power);
        TRY(json_append(columns, JSON_OBJECT_OF(PUT("heading", c->column->heading),
                                                PUT("use", propose_use(d->sheet, c)),
                                                PUT("unit", sheet_choices_unit_name(unit)))));
    }
    return GZ_OK;
}

static enum gz_err encode_difference(const struct sheet_debt *d, json_t **out)
{
    DEFER(json_unref) json_t *proposal = json_array();
    const struct debt_row    *first = d->differing.all;
    if (d->differing.n == 0) return GZ_OK;
    TRY(add_proposal(d, proposal));
    return json_assign_or_fail_if_null(
        out, JSON_OBJECT_OF(PUT("rows", d->differing.count), PUT("line", first->line),
                            PUT("sum", encode_yuan(sheet_debt_sum(d, first, NULL))),
                            PUT("total", encode_yuan(first->total)),
                            PUT("proposal", json_incref(proposal))));
}

static json_t *encode_question(const struct debt_question *q)
{
    return JSON_OBJECT_OF(PUT("loan", q->loan), PUT("borrower", q->borrower),
                          PUT("balance_on", q->balance_on), PUT_IF_ANY("amount", q->typed.amount),
                          PUT_IF_ANY("fault", q->fault));
}

enum gz_err sheet_debt_survey_encode(const struct import_sheet *s, json_t **out)
{
    const struct sheet_debt *d = s->layout->debt;
    if (d == NULL || d->shown.line == 0) return GZ_OK;
    DEFER(json_unref) json_t *parts = json_array(), *unused = json_array(), *difference = NULL;
    TRY(add_shown_amounts(d, parts, unused));
    TRY(encode_difference(d, &difference));
    return json_assign_or_fail_if_null(
        out, JSON_OBJECT_OF(PUT("line", d->shown.line), PUT("parts", json_incref(parts)),
                            PUT("sum", encode_yuan(sheet_debt_sum(d, &d->shown, NULL))),
                            PUT("unused", json_incref(unused)),
                            PUT("needs_confirmation", sheet_debt_needs_confirmation(d)),
                            PUT_IF_ANY("total", sheet_debt_decided_total(s)),
                            PUT_IF(d->question != NULL, "question", encode_question(d->question)),
                            PUT_IF_ANY("reason", d->reason), PUT("fitting_rows", d->fitting.count),
                            PUT_IF(difference != NULL, "difference", json_incref(difference))));
}
