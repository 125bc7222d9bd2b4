/* Encodes robots' tasks as JSON for staff. */
#pragma once
#include "app/robot/robot_task_control.h"

/* Lists the tasks that are open or ended in the last 24 hours, newest first, and the questions to
 * which robots await an answer:
 *   {"tasks":[{"id","round","flow","name","system","contract_no","state","label","robot",
 *     "tries","created","begun","ended","why","line"}],
 *    "questions":[{"question","task","at","text","picture": PNG in Base64}]}
 * If a task is due but still waiting, "why" says what it waits for. */
enum gz_err robot_tasks_json(const struct robot_task_context *o, struct time now, json_t **answer);
/* Encodes one task as a new reference. */
enum gz_err robot_task_json(const struct robot_task_context *o, const struct robot_task *t,
                            json_t **out);
