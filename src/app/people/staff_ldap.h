/* The organisation's directory (LDAP or Active Directory), which checks staff passwords under the
 * setting `staff_passwords: directory`. It decides nothing else. Administrators keep local
 * passwords, so that they can sign in while the directory fails. */
#pragma once
#include "host/ldap_login.h"
#include "store/people/user_account.h"

enum { DIRECTORY_SERVERS_MAX = 4 };

/* This placeholder is stored instead of a password hash in an account whose password the LDAP
 * directory checks. No password matches it. */
#define DIRECTORY_PASSWORD_MARK "$directory"

struct staff_ldap_config {
    struct ldap_settings settings;
    /* The LDAP servers, in order of preference. If there are none, as after an error in the
     * settings, the directory counts as unavailable. */
    struct ldap_server   servers[DIRECTORY_SERVERS_MAX];
    size_t               servers_n;
    /* How many wrong passwords in a row the directory may get, and how long it remembers one. */
    int64_t              guesses, guess_window_ms;
};
/* Makes this process check staff passwords in the LDAP directory. Call it once, before any listener
 * starts. It copies *d, whose texts stay borrowed. */
void        staff_ldap_configure(const struct staff_ldap_config *d);
/* Starts and stops the thread that probes the LDAP servers and keeps their alarms current. */
enum gz_err staff_ldap_start_monitoring(void);
void        staff_ldap_stop_monitoring(void);

bool staff_ldap_is_used(void);
/* Returns whether the LDAP directory keeps the passwords of this account's role. */
bool staff_ldap_holds_passwords_for_role(const struct account *a);
/* Returns whether the LDAP directory checks this account's password. It also does so for a person
 * who has become an administrator and has not yet chosen a local password. */
bool staff_ldap_checks_password_of(const struct account *a);
/* Returns whether the account needs a local password but is still marked as having its password in
 * LDAP. */
bool staff_lacks_local_password(const struct account *a);

/* Returns how long a password must be kept from the directory, lest it lock the account. `running`
 * counts the account's checks whose result is not known yet. */
int64_t staff_ldap_guess_wait_s(const struct account *a, unsigned running);

/* Checks the password at the first LDAP server that works. Call it outside any transaction. The
 * thread releases its sign-in lock (sign_in_lock_handling.h) while it waits. GZ_DENIED, without a
 * sentence: the password is wrong. GZ_BUSY with *why: the password could not be checked.
 * GZ_MALFORMED with *why: the person must first see to something in the directory. */
enum gz_err staff_ldap_verify_password(const struct account *a, struct bytes password,
                                       struct buf *why);
