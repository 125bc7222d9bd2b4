#include "app/litigation/import/sheet_debt.h"

#include <stdlib.h>

#include "app/litigation/import/sheet_assignment.h"
#include "app/litigation/import/sheet_cells.h"
#include "app/litigation/import/sheet_debt_question.h"
#include "base/words.h"
#include "intake/cell_sign.h"
#include "intake/field_value.h"
#include "intake/header_text.h"
#include "litigation/suit_field_schema.h"

enum { TOLERANCE_FEN = 100, KEPT_ROWS = 50 };

/* --- the columns ------------------------------------------------------------------------------ */

static bool has_trait(const struct import_sheet *s, const struct file_column *c, unsigned trait)
{
    return c->use.field < KEPT_AS_TEXT && (s->kind->columns[c->use.field].traits & trait) != 0;
}

bool sheet_debt_is_part(const struct import_sheet *s, const struct file_column *c)
{
    return has_trait(s, c, COLUMN_DEBT_PART);
}

/* Returns UNDECIDED for a kind that holds no debts. */
static size_t find_principal_field(const struct sheet_kind *k)
{
    for (size_t i = 0; i < k->columns_n; i++)
        if ((k->columns[i].traits & COLUMN_DEBT_PART) != 0) return i;
    return UNDECIDED;
}

static bool cut_beginning(struct bytes *text, const char *const *words)
{
    for (; *words != NULL; words++) {
        if (!bytes_starts(*text, bytes_str(*words))) continue;
        *text = bytes_slice(*text, strlen(*words), text->n);
        return true;
    }
    return false;
}

#define OWED   "贷款", "当前", "尚欠", "结欠", "拖欠", "未还", "剩余"
#define DEBTS  "欠款本息", "欠本息", "本息费", "本息", "欠款", "债权"
#define TOTALS "合计", "总计", "总额", "总和", "余额", "金额"

/* 欠款余额 may be the principal, and 已收回 / 本息合计 is no debt. */
bool sheet_debt_names_total(const struct sheet_kind *k, const struct file_column *c)
{
    struct bytes name = header_text_read(bytes_str(c->name)).name;
    struct bytes group = header_text_read(bytes_str(c->group)).name;
    if (find_principal_field(k) == UNDECIDED) return false;
    if (c->group[0] == 0 && spaced_list_contains_word(BYTES_LIT("合计 总计"), name)) return true;
    (void)cut_beginning(&group, WORDS(OWED));
    const bool is_below_debt = cut_beginning(&group, WORDS(DEBTS));
    if (c->group[0] != 0 && !is_below_debt && !sheet_assignment_is_plain_group(k, c->group))
        return false;
    const bool has_interest = words_any_in(name, WORDS("本息"));
    (void)cut_beginning(&name, WORDS(OWED));
    const bool names_debt = cut_beginning(&name, WORDS(DEBTS)) || is_below_debt;
    const bool says_total = words_any_in(name, WORDS("合计", "总"));
    while (cut_beginning(&name, WORDS(TOTALS))) continue;
    return name.n == 0 && names_debt && (has_interest || says_total);
}

/* Returns the heading that a person gave the total, now or for the same headings, or NULL. One that
 * he gave for the whole file leaves alone those of its sheets that lack such a column. */
static const char *find_chosen_total(const struct import_sheet *s)
{
    const char                *of_file = s->file->reading->source.choices->total;
    const struct sheet_choice *chosen = sheet_assignment_chosen(s),
                              *earlier = sheet_assignment_remembered(s);
    if (of_file != NULL &&
        (of_file[0] == 0 || s->file->sheets.n == 1 || sheet_layout_has_heading(s->layout, of_file)))
        return of_file;
    if (chosen != NULL && chosen->total != NULL) return chosen->total;
    return earlier == NULL ? NULL : earlier->total;
}

bool sheet_debt_is_total(const struct import_sheet *s, const struct file_column *c)
{
    const char *chosen = find_chosen_total(s);
    return chosen != NULL ? strcmp(chosen, c->heading) == 0 : sheet_debt_names_total(s->kind, c);
}

/* Counts, days and numbers look like amounts. */
static bool names_other_number(const struct file_column *c)
{
    const struct header_text says = header_text_read(bytes_str(c->name));
    for (const char *const *end = WORDS("号", "码", "日", "期", "年", "月", "率", "期限", "天数",
                                        "期数", "次数", "月数", "笔数", "年龄", "电话", "手机");
         *end != NULL; end++)
        if (bytes_ends(says.name, bytes_str(*end))) return true;
    return says.is_percent;
}

