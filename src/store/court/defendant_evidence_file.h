/* Encrypted evidence that a plaintiff has passed on for the defendants of a suit. */
#pragma once
#include "store/db/db.h"

struct defendant_evidence_file {
    int64_t id, filed_id;
    /* The upload IDs of the evidence file and of its certificate. */
    int64_t file_id, certificate_id;
};

/* Stores an evidence file for a suit's defendants. Adding the same file again changes nothing.
 * Requires a transaction. */
enum gz_err defendant_evidence_file_add(struct db *db, const struct defendant_evidence_file *k);
enum gz_err defendant_evidence_file_get(struct db *db, int64_t id,
                                        struct defendant_evidence_file *out);
/* Advances *id, which is 0 at first, to the suit's next file. GZ_MISSING: there is none. */
enum gz_err defendant_evidence_file_next_id(struct db *db, int64_t filed_id, int64_t *id);
