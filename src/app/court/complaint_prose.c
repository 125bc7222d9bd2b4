#include "app/court/complaint_prose.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/court/money_amount_in_text.h"
#include "base/words.h"
#include "litigation/award_elements.h"

enum { MONTHS_A_YEAR = 12 };
#define LIMIT_WORDS "最高", "限额", "为限", "限于", "上限", "超过", "保证额度", "担保额度", "份额"

/* --- words and sentences ---------------------------------------------------------------------- */

static bool consume_prefix(const char **text, const char *prefix)
{
    if (strncmp(*text, prefix, strlen(prefix)) != 0) return false;
    *text += strlen(prefix);
    return true;
}

static bool consume_any_word(const char **text, const char *const *words)
{
    while (*words != NULL && !consume_prefix(text, *words)) words++;
    return *words != NULL;
}

/* Returns the text before the first of the marks, and moves *text past that mark. */
static struct bytes consume_until(const char **text, const char *const *marks)
{
    struct bytes before = {(const uint8_t *)*text, 0};
    for (; **text != 0 && !consume_any_word(text, marks); ++*text) before.n++;
    return before;
}

static struct bytes consume_sentence(const char **text)
{
    return consume_until(text, WORDS("\n", "。", "；", ";"));
}

/* Parses a number in Arabic or Chinese numerals (24, 两, 十八, 一百二十) and advances *text past
 * it. Returns 0 if the text does not begin with a number. */
static long consume_number(const char **text)
{
    static const char *const digits[] = {"零", "一", "二", "三", "四",
                                         "五", "六", "七", "八", "九"};
    char                    *end = NULL;
    long                     sum = strtol(*text, &end, 10), digit = 0;
    if (end != *text) {
        *text = end;
        return sum;
    }
    for (const char *before = NULL; before != *text;) {
        before = *text;
        digit = consume_prefix(text, "两") ? 2 : 0;
        for (long i = 0; i < (long)COUNT_OF(digits) && digit == 0; i++)
            if (consume_prefix(text, digits[i])) digit = i;
        if (consume_prefix(text, "百")) sum += 100 * digit;
        else if (consume_prefix(text, "十")) sum += 10 * (digit == 0 ? 1 : digit);
        else sum += digit;
    }
    return sum;
}

/* --- a guarantee ------------------------------------------------------------------------------ */

/* Reads a limit whose wording begins exactly at `at`. */
static bool read_limit_at(const char *at, struct pleaded_limit *out)
{
    struct money sum;
    out->is_principal =
        consume_any_word(&at, WORDS("最高本金余额", "最高本金", "本金最高额", "最高债权本金"));
    if (!out->is_principal &&
        !consume_any_word(&at, WORDS("最高债权额", "最高债权限额", "最高限额", "最高额")))
        return false;
    while (consume_any_word(&at, WORDS("为", "：", "人民币", " "))) {
    }
    const char *unit = at + strspn(at, "0123456789,. ");
    if (!parse_next_amount_in_text(&at, &sum) || at != unit) return false;
    out->amount_fen = money_fen(sum);
    return out->amount_fen > 0;
}

struct pleaded_limit complaint_prose_limit(const char *terms)
{
    const struct bytes   all = bytes_str(terms);
    struct pleaded_limit limit = {0};
    struct money         sum;
    size_t               sums_n = 0;
    if (!words_any_in(all, WORDS(LIMIT_WORDS, "元", "万", "%", "分之"))) return limit;
    for (const char *at = terms; parse_next_amount_in_text(&at, &sum);) sums_n++;
    for (const char *at = terms; sums_n == 1 && *at != 0; at++)
        if (read_limit_at(at, &limit) &&
            (limit.is_principal || !words_any_in(all, WORDS("本金", "利息"))))
            return limit;
    return (struct pleaded_limit){.amount_fen = PLEADED_UNREAD};
}

bool complaint_prose_mentions_limit(const char *claims, const char *name)
{
    while (*claims != 0) {
        const struct bytes claim = consume_sentence(&claims);
        if (words_any_in(claim, WORDS(name)) && words_any_in(claim, WORDS("保证责任", "连带")) &&
            words_any_in(claim, WORDS(LIMIT_WORDS, "元范围", "元的范围", "元内")))
            return true;
    }
    return false;
}

int complaint_prose_months(const char *terms)
{
    const char *at = strstr(terms, "保证期间");
    if (at == NULL || strstr(at + 1, "保证期间") != NULL) return PLEADED_UNREAD;
    if (consume_prefix(&at, "保证期间未约定")) return 0;
    if (words_any_in(consume_until(&at, WORDS("届满之日起")), WORDS("，", "；", "。")))
        return PLEADED_UNREAD;
    const long n = consume_number(&at);
    const bool is_years = consume_prefix(&at, "年");
    if (n <= 0 || n > AWARD_ELEMENT_MONTHS_MAX / (is_years ? MONTHS_A_YEAR : 1) ||
        (!is_years && !consume_prefix(&at, "个月")) ||
        (*at != 0 && !consume_any_word(&at, WORDS("，", "；", "。", "\n", "内", "止"))))
        return PLEADED_UNREAD;
    return (int)n * (is_years ? MONTHS_A_YEAR : 1);
}

