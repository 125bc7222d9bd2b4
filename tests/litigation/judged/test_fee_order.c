#include "litigation/judged/fee_order.h"

#include "check.h"

static struct liable_party parties[] = {{.liability = LIABLE_NONE}, {.liability = LIABLE_DEBTOR}};
static const struct operative_part judgment = {
    .sums.fee = 118819, .liable = {parties, 2}, .is_compared = true, .further_orders = ""};
static const struct date saturday = {2026, 11, 7};

static void the_period_runs_from_the_effect_to_a_working_day(void **)
{
    assert_int_equal(fee_order_of(&judgment, LIABLE_JOINT, (struct date){0}).by.year, 0);
    assert_int_equal(fee_order_of(&judgment, LIABLE_JOINT, (struct date){2026, 11, 5}).by.day, 12);
    assert_int_equal(fee_order_of(&judgment, LIABLE_JOINT, saturday).by.day, 16);
}

static void the_payers_and_the_payee_are_those_that_the_orders_print(void **)
{
    struct operative_part p = judgment;
    assert_int_equal(fee_order_of(&p, LIABLE_NONE, saturday).payee, FEE_PAYEE_NONE);
    p.liable.n = 1;
    assert_int_equal(fee_order_of(&p, LIABLE_NONE, saturday).payee, FEE_PAYEE_COURT);
    assert_int_equal(fee_order_of(&p, LIABLE_UNNAMED, saturday).payee, FEE_PAYEE_NONE);
    p.is_fee_paid_to_plaintiff = true;
    assert_int_equal(fee_order_of(&p, LIABLE_NONE, saturday).payee, FEE_PAYEE_BANK);
    assert_int_equal(fee_order_of(&p, LIABLE_NONE, saturday).by.year, 0);
}

static void nothing_is_named_that_the_paper_may_contradict(void **)
{
    struct orders_piece   pieces[] = {{PIECE_MATERIAL, 0, "", "交还证书"},
                                      {PIECE_MATERIAL, 1, "七", "三"},
                                      {PIECE_SAME, 1, "日内向本院交纳", "日内向本院交纳"},
                                      {PIECE_SAME, 2, "案件受理费", "案件受理费"},
                                      {PIECE_MATERIAL, 2, "1,188.19", "900"}};
    struct operative_part p = judgment;
    p.is_compared = false;
    assert_int_equal(fee_order_of(&p, LIABLE_DEBTOR, saturday).days, 0);
    p.further_orders = "见文书";
    p.differences = (struct orders_differences){pieces, 1};
    assert_int_equal(fee_order_of(&p, LIABLE_DEBTOR, saturday).days, 7);
    p.differences.all = &(struct orders_piece){PIECE_WORDING, 0, "于七日内向本院交纳；", ""};
    assert_int_equal(fee_order_of(&p, LIABLE_DEBTOR, saturday).payee, FEE_PAYEE_COURT);
    assert_int_equal(fee_order_of(&p, LIABLE_DEBTOR, saturday).days, 0);
    for (size_t first = 1; first <= 3; first += 2) {
        p.differences = (struct orders_differences){pieces + first, 2};
        assert_int_equal(fee_order_of(&p, LIABLE_DEBTOR, saturday).payee, FEE_PAYEE_UNKNOWN);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_period_runs_from_the_effect_to_a_working_day),
        cmocka_unit_test(the_payers_and_the_payee_are_those_that_the_orders_print),
        cmocka_unit_test(nothing_is_named_that_the_paper_may_contradict),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
