/* What a flow has last asked a system for, such as a contract by its number. What is read
 * afterwards must be about that, whether the flow says so (核对) or not: web/robot/stale.js. */
#pragma once
#include "robot/flow_player_inside.h"

/* Before each act: sets or clears p->sought, {"name","words","value"}. */
void flow_sought_note(struct player *p, const struct flow_act *a);
