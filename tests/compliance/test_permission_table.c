/* Rules of the permission table that its vectors (cli/test_calc_people.py) leave open. */
#include "compliance/permission_table.h"

#include <stdio.h>

#include "check.h"
#include "compliance/closed_units.h"

static const char house[] = "示范银行云汀分行";

static void a_successor_may_be_closed_in_turn(void **)
{
    struct closed_sub_branches closed = {0};
    assert_ok(closed_sub_branches_add(&closed, BYTES_LIT("甲"), BYTES_LIT("乙")));
    assert_ok(closed_sub_branches_add(&closed, BYTES_LIT("乙"), BYTES_LIT("丙")));
    assert_true(bytes_eq(sub_branch_successor(&closed, BYTES_LIT("甲")), BYTES_LIT("丙")));
    assert_err(closed_sub_branches_add(&closed, BYTES_LIT("丙"), BYTES_LIT("甲")), GZ_CONFLICT);
    assert_err(closed_sub_branches_add(&closed, BYTES_LIT("甲"), BYTES_LIT("丁")), GZ_CONFLICT);
}

static void a_thing_may_name_its_own_house(void **)
{
    struct permission_request p = {.act = ACT_SUIT_READ,
                                   .role = ROLE_OFFICER,
                                   .unit = "云汀分行",
                                   .head_branch = bytes_str(house)};
    struct permission_target  loan = {.head_branch = BYTES_LIT("示范银行临海分行"),
                                      .unit = BYTES_LIT("青棠支行")};
    assert_false(permission_target_is_in_scope(&p, &loan));
    (void)snprintf(p.unit, sizeof p.unit, "临海分行");
    assert_true(permission_target_is_in_scope(&p, &loan));
    p.unit[0] = 0; /* which ends every name */
    assert_false(permission_target_is_in_scope(&p, &loan));
    loan.is_of_all_units = true;
    assert_true(permission_target_is_in_scope(&p, &loan));
}

static void no_account_has_the_role_of_a_program(void **)
{
    enum role role = ROLE_NOBODY;
    assert_ok(role_parse_account_role("judge", &role));
    assert_int_equal(role, ROLE_JUDGE);
    assert_err(role_parse_account_role("robot", &role), GZ_MALFORMED);
    assert_err(role_parse_account_role("party", &role), GZ_MALFORMED);
    assert_err(role_parse_account_role("nobody", &role), GZ_MALFORMED);
    assert_false(permission_names(ACT_OPEN, (enum role)40));
}

static void no_act_borrows_the_refusal_of_another(void **)
{
    for (enum act a = ACT_NONE + 1; a < ACTS; a++)
        for (enum act b = ACT_NONE + 1; b < a && permission_of(a)->refusal != NULL; b++)
            assert_string_not_equal(permission_refusal(a), permission_refusal(b));
    assert_non_null(strstr(permission_refusal(ACT_SUIT_DROP), "放弃"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(no_act_borrows_the_refusal_of_another),
                                       cmocka_unit_test(a_successor_may_be_closed_in_turn),
                                       cmocka_unit_test(a_thing_may_name_its_own_house),
                                       cmocka_unit_test(no_account_has_the_role_of_a_program)};
    RUN_TESTS(tests);
}
