#include "compliance/staff_account_state_machine.h"

enum {
    FROM_IN_USE = STEP_BIT(ACCOUNT_ACTIVE) | STEP_BIT(ACCOUNT_LOCKED),
    FROM_APPROVED = FROM_IN_USE | STEP_BIT(ACCOUNT_INVITED) | STEP_BIT(ACCOUNT_DORMANT),
    FROM_NOT_LEFT = FROM_APPROVED | STEP_BIT(ACCOUNT_REQUESTED),
    THE_PROGRAM = STEP_BIT(ROLE_TIMER),
    THE_ASKER = STEP_BIT(ROLE_SECURITY),
    THE_APPROVERS = STEP_BIT(ROLE_CHIEF) | STEP_BIT(ROLE_OPERATOR),
    THE_ADMINISTRATORS = STEP_BIT(ROLE_OPERATOR) | THE_ASKER | STEP_BIT(ROLE_AUDITOR),
    THE_RESCUERS = THE_ADMINISTRATORS | STEP_BIT(ROLE_CHIEF),
};

const struct state_machine_event_rule account_rows[] = {
    [ACCOUNT_CREATE_FIRST] = {"begin", STEP_BIT(ACCOUNT_NONE), THE_PROGRAM},
    [ACCOUNT_INVITE] = {"invite", STEP_BIT(ACCOUNT_NONE), THE_ASKER},
    [ACCOUNT_MOVE] = {"move", FROM_IN_USE | STEP_BIT(ACCOUNT_DORMANT), THE_ASKER},
    [ACCOUNT_RESET] = {"reset", FROM_APPROVED, THE_ASKER},
    [ACCOUNT_EMERGENCY_RESET] = {"rescue", FROM_APPROVED, THE_PROGRAM},
    [ACCOUNT_APPROVE] = {"allow", FROM_NOT_LEFT, THE_APPROVERS},
    [ACCOUNT_DENY] = {"deny", FROM_NOT_LEFT, THE_APPROVERS},
    [ACCOUNT_ACCEPT] = {"accept", STEP_BIT(ACCOUNT_INVITED), UINT32_MAX},
    [ACCOUNT_SIGN_IN_FAILED] = {"wrong", FROM_IN_USE, THE_PROGRAM},
    [ACCOUNT_SIGNED_IN] = {"right", FROM_IN_USE, THE_PROGRAM},
    [ACCOUNT_UNLOCK] = {"unlock", STEP_BIT(ACCOUNT_LOCKED), THE_ASKER},
    [ACCOUNT_TRAIN] = {"train", FROM_APPROVED, THE_ASKER},
    [ACCOUNT_MARK_DORMANT] = {"sleep", FROM_IN_USE | STEP_BIT(ACCOUNT_INVITED), THE_PROGRAM},
    [ACCOUNT_LEAVE] = {"leave", FROM_NOT_LEFT, THE_ASKER},
    {0},
};

bool account_is_active_or_locked(const struct staff_account_status *a)
{
    return (STEP_BIT(a->state) & FROM_IN_USE) != 0;
}

bool account_role_is_administrator(enum role role)
{
    return (STEP_BIT(role) & THE_ADMINISTRATORS) != 0;
}

uint32_t account_invitable_roles(bool is_court)
{
    if (!is_court) return (uint32_t)THE_ADMINISTRATORS | ROLES_OF_STAFF;
    return THE_ADMINISTRATORS | STEP_BIT(ROLE_CLERK) | STEP_BIT(ROLE_JUDGE) |
           STEP_BIT(ROLE_SUPERVISOR);
}

static bool uses_only_alphabet(struct bytes text, struct bytes alphabet, size_t max)
{
    for (size_t i = 0; i < text.n; i++)
        if (memchr(alphabet.p, text.p[i], alphabet.n) == NULL) return false;
    return text.n > 0 && text.n <= max;
}

bool account_is_valid_login_name(struct bytes text)
{
    return uses_only_alphabet(text, BYTES_LIT("abcdefghijklmnopqrstuvwxyz0123456789.-"),
                              STAFF_LOGIN_MAX);
}

bool account_is_valid_staff_number(struct bytes text)
{
    return uses_only_alphabet(text, BYTES_LIT("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"),
                              STAFF_NUMBER_MAX);
}

bool account_is_last_administrator(const struct staff_account_roster *roster,
                                   const struct staff_account_status *a)
{
    if (!account_role_is_administrator(a->post.role) || !account_is_active_or_locked(a))
        return false;
    for (size_t i = 0; i < roster->n; i++) {
        const struct staff_account_status *other = &roster->all[i];
        if (other->post.role == a->post.role && account_is_active_or_locked(other) &&
            strcmp(other->name, a->name) != 0)
            return false;
    }
    return true;
}

