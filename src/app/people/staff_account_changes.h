/* Applies account events to the database. The caller keeps one transaction open from
 * staff_change_load_accounts until its last event, so the events are stored together or not at all.
 */
#pragma once
#include "store/people/staff_account_lifecycle.h"

enum { ACTIVATION_CODE_SIZE = 20, FORMER_ACCOUNT_DAYS = 30 };

/* A newly issued invitation. Its activation code exists in clear only here, and is shown once. */
struct staff_invitation {
    struct account account;
    char           code[ACTIVATION_CODE_SIZE];
    int64_t        last_day;
};
struct staff_change_context {
    /* The caller sets db, now, actor and reason. To create, invite or transfer an account, the
     * caller also sets roster.name, the name of the top-level branch or court. */
    struct db                  *db;
    struct time                 now;
    const struct account       *actor; /* The acting user. NULL: the system. */
    /* The reason for the change, which is stored in the account's history. */
    struct bytes                reason;
    struct staff_account_roster roster;

    struct buf roster_storage;
    /* Output: an array of struct staff_invitation, one for each invitation that was issued. */
    struct buf invitations;
};
/* Loads all staff accounts into *o. Call this before staff_apply_account_event, except for the
 * events ACCOUNT_ACCEPT, ACCOUNT_SIGN_IN_FAILED and ACCOUNT_SIGNED_IN. */
enum gz_err staff_change_load_accounts(struct staff_change_context *o);
void        staff_change_context_fini(struct staff_change_context *o);

/* Returns who causes the events: the system, or o->actor as a manager of accounts. */
struct event_actor staff_change_actor(const struct staff_change_context *o);

/* Applies the event to the staff account *s on behalf of o->actor, and stores the account.
 * GZ_CONFLICT with *why: the event is refused. */
enum gz_err staff_apply_account_event(struct staff_change_context *o, struct staff_member *s,
                                      struct account_event e, struct buf *why);

/* Checks that a new staff member may use this login name, and prepares the account in *out. Reuses
 * the person's existing account from before real-name accounts were required. GZ_CONFLICT with
 * *why: the login name belongs to someone else. */
enum gz_err staff_prepare_account_for_login_name(struct db *db, const char *name,
                                                 const char *person, struct staff_member *out,
                                                 struct buf *why);
/* Returns whether the account has a password hash or the placeholder for an LDAP password. An
 * account with neither has never been usable. */
bool        staff_has_password(const struct staff_member *s);
/* Draws 80 random bits, as four groups of characters that are not easily confused. */
void        activation_code_draw(char out[ACTIVATION_CODE_SIZE]);
/* Hashes a typed activation code, ignoring case, spaces and hyphens. */
struct hash activation_code_hash(struct bytes typed);

/* Marks unused staff accounts as dormant, at most once a day and only if real-name accounts are
 * required. The last administrator of each role is exempt, so that somebody can still reactivate
 * accounts. Accounts without a real name are disabled after FORMER_ACCOUNT_DAYS. Runs its own
 * transaction. */
enum gz_err staff_mark_dormant_accounts(struct db *db, struct time now);