static enum gz_err has_mostly_amounts(const struct sheet_layout *l, const struct debt_column *c,
                                      bool *out)
{
    size_t amounts = 0, others = 0;
    for (size_t i = 0; i < l->sample->rows_n; i++) {
        const struct bytes cell = l->sample->cells[i][c->column - l->columns.all];
        int64_t            fen = DEBT_NO_AMOUNT;
        TRY(sheet_cells_read_amount(cell, c->power, &fen));
        if (fen != DEBT_NO_AMOUNT) amounts++;
        else if (!field_is_blank_text(cell) && cell_sign_of(cell) == SIGN_VALUE) others++;
    }
    *out = amounts >= others;
    return GZ_OK;
}

/* A column without a unit of its own is like the first part, whose unit a person may have chosen.
 */
static int power_of_unused(const struct sheet_debt *d, const struct file_column *c)
{
    const struct sheet_layout *l = d->sheet->layout;
    const struct sheet_unit   *units = l->text.head->units;
    const struct file_column  *first = d->columns.all[0].column;
    if (units[c->cell].says != UNIT_UNSAID) return units[c->cell].power;
    return units[first->cell].says == UNIT_UNSAID ? first->power : l->table_power;
}

/* The heading of an unused amount rules nothing out, unless it names a total. */
static bool may_be_interest(const struct import_sheet *s, const struct file_column *c)
{
    if (c->use.field >= KEPT_AS_TEXT) return !sheet_debt_names_total(s->kind, c);
    return c->use.field != find_principal_field(s->kind) && !has_trait(s, c, COLUMN_LEGAL_COST);
}

/* The mapping has the assigned columns first. Only a mapping file has absent or left-out ones. */
static enum gz_err list_columns(struct import_sheet *s, struct sheet_debt *d)
{
    const struct sheet_layout *l = s->layout;
    for (size_t i = 0; i < l->text.mapping.columns_n; i++) {
        const struct file_column *c = l->of_mapping[i];
        struct debt_column one = {c, i, c->power, sheet_debt_is_part(s, c), may_be_interest(s, c)};
        bool               is_listed = one.is_part;
        if (c->cell == BATCH_NO_CELL) continue;
        if (c->use.field >= KEPT_AS_TEXT && d->columns.n > 0 && !names_other_number(c)) {
            one.power = power_of_unused(d, c);
            if (c->use.field == LEFT_OUT) is_listed = sheet_debt_is_total(s, c);
            else TRY(has_mostly_amounts(l, &one, &is_listed));
        }
        if (is_listed) POOL_APPEND(s->pool, d->columns, &one);
        TRY(pool_check_for_failed_allocation(s->pool));
    }
    return GZ_OK;
}

static void find_total(struct sheet_debt *d)
{
    POOL_EACH(c, d->columns) {
        if (c->is_part || !sheet_debt_is_total(d->sheet, c->column)) continue;
        d->total = c;
        d->may_omit_costs =
            strstr(c->column->heading, "本息") != NULL && strstr(c->column->heading, "费") == NULL;
        return;
    }
}

enum gz_err sheet_debt_begin(struct import_sheet *s)
{
    struct sheet_debt *d = pool_alloc(s->pool, sizeof *d);
    if (d == NULL) return GZ_MEMORY;
    d->sheet = s;
    TRY(list_columns(s, d));
    if (d->columns.n == 0) return GZ_OK;
    find_total(d);
    d->shown.amounts = pool_alloc(s->pool, d->columns.n * sizeof *d->shown.amounts);
    s->layout->debt = d;
    return pool_check_for_failed_allocation(s->pool);
}

const char *sheet_debt_decided_total(const struct import_sheet *s)
{
    const struct sheet_debt *d = s->layout->debt;
    if (d == NULL) return NULL;
    if (d->total != NULL) return d->total->column->heading;
    const char *chosen = find_chosen_total(s);
    return chosen != NULL && chosen[0] == 0 ? "" : NULL;
}

bool sheet_debt_needs_confirmation(const struct sheet_debt *d)
{
    if (d == NULL || d->shown.line == 0) return false;
    POOL_EACH(c, d->columns)
        if (c->is_part && !c->column->is_confirmed_by_person) return true;
    return false;
}

/* --- the rows --------------------------------------------------------------------------------- */

static int64_t sum_without(const struct sheet_debt *d, const struct debt_row *row,
                           const bool *is_part, unsigned omitted_trait)
{
    int64_t sum = 0;
    for (size_t i = 0; i < d->columns.n; i++) {
        const struct debt_column *c = &d->columns.all[i];
        if (!(is_part == NULL ? c->is_part : is_part[i]) || row->amounts[i] <= 0) continue;
        if (!has_trait(d->sheet, c->column, omitted_trait)) sum += row->amounts[i];
    }
    return sum;
}

int64_t sheet_debt_sum(const struct sheet_debt *d, const struct debt_row *row, const bool *is_part)
{
    return sum_without(d, row, is_part, 0);
}

