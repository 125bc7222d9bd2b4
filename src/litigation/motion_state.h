/* The states of a motion, from its draft to the court's decision. Pure. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"
#include "litigation/filing_state_machine.h"

/* The states of a motion. Columns: number, constant, API name, Chinese label. The numbers are
 * stored, so only append rows. The states from UNTAKEN on are not stored but derived from the
 * court's replies. */
#define MOTION_STATES(X)                                                                           \
    X(1, DRAFT, "draft", "草稿")                                                                   \
    X(2, REVIEW, "review", "待复核")                                                               \
    X(3, RETURNED, "returned", "已退回")                                                           \
    X(4, APPROVED, "approved", "已批准，待提交法院")                                               \
    X(5, SENDING, "sending", "正在提交法院")                                                       \
    X(6, COUNTER, "counter", "已在窗口提交")                                                       \
    X(7, DROPPED, "dropped", "已放弃")                                                             \
    X(8, UNTAKEN, "untaken", "法院未收件")                                                         \
    X(9, RECEIVED, "received", "法院已收件")                                                       \
    X(10, ACCEPTED, "accepted", "法院已接受")                                                      \
    X(11, REFUSED, "refused", "法院不准许")                                                        \
    X(12, REPLACED, "replaced", "已由新申请取代")

enum motion_state {
#define MOTION_STATE_ENUM(number, constant, name, label) MOTION_##constant = number,
    MOTION_STATES(MOTION_STATE_ENUM)
#undef MOTION_STATE_ENUM
};

enum motion_action {
    MOTION_ACTION_DRAFT, /* drafts the motion again */
    MOTION_ACTION_SUBMIT,
    MOTION_ACTION_APPROVE,
    MOTION_ACTION_RETURN,
    MOTION_ACTION_SEAL,
    MOTION_ACTION_FILE,
    MOTION_ACTION_FILE_IN_PERSON,
    MOTION_ACTION_DROP,
};

const char       *motion_state_name(enum motion_state s);
const char       *motion_state_label(enum motion_state s);
bool              motion_state_allows_action(enum motion_state s, enum motion_action act);
/* Returns the motion's current state. `filing` is 0 if it has no filing. `court_filing_state_name`
 * is the state name in the court's latest status for that filing. */
enum motion_state motion_derive_current_state(enum motion_state stored, enum filing_state filing,
                                              struct bytes court_state_name);

/* Whether the motion is still to be filed: it was not abandoned, and the court has not taken it. */
static inline bool motion_state_is_unfiled(enum motion_state s)
{
    return s <= MOTION_SENDING || s == MOTION_UNTAKEN;
}
/* Whether the court has the motion and has not refused it. */
static inline bool motion_state_is_at_court(enum motion_state s)
{
    return s == MOTION_COUNTER || s == MOTION_RECEIVED || s == MOTION_ACCEPTED;
}
