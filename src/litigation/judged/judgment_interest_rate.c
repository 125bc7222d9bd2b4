#include "litigation/judged/judgment_interest_rate.h"

#include <string.h>

#include "litigation/daily_penalty_interest.h"
#include "litigation/reference_data.h"
#include "litigation/statutory_rates.h"

enum { MONTHS_OF_A_YEAR = 12, PER_CENT = 100, PER_MILLE = 1000, PER_MYRIAD = 10000 };

/* --- calculating with a rate ------------------------------------------------------------------ */

static int64_t annual_rate_given_lpr_announcement(const struct judgment_rate           *r,
                                                  const struct prime_rate_announcement *c)
{
    const int64_t rate =
        r->fixed_rate +
        r->lpr_multiple_ppm * (r->term == LPR_FIVE_YEARS ? c->five_years : c->one_year);
    return r->ceiling != 0 && rate > r->ceiling ? r->ceiling : rate;
}

/* Days before the first announcement use the first announced rate. */
exact judgment_rate_sum_of_daily_values(const struct judgment_rate *r, int32_t first_day,
                                        int32_t end_day)
{
    if (r->term == LPR_NONE)
        return end_day > first_day ? (exact)r->fixed_rate * (end_day - first_day) : 0;
    const struct reference_data *data = reference_data_now();
    exact                        sum = 0;
    for (size_t i = data->quotes_n; i-- > 0 && end_day > first_day;) {
        const int32_t changed = (int32_t)date_to_days(data->quotes[i].from);
        const int32_t from = i == 0 || changed < first_day ? first_day : changed;
        if (from >= end_day) continue;
        sum += (exact)annual_rate_given_lpr_announcement(r, &data->quotes[i]) * (end_day - from);
        end_day = from;
    }
    return sum;
}

bool judgment_rate_is_estimate(const struct judgment_rate *r, int32_t day)
{
    return r->term != LPR_NONE && day > date_to_days(reference_data_now()->last_lpr_day);
}

/* --- parsing a rate's text -------------------------------------------------------------------- */

/* Skips spaces, then removes the first of `prefixes` that *rest begins with. The list ends with
 * NULL. */
static bool consume_any_prefix(struct bytes *rest, const char *const *prefixes)
{
    while (rest->n > 0 && rest->p[0] == ' ') *rest = bytes_slice(*rest, 1, rest->n);
    for (; *prefixes != NULL && rest->n > 0; prefixes++) {
        /* Each monthly balance has its rates decoded, and most prefixes fail at the first byte. */
        if ((uint8_t)(*prefixes)[0] != rest->p[0]) continue;
        if (!bytes_starts(*rest, bytes_str(*prefixes))) continue;
        *rest = bytes_slice(*rest, strlen(*prefixes), rest->n);
        return true;
    }
    return false;
}
#define TAKE(rest, ...) consume_any_prefix(rest, (const char *const[]){__VA_ARGS__, NULL})

/* Reads "1.5", "１．５" or "一点五" as that many per cent, in 10⁻¹². Returns false unless *rest
 * begins with a number above 0 and up to 100. */
static bool parse_number_as_percent(struct bytes *rest, int64_t *out)
{
    static const char *const figures[][5] = {
        {"0", "０", "零"}, {"1", "１", "一"}, {"2", "２", "二", "两"}, {"3", "３", "三"},
        {"4", "４", "四"}, {"5", "５", "五"}, {"6", "６", "六"},       {"7", "７", "七"},
        {"8", "８", "八"}, {"9", "９", "九"}, {".", "．", "点"}};
    struct bytes after = *rest;
    uint8_t      digits[RATE_TEXT_SIZE];
    size_t       n = 0;
    for (size_t i = 0; i < COUNT_OF(figures) && n < sizeof digits; i++) {
        if (!consume_any_prefix(&after, figures[i])) continue;
        digits[n++] = (uint8_t)figures[i][0][0];
        /* The loop's i++ wraps this to 0, so the search restarts for the next digit */
        i = SIZE_MAX;
    }
    int64_t rate;
    if (rate_parse_percent((struct bytes){digits, n}, &rate) != GZ_OK || rate == 0 ||
        rate > RATE_WHOLE)
        return false;
    *out = rate;
    *rest = after;
    return true;
}

static bool parse_number_as_millionths(struct bytes *rest, int64_t *millionths)
{
    int64_t rate;
    if (!parse_number_as_percent(rest, &rate) || !rate_has_decimals_up_to(rate, 6)) return false;
    *millionths = rate / (RATE_PER_CENT / PPM);
    return true;
}

/* Reads a whole number of basis points. parse_number_as_millionths cannot do this, because it
 * rejects numbers above 100. */
