#include "check.h"
#include "folder_fixture.h"
#include "host/nonce_store.h"

enum { MANY = 5000, LAST_SECOND = 1000 * NONCE_KEPT_S - 1 /* of a period */ };

static uint64_t digest_of(uint64_t n)
{
    uint8_t nonce[8];
    write_be64(nonce, n);
    return nonce_digest(BYTES_LIT("core+00000000"), BYTES_OF(nonce));
}

static void nonces_outlast_a_restart_and_are_then_forgotten(void **)
{
    DEFER(nonce_store_close) struct nonce_store *s = NULL;
    assert_int_equal(nonce_store_open(folder, &s), GZ_OK);
    for (uint64_t n = 0; n < MANY; n++) {
        assert_false(nonce_store_has(s, digest_of(n)));
        assert_int_equal(nonce_store_add(s, digest_of(n), LAST_SECOND), GZ_OK);
    }
    nonce_store_close(&s);
    assert_int_equal(nonce_store_open(folder, &s), GZ_OK);
    assert_int_equal(nonce_store_add(s, digest_of(MANY), LAST_SECOND), GZ_OK);
    assert_int_equal(nonce_store_add(s, digest_of(MANY + 1), LAST_SECOND + NONCE_KEPT_S), GZ_OK);
    for (uint64_t n = 0; n < MANY; n++) assert_true(nonce_store_has(s, digest_of(n)));

    const int64_t later = LAST_SECOND + NONCE_KEPT_S + 1;
    assert_int_equal(nonce_store_add(s, digest_of(MANY + 2), later), GZ_OK);
    nonce_store_close(&s);
    assert_int_equal(nonce_store_open(folder, &s), GZ_OK);
    assert_false(nonce_store_has(s, digest_of(MANY)));
    assert_true(nonce_store_has(s, digest_of(MANY + 1)));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        FOLDER_TEST(nonces_outlast_a_restart_and_are_then_forgotten),
    };
    RUN_TESTS(tests);
}
