#include "host/typed_word.h"

#include "base/err.h"
#include "base/text.h"
#include "base/words.h"

struct bytes typed_narrow(struct bytes text, uint8_t out[TYPED_WORD_MAX])
{
    enum { WIDE = 0xff01, WIDE_END = 0xff5e, WIDER = WIDE - '!' };
    size_t n = 0, end = 0;
    if (!text_is_utf8(text)) return text;
    for (size_t at = 0; at < text.n;) {
        const uint32_t typed = text_next_rune(text, &at);
        const uint32_t rune = typed >= WIDE && typed <= WIDE_END ? typed - WIDER : typed;
        const bool     is_blank = rune == ' ' || rune == 0x3000 || rune == 0x00a0;
        if (is_blank && n == 0) continue;
        if (n + 4 > TYPED_WORD_MAX) return text;
        n += text_put_rune(rune, out + n);
        if (!is_blank) end = n;
    }
    return (struct bytes){out, end};
}

static uint8_t to_lower_ascii_letter(uint8_t c)
{
    return c >= 'A' && c <= 'Z' ? (uint8_t)(c - 'A' + 'a') : c;
}

/* Returns the next character in lower case, skipping "-" and "_". Returns 0 at the end. */
static uint8_t next_letter_skipping_separators(struct bytes text, size_t *at)
{
    while (*at < text.n && (text.p[*at] == '-' || text.p[*at] == '_')) ++*at;
    return *at < text.n ? to_lower_ascii_letter(text.p[(*at)++]) : 0;
}

bool typed_is_word(struct bytes text, const char *word)
{
    uint8_t            held[TYPED_WORD_MAX];
    const struct bytes typed = typed_narrow(text, held), wanted = bytes_str(word);
    size_t             a = 0, b = 0;
    if (typed.n == 0 || wanted.n == 0) return typed.n == wanted.n;
    for (;;) {
        const uint8_t x = next_letter_skipping_separators(typed, &a),
                      y = next_letter_skipping_separators(wanted, &b);
        if (x != y) return false;
        if (x == 0) return true;
    }
}

bool typed_truth(struct bytes text, bool *out)
{
    static const char *const boolean_spellings[][2] = {
        {"false", "true"}, {"no", "yes"}, {"off", "on"}, {"否", "是"}};
    for (size_t i = 0; i < COUNT_OF(boolean_spellings); i++)
        for (size_t k = 0; k < 2; k++)
            if (typed_is_word(text, boolean_spellings[i][k])) {
                *out = k == 1;
                return true;
            }
    return false;
}

static struct word_letters lower_case_letters(const char *word)
{
    struct word_letters letters = {0};
    for (; *word != 0 && letters.n < WORD_LETTERS_MAX; word++)
        letters.all[letters.n++] = to_lower_ascii_letter((uint8_t)*word);
    return letters;
}

unsigned typed_word_edit_distance(const char *typed, const char *meant)
{
    const struct word_letters a = lower_case_letters(typed), b = lower_case_letters(meant);
    if (b.n > TYPED_WORD_MAX) return TYPED_WORD_FAR;
    const size_t edits = words_edit_distance(&a, &b);
    return edits < TYPED_WORD_FAR && 2 * edits < b.n ? (unsigned)edits : TYPED_WORD_FAR;
}
