/* A staff account with its life cycle state, its second login factor and its history. An account
 * that was created on the command line has the life cycle state ACCOUNT_NONE. Days are counted from
 * 1970. Functions that write require a transaction. */
#pragma once
#include "compliance/staff_account_state_machine.h"
#include "core/crypto/hash.h"
#include "store/people/user_account.h"

struct staff_member {
    struct account              account;
    struct staff_account_status lifecycle;
    /* The ID of the history event in which the pending change to this account was requested. */
    int64_t                     request_event_id;
    struct hash activation_code_hash; /* The hash of the account's activation code. */
    /* A seed that, combined with the master key for identity data, gives the secret for one-time
     * codes (TOTP). */
    struct hash totp_seed;
    int64_t     last_totp_step; /* The time step of the last accepted one-time code. */
    int64_t     password_changed_day;
};
/* Reads the life cycle state and second factor of the account s->account, which must already be
 * set, into the rest of *s. */
enum gz_err staff_read_lifecycle(struct db *db, struct staff_member *s);
/* Reads the staff account with this login name. GZ_MISSING: there is none. */
enum gz_err staff_account_get(struct db *db, struct bytes name, struct staff_member *out);
/* Appends a struct staff_member for each account that is not a customer's, sorted by name. */
enum gz_err staff_account_list(struct db *db, struct buf *out);
/* Stores a staff account's life cycle state and second factor. s->account itself is not written. */
enum gz_err staff_account_put_lifecycle(struct db *db, const struct staff_member *s);
struct staff_account_counts {
    int64_t pending_requests, locked_accounts;
};
enum gz_err staff_count_pending_and_locked_accounts(struct db *db, int64_t now_s,
                                                    struct staff_account_counts *out);

struct staff_account_event {
    int64_t                 id, account, at_s;
    enum account_event_kind kind;
    /* Who acted, and the event's details, as texts for display. Both are borrowed. */
    struct bytes            actor, detail;
};
typedef enum gz_err (*staff_event_visitor)(void *ctx, const struct staff_account_event *e);
/* Adds an event to a staff account's history, and sets e->id. */
enum gz_err staff_event_add(struct db *db, struct staff_account_event *e);
/* Visits the events of all accounts, newest first. */
enum gz_err staff_events_visit_all(struct db *db, staff_event_visitor visit, void *ctx);
/* Visits up to 20 emergency resets of accounts since since_s, newest first. */
enum gz_err staff_visit_emergency_resets_since(struct db *db, int64_t since_s,
                                               staff_event_visitor visit, void *ctx);

enum staff_sign_in_mode {
    SIGN_IN_OPEN,
    /* Personal accounts are not mandatory yet, but some accounts already have a second factor. */
    SIGN_IN_OPEN_WITH_TOTP,
    SIGN_IN_NAMED_ACCOUNTS,
};
/* Returns whether staff must sign in with personal accounts (docs/dev/threat-model.md). The rule
 * applies once its start day is stored. It also applies once the first administrator account exists
 * and an operator, a security officer and an auditor have each used their account. */
enum gz_err staff_sign_in_mode_get(struct db *db, enum staff_sign_in_mode *out);

/* When the checks for dormant staff accounts began, and when the last one ran (0: never). Once they
 * have begun, staff must use personal accounts. */
struct dormant_account_check_dates {
    int64_t checks_start_day, last_check_day;
};
enum gz_err dormant_account_check_get_dates(struct db *db, struct dormant_account_check_dates *out);
/* Starts the checks for dormant accounts as of today, unless they have started already. From that
 * day on, staff must also use personal accounts. */
enum gz_err dormant_account_check_set_start_day(struct db *db, int64_t today);
enum gz_err dormant_account_check_set_last_run_day(struct db *db, int64_t today);

enum { FORMER_PASSWORDS_MAX = 4 };
struct former_passwords {
    size_t n;
    char   hash[FORMER_PASSWORDS_MAX][PASSWORD_HASH_SIZE];
};
/* Adds the account's current password hash to its history, and drops the oldest beyond the
 * limit. */
enum gz_err former_password_add(struct db *db, const struct account *a);
enum gz_err former_passwords_get(struct db *db, int64_t account, struct former_passwords *out);
