#include "app/litigation/import/sheet_rows.h"

#include <stdlib.h>

#include "app/litigation/import/sheet_cells.h"
#include "app/litigation/import/sheet_debt.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "base/words.h"
#include "intake/field_value.h"

/* A row of totals, and the sums of the rows above it. */
struct stated_total {
    struct import_row row;
    size_t            rows_above;
    struct money     *above;
};
struct sheet_reading {
    struct import_sheet *sheet;
    struct {
        struct stated_total *all;
        size_t               n;
    } totals;
    bool   has_lost_row; /* one that may have held amounts could not be read */
    size_t merges_begun;
    /* By the mapping's column: the merged cells that began last, and what they show. */
    struct {
        const struct worksheet_merge *range;
        struct bytes                  text;
    } merged[IMPORT_COLUMNS_MAX];
};

/* --- totals ----------------------------------------------------------------------------------- */

static bool is_totalled(const struct import_sheet *s, size_t field)
{
    return field < s->kind->columns_n && s->kind->columns[field].type == FIELD_MONEY &&
           (s->kind->columns[field].traits & COLUMN_LENIENT) == 0;
}

static void block_by_faults_since(struct import_file *f, size_t first)
{
    for (size_t i = first; i < f->faults.n; i++) f->is_blocked = f->faults.all[i].blocks = true;
}

/* A sum of columns is checked only if each of them has its total. */
static bool states_whole_total(const struct import_sheet *s, const struct row *row, size_t field)
{
    const struct mapping *m = &s->layout->text.mapping;
    for (size_t i = 0; i < m->columns_n; i++)
        if (m->columns[i].field == field &&
            strpbrk(pool_copy_string(s->pool, row->cells[i].text), "0123456789") == NULL)
            return false;
    return true;
}

static enum gz_err read_total(struct sheet_reading *t, struct row_reading *r, const struct row *row)
{
    struct import_sheet  *s = t->sheet;
    const struct mapping *m = &s->layout->text.mapping;
    const size_t          size = s->kind->columns_n * sizeof(struct money);
    const size_t          faults = s->file->faults.n;
    struct stated_total   total = {.rows_above = s->rows.n, .above = pool_alloc(s->pool, size)};
    if (total.above == NULL) return GZ_MEMORY;
    memcpy(total.above, s->layout->reading.sums, size);
    for (size_t i = 0; i < m->columns_n; i++)
        if (is_totalled(s, m->columns[i].field) && states_whole_total(s, row, m->columns[i].field))
            TRY(sheet_cells_read(r, i, m->columns[i].field, row->cells[i].text));
    memcpy(s->layout->reading.sums, total.above, size);
    block_by_faults_since(s->file, faults);
    total.row = r->row;
    POOL_APPEND(s->pool, t->totals, &total);
    return GZ_OK;
}

/* A spreadsheet adds unrounded values, and each row is up to half a fen off its own. */
static bool is_sum_of_rows(int64_t stated, int64_t sum, size_t rows)
{
    return rows > 0 && (uint64_t)llabs(stated - sum) <= rows / 2;
}

/* A total or subtotal covers the rows between it and another total, or either end of the sheet. */
static void check_total(struct sheet_reading *t, struct stated_total *total, size_t field)
{
    struct import_sheet *s = t->sheet;
    const struct money   all = s->layout->reading.sums[field];
    struct money         stated;
    char                 text[MONEY_TEXT_SIZE];
    if (money_decode(bytes_str(import_row_text(&total->row, field)), &stated) != GZ_OK) return;
    const int64_t above = money_fen(total->above[field]);
    const int64_t fen =
        total->row.cells[field].is_negative ? -money_fen(stated) : money_fen(stated);
    if (is_sum_of_rows(fen, above, total->rows_above) ||
        is_sum_of_rows(fen, money_fen(all) - above, s->rows.n - total->rows_above))
        return;
    POOL_EACH(other, t->totals)
        if (is_sum_of_rows(llabs(fen), llabs(above - money_fen(other->above[field])),
                           (size_t)llabs((int64_t)other->rows_above - (int64_t)total->rows_above)))
            return;
    import_sheet_fault(s, &total->row, field, "与各行之和不符，全表各行共 %s%s 元：%s",
                       money_fen(all) < 0 ? "-" : "",
                       money_encode(money_of_fen(llabs(money_fen(all))), text),
                       s->layout->hidden_rows == 0
                           ? "请核对有无漏行、舍入或单位错误"
                           : "表中有隐藏或筛选掉的行，合计可能只含可见的行。隐藏的行也会导入："
                             "请取消筛选和隐藏，删去无须导入的行");
}

