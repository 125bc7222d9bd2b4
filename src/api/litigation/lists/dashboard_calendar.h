/* The calendar on the bank staff's Today dashboard (data/api/pages/bank/today.json). It counts the
 * to-do items of each day of this week and the next, and those of the nearest deadline. */
#pragma once
#include "api/litigation/lists/dashboard_todo_rows.h"

/* Adds the calendar to `to`: "days" has the to-do items of this week and the next, and "next" has
 * the items of the nearest deadline. The list `l` must be sorted. */
enum gz_err dashboard_add_calendar_to_json(const struct todo_list *l, enum todo_owner_filter filter,
                                           json_t *to);
