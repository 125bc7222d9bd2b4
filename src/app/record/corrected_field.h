/* What a correction says of the record that it corrects: which field, by name or label, and what
 * stands in its place. What is fixed can never be taken back, so a field that is not there, or a
 * value that the field would never have taken, is refused. */
#pragma once
#include "app/bank.h"
#include "intake/intake_item.h"
#include "store/db/db.h"

enum corrected_field {
    CORRECTED_FIELD_FITS, /* also where the item's kind does not say what it corrects */
    CORRECTED_FIELD_UNKNOWN,
    CORRECTED_FIELD_FIXED, /* intake made it, it is an original, or it says what belongs to what */
    CORRECTED_FIELD_VALUE,
};
/* An item, and the record that it names as corrected. */
struct correcting {
    const struct bank        *bank;
    struct db                *db;
    const struct intake_item *item;
    int64_t                   record_id;
};
/* Could a correction of this field count? */
bool        corrected_field_is_open(const struct kind *kind, const struct kind_field *f);
/* now bounds times. hint: unless it fits, what to do. */
enum gz_err corrected_field_check(const struct correcting *c, struct time now,
                                  enum corrected_field *out, char hint[INTAKE_HINT_SIZE]);
/* The item with its value in the form that the corrected field takes, where people wrote it in
 * another: 1,200 is 1200.00. */
struct corrected_item {
    struct intake_item   item; /* its values are those below, all else the first item's */
    struct buf           json;
    struct intake_value *values;
};
/* *out stays NULL where nothing changes. */
enum gz_err corrected_item_read(const struct correcting *c, struct corrected_item **out);
void        corrected_item_free(struct corrected_item **c); /* for DEFER; wipes */
const char *corrected_field_code(enum corrected_field c);   /* stable */
