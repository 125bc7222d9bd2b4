/* Encodes the details of one robot task, with each of its steps, as JSON
 * (data/api/pages/bank/robots.json). */
#pragma once
#include "api/robot/robot_monitoring_page.h"

enum gz_err robot_task_details_json(struct robot_page_request *v, int64_t task, json_t **out);
/* Returns the task's latest step as {"says","at"}, or JSON null if it has none. */
enum gz_err robot_task_latest_step_json(const struct robot_task_context *o,
                                        const struct robot_task *t, json_t **out);
