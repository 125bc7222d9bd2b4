/* Who only looks at the values of a run must hear what was not understood and what was not there.
 */
#pragma once
#include "robot/flow_player.h"

/* On standard error, each with the line of the flow and its place on the page. */
void run_remarks_tell(const char *flow, const struct flow_result *r);
