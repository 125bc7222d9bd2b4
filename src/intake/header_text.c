#include "intake/header_text.h"

#include "base/text.h"
#include "intake/field_value.h"

static bool is_header_whitespace(uint32_t r)
{
    return field_is_blank(r) || r == '\n' || r == '\r' || r == '\t';
}

/* Returns the next character that is not whitespace, or 0 at the end. */
static uint32_t next_non_space_char(struct bytes text, size_t *at)
{
    while (*at < text.n) {
        const uint32_t r = text_next_rune(text, at);
        if (!is_header_whitespace(r)) return r;
    }
    return 0;
}

bool header_text_is(struct bytes cell, struct bytes header)
{
    if (bytes_eq(cell, header)) return true;
    for (size_t i = 0, j = 0;;) {
        const uint32_t a = next_non_space_char(cell, &i), b = next_non_space_char(header, &j);
        if (a != b) return false;
        if (a == 0) return true;
    }
}

static bool is_char_in_set(uint32_t rune, const char *set)
{
    const struct bytes all = bytes_str(set);
    for (size_t at = 0; at < all.n;)
        if (text_next_rune(all, &at) == rune) return true;
    return false;
}

/* Trims whitespace and the characters in `marks` from both ends. */
static struct bytes trim_spaces_and_characters(struct bytes text, const char *marks)
{
    size_t from = 0, to = 0;
    for (size_t at = 0, before; at < text.n;) {
        before = at;
        const uint32_t r = text_next_rune(text, &at);
        if (is_header_whitespace(r) || is_char_in_set(r, marks)) continue;
        if (to == 0) from = before;
        to = at;
    }
    return bytes_slice(text, from, to);
}

/* --- parsing units and instructions in column headers ----------------------------------------- */

/* Returns true for a date pattern such as YYYY-MM-DD or 年/月/日. */
static bool is_date_pattern(struct bytes text)
{
    bool has_year = false;
    for (size_t at = 0; at < text.n;) {
        const uint32_t r = text_next_rune(text, &at);
        if (!is_header_whitespace(r) && !is_char_in_set(r, "YyMmDdHhSsT年月日时分秒-/.:："))
            return false;
        has_year |= is_char_in_set(r, "Yy年");
    }
    return has_year;
}

/* Returns true for an instruction on filling in the column, such as 必填 ("required"). */
static bool is_fill_in_instruction(struct bytes text)
{
    static const char *const begins[] = {"必填", "选填",   "必录",   "必输", "非必", "可空",
                                         "可选", "可不填", "可为空", "格式", "示例", "例",
                                         "如",   "文本",   "人民币", "RMB",  "CNY"};
    for (size_t i = 0; i < COUNT_OF(begins); i++)
        if (bytes_starts(text, bytes_str(begins[i]))) return true;
    return false;
}

/* Parses a remark in a column header into *out if it is a unit such as 万元 (10,000 yuan), a
 * percent sign, an instruction such as 必填 ("required") or a date pattern. Returns false for any
 * other text, which is part of the column's name. */
static bool parse_header_remark(struct bytes text, struct header_text *out)
{
    static const char percent[][4] = {"%", "％"};
    text = trim_spaces_and_characters(text, "");
    struct sheet_unit unit = sheet_unit_parse(text);
    if (unit.says == UNIT_UNSAID) unit = sheet_unit_stated(text);
    if (unit.says > UNIT_UNCLEAR) {
        out->unit = sheet_unit_join(out->unit, unit);
        return true;
    }
    for (size_t i = 0; i < COUNT_OF(percent); i++)
        if (bytes_ends(text, bytes_str(percent[i])) && text.n <= strlen("单位：％"))
            return out->is_percent = true;
    return is_fill_in_instruction(text) || is_date_pattern(text);
}

/* If the text ends with a bracketed part, returns the offset of its opening bracket and sets
 * *inside. Otherwise returns text.n. */
static size_t find_trailing_brackets(struct bytes text, struct bytes *inside)
{
    size_t   open = text.n, behind = 0, close = text.n;
    uint32_t last = 0;
    for (size_t at = 0, before; at < text.n;) {
        before = at;
        last = text_next_rune(text, &at);
        if (is_char_in_set(last, "（([【〔")) open = before, behind = at;
        close = before;
    }
    if (!is_char_in_set(last, "）)]】〕") || open == text.n) return text.n;
    *inside = bytes_slice(text, behind, close);
    return open;
}

/* Finds a currency unit after a slash in a column header, as in 还本金额/万元 ("principal
 * repaid/10,000 yuan"). Returns the slash's offset, or text.n if there is no such unit. */
static size_t find_currency_unit_after_slash(struct bytes text, struct bytes *unit)
{
    const size_t at = bytes_find(text, '/');
    *unit = bytes_slice(text, at < text.n ? at + 1 : at, text.n);
    return sheet_unit_parse(*unit).says == UNIT_UNSAID ? text.n : at;
}

/* Finds a currency unit that directly follows an amount's name in a column header, as in
 * 还本金额万元 ("principal repaid 10,000 yuan"). The unit is often on a second line. Returns its
 * offset, or text.n. */
static size_t find_unbracketed_currency_unit_at_end(struct bytes text, struct bytes *unit)
{
    static const char *const amounts[] = {"额", "息", "金", "费", "款"};
    size_t                   at = text.n;
    while (at > 0) {
        while (at > 0 && (text.p[--at] & 0xc0) == 0x80) {
        }
        const struct bytes before = trim_spaces_and_characters(bytes_slice(text, 0, at), "");
        *unit = bytes_slice(text, at, text.n);
        for (size_t i = 0; i < COUNT_OF(amounts); i++)
            if (bytes_ends(before, bytes_str(amounts[i])))
                return sheet_unit_parse(*unit).says == UNIT_UNSAID ? text.n : at;
    }
    return text.n;
}

struct header_text header_text_read(struct bytes cell)
{
    static const char  marks[] = "*＊★☆※●▲△◆:：";
    struct header_text out = {.name = cell};
    if (cell.n > HEADER_TEXT_MAX) return out;
    out.name = trim_spaces_and_characters(cell, marks);
    for (;;) {
        struct bytes inside;
        size_t       at = find_trailing_brackets(out.name, &inside);
        if (at == out.name.n) at = find_currency_unit_after_slash(out.name, &inside);
        if (at == out.name.n) at = find_unbracketed_currency_unit_at_end(out.name, &inside);
        if (at == out.name.n || at == 0 || !parse_header_remark(inside, &out)) return out;
        out.name = trim_spaces_and_characters(bytes_slice(out.name, 0, at), marks);
    }
}

bool header_text_counts_rows(struct bytes cell)
{
    static const char *const names[] = {"序号", "行号", "序", "项次", "顺序号",
                                        "No.",  "NO.",  "No", "NO",   "№"};
    for (size_t i = 0; i < COUNT_OF(names); i++)
        if (header_text_is(cell, bytes_str(names[i]))) return true;
    return false;
}
