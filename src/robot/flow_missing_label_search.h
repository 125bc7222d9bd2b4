/* Finds out which of the fields and buttons that a flow step names are missing from the page, and
 * which labels the page has instead (web/robot/survey.js). */
#pragma once
#include "robot/flow_runner_internal.h"

enum label_search_timing {
    /* The step has not run yet, so the search for labels waits until the page stops changing. */
    LABEL_SEARCH_BEFORE_STEP,
    LABEL_SEARCH_NOW,          /* The page has stopped changing, so search at once. */
    LABEL_SEARCH_AFTER_FAILURE /* The step has failed to find an element. */
};
/* Finds the labels that a robot step needs but the page lacks. *found receives {"lacks": [...],
 * "sure", "page"}. Each missing label is {"name" or "word", "sort", "choices"}, and its "choices"
 * are similar labels on the page, each {"name", "word", "isLikely", "isPrivate", "sample"}. *found
 * is NULL if the step needs no labels or the page does not answer. */
enum gz_err flow_find_labels_missing_on_page(struct flow_runner *p, const struct flow_action *a,
                                             enum label_search_timing when, json_t **found);