bool sheet_debt_adds_up(const struct sheet_debt *d, const struct debt_row *row, const bool *is_part)
{
    if (llabs(sheet_debt_sum(d, row, is_part) - row->total) <= TOLERANCE_FEN) return true;
    return d->may_omit_costs &&
           llabs(sum_without(d, row, is_part, COLUMN_LEGAL_COST) - row->total) <= TOLERANCE_FEN;
}

/* Parts of interest outweigh unused amounts, and those outweigh the other parts. A row whose debt a
 * person has typed stays the one that is shown, whichever columns he chooses afterwards. */
static void show_if_fullest(struct sheet_debt *d, const struct debt_row *amounts,
                            const struct import_row *row)
{
    const size_t n = d->columns.n;
    size_t       weight = 1, interests = 0;
    bool         has_part = false;
    for (size_t i = 0; i < n; i++) {
        const struct debt_column *c = &d->columns.all[i];
        if (amounts->amounts[i] == DEBT_NO_AMOUNT) continue;
        has_part |= c->is_part;
        if (amounts->amounts[i] == 0) continue;
        interests += c->may_be_interest;
        weight += !c->may_be_interest ? 1 : c->is_part ? n * n : n;
    }
    if (!has_part) return;
    d->has_several_interests |= interests > 1;
    if (sheet_debt_question_find_typed(d->sheet, row) != NULL) weight += n * n * n;
    if (weight <= d->shown_weight) return;
    d->shown.line = amounts->line;
    d->shown_index = d->sheet->rows.n;
    d->shown_weight = weight;
    memcpy(d->shown.amounts, amounts->amounts, n * sizeof *amounts->amounts);
}

static enum gz_err count_row(const struct sheet_debt *d, const struct debt_row *row,
                             struct debt_rows *rows)
{
    struct memory_pool *pool = d->sheet->pool;
    const size_t        size = d->columns.n * sizeof *row->amounts;
    if (rows->count++ >= KEPT_ROWS) return GZ_OK;
    const struct debt_row kept = {row->line, pool_alloc(pool, size), row->total};
    if (kept.amounts == NULL) return GZ_MEMORY;
    memcpy(kept.amounts, row->amounts, size);
    POOL_APPEND(pool, *rows, &kept);
    return pool_check_for_failed_allocation(pool);
}

enum gz_err sheet_debt_compare(struct sheet_debt *d, const struct debt_row *row)
{
    return count_row(d, row, sheet_debt_adds_up(d, row, NULL) ? &d->fitting : &d->differing);
}

static enum gz_err stop_row(struct import_sheet *s, const struct debt_row *amounts,
                            struct import_row *row)
{
    const struct sheet_debt   *d = s->layout->debt;
    DEFER(buf_fini) struct buf cause = {0};
    TRY(buf_add_str(&cause, "该行各项之和为 "));
    TRY(money_add_grouped(money_of_fen(sheet_debt_sum(d, amounts, NULL)), &cause));
    TRY(buf_add_str(&cause, " 元，本列为 "));
    TRY(money_add_grouped(money_of_fen(amounts->total), &cause));
    TRY(buf_add_str(&cause, " 元：请核对金额，或在“对应各列”中改选"));
    import_sheet_fault_in(s, row, IMPORT_WHOLE_ROW, d->total->column,
                          pool_copy_string(s->pool, buf_bytes(&cause)));
    return GZ_OK;
}

/* A gap refuses no row, and a row without its principal has no balance to check. */
static bool can_be_checked(const struct sheet_debt *d, const struct debt_row *amounts,
                           const struct import_row *row)
{
    if (d->total == NULL || amounts->amounts[d->total - d->columns.all] == DEBT_NO_AMOUNT)
        return false;
    return row->cells[find_principal_field(d->sheet->kind)].n > 0;
}

enum gz_err sheet_debt_check_row(struct import_sheet *s, const struct row *cells,
                                 struct import_row *row)
{
    struct sheet_debt *d = s->layout->debt;
    int64_t            fen[IMPORT_COLUMNS_MAX] = {0};
    struct debt_row    amounts = {row->line, fen, DEBT_NO_AMOUNT};
    if (d == NULL) return GZ_OK;
    for (size_t i = 0; i < d->columns.n; i++) {
        const struct debt_column *c = &d->columns.all[i];
        if (c->is_part && row->cells[c->column->use.field].is_wrong) return GZ_OK;
        fen[i] = DEBT_NO_AMOUNT;
        TRY(sheet_cells_read_amount(cells->cells[c->index].text, c->power, &fen[i]));
    }
    show_if_fullest(d, &amounts, row);
    if (!can_be_checked(d, &amounts, row)) return GZ_OK;
    const size_t differing_n = d->differing.count;
    amounts.total = fen[d->total - d->columns.all];
    TRY(sheet_debt_compare(d, &amounts));
    if (d->differing.count == differing_n) return GZ_OK;
    s->file->differs_from_total = true;
    return stop_row(s, &amounts, row);
}