static bool has_wrong_cell(const struct import_sheet *s, size_t field)
{
    POOL_EACH(row, s->rows)
        if (row->cells[field].is_wrong) return true;
    return false;
}

/* A wrong total may mean a lost row or a wrong unit anywhere, so it holds back every row. */
static void check_totals(struct sheet_reading *t)
{
    struct import_sheet *s = t->sheet;
    const size_t         faults = s->file->faults.n;
    if (t->has_lost_row || s->rows.n == 0) return;
    for (size_t field = 0; field < s->kind->columns_n; field++) {
        if (!is_totalled(s, field) || has_wrong_cell(s, field)) continue;
        POOL_EACH(total, t->totals) check_total(t, total, field);
    }
    block_by_faults_since(s->file, faults);
}

/* --- merged cells ----------------------------------------------------------------------------- */

static int compare_merges(const void *one, const void *other)
{
    const struct worksheet_merge *a = one, *b = other;
    return (a->first_line > b->first_line) - (a->first_line < b->first_line);
}

/* Returns whether cells that are merged across columns begin in this row. */
static bool begin_merges(struct sheet_reading *t, const struct row *row)
{
    const struct sheet_layout    *l = t->sheet->layout;
    const struct worksheet_merge *all = (const void *)l->merges.p;
    bool                          is_wide = false;
    for (; t->merges_begun < l->merges.n / sizeof *all; t->merges_begun++) {
        const struct worksheet_merge *range = &all[t->merges_begun];
        if (range->first_line > row->line) break;
        if (range->first_line < row->line) continue;
        is_wide |= range->last_cell > range->first_cell;
        for (size_t i = 0; range->last_line > row->line && i < l->text.mapping.columns_n; i++) {
            if (l->of_mapping[i]->cell != range->first_cell || !row->has_cells) continue;
            t->merged[i].range = range;
            t->merged[i].text = bytes_str(pool_copy_string(t->sheet->pool, row->cells[i].text));
        }
    }
    return is_wide;
}

/* Whether the rows of the range are one loan's, because its numbers are merged over the same rows.
 * In a plan or a list of repayments, each row is another sum. */
static bool is_range_of_one_debt(const struct sheet_reading *t, const struct worksheet_merge *range)
{
    const struct import_sheet *s = t->sheet;
    bool                       has_number = false, has_debt = false;
    for (size_t i = 0; i < s->layout->text.mapping.columns_n; i++) {
        const struct worksheet_merge *own = t->merged[i].range;
        const size_t                  field = s->layout->of_mapping[i]->use.field;
        if (field >= KEPT_AS_TEXT) continue;
        const char *key = s->kind->columns[field].key;
        has_debt |= (s->kind->columns[field].traits & COLUMN_DEBT_PART) != 0;
        if (strcmp(key, "contract_no") != 0 && strcmp(key, "note_no") != 0) continue;
        if (own == NULL || own->first_line != range->first_line ||
            own->last_line != range->last_line)
            return false;
        has_number = true;
    }
    return has_number && has_debt;
}

/* People see a merged cell's value in each of its rows. An amount counts once, in the first row, if
 * the rows are one loan's. Otherwise nobody can tell whose it is. */
static void spread_merged_cells(struct sheet_reading *t, struct row_reading *r, struct row *row)
{
    struct import_sheet *s = t->sheet;
    for (size_t i = 0; s->layout->merges.n > 0 && i < s->layout->text.mapping.columns_n; i++) {
        const struct file_column *c = s->layout->of_mapping[i];
        if (t->merged[i].text.n == 0 || t->merged[i].range->last_line < row->line) continue;
        if (c->use.field >= KEPT_AS_TEXT || s->kind->columns[c->use.field].type != FIELD_MONEY)
            row->cells[i].text = t->merged[i].text;
        else if (!is_range_of_one_debt(t, t->merged[i].range))
            import_sheet_fault_in(s, &r->row, c->use.field, c,
                                  "金额跨行合并：请取消合并，逐行填写");
        else if (t->merged[i].range->first_line < row->line) {
            row->cells[i].text.n = 0;
            r->row.shares_amounts = true;
        }
    }
}

/* --- rows ------------------------------------------------------------------------------------- */

