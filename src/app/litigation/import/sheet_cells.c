#include "app/litigation/import/sheet_cells.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/form/input_form.h"
#include "app/litigation/import/import_comparison.h"
#include "base/ascii.h"
#include "base/text.h"
#include "intake/cell_sign.h"
#include "intake/field_value.h"
#include "intake/sheet_time.h"
#include "intake/typed_cell.h"
#include "litigation/suit_field_schema.h"

enum { VALUES_MAX = 30, NOTED_WORDS_MAX = 2000 };

/* One cell while it is read. */
struct cell_reading {
    struct row_reading        *r;
    struct import_sheet       *sheet;
    const struct file_column  *own; /* NULL for a value of the whole sheet */
    struct conversion          conversion;
    const struct sheet_column *column;
    size_t                     field;
    struct import_cell        *cell;
};
#define FAULT(cause) import_sheet_fault_in(c->sheet, &c->r->row, c->field, c->own, cause)
#define HAS(trait)   ((c->column->traits & (trait)) != 0)

/* --- words ------------------------------------------------------------------------------------ */

static const struct sheet_word *find_word(const struct sheet_column *column, const char *typed)
{
    for (const struct sheet_word *w = column->words; w != NULL && w->stored != NULL; w++)
        if (spaced_list_contains_word(bytes_str(w->typed), bytes_str(typed))) return w;
    return NULL;
}

static bool fits_cell(const struct cell_reading *c, struct bytes text)
{
    size_t characters = 0;
    for (size_t at = 0; at < text.n; characters++)
        if (text_is_hidden_rune(text_next_rune(text, &at))) return false;
    return characters <= c->sheet->layout->mapped.fields[c->field].max;
}

static bool may_mean(const struct cell_reading *c, const char *means)
{
    const struct sheet_column *column = c->column;
    if (means[0] == 0) return (column->traits & COLUMN_REQUIRED) == 0;
    if (column->words == NULL) return fits_cell(c, bytes_str(means));
    for (const struct sheet_word *w = column->words; w->stored != NULL; w++)
        if (strcmp(w->stored, means) == 0) return true;
    return false;
}

static const char *find_chosen_meaning(const struct cell_reading *c, const char *word)
{
    const struct sheet_source  *source = &c->sheet->file->reading->source;
    const struct sheet_choices *lists[] = {source->choices, source->remembered};
    for (size_t i = 0; i < COUNT_OF(lists) && lists[i] != NULL; i++)
        POOL_EACH(choice, lists[i]->words)
            if (strcmp(choice->word, word) == 0 && strcmp(choice->field, c->column->key) == 0 &&
                may_mean(c, choice->means))
                return pool_copy_string(c->sheet->pool, bytes_str(choice->means));
    return NULL;
}

/* Counts the word for the survey, and returns what a person chose for it, or NULL. */
static const char *note_word(const struct cell_reading *c, const char *word)
{
    struct file_reading *reading = c->sheet->file->reading;
    if (c->own == NULL) return NULL;
    POOL_EACH(noted, reading->words) {
        if (noted->column != c->column || strcmp(noted->word, word) != 0) continue;
        noted->n++;
        return noted->means;
    }
    if (reading->words.n == NOTED_WORDS_MAX) return NULL;
    const struct noted_word noted = {c->column, word, find_chosen_meaning(c, word), 1};
    POOL_APPEND(c->sheet->pool, reading->words, &noted);
    return noted.means;
}

static const char *advise_on_words(const struct cell_reading *c, const char *cause)
{
    DEFER(buf_fini) struct buf all = {0};
    const struct sheet_word   *words = c->column->words;
    const char                *advice = c->column->advice;
    if (advice == NULL) advice = words == NULL ? "确切的内容" : "";
    c->sheet->pool->has_failed |= buf_add_all(&all, cause, "：请填写", advice) != GZ_OK;
    for (const struct sheet_word *w = words; advice[0] == 0 && w->stored != NULL; w++)
        c->sheet->pool->has_failed |= buf_addf(&all, "%s%.*s", w > words ? "、" : "",
                                               (int)strcspn(w->typed, " "), w->typed) != GZ_OK;
    return pool_copy_string(c->sheet->pool, buf_bytes(&all));
}

