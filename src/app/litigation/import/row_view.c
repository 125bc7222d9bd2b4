#include "app/litigation/import/row_view.h"

#include "app/litigation/import/balance_column.h"
#include "app/litigation/import/case_column.h"
#include "app/litigation/import/sheet_assignment.h"

enum { NONE = UNDECIDED };

/* By the column of a sheet of balances. A case's rate is the one that its judgment or its ledger
 * gave it, and never the contract's. */
static const struct {
    size_t of_loans, of_cases;
} counterparts[BALANCES_COLUMNS] = {
    [COLUMN_CONTRACT] = {COLUMN_CONTRACT, COL_CONTRACT},
    [COLUMN_NOTE] = {COLUMN_NOTE, NONE},
    [BALANCES_BORROWER] = {LOANS_BORROWER, COL_BORROWERS},
    [BALANCES_BORROWER_ID] = {LOANS_BORROWER_ID, COL_BORROWER_IDS},
    [BALANCES_DAY] = {LOANS_BALANCE_DAY, COL_BALANCE_DAY},
    [BALANCES_PRINCIPAL] = {LOANS_PRINCIPAL, COL_PRINCIPAL},
    [BALANCES_INTEREST] = {LOANS_INTEREST, COL_INTEREST},
    [BALANCES_PENALTY] = {LOANS_PENALTY, COL_PENALTY},
    [BALANCES_COMPOUND] = {LOANS_COMPOUND, COL_PENALTY},
    [BALANCES_DELAY_INTEREST] = {NONE, COL_DELAY_INTEREST},
    [BALANCES_FEE] = {NONE, COL_FEE},
    [BALANCES_DAMAGES] = {NONE, COL_DAMAGES},
    [BALANCES_COSTS] = {NONE, COL_COSTS},
    [BALANCES_OVERDUE] = {LOANS_OVERDUE, NONE},
    [BALANCES_OVERDUE_SINCE] = {LOANS_OVERDUE_SINCE, NONE},
    [BALANCES_OVERDUE_DAYS] = {LOANS_OVERDUE_DAYS, NONE},
    [BALANCES_INTEREST_OVERDUE_DAYS] = {LOANS_INTEREST_OVERDUE_DAYS, NONE},
    [BALANCES_INTEREST_COMPLETE] = {LOANS_INTEREST_COMPLETE, NONE},
    [BALANCES_RATE] = {LOANS_RATE, NONE},
    [BALANCES_WRITTEN_OFF] = {LOANS_WRITTEN_OFF, COL_WRITTEN_OFF},
    [BALANCES_WRITE_OFF_MARK] = {LOANS_WRITE_OFF_MARK, COL_WRITE_OFF_MARK},
    [BALANCES_RECOVERED] = {NONE, COL_RECOVERED},
    [BALANCES_RECOVERED_IN_YEAR] = {NONE, COL_RECOVERED_IN_YEAR},
    [BALANCES_SCOPE] = {LOANS_BALANCE_SCOPE, NONE}};

static size_t column_in(const struct sheet_kind *kind, size_t balances_column)
{
    if (kind == &loans_sheet_kind) return counterparts[balances_column].of_loans;
    return kind == &case_sheet_kind ? counterparts[balances_column].of_cases : balances_column;
}

static size_t counterpart_of(const struct sheet_kind *from, size_t column,
                             const struct sheet_kind *to)
{
    for (size_t i = 0; i < BALANCES_COLUMNS; i++)
        if (column_in(from, i) == column) return column_in(to, i);
    return NONE;
}

static bool is_note_number(const struct import_text *text)
{
    return sheet_assignment_field_of(&balances_sheet_kind, text->label) == COLUMN_NOTE;
}

const char *row_view_text(struct import_place at, size_t balances_column)
{
    const size_t column = column_in(at.sheet->kind, balances_column);
    if (column != NONE) return import_row_text(at.row, column);
    POOL_EACH(text, at.row->texts)
        if (balances_column == COLUMN_NOTE && is_note_number(text)) return text->text;
    return "";
}

/* --- the row ---------------------------------------------------------------------------------- */

