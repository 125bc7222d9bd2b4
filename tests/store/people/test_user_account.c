/* Accounts: found by name, changed by whole rows, damaged ones told. */
#include "store/people/user_account.h"

#include "store/store_fixture.h"

static struct account make_account(const char *name, enum role role)
{
    struct account a = {.role = role, .password = "$argon2id$"};
    (void)snprintf(a.name, sizeof a.name, "%s", name);
    (void)snprintf(a.person, sizeof a.person, "%s", "于雅静");
    (void)snprintf(a.branch, sizeof a.branch, "%s", "青棠支行");
    assert_ok(db_begin(db));
    assert_ok(account_add(db, &a));
    assert_ok(db_commit(db));
    return a;
}

static void what_was_added_is_found_and_changed(void **)
{
    struct account a = make_account("yu.yajing", ROLE_OFFICER), found;
    assert_ok(account_get(db, BYTES_LIT("yu.yajing"), &found));
    assert_int_equal(found.id, a.id);
    assert_string_equal(found.person, "于雅静");
    assert_string_equal(role_name(found.role), "officer");
    found.is_disabled = true;
    found.failures = 3;
    assert_ok(db_begin(db));
    assert_ok(account_update(db, &found));
    assert_ok(db_commit(db));
    assert_ok(account_get_by_id(db, a.id, &a));
    assert_true(a.is_disabled && a.failures == 3);
    assert_err(account_get(db, BYTES_LIT("nobody"), &a), GZ_MISSING);
}

static void names_are_unique_and_plain(void **)
{
    struct account a = make_account("a", ROLE_REVIEWER);
    assert_ok(db_begin(db));
    assert_err(account_add(db, &a), GZ_CONFLICT);
    (void)snprintf(a.name, sizeof a.name, "%s", "A b");
    ASSERT_REFUSED(db, account_add(db, &a));
    db_rollback(&db);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(what_was_added_is_found_and_changed),
        STORE_TEST(names_are_unique_and_plain),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
