/* The import of cases (import_kind.h). An item is one row. */
#include "app/litigation/import/case_import_check.h"
#include "app/litigation/import/import_kind.h"
#include "app/litigation/import/imported_records.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum { CASES_PER_COMMIT = 10 };

static enum gz_err open_cases(void *state, struct import_source *source, size_t *items_n)
{
    struct case_import_check *x = state;
    *x = (struct case_import_check){source->l, source->permit, .now = source->now};
    for (struct import_sheet *s = source->sheets; s < source->sheets + source->sheets_n; s++) {
        if (s->kind != NULL && x->sheet == NULL) x->sheet = s;
        else
            POOL_EACH(row, s->rows)
                import_sheet_fault(s, row, IMPORT_WHOLE_ROW, "每次只导入一张案件表：请另行上传");
    }
    *items_n = x->sheet->rows.n;
    return case_import_check_open(x);
}

static void close_cases(void *state)
{
    case_import_check_fini(state);
}

/* Says what follows from the cells that a right row leaves empty. */
static json_t *gaps_of_case(const struct imported_case *c)
{
#define LACKS(column) (import_row_text(c->row, column)[0] == 0)
    json_t *gaps = json_array();
    if (!LACKS(COL_PRINCIPAL) && LACKS(COL_INTEREST))
        json_array_append_new(gaps, json_string("利息未填：基准日之前的利息按 0 计算。"));
    if (!c->is_decided) return gaps;
    if (LACKS(COL_PAY_BY))
        json_array_append_new(gaps, json_string("履行期限届满日不详：期限按最早可能的日期提醒，"
                                                "加倍利息从能确定逾期之日起算。"));
    if (!LACKS(COL_PRINCIPAL) && LACKS(COL_DELAY_INTEREST) &&
        strcmp(import_row_text(c->row, COL_DELAY), "不计") != 0)
        json_array_append_new(gaps, json_string("加倍利息未填：基准日及此前的部分不计入欠款，"
                                                "执行申请书将声明保留。没有的请填 0。"));
    return gaps;
}

/* Returns a sentence about each cell that was set aside, or NULL if none was. */
static json_t *describe_cells_set_aside(const struct imported_case *c)
{
    json_t *list = NULL;
    for (size_t i = 0; c->existing == NULL && i < CASE_COLUMNS; i++) {
        const struct import_cell *cell = &c->row->cells[i];
        if (cell->set_aside == NULL) continue;
        if (list == NULL) list = json_array();
        json_array_append_new(list, json_sprintf("%s“%s”%s，仅存为备注：请导入后在“备注”页签中登记",
                                                 import_sheet_label(c->sheet, i), cell->written,
                                                 cell->set_aside));
    }
    return list;
}

static json_t *previewed_case(const struct imported_case *c, json_t *same_number)
{
    json_t *names = json_array(), *unread = describe_cells_set_aside(c);
    POOL_EACH(p, c->parties) json_array_append_new(names, json_string(p->name));
#define CELL(name, column) PUT(name, import_row_text(c->row, column))
#define CELL_IF_ANY(name, column)                                                                  \
    PUT_IF(c->row->cells[column].n > 0, name, import_row_text(c->row, column))
    return JSON_OBJECT_OF(
        PUT("line", c->row->line), CELL("contract_no", COL_CONTRACT), PUT("parties", names),
        PUT("case_number", c->number), PUT("enforcement_number", c->enforcement_number),
        CELL("officer", COL_OFFICER), CELL("effective_on", COL_EFFECTIVE),
        CELL("balance_on", COL_BALANCE_DAY), CELL("principal", COL_PRINCIPAL),
        CELL("rate", COL_RATE), CELL("compound_rate", COL_COMPOUND_RATE),
        CELL_IF_ANY("claimed", COL_CLAIMED), CELL_IF_ANY("recovered_before", COL_RECOVERED),
        CELL_IF_ANY("written_off_on", COL_WRITTEN_OFF), CELL_IF_ANY("memo", COL_MEMO),
        PUT("gaps", gaps_of_case(c)), PUT("freezes", c->row->cells[COL_ASSETS].n),
        PUT_IF_ANY("existing", c->existing), PUT_IF_ANY("same_number", same_number),
        PUT_IF_ANY("unread", unread));
}

static enum gz_err check_case(void *state, size_t index, enum import_purpose purpose,
                              struct import_item *item)
{
    struct case_import_check *x = state;
    const struct import_place place = {x->sheet, &x->sheet->rows.all[index]};
    struct imported_case     *c = item->plan = pool_alloc(&item->pool, sizeof *c);
    json_t                   *same_number = NULL;
    (void)purpose;
    if (c == NULL) return GZ_MEMORY;
    POOL_APPEND(&item->pool, item->rows, &place);
    TRY(case_import_check_row(x, place.row, c));
    item->contract_no = import_row_text(place.row, COL_CONTRACT);
    item->borrower = import_row_text(place.row, COL_BORROWERS);
    item->lent_by = c->lent_by;
    item->verdict = c->existing == NULL ? IMPORT_NEW : IMPORT_EQUAL;
    if (place.row->is_wrong) return GZ_OK;
    TRY(case_import_check_number(x, c, &same_number));
    return json_assign_or_fail_if_null(&item->released, previewed_case(c, same_number));
}

static enum gz_err write_case(void *state, const struct import_item *item,
                              const struct import_writing *w)
{
    const struct imported_records records = {
        w->bank, w->db, w->now, w->import_id, w->author->name, w->reviewer->name, w->author->id};
    (void)state;
    return imported_records_add(&records, item->plan);
}

const struct import_kind case_import_kind = {
    "cases",
    "案件",
    (const struct sheet_kind *const[]){&case_sheet_kind, NULL},
    .state_size = sizeof(struct case_import_check),
    .items_per_commit = CASES_PER_COMMIT,
    .open = open_cases,
    .close = close_cases,
    .check = check_case,
    .write = write_case};