static void keep_cell_as_text(const struct cell_reading *c, const char *label)
{
    const struct import_text kept = {label, c->cell->written};
    const size_t             n = c->r->row.texts.n;
    if (n == 0 || c->r->row.texts.all[n - 1].label != label)
        POOL_APPEND(c->sheet->pool, c->r->row.texts, &kept);
}

/* A word that a person has declared to be no value is kept, so that nothing is lost. So is the name
 * of an officer whom another replaces. */
static const char *translate_word(const struct cell_reading *c, const char *word)
{
    const struct sheet_word *known = find_word(c->column, word);
    if (known != NULL) return known->stored;
    const char *means = note_word(c, word);
    if (means == NULL && c->column->words != NULL) FAULT(advise_on_words(c, "无法识别"));
    if (means == NULL) return word;
    if (c->column->names == NAMES_OFFICERS) keep_cell_as_text(c, "原经办人");
    else if (means[0] == 0) keep_cell_as_text(c, import_sheet_label(c->sheet, c->field));
    return means;
}

/* --- amounts and rates ------------------------------------------------------------------------ */

static bool cut_suffix(struct bytes *text, const char *suffix)
{
    const bool has_it = text->n > strlen(suffix) && bytes_ends(*text, bytes_str(suffix));
    if (has_it) text->n -= strlen(suffix);
    return has_it;
}

static bool cut_wan(struct bytes *text)
{
    return cut_suffix(text, "万元") || cut_suffix(text, "万");
}

static enum column_unit unit_of_cell(const struct cell_reading *c)
{
    return c->own == NULL ? IN_NONE : c->own->unit;
}

/* Lets an amount name its own unit, and treats 无 and dashes in a text as no value. */
static struct conversion conversion_of(const struct cell_reading *c, struct bytes *text)
{
    struct conversion to = c->conversion;
    if (to.sheet == SHEET_MONEY && !to.fen && cut_wan(text)) to.power = WAN_POWER;
    if (unit_of_cell(c) == IN_PERMILLE_MONTH) (void)cut_suffix(text, "‰");
    if (to.sheet == SHEET_TEXT) to.sheet = SHEET_NAME;
    if (HAS(COLUMN_IDENTITIES)) to.sheet = SHEET_ID_NUMBER;
    to.half_width |= HAS(COLUMN_IDENTITIES | COLUMN_CASE_NUMBERS);
    return to;
}

/* 105.000 is 105 yuan, or 105,000 as some systems group digits. */
static bool may_be_grouped_by_point(struct bytes text)
{
    enum { GROUP = 3 };
    while (text.n > 0 && text.p[0] == ' ') text = bytes_slice(text, 1, text.n);
    while (text.n > 0 && text.p[text.n - 1] == ' ') text.n--;
    const size_t point = bytes_find(text, '.');
    if (point == 0 || point > GROUP || text.n != point + 1 + GROUP) return false;
    for (size_t i = 0; i < text.n; i++)
        if (i != point && !ascii_is_digit(text.p[i])) return false;
    return text.p[0] != '0' && text.p[text.n - 1] == '0';
}

