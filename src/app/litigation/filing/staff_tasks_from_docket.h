/* Raises and ends the staff tasks for two things that a suit's docket can report: the bank's
 * absence from the last hearing, and a ruling that transfers the case. */
#pragma once
#include "litigation/case/court_case_progress.h"
#include "store/db/db.h"

/* Compares a case's progress `before` and `now`. Raises a staff task if the bank's absence or a
 * transfer ruling is new, and ends the task if that docket entry was corrected, struck out or
 * superseded. A task that a person has ended stays ended. Call this in a transaction. */
enum gz_err staff_tasks_update_from_docket(struct db *db, int64_t filing_id,
                                           const struct court_case_progress *before,
                                           const struct court_case_progress *now);
