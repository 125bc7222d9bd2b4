/* The metadata of robot tasks, for counts and lists that need no decryption. */
#pragma once
#include "store/robot/robot_task.h"

struct robot_task_metadata {
    int64_t               id, matter_id, task_group_id;
    enum robot_task_state state;
    char                  script_name[ROBOT_FLOW_MAX + 1], robot[ROBOT_NAME_MAX + 1];
    int64_t               not_before_ms, created_ms, begun_ms, ended_ms;
};
typedef enum gz_err (*robot_task_metadata_visitor)(void *ctx, const struct robot_task_metadata *h);
/* Visits the robot tasks that are unfinished, need action by staff, or ended since since_ms. They
 * are grouped by request, newest first. A stopped task is reported as cancelled if a newer task
 * runs the same script for the same loan, because nobody needs to fix it then. */
enum gz_err robot_task_metadata_list(struct db *db, int64_t since_ms,
                                     robot_task_metadata_visitor visit, void *ctx);

/* robot_screenshot_list visits the IDs and times of a task's screenshots, in order. */
typedef enum gz_err (*robot_screenshot_visitor)(void *ctx, int64_t id, int64_t at_ms);
enum gz_err robot_screenshot_list(struct db *db, int64_t task_id, robot_screenshot_visitor visit,
                                  void *ctx);
