/* Finds what still prevents a judgment in a loaded case, such as an undecided request. The only
 * data that it reads from the database are the suit's follow-up filings. */
#pragma once
#include "app/court/party/case_with_defendants.h"
#include "litigation/case/judgment_drafting_obstacles.h"

/* Lists what prevents a judgment in the case. *out starts as {0}, and needs judgment_obstacles_fini
 * even after an error. */
enum gz_err judgment_obstacles_find(const struct case_with_defendants     *c,
                                    struct inputs_missing_for_award_amount gaps,
                                    struct judgment_obstacles             *out);
/* Returns what prevents a judgment as a new JSON array, with a code and text for each obstacle. */
json_t     *judgment_obstacles_json(const struct judgment_obstacles *obstacles);
