/* The state machine of a staff account: one person requests it, a second approves, and the owner
 * accepts the invitation. Days are numbers from date_to_days, and 0 means none. Pure. */
#pragma once
#include "compliance/permission_table.h"
#include "compliance/state_machine_common.h"

enum {
    STAFF_LOGIN_MAX = 32,
    STAFF_NUMBER_MAX = 20,
    INVITATION_DAYS = 7,
    DORMANT_AFTER_DAYS = 90,
    LOCK_AFTER_WRONG = 5,
    LOCK_S = 30 * 60,
};

/* Account states, change requests and event kinds are stored by number, so never renumber them. */
enum account_state {
    ACCOUNT_NONE,
    ACCOUNT_REQUESTED,
    ACCOUNT_INVITED,
    ACCOUNT_ACTIVE,
    ACCOUNT_LOCKED,
    ACCOUNT_DORMANT,
    ACCOUNT_LEFT,
};
enum account_change_request {
    REQUESTED_NOTHING,
    REQUESTED_INVITE,
    REQUESTED_MOVE,
    REQUESTED_RESET
};
/* The events in a staff account's life. The STEP_ codes in the comments are the reasons for which
 * each event may be refused (state_machine_common.h). */
enum account_event_kind {
    /* Creates a role's first account. Refused if the role ever had one (STEP_BEGUN) or the person
     * already has an account (STEP_PERSON_TWICE). */
    ACCOUNT_CREATE_FIRST,
    /* Requests a new staff account. Refused if the person already has one (STEP_PERSON_TWICE), or
     * if a branch-wide role would be placed in a sub-branch or single court (STEP_HOUSE). */
    ACCOUNT_INVITE,
    /* Requests another role or sub-branch for the account. Refused for one's own account
     * (STEP_SELF), or if a role for the whole branch is assigned to one sub-branch or court
     * (STEP_HOUSE). */
    ACCOUNT_MOVE,
    ACCOUNT_RESET, /* Requests an account reset. Refused for one's own account (STEP_SELF). */
    /* An emergency reset of an administrator's or manager's account (else STEP_NEEDLESS). Two other
     * administrators or managers, in different roles, must approve it (else STEP_TWO). */
    ACCOUNT_EMERGENCY_RESET,
    /* Approves the pending account change. Refused if there is none (STEP_NOTHING), if the approver
     * requested it or owns the account (STEP_SAME_PERSON), or if an administrator role would be
     * left empty (STEP_LAST). */
    ACCOUNT_APPROVE,
    ACCOUNT_DENY, /* Rejects the pending request. Refused if there is none (STEP_NOTHING). */
    /* Accepts the invitation. Refused for anyone but the account's owner (STEP_OTHER), or after the
     * invitation has expired (STEP_LATE). */
    ACCOUNT_ACCEPT,
    ACCOUNT_SIGN_IN_FAILED, /* A failed sign-in. Refused while the account is locked (STEP_LOCKED).
                             */
    ACCOUNT_SIGNED_IN, /* A successful sign-in. Refused while the account is locked (STEP_LOCKED).
                        */
    ACCOUNT_UNLOCK,    /* Unlocks the account. Refused for one's own account (STEP_SELF). */
    ACCOUNT_TRAIN, /* Records a staff training. Refused if it has already expired (STEP_PAST). */
    ACCOUNT_MARK_DORMANT, /* Deactivates a dormant account. Refused if not yet dormant (STEP_EARLY).
                           */
    ACCOUNT_LEAVE, /* The person leaves. Refused for a role's last administrator (STEP_LAST). */
};
extern const struct state_machine_event_rule account_rows[];

struct account_role_and_unit {
    enum role role;
    char      unit[PERMIT_UNIT_MAX + 1];
};
struct staff_account_status {
    char                         name[STAFF_LOGIN_MAX + 1], number[STAFF_NUMBER_MAX + 1];
    enum account_state           state;
    struct account_role_and_unit post, requested_post;
    enum account_change_request  pending_request;
    char                         requested_by[STAFF_LOGIN_MAX + 1];
    int64_t                      invited_until, last_used_on, trained_until;
    int64_t                      failed_sign_ins, locked_until_s;
};
/* All staff accounts of a bank branch or of the court platform. The list may be left empty for the
 * events ACCOUNT_ACCEPT, ACCOUNT_SIGN_IN_FAILED, ACCOUNT_SIGNED_IN and ACCOUNT_MARK_DORMANT. */
struct staff_account_roster {
    struct bytes                       name;
    struct time                        last_event_at;
    /* A bit mask of the roles that ever had an account. */
    uint32_t                           roles_ever_used;
    size_t                             n;
    const struct staff_account_status *all;
};
struct account_event {
    enum account_event_kind      kind;
    struct event_actor           by;
    /* The person's staff number, for the events ACCOUNT_CREATE_FIRST and ACCOUNT_INVITE. */
    char                         number[STAFF_NUMBER_MAX + 1];
    /* The role and unit, for the events ACCOUNT_CREATE_FIRST, ACCOUNT_INVITE and ACCOUNT_MOVE. */
    struct account_role_and_unit post;
    int64_t      trained_until; /* for ACCOUNT_TRAIN: the day on which the training expires */
    struct bytes approvers[2];  /* for ACCOUNT_EMERGENCY_RESET: the two authorising accounts */
};
/* Applies an event to the staff account `a`, or returns why the event is refused. For a new
 * account, the caller sets only its name. `roster` need not contain the account. */
enum event_refusal account_handle_event(struct staff_account_roster       *roster,
                                        struct staff_account_status       *a,
                                        const struct account_event        *e,
                                        struct account_event_side_effects *effects);

bool     account_is_active_or_locked(const struct staff_account_status *a);
bool     account_is_last_administrator(const struct staff_account_roster *roster,
                                       const struct staff_account_status *a);
bool     account_role_is_administrator(enum role role);
/* Returns a bit mask of the roles that can be invited at the bank, or at the courts' platform. */
uint32_t account_invitable_roles(bool is_court);
bool     account_is_valid_login_name(struct bytes text);
bool     account_is_valid_staff_number(struct bytes text);
