/* A voucher ends the request to pay a fee, and only the court ends its deadline. */
#include "app/litigation/history/fee_payments.h"

#include "app/litigation/board/fee_standing.h"
#include "app/litigation/entering_fixture.h"
#include "app/litigation/history_fixture.h"

/* The court asks for `asked` now, and asked for 90.00 when accounting paid on 5 March. */
static struct fee_standing standing_after_voucher(const char *asked, const char *credited,
                                                  const char *later_events)
{
    char text[512];
    (void)snprintf(text, sizeof text,
                   "{'suits':{'S':{'fee':'%s','fee_credited':'%s'}},'events':["
                   "{'event':'filed','on':'2026-03-02','suit':'S','parties':['B']},"
                   "{'event':'fee_due','on':'2026-03-04','suit':'S'}%s]}",
                   asked, credited, later_events);
    DEFER(loan_history_free) struct loan_history  *h = history_of_quoted(text);
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    const struct fee_payment paid = {{2026, 3, 5}, "记-1", {true, money_of_fen(9000)}};
    assert_false(fee_payment_take(h, &paid, h->suits.all));
    assert_ok(deadline_rows_of(h, (struct date){2026, 3, 6}, NULL, &rows));
    return fee_standing_of(h, h->suits.all, &rows);
}

static void nothing_that_is_on_its_way_is_asked_for_again(void **state)
{
    static const struct {
        const char *asked, *credited;
        int64_t     open, sent;
    } cases[] = {{"90.00", "0.00", 0, 9000},
                 {"90.00", "50.00", 0, 4000},
                 {"120.00", "0.00", 3000, 9000},
                 {"120.00", "90.00", 3000, 0},
                 {"45.00", "0.00", 0, 4500}};
    (void)state;
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        const struct fee_standing fee =
            standing_after_voucher(cases[i].asked, cases[i].credited, "");
        assert_int_equal(fee.open, cases[i].open);
        assert_int_equal(fee.sent.amount, cases[i].sent);
        assert_int_equal(fee.asked_on.year != 0, cases[i].open > 0);
        assert_int_equal(fee.pay_by.day, 11);
    }
    const struct fee_standing confirmed = standing_after_voucher(
        "90.00", "90.00", ",{'event':'fee_paid','on':'2026-03-04','suit':'S'}");
    assert_int_equal(confirmed.pay_by.year + confirmed.sent.on.year, 0);
}

static void a_suit_that_is_taken_up_again_asks_for_no_second_payment(void **state)
{
    (void)state;
    const struct fee_standing fee =
        standing_after_voucher("90.00", "0.00",
                               ",{'event':'deemed_withdrawn','on':'2026-03-05','suit':'S'},"
                               "{'event':'accepted','on':'2026-03-06','suit':'S'},"
                               "{'event':'fee_due','on':'2026-03-06','suit':'S'}");
    assert_int_equal(fee.asked_on.year, 0);
    assert_int_equal(fee.sent.amount, 9000);
}

static void assert_fee_row(const struct desk *d, const char *words)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(d);
    const struct last_day *row = deadline_rows_find(&days.rows, LAST_DAY_FEE, NULL);
    assert_string_equal(row == NULL ? "ended" : row->fee_sent, words);
}

static void a_fee_on_paper_waits_for_the_courts_receipt(void **state)
{
    struct desk d = desk_open(state, "2026-03-12");
    desk_enter(&d, "filed", "2026-03-02", "");
    desk_enter(&d, "fee_due", "2026-03-09", "");
    assert_fee_row(&d, "");
    desk_enter(&d, "fee_paid", "2026-03-10", ",'reason':'凭证号：记-1'");
    assert_fee_row(&d, "已付待到账：2026年3月10日付款，凭证号：记-1");
    desk_enter(&d, "fee_paid", "2026-03-10", "");
    assert_fee_row(&d, "ended");
    desk_enter(&d, "fee_due", "2026-03-11", "");
    assert_fee_row(&d, "");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nothing_that_is_on_its_way_is_asked_for_again),
        cmocka_unit_test(a_suit_that_is_taken_up_again_asks_for_no_second_payment),
        INSTALLED_TEST(a_fee_on_paper_waits_for_the_courts_receipt),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
