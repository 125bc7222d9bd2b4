#include "document/signature/pdf_value_parser.h"

#include "base/ascii.h"

/* --- Classifying bytes as PDF whitespace or delimiters ---------------------------------------- */

enum { SPACE = 1, DELIMITER = 2 };

static const uint8_t classes[256] = {
    [0] = SPACE,       ['\t'] = SPACE,    ['\n'] = SPACE,    ['\f'] = SPACE,
    ['\r'] = SPACE,    [' '] = SPACE,     ['('] = DELIMITER, [')'] = DELIMITER,
    ['<'] = DELIMITER, ['>'] = DELIMITER, ['['] = DELIMITER, [']'] = DELIMITER,
    ['{'] = DELIMITER, ['}'] = DELIMITER, ['/'] = DELIMITER, ['%'] = DELIMITER,
};

static int hex_digit(uint8_t c)
{
    if (ascii_is_digit(c)) return c - '0';
    c |= 0x20;
    return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

static void skip_blanks(struct bytes in, size_t *at)
{
    while (*at < in.n) {
        if (in.p[*at] == '%')
            while (*at < in.n && in.p[*at] != '\n' && in.p[*at] != '\r') ++*at;
        else if (classes[in.p[*at]] == SPACE) ++*at;
        else return;
    }
}

static void skip_regular_characters(struct bytes in, size_t *at)
{
    while (*at < in.n && classes[in.p[*at]] == 0) ++*at;
}

static enum gz_err skip_string(struct bytes in, size_t *at)
{
    unsigned open = 0;
    for (; *at < in.n; ++*at) {
        const uint8_t c = in.p[*at];
        if (c == '\\') ++*at;
        if (c == '(') open++;
        if (c != ')' || --open > 0) continue;
        ++*at;
        return GZ_OK;
    }
    return GZ_MALFORMED;
}

static enum gz_err skip_hex_string(struct bytes in, size_t *at)
{
    const uint8_t *end = memchr(in.p + *at, '>', in.n - *at);
    if (end == NULL) return GZ_MALFORMED;
    *at = (size_t)(end - in.p) + 1;
    return GZ_OK;
}

/* --- Splitting PDF source text into values ---------------------------------------------------- */

static bool has_two_of_byte_at(struct bytes in, size_t at, uint8_t c)
{
    return in.n - at >= 2 && in.p[at] == c && in.p[at + 1] == c;
}

/* Skips a string, name, number or keyword. */
static enum gz_err skip_scalar_value(struct bytes in, size_t *at)
{
    const uint8_t c = in.p[*at];
    if (c == '(') return skip_string(in, at);
    if (c == '<') return skip_hex_string(in, at);
    if (classes[c] != 0 && c != '/') return GZ_MALFORMED;
    ++*at;
    skip_regular_characters(in, at);
    return GZ_OK;
}

/* Moves *at past the array or dictionary that starts there, including nested ones. */
static enum gz_err skip_array_or_dictionary(struct bytes in, size_t *at)
{
    uint64_t open = 1;
    do {
        skip_blanks(in, at);
        if (*at == in.n) return GZ_MALFORMED;
        const uint8_t c = in.p[*at];
        const bool    is_array = c == '[' || c == ']';
        if (!is_array && !has_two_of_byte_at(in, *at, '<') && !has_two_of_byte_at(in, *at, '>')) {
            TRY(skip_scalar_value(in, at));
            continue;
        }
        *at += is_array ? 1 : 2;
        if (c == '[' || c == '<') {
            if (open >> PDF_NESTED_MAX != 0) return GZ_LIMIT;
            open = open << 1 | is_array;
            continue;
        }
        if ((open & 1) != is_array) return GZ_MALFORMED;
        open >>= 1;
    } while (open != 1);
    return GZ_OK;
}

static bool parse_unsigned_integer(struct bytes in, size_t *at, uint32_t *out)
{
    uint64_t     v = 0;
    const size_t from = *at;
    for (; *at < in.n && ascii_is_digit(in.p[*at]); ++*at) {
        v = v * 10 + (uint64_t)(in.p[*at] - '0');
        if (v > UINT32_MAX) return false;
    }
    *out = (uint32_t)v;
    return *at > from;
}

/* Parses an indirect reference such as "12 0 R" at *at. */
static bool read_reference(struct bytes in, size_t *at, uint32_t *number)
{
    size_t   n = *at;
    uint32_t generation;
    if (!parse_unsigned_integer(in, &n, number) || n == in.n || classes[in.p[n]] != SPACE)
        return false;
    skip_blanks(in, &n);
    if (!parse_unsigned_integer(in, &n, &generation) || n == in.n || classes[in.p[n]] != SPACE)
        return false;
    skip_blanks(in, &n);
    if (n == in.n || in.p[n] != 'R' || (n + 1 < in.n && classes[in.p[n + 1]] == 0)) return false;
    *at = n + 1;
    return true;
}

static enum gz_err read_number_or_keyword(struct bytes in, size_t *at, struct pdf_value *out)
{
    const size_t  from = *at;
    const uint8_t c = in.p[from];
    out->type = PDF_REFERENCE;
    if (ascii_is_digit(c) && read_reference(in, at, &out->number)) return GZ_OK;
    skip_regular_characters(in, at);
    out->text = bytes_slice(in, from, *at);
    const bool is_number = ascii_is_digit(c) || c == '+' || c == '-' || c == '.';
    const bool is_null = bytes_eq(out->text, BYTES_LIT("null"));
    out->type = is_number ? PDF_NUMBER : is_null ? PDF_NOTHING : PDF_WORD;
    return out->text.n > 0 ? GZ_OK : GZ_MALFORMED;
}

enum gz_err pdf_parse_next_value(struct bytes in, size_t *at, struct pdf_value *out)
{
    *out = (struct pdf_value){0};
    skip_blanks(in, at);
    if (*at == in.n) return GZ_MISSING;
    const size_t  from = *at;
    const uint8_t c = in.p[from];
    const bool    is_dictionary = has_two_of_byte_at(in, from, '<');
    if (classes[c] == 0) return read_number_or_keyword(in, at, out);
    if (c == '[' || is_dictionary) {
        const size_t bracket = is_dictionary ? 2 : 1;
        TRY(skip_array_or_dictionary(in, at));
        out->type = is_dictionary ? PDF_DICTIONARY : PDF_ARRAY;
        out->text = bytes_slice(in, from + bracket, *at - bracket);
        return GZ_OK;
    }
    TRY(skip_scalar_value(in, at));
    out->type = c == '/' ? PDF_NAME : PDF_STRING;
    out->text = bytes_slice(in, from, *at);
    return GZ_OK;
}

enum gz_err pdf_dict_next_entry(struct bytes in, size_t *at, struct pdf_value *key,
                                struct pdf_value *value)
{
    TRY(pdf_parse_next_value(in, at, key));
    if (key->type != PDF_NAME) return GZ_MALFORMED;
    const enum gz_err e = pdf_parse_next_value(in, at, value);
    return e == GZ_MISSING ? GZ_MALFORMED : e;
}

enum gz_err pdf_dict_get(struct bytes in, const char *key, struct pdf_value *out)
{
    struct pdf_value name, value;
    size_t           at = 0;
    bool             is_found = false;
    enum gz_err      e;
    *out = (struct pdf_value){0};
    while ((e = pdf_dict_next_entry(in, &at, &name, &value)) == GZ_OK) {
        if (!pdf_name_is(&name, key)) continue;
        if (is_found) return GZ_MALFORMED;
        is_found = true;
        *out = value;
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- Decoding PDF names, strings and numbers -------------------------------------------------- */

/* Returns the next decoded byte of a name, or -1 at its end. *at starts after the slash. */
static int next_decoded_name_byte(struct bytes name, size_t *at)
{
    if (*at >= name.n) return -1;
    const uint8_t c = name.p[(*at)++];
    if (c != '#' || name.n - *at < 2) return c;
    const int high = hex_digit(name.p[*at]), low = hex_digit(name.p[*at + 1]);
    if (high < 0 || low < 0) return c;
    *at += 2;
    return high << 4 | low;
}

static int decode_string_escape(struct bytes s, size_t *at)
{
    static const char letters[] = "nrtbf", meant[] = "\n\r\t\b\f";
    if (*at >= s.n) return -1;
    const uint8_t c = s.p[(*at)++];
    const char   *letter = c == 0 ? NULL : strchr(letters, c);
    if (letter != NULL) return meant[letter - letters];
    if (c < '0' || c > '7') return c;
    int v = c - '0';
    for (int i = 0; i < 2 && *at < s.n && s.p[*at] >= '0' && s.p[*at] <= '7'; i++)
        v = v * 8 + s.p[(*at)++] - '0';
    return v & 0xff;
}

/* Skips line continuations in a string: a backslash followed by a line end. */
static void skip_line_continuations(struct bytes s, size_t *at)
{
    while (s.p[*at] == '\\' && (s.p[*at + 1] == '\n' || s.p[*at + 1] == '\r'))
        *at += s.p[*at + 1] == '\r' && s.p[*at + 2] == '\n' ? 3 : 2;
}

static int next_hex_string_byte(struct bytes s, size_t *at)
{
    int high = -1;
    while (*at < s.n) {
        const int v = hex_digit(s.p[(*at)++]);
        if (v < 0) continue;
        if (high >= 0) return high << 4 | v;
        high = v;
    }
    return high < 0 ? -1 : high << 4;
}

/* Returns the next decoded byte of a string, or -1 at its end. *at starts after the opening
 * bracket. */
static int next_decoded_string_byte(struct bytes s, size_t *at)
{
    if (s.p[0] == '<') return next_hex_string_byte(s, at);
    skip_line_continuations(s, at);
    if (*at >= s.n - 1) return -1;
    const uint8_t c = s.p[(*at)++];
    return c == '\\' ? decode_string_escape(s, at) : c;
}

/* Strips a number's sign and redundant zeros: "-00.50" becomes ".5". */
static struct bytes strip_sign_and_zeros(struct bytes text, bool *is_negative)
{
    size_t from = 0, to = text.n;
    *is_negative = text.n > 0 && text.p[0] == '-';
    while (from < to && strchr("+-0", text.p[from]) != NULL) from++;
    if (bytes_find(text, '.') < text.n)
        while (to > from && text.p[to - 1] == '0') to--;
    if (to > from && text.p[to - 1] == '.') to--;
    if (from == to) *is_negative = false;
    return bytes_slice(text, from, to);
}

static bool numbers_equal(struct bytes a, struct bytes b)
{
    bool               is_negative[2];
    const struct bytes x = strip_sign_and_zeros(a, &is_negative[0]),
                       y = strip_sign_and_zeros(b, &is_negative[1]);
    return bytes_eq(x, y) && is_negative[0] == is_negative[1];
}

bool pdf_value_equal(const struct pdf_value *a, const struct pdf_value *b)
{
    if (a->type != b->type) return false;
    if (a->type == PDF_NUMBER) return numbers_equal(a->text, b->text);
    if (bytes_eq(a->text, b->text)) return true;
    if (a->type != PDF_NAME && a->type != PDF_STRING) return false;
    int (*const next)(struct bytes, size_t *) =
        a->type == PDF_NAME ? next_decoded_name_byte : next_decoded_string_byte;
    size_t i = 1, k = 1;
    int    c;
    do {
        c = next(a->text, &i);
        if (c != next(b->text, &k)) return false;
    } while (c >= 0);
    return true;
}

bool pdf_name_is(const struct pdf_value *v, const char *name)
{
    size_t at = 1;
    if (v->type != PDF_NAME) return false;
    for (; *name != 0; name++)
        if (next_decoded_name_byte(v->text, &at) != (uint8_t)*name) return false;
    return at == v->text.n;
}

/* Zero bytes and a leading byte order mark count as blank, because the string may be UTF-16. */
bool pdf_string_is_blank(const struct pdf_value *v)
{
    size_t at = 1;
    int    c;
    if (v->type != PDF_STRING) return false;
    const int first = next_decoded_string_byte(v->text, &at),
              second = next_decoded_string_byte(v->text, &at);
    if (first != 0xfe || second != 0xff) at = 1;
    while ((c = next_decoded_string_byte(v->text, &at)) == 0 || c == ' ') continue;
    return c < 0;
}

bool pdf_value_to_u32(const struct pdf_value *v, uint32_t *out)
{
    size_t at = 0;
    return v->type == PDF_NUMBER && parse_unsigned_integer(v->text, &at, out) && at == v->text.n;
}

bool pdf_number_in_thousandths(const struct pdf_value *v, int64_t *out)
{
    const bool is_signed = v->text.n > 0 && (v->text.p[0] == '-' || v->text.p[0] == '+');
    /* `behind` counts the characters read from the decimal point onwards. */
    size_t     at = is_signed, behind = 0;
    int64_t    n = 0;
    if (v->type != PDF_NUMBER) return false;
    for (; at < v->text.n; at++) {
        const uint8_t c = v->text.p[at];
        if (c == '.' ? behind > 0 : !ascii_is_digit(c)) return false;
        if (c != '.' && behind <= 3) n = n * 10 + (c - '0');
        behind += behind > 0 || c == '.';
        if (n > INT32_MAX) return false;
    }
    for (; behind < 4; behind += behind == 0 ? 2 : 1) n *= 10;
    *out = v->text.p[0] == '-' ? -n : n;
    return true;
}

enum gz_err pdf_string_to_utf16(const struct pdf_value *v, struct buf *out)
{
    size_t       at = 1;
    int          c;
    const size_t from = out->n;
    if (v->type != PDF_STRING) return GZ_OK;
    while ((c = next_decoded_string_byte(v->text, &at)) >= 0) TRY(buf_add_byte(out, (uint8_t)c));
    const size_t n = out->n - from;
    if (n >= 2 && out->p[from] == 0xfe && out->p[from + 1] == 0xff) {
        memmove(out->p + from, out->p + from + 2, n - 2);
        out->n -= 2;
        return GZ_OK;
    }
    TRY(buf_reserve(out, n));
    for (size_t i = n; i > 0; i--) { /* Widen to UTF-16 in place, working backwards. */
        out->p[from + 2 * i - 1] = out->p[from + i - 1];
        out->p[from + 2 * i - 2] = 0;
    }
    out->n += n;
    return GZ_OK;
}
