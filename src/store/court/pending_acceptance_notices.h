/* Registered suits whose filer has not yet received the acceptance notice (受理案件通知书), because
 * the case system sent none with the case number. */
#pragma once
#include "core/entry.h"
#include "store/db/db.h"

/* acceptance_notice_mark_due records that a suit's acceptance notice is outstanding, and
 * acceptance_notice_clear_due that it no longer is. Both require a transaction. */
enum gz_err acceptance_notice_mark_due(struct db *db, int64_t filed_id);
enum gz_err acceptance_notice_clear_due(struct db *db, int64_t filed_id);
enum gz_err acceptance_notice_is_due(struct db *db, int64_t filed_id, bool *out);
