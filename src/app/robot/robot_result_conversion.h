/* Converts a robot task's results into items of the loan's collected data
 * (app/record/robot_collected_data.h). Each loan, person or other subject on a page becomes one
 * item, with its source page and its normalised values. */
#pragma once
#include "app/loan/data_read_from_pages_and_scans.h"

/* Adds the `result` of a robot's script to the loan's collected data. Each loan, person or other
 * subject on a page becomes one item. `system` names the system that the script read. */
enum gz_err collected_data_add_task_result(const struct values_read_from_pages_and_scans *c,
                                           const char *system, const json_t *result);
