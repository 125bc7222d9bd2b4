#include "intake/column_mapping_draft.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "compliance/tripwire.h"
#include "intake/field_value.h"
#include "intake/header_text.h"
#include "intake/kind_file.h"
#include "intake/header_to_field_match_score.h"
#include "intake/typed_cell.h"

enum {
    /* The longest value, in bytes, that is copied from the sample file into the draft mapping file.
     * The limit keeps people's names out of the draft. */
    CODE_MAX = 4,
    CODES_SHOWN = 12,
    SENTENCE_SIZE = 512
};

#define TEXT(b) (int)(b).n, (b).n == 0 ? "" : (const char *)(b).p

struct mapping_draft_writer {
    const struct sample                 *s;
    const struct guessed_column_mapping *g;
    const struct mapping_draft_options  *o;
    struct buf                          *out;
    size_t                               review_comments_n;
    struct column_value_test_options     fit_options;
};

__attribute__((format(printf, 3, 4))) static enum gz_err add_comment_asking_user_to_check(
    struct mapping_draft_writer *d, const char *indent, const char *format, ...)
{
    char    sentence[SENTENCE_SIZE];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(sentence, sizeof sentence, format, arguments);
    va_end(arguments);
    d->review_comments_n++;
    return buf_add_all(d->out, indent, "# " DRAFT_MARK, sentence, "\n");
}

/* Appends a YAML scalar, quoted if necessary. Line ends are dropped, since intake ignores them in
 * headers. */
static enum gz_err append_yaml_scalar(struct buf *out, struct bytes text)
{
    bool is_plain = text.n > 0;
    for (size_t at = 0; at < text.n;) {
        const uint32_t r = text_next_rune(text, &at), letter = r | 0x20;
        is_plain &= (r >= 0x4e00 && r <= 0x9fff) || (letter >= 'a' && letter <= 'z') || r == '_' ||
                    (at > 1 && (r == '/' || (r >= '0' && r <= '9')));
    }
    if (is_plain) return buf_add(out, text);
    TRY(buf_add_byte(out, '\''));
    for (size_t at = 0, before = 0; at < text.n; before = at) {
        const uint32_t r = text_next_rune(text, &at);
        if (r == '\'') TRY(buf_add_byte(out, '\''));
        if (!text_is_hidden_rune(r)) TRY(buf_add(out, bytes_slice(text, before, at)));
    }
    return buf_add_byte(out, '\'');
}

static enum gz_err append_yaml_map_entry(struct buf *out, const char *name, struct bytes text)
{
    TRY(buf_add_all(out, name, ": "));
    TRY(append_yaml_scalar(out, text));
    return buf_add_byte(out, '\n');
}

/* Returns a column's header as the draft mapping file should spell it. For spreadsheet files,
 * asterisks and currency units are left out, because the importer strips them itself. */
static struct bytes header_as_spelled_in_mapping_file(const struct mapping_draft_writer *d,
                                                      size_t                             column)
{
    const struct bytes header = d->s->headers[column];
    return d->fit_options.is_spreadsheet ? header_text_read(header).name : header;
}

/* --- writing the mapping's file format settings ----------------------------------------------- */

static bool is_delimited_sample(const struct sample *s)
{
    return s->format == ROWS_CSV || s->format == ROWS_DELIMITED;
}

static bool is_amount_column(const struct guessed_column_mapping *g, size_t column)
{
    return g->columns[column].field != NULL && g->columns[column].field->type == FIELD_MONEY;
}

/* Returns true if an amount has a decimal point or a decimal comma, as in 1200,50. Such an amount
 * cannot be in fen. */
static bool has_decimal_places(struct bytes cell)
{
    return bytes_find(cell, '.') < cell.n || (cell.n > 3 && cell.p[cell.n - 3] == ',');
}

static struct column_value_test_options choose_options_for_parsing_sample_cells(
    const struct mapping_draft_writer *d)
{
    const struct sample             *s = d->s;
    /* Drafted mappings always allow lenient parsing of delimited text, because later files may have
     * a title row or another column order than this sample. */
    struct column_value_test_options how = {.now = d->o->now,
                                            .is_spreadsheet = is_delimited_sample(s),
                                            .amounts_may_be_fen = !s->is_saved};
    for (size_t column = 0; column < s->columns_n; column++) {
        if (!is_amount_column(d->g, column)) continue;
        const struct sheet_unit unit = header_text_read(s->headers[column]).unit;
        how.amounts_may_be_fen &= unit.says == UNIT_UNSAID || !is_delimited_sample(s);
        for (size_t i = 0; i < s->rows_n; i++)
            how.amounts_may_be_fen &= !has_decimal_places(s->cells[i][column]);
    }
    return how;
}

