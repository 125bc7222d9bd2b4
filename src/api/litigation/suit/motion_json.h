/* Encodes motions and their available actions for the web UI (data/api/pages/bank/motions.json).
 * Results are new references. */
#pragma once
#include "app/litigation/motion/motion_state_transition.h"

/* Encodes w->motion as JSON for the current user. Pass `loan_snapshot` zeroed; it caches the loan's
 * data between calls. */
enum gz_err motion_json(const struct motion_action_context *w,
                        struct motion_loan_snapshot *loan_snapshot, json_t **out);
/* Returns a form for each kind of motion that the suit's progress allows, and the reason why others
 * are not allowed. */
enum gz_err motion_available_forms_json(const struct motion_action_context *w,
                                        struct motion_loan_snapshot *loan_snapshot, json_t **out);
