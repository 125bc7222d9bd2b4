/* Checks a login name and password. Repeated wrong passwords cause increasing delays. */
#pragma once
#include "base/time.h"
#include "store/people/user_account.h"

/* LOG_IN_FREE is the number of wrong passwords allowed before sign-in is delayed. LOG_IN_WAIT_S_MAX
 * is the longest delay in seconds. */
enum { LOG_IN_FREE = 5, LOG_IN_WAIT_S_MAX = 900 };

/* Verifies a login name and password. GZ_DENIED: the name is unknown, the password is wrong or the
 * account is disabled; these cases are deliberately indistinguishable. GZ_BUSY: after too many
 * wrong passwords, none is checked for *wait_s seconds. */
enum gz_err verify_login_and_password(struct db *db, struct bytes name, struct bytes password,
                                      struct time now, struct account *out, int64_t *wait_s);

/* Returns the seconds until the account may try a password again. The delay is one second after the
 * fifth failure in a row, and doubles with each further failure. */
int64_t     password_retry_delay_s(const struct account *a, struct time now);
/* Resets the account's count of failures after a correct password, or increments it after a wrong
 * one, in its own transaction. */
enum gz_err password_update_failure_count(struct db *db, const struct account *account,
                                          bool is_password_correct, struct time now);
