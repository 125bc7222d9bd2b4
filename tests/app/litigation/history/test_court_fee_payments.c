/* A voucher ends the request to pay a fee, and only the court ends its deadline. */
#include "app/litigation/history/court_fee_payments.h"

#include "app/litigation/lists/court_fee_status.h"
#include "app/litigation/entering_fixture.h"
#include "app/litigation/history_fixture.h"

/* The court asks for `asked` now, and asked for 90.00 when accounting paid on 5 March. */
static struct court_fee_status standing_after_voucher(const char *asked, const char *credited,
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
    const struct entered_court_fee_payment         paid = {
                {2026, 3, 5}, "记-1", .fee_charged = {true, money_of_fen(9000)}};
    assert_false(fee_payment_apply_to_suit(h, &paid, h->suits.all));
    assert_ok(deadline_rows_calculate(h, (struct date){2026, 3, 6}, NULL, &rows));
    return court_fee_status_of_suit(h, h->suits.all, &rows);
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
        const struct court_fee_status fee =
            standing_after_voucher(cases[i].asked, cases[i].credited, "");
        assert_int_equal(fee.unpaid, cases[i].open);
        assert_int_equal(fee.unconfirmed_payment.amount, cases[i].sent);
        assert_int_equal(fee.notice_on.year != 0, cases[i].open > 0);
        assert_int_equal(fee.pay_by.day, 11);
    }
    const struct court_fee_status confirmed = standing_after_voucher(
        "90.00", "90.00", ",{'event':'fee_paid','on':'2026-03-04','suit':'S'}");
    assert_int_equal(confirmed.pay_by.year + confirmed.unconfirmed_payment.on.year, 0);
}

static void a_suit_that_is_taken_up_again_asks_for_no_second_payment(void **state)
{
    (void)state;
    const struct court_fee_status fee =
        standing_after_voucher("90.00", "0.00",
                               ",{'event':'deemed_withdrawn','on':'2026-03-05','suit':'S'},"
                               "{'event':'accepted','on':'2026-03-06','suit':'S'},"
                               "{'event':'fee_due','on':'2026-03-06','suit':'S'}");
    assert_int_equal(fee.notice_on.year, 0);
    assert_int_equal(fee.unconfirmed_payment.amount, 9000);
}

static void assert_fee_row(const struct desk *d, const char *words)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(d);
    const struct deadline *row = deadline_rows_find(&days.rows, LAST_DAY_FEE, NULL);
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

#define STEP(event, on, more) ",{'event':'" event "','on':'2026-" on "','suit':'S'" more "}"
#define PAID(on)              STEP("fee_paid", on, "")
#define DEEMED                STEP("deemed_withdrawn", "03-20", "")
#define REFUNDED(on)          STEP("refunded", on, "")
#define FEE(asked, credited)  "'fee':'" asked "','fee_credited':'" credited "'"
#define VOUCHER               ",'fee_entered.amount':230000"
#define TWICE(open)                                                                                \
    ",'fee_entered.extra':230000,'fee_entered.extra_on':'2026-04-01','fee_entered.extra_open':" open

