/* Counts how often each person reveals a masked field. */
#pragma once
#include <jansson.h>

#include "base/time.h"
#include "store/db/db.h"

/* Counts one reveal in a transaction of its own. GZ_LIMIT: it is one too many. */
enum gz_err reveal_count(struct db *db, int64_t account, struct time now);
/* Appends a sentence for each person who went over the limit in the last seven days. */
enum gz_err reveal_notices_add(struct db *db, struct time now, json_t *list);
