#include "host/password_hashing.h"

#include <string.h>

#include "check.h"

/* The scripts hash at a lower cost (cheap_passwords.c), so only this test sees the real one. */
static void a_password_is_hashed_at_full_cost(void **)
{
    static const char cost[] = "$argon2id$v=19$m=19456,t=2,p=1$";
    char              hash[PASSWORD_HASH_SIZE];
    assert_ok(password_hash(BYTES_LIT("password of yu"), hash));
    assert_memory_equal(hash, cost, strlen(cost));
    assert_ok(password_verify(BYTES_LIT("password of yu"), hash));
    assert_err(password_verify(BYTES_LIT("password of wu"), hash), GZ_DENIED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_password_is_hashed_at_full_cost)};
    RUN_TESTS(tests);
}
