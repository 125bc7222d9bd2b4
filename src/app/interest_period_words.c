#include "app/interest_period_words.h"

#include "base/chinese_date.h"
#include "base/money.h"
#include "base/wiped_buf.h"

bool interest_period_words_are_undated(const struct operative_part *p, struct memory_pool *pool,
                                       struct undated_interest *out)
{
    bool is_undated =
        interest_periods_to_undated(p->periods, p->sums, p->counted_until, pool, out) &&
        out->rates.n <= OPERATIVE_ACCRUALS_MAX + 2;
    POOL_EACH(row, p->periods) is_undated &= row->source == RATE_IS_NAMED;
    if (!is_undated) *out = (struct undated_interest){0};
    return is_undated;
}

/* A period that has begun by `day` needs no first day. */
static enum gz_err add_days(const struct operative_part *p, const struct interest_period *row,
                            int32_t day, struct buf *out)
{
    const int32_t first = interest_period_first_day(row, p->counted_until);
    const int32_t next = interest_period_next_day(p->periods, row);
    const bool    has_begun = day != 0 && first <= day;
    if (!has_begun)
        TRY(buf_add_all(out, "自",
                        first == 0 ? "欠付之日" : date_in_chinese(date_of_days(first)).text, "起"));
    if (next != 0) TRY(buf_add_all(out, "至", date_in_chinese(date_of_days(next - 1)).text, "止"));
    return has_begun && next == 0 ? GZ_OK : buf_add_str(out, "，");
}

static enum gz_err add_base(const struct interest_period *row, struct buf *out)
{
    static const char *const unpaid[] = {"未还本金", "欠付的期内利息"};
    if (row->base == INTEREST_BASE_UNPAID) return buf_add_str(out, unpaid[row->base_kind]);
    TRY(buf_add_str(out, accrual_base_labels[row->base_kind]));
    TRY(money_add_grouped(money_of_fen(row->base), out));
    TRY(buf_add_str(out, "元"));
    if (row->balance == 0) return GZ_OK;
    TRY(buf_add_str(out, "（按比例折算至本金"));
    TRY(money_add_grouped(money_of_fen(row->balance), out));
    return buf_add_str(out, "元）");
}

static enum gz_err add_period(const struct operative_part *p, const struct interest_period *row,
                              int32_t day, struct buf *out)
{
    char       rate[RATE_TEXT_SIZE];
    const bool has_one_filled_rate = row->source != RATE_IS_NAMED && row->rate.fixed_rate > 0;
    TRY(add_days(p, row, day, out));
    TRY(buf_add_str(out, "以"));
    TRY(add_base(row, out));
    TRY(buf_add_all(out, "为基数，按", row->rate_text));
    if (!has_one_filled_rate) return GZ_OK;
    return buf_add_all(out, "（年利率", rate_format_as_percent(row->rate.fixed_rate, rate), "%）");
}

enum gz_err interest_period_words_add(const struct operative_part  *p,
                                      const struct interest_period *row, struct buf *out)
{
    return add_period(p, row, 0, out);
}

enum gz_err interest_period_words_add_all(const struct operative_part *p, int32_t day,
                                          struct buf *out)
{
    const size_t start = out->n;
    POOL_EACH(row, p->periods) {
        const int32_t next = interest_period_next_day(p->periods, row);
        if (next != 0 && next <= day) continue;
        if (out->n > start) TRY(buf_add_str(out, "计算；"));
        TRY(add_period(p, row, day, out));
    }
    return GZ_OK;
}

const char *interest_period_words_of(const struct operative_part *p, struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf words = {0};
    if (interest_period_words_add_all(p, 0, &words) != GZ_OK) pool->has_failed = true;
    return pool_copy_string(pool, buf_bytes(&words));
}