static enum gz_err write_file_format_settings(struct mapping_draft_writer *d)
{
    static const char *const formats[] = {[ROWS_DELIMITED] = "delimited",
                                          [ROWS_CSV] = "csv",
                                          [ROWS_JSON_LINES] = "json_lines",
                                          [ROWS_XML] = "xml"};
    const struct sample     *s = d->s;
    if (s->is_ascii)
        TRY(add_comment_asking_user_to_check(
            d, "", "样本中无汉字，无法判断编码；系统使用 GBK 的，请改为 gb18030"));
    TRY(buf_add_all(d->out, "charset: ", s->charset == CHARSET_UTF8 ? "utf-8" : "gb18030",
                    "\nformat: ", formats[s->format], "\n"));
    if (bytes_eq(s->delimiter, BYTES_LIT("\t"))) TRY(buf_add_str(d->out, "delimiter: \"\\t\"\n"));
    else if (is_delimited_sample(s)) TRY(append_yaml_map_entry(d->out, "delimiter", s->delimiter));
    if (s->format == ROWS_XML) TRY(append_yaml_map_entry(d->out, "row", s->row));
    return !d->fit_options.is_spreadsheet
               ? GZ_OK
               : buf_add_str(
                     d->out,
                     "spreadsheet: true   # 列的顺序不限，可有标题行，数字和日期可照表格软件的写法\n");
}

/* Returns the width of a column of zero-padded numbers, or 0 for any other column. The import needs
 * the width to restore leading zeros that a spreadsheet has dropped. Otherwise the row would get
 * another ID and be recorded twice. */
static size_t zero_padded_column_width(const struct sample *s, size_t column)
{
    const size_t width = s->cells[0][column].n;
    bool         is_padded = false;
    for (size_t row = 0; row < s->rows_n; row++) {
        const struct bytes cell = s->cells[row][column];
        for (size_t i = 0; i < cell.n; i++)
            if (cell.p[i] < '0' || cell.p[i] > '9') return 0;
        if (cell.n != width) return 0;
        is_padded |= width > 1 && cell.p[0] == '0';
    }
    return is_padded && width <= CONVERSION_DIGITS_MAX ? width : 0;
}

static enum gz_err write_row_id_column_list(struct mapping_draft_writer *d)
{
    const struct guessed_row_id_columns *key = &d->g->key;
    TRY(buf_add_str(d->out, "event_number: ["));
    for (size_t i = 0; i < key->columns_n; i++) {
        const struct kind_field *f = d->g->columns[key->column_indexes[i]].field;

        const size_t width = f == NULL || f->type == FIELD_TEXT
                                 ? zero_padded_column_width(d->s, key->column_indexes[i])
                                 : 0;
        TRY(buf_add_all(d->out, i == 0 ? "" : ", ", width > 0 ? "{column: " : ""));
        TRY(append_yaml_scalar(d->out,
                               header_as_spelled_in_mapping_file(d, key->column_indexes[i])));
        if (width > 0) TRY(buf_addf(d->out, ", digits: %zu}", width));
    }
    return buf_add_str(d->out, "]\n");
}

static enum gz_err write_row_id_setting(struct mapping_draft_writer *d)
{
    const struct guessed_row_id_columns *key = &d->g->key;
    if (key->columns_n == 0) {
        TRY(add_comment_asking_user_to_check(
            d, "",
            "未找到每行唯一、永不重用的编号：请填写一列，或多列的组合，如 [交易日期, 流水号]；"
            "不能单用序号、日期或客户号"));
        return buf_add_str(d->out, "# event_number: 列名\n");
    }
    const char *key_description = key->columns_n > 1 ? "这些列的组合" : "该列";
    if (!key->is_unique)
        TRY(add_comment_asking_user_to_check(d, "", "%s在样本中有重复或空白，而每个编号只登记一条",
                                             key_description));
    else if (!key->is_named_by_header)
        TRY(add_comment_asking_user_to_check(d, "", "%s须在所有文件中唯一、永不重用",
                                             key_description));
    return key->needs_list_form ? write_row_id_column_list(d)
                                : append_yaml_map_entry(
                                      d->out, "event_number",
                                      header_as_spelled_in_mapping_file(d, key->column_indexes[0]));
}

