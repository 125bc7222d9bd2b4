/* Part of the preloaded library (with_clock.py). It has Argon2 hash new passwords at its lowest
 * cost, because the scripts sign in thousands of times. A hash states its own cost, so verifying
 * needs no replacement. The unit tests and the benchmarks keep the real cost. */
#include <argon2.h>
#include <dlfcn.h>

int argon2id_hash_encoded(uint32_t, uint32_t, uint32_t lanes, const void *password,
                          size_t password_size, const void *salt, size_t salt_size,
                          size_t digest_size, char *out, size_t out_size)
{
    typeof(argon2id_hash_encoded) *next = dlsym(RTLD_NEXT, "argon2id_hash_encoded");
    return next(ARGON2_MIN_TIME, 8 * lanes, lanes, password, password_size, salt, salt_size,
                digest_size, out, out_size);
}
