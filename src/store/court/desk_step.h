/* What a court keeps of its own acts beside a filing's status: corrected values, from where to
 * where a filing went, and who did it. Each belongs to the docket's entry of the same millisecond.
 */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

/* In a transaction. */
enum gz_err filed_correction_add(struct db *db, int64_t filed_id, int64_t at_ms,
                                 struct bytes sealed);
/* The oldest first. */
typedef enum gz_err (*filed_correction_visitor)(void *ctx, int64_t at_ms, struct bytes sealed);
enum gz_err filed_correction_list(struct db *db, int64_t filed_id, filed_correction_visitor visit,
                                  void *ctx);

/* Borrowed. */
struct filed_transfer {
    int64_t      filed_id, at_ms;
    struct bytes from, to; /* codes of courts */
};
/* In a transaction. */
enum gz_err filed_transfer_add(struct db *db, const struct filed_transfer *t);
typedef enum gz_err (*filed_transfer_visitor)(void *ctx, const struct filed_transfer *t);
/* Those of a filing, the oldest first. */
enum gz_err filed_transfer_list(struct db *db, int64_t filed_id, filed_transfer_visitor visit,
                                void *ctx);
/* What a court has sent away, the newest first. */
enum gz_err filed_transfer_list_from(struct db *db, struct bytes court,
                                     filed_transfer_visitor visit, void *ctx);
/* Those of all courts from this moment on, in no order. */
enum gz_err filed_transfer_list_since(struct db *db, int64_t since_ms, filed_transfer_visitor visit,
                                      void *ctx);

/* In a transaction: this clerk is the last of his court who has opened or accepted the filing. */
enum gz_err filed_reader_set(struct db *db, int64_t filed_id, struct bytes court,
                             struct bytes account);
/* Appends that clerk's name. GZ_MISSING: nobody has opened it. */
enum gz_err filed_reader_get(struct db *db, int64_t filed_id, struct bytes court,
                             struct buf *person);

/* Appends the name of the person who has acted at that moment, by the audit trail: on this filing,
 * or else on a request whose ruling stands in its docket too. GZ_MISSING: nobody has. */
enum gz_err desk_step_person(struct db *db, struct bytes reference, int64_t at_ms,
                             struct buf *person);
