/* The steps that all actions on a motion (motion_workflow_actions.h) share: checking the action
 * against the motion's state and its loan, and storing it as one state transition. */
#pragma once
#include "app/litigation/filing/loan_changes_after_filing.h"
#include "app/litigation/motion/motion_workflow_actions.h"

/* Returns GZ_CONFLICT if the motion's state does not allow the action. */
enum gz_err motion_check_state_allows_action(const struct motion_action_context *w,
                                             enum motion_action                  act);

/* The suit with its loan's history as of today. */
struct motion_loan_snapshot {
    struct motion_suit_context suit;
    struct loaded_suit         loaded;
    struct loan_facts          facts;
    struct loan_history       *history;
    /* The sequence number of the loan's newest record, read before the data above */
    uint64_t                   newest_record_seq;
};
/* Frees its contents. Use with DEFER. */
void        motion_loan_snapshot_fini(struct motion_loan_snapshot *b);
enum gz_err motion_read_loan_snapshot(const struct motion_action_context *w,
                                      struct motion_loan_snapshot        *out);
/* Reads the suit and its loan's history into *out, and checks that the drafted motion is still
 * current. GZ_CONFLICT, with w->why: the motion is outdated and must be redrafted. */
enum gz_err motion_read_loan_and_check_up_to_date(const struct motion_action_context *w,
                                                  struct motion_loan_snapshot        *out);

struct motion_transition {
    /* The action's name, such as "approved". The audit log adds the prefix "motion_". */
    const char       *action;
    enum motion_state to;     /* the state to store */
    struct bytes      reason; /* the reason for the action; may be empty */
    /* Further fields for the action's item in the motion's history; borrowed, or NULL. */
    json_t           *extra_fields;
    /* The sequence number of the last loan record that was checked. The transition fails if a newer
     * record has arrived. 0 skips this test. */
    uint64_t          checked_record_seq;
    /* True if motion_transition_commit is to abandon the motion's online filing first. */
    bool              abandons_filing;
};
/* Appends the action to the motion's history, and encrypts that history. Call this before the
 * transaction. */
enum gz_err motion_transition_prepare(struct motion_action_context   *w,
                                      const struct motion_transition *t);
/* Cancels the motion's online filing, if any. Call this inside a transaction. If the filing is
 * already on its way to the court, only retries are stopped: *is_abandoned is false and w->why
 * explains. GZ_CONFLICT: the court has already received the filing. */
enum gz_err motion_abandon_filing(const struct motion_action_context *w, bool *is_abandoned);
/* Stores the motion and an audit entry. Call this inside the transaction. */
enum gz_err motion_transition_store(struct motion_action_context   *w,
                                    const struct motion_transition *t);
/* Performs a whole state transition in a transaction of its own: appends the action to the motion's
 * history, abandons the filing if requested, and stores the motion. */
enum gz_err motion_transition_commit(struct motion_action_context   *w,
                                     const struct motion_transition *t);

/* Returns which of the changes in the loan's records since the suit's draft this amendment reports
 * to the court. */
struct changes_covered_by_amendment loan_changes_reported_by_amendment(const struct motion *m);
