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

/* Reads a record from another installation of the bank's system, and rebuilds the data as first
 * submitted, so that `target_bank` can import it. record->entry and record->sealed must be loaded.
 * The record's files are copied to the target's file store, uncommitted.
 * GZ_ERASED: the record was destroyed. GZ_CORRUPT: part of it is unreadable. GZ_MALFORMED: the
 * target does not know the record's kind or one of its fields, or the loan cannot be identified. */
enum gz_err other_instance_record_read(struct bank_instance other, const struct record *record,
                                       const struct bank             *target_bank,
                                       struct other_instance_record **out);
