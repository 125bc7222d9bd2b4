#include "app/form/input_form.h"

#include <stdio.h>
#include <string.h>

#include "app/form/court_hour.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/font.h"
#include "document/glyph.h"
#include "document/printed_text.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/field_value.h"
#include "litigation/json_value_parsers.h"
#include "litigation/suit_json_reader.h"

enum { TEXT_MAX = 100, LONG_MAX_CHARACTERS = 1000, LINES_MAX = 20, FIGURES_SIZE = 64 };
enum { NAMED_MAX = 8 };

/* --- trimming whitespace ---------------------------------------------------------------------- */

static bool is_blank_code_point(uint32_t code_point)
{
    uint8_t one[4];
    return !text_says_something((struct bytes){one, text_put_rune(code_point, one)});
}

struct bytes form_trim_whitespace(struct bytes text)
{
    size_t from = 0, to = 0;
    for (size_t at = 0, before = 0; at < text.n; before = at) {
        if (is_blank_code_point(text_next_rune(text, &at))) continue;
        if (to == 0) from = before;
        to = at;
    }
    return bytes_slice(text, from, to);
}

bool form_next_line(struct bytes *rest, struct bytes *line)
{
    *line = (struct bytes){0};
    while (rest->n > 0 && line->n == 0) {
        const size_t end = bytes_find(*rest, '\n');
        *line = form_trim_whitespace(bytes_slice(*rest, 0, end));
        *rest = bytes_slice(*rest, end + (end < rest->n), rest->n);
    }
    return line->n > 0;
}

/* Converts a typed number or code to ASCII capitals, and removes the characters in `dropped`.
 * Full-width characters, spaces and dashes become their ASCII forms. Any other character, or
 * overlong input, leaves a '?', so that validation fails. */
static const char *normalise_typed_text(struct bytes text, const char *dropped,
                                        char out[FIGURES_SIZE])
{
    size_t n = 0;
    for (size_t at = 0; at < text.n && n < FIGURES_SIZE - 1;) {
        uint32_t r = text_next_rune(text, &at);
        if (r >= 0xff01 && r <= 0xff5e) r -= 0xfee0;
        if (r >= 'a' && r <= 'z') r -= 'a' - 'A';
        if ((r >= 0x2010 && r <= 0x2015) || r == 0x2212) r = '-';
        if (is_blank_code_point(r)) r = ' ';
        if (r >= 0x80 || n == FIGURES_SIZE - 2) r = '?';
        if (strchr(dropped, (int)r) == NULL) out[n++] = (char)r;
    }
    out[n] = 0;
    return out;
}

static size_t count_digits(const char *text)
{
    return strspn(text, "0123456789");
}

/* --- parsing an answer by its field's type ---------------------------------------------------- */

enum gz_err form_reject_value(struct form_value *v, const char *message)
{
    TRY(buf_add_str(&v->error_message, message));
    return GZ_MALFORMED;
}

enum gz_err form_set_value(struct form_value *v, json_t *json)
{
    json_decref(v->json);
    v->json = json;
    return json == NULL ? GZ_MEMORY : GZ_OK;
}

static json_t *json_string_from_bytes(struct bytes text)
{
    return json_stringn((const char *)text.p, text.n);
}

static enum gz_err check_length_limit(struct form_value *v, size_t n, unsigned max,
                                      const char *unit)
{
    if (n <= max) return GZ_OK;
    TRY(buf_addf(&v->error_message, "内容过长：最多 %u %s", max, unit));
    return GZ_MALFORMED;
}

enum gz_err form_check_text_length(struct form_value *v, unsigned max_chars)
{
    size_t characters = 0;
    for (size_t i = 0; i < v->text.n; i++) characters += (v->text.p[i] & 0xc0) != 0x80;
    return check_length_limit(v, characters, max_chars, "个字");
}

/* Lists the text's unprintable characters for an error message, without repeats and up to a limit.
 * Text from staff must also meet the stricter character rules for a suit's documents. */
static enum gz_err list_unprintable_characters(const struct form_value *v, struct glyphs *g,
                                               struct buf *out)
{
    const struct repertoire fonts = court_document_font_coverage(g);
    size_t                  named = 0;
    for (size_t at = 0, before = 0; at < v->text.n; before = at) {
        const uint32_t     rune = text_next_rune(v->text, &at);
        const struct bytes one = bytes_slice(v->text, before, at);
        const bool is_reserved = v->form->author == FORM_BY_STAFF && !text_is_hidden_rune(rune) &&
                                 !suit_text_is_printable(one);
        if (!is_reserved && !printed_text_lacks_glyph(&fonts, rune)) continue;
        if (memmem(v->text.p, before, one.p, one.n) != NULL) continue;
        if (named++ == NAMED_MAX) return buf_add_str(out, "等");
        TRY(buf_add_str(out, "“"));
        TRY(append_char_or_code_point_if_invisible(rune, out));
        TRY(buf_add_str(out, "”"));
    }
    return GZ_OK;
}

