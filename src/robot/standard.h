/* From a system's way of writing to that of the records: 20260321 → 2026-03-21, 3.62500 under
 * 月利率‰ → 4.35, RM04 → 按月付息到期还本. Pure. */
#pragma once
#include "intake/sheet_unit.h"
#include "robot/words.h"

/* Under all but the first the text stays as it came. */
enum standard_end {
    STANDARD_DONE,
    STANDARD_UNKNOWN, /* neither a known code nor the form that its sort has */
    /* These would pass for a value of their sort, and are none. */
    STANDARD_UNIT,    /* an amount whose unit is unclear, or stated in two ways */
    STANDARD_FOREIGN, /* an amount of another currency */
    STANDARD_NO_RATE, /* in the unit that it seems to have, no loan has this rate */
};
/* A value as a page shows it. Of what is said about its unit, the nearest counts. */
struct standard_source {
    struct bytes      text;
    struct bytes      label; /* over or beside it */
    struct bytes      above; /* the heads over its column's own */
    struct sheet_unit unit;  /* that is stated for its whole table */
};
/* codes: the system's own list of codes as rows {"参数类别","代码","含义"}, or NULL. out is
 * appended to. */
enum gz_err standard_value(const struct word *word, const struct standard_source *from,
                           const json_t *codes, struct buf *out, enum standard_end *end);
