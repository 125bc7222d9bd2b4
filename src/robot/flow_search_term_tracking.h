/* Tracks the value that a robot script last searched for, such as a contract number. Pages read
 * afterwards are checked against that value, so that data left over from an earlier search is not
 * read (web/robot/stale.js). */
#pragma once
#include "robot/flow_runner_internal.h"

/* Updates the search term, the value that the flow last searched for, or clears it if the action
 * moves to another record. Call this before each action. */
void flow_track_search_term(struct flow_runner *p, const struct flow_action *a);
/* Call this when the browser's pages are gone, so that the next search counts as a new one. */
void flow_forget_search_term(struct flow_runner *p);