/* Returns the name of the field that groups the records of one loan: the record type's first
 * required text field, normally the contract number. */
static struct bytes find_field_that_identifies_loan(const struct kind *k)
{
    for (size_t i = 0; i < k->fields_n; i++)
        if (k->fields[i].required && k->fields[i].type == FIELD_TEXT) return k->fields[i].name;
    return BYTES_LIT("contract_no");
}

static enum gz_err write_top_level_settings(struct mapping_draft_writer *d)
{
    const struct kind *k = d->g->kind, *other = d->o->runner_up_kind;
    TRY(buf_addf(
        d->out,
        "# %.*s：由 guzheng init-mapping 从样本推测。各项的说明：docs/api/batch-files.md。\n",
        TEXT(k->label)));
    if (other != NULL)
        TRY(add_comment_asking_user_to_check(d, "", "也可能是%.*s (--kind %.*s)",
                                             TEXT(other->label), TEXT(other->name)));
    TRY(buf_addf(d->out, "kind: %.*s\n", TEXT(k->name)));
    TRY(buf_addf(d->out, "file: %s   # 受理名称以 %s_ 开头的文件\n", d->o->file_name_prefix,
                 d->o->file_name_prefix));
    TRY(buf_addf(d->out,
                 "source: %s   # 来源系统的代号；与事件编号共同用于识别重复的行，启用后请勿修改\n",
                 d->o->source_system_code));
    TRY(write_file_format_settings(d));
    TRY(write_row_id_setting(d));
    const struct bytes matter = find_field_that_identifies_loan(k);
    TRY(buf_addf(d->out, "matter: %.*s\n", TEXT(matter)));
    if (kind_find(k, BYTES_LIT("corrects")) < k->fields_n)
        TRY(buf_add_str(d->out, "corrects: corrects\n"));
    if (kind_find(k, BYTES_LIT("source_system")) == k->fields_n) return GZ_OK;
    return buf_add_str(d->out, "# constants:   # 各行相同且文件中未包含的值；供法院审查证据来源\n"
                               "#   source_system: 信贷核心系统\n#   gen_mechanism: 自动\n");
}

/* --- writing the mapping's list of columns ---------------------------------------------------- */

static enum gz_err append_allowed_values_comment(struct buf *out, const struct kind_field *f)
{
    TRY(buf_add_str(out, "  #   可选的值："));
    for (size_t i = 0; i < f->choices_n; i++)
        TRY(buf_addf(out, "%s%.*s", i == 0 ? "" : "、", TEXT(f->choices[i])));
    return buf_add_byte(out, '\n');
}

static enum gz_err write_code_translation_stub_for_column(struct mapping_draft_writer *d,
                                                          size_t                       column)
{
    struct bytes seen[CODES_SHOWN];
    size_t       n = 0;
    TRY(add_comment_asking_user_to_check(d, "  ",
                                         "部分值不在可选范围内：请添加 codes，写明各代码的含义"));
    TRY(append_allowed_values_comment(d->out, d->g->columns[column].field));
    for (size_t i = 0; i < d->s->rows_n && n < CODES_SHOWN; i++) {
        const struct bytes code = d->s->cells[i][column];
        size_t             k = 0;
        while (k < n && !bytes_eq(seen[k], code)) k++;
        if (k < n || code.n == 0 || code.n > CODE_MAX || !text_is_plain(code)) continue;
        TRY(buf_add_str(d->out, n == 0 ? "  #   codes: {" : ", "));
        TRY(append_yaml_scalar(d->out, seen[n++] = code));
        TRY(buf_add_str(d->out, ": …"));
    }
    return n == 0 ? GZ_OK : buf_add_str(d->out, "}\n");
}

