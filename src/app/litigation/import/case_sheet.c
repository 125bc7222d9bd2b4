#include "app/litigation/import/case_sheet.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <wchar.h>

#include "app/form/input_form.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "base/words.h"
#include "host/json_object_builder.h"
#include "intake/cell_sign.h"
#include "intake/field_value.h"
#include "litigation/suit_field_schema.h"

enum { VALUES_MAX = 30, CONTRACT_MAX = 40, VALUE_MAX = 64 };
#define WHOLE L""
#define LINES L"\n\r;；"
#define NAMES LINES L"、,，"
#define WORD(text)                                                                                 \
    {                                                                                              \
        (const uint8_t *)(text), sizeof(text) - 1                                                  \
    }
#define FIELD(constant, header, kind, ...)                                                         \
    {WORD(header),                                                                                 \
     WORD(header),                                                                                 \
     FIELD_##kind,                                                                                 \
     .required = COL_##constant <= COL_COURT,                                                      \
     .max = COL_##constant == COL_CONTRACT ? CONTRACT_MAX : VALUE_MAX,                             \
     .not_before = -1,                                                                             \
     .earliest = {1990, 1, 1},                                                                     \
     .document = -1,                                                                               \
     .when_field = -1},
#define COLUMN(constant, header, ...)                                                              \
    {WORD(header), COL_##constant, .is_optional = COL_##constant > COL_NUMBERS},
#define HABIT(constant, header, kind, separators, example) {separators, example},

static const struct kind_field     fields[] = {CASE_COLUMN_TABLE(FIELD)};
static const struct mapping_column columns[] = {CASE_COLUMN_TABLE(COLUMN)};
static const struct {
    const wchar_t *separators;
    const char    *example;
} habits[] = {CASE_COLUMN_TABLE(HABIT)};
static const struct kind_file row_kind = {
    .kind = {WORD("case.import"), .fields_n = CASE_COLUMNS, .fields = fields}, .usable = true};
static const struct mapping template_mapping = {.kind = &row_kind.kind,
                                                .event_header = WORD("合同编号"),
                                                .key = {.parts_n = 1},
                                                .format = ROWS_CSV,
                                                .delimiter = WORD(","),
                                                .corrects_field = -1,
                                                .spreadsheet = true,
                                                .columns_n = CASE_COLUMNS,
                                                .columns = columns,
                                                .ignores_unknown = true};

const char *case_sheet_header(enum case_column column)
{
    return (const char *)fields[column].name.p;
}

enum gz_err case_sheet_write_template(struct buf *xlsx)
{
    DEFER(buf_fini) struct buf sheet = {0};
    TRY(workbook_begin_sheet(&sheet, CASE_COLUMNS));
    for (size_t i = 0; i < CASE_COLUMNS; i++)
        TRY(workbook_add_cell(&sheet, fields[i].name, WORKBOOK_HEADER));
    TRY(workbook_end_row(&sheet));
    for (size_t i = 0; i < CASE_COLUMNS; i++)
        TRY(workbook_add_cell(&sheet, bytes_str(habits[i].example), WORKBOOK_PLAIN));
    TRY(workbook_end_row(&sheet));
    return workbook_write_xlsx(&sheet, (struct workbook_write_options){.sheet_name = "案件台账"},
                               xlsx);
}

void case_sheet_fault(struct case_sheet *s, struct case_row *row, enum case_column column,
                      const char *format, ...)
{
    const struct mapping *m = &s->text.mapping;
    struct bytes          header = BYTES_LIT("");
    char                  letters[3] = "";
    row->is_wrong = true;
    if (column < CASE_COLUMNS) {
        if (row->cells[column].is_wrong) return;
        row->cells[column].is_wrong = true;
        header = fields[column].name;
    }
    for (size_t i = 0; i < m->columns_n && m->head != NULL; i++) {
        const size_t at = m->head->header.cell[i];
        if (m->columns[i].field != column || at == BATCH_NO_CELL) continue;
        header = m->columns[i].header;
        letters[0] = (char)('A' + at / 26 - 1);
        letters[at >= 26] = (char)('A' + at % 26);
    }
    va_list arguments;
    va_start(arguments, format);
    json_t *cause = json_vsprintf(format, arguments);
    va_end(arguments);
    json_t *cell = letters[0] == 0 ? json_sprintf("第 %u 行", row->line)
                                   : json_sprintf("%s%u", letters, row->line);
    s->pool.has_failed |=
        json_append(s->faults, JSON_OBJECT_OF(PUT("line", row->line), PUT("cell", cell),
                                              PUT("column", header), PUT("cause", cause))) != GZ_OK;
}

void case_sheet_set_aside(struct case_sheet *s, struct case_row *row, enum case_column column,
                          const char *cause)
{
    struct money amount, *sum = &s->reading.sums[column];
    if (money_decode(bytes_str(case_sheet_text(row, column)), &amount) == GZ_OK)
        *sum = money_of_fen(money_fen(*sum) - money_fen(amount));
    row->cells[column].n = 0;
    row->extras[column - COL_CLAIMED].cause = cause;
}

struct row_reading {
    struct case_sheet *sheet;
    struct time        now;
    struct arena       arena;
    struct case_row    row;
};

/* Lets an amount name its own unit, and treats 无 and dashes in a text as no value. */
static struct conversion conversion_of(const struct mapping_column *column, struct bytes *text)
{
    struct conversion c = column->conversion;
    const size_t      unit = bytes_ends(*text, BYTES_LIT("万元")) ? strlen("万元")
                             : bytes_ends(*text, BYTES_LIT("万")) ? strlen("万")
                                                                  : 0;
    if (c.sheet == SHEET_MONEY && unit > 0 && text->n > unit && !c.fen) {
        text->n -= unit;
        c.power = 4;
    }
    if (c.sheet == SHEET_TEXT) c.sheet = SHEET_NAME;
    if (column->field == COL_BORROWER_IDS || column->field == COL_GUARANTOR_IDS)
        c.sheet = SHEET_ID_NUMBER;
    c.half_width |= c.sheet == SHEET_ID_NUMBER || column->field == COL_NUMBERS ||
                    column->field == COL_ENFORCEMENT_NUMBERS;
    return c;
}

/* In these columns an empty cell states a fact, which a word such as 不详 does not. */
static bool may_stand_for_empty(enum case_column column, struct bytes sign)
{
    if (column == COL_DELAY) return false;
    return (column != COL_GUARANTORS && column != COL_PAPER && column != COL_APPEAL_RESULT &&
            column != COL_END && column != COL_ASSETS) ||
           cell_sign_is_line(sign) || spaced_list_contains_word(BYTES_LIT("无 暂无 没有 /"), sign);
}

static enum gz_err read_value(struct row_reading *r, const struct mapping_column *column,
                              struct bytes text)
{
    const struct kind_field *field = &fields[column->field];
    const struct conversion  conversion = conversion_of(column, &text);
    struct field_value       value = {0};
    struct money             amount, *sum = &r->sheet->reading.sums[column->field];
    const bool is_nothing = bytes_eq(text, BYTES_LIT("无")) || bytes_eq(text, BYTES_LIT("/"));
    const bool may_be_empty = may_stand_for_empty(column->field, text);
    TRY(conversion_apply(&conversion, text, &r->arena, &text, &value.defect));
    if (value.defect == CELL_NONE && text.n > 0)
        TRY(field_value_make(field, text, r->now, &r->arena, &value));
    if (column->field >= COL_CLAIMED && (value.defect != CELL_NONE || text.n == 0)) {
        if (value.defect != CELL_NONE)
            case_sheet_set_aside(r->sheet, &r->row, column->field,
                                 field->type == FIELD_MONEY ? "不是确切的金额" : "不是有效的日期");
        return GZ_OK;
    }
    if (value.defect != CELL_NONE) {
        case_sheet_fault(r->sheet, &r->row, column->field, "%s",
                         value.hint != NULL ? value.hint : cell_defect_hint(value.defect));
        text.n = 0;
    }
    if (field->type == FIELD_MONEY && text.n == 0 && !is_nothing)
        case_sheet_fault(r->sheet, &r->row, column->field, "不是金额：请查明后填写，没有的填 0");
    if (text.n == 0 && !may_be_empty)
        case_sheet_fault(r->sheet, &r->row, column->field, "含义不明：%s",
                         column->field == COL_DELAY ? "请填写照计或不计"
                                                    : "请查明后填写，没有的留空");
    const char *kept = pool_copy_string(&r->sheet->pool, text);
    POOL_APPEND(&r->sheet->pool, r->row.cells[column->field], &kept);
    return field->type == FIELD_MONEY && money_decode(text, &amount) == GZ_OK
               ? money_add(*sum, amount, sum)
               : GZ_OK;
}

/* Copies text as it was written, with its lines, but without other hidden characters. */
static const char *copy_free_text(struct memory_pool *pool, struct bytes text)
{
    DEFER(wiped_buf_fini) struct buf shown = {0};
    for (size_t at = 0; at < text.n;) {
        const size_t   from = at;
        const uint32_t rune = text_next_rune(text, &at);
        if (rune == '\t') pool->has_failed |= buf_add_byte(&shown, ' ') != GZ_OK;
        else if (rune == '\n' || !text_is_hidden_rune(rune))
            pool->has_failed |= buf_add(&shown, bytes_slice(text, from, at)) != GZ_OK;
    }
    return pool_copy_string(pool, form_trim_whitespace(buf_bytes(&shown)));
}

static enum gz_err read_extra_cell(struct row_reading *r, const struct mapping_column *column,
                                   struct bytes text)
{
    DEFER(buf_fini) struct buf label = {0};
    struct case_extra         *extra = &r->row.extras[column->field - COL_CLAIMED];
    const struct sheet_unit    unit = {UNIT_YUAN, column->conversion.power};
    if (field_is_blank_text(text)) return GZ_OK;
    TRY(buf_add(&label, fields[column->field].name));
    if (unit.power != 0) TRY(buf_add_all(&label, "（", sheet_unit_name(unit), "）"));
    extra->label = pool_copy_string(&r->sheet->pool, buf_bytes(&label));
    extra->written = copy_free_text(&r->sheet->pool, text);
    if (column->field == COL_RECOVERED && strcmp(extra->written, "无") == 0) text = BYTES_LIT("0");
    if (column->field != COL_MEMO) return read_value(r, column, text);
    if (strcmp(extra->written, SHEET_UNTOLD) == 0)
        case_sheet_set_aside(r->sheet, &r->row, COL_MEMO, "的单元格格式无法读取");
    else if (extra->written[0] != 0)
        POOL_APPEND(&r->sheet->pool, r->row.cells[COL_MEMO], &extra->written);
    return GZ_OK;
}

static enum gz_err read_cell(struct row_reading *r, const struct mapping_column *column,
                             struct bytes text)
{
    if (column->field >= COL_CLAIMED) return read_extra_cell(r, column, text);
    struct case_cell *cell = &r->row.cells[column->field];
    const bool        has_numbers =
        column->field == COL_NUMBERS || column->field == COL_ENFORCEMENT_NUMBERS;
    for (size_t from = 0, at = 0; at < text.n && cell->n <= VALUES_MAX;) {
        const size_t  before = at;
        const wchar_t rune = (wchar_t)text_next_rune(text, &at);
        const bool    divides = rune != 0 && wcschr(habits[column->field].separators, rune) != NULL;
        if (!divides && at < text.n && !(has_numbers && rune == L'号')) continue;
        const struct bytes part = bytes_slice(text, from, divides ? before : at);
        if (!field_is_blank_text(part)) TRY(read_value(r, column, part));
        from = at;
    }
    if (cell->n == 1 && cell->all[0][0] == 0) cell->n = 0;
    if (cell->n > VALUES_MAX)
        case_sheet_fault(r->sheet, &r->row, column->field, "一格至多 %d 项：其余请导入后登记",
                         VALUES_MAX);
    return GZ_OK;
}

/* A sparse case can look like a line for signatures, but it has a number and no colon. */
static bool is_beside_table(struct case_sheet *s, const struct row *row)
{
    const enum cell_defect what = row->defects_n == 0 ? CELL_NONE : row->defects[0].what;
    const char            *contract = pool_copy_string(&s->pool, row->event.text);
    if (what == CELL_SIGNATURE)
        return strpbrk(contract, "0123456789") == NULL || strchr(contract, ':') != NULL ||
               strstr(contract, "：") != NULL;
    return what == CELL_TOTAL || what == CELL_HEADER_AGAIN ||
           strcmp(contract, habits[COL_CONTRACT].example) == 0;
}

/* A row of totals, and the sums of the cases above it. */
struct case_total {
    struct case_row row;
    size_t          cases_above;
    struct money    above[CASE_COLUMNS];
};

static enum gz_err read_total(struct row_reading *r, const struct row *row)
{
    struct case_sheet    *s = r->sheet;
    const struct mapping *m = &s->text.mapping;
    struct case_total     total = {.cases_above = s->rows.n};
    memcpy(total.above, s->reading.sums, sizeof total.above);
    for (size_t i = 0; i < m->columns_n; i++)
        if (m->columns[i].field < COL_CLAIMED && fields[m->columns[i].field].type == FIELD_MONEY &&
            strpbrk(pool_copy_string(&s->pool, row->cells[i].text), "0123456789") != NULL)
            TRY(read_cell(r, &m->columns[i], row->cells[i].text));
    memcpy(s->reading.sums, total.above, sizeof total.above);
    total.row = r->row;
    POOL_APPEND(&s->pool, s->totals, &total);
    return GZ_OK;
}

/* A total or subtotal covers the cases between it and another total, or either end of the sheet. */
static void check_total(struct case_sheet *s, struct case_total *total, enum case_column column)
{
    struct money stated;
    char         text[MONEY_TEXT_SIZE];
    if (money_decode(bytes_str(case_sheet_text(&total->row, column)), &stated) != GZ_OK) return;
    const int64_t above = money_fen(total->above[column]), fen = money_fen(stated);
    if ((fen == above && total->cases_above > 0) ||
        (fen == money_fen(s->reading.sums[column]) - above && total->cases_above < s->rows.n))
        return;
    POOL_EACH(other, s->totals)
        if (other->cases_above != total->cases_above &&
            fen == llabs(above - money_fen(other->above[column])))
            return;
    case_sheet_fault(s, &total->row, column,
                     "与各行之和不符，全表各行共 %s 元：请核对有无漏行、舍入或单位错误",
                     money_encode(s->reading.sums[column], text));
}

static enum gz_err check_totals(struct case_sheet *s)
{
    const bool is_whole = json_array_size(s->faults) == 0 && s->rows.n > 0;
    POOL_EACH(total, s->totals)
        for (enum case_column i = 0; is_whole && i < CASE_COLUMNS; i++)
            if (fields[i].type == FIELD_MONEY) check_total(s, total, i);
    return pool_check_for_failed_allocation(&s->pool);
}

static enum gz_err read_row(struct row_reading *r, const struct row *row)
{
    struct case_sheet    *s = r->sheet;
    const struct mapping *m = &s->text.mapping;
    r->row.line = row->line;
    if (row->defects_n > 0 && row->defects[0].what == CELL_TOTAL) TRY(read_total(r, row));
    if (is_beside_table(s, row)) return json_append(s->passed_lines, json_integer(row->line));
    for (size_t i = 0; i < row->defects_n; i++)
        case_sheet_fault(s, &r->row, CASE_COLUMNS, "%s", cell_defect_hint(row->defects[i].what));
    if (!row->has_cells) return GZ_OK;
    for (size_t i = 0; i < m->columns_n; i++)
        if (m->columns[i].field != MAPPING_NO_FIELD)
            TRY(read_cell(r, &m->columns[i], row->cells[i].text));
    for (size_t i = 0; i < m->constants_n; i++)
        TRY(read_cell(r, &columns[m->constants[i].field], m->constants[i].text));
    for (enum case_column i = 0; fields[i].required; i++)
        if (r->row.cells[i].n == 0)
            case_sheet_fault(s, &r->row, i, "未填写：请补填，每件案件占一行");
    POOL_APPEND(&s->pool, s->rows, &r->row);
    s->reading.rows++;
    return GZ_OK;
}

static enum gz_err open_rows_with_mapping(const struct mapping *m, struct bytes content,
                                          struct case_sheet *s, struct row_reader **out,
                                          struct batch_refusal *refusal)
{
    struct row_defect defect = {0};
    TRY(batch_text_open(m, content, &s->text, refusal));
    const enum gz_err e = row_reader_open(&s->text.mapping, s->text.rows, out, &defect);
    if (e != GZ_MALFORMED) return e;
    return batch_refuse_header(&s->text.mapping, s->text.rows, &defect, refusal);
}

/* An extra heading that comes twice, or has a doubtful unit, must not refuse the sheet. Then the
 * memo, or else every extra column, is passed over, and the preview lists it as unread. */
static enum gz_err open_rows_with_template(struct bytes content, struct case_sheet *s,
                                           struct row_reader **out, struct batch_refusal *refusal)
{
    static const size_t widths[] = {CASE_COLUMNS, COL_MEMO, COL_CLAIMED};
    struct mapping      m = template_mapping;
    enum gz_err         e = GZ_MALFORMED;
    for (size_t i = 0; e == GZ_MALFORMED && i < COUNT_OF(widths); i++) {
        row_reader_close(out);
        batch_text_fini(&s->text);
        *refusal = (struct batch_refusal){0};
        m.columns_n = widths[i];
        e = open_rows_with_mapping(&m, content, s, out, refusal);
    }
    return e;
}

static enum gz_err open_rows(struct case_sheet_file file, struct case_sheet *s,
                             struct row_reader **out, struct buf *why)
{
    const struct mapping *own = &s->own_mapping.mapping;
    struct batch_refusal  refusal = {0};
    if (file.mapping.n > 0) {
        TRY(mapping_file_decode(file.mapping, "映射", &row_kind, 1, &s->own_mapping, why));
        if (!s->own_mapping.usable) return GZ_MALFORMED;
        if (!own->spreadsheet || own->control.from != CONTROL_NONE)
            return refuse(why, GZ_MALFORMED, "台账的映射须有 spreadsheet: true，且不能有 control");
    }
    const enum gz_err e = file.mapping.n > 0
                              ? open_rows_with_mapping(own, file.content, s, out, &refusal)
                              : open_rows_with_template(file.content, s, out, &refusal);
    if (e == GZ_OK || refusal.hint == NULL) return e;
    return refuse_all(why, e, "台账无法读取。", pool_copy_string(&s->pool, refusal.column),
                      refusal.column.n > 0 ? "：" : "", refusal.hint);
}

/* A column that is passed over must not take a debt, party, freeze or decision with it. */
static void check_unread_columns(struct case_sheet *s)
{
    static const char *const weighty[] = {
        "本金", "息",   "复利", "费",   "欠",   "余额", "违约金", "担保人", "保证人", "抵押人",
        "查封", "冻结", "保全", "生效", "判决", "调解", "终本",   "执行",   "二审",   NULL};
    static const char *const harmless[] = {"不导入", "已收", "已还", "合计", "信息",
                                           "消费",   "法官", "法院", NULL};
    const struct saved_head *head = s->text.head;
    for (size_t i = 0; head != NULL && i < head->header.passed_n; i++) {
        const char *header = pool_copy_string(&s->pool, head->names[head->header.passed[i]]);
        if (words_any_in(bytes_str(header), weighty) && !words_any_in(bytes_str(header), harmless))
            case_sheet_fault(s, &(struct case_row){.line = head->line}, CASE_COLUMNS,
                             "“%s”列未读取：请改用模板的列名；无须导入的，在列名后注明“不导入”",
                             header);
    }
}

enum gz_err case_sheet_read(struct case_sheet_file file, struct time now, struct case_sheet *out,
                            struct buf *why)
{
    DEFER(row_reader_close) struct row_reader *reader = NULL;
    DEFER(wiped_buf_fini) struct buf           memory = {0};
    struct row                                 row;
    out->faults = json_array();
    out->passed_lines = json_array();
    if (file.content.n == 0) return refuse(why, GZ_MALFORMED, "台账未上传或为空：请重新选择文件");
    if (file.content.n + file.mapping.n > CASE_SHEET_MAX)
        return refuse(why, GZ_LIMIT, CASE_SHEET_TOO_LARGE);
    TRY(open_rows(file, out, &reader, why));
    if (file.mapping.n == 0) check_unread_columns(out);
    TRY(buf_reserve(&memory, ROW_MEMORY));
    for (size_t n = 0; n <= CASE_SHEET_ROWS_MAX; n++) {
        struct row_reading r = {out, now, .arena = {.p = memory.p, .cap = ROW_MEMORY}};
        const enum gz_err  e = row_reader_next(reader, &r.arena, &row);
        if (e == GZ_MISSING) return check_totals(out);
        TRY(e);
        TRY(read_row(&r, &row));
    }
    return refuse(why, GZ_LIMIT, CASE_SHEET_TOO_LARGE);
}

void case_sheet_fini(struct case_sheet *s)
{
    batch_text_fini(&s->text);
    mapping_file_fini(&s->own_mapping);
    json_decref(s->faults);
    json_decref(s->passed_lines);
    pool_fini(&s->pool);
}
