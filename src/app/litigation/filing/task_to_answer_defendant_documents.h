/* Maintains the staff task response_due, which lists the defendants' documents that await the
 * bank's response (app/plaintiff_response_to_defendant.h). The task ends when no document is left.
 * Staff may close it earlier; only a new document then reopens it. Call these functions in a
 * transaction. */
#pragma once
#include "app/plaintiff_response_to_defendant.h"
#include "store/litigation/filing.h"

/* Updates the staff's task to respond to defendants' documents when the court reports a new
 * `status`. `docket` is that status's docket. The filing f must still hold the previous status. */
enum gz_err plaintiff_response_task_update(struct db *db, const struct filing *f,
                                           const json_t *status, const struct docket *docket);
/* Removes from the staff's task the defendants' documents that these responses answer. The
 * responses were submitted at the court's counter, so no docket entry will show them. */
enum gz_err plaintiff_response_task_drop_answered(struct db *db, struct bytes suit,
                                                  const json_t *responses);
