/* The list of changes names a party's role as the form does. */
#include "app/litigation/correction/loan_snapshot_diff.h"

#include "check.h"
#include "host/json_member.h"
#include "host/json_ref.h"

static json_t *suit_with_role(const char *role)
{
    return json_pack("{s:[{s:s, s:s}]}", "defendants", "name", "何丽华", "role", role);
}

static void the_owner_of_collateral_is_not_called_its_creditor(void **)
{
    DEFER(loan_snapshot_fini) struct loan_snapshot then = {.suit = suit_with_role("guarantor")};
    DEFER(loan_snapshot_fini) struct loan_snapshot now = {.suit = suit_with_role("owner")};
    DEFER(json_unref) json_t                      *rows = json_array();
    assert_ok(loan_snapshot_diff_court_documents(&then, &now, rows));
    assert_int_equal(json_array_size(rows), 1);
    assert_string_equal(json_member_str(json_array_get(rows, 0), "after"), "抵押人或出质人");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_owner_of_collateral_is_not_called_its_creditor),
    };
    RUN_TESTS(tests);
}