/* Turns a rate a month into one a year. Text that is no number is left for the field to refuse. */
static enum gz_err annualise_rate(const struct cell_reading *c, struct bytes *text)
{
    enum { PLACES_MAX = 8, DIGITS_MAX = 12, SIZE = 48 };
    const size_t point = bytes_find(*text, '.');
    uint64_t     digits = 0, one = unit_of_cell(c) == IN_PERMILLE_MONTH ? 10 : 1;
    if (text->n > DIGITS_MAX || text->n > point + 1 + PLACES_MAX) return GZ_OK;
    for (size_t i = 0; i < text->n; i++) {
        if (i == point) continue;
        if (!ascii_is_digit(text->p[i])) return GZ_OK;
        digits = 10 * digits + (text->p[i] - (unsigned)'0');
        if (i > point) one *= 10;
    }
    char *yearly = arena_alloc(&c->r->arena, SIZE);
    if (yearly == NULL) return GZ_MEMORY;
    /* Adding `one` keeps the fraction's leading zeros, and its own digit gives way to the point. */
    const unsigned long long year = 12ULL * digits;
    const int                whole = snprintf(yearly, SIZE / 2, "%llu", year / one);
    (void)snprintf(yearly + whole, SIZE / 2, "%llu", year % one + one);
    yearly[whole] = '.';
    if (one == 1) yearly[whole] = 0;
    *text = bytes_str(yearly);
    return sheet_read_rate(RATE_PERCENT, text, &c->r->arena);
}

/* Takes the sign from -310.00 or (310.00), and returns whether there was one. */
static bool cut_minus(struct bytes *text)
{
    static const char *const signs[][2] = {{"-", ""},   {"−", ""},  {"－", ""},  {"¥-", ""},
                                           {"￥-", ""}, {"(", ")"}, {"（", "）"}};
    const struct bytes       bare = form_trim_whitespace(*text);
    for (size_t i = 0; i < COUNT_OF(signs); i++) {
        const struct bytes front = bytes_str(signs[i][0]), end = bytes_str(signs[i][1]);
        if (bare.n <= front.n + end.n || !bytes_starts(bare, front) || !bytes_ends(bare, end))
            continue;
        if (cell_sign_is_line(bare)) return false;
        *text = bytes_slice(bare, front.n, bare.n - end.n);
        return true;
    }
    return false;
}

/* --- values ----------------------------------------------------------------------------------- */

static const char *explain_defect(const struct cell_reading *c, const struct field_value *value)
{
    const int  power = c->conversion.power;
    const bool speaks_of_yuan = value->defect == CELL_MONEY || value->defect == CELL_MONEY_MARK ||
                                value->defect == CELL_MONEY_PLACES;
    if (power == 0 || !speaks_of_yuan)
        return value->hint != NULL ? value->hint : cell_defect_hint(value->defect);
    DEFER(buf_fini) struct buf said = {0};
    c->sheet->pool->has_failed |=
        buf_add_all(&said, "本列金额以", sheet_unit_name((struct sheet_unit){UNIT_YUAN, power}),
                    "为单位：请只写数字，不带货币符号和单位") != GZ_OK;
    return pool_copy_string(c->sheet->pool, buf_bytes(&said));
}

/* Systems export a day with the time of its booking. */
static enum gz_err drop_time_of_day(const struct cell_reading *c, struct bytes *text)
{
    const size_t day_size = strlen("2026-01-21");
    struct bytes moment = *text;
    if (text->n <= day_size) return GZ_OK;
    TRY(sheet_time_read(SHEET_TIME_MOMENT, &moment, &c->r->arena));
    if (moment.n >= strlen("2026-01-21 21:05:33") && moment.p[day_size] == ' ' &&
        moment.p[strlen("2026-01-21 21")] == ':')
        *text = bytes_slice(moment, 0, day_size);
    return GZ_OK;
}

/* Sets *wrong to the cause if the text is no value of the column. */
static enum gz_err convert_value(const struct cell_reading *c, struct bytes *text,
                                 const char **wrong)
{
    const struct conversion to = conversion_of(c, text);
    const enum column_unit  unit = unit_of_cell(c);
    const bool              is_monthly = unit == IN_PERMILLE_MONTH || unit == IN_PERCENT_MONTH;
    struct field_value      value = {0};
    if (c->column->type == FIELD_MONEY && to.power == 0 && may_be_grouped_by_point(*text))
        *wrong = "有三位小数，无法判断“.”是否为千分位：金额请写作 105.00 或 105000";
    if (unit == IN_PERMILLE_MONTH && bytes_find(*text, '%') < text->n)
        *wrong = "写有 %，而本列的单位是 ‰：请核对本列的单位";
    if (*wrong != NULL) return GZ_OK;
    TRY(conversion_apply(&to, *text, &c->r->arena, text, &value.defect));
    if (value.defect == CELL_NONE && text->n > 0) {
        if (is_monthly) TRY(annualise_rate(c, text));
        if (c->column->type == FIELD_DATE) TRY(drop_time_of_day(c, text));
        TRY(field_value_make(&c->sheet->layout->text.mapping.kind->fields[c->field], *text,
                             c->sheet->file->reading->source.now, &c->r->arena, &value));
    }
    if (value.defect != CELL_NONE) *wrong = explain_defect(c, &value);
    return GZ_OK;
}

