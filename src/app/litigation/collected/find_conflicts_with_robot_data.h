/* Compares a loan's records with the data collected from other systems. A real difference stops the
 * suit until it is corrected or a person overrides it. A minor one gives a warning. */
#pragma once
#include "app/litigation/screening_results.h"
#include "app/loan/loan_facts_from_records.h"

/* Adds screening results with the codes conflict_…, each with an extra field "values": [{"value"
 * (masked), "source"}]. `suit` is the composed suit. `collected` is described in
 * app/record/robot_collected_data.h, and may be NULL. */
enum gz_err find_conflicts_with_robot_data(const struct loan_facts *f, const json_t *suit,
                                           const json_t *collected, struct screening_results *out);
