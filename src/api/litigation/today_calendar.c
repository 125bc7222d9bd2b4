#include "api/litigation/today_calendar.h"

#include <string.h>

#include "app/litigation/board/board_value.h"
#include "host/json_member.h"
#include "litigation/working_day.h"

enum { WEEK = 7, FORTNIGHT = 14, MONDAY = 4 /* days from 1970-01-01, a Thursday, to the first */ };

static bool is_last_day(const struct duty *d)
{
    return duty_has_day(d) && !d->is_waiting;
}

/* Scripts know a fee and a supplement by their shorter names. */
static const char *item_name(const struct duty_list *l, const struct duty *d)
{
    if (strcmp(d->code, "fee") == 0) return "缴费";
    return strcmp(d->code, "supplement") == 0 ? "补正" : duty_list_text(l, d->text.kind);
}

/* Everybody's, by what ends. Those of one kind follow one another. */
static json_t *items_json(const struct duty_list *l, struct date day)
{
    json_t *items = json_array(), *item = NULL;
    for (size_t i = 0; i < duty_list_size(l); i++) {
        const struct duty *d = duty_list_at(l, i);
        if (memcmp(&d->on, &day, sizeof day) != 0 || !is_last_day(d)) continue;
        const char *what = item_name(l, d);
        if (strcmp(what, json_member_str(item, "what")) != 0) {
            item = json_pack("{s:s, s:i}", "what", what, "n", 0);
            if (json_array_append_new(items, item) != 0) break;
        }
        json_t *n = json_object_get(item, "n");
        json_integer_set(n, json_integer_value(n) + 1);
    }
    return items;
}

static json_t *days_json(const struct duty_list *l, enum duty_whose whose)
{
    const int64_t today = date_to_days(l->today);
    const int64_t monday = today - ((today - MONDAY) % WEEK + WEEK) % WEEK;
    json_t       *days = json_array();
    for (int64_t at = monday; at < monday + FORTNIGHT; at++) {
        const struct date day = date_of_days(at);
        json_array_append_new(days,
                              json_pack("{s:o, s:b, s:o, s:I}", "date", board_date_json(day),
                                        "is_rest", date_to_days(working_day_from(day).date) != at,
                                        "items", items_json(l, day), "rows",
                                        (json_int_t)duty_rows_between(l, whose, at, at)));
    }
    return days;
}

static json_t *next_json(const struct duty_list *l)
{
    int64_t next = INT64_MAX;
    for (size_t i = 0; i < duty_list_size(l); i++) {
        const struct duty *d = duty_list_at(l, i);
        const int64_t      day = is_last_day(d) ? date_to_days(d->on) : INT64_MAX;
        if (day >= date_to_days(l->today) && day < next) next = day;
    }
    if (next == INT64_MAX) return json_null();
    return json_pack("{s:o, s:o}", "date", board_date_json(date_of_days(next)), "items",
                     items_json(l, date_of_days(next)));
}

enum gz_err today_set_calendar(const struct duty_list *l, enum duty_whose whose, json_t *to)
{
    json_t *both = json_pack("{s:o, s:o}", "days", days_json(l, whose), "next", next_json(l));
    return json_object_update_new(to, both) == 0 ? GZ_OK : GZ_MEMORY;
}