/* A sign such as 不详 gives no value. In some columns that would state a fact. */
static void check_sign(const struct cell_reading *c, struct bytes sign)
{
    const bool is_nothing = bytes_eq(sign, BYTES_LIT("无")) || bytes_eq(sign, BYTES_LIT("/"));
    const bool is_none = is_nothing || cell_sign_is_line(sign) ||
                         spaced_list_contains_word(BYTES_LIT("暂无 没有"), sign);
    if (c->column->type == FIELD_MONEY && !is_nothing) FAULT("不是金额：请查明后填写，没有的填 0");
    if (HAS(COLUMN_NO_SIGNS)) FAULT(advise_on_words(c, "含义不明"));
    if (HAS(COLUMN_EMPTY_IS_NONE) && !is_none) FAULT("含义不明：请查明后填写，没有的留空");
}

static const char *cause_for_setting_aside(enum field_type type)
{
    if (type == FIELD_MONEY) return "不是确切的金额";
    return type == FIELD_DATE ? "不是有效的日期" : "无法读取";
}

/* A column's own word, such as 未登记, may elsewhere be a sign for an empty cell. */
static bool is_word_of_column(const struct cell_reading *c, struct bytes written)
{
    return c->column->words != NULL &&
           find_word(c->column, pool_copy_string(c->sheet->pool, written)) != NULL;
}

static enum gz_err read_value(const struct cell_reading *c, struct bytes written)
{
    struct bytes text = written;
    const char  *wrong = NULL;
    if (!is_word_of_column(c, written)) TRY(convert_value(c, &text, &wrong));
    if (HAS(COLUMN_LENIENT) && wrong != NULL)
        import_sheet_set_aside(c->sheet, &c->r->row, c->field,
                               cause_for_setting_aside(c->column->type));
    if (HAS(COLUMN_LENIENT) && (wrong != NULL || text.n == 0)) return GZ_OK;
    if (wrong != NULL) {
        FAULT(sheet_layout_copy_text(c->sheet->pool, bytes_str(wrong)));
        text.n = 0;
    }
    if (text.n == 0) check_sign(c, form_trim_whitespace(written));
    const char *value = c->cell->written;
    if (!bytes_eq(text, bytes_str(value))) value = pool_copy_string(c->sheet->pool, text);
    if (text.n > 0 && (c->column->words != NULL || c->column->names != NAMES_NONE))
        value = translate_word(c, value);
    POOL_APPEND(c->sheet->pool, *c->cell, &value);
    struct money amount, *sum = &c->sheet->layout->reading.sums[c->field];
    if (c->column->type != FIELD_MONEY || money_decode(text, &amount) != GZ_OK) return GZ_OK;
    if (c->cell->is_negative) *sum = money_of_fen(money_fen(*sum) - money_fen(amount));
    else if (money_add(*sum, amount, sum) != GZ_OK) FAULT("各行之和过大：请核对金额和单位");
    return GZ_OK;
}

static bool is_separator(const struct sheet_column *column, struct bytes character)
{
    return column->separators != NULL &&
           memmem(column->separators, strlen(column->separators), character.p, character.n) != NULL;
}

