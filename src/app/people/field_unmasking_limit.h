/* Limits how often each user may reveal a masked field. */
#pragma once
#include <jansson.h>

#include "base/time.h"
#include "store/db/db.h"

/* Counts one reveal of a masked field against the user's limit, in its own transaction. GZ_LIMIT:
 * this reveal exceeds the limit. */
enum gz_err count_unmasking_against_limit(struct db *db, int64_t account, struct time now);
/* Appends a warning to `list` for each user who exceeded the limit on revealing masked fields in
 * the last seven days. */
enum gz_err add_unmasking_limit_warnings(struct db *db, struct time now, json_t *list);
