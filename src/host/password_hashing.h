/* Hashes users' passwords with Argon2id (RFC 9106): 19 MiB and two passes, about 30 ms each
 * time. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"

enum {
    PASSWORD_MIN = 12, /* The shortest allowed password, in characters. */
    PASSWORD_MAX = 128,
    PASSWORD_HASH_SIZE = 128, /* Including the NUL. */
};

/* Checks a new password. GZ_MALFORMED: it is too short, too long or not UTF-8, or contains
 * invisible characters. */
enum gz_err password_check_policy(struct bytes password);
/* Hashes with a fresh salt, in the usual text form ("$argon2id$v=19$…"). Fails with GZ_MEMORY. */
enum gz_err password_hash(struct bytes password, char out[PASSWORD_HASH_SIZE]);
/* Checks a password against its stored hash, and returns GZ_DENIED if it is wrong. For an unknown
 * user, pass a NULL hash: the call then takes the same time and always returns GZ_DENIED. */
enum gz_err password_verify(struct bytes password, const char *hash);