static void set_value(struct memory_pool *pool, struct import_cell *cell, const char *text)
{
    *cell = (struct import_cell){.written = text, .is_wrong = cell->is_wrong};
    POOL_APPEND(pool, *cell, &text);
}

static void add_amount(struct memory_pool *pool, struct import_cell *sum,
                       const struct import_cell *cell)
{
    struct money a, b;
    char         text[MONEY_TEXT_SIZE];
    if (money_decode(bytes_str(sum->all[0]), &a) != GZ_OK ||
        money_decode(bytes_str(cell->all[0]), &b) != GZ_OK)
        return; /* The reader has refused the row. */
    (void)money_encode(money_of_fen(money_fen(a) + money_fen(b)), text);
    set_value(pool, sum, pool_copy_string(pool, bytes_str(text)));
}

static void add_cell(struct import_item *item, struct import_place view, struct import_place at,
                     size_t column)
{
    const struct import_cell *cell = &at.row->cells[column];
    if (cell->n == 0 && cell->written == NULL && !cell->is_wrong) return;
    const size_t to = counterpart_of(at.sheet->kind, column, view.sheet->kind);
    if (to == NONE) {
        const struct import_text text = {import_sheet_label(at.sheet, column), cell->written};
        if (at.sheet->layout->of_field[column] != NULL && text.text != NULL)
            POOL_APPEND(&item->pool, view.row->texts, &text);
        return;
    }
    struct import_cell *own = &view.row->cells[to];
    if (own->n == 0) *own = *cell;
    else if (cell->n > 0 && view.sheet->kind->columns[to].type == FIELD_MONEY)
        add_amount(&item->pool, own, cell);
}

void row_view_add(struct import_item *item, struct import_place view, struct import_place at)
{
    view.row->is_wrong |= at.row->is_wrong;
    for (size_t column = 0; column < at.sheet->kind->columns_n; column++)
        add_cell(item, view, at, column);
    POOL_EACH(text, at.row->texts) {
        if (view.sheet->kind == &loans_sheet_kind && at.sheet->kind == &case_sheet_kind &&
            is_note_number(text))
            set_value(&item->pool, &view.row->cells[COLUMN_NOTE], text->text);
        else POOL_APPEND(&item->pool, view.row->texts, text);
    }
}

/* --- the sheet -------------------------------------------------------------------------------- */

static void move_columns_and_answers(struct memory_pool *pool, struct import_sheet *view)
{
    const struct import_sheet *s = view->origin;
    struct sheet_layout       *l = view->layout;
    for (size_t column = s->kind->columns_n; column-- > 0;) {
        if (s->layout->of_field[column] == NULL) continue;
        const size_t to = counterpart_of(s->kind, column, view->kind);
        if (to != NONE) l->of_field[to] = s->layout->of_field[column];
    }
    POOL_EACH(own, s->layout->answers) {
        struct field_answer answer = *own;
        answer.field = counterpart_of(s->kind, own->field, view->kind);
        if (answer.field != NONE) POOL_APPEND(pool, l->answers, &answer);
    }
}

struct import_place row_view_make(struct import_item *item, struct import_place at,
                                  const struct sheet_kind *kind)
{
    struct memory_pool       *pool = &item->pool;
    const struct import_place view = {pool_alloc(pool, sizeof *view.sheet),
                                      pool_alloc(pool, sizeof *view.row)};
    struct sheet_layout      *layout = pool_alloc(pool, sizeof *layout);
    struct import_cell       *cells = pool_alloc(pool, kind->columns_n * sizeof *cells);
    if (view.sheet == NULL || view.row == NULL || layout == NULL || cells == NULL)
        return (struct import_place){0};
    *view.sheet = (struct import_sheet){at.sheet->file, at.sheet->pool,   at.sheet->name,
                                        kind,           .layout = layout, .origin = at.sheet};
    *view.row = (struct import_row){at.row->line, at.row->serial, .cells = cells, .origin = at.row,
                                    .shares_amounts = at.row->shares_amounts};
    move_columns_and_answers(pool, view.sheet);
    row_view_add(item, view, at);
    return view;
}

void row_view_restore_rows(struct import_item *item)
{
    POOL_EACH(at, item->rows)
        if (at->row->origin != NULL)
            *at = (struct import_place){at->sheet->origin, at->row->origin};
}
