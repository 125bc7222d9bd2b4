/* The life of a named staff account: one person asks, a second approves, and the owner accepts.
 * Days are counted as date_to_days counts them, with 0 for none. Pure. */
#pragma once
#include "compliance/permission.h"
#include "compliance/step.h"

enum {
    STAFF_LOGIN_MAX = 32,
    STAFF_NUMBER_MAX = 20,
    INVITATION_DAYS = 7,
    DORMANT_AFTER_DAYS = 90,
    LOCK_AFTER_WRONG = 5,
    LOCK_S = 30 * 60,
};

/* The numbers of these three types are stored. */
enum account_state {
    ACCOUNT_NONE,
    ACCOUNT_ASKED,
    ACCOUNT_INVITED,
    ACCOUNT_ACTIVE,
    ACCOUNT_LOCKED,
    ACCOUNT_ASLEEP,
    ACCOUNT_LEFT,
};
enum account_request { REQUESTED_NOTHING, REQUESTED_INVITE, REQUESTED_MOVE, REQUESTED_RESET };
/* The comments list each event's own refusals. */
enum account_event_kind {
    ACCOUNT_BEGIN,  /* begun, person_twice */
    ACCOUNT_INVITE, /* person_twice, house */
    ACCOUNT_MOVE,   /* self, house */
    ACCOUNT_RESET,  /* self */
    ACCOUNT_RESCUE, /* needless, two */
    ACCOUNT_ALLOW,  /* nothing, same_person, last */
    ACCOUNT_DENY,   /* nothing */
    ACCOUNT_ACCEPT, /* other, late */
    ACCOUNT_WRONG,  /* locked */
    ACCOUNT_RIGHT,  /* locked */
    ACCOUNT_UNLOCK, /* self */
    ACCOUNT_TRAIN,  /* past */
    ACCOUNT_SLEEP,  /* early */
    ACCOUNT_LEAVE,  /* last */
};
extern const struct step_row account_rows[];

struct account_post {
    enum role role;
    char      unit[PERMIT_UNIT_MAX + 1];
};
struct account_life {
    char                 name[STAFF_LOGIN_MAX + 1], number[STAFF_NUMBER_MAX + 1];
    enum account_state   state;
    struct account_post  post, asked_post;
    enum account_request asked;
    char                 asked_by[STAFF_LOGIN_MAX + 1];
    int64_t              invited_until, used_on, trained_until;
    int64_t              wrong, locked_until_s;
};
/* A branch or the courts' platform. The events accept, wrong, right and sleep need only {0}. */
struct account_house {
    struct bytes               name;
    struct time                last;
    uint32_t                   had_roles; /* STEP_BIT of each role that ever had an account */
    size_t                     n;
    const struct account_life *all;
};
struct account_event {
    enum account_event_kind kind;
    struct step_actor       by;
    char                    number[STAFF_NUMBER_MAX + 1]; /* begin, invite */
    struct account_post     post;                         /* begin, invite, move */
    int64_t                 until;                        /* train */
    struct bytes            two[2];                       /* rescue */
};
/* A new account has only its name. The account may or may not be one of house->all. */
enum step_refusal account_step(struct account_house *house, struct account_life *a,
                               const struct account_event *e, struct account_effects *effects);

/* True if the account is active or locked. */
bool account_is_in_use(const struct account_life *a);
bool account_is_last_administrator(const struct account_house *house, const struct account_life *a);
bool account_role_is_administrator(enum role role);
/* STEP_BIT of each role that can be invited at the bank, or at the courts' platform. */
uint32_t account_roles_at(bool is_court);
bool     account_is_login_name(struct bytes text);
bool     account_is_staff_number(struct bytes text);
