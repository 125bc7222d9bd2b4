/* The text, button label and link of a row on the to-do page. A row shows one to-do item, or
 * several alike items. */
#pragma once
#include "app/litigation/lists/todo_list.h"

enum { TODO_LETTERS_MAX = 50 /* the most loans in one link to the page for writing letters */ };

struct todo_display_row {
    const struct todo_list *list;
    const struct todo_item *first_item;
    size_t                  n;
};

/* Appends the row's text: the state of the bank's work, and the consequence of missing the
 * deadline. */
enum gz_err todo_row_describe(const struct todo_display_row *r, struct buf *out);
/* If the plan is breached, sets d->text.missed to its oldest overdue instalment. */
enum gz_err todo_row_name_missed(struct todo_list *l, struct instalment_plan_status plan,
                                 struct todo_item *d);
/* Returns the name of the row's deadline or task. */
const char *todo_row_kind(const struct todo_display_row *r);
/* Returns the label of the row's button. */
const char *todo_row_button_label(const struct todo_display_row *r);
/* Appends the URL of the page for the row's action. Appends nothing if the row's items must be
 * handled one by one. */
enum gz_err todo_row_append_action_url(const struct todo_display_row *r, struct buf *out);

/* Whether the bank's own last day has passed only on the strictest count. A court's period may
 * have been extended too, but the bank loses nothing by it. */
bool todo_row_may_have_expired(const struct todo_display_row *r);

/* A row that joins a kind may hold several days, of which its first item has the earliest. */
bool        todo_row_has_one_day(const struct todo_display_row *r);
/* Makes the task of a held filing due today, and names the cause that its `tasks` have. */
enum gz_err todo_row_name_hold(struct todo_list *l, filing_task_set tasks, struct todo_item *d);