/* The claim is 100,000.00, whose whole fee is 2,300.00. It was to be paid by 11 March. */
static void every_refundable_fee_has_its_cause_day_and_sum(void **state)
{
    static const char *const cases[][3] = {
        {FEE("2300.00", "0.00"), DEEMED, ""},
        {FEE("2300.00", "2300.00"), PAID("03-05"), ""},
        {FEE("2300.00", "0.00") VOUCHER, PAID("03-05") DEEMED, "deemed_withdrawal 03-20 230000"},
        {FEE("2300.00", "2300.00"), PAID("03-16") DEEMED, "deemed_withdrawal 03-20 230000"},
        {FEE("2300.00", "2300.00"), DEEMED PAID("03-23"), "deemed_withdrawal 03-23 230000"},
        {FEE("2300.00", "2300.00"), PAID("03-05") DEEMED, "deemed_withdrawal 03-20 115000"},
        {FEE("2300.00", "0.00") VOUCHER,
         PAID("03-05") STEP("hearing", "03-06", ",'until':'2026-03-19'") DEEMED,
         "deemed_withdrawal 03-20 115000"},
        {FEE("2300.00", "1150.00"), DEEMED, "deemed_withdrawal 03-20 57500"},
        {FEE("2300.00", "2300.00"), PAID("03-05") DEEMED REFUNDED("03-20"), ""},
        {FEE("2300.00", "2300.00"),
         PAID("03-05") DEEMED STEP("waived", "03-21", ",'code':'refund'"), ""},
        {FEE("2300.00", "2300.00"), STEP("withdrawn", "03-09", "") PAID("03-10"),
         "withdrawal 03-10 115000"},
        {FEE("2300.00", "2300.00"), STEP("withdrawn", "03-09", ""), "withdrawal 03-09 115000"},
        {FEE("2300.00", "2300.00"), PAID("03-05") STEP("refused", "03-09", ""),
         "refusal 03-09 230000"},
        {FEE("2300.00", "2300.00"), PAID("03-05") STEP("dismissed", "03-09", ""),
         "dismissal 03-09 230000"},
        {FEE("2300.00", "2300.00"),
         PAID("03-05") STEP("dismissed", "03-09", "") STEP("accepted", "04-01", ""), ""},
        {FEE("2300.00", "2300.00"), STEP("effective", "03-20", "") PAID("03-23"),
         "judgment 03-23 -1"},
        {FEE("1150.00", "1150.00") VOUCHER, PAID("03-05"), "overpayment 03-05 115000"},
        {FEE("2300.00", "4600.00"), PAID("03-05"), "overpayment 03-05 230000"},
        {FEE("2300.00", "4600.00"), PAID("03-05") STEP("withdrawn", "03-20", ""),
         "withdrawal 03-20 345000"},
        {FEE("2300.00", "4600.00"), PAID("03-05") REFUNDED("03-10") STEP("withdrawn", "03-20", ""),
         "withdrawal 03-20 115000"},
        {FEE("2300.00", "2300.00") TWICE("230000"), PAID("03-05") DEEMED REFUNDED("03-25"),
         "overpayment 04-01 230000"},
        {FEE("2300.00", "2300.00") TWICE("0"), PAID("03-05") REFUNDED("04-02"), ""},
        {"", PAID("03-05") DEEMED, "deemed_withdrawal 03-20 -1"}};
    (void)state;
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        char text[1024], said[64] = "";
        (void)snprintf(
            text, sizeof text,
            "{'suits':{'S':{%s}},'events':[{'event':'filed','on':'2026-03-02',"
            "'suit':'S','parties':['B']}" STEP("fee_due", "03-04", ",'until':'2026-03-11'") "%s]}",
            cases[i][0], cases[i][1]);
        DEFER(loan_history_free) struct loan_history  *h = history_of_quoted(text);
        DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
        assert_ok(deadline_rows_calculate(h, (struct date){2026, 4, 3}, NULL, &rows));
        const struct court_fee_status fee = court_fee_status_of_suit(h, h->suits.all, &rows);
        if (fee.refund_by.year != 0)
            (void)snprintf(said, sizeof said, "%s %02d-%02d %lld",
                           refund_wording[fee.cause].api_name, fee.refund_from.month,
                           fee.refund_from.day,
                           (long long)court_fee_expected_refund(&fee, 10000000));
        if (strcmp(said, cases[i][2]) != 0) fail_msg("case %zu: %s", i, said);
    }
}

static void a_judgment_refunds_what_the_defendants_do_not_pay_to_the_bank(void **state)
{
    struct court_fee_status fee = {.cause = REFUND_JUDGMENT, .paid_toward_fee = 230000};
    (void)state;
    assert_int_equal(court_fee_expected_refund(&fee, 10000000), 230000);
    assert_int_equal(court_fee_refund_for_lost_suit(&fee, 10000000), -1);
    fee.is_simplified_procedure = true;
    assert_int_equal(court_fee_refund_for_lost_suit(&fee, 10000000), 115000);
    fee.unrefunded = 230000;
    assert_int_equal(court_fee_expected_refund(&fee, 10000000), 0);
}

static int64_t open_surplus(const struct desk *d)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(d);
    const struct court_fee_status                    fee =
        court_fee_status_of_suit(days.history, days.history->suits.all, &days.rows);
    return fee.refund_by.year == 0 ? 0 : court_fee_expected_refund(&fee, -1);
}

static void a_second_payment_is_entered_with_its_sum(void **state)
{
    struct desk d = desk_open(state, "2026-03-12");
    desk_enter(&d, "filed", "2026-03-02", "");
    assert_int_equal(desk_try(&d, "fee_paid", "2026-03-05", ",'extra':'90'"), GZ_CONFLICT);
    desk_enter(&d, "fee_paid", "2026-03-05", "");
    assert_int_equal(desk_try(&d, "fee_paid", "2026-03-05", ",'extra':'-9'"), GZ_MALFORMED);
    desk_enter(&d, "fee_paid", "2026-03-05", ",'extra':'90'");
    assert_int_equal(desk_try(&d, "fee_paid", "2026-03-05", ",'extra':'90'"), GZ_CONFLICT);
    assert_int_equal(open_surplus(&d), 9000);
    desk_enter(&d, "refunded", "2026-03-09", "");
    assert_int_equal(open_surplus(&d), 0);
    desk_enter(&d, "fee_paid", "2026-03-10", ",'extra':'40'");
    assert_int_equal(open_surplus(&d), 4000);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nothing_that_is_on_its_way_is_asked_for_again),
        cmocka_unit_test(a_suit_that_is_taken_up_again_asks_for_no_second_payment),
        INSTALLED_TEST(a_fee_on_paper_waits_for_the_courts_receipt),
        cmocka_unit_test(every_refundable_fee_has_its_cause_day_and_sum),
        cmocka_unit_test(a_judgment_refunds_what_the_defendants_do_not_pay_to_the_bank),
        INSTALLED_TEST(a_second_payment_is_entered_with_its_sum),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
