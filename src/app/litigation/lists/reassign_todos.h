/* A user's two actions on to-do items: handing them over to a colleague, and marking them as seen.
 * Each writes in one transaction. */
#pragma once
#include "app/litigation/lists/todo_list.h"
#include "base/time.h"

/* The functions below act on all items in the list, so the caller filters the list first. */

/* A callback for each account that could take over at least one of the to-do items; n is the number
 * of items that the account could take over. */
typedef enum gz_err (*assignee_visitor)(void *ctx, const struct account *a, size_t n);
enum gz_err todos_each_eligible_assignee(const struct todo_list *l, assignee_visitor visit,
                                         void *ctx);
/* Assigns the items to `to`, or unassigns them if it is NULL. Items for which `to` lacks permission
 * or access stay unchanged. *reassigned_n is the number of items that `to` now has. Each handover
 * is audited. */
enum gz_err todos_reassign(const struct todo_list *l, const struct account *to, struct time now,
                           size_t *reassigned_n);
/* Marks the deadlines as seen, if they are assigned to the viewer or unassigned. */
enum gz_err todos_mark_seen(const struct todo_list *l);
