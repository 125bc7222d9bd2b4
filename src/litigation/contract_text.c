#include "litigation/contract_text.h"

#include "base/text.h"

/* A watermark repeats a few letters on every page, so only different letters count. */
enum { READABLE_LETTERS_MIN = 12 };

static bool is_digit(uint32_t rune)
{
    return rune >= '0' && rune <= '9';
}

/* Returns the form in which a character is compared, or 0 if it is ignored. */
static uint32_t compared_form(uint32_t rune)
{
    if (rune >= U'０' && rune <= U'ｚ') rune -= U'０' - '0';
    if (rune >= 'a' && rune <= 'z') return rune - 'a' + 'A';
    const bool is_common_han = rune >= U'一' && rune <= U'龥';
    return is_digit(rune) || (rune >= 'A' && rune <= 'Z') || is_common_han ? rune : 0;
}

/* Returns the next character that is compared, or 0 at the end. */
static uint32_t next_compared(struct bytes text, size_t *at)
{
    uint32_t rune = 0;
    while (rune == 0 && *at < text.n) rune = compared_form(text_next_rune(text, at));
    return rune;
}

bool contract_text_is_readable(struct bytes text)
{
    uint32_t seen[READABLE_LETTERS_MIN];
    size_t   n = 0, at = 0;
    for (uint32_t rune; n < COUNT_OF(seen) && (rune = next_compared(text, &at)) != 0;) {
        size_t i = 0;
        while (i < n && seen[i] != rune) i++;
        if (i == n && !is_digit(rune)) seen[n++] = rune;
    }
    return n == COUNT_OF(seen);
}

/* Whether `wanted` follows at `at`, and is not just the beginning of a longer number. */
static bool follows_at(struct bytes text, size_t at, struct bytes wanted)
{
    size_t   wanted_at = 0;
    uint32_t last = 0;
    for (uint32_t rune; (rune = next_compared(wanted, &wanted_at)) != 0; last = rune)
        if (next_compared(text, &at) != rune) return false;
    return !is_digit(last) || at == text.n || !is_digit(compared_form(text_next_rune(text, &at)));
}

bool contract_text_mentions(struct bytes text, struct bytes wanted)
{
    size_t         at = 0;
    const uint32_t first = next_compared(wanted, &at);
    uint32_t       before = 0;
    if (first == 0) return true;
    for (at = 0; at < text.n;) {
        const size_t   start = at;
        const uint32_t rune = compared_form(text_next_rune(text, &at));
        const bool     is_inside_number = is_digit(before) && is_digit(rune);
        if (rune == first && !is_inside_number && follows_at(text, start, wanted)) return true;
        before = rune;
    }
    return false;
}
