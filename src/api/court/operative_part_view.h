/* Encodes what a decision orders (its operative part), once a judge has confirmed it, for the
 * judge's and the defendant's pages (schema OperativeView in
 * data/api/pages/court/operative.json). */
#pragma once
#include "app/court/filing/confirmed_operative_part.h"

/* Returns the decision's operative part as a new JSON object, or NULL if out of memory. A
 * `defendant_number` of 0 gives the court's view. A defendant's view has only that defendant's
 * liability, and none of the judge's reasons. */
json_t *operative_part_view_json(const struct decoded_suit *c, const struct operative_part *p,
                                 int defendant_number);
