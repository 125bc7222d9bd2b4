/* Steps of a case that the platform has told a filer and lost when it was set back to an older
 * backup. Nobody has signed them: a clerk or judge enters each, or rejects it. What filers and case
 * system have done is not among them, since they bring it again. */
#pragma once
#include "app/court/court_desk.h"
#include "app/court/held_filing.h"
#include "app/docket.h"

/* In a transaction: what the held status says beyond f waits for a person from then on; papers that
 * it names and that are here stay with f. Each step is taken once, however often it comes. */
enum gz_err told_entries_take(struct db *db, const struct filing_row *f,
                              const struct held_filing *held);
/* Whoever may do this act decides about the entry. */
enum act    told_entry_act(const struct docket_entry *entry);
/* Those of f that wait, in their order: [{"id","role","entry":{a docket's entry}}]. */
enum gz_err told_entries_list(struct db *db, const struct filing_row *f, json_t **out);
/* Does any wait that has not come back by itself? */
enum gz_err told_entries_wait(struct db *db, const struct filing_row *f, bool *out);
/* Statuses of this court's filings for which some wait, the oldest first. */
enum gz_err told_entries_filings(const struct court_desk *d, json_t **out);
/* One press: the first step of the filing that waits, or o->entry, stands in the docket again, and
 * moves the filing as it did. o->act is "enter", or "reject": it never was. As desk_act. */
enum gz_err told_entry_decide(struct court_desk *d, const struct desk_order *o,
                              struct filing_row *out, struct buf *why);
