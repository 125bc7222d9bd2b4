/* Shows what remains to be done in one of many similar cases that are heard and judged together. */
#pragma once
#include "app/court/desk/case_disputed_issues.h"

/* Builds a new JSON object with what the court must still do in this case (schema SittingCase in
 * data/api/pages/court/sitting.json). The claim is recalculated only if the case is undecided and
 * the user is a judge. */
enum gz_err joint_hearing_remaining_work_json(const struct case_dispute *c, json_t **out);
/* Builds a new JSON object with the case's steps before its hearing (schema PretrialCase). */
enum gz_err joint_hearing_pretrial_json(const struct decoded_suit *c, json_t **out);
