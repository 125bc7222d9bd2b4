/* Distinguishes suits with the same defendants and amount. They look alike on a court's site, where
 * a robot checks whether its suit was already filed. */
#pragma once
#include "app/robot/robot_task_control.h"

/* Gives a robot's filing task the receipt numbers of other suits on the same website, so that it
 * does not mistake them for its own. Call it before the task is leased, with the task's decrypted
 * JSON.
 * If a similar suit's number is still unknown, the task must wait, and *why says so. GZ_BUSY:
 * another suit was just filed, and its number is about to be stored. */
enum gz_err add_other_suits_receipt_numbers_to_task(const struct robot_task_context *o,
                                                    const struct flow               *f,
                                                    const struct robot_task *t, json_t *task_json,
                                                    struct buf *why);