/* Refuses a text with characters that the fonts cannot print. If no fonts are installed, every text
 * passes, because printing then reports the true cause. */
static enum gz_err check_text_is_printable(struct form_value *v)
{
    DEFER(glyphs_free) struct glyphs *own = NULL;
    DEFER(wiped_buf_fini) struct buf  names = {0};
    const enum gz_err                 e = v->form->fonts != NULL ? GZ_OK : glyphs_new(NULL, &own);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(list_unprintable_characters(v, own != NULL ? own : fonts_glyphs(v->form->fonts), &names));
    if (names.n == 0) return GZ_OK;
    TRY(buf_addf(&v->error_message, "含有无法打印的字符%.*s：请删除或改用常用字", (int)names.n,
                 (const char *)names.p));
    return form_reject_value(v, v->form->author == FORM_BY_STAFF
                                    ? ""
                                    : "。要用维吾尔文、藏文、蒙古文等文字陈述，请写在纸上，"
                                      "拍照后作为证据提交，或把纸质件交给法院");
}

/* Converts the user's text to the form in which a court document prints it, so that later checks
 * and readers see exactly what will be printed. */
static enum gz_err convert_to_printed_text(struct form_value *v, enum line_end_printing_mode as)
{
    TRY(check_text_is_printable(v));
    TRY(printed_text_add(NULL, v->text, as, &v->printed));
    v->text = form_trim_whitespace(buf_bytes(&v->printed));
    return v->text.n > 0 ? GZ_OK : form_reject_value(v, "未填写");
}

static enum gz_err check_line_count(struct form_value *v, size_t n)
{
    return check_length_limit(v, n, v->field->lines_max != 0 ? v->field->lines_max : LINES_MAX,
                              "行");
}

static enum gz_err parse_text_field(struct form_value *v)
{
    const enum form_type type = v->field->type;
    const bool           is_long = type == TYPED_LONG || type == TYPED_LINES;
    const unsigned       usual = is_long ? LONG_MAX_CHARACTERS : TEXT_MAX;
    TRY(form_check_text_length(v, v->field->max != 0 ? v->field->max : usual));
    if (type != TYPED_PARTY && (v->form->fonts != NULL || v->form->author == FORM_BY_PARTY))
        TRY(convert_to_printed_text(v, is_long ? PRINTED_MULTILINE : PRINTED_SINGLE_LINE));
    if (type != TYPED_LINES) return form_set_value(v, json_string_from_bytes(v->text));
    TRY(form_set_value(v, json_array()));
    for (struct bytes rest = v->text, line; form_next_line(&rest, &line);)
        TRY(json_append(v->json, json_string_from_bytes(line)));
    return check_line_count(v, json_array_size(v->json));
}

/* Rewrites a day as papers write it, 2026年3月1日, to 2026-03-01. Another text stays as it is. */
static const char *normalise_typed_day(struct bytes typed, char out[FIGURES_SIZE])
{
    static const char *const units[] = {"年", "月", "日"};
    uint64_t                 parts[COUNT_OF(units)];
    struct bytes             rest = typed;
    for (size_t i = 0; i < COUNT_OF(units); i++) {
        const uint8_t *unit = memmem(rest.p, rest.n, units[i], strlen(units[i]));
        const size_t   n = unit == NULL ? 0 : (size_t)(unit - rest.p);
        const char    *digits = normalise_typed_text(bytes_slice(rest, 0, n), " ", out);
        if (text_to_u64(bytes_str(digits + (digits[0] == '0')), INPUT_YEAR_LAST, &parts[i]) !=
            GZ_OK)
            return normalise_typed_text(typed, "", out);
        rest = bytes_slice(rest, n + strlen(units[i]), rest.n);
    }
    if (rest.n > 0) return normalise_typed_text(typed, "", out);
    (void)snprintf(out, FIGURES_SIZE, "%04d-%02d-%02d", (int)parts[0], (int)parts[1],
                   (int)parts[2]);
    return out;
}

