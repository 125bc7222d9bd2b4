/* The records of a transaction, made in lots: a thread hashes and seals one lot while the caller
 * looks up the items of the next and stores the one before. An item that asks what others have said
 * of its loan (a correction, a note, what needs or gives a consent) waits until they are stored. */
#pragma once
#include "app/record/record_draft.h"

enum { RECORD_LOT = 32, RECORD_LOT_ON_SERVER = 256 };

struct record_pipeline;
/* check: readback_check.h, the caller's. */
enum gz_err record_pipeline_open(const struct bank *bank, struct db *db,
                                 struct readback_check *check, struct record_pipeline **out);
void        record_pipeline_close(struct record_pipeline **l); /* for DEFER */
/* What becomes of the item, which has no defects, in the open transaction. Item and made live until
 * record_pipeline_end, or until record_pipeline_drop after an error, which may be of an item
 * before. */
enum gz_err record_pipeline_add(struct record_pipeline *l, const struct intake_item *item,
                                struct item_disclosures *made, int64_t batch_id, struct time now,
                                struct intake_answer *out);
/* The same without a batch. *out lives as long as the item, and names the record once it is stored.
 */
enum gz_err record_pipeline_add_pushed(struct record_pipeline *l, const struct intake_item *item,
                                       struct item_disclosures *made, struct time now,
                                       struct intake_answer *out);
/* The items of a transaction, in their order; those with defects too. */
struct coming_items {
    void  *ctx;
    size_t n;
    const struct intake_item *(*item)(void *ctx, size_t i);
    /* Optional: the caller's own read for item i, which is prefetched with the others. */
    enum gz_err (*read)(void *ctx, size_t i);
};
/* Before item `next` is added: a database server is asked about a lot of them at once. */
enum gz_err record_pipeline_foresee(struct record_pipeline *l, const struct coming_items *coming,
                                    size_t next);
/* All of them are stored, their originals synced and what was read back is compared: the
 * transaction may be committed. */
enum gz_err record_pipeline_end(struct record_pipeline *l);
/* Forget what is left of a transaction that was rolled back; nothing after record_pipeline_end. */
void        record_pipeline_drop(struct record_pipeline **l); /* for DEFER */