static enum gz_err write_warnings_about_guessed_column(struct mapping_draft_writer *d,
                                                       size_t                       column,
                                                       const struct column_value_test_result *fit)
{
    static const char *const sentences[] = {
        [FIT_FEN_OR_YUAN] = "金额都是整数，按“分”读（12000 是 120.00 元）；是“元”的，删去 fen",
        [FIT_FRACTION] = "利率都小于 1，按小数读（0.0435 是年利率 4.35%）；月利率、日利率须先换算",
        [FIT_DAY_ORDER] =
            "无法判断日和月的顺序：请加上 date: D/M/YYYY 或 M/D/YYYY（时间另加 h:mm:ss）",
        [FIT_DATE_WITHOUT_TIME] = "仅有日期，而该项须精确到时刻：请为时刻所在的列加上 time: hhmmss",
        [FIT_TIME_FORMAT] = "时刻至多四位，按时、分读（930 是 09:30）；含秒的，改为 time: hhmmss",
    };
    const struct field_guess_for_column *c = &d->g->columns[column];
    if (c->score < NAME_SYNONYM)
        TRY(add_comment_asking_user_to_check(d, "  ", "%s，疑似“%.*s”",
                                             c->score > 0       ? "根据列名判断"
                                             : d->s->has_header ? "仅根据内容判断"
                                                                : "仅根据内容和顺序判断",
                                             TEXT(c->field->label)));
    if (c->has_alternative)
        TRY(add_comment_asking_user_to_check(
            d, "  ", "“%.*s”一列也可能是“%.*s”：请确认应登记哪一列",
            TEXT(header_as_spelled_in_mapping_file(d, c->alternative_column)),
            TEXT(c->field->label)));
    if (fit->ambiguity == FIT_UNKNOWN_CODES)
        return write_code_translation_stub_for_column(d, column);
    if (fit->ambiguity != FIT_SURE)
        return add_comment_asking_user_to_check(d, "  ", "%s", sentences[fit->ambiguity]);
    if (column_values_mostly_fit_field(fit)) return GZ_OK;
    return add_comment_asking_user_to_check(d, "  ", "%zu 个值中仅有 %zu 个符合“%.*s”的格式",
                                            fit->filled_cells, fit->valid_cells,
                                            TEXT(c->field->label));
}

static enum gz_err guess_value_format_of_column(const struct mapping_draft_writer *d, size_t column,
                                                struct column_value_test_result *out)
{
    const struct field_guess_for_column *c = &d->g->columns[column];
    struct kind_field                    field = *c->field;
    if (c->is_time_of_day) return column_test_values_as_times_of_day(d->s, column, out);
    if (mapping_guess_get_time_of_day_column(d->g, c->field) != GUESS_NONE) field.type = FIELD_DATE;
    return column_test_values_against_field(d->s, column, &field, d->fit_options, out);
}

/* Reads a cell as the column's field. Returns false if it holds no valid rate. */
static bool read_rate_in_cell(const struct mapping_draft_writer *d, size_t column,
                              struct conversion c, size_t row, uint64_t *out)
{
    enum { RATE_CELL_MAX = 64 };
    alignas(max_align_t) uint8_t room[4096];
    const struct kind_field     *f = d->g->columns[column].field;
    struct arena                 arena = {.p = room, .cap = sizeof room};
    struct bytes                 cell = d->s->cells[row][column];
    struct field_value           value;
    enum cell_defect             defect = CELL_NONE;
    c.is_rate = true;
    if (d->fit_options.is_spreadsheet) typed_cell_enable_lenient_parsing(f, &c);
    if (cell.n > RATE_CELL_MAX || conversion_apply(&c, cell, &arena, &cell, &defect) != GZ_OK)
        return false;
    if (defect != CELL_NONE || cell.n == 0) return false;
    if (field_value_make(f, cell, d->fit_options.now, &arena, &value) != GZ_OK) return false;
    *out = value.rate;
    return value.defect == CELL_NONE;
}

static enum gz_err warn_of_low_penalty_rates(struct mapping_draft_writer *d, size_t column,
                                             struct conversion conversion)
{
    const struct kind              *k = d->g->kind;
    const size_t                    field = kind_find(k, BYTES_LIT("rate"));
    struct column_value_test_result fit;
    size_t                          low_n = 0;
    if (field == k->fields_n) return GZ_OK;
    const size_t rates = mapping_guess_get_column_of_field(d->g, &k->fields[field]);
    if (rates == GUESS_NONE) return GZ_OK;
    TRY(guess_value_format_of_column(d, rates, &fit));
    /* Beside a rate of 12, a figure of 0.8 is hardly a fraction that means 80%. */
    if (fit.conversion.rate != RATE_FRACTION) conversion.rate = fit.conversion.rate;
    for (size_t row = 0; row < d->s->rows_n; row++) {
        uint64_t rate, penalty;
        low_n += read_rate_in_cell(d, rates, fit.conversion, row, &rate) &&
                 read_rate_in_cell(d, column, conversion, row, &penalty) && penalty < rate;
    }
    if (low_n == 0) return GZ_OK;
    return add_comment_asking_user_to_check(
        d, "  ",
        "%zu 行低于年利率，可能是上浮幅度、倍数或月利率：不是罚息年利率的，请不登记此列，"
        "改在合同文本的设置中填写罚息上浮幅度",
        low_n);
}