static enum gz_err parse_date_field(struct form_value *v)
{
    char        text[FIGURES_SIZE];
    struct date day;
    if (!input_date_decode(bytes_str(normalise_typed_day(v->text, text)), &day))
        return form_reject_value(v, "日期格式有误：应为 2026-03-01，年份在 1990 至 2099 之间");
    v->number = date_to_days(day);
    if (v->field->type == TYPED_DAY && v->number > date_to_days(v->form->today))
        return form_reject_value(v, "晚于今日：请核对日期，尚未发生的请在发生后登记");
    return form_set_value(v, json_string(text));
}

static enum gz_err parse_time_of_day_field(struct form_value *v)
{
    char        padded[FIGURES_SIZE + 1] = "0";
    const char *t =
        count_digits(normalise_typed_text(v->text, "", padded + 1)) == 1 ? padded : padded + 1;
    if (count_digits(t) != 2 || t[2] != ':' || count_digits(t + 3) != 2 || t[5] != 0 ||
        strcmp(t, "24") > 0 || t[3] > '5')
        return form_reject_value(v, "格式应为 09:00");
    if (t != padded) return form_set_value(v, json_string(t));
    return form_set_value(v, json_sprintf("%02d%s", court_hour_of_clock(t[1] - '0'), t + 2));
}

/* Rejects a comma or space before fewer than three digits, since it may be meant as the decimal
 * point: 1,2 is not 12. */
static enum gz_err parse_money_field(struct form_value *v)
{
    char         text[FIGURES_SIZE];
    struct money amount = {0};
    if (bytes_ends(v->text, BYTES_LIT("元"))) v->text.n -= strlen("元");
    bool fits = input_money_decode(bytes_str(normalise_typed_text(v->text, ", ", text)), &amount);
    for (const char *c = normalise_typed_text(v->text, "", text); *c != 0; c++)
        if ((*c == ',' || *c == ' ') && count_digits(c + 1) > 0) fits &= count_digits(c + 1) >= 3;
    v->number = money_fen(amount);
    if (fits && (v->number > 0 || v->field->may_be_zero))
        return form_set_value(v, json_of_money(amount));
    return form_reject_value(v, v->field->may_be_zero ? "金额格式有误：应为 12000.00，没有的填 0"
                                                      : "请填写大于零的金额，单位为元，如 8000.00");
}

static enum gz_err parse_whole_number_field(struct form_value *v)
{
    char        text[FIGURES_SIZE];
    const char *digits = normalise_typed_text(v->text, " ", text);
    uint64_t    n;
    while (digits[0] == '0' && digits[1] != 0) digits++;
    if (text_to_u64(bytes_str(digits), v->field->max, &n) != GZ_OK) {
        TRY(buf_addf(&v->error_message, "须为 0 至 %u 的整数", v->field->max));
        return GZ_MALFORMED;
    }
    v->number = (int64_t)n;
    return form_set_value(v, json_string(digits));
}

static enum gz_err parse_choice_field(struct form_value *v)
{
    for (const struct form_choice *c = v->field->choices; c != NULL && c->word != NULL; c++) {
        const char *code = c->code != NULL ? c->code : c->word;
        v->number = c - v->field->choices;
        if (bytes_eq(v->text, bytes_str(c->word)) || bytes_eq(v->text, bytes_str(code)))
            return code[0] == 0 ? GZ_OK : form_set_value(v, json_string(code));
    }
    for (v->number = 0; (size_t)v->number < json_array_size(v->field->options); v->number++) {
        const char *word = json_string_value(json_array_get(v->field->options, (size_t)v->number));
        if (bytes_eq(v->text, bytes_str(word))) return form_set_value(v, json_string(word));
    }
    return form_reject_value(v, "不是有效选项：请从列出的选项中选择");
}

/* A mobile number may be prefixed by the country code or a 0. But "010" begins a Beijing
 * landline. */
