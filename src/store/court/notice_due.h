/* Registered suits whose filer still lacks the acceptance's paper (受理案件通知书): the case system
 * brought none with the number. */
#pragma once
#include "core/entry.h"
#include "store/db/db.h"

enum gz_err notice_due_set(struct db *db, int64_t filed_id); /* in a transaction, as the next */
enum gz_err notice_due_end(struct db *db, int64_t filed_id);
enum gz_err notice_due_has(struct db *db, int64_t filed_id, bool *out);
