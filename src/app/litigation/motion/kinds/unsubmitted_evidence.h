/* Finds and files the evidence of a suit that the court does not have yet: items that staff have
 * added since the filing, and exhibits for records that arrived later. */
#pragma once
#include "app/litigation/motion/kinds/recalculate_filed_suit.h"

/* Lists the evidence that the court does not have yet, except the interest calculation. *out is a
 * new array of {"name", "rests_on"}, where "rests_on" identifies the records behind the item. */
enum gz_err unsubmitted_evidence_find(struct motion_builder *d, const struct recalculated_suit *r,
                                      json_t **out);

enum whether_to_include_interest_calculation { WITHOUT_CALCULATION, WITH_CALCULATION };
/* Adds the evidence that the court does not have yet, if any, to the motion, with a printed list
 * headed by the optional `remarks`. New exhibits are first recorded on the chain, and the call
 * waits for the courts to cosign them. GZ_BUSY: they are not cosigned yet. GZ_CONFLICT: an item
 * fails verification. */
enum gz_err unsubmitted_evidence_add_to_motion(
    struct motion_builder *d, const struct recalculated_suit *r,
    enum whether_to_include_interest_calculation calculation, const json_t *remarks);
