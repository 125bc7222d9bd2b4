/* Creates the robot task that files a motion on a court's website. `task_context` must point to a
 * struct robot_task_context. All queries use the parameter `db`. */
#pragma once
#include "app/litigation/filing/file_suit.h"

/* Checks that robots can file this kind of motion on the website `website`. GZ_MISSING: the bank
 * has no robot scripts for it there. GZ_DENIED: the court has given no written permission for
 * robots, and *why says what to do. */
enum gz_err motion_robot_check_can_file(void *task_context, struct db *db, const char *website,
                                        const char *motion_kind, struct buf *why);
enum gz_err motion_robot_task_create(void *task_context, struct db *db,
                                     const struct robot_order_to_file_on_website *order,
                                     int64_t                                     *task_id);
