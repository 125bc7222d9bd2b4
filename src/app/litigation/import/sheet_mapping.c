#include "app/litigation/import/sheet_mapping.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/import/case_column.h"
#include "app/litigation/import/sheet_assignment.h"
#include "app/litigation/import/sheet_debt.h"
#include "base/refusal.h"
#include "base/words.h"
#include "intake/cell_split.h"
#include "intake/charset.h"
#include "intake/column_value_validity_test.h"
#include "intake/field_value.h"
#include "intake/header_text.h"
#include "intake/table_head.h"
#include "intake/table_row.h"
#include "intake/typed_cell.h"

static const char *join_texts(struct memory_pool *pool, const char *const *texts)
{
    DEFER(buf_fini) struct buf joined = {0};
    pool->has_failed |= buf_add_texts(&joined, texts) != GZ_OK;
    return pool_copy_string(pool, buf_bytes(&joined));
}

/* --- headings and first rows ------------------------------------------------------------------ */

static void add_column(struct import_sheet *s, const struct table_head *head, size_t cell)
{
    struct sheet_layout *l = s->layout;
    struct file_column   c = {cell, .name = sheet_layout_copy_heading(s->pool, head->names[cell]),
                              .group = sheet_layout_copy_heading(s->pool, head->groups[cell]),
                              .use.field = LEFT_OUT, .resembles = UNDECIDED};
    if (field_is_blank_text(bytes_str(c.name))) return;
    const char *whole =
        c.group[0] == 0 ? c.name : join_texts(s->pool, WORDS(c.group, " / ", c.name));
    c.heading = whole;
    for (unsigned n = 2; sheet_layout_has_heading(l, c.heading) && !s->pool->has_failed; n++) {
        char number[16];
        (void)snprintf(number, sizeof number, "（%u）", n);
        c.heading = join_texts(s->pool, WORDS(whole, number));
    }
    c.label = c.heading;
    POOL_APPEND(s->pool, l->columns, &c);
}

/* The sample has the named columns only, and leaves out totals and signatures. */
static enum gz_err read_sample(struct import_sheet *s)
{
    DEFER(charset_close) struct charset_decoder *decoder = NULL;
    const struct sheet_layout                   *l = s->layout;
    const struct mapping                        *m = &l->text.mapping;
    struct sample                               *sample = l->sample;
    struct bytes                                 rest = l->text.rows, text, cells[BATCH_CELLS_MAX];
    unsigned                                     line = 1;
    TRY(charset_open(m->charset, &decoder));
    TRY(buf_reserve(&sample->memory, SAMPLED_ROWS * sizeof *sample->cells + ROW_MEMORY));
    sample->arena = (struct arena){.p = sample->memory.p, .cap = sample->memory.cap};
    sample->cells = arena_array(&sample->arena, SAMPLED_ROWS, sizeof *sample->cells);
    sample->columns_n = l->columns.n;
    batch_head_skip(m, &rest, &line);
    while (sample->rows_n < SAMPLED_ROWS && cell_take_row(m, ROW_SIZE_MAX, &rest, &text, &line)) {
        size_t n = 0, filled = 0;
        if (charset_decode(decoder, text, &sample->arena, &text) != GZ_OK ||
            cell_split(m, text, &sample->arena, cells, COUNT_OF(cells), &n) != GZ_OK)
            continue;
        n = n < COUNT_OF(cells) ? n : COUNT_OF(cells);
        for (size_t i = 0; i < n; i++) filled += !field_is_blank_text(cells[i]);
        if (filled == 0 || table_row_is(cells, n, l->columns.all[0].cell) == CELL_TOTAL) continue;
        for (size_t i = 0; i < l->columns.n; i++)
            if (l->columns.all[i].cell < n)
                sample->cells[sample->rows_n][i] = cells[l->columns.all[i].cell];
        sample->rows_n++;
    }
    return GZ_OK;
}

static enum gz_err parse_head(struct import_sheet *s, const struct table_head *found)
{
    struct batch_text *t = &s->layout->text;
    struct mapping    *m = &t->mapping;
    m->event_header = found->names[s->layout->columns.all[0].cell];
    const enum gz_err e = spreadsheet_header_parse(m, t->rows, &found->where, &t->head);
    m->event_header = (struct bytes){0};
    TRY(e);
    m->titles = t->head->above + t->head->rows;
    m->head = t->head;
    /* The lower heading may be only a unit, as in 本金 / 万元. */
    POOL_EACH(c, s->layout->columns)
        t->head->units[c->cell] =
            sheet_unit_join(t->head->units[c->cell], sheet_unit_parse(bytes_str(c->name)));
    return read_sample(s);
}

