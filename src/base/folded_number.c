#include "base/folded_number.h"

#include "base/text.h"

static uint32_t full_width_to_ascii(uint32_t r)
{
    if (r >= 0xff01 && r <= 0xff5e) return r - 0xff01 + '!';
    return r == 0x3000 ? ' ' : r;
}

static bool is_upper_case_or_digit(uint8_t c)
{
    return (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

static bool is_loan_number_separator(uint32_t r)
{
    if (r < 0x80) return !is_upper_case_or_digit((uint8_t)r) && !(r >= 'a' && r <= 'z');
    return (r >= 0x2010 && r <= 0x2015) || r == 0x2212;
}

enum gz_err folded_number_add(struct bytes number, struct buf *out)
{
    const size_t begin = out->n;
    bool         has_mark = false;
    for (size_t at = 0; at < number.n;) {
        uint8_t  bytes[4];
        uint32_t r = full_width_to_ascii(text_next_rune(number, &at));
        if (is_loan_number_separator(r)) {
            has_mark = true;
            continue;
        }
        if (has_mark && out->n > begin) TRY(buf_add_byte(out, '-'));
        has_mark = false;
        if (r >= 'a' && r <= 'z') r -= 0x20;
        TRY(buf_add(out, (struct bytes){bytes, text_put_rune(r, bytes)}));
    }
    return GZ_OK;
}

static bool is_digit_at(struct bytes text, size_t at)
{
    return at < text.n && text.p[at] >= '0' && text.p[at] <= '9';
}

enum gz_err append_number_for_fuzzy_match(struct bytes number, struct buf *out)
{
    DEFER(buf_fini) struct buf folded = {0};
    TRY(folded_number_add(number, &folded));
    const struct bytes text = buf_bytes(&folded);
    for (size_t from = 0, to = 0; from < text.n; from = to + (to < text.n && text.p[to] == '-')) {
        const bool is_digits = is_digit_at(text, from);
        if (from > 0) TRY(buf_add_byte(out, '-'));
        while (is_digits && text.p[from] == '0' && is_digit_at(text, from + 1)) from++;
        for (to = from; to < text.n && text.p[to] != '-' && is_digit_at(text, to) == is_digits;)
            to++;
        TRY(buf_add(out, bytes_slice(text, from, to)));
    }
    return GZ_OK;
}

bool loan_number_is_normalised(struct bytes number)
{
    bool was_mark = true; /* Starts as true, so that a leading dash is rejected. */
    for (size_t i = 0; i < number.n; i++) {
        const bool is_dash = number.p[i] == '-';
        if (is_dash ? was_mark : !is_upper_case_or_digit(number.p[i])) return false;
        was_mark = is_dash;
    }
    return !was_mark;
}