static bool is_example(const struct import_sheet *s, struct bytes first)
{
    for (size_t i = 0; bytes_starts(first, BYTES_LIT(SHEET_EXAMPLE)) && i < s->kind->columns_n; i++)
        if (s->kind->columns[i].example != NULL &&
            bytes_eq(first, bytes_str(s->kind->columns[i].example)))
            return true;
    return false;
}

/* A sparse row can look like a line for signatures, but it has a number and no colon. */
static bool is_beside_table(const struct import_sheet *s, const struct row *row)
{
    const enum cell_defect what = row->defects_n == 0 ? CELL_NONE : row->defects[0].what;
    const struct bytes     first = row->event.text;
    if (what == CELL_SIGNATURE)
        return strpbrk(pool_copy_string(s->pool, first), "0123456789") == NULL ||
               words_any_in(first, WORDS(":", "："));
    return what == CELL_TOTAL || what == CELL_HEADER_AGAIN || is_example(s, first);
}

/* Kept as text, the total would stand beside a debt that has moved on. */
static bool is_checked_total(const struct import_sheet *s, const struct file_column *c)
{
    const struct sheet_debt *debt = s->layout->debt;
    return debt != NULL && debt->total != NULL && debt->total->column == c;
}

static enum gz_err read_cells(struct row_reading *r, const struct row *row)
{
    struct import_sheet  *s = r->sheet;
    const struct mapping *m = &s->layout->text.mapping;
    for (size_t i = 0; i < m->columns_n; i++) {
        const struct file_column *c = s->layout->of_mapping[i];
        const struct bytes        text = row->cells[i].text;
        if (c->use.field < KEPT_AS_TEXT) TRY(sheet_cells_read(r, i, c->use.field, text));
        POOL_EACH(answer, s->layout->answers)
            if (answer->column == c) TRY(sheet_cells_read(r, i, answer->field, text));
        if (c->use.field != KEPT_AS_TEXT || field_is_blank_text(text)) continue;
        if (is_checked_total(s, c)) continue;
        const struct import_text kept = {c->label, sheet_layout_copy_text(s->pool, text)};
        if (kept.text[0] != 0) POOL_APPEND(s->pool, r->row.texts, &kept);
    }
    for (size_t i = 0; i < m->constants_n; i++)
        TRY(sheet_cells_read_constant(r, m->constants[i].field, m->constants[i].text));
    POOL_EACH(answer, s->layout->answers)
        if (answer->column == NULL) r->row.cells[answer->field] = answer->value;
    for (size_t i = 0; i < s->kind->columns_n; i++) {
        const unsigned traits = s->kind->columns[i].traits;
        if ((traits & COLUMN_OR_NEXT) != 0 && r->row.cells[i + 1].n > 0) continue;
        if ((traits & COLUMN_REQUIRED) != 0 && r->row.cells[i].n == 0)
            import_sheet_fault(s, &r->row, i, "未填写：请补填");
    }
    return GZ_OK;
}

/* The rows of a second table would come back below the first one's headings and unit. */
static bool is_in_second_table(enum cell_defect what)
{
    return what == CELL_HEADER_CHANGED || what == CELL_UNIT_CHANGED;
}

/* A row with one cell beside merged ones is no remark, so nobody may be told to delete it. */
static const char *describe_defect(const struct sheet_reading *t, const struct row *row,
                                   enum cell_defect what)
{
    for (size_t i = 0; what == CELL_LONE && i < t->sheet->layout->text.mapping.columns_n; i++)
        if (t->merged[i].range != NULL && t->merged[i].range->last_line >= row->line)
            return "本行除合并的单元格外只有一格有内容：请取消合并，在本行补填编号";
    return cell_defect_hint(what);
}

static enum gz_err read_row(struct sheet_reading *t, struct row_reading *r, struct row *row)
{
    struct import_sheet *s = t->sheet;
    const bool           is_footnote =
        begin_merges(t, row) && row->defects_n > 0 && row->defects[0].what == CELL_LONE;
    r->row.cells = pool_alloc(s->pool, s->kind->columns_n * sizeof *r->row.cells);
    if (r->row.cells == NULL) return GZ_MEMORY;
    if (row->defects_n > 0 && row->defects[0].what == CELL_TOTAL) TRY(read_total(t, r, row));
    if (is_footnote || is_beside_table(s, row)) {
        POOL_APPEND(s->pool, s->passed_lines, &row->line);
        return GZ_OK;
    }
    for (size_t i = 0; i < row->defects_n; i++) {
        const size_t faults = s->file->faults.n;
        import_sheet_fault(s, &r->row, IMPORT_WHOLE_ROW, "%s",
                           describe_defect(t, row, row->defects[i].what));
        if (is_in_second_table(row->defects[i].what)) block_by_faults_since(s->file, faults);
        t->has_lost_row |= row->defects[i].what != CELL_LONE;
    }
    if (!row->has_cells) {
        POOL_APPEND(s->pool, s->unreadable, &r->row);
        return GZ_OK;
    }
    spread_merged_cells(t, r, row);
    TRY(read_cells(r, row));
    TRY(sheet_debt_check_row(s, row, &r->row));
    POOL_APPEND(s->pool, s->rows, &r->row);
    s->layout->reading.rows++;
    return GZ_OK;
}

