#include "litigation/award_elements.h"

#include "base/text.h"
#include "litigation/json_value_parsers.h"

static const struct {
    const char *name, *hint;
} elements[AWARD_ELEMENTS] = {
    [AWARD_ELEMENT_LIMIT] = {"guarantee_limit", "须为金额，如 500000.00；没有最高额的填 0.00"},
    [AWARD_ELEMENT_PRINCIPAL_LIMIT] = {"guarantee_principal_limit", "须为金额，如 500000.00"},
    [AWARD_ELEMENT_MONTHS] = {"guarantee_months", "须为 0 至 1200 的月数；未约定的填 0"},
    [AWARD_ELEMENT_HEIRS] = {"heirs", "须为被告的姓名，以顿号分隔；没有的填“无”"},
    [AWARD_ELEMENT_PAYEE_ACCOUNT] = {"payee_account", "须写明收款的户名、账号和开户行"},
    [AWARD_ELEMENT_PAYEE_PHONE] = {"payee_phone", "须为被告询问还款事项的电话"},
    [AWARD_ELEMENT_ACCELERATION_CLAUSE] = {"acceleration_clause", "须为条款的序号，如“第六条”"},
    [AWARD_ELEMENT_COSTS_CLAUSE] = {"costs_clause", "须为条款的序号，如“第六条”"},
    [AWARD_ELEMENT_DAY_BASE] = {"day_base", "须为 360 或 365"},
    [AWARD_ELEMENT_NOTICE_DAY] = {"acceleration_notice_date", "须为日期，如 2026-10-24"},
    [AWARD_ELEMENT_DUE_BY_COMPLAINT] = {"due_by_complaint", "须为“是”或“否”"},
    [AWARD_ELEMENT_SERVICE_DAY] = {"complaint_served_date", "须为日期，如 2026-10-24"},
};

const char *award_elements_name(enum award_element e)
{
    return elements[e].name;
}

const char *award_elements_hint(enum award_element e)
{
    return elements[e].hint;
}

enum award_element award_elements_find(struct bytes key)
{
    const struct bytes name = bytes_slice(key, 0, bytes_find(key, '.'));
    enum award_element e = 0;
    while (e < AWARD_ELEMENTS && !bytes_eq(name, bytes_str(elements[e].name))) e++;
    return e;
}

int64_t award_elements_decode(enum award_element e, struct bytes text)
{
    struct money sum;
    struct date  day;
    uint64_t     n;
    if (e >= AWARD_ELEMENT_HEIRS && e <= AWARD_ELEMENT_COSTS_CLAUSE) return text.n > 0 ? 0 : -1;
    if (e == AWARD_ELEMENT_LIMIT || e == AWARD_ELEMENT_PRINCIPAL_LIMIT)
        return input_money_decode(text, &sum) ? money_fen(sum) : -1;
    if (e == AWARD_ELEMENT_DUE_BY_COMPLAINT)
        return bytes_eq(text, BYTES_LIT("是")) ? 1 : bytes_eq(text, BYTES_LIT("否")) ? 0 : -1;
    if (e == AWARD_ELEMENT_NOTICE_DAY || e == AWARD_ELEMENT_SERVICE_DAY)
        return input_date_decode(text, &day) ? date_to_days(day) : -1;
    if (text_to_u64(text, AWARD_ELEMENT_MONTHS_MAX, &n) != GZ_OK) return -1;
    return e == AWARD_ELEMENT_MONTHS || n == 360 || n == 365 ? (int64_t)n : -1;
}
