/* Validates a correction before it is recorded, since evidence can never be taken back. The field
 * to correct must exist, and the new value must be valid for that field. */
#pragma once
#include "app/bank.h"
#include "intake/intake_item.h"
#include "store/db/db.h"

enum corrected_field {
    CORRECTED_FIELD_FITS, /* The correction is valid, or names no field. */
    CORRECTED_FIELD_UNKNOWN,
    /* Not correctable: a derived field, an attached file, or a link to another record or loan. */
    CORRECTED_FIELD_FIXED,
    CORRECTED_FIELD_VALUE,
};
/* An incoming correction and the record that it corrects. */
struct correcting {
    const struct bank        *bank;
    struct db                *db;
    const struct intake_item *item;
    int64_t                   record_id;
};
/* Returns whether this field can be corrected. */
bool        record_field_is_correctable(const struct kind *kind, const struct kind_field *f);
/* Validates the field that a correction names and its new value. A time value is validated against
 * `now`. If the correction is invalid, `hint` tells the user how to fix it. */
enum gz_err corrected_field_check(const struct correcting *c, struct time now,
                                  enum corrected_field *out, char hint[INTAKE_HINT_SIZE]);
/* A copy of an incoming correction, with its typed value normalised for the corrected field: 1,200
 * becomes 1200.00. */
struct corrected_item {
    /* A copy of the incoming correction. It owns only its array of values; its other members point
     * into the incoming correction. */
    struct intake_item   item;
    struct buf           json;
    struct intake_value *values;
};
/* Copies a correction, with its value normalised for the corrected field. *out stays NULL if the
 * value needs no change. */
enum gz_err corrected_item_read(const struct correcting *c, struct corrected_item **out);
/* Wipes and frees *c. Use with DEFER. */
void        corrected_item_free(struct corrected_item **c);
/* Returns the stable error code for the result of checking a correction. */
const char *corrected_field_code(enum corrected_field c);