/* --- Checking whether an account event is allowed --------------------------------------------- */

static enum event_refusal check_role_allowed_in_unit(const struct staff_account_roster  *roster,
                                                     const struct account_role_and_unit *assignment)
{
    return role_is_branch_wide(assignment->role) &&
                   !bytes_eq(bytes_str(assignment->unit), roster->name)
               ? STEP_HOUSE
               : STEP_ACCEPTED;
}

static enum event_refusal check_new_account(const struct staff_account_roster *roster,
                                            const struct account_event        *e)
{
    if (e->kind == ACCOUNT_CREATE_FIRST && (roster->roles_ever_used & STEP_BIT(e->post.role)) != 0)
        return STEP_BEGUN;
    for (size_t i = 0; i < roster->n; i++)
        if (roster->all[i].state != ACCOUNT_LEFT && strcmp(roster->all[i].number, e->number) == 0)
            return STEP_PERSON_TWICE;
    return check_role_allowed_in_unit(roster, &e->post);
}

static enum event_refusal check_emergency_reset_is_allowed(
    const struct staff_account_roster *roster, const struct staff_account_status *a,
    const struct account_event *e)
{
    uint32_t roles = 0;
    if ((STEP_BIT(a->post.role) & THE_RESCUERS) == 0) return STEP_NEEDLESS;
    for (size_t i = 0; i < roster->n; i++) {
        const struct staff_account_status *other = &roster->all[i];
        const struct bytes                 name = bytes_str(other->name);
        if (other->state == ACCOUNT_ACTIVE && strcmp(other->name, a->name) != 0 &&
            (bytes_eq(name, e->approvers[0]) || bytes_eq(name, e->approvers[1])))
            roles |= STEP_BIT(other->post.role) & THE_RESCUERS;
    }
    return __builtin_popcount(roles) == 2 ? STEP_ACCEPTED : STEP_TWO;
}

static enum event_refusal check_account_change_approval(const struct staff_account_roster *roster,
                                                        const struct staff_account_status *a,
                                                        struct bytes                       by)
{
    if (a->pending_request == REQUESTED_NOTHING) return STEP_NOTHING;
    if (bytes_eq(by, bytes_str(a->name)) || bytes_eq(by, bytes_str(a->requested_by)))
        return STEP_SAME_PERSON;
    const bool loses_role =
        a->pending_request == REQUESTED_MOVE && a->requested_post.role != a->post.role;
    return loses_role && account_is_last_administrator(roster, a) ? STEP_LAST : STEP_ACCEPTED;
}

static enum event_refusal refuse_event_if(bool condition, enum event_refusal refusal)
{
    return condition ? refusal : STEP_ACCEPTED;
}

static enum event_refusal check_account_event(const struct staff_account_roster *roster,
                                              const struct staff_account_status *a,
                                              const struct account_event        *e)
{
    const bool    is_own = bytes_eq(e->by.account, bytes_str(a->name));
    const int64_t today = event_beijing_day_number(&e->by);
    switch (e->kind) {
    case ACCOUNT_CREATE_FIRST:
    case ACCOUNT_INVITE: return check_new_account(roster, e);
    case ACCOUNT_MOVE: return is_own ? STEP_SELF : check_role_allowed_in_unit(roster, &e->post);
    case ACCOUNT_RESET:
    case ACCOUNT_UNLOCK: return refuse_event_if(is_own, STEP_SELF);
    case ACCOUNT_EMERGENCY_RESET: return check_emergency_reset_is_allowed(roster, a, e);
    case ACCOUNT_APPROVE: return check_account_change_approval(roster, a, e->by.account);
    case ACCOUNT_DENY:
        return refuse_event_if(a->pending_request == REQUESTED_NOTHING, STEP_NOTHING);
    case ACCOUNT_ACCEPT:
        return is_own ? refuse_event_if(today > a->invited_until, STEP_LATE) : STEP_OTHER;
    case ACCOUNT_SIGN_IN_FAILED:
    case ACCOUNT_SIGNED_IN:
        return refuse_event_if(a->state == ACCOUNT_LOCKED && e->by.at.s < a->locked_until_s,
                               STEP_LOCKED);
    case ACCOUNT_TRAIN: return refuse_event_if(e->trained_until < today, STEP_PAST);
    case ACCOUNT_MARK_DORMANT:
        if (a->state == ACCOUNT_INVITED)
            return refuse_event_if(today <= a->invited_until, STEP_EARLY);
        return refuse_event_if(today < a->last_used_on + DORMANT_AFTER_DAYS, STEP_EARLY);
    case ACCOUNT_LEAVE: return refuse_event_if(account_is_last_administrator(roster, a), STEP_LAST);
    }
    return STEP_FORM;
}

