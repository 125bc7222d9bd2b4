/* The draft that a site keeps of a form in several steps: 记住草稿, 找草稿 and 清空. What is known
 * of it is a part of what a run saves (flow_run_draft):
 * {"marks": the site's number for it, "labels": of its first page, "names": of all values that it
 * was ever given}. Each act is as player_act's. */
#pragma once
#include "robot/flow_player_inside.h"

/* Behind 找草稿. *answer: true where more is known than before, which has to be saved. */
enum gz_err flow_draft_note(struct player *p, const struct flow_act *a, json_t **answer,
                            struct buf *why);
/* *answer: true: the draft is open at its first step; false: the site has none of this run's. */
enum gz_err flow_draft_find(struct player *p, const struct flow_act *a, json_t **answer,
                            struct buf *why);
/* Takes all lines out of the lists of the page, such as defendants and files. */
enum gz_err flow_draft_empty(struct player *p, const struct flow_act *a, json_t **answer,
                             struct buf *why);
/* Appends empty fields for what the draft was once given, and the values of this 填表 have no more.
 */
enum gz_err flow_draft_add_gone(const struct player *p, const struct flow_act *a, json_t *fields);
