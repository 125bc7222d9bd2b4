/* The days that an imported suit lacks. An entry always has a day, so an imported one whose day is
 * unknown has a placeholder and the code below, until staff correct it. */
#pragma once
#include "app/litigation/history/manual_loan_events.h"

#define UNKNOWN_DAY_CODE "day_unknown"

/* Whether the entry stays out of the history, because a period would run from its placeholder. */
bool        unknown_days_hide_entry(const struct manual_entry *e);
/* Adds a remark with that code for each unknown day that a deadline or a paper needs. */
void        unknown_days_find(const struct manual_entries *entries, struct loan_history *h);
bool        unknown_days_exist(const struct loan_history *h, const char *suit);
/* Returns the name of an unknown day that an application for enforcement would print, or NULL. */
const char *unknown_days_in_application(const struct loan_history *h, const char *suit);
/* Returns a new array with the names of the suit's unknown days. */
json_t     *unknown_days_labels(const struct loan_history *h, const char *suit);
