/* Puts the words of a rate into the one spelling that interest periods have. */
#include <stdio.h>

#include "base/text.h"
#include "litigation/judged/orders_reader.h"

enum { TEXT_SIZE = 256, PER_CENT = 100 };

struct spelling {
    const uint32_t *pattern;
    const char     *text;
};

/* Returns the text of the first row that fits. The last row has no pattern. */
static const char *spell(const struct orders_phrase *phrase, const struct spelling *row)
{
    while (row->pattern != NULL && !orders_phrase_has(phrase, row->pattern)) row++;
    return row->text;
}

/* Returns the figure in its own unit, such as 9.8‰ or 万分之五, in half width. */
static const char *written_figure(const struct orders_reader *r, const struct orders_phrase *phrase)
{
    const struct orders_symbol *symbol = phrase->symbols.all;
    while (symbol->code != SYMBOL_RATE) symbol++;
    uint8_t *figure = pool_alloc(r->pool, symbol->span.to - symbol->span.from + 4);
    if (figure == NULL) return "";
    for (size_t at = symbol->span.from, n = 0; at < symbol->span.to;) {
        const uint32_t rune = text_next_rune(r->out->orders, &at);
        const bool     is_full_width = rune >= U'！' && rune <= U'～';
        n += text_put_rune(is_full_width ? rune - (U'！' - '!') : rune, figure + n);
    }
    return (const char *)figure;
}

static int write_rate(const struct orders_reader *r, const struct orders_phrase *rate,
                      bool has_surcharge, char out[TEXT_SIZE])
{
    static const struct spelling periods[] = {
        {U"年", "年利率"}, {U"月", "月利率"}, {NULL, "日利率"}};
    static const struct spelling terms[] = {{U"[五|5]年", "五年期以上LPR"}, {NULL, "LPR"}};
    const struct spelling        contract[] = {{U"[罚息|逾期]利率", "合同罚息利率"},
                                               {U"[借款|贷款]利率", "合同利率"},
                                               {NULL, has_surcharge ? "合同利率" : "合同"}};
    if (rate->meaning == PHRASE_CONTRACT_RATE)
        return snprintf(out, TEXT_SIZE, "%s", spell(rate, contract));
    if (rate->meaning != PHRASE_PRIME_RATE)
        return snprintf(out, TEXT_SIZE, "%s%.100s", spell(rate, periods), written_figure(r, rate));
    POOL_EACH(symbol, rate->symbols)
        if (symbol->code == U'加' && symbol[1].value % PPM == 0)
            return snprintf(out, TEXT_SIZE, "%s加%lld个基点", spell(rate, terms),
                            (long long)(symbol[1].value / PPM));
    return snprintf(out, TEXT_SIZE, "%s", orders_phrase_has(rate, U"加") ? "" : spell(rate, terms));
}

const char *rate_reading_text(const struct orders_reader *r, const struct orders_phrase *rate,
                              const struct orders_phrase *surcharge,
                              const struct orders_phrase *ceiling)
{
    char text[TEXT_SIZE], figure[RATE_TEXT_SIZE];
    int  n = write_rate(r, rate, surcharge != NULL, text);
    if (surcharge != NULL) {
        /* 的150% is the whole rate, and not what is added to it. */
        const int64_t whole = orders_phrase_has(surcharge, U"的r") ? RATE_WHOLE : 0;
        const int64_t added = orders_phrase_value(surcharge, SYMBOL_RATE) - whole;
        const int64_t times = orders_phrase_value(surcharge, 'n');
        if (added < 0 && (times < 0 || times > PER_CENT * PPM)) return "";
        n += snprintf(text + n, TEXT_SIZE - (size_t)n, added < 0 ? "的%s倍" : "上浮%s%%",
                      rate_format_as_percent(added < 0 ? times * (PPM / PER_CENT) : added, figure));
    }
    if (ceiling != NULL)
        (void)snprintf(text + n, TEXT_SIZE - (size_t)n, "，以年利率%s%%为限",
                       rate_format_as_percent(orders_phrase_value(ceiling, SYMBOL_RATE), figure));
    return pool_copy_string(r->pool, bytes_str(text));
}