static enum gz_err parse_phone_field(struct form_value *v)
{
    enum { MOBILE_DIGITS = 11, LANDLINE_DIGITS_MIN = 7, LANDLINE_DIGITS_MAX = 20 };
    static const char *const fronts[] = {"", "+86", "0086", "86", "0"};
    char                     text[FIGURES_SIZE];
    if (v->field->may_be_unknown && bytes_eq(v->text, BYTES_LIT("不详")))
        return form_set_value(v, json_string_from_bytes(v->text));
    size_t n = strlen(normalise_typed_text(v->text, " -().", text));
    for (size_t i = 0; i < COUNT_OF(fronts); i++) {
        if (n != strlen(fronts[i]) + MOBILE_DIGITS) continue;
        const char *own = text + strlen(fronts[i]);
        if (bytes_starts(bytes_str(text), bytes_str(fronts[i])) && own[0] == '1' &&
            (i == 0 || own[1] != '0') && count_digits(own) == MOBILE_DIGITS)
            return form_set_value(v, json_string(own));
    }
    n = count_digits(text);
    if (text[n] == 0 && text[0] != '1' && n >= LANDLINE_DIGITS_MIN && n <= LANDLINE_DIGITS_MAX)
        return form_set_value(v, json_string(normalise_typed_text(v->text, " ().", text)));
    TRY(buf_add_str(&v->error_message, "请填写 11 位手机号或带区号的固定电话，如 0531-12345678"));
    return form_reject_value(v, v->field->may_be_unknown ? "；无法查明的填“不详”" : "");
}

/* Splits a line at whitespace into answers for the columns. The last column takes the rest. */
static json_t *split_line_into_columns(const struct form_field *columns, struct bytes line)
{
    json_t *row = json_object();
    for (const struct form_field *c = columns; c->key != NULL; c++) {
        size_t end = c[1].key == NULL ? line.n : 0;
        for (size_t at = end; at < line.n && !is_blank_code_point(text_next_rune(line, &at));)
            end = at;
        json_member_set(row, c->key, bytes_slice(line, 0, end));
        line = form_trim_whitespace(bytes_slice(line, end, line.n));
    }
    return row;
}

static enum gz_err parse_table_field(struct form_value *v, json_t *given)
{
    DEFER(json_unref) json_t *rows = json_is_array(given) ? json_incref(given) : json_array();
    for (struct bytes rest = v->text, line; form_next_line(&rest, &line);)
        TRY(json_append(rows, split_line_into_columns(v->field->columns, line)));
    TRY(check_line_count(v, json_array_size(rows)));
    TRY(form_set_value(v, json_array()));
    for (size_t i = 0; i < json_array_size(rows); i++) {
        DEFER(buf_fini) struct buf   why = {0};
        DEFER(form_fini) struct form row = form_make_nested(v->form, json_array_get(rows, i));
        const enum gz_err            e = form_read(&row, v->field->columns, &why);
        if (e != GZ_MALFORMED) TRY(e);
        else
            TRY(buf_addf(&v->error_message, "%s第 %zu 行的%.*s", v->error_message.n > 0 ? "。" : "",
                         i + 1, (int)why.n, (const char *)why.p));
        if (json_array_append(v->json, row.values) != 0) return GZ_MEMORY;
    }
    return v->error_message.n > 0 ? GZ_MALFORMED : GZ_OK;
}

static enum gz_err parse_field_by_type(struct form_value *v, json_t *given)
{
    char text[FIGURES_SIZE];
    switch (v->field->type) {
    case TYPED_ROWS: return parse_table_field(v, given);
    case TYPED_DAY:
    case TYPED_ANY_DAY: return parse_date_field(v);
    case TYPED_HOUR: return parse_time_of_day_field(v);
    case TYPED_MONEY: return parse_money_field(v);
    case TYPED_WHOLE: return parse_whole_number_field(v);
    case TYPED_CHOICE: return parse_choice_field(v);
    case TYPED_PHONE: return parse_phone_field(v);
    case TYPED_NUMBER:
        return form_set_value(v, json_string(normalise_typed_text(v->text, " ", text)));
    default: return parse_text_field(v);
    }
}

/* --- reading a whole form --------------------------------------------------------------------- */

static enum gz_err parse_field_answer(struct form_value *v)
{
    const struct form_field *f = v->field;
    json_t                  *given = json_object_get(v->form->body, f->key);
    const bool               is_number =
        json_is_integer(given) && (v->form->accepts_json_integers || f->type == TYPED_WHOLE);
    const bool                is_rows = f->type == TYPED_ROWS && json_is_array(given);
    const bool                is_kept = v->form->is_stored && f->type == TYPED_TEXT;
    DEFER(json_unref) json_t *text =
        is_number ? json_sprintf("%lld", json_integer_value(given)) : json_incref(given);
    if (text != NULL && !json_is_null(text) && !json_is_string(text) && !is_rows)
        return form_reject_value(v, "须为文本");
    if (json_is_string(text)) v->text = json_string_bytes(text);
    if (!is_kept) v->text = form_trim_whitespace(v->text);
    if (v->text.n == 0 && json_array_size(given) == 0)
        return f->is_optional ? GZ_OK : form_reject_value(v, "未填写");
    const enum gz_err e =
        is_kept ? form_set_value(v, json_incref(text)) : parse_field_by_type(v, given);
    if (e == GZ_MALFORMED && f->error_message != NULL) {
        v->error_message.n = 0;
        return form_reject_value(v, f->error_message);
    }
    return e == GZ_OK && v->json != NULL && f->check != NULL ? f->check(v) : e;
}

