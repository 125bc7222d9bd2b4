#include "app/litigation/board/days_indicators.h"

#include "base/beijing.h"
#include "host/alarm.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "host/metric.h"

struct nearest_days {
    json_t *kinds; /* {code: [the end of its first last day, its highest level]} */
    int64_t unanswered;
};

static int64_t part_of_kind(const json_t *kind, size_t i)
{
    return json_integer_value(json_array_get(kind, i));
}

static enum gz_err take_day_row(struct nearest_days *n, const json_t *row)
{
    const char      *code = json_member_str(row, "code");
    const json_t    *kind = json_object_get(n->kinds, code);
    enum alarm_level level;
    struct date      last;
    n->unanswered += strcmp(code, "accept") == 0 && json_member_is(row, "state", "over");
    if (alarm_level_decode(json_member_bytes(row, "level"), &level) != GZ_OK ||
        date_decode(json_member_bytes(row, "last"), &last) != GZ_OK)
        return GZ_OK;
    int64_t end_s = beijing_midnight(date_of_days(date_to_days(last) + 1)).s;
    if (kind != NULL && part_of_kind(kind, 0) < end_s) end_s = part_of_kind(kind, 0);
    if (part_of_kind(kind, 1) > level) level = (enum alarm_level)part_of_kind(kind, 1);
    json_t *both = json_pack("[I, i]", (json_int_t)end_s, (int)level);
    return json_object_set_new(n->kinds, code, both) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err take_loan_days(void *ctx, const struct listed_days *loan)
{
    JSON_EACH(row, loan->rows) TRY(take_day_row(ctx, row));
    return GZ_OK;
}

enum gz_err days_indicators_measure(struct days_board *b, struct time now, json_t **kinds)
{
    DEFER(json_unref) json_t *found = json_object();
    struct nearest_days       n = {.kinds = found};
    const char               *code;
    json_t                   *kind;
    TRY(days_board_each(b, NULL, date_in_beijing(now), take_loan_days, &n));
    metric_set(METRIC_FILINGS_UNANSWERED, "", n.unanswered);
    json_object_foreach(found, code, kind) {
        metric_set(METRIC_DEADLINE, code, part_of_kind(kind, 0) - now.s);
        alarm_set(ALARM_RIGHT_NEAR, code, (enum alarm_level)part_of_kind(kind, 1));
    }
    json_object_foreach(*kinds, code, kind) {
        if (json_object_get(found, code) != NULL) continue;
        metric_unset(METRIC_DEADLINE, code);
        alarm_clear(ALARM_RIGHT_NEAR, code);
    }
    json_decref(*kinds);
    *kinds = json_incref(found);
    return GZ_OK;
}
