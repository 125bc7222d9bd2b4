/* The warnings that a reviewer confirms with a motion's approval. */
#pragma once
#include "app/litigation/motion/motion_state_transition.h"

/* Returns a new array: the warnings of the draft and, until an application for enforcement is
 * approved, one for each entered judgment that awaits its reviewer. That may change after the
 * draft, so it is not stored. `basis` is read only while the motion is a draft or in review. */
enum gz_err motion_warnings_list(const struct motion *m, const struct motion_loan_snapshot *basis,
                                 json_t **out);