void form_read_field(struct form *form, const struct form_field *f)
{
    struct form_value v = {.form = form, .field = f};
    if (form->values == NULL) form->values = json_object();
    if (form->errors == NULL) form->errors = json_object();
    enum gz_err e =
        f->type == TYPED_FILE || f->type == TYPED_SECRET ? GZ_OK : parse_field_answer(&v);
    if (e == GZ_MALFORMED) {
        json_t *sentence = json_sprintf("“%s”%.*s", f->label, (int)v.error_message.n,
                                        (const char *)v.error_message.p);
        e = json_put(form->errors, f->key, sentence);
    } else if (e == GZ_OK && v.json != NULL && json_object_set(form->values, f->key, v.json) != 0)
        e = GZ_MEMORY;
    if (e != GZ_OK) form->failure = e;
    json_decref(v.json);
    wiped_buf_fini(&v.error_message);
    wiped_buf_fini(&v.printed);
}

enum gz_err form_finish_and_report_errors(const struct form *form, struct buf *why)
{
    const char *key, *between = "";
    json_t     *sentence;
    TRY(form->failure);
    json_object_foreach(form->errors, key, sentence) {
        TRY(buf_add_all(why, between, json_string_value(sentence)));
        between = "。";
    }
    return json_object_size(form->errors) > 0 ? GZ_MALFORMED : GZ_OK;
}

enum gz_err form_read(struct form *form, const struct form_field *fields, struct buf *why)
{
    for (const struct form_field *f = fields; f->key != NULL; f++) form_read_field(form, f);
    return form_finish_and_report_errors(form, why);
}

static json_t *form_condition_to_json(const struct form_field_display_condition *c)
{
    return json_pack("{s:s, s:[s*, s*, s*]}", "key", c->key, "is", c->values[0], c->values[1],
                     c->values[2]);
}

json_t *form_field_to_json(const struct form_field *f)
{
    static const char *const kinds[] = {[TYPED_LONG] = "long",     [TYPED_LINES] = "long",
                                        [TYPED_ROWS] = "long",     [TYPED_DAY] = "date",
                                        [TYPED_ANY_DAY] = "date",  [TYPED_MONEY] = "money",
                                        [TYPED_CHOICE] = "choice", [TYPED_PARTY] = "choice",
                                        [TYPED_FILE] = "file",     [TYPED_SECRET] = "password"};
    json_t *choices = f->type == TYPED_CHOICE || f->type == TYPED_PARTY ? json_array() : NULL;
    for (const struct form_choice *c = f->choices; c != NULL && c->word != NULL; c++)
        json_array_append_new(choices, json_string(c->word));
    JSON_EACH(option, f->options) json_array_append(choices, option);
    return JSON_OBJECT_OF(PUT("key", f->key), PUT("label", f->label),
                          PUT_IF_ANY("kind", kinds[f->type]), PUT_IF_ANY("choices", choices),
                          PUT_IF_ANY("known", f->initial_value), PUT_IF_ANY("hint", f->hint),
                          PUT("optional", f->is_optional), PUT_IF_ANY("accept", f->accept),
                          PUT_IF(f->when != NULL, "when", form_condition_to_json(f->when)));
}

void form_declare_and_read_field(struct form *form, const struct form_field *f,
                                 const char *initial_value)
{
    struct form_field shown = *f;
    shown.initial_value = initial_value;
    if (form->fields == NULL) form->fields = json_array();
    if (json_array_append_new(form->fields, form_field_to_json(&shown)) != 0)
        form->failure = GZ_MEMORY;
    form_read_field(form, f);
}

struct form form_make_nested(const struct form *parent, const json_t *body)
{
    return (struct form){.body = body,
                         .today = parent->today,
                         .author = parent->author,
                         .fonts = parent->fonts,
                         .ctx = parent->ctx};
}

void form_fini(struct form *form)
{
    json_decref(form->fields);
    json_decref(form->values);
    json_decref(form->errors);
    *form = (struct form){0};
}
