/* Warns of values that a robot script could not parse or find on a page. A user who reads only the
 * results would miss these problems. */
#pragma once
#include "robot/flow_runner.h"

/* Prints a robot run's warnings on standard error, each with its line in the robot script and its
 * location on the web page. */
void robot_print_run_warnings(const char *flow, const struct flow_result *r);
