/* Learning mode, in which a person tells the robot which of a page's labels stands for a field or
 * button that it cannot find. */
#pragma once
#include "robot/flow_missing_label_search.h"

/* Asks the person about each field or button of the step that has no certain match on the page,
 * even if a similar label would do. *has_learned_label is set if the robot learned a new
 * synonym. */
enum gz_err flow_ask_about_unknown_labels(struct flow_runner *p, const struct flow_action *a,
                                          enum label_search_timing when, bool *has_learned_label);
