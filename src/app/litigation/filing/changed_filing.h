/* A loan's records change after its suit was handed in. Papers that have not left yet are held.
 * What a court has, or may have, is not called back: a person gets the task FILING_TASK_CHANGED.
 * Tasks rest unsealed, so it holds no value, only the record behind which the changes begin:
 * {"from": 17}.
 */
#pragma once
#include "app/litigation/suit/suit_changes.h"

/* Holds, tells what nobody was told yet, and takes back a task whose changes were undone. Outside
 * of a transaction. */
enum gz_err changed_filing_tell(const struct litigation *l, const struct suit *s);
/* What the suit's task is about; nothing where it has none. */
enum gz_err changed_filing_changes(const struct litigation *l, const struct suit *s,
                                   struct suit_changes *out);
/* In a transaction: newer papers go to the court, which settles the task. */
enum gz_err changed_filing_settle(struct db *db, int64_t filing_id);
