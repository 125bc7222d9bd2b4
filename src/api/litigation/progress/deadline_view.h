/* A loan's last days as pages show them: data/api/pages/bank/days.json. No number of a party stands
 * in them. Each gives a new reference; NULL: no memory. */
#pragma once
#include "api/litigation/progress/deadline_acts.h"
#include "app/litigation/history/loan_history.h"
#include "app/litigation/suit/loaded_suit.h"

/* *out is the schema LoanDays of the pages' description. s: the suit whose page asks, or NULL. */
enum gz_err deadline_view_json(const struct litigation *l, struct loaded_suit *s,
                               const struct deadline_offer *o, json_t **out);
/* Waiver: one of the loan's entries that waits for a reviewer. */
json_t     *deadline_waiver_json(struct db *db, const struct deadline_offer *o,
                                 const struct entered_entry *entry);
/* What an entry is called, and appended what it says: "谁收到 本行，付款期限 2026-04-07". */
json_t     *deadline_entry_title(const struct entered_entry *entry);
enum gz_err deadline_say_members(const struct loan_history  *history,
                                 const struct entered_entry *entry, struct buf *out);
/* Afterwards: the bank's rights if the suit were withdrawn today. */
enum gz_err deadline_withdrawn_json(const struct loan_deadlines *loan, const char *suit,
                                    json_t **out);
