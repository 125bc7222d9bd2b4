/* Raises and ends the staff tasks for two things that a suit's docket can report: the bank's
 * absence from the last hearing, and a ruling that transfers the case. */
#pragma once
#include "litigation/case/court_case_progress.h"
#include "store/db/db.h"

/* Raises a staff task if the docket newly reports that the bank missed a hearing, or that the case
 * is transferred to another court. Ends the task if that entry no longer applies. A task that staff
 * have closed is not reopened. Call this in a transaction. */
enum gz_err staff_tasks_update_from_docket(struct db *db, int64_t filing_id,
                                           const struct court_case_progress *before,
                                           const struct court_case_progress *now);