static enum gz_err write_column_mapping(struct mapping_draft_writer *d, size_t column)
{
    DEFER(buf_fini) struct buf      steps = {0};
    const struct kind_field        *f = d->g->columns[column].field;
    struct column_value_test_result fit;
    TRY(guess_value_format_of_column(d, column, &fit));
    TRY(write_warnings_about_guessed_column(d, column, &fit));
    if (f->type == FIELD_RATE && bytes_eq(f->name, BYTES_LIT("penalty_rate")))
        TRY(warn_of_low_penalty_rates(d, column, fit.conversion));
    const struct conversion *c = &fit.conversion;
    TRY(buf_add_all(&steps, c->trim ? ", trim: true" : "",
                    c->half_width ? ", half_width: true" : "",
                    c->thousands ? ", thousands: true" : "", c->fen ? ", fen: true" : "",
                    c->rate == RATE_FRACTION ? ", rate: fraction" : ""));
    if (c->date.n > 0) TRY(buf_addf(&steps, ", date: '%.*s'", TEXT(c->date)));
    if (c->clock != CLOCK_NONE) TRY(buf_addf(&steps, ", time: '%s'", clock_form_names[c->clock]));
    TRY(buf_add_str(d->out, "  "));
    TRY(append_yaml_scalar(d->out, header_as_spelled_in_mapping_file(d, column)));
    if (steps.n == 0) TRY(buf_addf(d->out, ": %.*s", TEXT(f->name)));
    else TRY(buf_addf(d->out, ": {field: %.*s%.*s}", TEXT(f->name), TEXT(steps)));
    if (!bytes_eq(header_as_spelled_in_mapping_file(d, column), f->label))
        TRY(buf_addf(d->out, "   # %.*s", TEXT(f->label)));
    return buf_add_byte(d->out, '\n');
}

static enum gz_err write_comment_on_unmapped_required_field(struct mapping_draft_writer *d,
                                                            const struct kind_field     *f)
{
    const bool may_be_constant =
        f->type == FIELD_ENUM ||
        (f->type == FIELD_TEXT && !bytes_eq(f->name, find_field_that_identifies_loan(d->g->kind)));
    TRY(add_comment_asking_user_to_check(
        d, "  ", "必填的“%.*s”未找到：请填写其对应的列%s", TEXT(f->label),
        may_be_constant ? "；各行相同的，填写在 constants 中" : "，或由系统导出"));
    if (f->type == FIELD_ENUM) TRY(append_allowed_values_comment(d->out, f));
    const struct kind *k = d->g->kind;
    const bool         may_be_day = kind_day_field(k, (size_t)(f - k->fields)) < k->fields_n;
    return buf_addf(d->out, "  # 列名: %.*s%s\n", TEXT(f->name),
                    may_be_day ? "   # 只有日期的，写 occurred_on" : "");
}

static enum gz_err write_column_mappings(struct mapping_draft_writer *d)
{
    const struct kind *k = d->g->kind;
    TRY(buf_add_str(d->out, "columns:\n"));
    for (size_t i = 0; i < d->s->columns_n; i++)
        if (d->g->columns[i].field != NULL) TRY(write_column_mapping(d, i));
    for (const struct kind_field *f = k->fields; f < k->fields + k->fields_n; f++)
        if (f->required && !mapping_guess_has_column_for_field(d->g, f))
            TRY(write_comment_on_unmapped_required_field(d, f));
    return GZ_OK;
}

/* --- writing the list of columns that the mapping ignores ------------------------------------- */

static enum gz_err write_ignored_column(struct mapping_draft_writer *d, struct bytes header,
                                        size_t *n)
{
    if ((*n)++ == 0)
        TRY(buf_add_str(d->out, "ignored:   # 不读取、不存证；需要存证的，移到 columns\n"));
    TRY(buf_add_str(d->out, "  - "));
    TRY(append_yaml_scalar(d->out, header));
    return buf_add_str(d->out, tripwire_name(header) == TRIPWIRE_NONE
                                   ? "\n"
                                   : "   # 密码、验证码等一律不予接收：请勿导出\n");
}

