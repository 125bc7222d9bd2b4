/* Finds and files the evidence of a suit that the court does not have yet: items that staff have
 * added since the filing, and exhibits for records that arrived later. */
#pragma once
#include "app/litigation/motion/kinds/recalculate_filed_suit.h"

/* Lists the evidence that the court does not have yet, except the interest calculation. Renders no
 * document. *out is a new array [{"name", "rests_on"}]; "rests_on" is the item's record, or the
 * records that the item cites. */
enum gz_err unsubmitted_evidence_find(struct motion_builder *d, const struct recalculated_suit *r,
                                      json_t **out);

enum whether_to_include_interest_calculation { WITHOUT_CALCULATION, WITH_CALCULATION };
/* Adds the evidence that the court lacks, if any, to the motion. Records the new exhibits and waits
 * for the courts' cosignatures. Then adds the items to the filing data, numbered after the existing
 * ones, and adds a printed list of them. `remarks` are lines above that list, or NULL. GZ_BUSY: not
 * cosigned yet. GZ_CONFLICT: an item fails verification. */
enum gz_err unsubmitted_evidence_add_to_motion(
    struct motion_builder *d, const struct recalculated_suit *r,
    enum whether_to_include_interest_calculation calculation, const json_t *remarks);
