/* Stores the steps and files that a robot reports for a task, in the caller's transaction.
 * robot_load_executed_steps and robot_file_decrypt (robot_worker_api.h) read them back. */
#pragma once
#include "app/robot/robot_task_control.h"

enum gz_err robot_store_executed_steps(const struct robot_task_context *o,
                                       const struct robot_task *t, const json_t *steps);
enum gz_err robot_file_store(const struct robot_task_context *o, const struct robot_task *t,
                             enum robot_file_kind kind, struct bytes name, struct bytes content,
                             struct time now, int64_t *number);
