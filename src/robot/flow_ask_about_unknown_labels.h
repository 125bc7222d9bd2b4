/* Learning mode, in which a person tells the robot which of a page's labels stands for a field or
 * button that it cannot find. */
#pragma once
#include "robot/flow_missing_label_search.h"

/* Asks the user to identify each field or button of the step that the robot cannot find for certain
 * on the page. Sets *has_learned_label if the robot learned a new synonym for a label. */
enum gz_err flow_ask_about_unknown_labels(struct flow_runner *p, const struct flow_action *a,
                                          enum label_search_timing when, bool *has_learned_label);
