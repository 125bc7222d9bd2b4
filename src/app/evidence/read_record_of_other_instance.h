/* Takes a record from another instance of the bank's system, and rebuilds the data that the source
 * system originally submitted for it (the intake item). This is used when two instances are
 * merged. */
#pragma once
#include "app/record/record_parts.h"
#include "intake/intake_item.h"
#include "store/evidence/search.h"

struct bank_instance {
    const struct bank *bank;
    struct db         *db;
};

struct other_instance_record {
    /* The record's data, rebuilt as the source system submitted it. It keeps the record's evidence
     * number, and points into the other members of this struct. */
    struct intake_item   item;
    struct record_origin origin, corrected_origin;
    struct record_parts  parts;
    struct buf           memory, matter;
    struct intake_value  values[CATALOG_FIELDS_MAX];
};
/* Wipes and frees the record. Use with DEFER. */
void other_instance_record_free(struct other_instance_record **r);

/* Rebuilds the data originally submitted for a record of `other`, another instance of the bank's
 * system. The record's `entry` and `sealed` members must be loaded. The result uses the record
 * kinds of `target_bank`, and its files are written, uncommitted, to that bank's encrypted file
 * store. GZ_ERASED: the other instance destroyed the record. GZ_CORRUPT: part of it is unreadable.
 * GZ_MALFORMED: `target_bank` lacks the kind or a field, or no value identifies the loan. */
enum gz_err other_instance_record_read(struct bank_instance other, const struct record *record,
                                       const struct bank             *target_bank,
                                       struct other_instance_record **out);
