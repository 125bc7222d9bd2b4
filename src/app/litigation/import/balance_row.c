#include "app/litigation/import/balance_row.h"

#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/import/balance_column.h"
#include "app/litigation/import/equal_balances.h"
#include "app/litigation/import/import_records.h"
#include "app/litigation/import/imported_entry.h"
#include "app/litigation/import/row_view.h"
#include "app/litigation/import/sheet_layout.h"
#include "app/litigation/import/stored_case.h"
#include "base/beijing.h"
#include "store/evidence/stray.h"

bool balance_row_shows_suit(struct import_place at)
{
    const case_value_set signs = CASE_VALUE_RANGE(COL_COURT, COL_ENFORCEMENT_NUMBERS) |
                                 CASE_VALUE_RANGE(COL_FILED, COL_PAY_BY) | CASE_VALUE(COL_HEARING);
    CASE_VALUE_EACH(column, signs) {
        const struct import_cell *cell = &at.row->cells[column];
        if (at.sheet->layout->of_field[column] != NULL && (cell->n > 0 || cell->is_wrong))
            return true;
    }
    return false;
}

bool balance_row_is_bare(struct import_place at)
{
    const struct sheet_kind *kind = at.sheet->kind;
    if (kind == &balances_sheet_kind) return true;
    if (kind == &case_sheet_kind)
        return at.row->cells[COL_PRINCIPAL].written != NULL && !balance_row_shows_suit(at);
    return kind == &loans_sheet_kind && at.row->cells[LOANS_PRINCIPAL].written != NULL &&
           (at.row->cells[LOANS_AMOUNT].n == 0 || at.row->cells[LOANS_LENT].n == 0);
}

/* --- the owner -------------------------------------------------------------------------------- */

static bool is_passing_error(enum gz_err e)
{
    return e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY;
}

static enum gz_err note_newest_suit(void *ctx, const struct suit_metadata *s)
{
    char *reference = ctx;
    if (reference[0] == 0 && s->state != SUIT_DROPPED && s->state != SUIT_DRAFTING)
        memcpy(reference, s->reference, sizeof s->reference);
    return GZ_OK;
}

/* The check of the row reports a loan that cannot be read. */
enum gz_err balance_row_find_owner(const struct import_source *source, const char *contract_no,
                                   enum balance_owner *out)
{
    DEFER(pool_fini) struct memory_pool           pool = {0};
    DEFER(loan_history_free) struct loan_history *h = NULL;
    const struct litigation_context              *l = source->l;
    char                                          suit[SUIT_REFERENCE_MAX + 1] = "";
    int64_t                                       loan_id, notes_n;
    *out = OWNER_UNKNOWN;
    enum gz_err e = import_records_find_loan(l->bank, l->db, &pool, &contract_no, &loan_id);
    if (e != GZ_OK) return is_passing_error(e) ? e : GZ_OK;
    TRY(suit_list_metadata_of_loan(l->db, loan_id, note_newest_suit, suit));
    TRY(loan_count_drawdowns(l->db, loan_id, &notes_n));
    if (notes_n > 0) *out = OWNER_LOAN;
    if (!suit_reference_is_imported(suit)) return GZ_OK;
    if (notes_n > 0) e = loan_history_read(l, loan_id, date_in_beijing(source->now), &h);
    if (h == NULL || suit_event_ending_without_judgment(h, suit) == NULL) *out = OWNER_CASE;
    return is_passing_error(e) ? e : GZ_OK;
}

/* --- a case's balance ------------------------------------------------------------------------- */

static bool have_same_text(struct import_place a, struct import_place b, size_t column)
{
    return strcmp(row_view_text(a, column), row_view_text(b, column)) == 0;
}

/* Returns why the row's balance cannot be added to those above it, or NULL. */
static const char *find_fault_of_addend(const struct import_item  *item,
                                        const struct import_place *at)
{
    if (row_view_text(*at, COLUMN_NOTE)[0] == 0) return "同一合同有多行：请每行都填写借据编号";
    if (row_view_text(*at, BALANCES_PRINCIPAL)[0] == 0)
        return "本金余额未填写：案件的余额是各笔借据之和，请补填";
    for (const struct import_place *other = item->rows.all; other < at; other++) {
        if (have_same_text(*other, *at, COLUMN_NOTE)) return "同一借据有多行：请只保留一行";
        if (!have_same_text(*other, *at, BALANCES_DAY) ||
            !have_same_text(*other, *at, BALANCES_BORROWER))
            return "借款人或余额基准日与同一合同的另一行不同：请核对";
    }
    return NULL;
}

