/* Several loans' data in clear are an export, which a second person approves on the pages. So under
 * `people: named`, commands disclose only one loan to a person in ten minutes. */
#pragma once
#include "store/db/db.h"

/* Both note the loan for the audit log, in every mode. GZ_CONFLICT comes with *why. */
enum gz_err command_disclose_loan(struct db *db, int64_t matter_id, const char **why);
enum gz_err command_disclose_record(struct db *db, struct bytes uuid, const char **why);
