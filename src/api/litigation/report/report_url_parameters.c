#include "api/litigation/report/report_url_parameters.h"

#include "base/beijing.h"
#include "base/refusal.h"

const char *report_query_parameter(const struct page_call *call, const char *name)
{
    const char *text = http_query(call->request, name);
    return text == NULL ? "" : text;
}

static enum gz_err parse_period_date_parameter(struct page_call *call, const char *name,
                                               struct date *day)
{
    const struct bytes text = bytes_str(report_query_parameter(call, name));
    return text.n == 0 || (date_decode(text, day) == GZ_OK && day->year >= 1990)
               ? GZ_OK
               : refuse(&call->why, GZ_MALFORMED,
                        "统计期间的日期无效：请填写 1990 年以后的日期，如 2026-01-31");
}

enum gz_err report_query_parse_period(struct page_call                *call,
                                      enum default_report_period_start start,
                                      struct report_period            *out)
{
    struct date to = date_in_beijing(call->now);
    TRY(parse_period_date_parameter(call, "to", &to));
    struct date from = {to.year, 1, 1};
    if (start == FROM_TWELVE_MONTHS && to.month < 12)
        from = (struct date){to.year - 1, to.month + 1, 1};
    TRY(parse_period_date_parameter(call, "from", &from));
    if (days_since_1970_or_zero(from) > days_since_1970_or_zero(to))
        return refuse(&call->why, GZ_MALFORMED, "起始日期晚于截止日期：请重新选择统计期间");
    *out = (struct report_period){from, to};
    return GZ_OK;
}
