/* The findings that a judge has drafted in a suit, encrypted under the filer's key. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

/* Replaces this account's findings in the suit. Requires a transaction. */
enum gz_err judge_findings_set(struct db *db, int64_t filed_id, struct bytes account,
                               struct bytes encrypted_findings);
/* Appends the encrypted findings to *encrypted_findings. GZ_MISSING: the account has drafted none.
 */
enum gz_err judge_findings_get(struct db *db, int64_t filed_id, struct bytes account,
                               struct buf *encrypted_findings);
/* Visits the findings of every account in the suit. */
enum gz_err judge_findings_each(struct db *db, int64_t filed_id,
                                enum gz_err (*visit)(void *ctx, struct bytes encrypted_findings),
                                void *ctx);