static enum gz_err write_comment_listing_unmapped_fields(struct mapping_draft_writer *d)
{
    const struct kind *k = d->g->kind;
    TRY(buf_add_str(d->out, "# 还可以对应的字段：\n"));
    for (const struct kind_field *f = k->fields; f < k->fields + k->fields_n; f++)
        if (!f->required && !f->derived &&
            mapping_guess_get_column_of_field(d->g, f) == GUESS_NONE &&
            !bytes_eq(f->name, BYTES_LIT("occurred_on")))
            TRY(buf_addf(d->out, "#   %.*s: %.*s\n", TEXT(f->label), TEXT(f->name)));
    return GZ_OK;
}

static enum gz_err write_ignored_columns(struct mapping_draft_writer *d)
{
    size_t n = 0;
    for (size_t i = 0; i < d->s->columns_n; i++)
        if (d->g->columns[i].field == NULL && !mapping_guess_is_row_id_column(d->g, i) &&
            header_as_spelled_in_mapping_file(d, i).n > 0)
            TRY(write_ignored_column(d, header_as_spelled_in_mapping_file(d, i), &n));
    const bool has_unplaced = n > 0;
    for (size_t i = 0; i < d->s->beside_n; i++) TRY(write_ignored_column(d, d->s->beside[i], &n));
    return has_unplaced ? write_comment_listing_unmapped_fields(d) : GZ_OK;
}

static enum gz_err write_column_names_if_file_has_no_header(struct mapping_draft_writer *d)
{
    if (d->s->has_header) return GZ_OK;
    TRY(buf_add_str(d->out, "without_header: ["));
    for (size_t i = 0; i < d->s->columns_n; i++)
        TRY(buf_addf(d->out, "%s%.*s", i == 0 ? "" : ", ", TEXT(d->s->headers[i])));
    return buf_add_str(d->out, "]\n");
}

/* Returns the number formed by the digits of `text`, ignoring all other characters. That is enough
 * for comparing a file's control total with a column's sum, because both have the same format. */
static uint64_t parse_digits_ignoring_other_chars(struct bytes text)
{
    uint64_t value = 0;
    for (size_t i = 0; i < text.n; i++)
        if (text.p[i] >= '0' && text.p[i] <= '9') value = 10 * value + (uint64_t)(text.p[i] - '0');
    return value;
}

static enum gz_err write_control_total_settings(struct mapping_draft_writer *d)
{
    const struct sample *s = d->s;
    size_t               summed = GUESS_NONE;
    if (s->trailer_mark.n == 0) return GZ_OK;
    for (size_t column = s->columns_n; column-- > 0 && s->trailer_sum.n > 0;) {
        uint64_t sum = 0;
        for (size_t i = 0; i < s->rows_n; i++)
            sum += parse_digits_ignoring_other_chars(s->cells[i][column]);
        if (is_amount_column(d->g, column) &&
            sum == parse_digits_ignoring_other_chars(s->trailer_sum))
            summed = column;
    }
    if (s->trailer_sum.n > 0 && summed == GUESS_NONE)
        TRY(add_comment_asking_user_to_check(d, "", "无法判断末行合计对应的列：请加上 sum: 列名"));
    TRY(buf_add_str(d->out,
                    "control:   # 末行的笔数或合计不符，整个文件不予接收\n  from: trailer\n"));
    TRY(append_yaml_map_entry(d->out, "  mark", s->trailer_mark));
    return summed == GUESS_NONE
               ? GZ_OK
               : append_yaml_map_entry(d->out, "  sum",
                                       header_as_spelled_in_mapping_file(d, summed));
}

enum gz_err mapping_draft_write(const struct sample *s, const struct guessed_column_mapping *g,
                                const struct mapping_draft_options *o, struct buf *out,
                                size_t *review_comments_n)
{
    struct mapping_draft_writer d = {.s = s, .g = g, .o = o, .out = out};
    d.fit_options = choose_options_for_parsing_sample_cells(&d);
    TRY(write_top_level_settings(&d));
    TRY(write_column_names_if_file_has_no_header(&d));
    TRY(write_control_total_settings(&d));
    TRY(write_column_mappings(&d));
    TRY(write_ignored_columns(&d));
    *review_comments_n = d.review_comments_n;
    return GZ_OK;
}