/* A case is written off only with all its notes. */
static void drop_write_off_of_some_notes(const struct import_item *item, struct import_row *view)
{
    POOL_EACH(at, item->rows) {
        if (row_view_text(*at, BALANCES_WRITTEN_OFF)[0] == 0)
            view->cells[COL_WRITTEN_OFF] = (struct import_cell){0};
        if (!have_same_text(*item->rows.all, *at, BALANCES_WRITE_OFF_MARK))
            view->cells[COL_WRITE_OFF_MARK] = (struct import_cell){0};
    }
}

enum gz_err balance_row_check_for_case(const struct import_source *source,
                                       enum import_purpose purpose, struct import_item *item)
{
    const typeof(item->rows) rows = item->rows;
    equal_balances_refuse_unconfirmed(item);
    POOL_EACH(at, rows) {
        const char *fault = rows.n > 1 ? find_fault_of_addend(item, at) : NULL;
        if (fault != NULL) import_sheet_fault(at->sheet, at->row, IMPORT_WHOLE_ROW, "%s", fault);
    }
    const struct import_place view = row_view_make(item, rows.all[0], &case_sheet_kind);
    if (view.row == NULL) return GZ_MEMORY;
    for (size_t i = 1; i < rows.n; i++) row_view_add(item, view, rows.all[i]);
    if (rows.n > 1) drop_write_off_of_some_notes(item, view.row);
    item->rows = (typeof(item->rows)){0};
    TRY(case_import_kind_check_view(source, view, purpose, item));
    item->rows = rows;
    return GZ_OK;
}

/* --- interest that includes its missing parts ------------------------------------------------- */

bool balance_row_has_complete_interest(struct import_place at)
{
    if (at.row->origin != NULL) at = (struct import_place){at.sheet->origin, at.row->origin};
    return strcmp(row_view_text(at, BALANCES_INTEREST_COMPLETE), "是") == 0 &&
           row_view_text(at, BALANCES_INTEREST)[0] != 0;
}

static const char *text_of_fen(int64_t amount, struct memory_pool *pool)
{
    char text[MONEY_TEXT_SIZE];
    (void)money_encode(money_of_fen(amount), text);
    return pool_copy_string(pool, bytes_str(text));
}

const char *balance_row_take_part(const char **interest, const char *stored,
                                  struct memory_pool *pool)
{
    struct money all, part;
    if (money_decode(bytes_str(*interest), &all) != GZ_OK ||
        money_decode(bytes_str(stored), &part) != GZ_OK)
        return "";
    const int64_t taken = money_fen(money_cmp(part, all) < 0 ? part : all);
    *interest = text_of_fen(money_fen(all) - taken, pool);
    return text_of_fen(taken, pool);
}

/* --- completing a case's balance -------------------------------------------------------------- */

/* A case has one sum for penalty and compound interest. If that held only the compound interest,
 * the rest would pass for interest within the term, which compounds. */
static void join_compound_with_interest(struct imported_case *given)
{
    struct money interest, compound;
    if (money_decode(bytes_str(given->values[COL_INTEREST]), &interest) != GZ_OK ||
        money_decode(bytes_str(given->values[COL_PENALTY]), &compound) != GZ_OK)
        return;
    given->values[COL_INTEREST] =
        text_of_fen(money_fen(interest) + money_fen(compound), given->pool);
    given->values[COL_PENALTY] = "";
}

/* Books that show nothing may or may not have got the fees back, so staff must state those. */
void balance_row_complete_case(struct imported_case *given, const struct stored_case *stored,
                               struct import_item *item)
{
    const struct import_place   view = item->rows.all[0];
    const struct imported_case *last = &stored->in_force;
    if (view.row->origin == NULL) return;
    const struct import_place row = {view.sheet->origin, view.row->origin};
    const int  order = strcmp(given->values[COL_BALANCE_DAY], last->values[COL_BALANCE_DAY]);
    const bool includes_penalty =
        balance_row_has_complete_interest(row) && row_view_text(row, BALANCES_PENALTY)[0] == 0;
    if (includes_penalty && order >= 0) join_compound_with_interest(given);
    if (includes_penalty && order == 0)
        given->values[COL_PENALTY] = balance_row_take_part(&given->values[COL_INTEREST],
                                                           last->values[COL_PENALTY], given->pool);
    if (order <= 0) return;
    const bool owes = imported_case_is_above_zero(given, COL_PRINCIPAL);
    for (size_t cost = COL_FEE; owes && cost <= COL_COSTS; cost++) {
        if (import_sheet_has_column(view.sheet, cost) || imported_case_has(given, cost) ||
            !imported_case_is_above_zero(last, cost) || (given->wrong & CASE_VALUE(cost)) != 0)
            continue;
        given->values[cost] = last->values[cost];
        imported_entry_notice(item, cost == COL_DAMAGES
                                        ? "本表没有违约金：沿用此前余额中的金额。"
                                        : "本表没有诉讼费或其他费用：沿用此前余额中的金额。");
    }
}
