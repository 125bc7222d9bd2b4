/* What becomes of a filing: one event at a time, whoever brings it, and a status of the court, from
 * wherever it comes. Context, tasks and what is kept are stored together. */
#pragma once
#include <jansson.h>

#include "app/litigation/filing/court_client.h"
#include "base/money.h"
#include "store/litigation/filing.h"

/* What goes with an event; borrowed. */
struct filing_papers {
    const json_t *status; /* of STATUS: checked, and then kept */
    const json_t *detail; /* for the person who gets a task of it: the list of defects */
};
/* In the caller's transaction: takes the step and stores it. *act: FILING_SEND or FILING_QUERY if
 * the driver has to do that now, once the transaction is committed; else FILING_WAIT. *told (or
 * NULL): the first task that was told. */
enum gz_err filing_happen(struct db *db, struct filing *f, struct filing_event e,
                          const struct filing_papers *p, enum filing_act_kind *act,
                          enum filing_task *told);

/* Does the status bear a receipt of the court for what it says? *why: a code for the log. */
enum gz_err filing_check_status(const struct court *court, const struct filing *f,
                                const json_t *status, const char **why);
/* In a transaction: a status is judged and taken. GZ_MISSING: none of our filings. *is_wrong: its
 * receipt is; nothing was taken, and a person is told. */
enum gz_err filing_put_status(const struct court *court, struct db *db, const json_t *status,
                              bool *is_wrong);
/* The same in a transaction of its own. GZ_MISSING: none of our filings. GZ_MISMATCH: its receipt
 * is wrong; it was not taken, a person is told, and whoever waited for an answer has none. */
enum gz_err filing_take_status(const struct court *court, struct db *db, const json_t *status);
/* The same for an event that needs no papers. GZ_MISSING: no such filing. */
enum gz_err filing_tell(struct db *db, int64_t id, struct filing_event e, const json_t *detail);

/* Whether this entry of the status forwards a paper that a defendant has handed in. */
struct docket_entry;
bool filing_entry_is_party_paper(const json_t *status, const struct docket_entry *e);
