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
/* Loads all accounts, as staff_apply_account_event needs for every event except ACCOUNT_ACCEPT,
 * ACCOUNT_SIGN_IN_FAILED and ACCOUNT_SIGNED_IN. */
enum gz_err staff_change_load_accounts(struct staff_change_context *o);
void        staff_change_context_fini(struct staff_change_context *o);
/* Applies the event to the staff account *s on behalf of o->actor, and stores the account.
 * GZ_CONFLICT with *why: the event is refused. */
enum gz_err staff_apply_account_event(struct staff_change_context *o, struct staff_member *s,
                                      struct account_event e, struct buf *why);
/* Checks that a new staff member may use this login name, and prepares the account in *out. If the
 * person already had an account before real names became required, it is reused. GZ_CONFLICT with
 * *why: the login name belongs to someone else. */
enum gz_err staff_prepare_account_for_login_name(struct db *db, const char *name,
                                                 const char *person, struct staff_member *out,
                                                 struct buf *why);
/* Returns whether the account has a password hash or the placeholder for an LDAP password. An
 * account with neither has never been usable. */
bool        staff_has_password(const struct staff_member *s);
/* Hashes a typed activation code, ignoring case, spaces and hyphens. */
struct hash activation_code_hash(struct bytes typed);

/* Marks unused accounts as dormant, once a day, if real-name accounts are required. A role's last
 * administrator is exempt, because nobody could reset two dormant administrators. Accounts from
 * before that requirement are disabled after FORMER_ACCOUNT_DAYS. Runs its own transaction. */
enum gz_err staff_mark_dormant_accounts(struct db *db, struct time now);
