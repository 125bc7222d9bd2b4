/* An intake item becomes a record, inside the caller's transaction: disclosures with fresh salts,
 * entry, originals and disclosures sealed, record, outbox, retry key. Many at once:
 * record_pipeline.h.
 */
#pragma once
#include "app/record/record_draft.h"

/* The item has no defects (asserted). batch_id: the batch file it stood in. now: recorded_at.
 * Before it answers INTAKE_ACCEPTED the record was read back from the database and the vault,
 * opened and hashed again: GZ_CORRUPT where it is not what was written (the caller rolls back).
 * GZ_LIMIT: the entry would be too large. */
enum gz_err record_make(const struct bank *bank, struct db *db, const struct intake_item *item,
                        int64_t batch_id, struct time now, struct intake_answer *out);
/* Answers as record_make would, but in a transaction of its own that is rolled back. After
 * INTAKE_ACCEPTED, *out names no record. */
enum gz_err record_dry_run(const struct bank *bank, struct db *db, const struct intake_item *item,
                           struct time now, struct intake_answer *out);
/* What was done before, or will be done by another thread. */
struct record_help {
    /* Of the item: made before, or (empty, or not finished for an error that then comes again) made
     * now. */
    struct item_disclosures *made;
    /* Of the item before, in the same transaction; or empty. */
    struct matter_session   *matter;
    /* Of the transaction, at first empty. NULL: nothing is left for record_make_end. */
    struct record_group     *group;
    /* Compares what was read back: nothing may be committed before readback_check_end. NULL: it is
     * compared at once. */
    struct readback_check   *check;
};
enum gz_err record_make_of(const struct bank *bank, struct db *db, const struct intake_item *item,
                           const struct record_help *help, int64_t batch_id, struct time now,
                           struct intake_answer *out);
/* What matter and group, which is not NULL, still hold: nothing may be committed before. */
enum gz_err record_make_end(struct db *db, const struct record_help *help);
