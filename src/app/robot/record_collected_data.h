/* Records as evidence the data that a group of robot tasks collected about one loan. The record's
 * kind is case.collection. */
#pragma once
#include <jansson.h>

#include "app/robot/robot_task_control.h"

/* Records the data that robots collected about a loan as evidence. Call it in a transaction. Sets
 * "record" in `collected` to the new evidence number. If the loan accepts no more records, "record"
 * stays empty and the reason is logged. GZ_BUSY: the clock is not trusted at the moment. */
enum gz_err collected_data_record_as_evidence(const struct robot_task_context *o,
                                              struct bytes contract_no, json_t *collected,
                                              struct bytes pdf, struct time now);
