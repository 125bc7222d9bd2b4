/* Reminds the clerk to import a case's files into the court's case system by hand, for example when
 * that system has refused one. The reminder is separate from the case's other next steps, because
 * it can outlast the case and changes independently of it. */
#pragma once
#include "app/court/court_staff_context.h"

/* Returns the deadline of an import task: the first working day after `since_ms`, when a file first
 * needed importing. */
struct date case_file_import_deadline(int64_t since_ms);
/* Sets *out to the deadline for importing the suit's files into the case system. Year 0: no file
 * needs importing. */
enum gz_err case_file_import_deadline_of_suit(struct db *db, int64_t suit_id, struct date *out);
/* Appends a row of the clerk's task list for each case at the user's court with files that must be
 * imported by hand into the case management system. The row's field "files" is their number. */
enum gz_err case_file_import_tasks_write_rows(const struct court_staff_context *d, struct buf *out);
/* Builds the suit's row in advance, if it has one, so that no clerk waits for thousands of them. */
enum gz_err case_file_import_task_precache(const struct court_staff_context *d, int64_t suit_id);