/* --- Applying accepted events to an account --------------------------------------------------- */

static void request_account_change_approval(struct staff_account_status       *a,
                                            enum account_change_request        request,
                                            const struct account_event        *e,
                                            struct account_event_side_effects *effects)
{
    assert(e->by.account.n < sizeof a->requested_by);
    a->pending_request = request;
    a->requested_post = e->post;
    memcpy(a->requested_by, e->by.account.p, e->by.account.n);
    a->requested_by[e->by.account.n] = 0;
    EFFECT_ADD(effects, DO_TELL_ALLOWER_ASKED);
}

static void issue_invitation(struct staff_account_status *a, int64_t today,
                             struct account_event_side_effects *effects)
{
    if (a->state != ACCOUNT_REQUESTED) EFFECT_ADD(effects, DO_END_SESSIONS);
    EFFECT_ADD(effects, DO_HAND_CODE);
    a->state = ACCOUNT_INVITED;
    a->pending_request = REQUESTED_NOTHING;
    a->invited_until = today + INVITATION_DAYS;
}

static void end_sessions_and_unassign_tasks(struct staff_account_status       *a,
                                            struct account_event_side_effects *effects)
{
    a->pending_request = REQUESTED_NOTHING;
    EFFECT_ADD(effects, DO_END_SESSIONS);
    EFFECT_ADD(effects, DO_HAND_BACK_TASKS);
}

static void apply_account_event(struct staff_account_status *a, const struct account_event *e,
                                struct account_event_side_effects *effects)
{
    const int64_t today = event_beijing_day_number(&e->by);
    switch (e->kind) {
    case ACCOUNT_CREATE_FIRST:
    case ACCOUNT_ACCEPT:
    case ACCOUNT_SIGNED_IN: a->last_used_on = today; [[fallthrough]];
    case ACCOUNT_UNLOCK:
        a->state = ACCOUNT_ACTIVE;
        a->failed_sign_ins = 0;
        break;
    case ACCOUNT_INVITE:
        a->state = ACCOUNT_REQUESTED;
        request_account_change_approval(a, REQUESTED_INVITE, e, effects);
        break;
    case ACCOUNT_MOVE: request_account_change_approval(a, REQUESTED_MOVE, e, effects); break;
    case ACCOUNT_RESET: request_account_change_approval(a, REQUESTED_RESET, e, effects); break;
    case ACCOUNT_EMERGENCY_RESET:
        issue_invitation(a, today, effects);
        EFFECT_ADD(effects, DO_TELL_HOUSE_RESCUED);
        break;
    case ACCOUNT_APPROVE:
        if (a->pending_request == REQUESTED_MOVE) {
            a->post = a->requested_post;
            end_sessions_and_unassign_tasks(a, effects);
        } else issue_invitation(a, today, effects);
        break;
    case ACCOUNT_DENY:
        a->pending_request = REQUESTED_NOTHING;
        if (a->state == ACCOUNT_REQUESTED) a->state = ACCOUNT_LEFT;
        break;
    case ACCOUNT_SIGN_IN_FAILED:
        if (++a->failed_sign_ins < LOCK_AFTER_WRONG) break;
        a->state = ACCOUNT_LOCKED;
        a->locked_until_s = e->by.at.s + LOCK_S;
        EFFECT_ADD(effects, DO_TELL_SECURITY_LOCKED);
        break;
    case ACCOUNT_TRAIN: a->trained_until = e->trained_until; break;
    case ACCOUNT_MARK_DORMANT:
        a->state = ACCOUNT_DORMANT;
        EFFECT_ADD(effects, DO_END_SESSIONS);
        break;
    case ACCOUNT_LEAVE:
        a->state = ACCOUNT_LEFT;
        end_sessions_and_unassign_tasks(a, effects);
        break;
    }
}

enum event_refusal account_handle_event(struct staff_account_roster       *roster,
                                        struct staff_account_status       *a,
                                        const struct account_event        *e,
                                        struct account_event_side_effects *effects)
{
    enum event_refusal no = event_check_time_state_and_role(&account_rows[e->kind], a->state,
                                                            roster->last_event_at, &e->by);
    if (no == STEP_ACCEPTED) no = check_account_event(roster, a, e);
    if (no != STEP_ACCEPTED) return no;
    if (a->state == ACCOUNT_NONE) {
        memcpy(a->number, e->number, sizeof a->number);
        a->post = e->post;
    }
    apply_account_event(a, e, effects);
    roster->last_event_at = e->by.at;
    roster->roles_ever_used |= STEP_BIT(a->post.role);
    return STEP_ACCEPTED;
}
