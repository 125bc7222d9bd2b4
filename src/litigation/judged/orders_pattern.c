/* Matches patterns against symbols. It follows all ways through a pattern at once, as a set of
 * positions in the text, so no text makes it backtrack. */
#include "litigation/judged/orders_symbols.h"

#define POSITIONS unsigned __int128
enum { LONGEST_MATCH = 127 };

static bool is_within_clause(uint32_t code)
{
    const bool is_figure_or_name = code >= 'a' && code <= 'z';
    return !is_figure_or_name && code != U'。' && code != ';' && code != ',';
}

static POSITIONS match_element(struct orders_symbols text, uint32_t element, POSITIONS from)
{
    POSITIONS to = element == '*' ? from : 0;
    for (size_t at = 0; at < text.n && (from >> at) != 0; at++) {
        const struct orders_symbol *symbol = &text.all[at];
        size_t                      length = symbol->code == element;
        if ((from >> at & 1) == 0) continue;
        if (element == 'n') length = symbol->number_length;
        if (element == '*') length = is_within_clause(symbol->code);
        if (length > 0 && at + length <= text.n) to |= (POSITIONS)1 << (at + length);
        if (element == '*') from = to;
    }
    return to;
}

/* Reads the pattern up to its end or the bracket that closes this group. */
static POSITIONS match_choices(struct orders_symbols text, const uint32_t **pattern, POSITIONS from)
{
    POSITIONS earlier_choices = 0, at = from;
    while (**pattern != 0) {
        const uint32_t element = *(*pattern)++, *group = *pattern;
        if (element == ']' || element == '}') break;
        if (element == '|') {
            earlier_choices |= at;
            at = from;
        } else if (element == '[') {
            at = match_choices(text, pattern, at);
        } else if (element == '{') {
            POSITIONS before;
            do {
                before = at;
                *pattern = group;
                at |= match_choices(text, pattern, at);
            } while (at != before);
        } else if (at != 0) {
            at = match_element(text, element, at);
        }
    }
    return earlier_choices | at;
}

size_t orders_symbols_match(struct orders_symbols text, const uint32_t *pattern)
{
    size_t longest = 0;
    if (text.n > LONGEST_MATCH) text.n = LONGEST_MATCH;
    for (POSITIONS ends = match_choices(text, &pattern, 1); ends > 1; ends >>= 1) longest++;
    return longest;
}

bool orders_symbols_contain(struct orders_symbols text, const uint32_t *pattern)
{
    for (; text.n > 0; text.all++, text.n--)
        if (orders_symbols_match(text, pattern) > 0) return true;
    return false;
}

struct bytes orders_symbols_text(struct orders_symbols symbols, struct bytes orders)
{
    if (symbols.n == 0) return BYTES_LIT("");
    return bytes_slice(orders, symbols.all[0].span.from, symbols.all[symbols.n - 1].span.to);
}

bool orders_symbols_take(struct orders_symbols *text, const uint32_t *pattern)
{
    const size_t n = orders_symbols_match(*text, pattern);
    *text = orders_symbols_slice(*text, n, text->n);
    return n > 0;
}

struct orders_symbols orders_symbols_take_quotation(struct orders_symbols *text)
{
    const struct orders_symbols all = *text;
    for (size_t end = 1; end < all.n && all.all[0].code == U'“'; end++) {
        if (all.all[end].code != U'”') continue;
        *text = orders_symbols_slice(all, end + 1, all.n);
        return orders_symbols_slice(all, 1, end);
    }
    return (struct orders_symbols){0};
}