static enum gz_err read_values(const struct cell_reading *c, struct bytes text)
{
    if (c->column->separators == NULL) return read_value(c, text);
    for (size_t from = 0, at = 0; at < text.n && c->cell->n <= VALUES_MAX;) {
        const size_t before = at;
        const bool   ends_number = text_next_rune(text, &at) == U'号' && HAS(COLUMN_CASE_NUMBERS);
        const bool   divides = is_separator(c->column, bytes_slice(text, before, at));
        if (!divides && !ends_number && at < text.n) continue;
        const struct bytes part = bytes_slice(text, from, divides ? before : at);
        if (!field_is_blank_text(part)) TRY(read_value(c, part));
        from = at;
    }
    return GZ_OK;
}

static void read_free_text(const struct cell_reading *c)
{
    if (strcmp(c->cell->written, SHEET_UNTOLD) == 0)
        import_sheet_set_aside(c->sheet, &c->r->row, c->field, "的单元格格式无法读取");
    else if (c->cell->written[0] != 0) POOL_APPEND(c->sheet->pool, *c->cell, &c->cell->written);
}

static enum gz_err read_cell(const struct cell_reading *c, struct bytes text)
{
    c->cell->written = sheet_layout_copy_text(c->sheet->pool, text);
    if (HAS(COLUMN_FREE_TEXT)) {
        read_free_text(c);
        return GZ_OK;
    }
    if (HAS(COLUMN_NONE_IS_ZERO) && strcmp(c->cell->written, "无") == 0) text = BYTES_LIT("0");
    if (HAS(COLUMN_SIGNED)) c->cell->is_negative = cut_minus(&text);
    TRY(read_values(c, text));
    if (c->cell->n == 1 && c->cell->all[0][0] == 0) c->cell->n = 0;
    if (c->cell->n > VALUES_MAX) FAULT("一格至多 30 项：其余请导入后登记");
    /* A closed vocabulary has no word for a gap in a list. */
    POOL_EACH(value, *c->cell)
        if (c->column->words != NULL && (*value)[0] == 0) FAULT(advise_on_words(c, "无法识别"));
    return GZ_OK;
}

/* --- sums of columns -------------------------------------------------------------------------- */

static int64_t signed_fen_of(const struct import_cell *cell)
{
    struct money amount;
    if (cell->n == 0 || money_decode(bytes_str(cell->all[0]), &amount) != GZ_OK) return 0;
    return cell->is_negative ? -money_fen(amount) : money_fen(amount);
}

/* A sum is set aside as a whole if one of its parts is. */
static enum gz_err add_cell_to_sum(const struct cell_reading *c, struct bytes text)
{
    DEFER(buf_fini) struct buf written = {0};
    const struct import_cell   before = *c->cell;
    char                       sum[MONEY_TEXT_SIZE];
    *c->cell = (struct import_cell){.set_aside = before.set_aside, .is_wrong = before.is_wrong};
    TRY(read_cell(c, text));
    TRY(buf_add_all(&written, before.written, " + ", c->cell->written));
    c->cell->written = pool_copy_string(c->sheet->pool, buf_bytes(&written));
    if (before.n + c->cell->n == 0) return GZ_OK;
    const int64_t fen = signed_fen_of(&before) + signed_fen_of(c->cell);
    const char   *value =
        pool_copy_string(c->sheet->pool, bytes_str(money_encode(money_of_fen(llabs(fen)), sum)));
    c->cell->is_negative = fen < 0;
    c->cell->all = NULL;
    c->cell->n = 0;
    POOL_APPEND(c->sheet->pool, *c->cell, &value);
    if (c->cell->set_aside != NULL)
        import_sheet_set_aside(c->sheet, &c->r->row, c->field, c->cell->set_aside);
    return GZ_OK;
}

static enum gz_err read_field(struct row_reading *r, size_t field, const struct file_column *own,
                              struct conversion conversion, struct bytes text)
{
    const struct cell_reading c = {
        r, r->sheet, own, conversion, &r->sheet->kind->columns[field], field, &r->row.cells[field]};
    if (field_is_blank_text(text)) return GZ_OK;
    const bool is_addend = c.column->type == FIELD_MONEY && c.cell->written != NULL;
    return is_addend ? add_cell_to_sum(&c, text) : read_cell(&c, text);
}

