/* The rate of an interest period: its words, its surcharge and its ceiling. */
#include <stdio.h>
#include <string.h>

#include "litigation/daily_penalty_interest.h"
#include "litigation/judged/interest_period.h"

enum { WORDING_SIZE = 8 * JUDGED_RATE_TEXT_MAX, PER_CENT = 100 };

static const char *const source_words[] = {"", "合同约定的利率", "合同约定的借款利率",
                                           "合同约定的罚息利率"};

struct interest_period interest_period_at_rate(enum interest_base_kind base_kind, int64_t rate,
                                               struct memory_pool *pool)
{
    char wording[WORDING_SIZE], text[RATE_TEXT_SIZE];
    (void)snprintf(wording, sizeof wording, "年利率%s%%", rate_format_as_percent(rate, text));
    return (struct interest_period){base_kind, .base = INTEREST_BASE_UNPAID,
                                    .rate_text = pool_copy_string(pool, bytes_str(wording)),
                                    .rate = {.fixed_rate = rate, .assumed_period = ""}};
}

struct interest_period interest_period_of_contract(enum interest_base_kind base_kind)
{
    return (struct interest_period){base_kind, .base = INTEREST_BASE_UNPAID,
                                    .rate_text = source_words[RATE_OF_CONTRACT],
                                    .source = RATE_OF_CONTRACT, .rate.assumed_period = ""};
}

static int64_t with_surcharge(int64_t value, int64_t surcharge_ppm)
{
    return (int64_t)divide_round_half_up((exact)value * (PPM + surcharge_ppm), PPM);
}

void interest_period_apply_rate(struct interest_period *period, int64_t rate)
{
    struct judgment_rate *r = &period->rate;
    r->fixed_rate = with_surcharge(rate, period->surcharge_ppm);
    if (r->term == LPR_NONE && r->ceiling != 0 && r->fixed_rate > r->ceiling)
        r->fixed_rate = r->ceiling;
}

static bool cut_suffix(struct bytes *text, const char *suffix)
{
    const size_t n = strlen(suffix);
    if (text->n < n || memcmp(text->p + text->n - n, suffix, n) != 0) return false;
    text->n -= n;
    return true;
}

/* Cuts the text at the last `mark`, and returns what follows it in *tail. */
static bool cut_at_last(struct bytes *text, const char *mark, struct bytes *tail)
{
    for (struct bytes head = *text; head.n > 0; head.n--) {
        const size_t end = head.n;
        if (!cut_suffix(&head, mark)) continue;
        *tail = bytes_slice(*text, end, text->n);
        *text = head;
        while (cut_suffix(text, "，") || cut_suffix(text, ",") || cut_suffix(text, " ")) continue;
        return true;
    }
    return false;
}

/* Each cut function returns false if the text has its mark but no valid figure after it. */
static bool cut_ceiling(struct bytes *text, int day_base, int64_t *ceiling)
{
    struct bytes         tail;
    struct judgment_rate limit;
    const bool has_ceiling = cut_suffix(text, "为限") ? cut_at_last(text, "以", &tail)
                                                      : cut_at_last(text, "不超过", &tail);
    if (!has_ceiling) return true;
    if (!judgment_rate_decode(tail, day_base, &limit) || limit.term != LPR_NONE) return false;
    *ceiling = limit.fixed_rate;
    return true;
}

/* A surcharge is above 0 and at most 300 %, as in the fourfold LPR. */
static bool cut_surcharge(struct bytes *text, int64_t *ppm)
{
    struct bytes tail;
    int64_t      figure;
    const bool   is_added = cut_at_last(text, "上浮", &tail) || cut_at_last(text, "加收", &tail);
    const bool   is_multiple =
        !is_added && (cut_at_last(text, "×", &tail) || cut_at_last(text, "*", &tail) ||
                      (cut_suffix(text, "倍") && cut_at_last(text, "的", &tail)));
    if (!is_added && !is_multiple) return true;
    if (is_added && !cut_suffix(&tail, "%") && !cut_suffix(&tail, "％")) return false;
    if (is_multiple) (void)cut_suffix(&tail, "倍");
    if (rate_parse_percent(tail, &figure) != GZ_OK) return false;
    const int64_t added = is_added ? figure : figure * PER_CENT - RATE_WHOLE;
    *ppm = added / PPM;
    return added > 0 && added <= 3 * RATE_WHOLE && added % PPM == 0;
}

static enum interest_rate_source source_of_words(struct bytes words)
{
    static const char *const short_words[] = {"", "合同", "合同利率", "合同罚息利率"};
    for (enum interest_rate_source s = RATE_OF_CONTRACT; s <= RATE_OF_CONTRACT_PENALTY; s++)
        if (bytes_eq(words, bytes_str(short_words[s])) ||
            bytes_eq(words, bytes_str(source_words[s])))
            return s;
    return RATE_IS_NAMED;
}

/* Reads the rate into *p, and leaves in *head the words before its surcharge and ceiling. */
static bool read_rate(struct bytes *head, int day_base, struct interest_period *p)
{
    int64_t      ceiling = 0;
    struct bytes rest = *head;
    if (!cut_ceiling(&rest, day_base, &ceiling)) return false;
    if (ceiling != 0) *head = rest;
    if (!judgment_rate_decode(*head, day_base, &p->rate)) {
        rest = *head;
        if (!cut_surcharge(&rest, &p->surcharge_ppm)) return false;
        if (p->surcharge_ppm != 0) *head = rest;
        p->source = source_of_words(*head);
        if (p->source == RATE_IS_NAMED && !judgment_rate_decode(*head, day_base, &p->rate))
            return false;
    }
    p->rate.ceiling = ceiling;
    p->rate.lpr_multiple_ppm = with_surcharge(p->rate.lpr_multiple_ppm, p->surcharge_ppm);
    interest_period_apply_rate(p, p->rate.fixed_rate);
    return judgment_rate_sum_of_daily_values(&p->rate, 0, 1) <= RATE_WHOLE;
}

bool interest_period_parse_rate(struct interest_period *period, const char *text, int day_base,
                                struct memory_pool *pool)
{
    char                   typed[WORDING_SIZE], wording[WORDING_SIZE];
    struct interest_period p = {period->base_kind, period->from, period->base, period->balance,
                                .rate.assumed_period = ""};
    const bool lacks_last_character = bytes_starts(bytes_str(text), BYTES_LIT("月利")) &&
                                      !bytes_starts(bytes_str(text), BYTES_LIT("月利率"));
    if (snprintf(typed, sizeof typed, "%s%s", lacks_last_character ? "月利率" : "",
                 text + (lacks_last_character ? strlen("月利") : 0)) >= WORDING_SIZE)
        return false;
    struct bytes head = bytes_str(typed);
    if (!read_rate(&head, day_base, &p)) return false;
    const bool is_named = p.source == RATE_IS_NAMED;
    const bool is_plain_yearly =
        is_named && typed[head.n] == 0 && p.rate.term == LPR_NONE &&
        (strstr(typed, "年") != NULL || strcmp(p.rate.assumed_period, "年利率") == 0);
    if (snprintf(wording, sizeof wording, "%s%s",
                 is_named ? p.rate.assumed_period : source_words[p.source],
                 is_named ? typed : typed + head.n) >= WORDING_SIZE)
        return false;
    p.rate_text = is_plain_yearly
                      ? interest_period_at_rate(p.base_kind, p.rate.fixed_rate, pool).rate_text
                      : pool_copy_string(pool, bytes_str(wording));
    *period = p;
    return true;
}