enum gz_err sheet_layout_read_head(struct import_sheet *s, struct buf *why)
{
    DEFER(table_head_fini) struct table_head found = {0};
    struct sheet_layout                     *l = s->layout;
    struct mapping                          *m = &l->text.mapping;
    const struct known_headings known = {sheet_assignment_knows, s->file->reading->source.kinds};
    l->sample = pool_alloc(s->pool, sizeof *l->sample);
    TRY(table_head_find(m, l->text.rows, known, &found));
    m->format = found.where.format;
    m->delimiter = found.where.delimiter;
    l->text.rows = row_cut_end(m, l->text.rows);
    for (size_t cell = 0; cell < found.columns_n; cell++) add_column(s, &found, cell);
    TRY(pool_check_for_failed_allocation(s->pool));
    const enum gz_err e = l->columns.n > IMPORT_COLUMNS_MAX ? GZ_MALFORMED
                          : l->columns.n > 0                ? parse_head(s, &found)
                                                            : GZ_OK;
    if (e != GZ_MALFORMED) return e;
    return refusef(why, GZ_LIMIT, "表格超过 %d 列：请删去无须导入的列", IMPORT_COLUMNS_MAX);
}

/* --- units ------------------------------------------------------------------------------------ */

static enum field_type type_of_column(const struct import_sheet *s, const struct file_column *c)
{
    return c->use.field < KEPT_AS_TEXT ? s->kind->columns[c->use.field].type : FIELD_TEXT;
}

/* What the sheet states for its columns, as the reader of batch files finds it. */
struct stated_units {
    struct saved_head     head;
    struct mapping_column columns[IMPORT_COLUMNS_MAX];
};

/* The reader of batch files takes a unit in a heading that it passes over for the table's. Here
 * such a column is just another amount, as 评估金额（万元） is, unless it says 单位. */
static void leave_units_to_their_columns(struct saved_head *head)
{
    struct batch_header *at = &head->header;
    size_t               kept = 0;
    for (size_t i = 0; i < at->passed_n; i++) {
        const size_t cell = at->passed[i];
        if (head->units[cell].says == UNIT_UNSAID || words_any_in(head->names[cell], WORDS("单位")))
            at->passed[kept++] = cell;
    }
    at->passed_n = kept;
}

static enum gz_err find_stated_units(struct import_sheet *s, struct stated_units *out)
{
    struct sheet_layout *l = s->layout;
    struct mapping       m = l->text.mapping;
    struct batch_refusal doubt = {0};
    out->head = *l->text.head;
    leave_units_to_their_columns(&out->head);
    for (size_t i = 0; i < m.columns_n; i++) {
        out->columns[i] = m.columns[i];
        out->columns[i].conversion.power = 0;
    }
    m.columns = out->columns;
    const enum gz_err e = spreadsheet_header_apply_currency_units(
        &m, l->text.rows, bytes_str(l->text.sheet.name), &out->head, out->columns, &doubt);
    if (e != GZ_MALFORMED) return e;
    if (l->unit_doubt == NULL)
        l->unit_doubt = sheet_layout_copy_text(s->pool, bytes_str(doubt.hint));
    return GZ_OK;
}

static enum gz_err guess_unit_of_rate(const struct import_sheet *s, struct file_column *c)
{
    const struct sheet_layout      *l = s->layout;
    const struct bytes              heading = bytes_str(c->heading);
    const bool                      is_percent = words_any_in(heading, WORDS("%", "％"));
    struct column_value_test_result fit;
    c->stated = IN_PERCENT;
    if (words_any_in(heading, WORDS("月利率", "月息", "‰"))) {
        c->stated = is_percent ? IN_PERCENT_MONTH : IN_PERMILLE_MONTH;
        return GZ_OK;
    }
    TRY(column_test_values_against_field(
        l->sample, (size_t)(c - l->columns.all), &l->mapped.fields[c->use.field],
        (struct column_value_test_options){s->file->reading->source.now, .is_spreadsheet = true},
        &fit));
    if (fit.ambiguity == FIT_FRACTION && !is_percent) c->stated = IN_FRACTION;
    return GZ_OK;
}