/* --- heirs ------------------------------------------------------------------------------------ */

/* Reads 被告甲、乙（在所得丙遗产…）, where the bracket concerns 乙 alone, and
 * 被告甲、乙在所得丙遗产…, which concerns both. `at` follows 被告. */
static bool is_heir_in_list(const char *at, const char *name)
{
    bool is_listed = false;
    for (;;) {
        (void)consume_prefix(&at, "被告");
        const struct bytes one =
            consume_until(&at, WORDS("、", "（在所得", "在所得", "在继承", "，", "。", "；", "\n"));
        const char *mark = (const char *)one.p + one.n;
        const bool  is_own = bytes_eq(one, bytes_str(name));
        is_listed |= is_own;
        if (consume_prefix(&mark, "、")) continue;
        if (consume_prefix(&mark, "在")) return is_listed;
        if (!consume_prefix(&mark, "（")) return false;
        if (is_own) return true;
        (void)consume_until(&at, WORDS("范围内）"));
        if (!consume_prefix(&at, "、")) return false;
    }
}

enum pleaded_heirship complaint_prose_heirship(const char *text, const char *name)
{
    enum pleaded_heirship found = PLEADED_NO_HEIR;
    while (*text != 0) {
        const char        *list = text;
        const struct bytes sentence = consume_sentence(&text);
        if (!words_any_in(sentence, WORDS("遗产", "继承"))) continue;
        (void)consume_until(&list, WORDS("被告", "\n", "。", "；", ";"));
        if (list < text && words_any_in(sentence, WORDS("范围内")) && is_heir_in_list(list, name))
            return PLEADED_HEIR;
        if (!words_any_in(sentence, WORDS("（在所得")) &&
            words_any_in(sentence,
                         WORDS(name, "各被告", "被告在", "被告以", "继承人在", "继承人以")))
            found = PLEADED_HEIR_UNREAD;
    }
    return found;
}

/* Reads 判令被告甲、乙（在所得丙遗产…）共同偿还原告借款本金. */
int complaint_prose_is_debtor(const char *claims, const char *name)
{
    const char *end = strstr(claims, "偿还原告借款本金"), *at = strstr(claims, "判令被告");
    if (end == NULL || at == NULL || at > end) return PLEADED_UNREAD;
    at += strlen("判令被告");
    if (words_any_in((struct bytes){(const uint8_t *)at, (size_t)(end - at)},
                     WORDS("，", "。", "；", "\n", "被告", "判决", "立即", "连带")))
        return PLEADED_UNREAD;
    while (at < end) {
        const struct bytes one =
            consume_until(&at, WORDS("、", "（在所得", "在所得", "共同偿还", "偿还原告借款本金"));
        if (bytes_eq(one, bytes_str(name))) return 1;
    }
    return 0;
}

/* --- interest and acceleration ---------------------------------------------------------------- */

int complaint_prose_day_base(const char *method)
{
    const struct bytes all = bytes_str(method);
    const bool         is_360 = words_any_in(all, WORDS("按360日", "按360天", "/360", "÷360"));
    const bool         is_365 = words_any_in(all, WORDS("按365日", "按365天", "/365", "÷365"));
    if (is_360 == is_365) return PLEADED_UNREAD;
    return is_360 ? 360 : 365;
}

static int64_t read_delivery_day(const char *at)
{
    static const char *const units[] = {"年", "月", "日送达"};
    long                     parts[COUNT_OF(units)];
    char                     day[64];
    for (size_t i = 0; i < COUNT_OF(units); i++) {
        parts[i] = consume_number(&at);
        if (!consume_prefix(&at, units[i])) return PLEADED_UNREAD;
    }
    (void)snprintf(day, sizeof day, "%04ld-%02ld-%02ld", parts[0], parts[1], parts[2]);
    return award_elements_decode(AWARD_ELEMENT_NOTICE_DAY, bytes_str(day));
}

int64_t complaint_prose_notice_day(const char *facts)
{
    int64_t found = PLEADED_UNREAD;
    for (;;) {
        (void)consume_until(&facts,
                            WORDS("提前到期，通知于", "提前到期通知于", "提前到期的通知于"));
        if (*facts == 0) return found;
        const int64_t day = read_delivery_day(facts);
        if (day < 0 || (found != PLEADED_UNREAD && day != found)) return PLEADED_UNREAD;
        found = day;
    }
}
