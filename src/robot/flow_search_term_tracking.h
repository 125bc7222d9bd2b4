/* Tracks the value that a flow last searched for, such as a contract number. Pages read afterwards
 * must belong to that value, even if the flow has no 核对 (verify) option. See
 * web/robot/stale.js. */
#pragma once
#include "robot/flow_runner_internal.h"

/* Updates the search term, the value that the flow last searched for, or clears it if the action
 * moves to another record. Call this before each action. */
void flow_track_search_term(struct flow_runner *p, const struct flow_action *a);
