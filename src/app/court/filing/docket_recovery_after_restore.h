/* Recovers docket entries that the court lost in a restore from backup, using the filer's copy of
 * the docket. That copy is unsigned, so a clerk or judge must confirm or reject each entry. Entries
 * made by the filer or the case system need no recovery, because both send them again. */
#pragma once
#include "app/court/court_staff_context.h"
#include "app/court/recover_filing_from_filer_copy.h"
#include "app/docket_decoding.h"

/* After a restore from backup, queues for staff review the docket entries that the filer's copy has
 * and the filing `f` lacks. Links their uploaded documents to `f`. Each entry is queued only once,
 * however often it arrives. Call inside a transaction. */
enum gz_err lost_docket_entries_queue_for_review(
    struct db *db, const struct filing_row *f,
    const struct filing_status_uploaded_by_filer *filer_copy);
/* Returns the permission that staff need to re-enter or reject this lost docket entry. */
enum act    permission_to_reenter_docket_entry(const struct docket_entry *entry);
/* Lists, in order, the filing's docket entries that were lost in a restore from backup and await
 * re-entry: [{"id", "role", "entry": {a docket entry}}]. */
enum gz_err lost_docket_entries_of_filing_json(struct db *db, const struct filing_row *f,
                                               json_t **out);
/* Sets *out to whether the filing has a docket entry that was lost in a restore from backup and
 * that staff have yet to re-enter. */
enum gz_err filing_has_lost_docket_entries(struct db *db, const struct filing_row *f, bool *out);
/* Lists the statuses of this court's filings whose docket lost entries in a restore from backup
 * that staff have yet to re-enter, the oldest first. */
enum gz_err filings_with_lost_docket_entries_json(const struct court_staff_context *d,
                                                  json_t                          **out);
/* Restores or discards a docket entry that was lost in a restore from backup, as the request's
 * action ("enter" or "reject") says. A restored entry changes the filing's state as it did before.
 * If the request names no entry, the first one that the user may decide is taken. *out is the
 * updated filing. A refusal comes with a message in *why. */
enum gz_err lost_docket_entry_reenter_or_reject(struct court_staff_context        *d,
                                                const struct staff_action_request *request,
                                                struct filing_row *out, struct buf *why);
