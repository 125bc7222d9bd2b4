#include "litigation/lenient_text_compare.h"

#include "base/text.h"

/* Returns the form in which a character is compared, or 0 if it is ignored. */
static uint32_t normalise_rune_for_compare(uint32_t rune)
{
    enum { WIDE = 0xFF01, WIDE_END = 0xFF5E, WIDER = WIDE - '!' };
    static const struct {
        uint32_t from, to;
    } same[] = {{' ', 0},         {'\t', 0},        {0x3000, 0},  {'x', 'X'},
                {0x00B7, 0x2022}, {0x30FB, 0x2022}, {0x2014, '-'}};
    if (rune >= WIDE && rune <= WIDE_END) rune -= WIDER; /* maps full-width characters to ASCII */
    for (size_t i = 0; i < COUNT_OF(same); i++)
        if (same[i].from == rune) return same[i].to;
    return rune;
}

/* Returns the next character that counts in a comparison, or 0 at the end. The text must be valid
 * UTF-8. */
static uint32_t next_significant_rune(struct bytes text, size_t *offset)
{
    while (*offset < text.n) {
        const uint32_t rune = normalise_rune_for_compare(text_next_rune(text, offset));
        if (rune != 0) return rune;
    }
    return 0;
}

/* Whether this is a Han character outside the 20,902 that GBK has. */
static bool is_han_character_outside_gbk(uint32_t rune)
{
    enum {
        HAN_A = 0x3400,
        HAN_A_END = 0x4DBF,
        GBK_END = 0x9FA5,
        HAN_END = 0x9FFF,
        HAN_B = 0x20000
    };
    return (rune >= HAN_A && rune <= HAN_A_END) || (rune > GBK_END && rune <= HAN_END) ||
           rune >= HAN_B;
}

enum text_match_result texts_compare_leniently(struct bytes recorded, struct bytes external)
{
    enum text_match_result end = TEXTS_SAME;
    size_t                 recorded_offset = 0, external_offset = 0;
    for (;;) {
        const uint32_t a = next_significant_rune(recorded, &recorded_offset),
                       b = next_significant_rune(external, &external_offset);
        if (a == 0 && b == 0) return end;
        if (a == b) continue;
        if (a == 0 || b == 0 || !is_han_character_outside_gbk(a)) return TEXTS_DIFFER;
        end = TEXTS_SAME_BUT_RARE_CHARS;
    }
}

static uint32_t ascii_upper_rune(uint32_t rune)
{
    return rune >= 'a' && rune <= 'z' ? rune - 'a' + 'A' : rune;
}

bool id_numbers_match(struct bytes a, struct bytes b)
{
    size_t a_at = 0, b_at = 0;
    for (;;) {
        const uint32_t x = next_significant_rune(a, &a_at), y = next_significant_rune(b, &b_at);
        if (ascii_upper_rune(x) != ascii_upper_rune(y)) return false;
        if (x == 0) return true;
    }
}

bool text_ends_with_leniently(struct bytes text, struct bytes suffix)
{
    size_t nothing = 0;
    if (next_significant_rune(suffix, &nothing) == 0) return false;
    for (size_t at = 0; at < text.n; (void)text_next_rune(text, &at))
        if (texts_compare_leniently(bytes_slice(text, at, text.n), suffix) == TEXTS_SAME)
            return true;
    return false;
}