/* An earlier choice of unit holds only while the file states what it stated then. */
static bool has_valid_unit_choice(const struct import_sheet *s, const struct file_column *c)
{
    const struct column_choice *choice = c->use.choice;
    if (choice == NULL) return false;
    if (c->use.origin == BY_MEMORY && choice->stated != c->stated) return false;
    if (choice->unit == IN_NONE) return true;
    if (choice->unit == IN_STATED) return c->stated == IN_STATED;
    return (choice->unit >= IN_PERCENT) == (type_of_column(s, c) == FIELD_RATE);
}

static enum gz_err settle_unit(struct import_sheet *s, struct file_column *c,
                               struct sheet_unit of_table, struct conversion *conversion)
{
    const struct sheet_unit own = s->layout->text.head->units[c->cell];
    const struct sheet_unit stated = own.says == UNIT_UNSAID ? of_table : own;
    if (type_of_column(s, c) == FIELD_RATE) TRY(guess_unit_of_rate(s, c));
    else if (stated.says == UNIT_YUAN) c->stated = sheet_layout_unit_of_power(stated.power);
    c->unit = c->stated == IN_NONE ? IN_YUAN : c->stated;
    if (has_valid_unit_choice(s, c) && c->use.choice->unit != IN_NONE)
        c->unit = c->use.choice->unit;
    if (c->unit == IN_STATED) c->power = stated.power;
    if (c->unit == IN_WAN || c->unit == IN_FEN)
        c->power = c->unit == IN_WAN ? WAN_POWER : FEN_POWER;
    conversion->power = c->power;
    conversion->rate = c->unit == IN_FRACTION ? RATE_FRACTION : RATE_PERCENT;
    return GZ_OK;
}

static const char *label_with_unit(struct import_sheet *s, const char *heading, int power)
{
    const char *unit = sheet_unit_name((struct sheet_unit){UNIT_YUAN, power});
    return power == 0 ? heading : join_texts(s->pool, WORDS(heading, "（", unit, "）"));
}

static bool has_only_numbers(const struct sheet_layout *l, const struct file_column *c)
{
    enum { AMOUNT_SIZE = 12 };
    for (size_t i = 0; i < l->sample->rows_n; i++) {
        const struct bytes cell = l->sample->cells[i][c - l->columns.all];
        size_t             points = 0;
        for (size_t k = 0; k < cell.n; k++) {
            points += cell.p[k] == '.';
            if (strchr("0123456789., ", cell.p[k]) == NULL) return false;
        }
        if (points > 1 || cell.n > AMOUNT_SIZE) return false;
    }
    return true;
}

/* A kept number loses the table's title, which may have given its unit. */
static void label_column(struct import_sheet *s, struct file_column *c, struct sheet_unit of_table)
{
    const struct sheet_layout *l = s->layout;
    const bool                 has_own_unit = l->text.head->units[c->cell].says != UNIT_UNSAID;
    if (c->use.field < KEPT_AS_TEXT)
        c->label = label_with_unit(s, s->kind->columns[c->use.field].heading, c->power);
    else if (of_table.power != 0 && !has_own_unit && has_only_numbers(l, c))
        c->label =
            join_texts(s->pool, WORDS(c->heading, "（原表单位：", sheet_unit_name(of_table), "）"));
}

static bool shares_template_heading(const struct sheet_layout *l, const struct file_column *c)
{
    POOL_EACH(other, l->columns)
        if (other != c && other->use.template_field == c->use.template_field) return true;
    return false;
}

/* Only the template's own heading, with at most its own unit, is no guess. */
static bool is_as_in_template(const struct import_sheet *s, const struct file_column *c)
{
    const struct sheet_unit own = s->layout->text.head->units[c->cell];
    if (c->use.template_field != c->use.field || strcmp(c->heading, c->name) != 0) return false;
    if (c->use.origin == BY_GUESS || shares_template_heading(s->layout, c)) return false;
    if (type_of_column(s, c) == FIELD_RATE) return c->unit == IN_PERCENT;
    if (own.says == UNIT_UNSAID) return c->unit == IN_YUAN && c->stated <= IN_YUAN;
    return c->unit == c->stated;
}

