/* Builds a suit's row for the web page that lists the cases in enforcement
 * (data/api/pages/bank/enforcement.json). */
#pragma once
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "litigation/case/case_status.h"

/* Returns whether suits at this stage appear in the list of cases in enforcement: enforceable
 * (待申请执行), being enforced (执行中), or suspended for lack of assets (终本). */
bool        is_enforcement_stage(enum suit_stage stage);
/* Builds the suit's row for the list of cases in enforcement, and stores it as JSON text in the
 * object *rows under the suit's reference. Creates that object if it is NULL. `deadlines` are all
 * the loan's deadlines on `day`. */
enum gz_err enforcement_row_add_to_json(const struct loan_history    *h,
                                        const struct suit_in_history *suit,
                                        const struct deadline_rows *deadlines, struct date day,
                                        json_t **rows);
