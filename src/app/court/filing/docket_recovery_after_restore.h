/* Recovers docket steps that the platform had reported to a filer and then lost in a restore from
 * an older backup. The filer's copy of them is unsigned, so a clerk or judge must enter or reject
 * each one. Steps by the filer or the case system are not included, since those resend them. */
#pragma once
#include "app/court/court_staff_context.h"
#include "app/court/filer_status_recovery.h"
#include "app/docket_decoding.h"

/* After a restore from backup, queues for staff review the docket steps that the filer's copy of
 * the status has and the filing `f` lacks. Links their uploaded documents to `f`. Each step is
 * queued only once, however often it arrives. Call inside a transaction. */
enum gz_err lost_docket_steps_queue_for_review(struct db *db, const struct filing_row *f,
                                               const struct filer_status_copy *filer_copy);
/* Returns the permission that is needed to enter or reject this entry. */
enum act    lost_docket_step_required_permission(const struct docket_entry *entry);
/* Lists, in order, the filing's docket steps that were lost in a restore and await re-entry:
 * [{"id", "role", "entry": {a docket entry}}]. */
enum gz_err lost_docket_steps_list(struct db *db, const struct filing_row *f, json_t **out);
/* Sets *out to whether the filing has a step that was lost in a restore and still awaits
 * re-entry. */
enum gz_err filing_has_lost_docket_steps(struct db *db, const struct filing_row *f, bool *out);
/* Lists the statuses of this court's filings with lost steps that await re-entry, the oldest
 * first. */
enum gz_err lost_docket_steps_list_filings(const struct court_staff_context *d, json_t **out);
/* Re-enters or rejects a docket step that was lost in a restore from backup: the step that the
 * request names, or else the first that the user may decide. The action "enter" returns the step to
 * the docket and repeats its change of state; "reject" discards it. *out is the updated filing. A
 * refusal comes with a message in *why. */
enum gz_err lost_docket_step_reenter_or_reject(struct court_staff_context        *d,
                                               const struct staff_action_request *request,
                                               struct filing_row *out, struct buf *why);
