#include "litigation/reference_changes.h"

enum { DECEMBER = 12, LAST_OF_DECEMBER = 31, PPM_PER_CENT = 10000, PPM_PER_BASIS_POINT = 100 };

/* What `own` has and `other` lacks is listed after the verb. */
struct reference_comparison {
    const struct reference_data *own, *other;
    const char                  *verb;
    struct buf                  *lines;
};

/* REFERENCE_DAY_USUAL unless only `own` names the day as it does. */
static enum reference_day day_only_in_own(const struct reference_comparison *c, int64_t day)
{
    const enum reference_day own = reference_data_day(c->own, date_of_days(day));
    return own == reference_data_day(c->other, date_of_days(day)) ? REFERENCE_DAY_USUAL : own;
}

static enum gz_err list_days_only_in_own(const struct reference_comparison *c)
{
    const int     last_year = REFERENCE_YEAR_FIRST + REFERENCE_YEARS - 1;
    const int64_t end = date_to_days((struct date){last_year, DECEMBER, LAST_OF_DECEMBER});
    char          text[DATE_TEXT_SIZE];
    for (int64_t day = date_to_days((struct date){REFERENCE_YEAR_FIRST, 1, 1}); day <= end; day++) {
        const enum reference_day kind = day_only_in_own(c, day);
        const int64_t            first = day;
        if (kind == REFERENCE_DAY_USUAL) continue;
        while (day_only_in_own(c, day + 1) == kind) day++;
        TRY(buf_add_all(c->lines, c->verb, kind == REFERENCE_DAY_REST ? " 放假 " : " 上班 ",
                        date_encode(date_of_days(first), text)));
        if (day > first) TRY(buf_add_all(c->lines, " 至 ", date_encode(date_of_days(day), text)));
        TRY(buf_add_byte(c->lines, '\n'));
    }
    return GZ_OK;
}

static enum gz_err add_quoted_rate(struct buf *out, int32_t ppm)
{
    const int whole = ppm / PPM_PER_CENT, rest = ppm % PPM_PER_CENT;
    if (rest % PPM_PER_BASIS_POINT != 0) return buf_addf(out, " %d.%04d%%", whole, rest);
    return buf_addf(out, " %d.%02d%%", whole, rest / PPM_PER_BASIS_POINT);
}

static enum gz_err add_quote(const struct prime_rate_announcement *q, struct buf *lines)
{
    char text[DATE_TEXT_SIZE];
    TRY(buf_add_all(lines, "LPR ", date_encode(q->from, text)));
    TRY(add_quoted_rate(lines, q->one_year));
    TRY(add_quoted_rate(lines, q->five_years));
    return buf_add_byte(lines, '\n');
}

static bool are_same_quotes(const struct prime_rate_announcement *a,
                            const struct prime_rate_announcement *b)
{
    return a->from.day == b->from.day && a->one_year == b->one_year &&
           a->five_years == b->five_years;
}

static enum gz_err list_quotes_only_in_own(const struct reference_comparison *c)
{
    for (size_t month = 0; month < REFERENCE_MONTHS; month++) {
        const struct prime_rate_announcement *q = &c->own->written[month];
        if (q->from.day == 0 || are_same_quotes(q, &c->other->written[month])) continue;
        TRY(buf_add_all(c->lines, c->verb,
                        reference_data_is_built_in_month(q->from) ? " 更正 " : " "));
        TRY(add_quote(q, c->lines));
    }
    return GZ_OK;
}

enum gz_err reference_changes_list(const struct reference_data *before,
                                   const struct reference_data *after, struct buf *lines)
{
    const struct reference_comparison dropped = {before, after, "删除", lines},
                                      added = {after, before, "新增", lines};
    TRY(list_days_only_in_own(&dropped));
    TRY(list_days_only_in_own(&added));
    TRY(list_quotes_only_in_own(&dropped));
    return list_quotes_only_in_own(&added);
}