/* Nothing in the file would show that its author has since gone back to the usual unit. */
static bool has_unit_from_memory_alone(const struct import_sheet *s, const struct file_column *c)
{
    if (c->use.origin != BY_MEMORY) return false;
    if (type_of_column(s, c) == FIELD_RATE) return c->unit != c->stated;
    return c->stated == IN_NONE && c->unit != IN_YUAN;
}

static bool has_doubtful_unit(const struct import_sheet *s, const struct file_column *c)
{
    return s->layout->unit_doubt != NULL && type_of_column(s, c) == FIELD_MONEY;
}

static bool is_confirmed_by_person(const struct import_sheet *s, const struct file_column *c)
{
    if (s->file->reading->source.choices->is_all_confirmed) return true;
    if (!has_valid_unit_choice(s, c) || !c->use.is_confirmed) return false;
    if (has_doubtful_unit(s, c)) return c->use.origin == BY_CHOICE;
    return !has_unit_from_memory_alone(s, c);
}

/* The sum of a debt is confirmed even under the template's headings, which say nothing of 万元. */
static bool is_beyond_doubt(const struct import_sheet *s, const struct file_column *c)
{
    if (sheet_debt_is_part(s, c)) return false;
    if (has_unit_from_memory_alone(s, c) || has_doubtful_unit(s, c)) return false;
    return is_as_in_template(s, c);
}

bool sheet_layout_has_unclear_role(const struct import_sheet *s, const struct file_column *c)
{
    return s->kind == &case_sheet_kind && c->use.field == COL_GUARANTORS &&
           strstr(c->heading, UNCLEAR_ROLE) != NULL;
}

/* A stored upload has no remembered choices, and must read as its submitter saw it. */
static bool is_role_confirmed(const struct import_sheet *s, const struct file_column *c)
{
    const struct sheet_source *source = &s->file->reading->source;
    return c->use.is_confirmed || source->choices->is_all_confirmed || source->remembered == NULL;
}

enum gz_err sheet_layout_check_units(struct import_sheet *s)
{
    struct sheet_layout *l = s->layout;
    struct stated_units  stated;
    TRY(find_stated_units(s, &stated));
    POOL_EACH(c, l->columns)
        if (c->power != 0 && l->text.sheet.has_scaled_format && l->unit_doubt == NULL)
            l->unit_doubt = "金额的单位不是元，但部分单元格仅按该单位显示，实际数值为元："
                            "请将这些单元格的格式改为常规，使金额与写明的单位一致";
    POOL_EACH(c, l->columns) {
        if (sheet_layout_has_unclear_role(s, c)) c->needs_confirmation = !is_role_confirmed(s, c);
        if (c->unit == IN_NONE) continue;
        c->is_confirmed_by_person = is_confirmed_by_person(s, c);
        c->needs_confirmation = !c->is_confirmed_by_person && !is_beyond_doubt(s, c);
    }
    return GZ_OK;
}

/* --- the mapping ------------------------------------------------------------------------------ */

static void map_column(struct import_sheet *s, struct file_column *c)
{
    struct sheet_layout   *l = s->layout;
    const size_t           i = l->text.mapping.columns_n++;
    struct mapping_column *to = &l->text.columns[i];
    const struct bytes     written = l->text.head->names[c->cell];
    *to = (struct mapping_column){written, MAPPING_NO_FIELD, .is_optional = true};
    l->of_mapping[i] = c;
    l->text.head->header.cell[i] = c->cell;
    if (c->use.field >= KEPT_AS_TEXT) return;
    to->field = c->use.field;
    to->header = c->use.template_field == c->use.field && c->group[0] == 0
                     ? l->mapped.fields[to->field].name
                     : header_text_read(bytes_str(c->name)).name;
    typed_cell_enable_lenient_parsing(&l->mapped.fields[to->field], &to->conversion);
}

static void place_columns(struct import_sheet *s)
{
    struct sheet_layout *l = s->layout;
    struct batch_header *at = &l->text.head->header;
    bool                 is_named[BATCH_CELLS_MAX] = {0};
    *at = (struct batch_header){.cells_n = at->cells_n};
    l->text.mapping.columns_n = 0;
    for (size_t i = 0; i < s->kind->columns_n; i++)
        POOL_EACH(c, l->columns)
            if (c->use.field == i) map_column(s, c);
    POOL_EACH(c, l->columns) {
        is_named[c->cell] = true;
        if (c->use.field == KEPT_AS_TEXT) map_column(s, c);
        if (c->use.field >= KEPT_AS_TEXT) at->passed[at->passed_n++] = c->cell;
    }
    for (size_t cell = 0; cell < at->cells_n; cell++)
        if (!is_named[cell]) at->blank[at->blank_n++] = cell;
    at->event = at->cell[0];
    l->text.mapping.event_header = l->text.columns[0].header;
    l->text.mapping.key.parts_n = 1;
}

