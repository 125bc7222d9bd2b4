/* Finds the record and field that a correction changes. A correction of an earlier correction is
 * traced back to the original record's field, so code that applies corrections never has to follow
 * one correction to another. */
#pragma once
#include "app/bank.h"
#include "store/evidence/record.h"

#define CORRECTION_KIND "evidence.correction"

struct correction_target {
    /* The corrected record's metadata, without its content. */
    struct record            record;
    /* The corrected record's type. NULL: that type is no longer defined. */
    const struct kind       *kind;
    /* The corrected field. NULL: the record's type has no such field. */
    const struct kind_field *field;
    struct buf               called; /* The field's name or label, as written in the correction. */
};
void correction_target_fini(struct correction_target *t);

/* Finds the original record and field that a new correction changes, given the record and the field
 * name that the correction states. The caller must hold the lock that blocks key rotation (the key
 * gate). */
enum gz_err correction_target_find(const struct bank *bank, struct db *db, int64_t record_id,
                                   struct bytes field_name, struct correction_target *out);
/* Finds the original record and field that a recorded correction changes. GZ_MISSING: the record
 * corrects nothing. */
enum gz_err correction_target_of(const struct bank *bank, struct db *db, int64_t correction_id,
                                 struct correction_target *out);
