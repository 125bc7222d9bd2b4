/* Encodes the overview of the robots' work as JSON (data/api/pages/bank/robots.json). */
#pragma once
#include "api/robot/robot_monitoring_page.h"

enum { ROUNDS_SHOWN = 50, STOPPED_SHOWN = 50 };

enum gz_err robot_work_overview_json(struct robot_page_request *v, json_t **out);
/* Lists the task groups (the tasks requested together for one loan) in this state, newest first.
 * `before_group_id` is the group after which to continue, or 0 to begin with the newest. */
enum gz_err robot_task_groups_json(struct robot_page_request *v, struct bytes state,
                                   int64_t before_group_id, json_t **out);