static bool parse_basis_points(struct bytes *rest, int64_t *rate)
{
    struct bytes after = *rest;
    int64_t      points = 0;
    for (; after.n > 0 && after.p[0] >= '0' && after.p[0] <= '9' && points < PER_MYRIAD;
         after = bytes_slice(after, 1, after.n))
        points = points * 10 + (after.p[0] - '0');
    if (points == 0 || !TAKE(&after, "个基点", "基点", "BP", "bp")) return false;
    *rate = points * (RATE_WHOLE / PER_MYRIAD);
    *rest = after;
    return true;
}

static enum prime_rate_term parse_prime_rate_term(struct bytes *rest)
{
    (void)TAKE(rest, "同期");
    const bool is_long = TAKE(rest, "五年期以上", "5年期以上", "五年期", "5年期");
    if (!is_long) (void)TAKE(rest, "一年期", "1年期");
    if (!TAKE(rest, "LPR", "lpr", "ＬＰＲ", "贷款市场报价利率")) return LPR_NONE;
    (void)TAKE(rest, "（LPR）", "(LPR)");
    return is_long ? LPR_FIVE_YEARS : LPR_ONE_YEAR;
}

static bool decode_floating_rate(struct bytes rest, struct judgment_rate *r)
{
    struct bytes after = rest;
    int64_t      n;
    const bool   has_times = parse_number_as_millionths(&after, &n) && TAKE(&after, "倍的", "倍");
    if (has_times) rest = after;
    *r = (struct judgment_rate){.term = parse_prime_rate_term(&rest),
                                .lpr_multiple_ppm = has_times ? n : PPM,
                                .assumed_period = ""};
    if (r->term == LPR_NONE || rest.n == 0 || has_times) return r->term != LPR_NONE && rest.n == 0;
    if (TAKE(&rest, "上浮", "加计")) {
        if (!parse_number_as_millionths(&rest, &n) || !TAKE(&rest, "%", "％")) return false;
        r->lpr_multiple_ppm += n / PER_CENT;
    } else if (TAKE(&rest, "加", "+", "＋")) {
        if (!parse_basis_points(&rest, &r->fixed_rate)) return false;
    } else {
        (void)TAKE(&rest, "的");
        if (!parse_number_as_millionths(&rest, &r->lpr_multiple_ppm) || !TAKE(&rest, "倍"))
            return false;
    }
    return rest.n == 0;
}

static bool decode_fixed_rate(struct bytes rest, int day_base, struct judgment_rate *r)
{
    int     periods = TAKE(&rest, "年利率", "年息", "年")           ? 1
                      : TAKE(&rest, "月利率", "月息", "每月", "月") ? MONTHS_OF_A_YEAR
                      : TAKE(&rest, "日利率", "日息", "每日", "日") ? day_base
                                                                    : 0;
    int     whole = TAKE(&rest, "万分之")   ? PER_MYRIAD
                    : TAKE(&rest, "千分之") ? PER_MILLE
                    : TAKE(&rest, "百分之") ? PER_CENT
                                            : 0;
    int64_t n;
    if (!parse_number_as_percent(&rest, &n)) return false;
    if (whole == 0 && TAKE(&rest, "‰")) whole = PER_MILLE;
    if (whole == 0 && TAKE(&rest, "‱")) whole = PER_MYRIAD;
    if (whole == 0 && (TAKE(&rest, "%", "％") || periods <= 1)) whole = PER_CENT;
    if (whole == 0 || rest.n > 0 || n * PER_CENT % whole != 0) return false;
    *r = (struct judgment_rate){.assumed_period = ""};
    if (periods == 0) {
        periods = whole == PER_MYRIAD ? day_base : whole == PER_MILLE ? MONTHS_OF_A_YEAR : 1;
        r->assumed_period = whole == PER_MYRIAD  ? "日利率"
                            : whole == PER_MILLE ? "月利率"
                                                 : "年利率";
    }
    r->fixed_rate = n * PER_CENT / whole * periods;
    return true;
}

bool judgment_rate_decode(struct bytes text, int day_base, struct judgment_rate *out)
{
    struct judgment_rate r;
    if (!decode_floating_rate(text, &r) && !decode_fixed_rate(text, day_base, &r)) return false;
    const int64_t usual = (int64_t)LEGAL_SUPPORTED_YEARLY_PPM * PPM;
    if (annual_rate_given_lpr_announcement(&r, &reference_data_built_in()->quotes[0]) >
        (r.assumed_period[0] == 0 ? RATE_WHOLE : usual))
        return false;
    *out = r;
    return true;
}
