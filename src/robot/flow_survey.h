/* Asks the page which names of a step it lacks, and what it has in their place:
 * web/robot/survey.js. */
#pragma once
#include "robot/flow_player_inside.h"

enum survey_time {
    SURVEY_BEFORE, /* the step is next; waits until the page stands still */
    SURVEY_NOW,    /* the page has been waited for */
    SURVEY_FAILED  /* and the step has not found what it needs */
};
/* *found: {"lacks":[{"name" or "word","sort","choices":[{"name","word","isLikely","isPrivate",
 * "sample"}]}],"sure","page"}; NULL where the step names nothing, or the page gives no answer. */
enum gz_err flow_survey(struct player *p, const struct flow_act *a, enum survey_time when,
                        json_t **found);
