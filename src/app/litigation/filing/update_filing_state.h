/* Updates a filing's state (filing_state_machine.h) from an event at the bank or from a status that
 * the court reports. The new state, any resulting staff tasks and the court's status are stored
 * together. */
#pragma once
#include <jansson.h>

#include "app/litigation/filing/court_client.h"
#include "base/money.h"
#include "store/litigation/filing.h"

/* The data that accompanies an event of a filing's state machine. All pointers are borrowed. */
struct filing_event_data {
    const json_t *status; /* for FILING_STATUS: the verified status to store */
    const json_t *detail; /* for FILING_DEFECTS: the validation errors to show to staff */
};
/* Applies one event to a filing's state machine and stores the result, in the caller's transaction.
 * *act is FILING_SEND or FILING_QUERY if the caller must send or query the filing after the commit,
 * and otherwise FILING_WAIT. `raised_task`, if not NULL, receives the first staff task that was
 * raised. */
enum gz_err filing_apply_event(struct db *db, struct filing *f, struct filing_event e,
                               const struct filing_event_data *p, enum filing_action_kind *act,
                               enum filing_staff_task *raised_task);

/* Returns true if the stored court status has a docket entry that the new status lacks. */
bool        docket_has_lost_entries(const json_t *stored_status, const json_t *new_status);
/* Marks filing f as lost by the court. Saves the last status that the court had reported for it,
 * and raises an alarm and a staff task. Call this in a transaction. */
enum gz_err filing_mark_lost_by_court(struct db *db, const struct filing *f);
enum gz_err filing_is_marked_lost(struct db *db, int64_t id, bool *out);

/* Checks that the status carries a valid court receipt for this filing. On failure *why is a reason
 * for the log. */
enum gz_err filing_verify_status_receipt(const struct court *court, const struct filing *f,
                                         const json_t *status, const char **why);
/* Verifies and applies a filing's status as reported by the court, in the caller's transaction.
 * GZ_MISSING: the status is about none of the bank's filings. If its receipt is invalid,
 * *is_receipt_invalid is set, the status is ignored and staff get a task. */
enum gz_err filing_apply_court_status(const struct court *court, struct db *db,
                                      const json_t *status, bool *is_receipt_invalid);
/* Verifies and applies a filing's status as reported by the court, in a transaction of its own.
 * GZ_MISMATCH: the receipt is invalid; the status was ignored and staff got a task, so the caller
 * must treat its request as unanswered. */
enum gz_err filing_apply_status_and_commit(const struct court *court, struct db *db,
                                           const json_t *status);
/* Applies an event that carries no court status to a filing's state machine, in a transaction of
 * its own. GZ_MISSING: there is no such filing. */
enum gz_err filing_apply_event_and_commit(struct db *db, int64_t id, struct filing_event e,
                                          const json_t *detail);

/* docket_entry_is_defendant_document returns true if the docket entry holds a document that a
 * defendant has submitted. */
struct docket_entry;
bool docket_entry_is_defendant_document(const json_t *status, const struct docket_entry *e);