/* --- limits ----------------------------------------------------------------------------------- */

static size_t rows_left_of_kind(const struct import_sheet *s)
{
    size_t left = s->kind->rows_max == 0 ? IMPORT_ROWS_MAX : s->kind->rows_max;
    POOL_EACH(other, s->file->sheets)
        if (other->kind == s->kind && other != s) left -= other->rows.n;
    return left;
}

size_t sheet_rows_left(const struct import_sheet *s)
{
    const struct file_reading *reading = s->file->reading;
    const size_t               of_kind = rows_left_of_kind(s);
    const size_t               of_file = IMPORT_ROWS_MAX - reading->rows;
    const size_t               columns = s->layout->columns.n > 0 ? s->layout->columns.n : 1;
    const size_t               by_cells = (IMPORT_CELLS_MAX - reading->cells) / columns;
    const size_t               by_rows = of_kind < of_file ? of_kind : of_file;
    return by_rows < by_cells ? by_rows : by_cells;
}

enum gz_err sheet_rows_refuse_too_many(const struct import_sheet *s, struct buf *why)
{
    if (s->kind->rows_max > 0 && sheet_rows_left(s) == rows_left_of_kind(s))
        return refusef(why, GZ_LIMIT, "%s超过 %zu,%03zu 行：请拆分后分别导入", s->kind->label,
                       s->kind->rows_max / 1000, s->kind->rows_max % 1000);
    if (sheet_rows_left(s) == IMPORT_ROWS_MAX - s->file->reading->rows)
        return refusef(why, GZ_LIMIT, "各表合计超过 %d 万行：请拆分后分别导入",
                       IMPORT_ROWS_MAX / 10000);
    return refusef(why, GZ_LIMIT,
                   "各表合计超过 %d 万个单元格（行数乘以列数）：请删去不需要的列，或拆分后分别导入",
                   IMPORT_CELLS_MAX / 10000);
}

static enum gz_err open_rows(struct import_sheet *s, struct row_reader **out, struct buf *why)
{
    const struct batch_text *text = &s->layout->text;
    struct row_defect        defect = {0};
    struct batch_refusal     refusal = {0};
    enum gz_err              e = row_reader_open(&text->mapping, text->rows, out, &defect);
    if (e == GZ_MALFORMED) e = batch_refuse_header(&text->mapping, text->rows, &defect, &refusal);
    return import_sheet_refuse(s->pool, e, &refusal, why);
}

enum gz_err sheet_rows_read(struct import_sheet *s, struct buf *why)
{
    DEFER(row_reader_close) struct row_reader *reader = NULL;
    DEFER(wiped_buf_fini) struct buf           memory = {0};
    struct file_reading                       *reading = s->file->reading;
    struct sheet_reading                       t = {.sheet = s};
    const size_t                               left = sheet_rows_left(s);
    const unsigned                             serial = reading->serial;
    struct row                                 row;
    TRY(open_rows(s, &reader, why));
    TRY(buf_reserve(&memory, ROW_MEMORY));
    s->layout->is_read = true;
    if (s->layout->merges.n > 0)
        qsort(s->layout->merges.p, s->layout->merges.n / sizeof(struct worksheet_merge),
              sizeof(struct worksheet_merge), compare_merges);
    for (size_t n = 0; n <= left; n++) {
        struct row_reading r = {s, .arena = {.p = memory.p, .cap = ROW_MEMORY}};
        const enum gz_err  e = row_reader_next(reader, &r.arena, &row);
        if (e == GZ_MISSING) {
            reading->rows += n;
            reading->cells += n * s->layout->columns.n;
            check_totals(&t);
            return pool_check_for_failed_allocation(s->pool);
        }
        TRY(e);
        r.row.line = row.line;
        reading->serial = r.row.serial = serial + row.line;
        TRY(read_row(&t, &r, &row));
    }
    return sheet_rows_refuse_too_many(s, why);
}
