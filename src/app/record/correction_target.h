/* Which value a correction is about. One that corrects an earlier correction is about what that one
 * is about, so that whoever applies corrections meets no chains. */
#pragma once
#include "app/bank.h"
#include "store/evidence/record.h"

#define CORRECTION_KIND "evidence.correction"

struct correction_target {
    struct record            record; /* its head */
    const struct kind       *kind;   /* of it; NULL: the bank knows that no longer */
    const struct kind_field *field;  /* NULL: the kind has none that is called so */
    struct buf               called; /* the field as it was written: name or label */
};
void correction_target_fini(struct correction_target *t); /* for DEFER */

/* Of a correction that names this record and calls the field so. Inside the key gate. */
enum gz_err correction_target_find(const struct bank *bank, struct db *db, int64_t record_id,
                                   struct bytes called, struct correction_target *out);
/* Of a correction that is recorded. GZ_MISSING: it corrects nothing. */
enum gz_err correction_target_of(const struct bank *bank, struct db *db, int64_t correction_id,
                                 struct correction_target *out);
