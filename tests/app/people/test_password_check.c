/* Who logs in: the right password alone, and guessing takes longer and longer. */
#include "app/people/password_check.h"

#include "store/store_fixture.h"

static const struct bytes right = BYTES_LIT("correct horse 电池"),
                          wrong = BYTES_LIT("wrong horse 电池");

static void add_person(void)
{
    struct account a = {.name = "yu", .role = ROLE_OFFICER, .person = "于雅静", .branch = "青棠"};
    assert_ok(password_hash(right, a.password));
    assert_ok(db_begin(db));
    assert_ok(account_add(db, &a));
    assert_ok(db_commit(db));
}

static enum gz_err try_at(int64_t s, struct bytes name, struct bytes password, int64_t *wait_s)
{
    struct account a;
    return verify_login_and_password(db, name, password, (struct time){s, 0}, &a, wait_s);
}

static void guessing_is_slow(void **)
{
    int64_t wait_s;
    add_person();
    assert_ok(try_at(100, BYTES_LIT("yu"), right, &wait_s));
    assert_err(try_at(100, BYTES_LIT("nobody"), right, &wait_s), GZ_DENIED);
    for (int i = 0; i < LOG_IN_FREE; i++)
        assert_err(try_at(100, BYTES_LIT("yu"), wrong, &wait_s), GZ_DENIED);
    assert_err(try_at(100, BYTES_LIT("yu"), right, &wait_s), GZ_BUSY);
    assert_int_equal(wait_s, 1);
    assert_err(try_at(101, BYTES_LIT("yu"), wrong, &wait_s), GZ_DENIED);
    assert_err(try_at(102, BYTES_LIT("yu"), right, &wait_s), GZ_BUSY);
    assert_ok(try_at(103, BYTES_LIT("yu"), right, &wait_s));
    assert_ok(try_at(103, BYTES_LIT("yu"), right, &wait_s)); /* all is forgotten */
}

static void who_is_disabled_stays_out(void **)
{
    struct account a;
    int64_t        wait_s;
    add_person();
    assert_ok(account_get(db, BYTES_LIT("yu"), &a));
    a.is_disabled = true;
    assert_ok(db_begin(db));
    assert_ok(account_update(db, &a));
    assert_ok(db_commit(db));
    assert_err(try_at(100, BYTES_LIT("yu"), right, &wait_s), GZ_DENIED);
}

static void passwords_that_can_be_typed(void **)
{
    assert_ok(password_check_policy(BYTES_LIT("十二个汉字就可以当作密码")));
    assert_err(password_check_policy(BYTES_LIT("elevenchars")), GZ_MALFORMED);
    assert_err(password_check_policy(BYTES_LIT("twelve chars\t")), GZ_MALFORMED);
    assert_err(password_check_policy(BYTES_LIT("twelve chars\xff")), GZ_MALFORMED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(guessing_is_slow),
        STORE_TEST(who_is_disabled_stays_out),
        cmocka_unit_test(passwords_that_can_be_typed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
