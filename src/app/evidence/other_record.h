/* A record of another copy of the bank, read back into the item that its source had sent. */
#pragma once
#include "app/record/record_parts.h"
#include "intake/intake_item.h"
#include "store/evidence/search.h"

struct bank_copy {
    const struct bank *bank;
    struct db         *db;
};

struct other_record {
    struct intake_item   item; /* with the record's evidence number; borrows all below */
    struct record_origin origin, corrected;
    struct record_parts  parts;
    struct buf           memory, matter;
    struct intake_value  values[CATALOG_FIELDS_MAX];
};
void other_record_free(struct other_record **r); /* for DEFER; wipes */

/* record: of other, with entry and sealed. Kind and fields are those of the bank `into`, in whose
 * vaults the originals are sealed as drafts. GZ_ERASED: destroyed there; GZ_CORRUPT: a part of it
 * cannot be read; GZ_MALFORMED: `into` has no such kind or field, or nothing names its loan. */
enum gz_err other_record_read(struct bank_copy other, const struct record *record,
                              const struct bank *into, struct other_record **out);
