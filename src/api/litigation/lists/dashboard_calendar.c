#include "api/litigation/lists/dashboard_calendar.h"

#include <string.h>

#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/working_day_calendar.h"

enum { WEEK = 7, FORTNIGHT = 14, MONDAY = 4 /* the day number of 1970-01-05, the first Monday */ };

/* The kinds of dates in a suit that the calendar counts (fee, supplement, hearing, end of the
 * court's review), with their labels. API clients depend on the labels and their order. */
static const struct {
    const char *code, *label;
} suit_days[] = {
    {"fee", "缴费"}, {"supplement", "补正"}, {"hearing", "开庭"}, {"accept", "法院审查期满"}};

/* Returns the i-th to-do item for the calendar, or NULL past the end. The items of the dashboard's
 * to-do list come first, followed by later items that only the calendar shows. */
static const struct todo_item *calendar_todo_at_index(const struct todo_list *l, size_t i)
{
    const struct todo_item *ahead = (const void *)l->calendar_items.p;
    const size_t            listed = todo_list_size(l);
    if (i < listed) return todo_list_at(l, i);
    return i - listed < l->calendar_items.n / sizeof *ahead ? &ahead[i - listed] : NULL;
}

static bool is_deadline_todo(const struct todo_item *d)
{
    return todo_has_due_date(d) && !d->is_pending_task;
}

static void add_labelled_count_if_nonzero(json_t *items, const char *label, size_t count)
{
    if (count > 0)
        json_array_append_new(items, JSON_OBJECT_OF(PUT("what", label), PUT("n", count)));
}

/* Counts one day's to-do items of all users by kind. The list must be sorted by kind. Dates that
 * need no action by the bank count only if `includes_non_deadlines` is true. */
static json_t *todo_counts_of_day_json(const struct todo_list *l, struct date day,
                                       bool includes_non_deadlines)
{
    DEFER(json_unref) json_t *others = json_array();
    size_t                    n[COUNT_OF(suit_days)] = {0}, of_kind = 0;
    const char               *kind = "";
    const struct todo_item   *d;
    for (size_t i = 0; (d = calendar_todo_at_index(l, i)) != NULL; i++) {
        size_t k = 0;
        if (memcmp(&d->due_on, &day, sizeof day) != 0 || d->is_pending_task) continue;
        while (k < COUNT_OF(suit_days) && strcmp(d->code, suit_days[k].code) != 0) k++;
        if (d->next_step == todo_next_step_by_id(NEXT_FEE_SENT)) k = COUNT_OF(suit_days);
        if (k < COUNT_OF(suit_days)) n[k] += includes_non_deadlines || is_deadline_todo(d);
        if (k < COUNT_OF(suit_days) || !is_deadline_todo(d)) continue;
        if (strcmp(kind, todo_list_text_at(l, d->text.kind)) != 0) {
            add_labelled_count_if_nonzero(others, kind, of_kind);
            kind = todo_list_text_at(l, d->text.kind);
            of_kind = 0;
        }
        of_kind++;
    }
    add_labelled_count_if_nonzero(others, kind, of_kind);
    json_t *items = json_array();
    for (size_t k = 0; k < COUNT_OF(suit_days); k++)
        add_labelled_count_if_nonzero(items, suit_days[k].label, n[k]);
    json_array_extend(items, others);
    return items;
}

static json_t *two_week_calendar_json(const struct todo_list *l, enum todo_owner_filter filter)
{
    const int64_t today = date_to_days(l->today);
    const int64_t monday = today - ((today - MONDAY) % WEEK + WEEK) % WEEK;
    json_t       *days = json_array();
    for (int64_t at = monday; at < monday + FORTNIGHT; at++) {
        const struct date                     day = date_of_days(at);
        const struct todo_item_and_row_counts n = todo_count_of_day(l, filter, at);
        json_array_append_new(
            days, json_pack("{s:o, s:b, s:o, s:I, s:I}", "date", json_of_date_or_null(day),
                            "is_rest", date_to_days(first_working_day_on_or_after(day).date) != at,
                            "items", todo_counts_of_day_json(l, day, true), "rows",
                            (json_int_t)n.rows, "n", (json_int_t)n.items));
    }
    return days;
}

static json_t *nearest_deadline_json(const struct todo_list *l)
{
    int64_t                 next = INT64_MAX;
    const struct todo_item *d;
    for (size_t i = 0; (d = calendar_todo_at_index(l, i)) != NULL; i++) {
        const int64_t day = is_deadline_todo(d) ? date_to_days(d->due_on) : INT64_MAX;
        if (day >= date_to_days(l->today) && day < next) next = day;
    }
    if (next == INT64_MAX) return json_null();
    return json_pack("{s:o, s:o}", "date", json_of_date_or_null(date_of_days(next)), "items",
                     todo_counts_of_day_json(l, date_of_days(next), false));
}

enum gz_err dashboard_add_calendar_to_json(const struct todo_list *l, enum todo_owner_filter filter,
                                           json_t *to)
{
    json_t *both = json_pack("{s:o, s:o}", "days", two_week_calendar_json(l, filter), "next",
                             nearest_deadline_json(l));
    return json_object_update_new(to, both) == 0 ? GZ_OK : GZ_MEMORY;
}
