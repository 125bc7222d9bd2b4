/* When a suit is redrafted, a new robot task replaces the old one. This module lets the new task
 * continue the unfinished filing that the old one left on the court's website. */
#pragma once
#include "app/robot/robot_task_control.h"

/* Passes the draft filing that the loan's previous robot task left on a court's site to the new
 * task. The new task also gets the previous task's login account, since no other account can see
 * the draft. Call it in a transaction. */
enum gz_err hand_over_court_draft_to_new_task(const struct robot_task_context *o,
                                              struct bytes system, struct robot_task *new_task);
