/* The last days that a motion keeps, and how far a suit's motions are. */
#pragma once
#include "app/litigation/deadline/deadline_rows.h"
#include "app/litigation/motion/motion_kind.h"
#include "litigation/motion_state.h"

struct row_motion {
    enum deadline_code code; /* of the row */
    enum motion_kind   kind;
    const char        *act; /* on the button that leads there */
};
/* NULL: no motion keeps the row; it is not the bank's to act now; or its suit
 * is one that only entries know, and so has no page. */
const struct row_motion *row_motion_of(const struct loan_history *history,
                                       const struct last_day     *row);

/* Of each kind the newest motion of a suit that was not given up. */
struct motion_progress {
    enum motion_state state[MOTION_KINDS]; /* as of a motion_head; 0: there is none */
    struct date       changed_on[MOTION_KINDS];
};
/* heads: of motion_heads_of_suit. */
struct motion_progress motion_progress_of(const struct buf *heads);
/* The state of the one that no court has yet; 0: there is none. */
enum motion_state motion_progress_in_hand(const struct motion_progress *p, enum motion_kind kind);
/* A renewal's row goes on until the court tells the new end. Has the court a request since the
 * freeze began? */
bool motion_progress_has_renewal(const struct motion_progress *p, const struct last_day *row);
