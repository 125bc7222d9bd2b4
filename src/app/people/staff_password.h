/* The rules for the passwords that staff choose. */
#pragma once
#include "store/people/staff_account_lifecycle.h"

enum { PASSWORD_DAYS = 90 };

/* Checks and hashes a new password. This is slow, so call it before the transaction. GZ_MALFORMED
 * with *why: the password is too short, easy to guess, or one of the last five. */
enum gz_err staff_password_check_and_hash(struct db *db, const struct staff_member *s,
                                          struct bytes password, char hash[PASSWORD_HASH_SIZE],
                                          struct buf *why);
/* Stores the new password's hash and the staff account *s, in the caller's transaction. */
enum gz_err staff_password_store(struct db *db, struct staff_member *s,
                                 const char hash[PASSWORD_HASH_SIZE], struct time now);
/* Gives the stored account a password that signs in only together with a new one. The password
 * enters the history at once, which marks it as used up. Requires a transaction. */
enum gz_err staff_password_set_one_time(struct db *db, struct account *a, struct bytes password);
enum gz_err staff_password_is_one_time(struct db *db, const struct account *a, bool *out);
/* Replaces the local password with a placeholder that means "checked by LDAP", in the caller's
 * transaction. Otherwise the old password would work again after a change of settings or role. */
enum gz_err staff_switch_from_local_password_to_ldap(struct db *db, struct staff_member *s);
