/* Resubmits filings that a court has lost by restoring a backup. On a staff member's command, the
 * bank resends the original filing together with the court's last status and signed receipt. */
#pragma once
#include "app/litigation/filing/upload_filing_files.h"
#include "app/litigation/litigation_context.h"
#include "store/people/user_account.h"

/* Queues again, in order, all filings of this suit that the court has lost. *has_resubmitted says
 * whether there were any. */
enum gz_err suit_resubmit_lost_filings(const struct litigation_context *l, const struct account *by,
                                       int64_t suit_id, bool *has_resubmitted);
/* Ends the staff task `vanished` (the court has lost the filing), if the filing has that task. Call
 * this when the court has confirmed the filing. */
enum gz_err filing_close_task_about_lost_filing(struct db *db, int64_t id);
/* If the court has lost filing f, uploads the saved status and the documents that the court had
 * issued. Call this before resending f. *is_all_uploaded says whether every upload succeeded; if
 * not, *answer is the court's response. */
enum gz_err reupload_saved_status_of_lost_filing(struct court_client *c, const struct bank *bank,
                                                 struct db *db, const struct filing *f,
                                                 size_t chunk_max, struct court_answer *answer,
                                                 bool *is_all_uploaded);
