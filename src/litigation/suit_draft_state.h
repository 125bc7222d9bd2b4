/* The states of a suit's draft at the bank, and the allowed changes between them. Pure. */
#pragma once
#include "base/err.h"

/* The states of a suit's draft. Columns: number, constant, API name, Chinese label. The numbers are
 * stored, so add new states only at the end. */
#define SUIT_STATES(X)                                                                             \
    X(1, DRAFTED, "drafted", "待复核")                                                             \
    X(2, APPROVED, "approved", "已复核")                                                           \
    X(3, RETURNED, "returned", "已退回")                                                           \
    X(4, DROPPED, "dropped", "已放弃")                                                             \
    X(5, DRAFTING, "drafting", "起草中")                                                           \
    X(6, ENTERED, "entered", "已起诉")

enum suit_draft_state {
#define SUIT_STATE_ENUM(number, constant, name, label) SUIT_##constant = number,
    SUIT_STATES(SUIT_STATE_ENUM)
#undef SUIT_STATE_ENUM
};

/* The actions that change a suit's state. */
enum suit_draft_action {
    SUIT_DRAFT,   /* generates or regenerates the documents */
    SUIT_APPROVE, /* approves the draft; the drafter may not do this */
    SUIT_RETURN,  /* sends the suit back to its drafter, with a reason */
    SUIT_DROP,    /* abandons the suit without filing it */
};

/* The references of suits that were not drafted here begin with one of these. */
#define ENTERED_SUIT_FRONT  "窗口"
#define IMPORTED_SUIT_FRONT "台账"
bool suit_reference_is_imported(const char *reference);
bool suit_reference_is_entered(const char *reference); /* also true for an imported suit */

const char *suit_draft_state_name(enum suit_draft_state s);
const char *suit_draft_state_label(enum suit_draft_state s);
/* Applies an action to the state of a suit's draft. GZ_CONFLICT: the action is not allowed in this
 * state, and *s is unchanged. */
enum gz_err suit_draft_apply_action(enum suit_draft_state *s, enum suit_draft_action action);
