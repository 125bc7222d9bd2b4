/* A draft that a robot has left on a court's site, when another task takes the place of its own:
 * the suit was drafted anew. */
#pragma once
#include "app/robot/robot_office.h"

/* In a transaction. The new task learns of the draft that the one before it has left for the same
 * loan, and gets that one's account, since no other sees the draft. */
enum gz_err left_draft_hand_over(const struct robot_office *o, struct bytes system,
                                 struct robot_task *t);