enum gz_err sheet_cells_read(struct row_reading *r, size_t index, size_t field, struct bytes text)
{
    const struct sheet_layout *l = r->sheet->layout;
    return read_field(r, field, l->of_mapping[index], l->text.mapping.columns[index].conversion,
                      text);
}

enum gz_err sheet_cells_read_constant(struct row_reading *r, size_t field, struct bytes text)
{
    return read_field(r, field, NULL, (struct conversion){0}, text);
}

enum gz_err sheet_cells_read_answer(struct row_reading *r, size_t field, struct bytes text)
{
    struct conversion typed = {0};
    typed_cell_enable_lenient_parsing(&r->sheet->layout->mapped.fields[field], &typed);
    return read_field(r, field, NULL, typed, text);
}

/* --- values that no field takes --------------------------------------------------------------- */

enum { VALUE_SIZE_MAX = 256, VALUE_MEMORY = 4 * VALUE_SIZE_MAX + CONVERSION_ROOM };

/* A trillion yuan. A row of smaller amounts can be added without overflow. */
constexpr int64_t AMOUNT_FEN_MAX = 100000000000000;

/* A formula's result is seldom rounded to the fen. */
static struct bytes cut_fractions_of_fen(struct bytes text, int power)
{
    const int    places = power > -2 ? power + 2 : 1; /* A point needs a digit after it. */
    const size_t end = bytes_find(text, '.') + 1 + (size_t)places;
    for (size_t i = end; i < text.n; i++)
        if (!ascii_is_digit(text.p[i])) return text;
    if (end < text.n) text.n = end;
    return text;
}

enum gz_err sheet_cells_read_amount(struct bytes text, int power, int64_t *fen)
{
    uint8_t           memory[VALUE_MEMORY];
    struct arena      arena = {.p = memory, .cap = sizeof memory};
    struct conversion to = {0};
    enum cell_defect  defect = CELL_NONE;
    struct money      amount;
    if (field_is_blank_text(text) || text.n > VALUE_SIZE_MAX) return GZ_OK;
    typed_cell_enable_lenient_parsing(&(struct kind_field){.type = FIELD_MONEY}, &to);
    to.power = cut_wan(&text) ? WAN_POWER : power;
    TRY(conversion_apply(&to, cut_fractions_of_fen(text, to.power), &arena, &text, &defect));
    if (defect != CELL_NONE || money_decode(text, &amount) != GZ_OK) return GZ_OK;
    if (money_fen(amount) < AMOUNT_FEN_MAX) *fen = money_fen(amount);
    return GZ_OK;
}

/* Returns the text as a field of the type would store it, or else unchanged. */
static const char *rewrite_as(enum field_type type, const char *text, char out[VALUE_SIZE_MAX])
{
    uint8_t           memory[VALUE_MEMORY];
    struct arena      arena = {.p = memory, .cap = sizeof memory};
    struct conversion to = {0};
    enum cell_defect  defect = CELL_NONE;
    struct bytes      value = bytes_str(text);
    typed_cell_enable_lenient_parsing(&(struct kind_field){.type = type}, &to);
    if (value.n >= VALUE_SIZE_MAX ||
        conversion_apply(&to, value, &arena, &value, &defect) != GZ_OK || value.n == 0)
        return text;
    (void)snprintf(out, VALUE_SIZE_MAX, "%.*s", (int)value.n, (const char *)value.p);
    return out;
}

bool sheet_cells_are_alike(const char *a, const char *b)
{
    static const enum field_type types[] = {FIELD_DATE, FIELD_MONEY};
    for (size_t i = 0; i < COUNT_OF(types); i++) {
        char                      x[VALUE_SIZE_MAX], y[VALUE_SIZE_MAX];
        const struct import_value other = {rewrite_as(types[i], b, y), SET_BY_IMPORT};
        if (import_comparison_of(rewrite_as(types[i], a, x), other) == VALUE_EQUAL) return true;
    }
    return false;
}
