/* One-time codes (TOTP) for staff. The database stores only a random seed for each person. The TOTP
 * secret is a keyed hash of that seed, so it survives a change of the master key, and a copy of the
 * database does not reveal it. */
#pragma once
#include "app/people/assurance.h"
#include "document/qr.h"
#include "host/totp.h"
#include "store/db/db_pool.h"
#include "store/people/staff_account_lifecycle.h"
#include "vault/vault.h"

/* Sets whether staff must sign in with real-name accounts (the setting `people: named`). Call it
 * once per process or command, before any listener starts. `totp_vault` is the encrypted store used
 * for one-time code secrets, and is not copied. */
void        real_name_login_configure(bool requires_real_names, const struct vault *totp_vault);
/* Sets the connection pool, which is borrowed, through which people_refresh reads the current
 * sign-in requirements for staff. */
void        real_name_login_set_database_pool(struct db_pool *pool);
/* Reloads from the database whether staff sign-in requires one-time codes or real-name accounts.
 * Call it before admitting a user. If the database cannot be read, the last known requirements
 * stay. */
void        people_refresh(void);
/* Returns whether at least some users sign in with a one-time code. */
bool        some_users_sign_in_with_totp(void);
/* Permanently records that real-name accounts (`people: named`) are now required, in its own
 * transaction. */
enum gz_err store_that_real_names_are_required(struct db *db, struct time now);

/* The parts of the issuer name that authenticator apps show. It identifies the installation,
 * because some apps overwrite an entry with the same name. */
struct totp_issuer {
    const char *organisation;
    bool        is_court, is_for_tests;
};
/* Sets the issuer name that authenticator apps show. Call it before the first person enrols. */
void totp_set_issuer_name(const struct totp_issuer *issuer);

struct totp_enrolment {
    char      secret[TOTP_TEXT_SIZE];
    struct qr qr; /* The QR code of the otpauth:// URI. */
    /* True if the person's password is kept in LDAP, so no local password has to be chosen. */
    bool      uses_directory;
};
/* staff_enrol_totp_secret gives the person a new secret, and staff_verify_totp_code verifies a
 * typed code. Both change *s, which the caller must store. */
enum gz_err       staff_enrol_totp_secret(struct staff_member *s, struct totp_enrolment *out);
enum totp_verdict staff_verify_totp_code(struct staff_member *s, struct bytes typed_code,
                                         struct time now);

bool        staff_is_locked(const struct staff_member *s, struct time now);
/* Returns whether this person signs in with a one-time code, whether or not real-name accounts are
 * required. */
bool        staff_has_second_factor(const struct staff_member *s);
/* Whether this person has a real-name staff account, which requires one-time codes and valid
 * training. Always false without the setting `people: named`. */
bool        staff_has_real_name_account(const struct staff_member *s);
/* Counts a successful or failed sign-in attempt and stores *s, in the caller's transaction. Does
 * nothing for an account that is locked or not in use. */
enum gz_err staff_record_sign_in_attempt(struct db *db, struct staff_member *s, bool is_successful,
                                         struct time now);
/* Reads a user's security state, such as the expiry of the required training, into *out. The
 * members that come from the session are not filled. */
enum gz_err user_security_state_read(struct db *db, const struct account *who,
                                     struct user_security_state *out);
