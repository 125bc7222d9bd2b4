#include "host/password_hashing.h"

#include <argon2.h>

#include "base/text.h"
#include "host/host.h"

enum { PASSES = 2, MEMORY_KIB = 19 * 1024, LANES = 1, SALT_SIZE = 16, DIGEST_SIZE = 32 };

/* A dummy hash that is verified for unknown users, so that timing does not reveal who exists. */
static const char nobody[] = "$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$"
                             "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

enum gz_err password_check_policy(struct bytes password)
{
    size_t characters = 0;
    if (password.n > 4 * PASSWORD_MAX || !text_is_utf8(password)) return GZ_MALFORMED;
    for (size_t at = 0; at < password.n; characters++)
        if (text_is_hidden_rune(text_next_rune(password, &at))) return GZ_MALFORMED;
    return characters >= PASSWORD_MIN && characters <= PASSWORD_MAX ? GZ_OK : GZ_MALFORMED;
}

enum gz_err password_hash(struct bytes password, char out[PASSWORD_HASH_SIZE])
{
    uint8_t salt[SALT_SIZE];
    random_bytes(salt, sizeof salt);
    const int code = argon2id_hash_encoded(PASSES, MEMORY_KIB, LANES, password.p, password.n, salt,
                                           sizeof salt, DIGEST_SIZE, out, PASSWORD_HASH_SIZE);
    return code == ARGON2_OK ? GZ_OK : GZ_MEMORY;
}

enum gz_err password_verify(struct bytes password, const char *hash)
{
    const int code = argon2id_verify(hash == NULL ? nobody : hash, password.p, password.n);
    if (code == ARGON2_MEMORY_ALLOCATION_ERROR) return GZ_MEMORY;
    return code == ARGON2_OK && hash != NULL ? GZ_OK : GZ_DENIED;
}
