/* Encodes a loan's deadlines for the web UI (data/api/pages/bank/days.json), without any party's
 * identity number. JSON results are new references, or NULL if out of memory. */
#pragma once
#include "api/litigation/progress/deadline_actions.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/lists/todo_list.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

/* Encodes the loan's deadlines with their actions (API schema LoanDays). `s` is the suit whose page
 * shows them, or NULL. `todos` is the loan's to-do list, which then decides the next step, or NULL.
 */
enum gz_err deadline_view_json(const struct litigation_context *l, struct loaded_suit *s,
                               const struct deadline_action_context *o,
                               const struct todo_list *todos, json_t **out);
/* Encodes an event that staff have entered, with its actions (API schema EnteredEvent). */
json_t     *deadline_view_entry_json(struct db *db, const struct deadline_action_context *o,
                                     const struct manual_entry *entry);
/* Encodes a staff member's request to waive a deadline, which awaits a reviewer (API schema
 * Waiver). */
json_t     *deadline_waiver_json(struct db *db, const struct deadline_action_context *o,
                                 const struct manual_entry *entry);
/* manual_entry_title_json returns the title of an event that staff have entered.
 * manual_entry_describe_fields appends a summary of its fields as "label value" pairs in
 * Chinese. */
json_t     *manual_entry_title_json(const struct manual_entry *entry);
enum gz_err manual_entry_describe_fields(const struct loan_history *history,
                                         const struct manual_entry *entry, struct buf *out);
/* Encodes the deadlines that the bank would have if the suit were withdrawn today (API schema
 * Afterwards). */
enum gz_err deadlines_if_withdrawn_json(const struct loan_deadlines *loan, const char *suit,
                                        json_t **out);
