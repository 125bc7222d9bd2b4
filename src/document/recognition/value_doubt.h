/* Values that were read well and may still have come from the wrong place of the paper, or from too
 * little of it. No network is unsure of those. Pure. */
#pragma once
#include "document/recognition/field_check.h"
#include "document/recognition/paper_rules.h"

/* Fills check of such values, of certificates and slips. */
enum gz_err paper_values_doubt_setting(struct paper_value *values, size_t n,
                                       const struct paper_kind *kind);

struct taken_values {
    const struct paper_value *list;
    size_t                    n;
    const struct paper_kind  *kind;
};
/* A number in the line that no field has: on a certificate one whose check digit fits, which tells
 * of another paper; on a slip that lacks an account, one that looks like it. GZ_MISSING. */
enum gz_err stray_number_find(const struct taken_values *taken, struct bytes line,
                              struct date today, struct value *out);
