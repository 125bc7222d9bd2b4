/* Decides how a loan's page shows the record fields that this program writes itself: codes are
 * translated into Chinese, and fields with machine data are marked as internal. */
#pragma once
#include <jansson.h>

#include "base/bytes.h"
#include "store/db/db.h"

/* Returns whether this field of a record holds data that only the program reads. Staff see the same
 * content in readable form on another page. */
bool record_field_is_internal(struct bytes kind, struct bytes field);

/* The codes stored in an evidence record of the kind operation.step, which documents one step of a
 * staff procedure. */
struct workflow_step_codes {
    struct bytes process, event, state, actor;
};
/* Returns a new JSON object that maps each field of `step` to the Chinese label of its code. A code
 * without a label is left out. */
json_t *workflow_step_labels_json(struct db *db, struct workflow_step_codes step);
