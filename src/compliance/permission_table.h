/* The table of which roles may perform which actions (docs/reference/permissions.md). The router
 * checks the role before a handler runs. The code that opens an object checks that the user may
 * access it. */
#pragma once
#include "base/bytes.h"
#include "compliance/permission_action_codes.h"
#include "compliance/user_roles.h"

/* Which objects, such as loans or cases, a user may apply an action to. Users who work for the
 * whole branch can access all of them. Automated clients can access only their own, unless the
 * scope is REACH_ANY. */
enum access_scope {
    REACH_ANY,
    REACH_HOUSE, /* only users who work for the whole branch may act */
    REACH_UNIT,  /* the objects of the user's sub-branch or court */
    REACH_OWN,   /* the objects that the user created */
    REACH_TIER   /* the objects of the user's court and of the courts below it */
};
/* Whether an action needs a one-time code (two-factor authentication), and how recent. */
enum one_time_code_rule {
    CODE_NOT_NEEDED,
    CODE_RECENT, /* a one-time code entered within the last ten minutes */
    CODE_FRESH   /* a one-time code sent with this very request */
};
/* How much personal data an action shows. */
enum personal_data_visibility { SHOWS_NOTHING, SHOWS_MASKED, SHOWS_CLEAR, SHOWS_OWN };
struct permission {
    /* The action's name, such as "suit.draft", and its description in the documentation. */
    const char                   *name, *what;
    uint32_t                      roles; /* a bit mask of the allowed roles */
    enum access_scope             reach;
    /* Separation of duties: whoever did the action `other_than` on an object may not do this action
     * on the same object. */
    enum act                      other_than;
    enum one_time_code_rule       code;
    bool                          needs_reason;
    enum personal_data_visibility shows;
    /* The error message for a role that may not do the action; NULL for the default message. */
    const char                   *refusal;
};
#define PERMISSION_REFUSAL "当前角色无权办理此操作"

const struct permission *permission_of(enum act act);
bool                     permission_names(enum act act, enum role role);
/* Returns the action with this name, or ACT_NONE if there is none. */
enum act                 permission_find_action_by_name(struct bytes name);
/* Returns the first role that may do the action, for messages that say who must act next. */
enum role                permission_first_allowed_role(enum act act);
/* Returns the message for a user whose role may not do the action. */
const char              *permission_refusal(enum act act);

/* The maximum length in bytes of a sub-branch's name or a court's code. The request below copies
 * that text, but only borrows `head_branch` and `closed`. */
enum { PERMIT_UNIT_MAX = 96 };
struct closed_sub_branches;
struct permission_request {
    enum act     act;
    enum role    role;
    int64_t      account;
    char         unit[PERMIT_UNIT_MAX + 1]; /* the user's sub-branch, or a court's code */
    /* The full name of the bank branch where the user signed in. If this name ends with the user's
     * `unit`, the user works for the whole branch and not for a sub-branch. */
    struct bytes head_branch;
    bool         is_branch_wide; /* The role covers the whole branch, whatever the user's unit. */
    const struct closed_sub_branches
        *closed; /* Closed sub-branches and their successors; may be NULL. */
};
/* The thing that a user wants to act on, such as a loan. If all fields are zero, only users who
 * work for the whole branch can access it. */
struct permission_target {
    /* The branch that owns the object, such as a loan's lender. Empty means the user's branch. */
    struct bytes head_branch;
    struct bytes unit;
    bool         is_of_all_units;
    bool    involves_requester; /* the requesting customer or party is involved in the object */
    int64_t owner;              /* the owner's account; 0: none */
    /* For separation of duties: the account that did the conflicting earlier action, or 0. */
    int64_t earlier_actor;
};

/* The result of a permission check: either allowed, or the first reason for refusal. The reasons
 * are checked in the order listed. */
enum permission_verdict {
    VERDICT_ALLOWED,
    VERDICT_ROLE,
    VERDICT_SCOPE,
    VERDICT_SAME_PERSON,
    VERDICT_TRAINING,
    VERDICT_REASON,
    VERDICT_CODE,
    VERDICT_LIMIT
};
/* Checks the user's role, access scope and separation of duties. `target` is NULL if the action
 * concerns no existing object, as in listing or creating. The scope then matters only for actions
 * that are reserved for users of the whole branch. */
enum permission_verdict permission_check(const struct permission_request *p,
                                         const struct permission_target  *target);
/* Returns true if the object is within the user's access scope. Does not check the user's role,
 * because the HTTP router has already done so. */
bool                    permission_target_is_in_scope(const struct permission_request *p,
                                                      const struct permission_target  *target);

bool permission_breaks_separation_of_duties(const struct permission_request *p,
                                            const struct permission_target  *target);
enum personal_data_visibility permission_personal_data_visibility(
    const struct permission_request *p);
/* Returns the sub-branch or court to which list queries are limited for a user who is not
 * branch-wide. */
struct bytes permission_requester_unit(const struct permission_request *p);
