/* Keeps a restored platform from sending suits until it has read the case system's feed to its end.
 * Only the feed shows the cases that the restore has lost (app/court/cases_lost_in_restore.h). */
#pragma once
#include "app/court/court_platform_context.h"
#include "store/court/case_system_suit_queue.h"

#define RESTORE_HOLD_REASON                                                                        \
    "平台可能由旧备份恢复，尚未读完办案系统的节点，无法确定本案是否已有案号，暂不发送"

/* Looks for signs of a restore, and stores the hold. `started` is when the process began. */
enum gz_err restore_hold_update(const struct court *c, struct db *db, struct time started);
/* Ends the hold, because the feed was read to its end. */
enum gz_err restore_hold_release(const struct court *c, struct db *db);
/* Whether the hold keeps this approved suit from being sent. */
enum gz_err restore_hold_applies(struct db *db, const struct case_system_queued_suit *suit,
                                 bool *out);
/* The same by the suit's ID. A suit that is not approved is not held. */
enum gz_err restore_hold_applies_to_id(struct db *db, int64_t suit_id, bool *out);