enum gz_err sheet_layout_map(struct import_sheet *s)
{
    struct sheet_layout *l = s->layout;
    struct mapping      *m = &l->text.mapping;
    struct stated_units  stated;
    l->mapped = sheet_layout_fields(s->pool, s->kind, NAMED_BY_HEADING);
    if (l->text.columns == NULL) l->text.columns = calloc(l->columns.n, sizeof *l->text.columns);
    if (l->text.columns == NULL || l->mapped.fields == NULL || s->pool->has_failed)
        return GZ_MEMORY;
    m->kind = &l->mapped;
    m->columns = l->text.columns;
    place_columns(s);
    l->unit_doubt = NULL;
    TRY(find_stated_units(s, &stated));
    l->table_power = stated.head.unit.power;
    for (size_t i = 0; i < m->columns_n; i++) {
        struct file_column   *c = l->of_mapping[i];
        const enum field_type type = type_of_column(s, c);
        if (type == FIELD_MONEY || type == FIELD_RATE)
            TRY(settle_unit(s, c, stated.head.unit, &l->text.columns[i].conversion));
        label_column(s, c, stated.head.unit);
    }
    return pool_check_for_failed_allocation(s->pool);
}

/* --- a mapping file ----------------------------------------------------------------------------
 */

static struct file_column name_mapped_column(struct import_sheet *s, size_t cell,
                                             struct bytes header)
{
    const char *heading = sheet_layout_copy_heading(s->pool, header);
    return (struct file_column){
        cell, heading, heading, "", heading, .use.field = LEFT_OUT, .resembles = UNDECIDED};
}

/* A mapping passes over the sheet's own total, but the rows must add up to it all the same. */
static enum gz_err add_total_to_mapping(struct import_sheet *s)
{
    struct sheet_layout *l = s->layout;
    struct batch_header *at = &l->text.head->header;
    const size_t         n = l->columns.n;
    for (size_t i = 0; i < at->passed_n && n < IMPORT_COLUMNS_MAX; i++) {
        const struct bytes       header = l->text.head->names[at->passed[i]];
        const struct file_column c = name_mapped_column(s, at->passed[i], header);
        if (!sheet_debt_is_total(s, &c)) continue;
        struct mapping_column *columns = realloc(l->text.columns, (n + 1) * sizeof *columns);
        if (columns == NULL) return GZ_MEMORY;
        columns[n] = (struct mapping_column){header, MAPPING_NO_FIELD, .is_optional = true};
        l->text.mapping.columns = l->text.columns = columns;
        l->text.mapping.columns_n = l->columns.n = n + 1;
        l->columns.all[n] = c;
        l->of_mapping[n] = &l->columns.all[n];
        at->cell[n] = c.cell;
        break;
    }
    return GZ_OK;
}

/* Whoever wrote the mapping has stated each column's use and unit, so they count as confirmed. */
enum gz_err sheet_layout_follow_mapping(struct import_sheet *s)
{
    struct sheet_layout  *l = s->layout;
    const struct mapping *m = &l->text.mapping;
    l->columns.all = pool_alloc(s->pool, (m->columns_n + 1) * sizeof *l->columns.all);
    if (l->columns.all == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < m->columns_n; i++) {
        const struct mapping_column *from = &m->columns[i];
        struct file_column          *c = l->of_mapping[i] = &l->columns.all[l->columns.n++];
        *c = name_mapped_column(s, m->head == NULL ? BATCH_NO_CELL : m->head->header.cell[i],
                                from->header);
        if (from->field == MAPPING_NO_FIELD) continue;
        c->use.field = from->field;
        c->power = from->conversion.fen ? FEN_POWER : from->conversion.power;
        c->label = label_with_unit(s, s->kind->columns[from->field].heading, c->power);
        c->is_confirmed_by_person = true;
        l->of_field[from->field] = c;
    }
    if (m->head == NULL) return GZ_OK;
    l->table_power = m->head->unit.power;
    return add_total_to_mapping(s);
}
