/* Robots and their tasks for people, as JSON. */
#pragma once
#include "app/robot/robot_office.h"

/* Tasks that are open or ended since yesterday, newest first:
 * {"tasks":[{"id","round","flow","name",
 * "system","contract_no","state","label","robot","tries","created","begun","ended","why","line"}],
 *  "questions":[{"question","task","at","text","picture": PNG in Base64}]}: those that robots wait
 * with. "why" of a task that waits although it is due says what for. */
enum gz_err robot_tasks_json(const struct robot_office *o, struct time now, json_t **answer);
/* One of them. A new reference. */
enum gz_err robot_task_json(const struct robot_office *o, const struct robot_task *t, json_t **out);
