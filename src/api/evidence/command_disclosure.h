/* Limits how much loan data the command line shows. Viewing several loans unmasked counts as an
 * export, which needs a second person's approval in the web UI. So under the setting `people:
 * named` (real-name accounts), a person's commands may show only one loan in ten minutes. */
#pragma once
#include "store/db/db.h"

/* Call one of these two functions before a command discloses a loan's data. Each names the loan in
 * the audit log and, for a signed-in person, enforces the limit of one loan in ten minutes.
 * GZ_CONFLICT: the limit is reached, and *why explains it. */
enum gz_err command_disclose_loan(struct db *db, int64_t matter_id, const char **why);
enum gz_err command_disclose_record(struct db *db, struct bytes uuid, const char **why);
