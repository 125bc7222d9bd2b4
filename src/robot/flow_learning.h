/* A run in which a person says what the page calls things (flow_host.teacher). */
#pragma once
#include "robot/flow_survey.h"

/* Asks about each name of the step that the page does not have for certain, also where the step
 * would go by resemblance. *is_taught: the dictionary has gained a word. */
enum gz_err flow_learning_ask(struct player *p, const struct flow_act *a, enum survey_time when,
                              bool *is_taught);
