/* Encrypted evidence that a plaintiff has passed on for the defendants of a suit. */
#pragma once
#include "store/db/db.h"

struct evidence_file_for_defendants {
    int64_t id, filed_id;
    /* The upload IDs of the evidence file and of its certificate. */
    int64_t file_id, certificate_id;
};

/* Stores an evidence file for a suit's defendants. Adding the same file again changes nothing.
 * Requires a transaction. */
enum gz_err evidence_file_for_defendants_add(struct db                                 *db,
                                             const struct evidence_file_for_defendants *k);
enum gz_err evidence_file_for_defendants_get(struct db *db, int64_t id,
                                             struct evidence_file_for_defendants *out);
/* Advances *id, which is 0 at first, to the suit's next file. GZ_MISSING: there is none. */
enum gz_err evidence_file_for_defendants_next_id(struct db *db, int64_t filed_id, int64_t *id);
