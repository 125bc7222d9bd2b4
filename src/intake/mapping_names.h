/* How likely a column's header means a field: banks call their columns in Chinese, in English with
 * its usual abbreviations, in pinyin, or by the first letters of that. Pure. */
#pragma once
#include "intake/catalog.h"

enum name_score {
    NAME_NONE = 0,
    NAME_PART = 40,     /* a known name stands in it; more for a longer one */
    NAME_INITIALS = 70, /* HTBH */
    NAME_KNOWN = 90,    /* from here on nobody need be asked */
    NAME_OWN = 100,     /* the field's label or name */
};
unsigned name_score_field(const struct kind *k, const struct kind_field *f, struct bytes header);
unsigned name_score_event(struct bytes header);
