/* Maps deadlines to the motions that meet them, and summarises the progress of a suit's motions. */
#pragma once
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/motion/motion_kind_dispatch.h"
#include "litigation/motion_state.h"

struct motion_to_meet_deadline {
    enum deadline_code code;
    enum motion_kind   kind;
    const char        *button_label; /* the label of the button that opens the motion's form */
};
/* Returns the motion that meets this deadline. Returns NULL if there is none, if the bank need not
 * act now, or if the suit is known only from manual entries and so has no page. */
const struct motion_to_meet_deadline *motion_that_meets_deadline(const struct loan_history *history,
                                                                 const struct deadline     *row);

/* The state of a suit's newest motion of each kind, ignoring dropped motions. */
struct latest_motion_states {
    /* The state of the newest motion of each kind; 0 if the suit has no such motion. */
    enum motion_state state[MOTION_KINDS];
    struct date       changed_on[MOTION_KINDS];
};
/* Returns the state of a suit's newest motion of each kind. `motion_summaries` is an array of
 * struct motion_head, as motion_heads_of_suit returns it. */
struct latest_motion_states newest_motion_state_per_kind(const struct buf *motion_summaries);
/* Returns the state of the motion of this kind if the court does not have it yet, or else 0. */
enum motion_state           motion_state_if_not_yet_filed(const struct latest_motion_states *p,
                                                          enum motion_kind                   kind);
/* Returns true if the row is the deadline for renewing an asset freeze, and the court has received
 * a preservation motion since the freeze began. The row stays listed until the court reports the
 * new end date. */
bool is_freeze_renewal_requested(const struct latest_motion_states *p, const struct deadline *row);
