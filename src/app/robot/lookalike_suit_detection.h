/* Keeps a robot from mistaking another lawsuit on the court's website for the one that it is
 * filing. Lawsuits with the same defendants and amount look alike there. */
#pragma once
#include "app/robot/robot_task_control.h"

/* Adds the receipt numbers of other suits on the same court website to a filing task's JSON, so
 * that the robot does not mistake those suits for its own. Call it before a robot gets the task. If
 * a similar suit has no known number yet, the task must wait and *why says so. GZ_BUSY: another
 * suit's number is about to be stored. */
enum gz_err add_other_suits_receipt_numbers_to_task(const struct robot_task_context *o,
                                                    const struct flow               *f,
                                                    const struct robot_task *t, json_t *task_json,
                                                    struct buf *why);
/* Whether a robot has begun the step that submits, and has not learnt its outcome. */
bool        robot_task_may_have_submitted(const json_t *task_json);
