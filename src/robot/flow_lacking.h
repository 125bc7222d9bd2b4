/* Names that a page lacks, told with the words that it has and the line of the dictionary to
 * change: flow_result.lacking. No word that may be somebody's name is kept. */
#pragma once
#include "robot/flow_player_inside.h"

/* The step has not found what it needs. *why gains what stands on the page instead. */
enum gz_err flow_lacking_stop(struct player *p, const struct flow_act *a, struct buf *why);
/* The step goes on without some of its names. */
enum gz_err flow_lacking_note(struct player *p, const struct flow_act *a);
/* Before each step: what stopped an earlier try is over. */
void        flow_lacking_forget(struct player *p);
