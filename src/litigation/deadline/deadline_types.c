#include "litigation/deadline/deadline_types.h"

#include "litigation/deadline/deadline_rule.h"
#include "litigation/deadline/legal_period_calendar.h"
#include "litigation/deadline/past_loan_event.h"

#define DAYS(n)                .period = DUTY_FIXED, .days = (n)
#define BY_DOMICILE(n, abroad) DAYS(n), .days_abroad = (abroad)
#define MONTHS(n)              .period = DUTY_FIXED, .months = {(n)}
#define BY_WAY(...)            .period = DUTY_AT_LEAST, .months = {__VA_ARGS__}
#define AT_LEAST(n)            BY_WAY(n, n, n)
#define GIVEN(n, m)            .period = DUTY_GIVEN, .days = (n), .months = {(m)}
#define ON_THE_DAY             .period = DUTY_ON_THE_DAY
#define FROZEN(...)            .period = DUTY_FROZEN, .months = {__VA_ARGS__}
#define DUTY(name, code, whose, by, first, only_if, length, last, then, ...)                       \
    {.words = {code, __VA_ARGS__, false},                                                          \
     .holder = DUTY_OF_##whose,                                                                    \
     .key = DUTY_BY_##by,                                                                          \
     .begins = (first),                                                                            \
     .ends = (last),                                                                               \
     .condition = DUTY_IF_##only_if,                                                               \
     .once_over = DUTY_##then,                                                                     \
     length},
#define RIGHT(name, code, length, ...) {.words = {code, __VA_ARGS__, true}, .months = {(length)}},

const struct deadline_rule deadline_rules[LAST_DAY_CODES] = {
#include "../../../data/legal/deadlines.tbl"
};

#undef DUTY
#undef RIGHT
#define EARLIEST(code, label, ...) {code, label "（最早可能）", __VA_ARGS__},
#define DUTY(name, code, whose, by, first, only_if, length, last, then, ...)                       \
    EARLIEST(code, __VA_ARGS__, false)
#define RIGHT(name, code, length, ...) EARLIEST(code, __VA_ARGS__, true)

const struct deadline_wording *deadline_wording_if_earliest(enum deadline_code code)
{
    static const struct deadline_wording wordings[LAST_DAY_CODES] = {
#include "../../../data/legal/deadlines.tbl"
    };
    assert(code < LAST_DAY_CODES);
    return &wordings[code];
}

const struct deadline_wording *deadline_wording(enum deadline_code code)
{
    assert(code < LAST_DAY_CODES);
    return &deadline_rules[code].words;
}

bool deadline_code_find(struct bytes text, enum deadline_code *out)
{
    for (enum deadline_code code = 0; code < LAST_DAY_CODES; code++) {
        if (!bytes_eq(text, bytes_str(deadline_rules[code].words.api_name))) continue;
        *out = code;
        return true;
    }
    return false;
}

int deadline_length_in_days(enum deadline_code duty, enum domicile domicile)
{
    assert(duty < LAST_DAY_CODES && deadline_rules[duty].months[0] == 0);
    const struct deadline_rule *rule = &deadline_rules[duty];
    return domicile == DOMICILE_ABROAD && rule->days_abroad > 0 ? rule->days_abroad : rule->days;
}

struct working_day_date deadline_of_duty_started_on(enum deadline_code code, struct date start_date)
{
    const int months = deadline_rules[code].months[0];
    if (months > 0)
        return first_working_day_on_or_after(
            date_of_days(period_add_months((int32_t)date_to_days(start_date), months)));
    return period_end_moved_to_working_day(start_date,
                                           deadline_length_in_days(code, DOMICILE_MAINLAND));
}
