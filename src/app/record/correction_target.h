/* Resolves the record and field that a correction changes. A correction of an earlier correction
 * resolves to the same original field, so code that applies corrections never sees a chain. */
#pragma once
#include "app/bank.h"
#include "store/evidence/record.h"

#define CORRECTION_KIND "evidence.correction"

struct correction_target {
    /* The corrected record. Only its metadata is filled, as by record_get_head. */
    struct record            record;
    /* The corrected record's type. NULL: that type is no longer defined. */
    const struct kind       *kind;
    /* The corrected field. NULL: the record's type has no such field. */
    const struct kind_field *field;
    struct buf               called; /* The field's name or label, as written in the correction. */
};
/* Releases what the argument owns. Use with DEFER. */
void correction_target_fini(struct correction_target *t);

/* Finds the original record and field that a new correction changes, given the record and the field
 * name that the correction states. Call it inside the key gate (the lock that keeps encryption keys
 * from being replaced). */
enum gz_err correction_target_find(const struct bank *bank, struct db *db, int64_t record_id,
                                   struct bytes field_name, struct correction_target *out);
/* Finds the original record and field that a recorded correction changes. GZ_MISSING: the record
 * corrects nothing. */
enum gz_err correction_target_of(const struct bank *bank, struct db *db, int64_t correction_id,
                                 struct correction_target *out);
