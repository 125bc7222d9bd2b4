#include "app/court/money_amount_in_text.h"

#include <string.h>

#include "litigation/json_value_parsers.h"

enum { WAN = 10000 };

static bool decode_amount_with_commas(const char *text, size_t n, struct money *out)
{
    char   plain[MONEY_TEXT_SIZE];
    size_t used = 0;
    if (n > sizeof plain) return false;
    for (size_t i = 0; i < n; i++)
        if (text[i] != ',') plain[used++] = text[i];
    return input_money_decode((struct bytes){(const uint8_t *)plain, used}, out);
}

bool parse_next_amount_in_text(const char **text, struct money *out)
{
    for (const char *at = *text; (at = strpbrk(at, "0123456789")) != NULL;) {
        const size_t n = strspn(at, "0123456789,.");
        const char  *unit = at + n + strspn(at + n, " ");
        const bool   is_wan = strncmp(unit, "万元", strlen("万元")) == 0;
        struct money sum;
        if ((is_wan || strncmp(unit, "元", strlen("元")) == 0) &&
            decode_amount_with_commas(at, n, &sum)) {
            *out = money_of_fen(money_fen(sum) * (is_wan ? WAN : 1));
            *text = unit;
            return true;
        }
        at = unit;
    }
    return false;
}
