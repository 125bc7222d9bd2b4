/* A voucher ends the request to pay a fee. It ends the deadline only if it covers a known sum. */
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/gather/fee_entries.h"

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

static void nothing_that_is_on_its_way_is_asked_for_again(void **)
{
    static const struct {
        const char *asked, *credited;
        int64_t     open, sent;
    } cases[] = {{"90.00", "0.00", 0, 9000},
                 {"90.00", "50.00", 0, 4000},
                 {"120.00", "0.00", 3000, 9000},
                 {"120.00", "90.00", 3000, 0},
                 {"45.00", "0.00", 0, 4500}};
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

static void a_suit_that_is_taken_up_again_asks_for_no_second_payment(void **)
{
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
    assert_int_equal(desk_try(&d, "fee_due", "2026-03-11", ""), GZ_CONFLICT);
    desk_enter(&d, "fee_due", "2026-03-11", ",'fee_reason':'法院要求补交'");
    assert_fee_row(&d, "");
}

#define STEP(event, on, more) ",{'event':'" event "','on':'2026-" on "','suit':'S'" more "}"
#define PAID(on)              STEP("fee_paid", on, "")
#define DEEMED                STEP("deemed_withdrawn", "03-20", "")
#define REFUNDED(on)          STEP("refunded", on, "")
#define FEE(asked, credited)  "'fee':'" asked "','fee_credited':'" credited "'"
#define VOUCHER               ",'fee_entered.amount':230000"
#define TWICE                 ",'overpayments':[{'day':20544,'amount':230000}]" /* on 1 April */

/* The claim is 100,000.00, whose whole fee is 2,300.00. It was to be paid by 11 March. */
static void every_refundable_fee_has_its_cause_day_and_sum(void **)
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
        {FEE("2300.00", "2300.00") TWICE, PAID("03-05") DEEMED REFUNDED("03-25"),
         "overpayment 04-01 230000"},
        {FEE("2300.00", "2300.00") TWICE, PAID("03-05") REFUNDED("04-02"), ""},
        {"", PAID("03-05") DEEMED, "deemed_withdrawal 03-20 -1"}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        char text[1024], said[64] = "";
        (void)snprintf(
            text, sizeof text,
            "{'suits':{'S':{%s%s'fee_noticed.claimed':10000000}},"
            "'events':[{'event':'filed','on':'2026-03-02',"
            "'suit':'S','parties':['B']}" STEP("fee_due", "03-04", ",'until':'2026-03-11'") "%s]}",
            cases[i][0], cases[i][0][0] == 0 ? "" : ",", cases[i][1]);
        DEFER(loan_history_free) struct loan_history  *h = history_of_quoted(text);
        DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
        assert_ok(deadline_rows_calculate(h, (struct date){2026, 4, 3}, NULL, &rows));
        const struct court_fee_status fee = court_fee_status_of_suit(h, h->suits.all, &rows);
        if (fee.refund_by.year != 0)
            (void)snprintf(said, sizeof said, "%s %02d-%02d %lld",
                           refund_wording[fee.cause].api_name, fee.refund_from.month,
                           fee.refund_from.day, (long long)fee.refund);
        if (strcmp(said, cases[i][2]) != 0) fail_msg("case %zu: %s", i, said);
    }
}

static int64_t open_surplus(const struct desk *d)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(d);
    const struct court_fee_status                    fee =
        court_fee_status_of_suit(days.history, days.history->suits.all, &days.rows);
    return fee.refund;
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

#define FEE_OF(kind, sum) ",'fee_kind':'" kind "','sum':'" sum "'"
#define ACCEPTANCE(sum)   FEE_OF("first_instance", sum)
#define FREEZE(sum)       FEE_OF("preservation", sum)
#define BY_VOUCHER        ",'reason':'凭证号：记-1'"

/* `expected` has the task, its last day and the fen to pay; then the fen paid and to be refunded.
 * The lists read a cached history, which must give the same. */
static void assert_fees(const struct desk *d, const char *expected)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(d);
    DEFER(json_unref) json_t                        *json = loan_history_encode(days.history);
    DEFER(loan_history_free) struct loan_history    *cached = NULL;
    assert_ok(loan_history_decode(json, &cached));
    const struct loan_history *const histories[] = {days.history, cached};
    for (size_t i = 0; i < COUNT_OF(histories); i++) {
        DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
        char                                           said[128];
        assert_ok(deadline_rows_calculate(histories[i], days.today, NULL, &rows));
        const struct deadline        *row = deadline_rows_find(&rows, LAST_DAY_FEE, NULL);
        const struct court_fee_status fee =
            court_fee_status_of_suit(histories[i], histories[i]->suits.all, &rows);
        (void)snprintf(said, sizeof said, "%s %d %lld; %lld %lld",
                       row == NULL    ? "done"
                       : row->is_paid ? "waits"
                                      : "pay",
                       fee.pay_by.day, (long long)fee.to_pay, (long long)fee.paid,
                       (long long)fee.refund);
        assert_string_equal(said, expected);
    }
}

static struct desk desk_with_notice(void **state, const char *more)
{
    struct desk d = desk_open(state, "2026-03-20");
    desk_enter(&d, "filed", "2026-03-02", "");
    desk_enter(&d, "fee_due", "2026-03-09", more);
    return d;
}

static void assert_refused(struct desk *d, const char *event, const char *on, const char *more,
                           const char *words)
{
    assert_int_not_equal(desk_try(d, event, on, more), GZ_OK);
    if (strstr(d->why, words) == NULL) fail_msg("%s", d->why);
}

/* Corrects the notice of 9 March, whose evidence number is updated. */
static void correct_notice(struct desk *d, char *record, const char *more)
{
    char text[256];
    (void)snprintf(text, sizeof text, ",'replaces':'%s','reason':'法院更正'%s", record, more);
    desk_enter(d, "fee_due", "2026-03-09", text);
    memcpy(record, d->record, sizeof d->record);
}

static void only_the_whole_sum_ends_the_task(void **state)
{
    struct desk d = desk_with_notice(state, ACCEPTANCE("2138"));
    assert_fees(&d, "pay 16 213800; 0 0");
    assert_refused(&d, "fee_paid", "2026-03-06", ACCEPTANCE("2138"), "早于收到");
    desk_enter(&d, "fee_paid", "2026-03-10", ACCEPTANCE("2000") BY_VOUCHER);
    assert_fees(&d, "pay 16 13800; 200000 0");
    desk_enter(&d, "fee_paid", "2026-03-11", "");
    desk_enter(&d, "hearing", "2026-03-12", ",'until':'2026-03-13'");
    desk_enter(&d, "decided", "2026-03-13", "");
    assert_fees(&d, "pay 16 13800; 200000 0");
    desk_enter(&d, "fee_paid", "2026-03-16", ACCEPTANCE("138") BY_VOUCHER);
    assert_fees(&d, "done 0 0; 213800 0");
    assert_refused(&d, "fee_paid", "2026-03-18", ACCEPTANCE("138"), "无需再登记收据");
}

static void each_kind_has_its_own_last_day(void **state)
{
    struct desk d = desk_with_notice(state, FREEZE("520") ",'until':'2026-03-12'");
    desk_enter(&d, "fee_due", "2026-03-09", ACCEPTANCE("520"));
    assert_fees(&d, "pay 12 104000; 0 0");
    desk_enter(&d, "fee_paid", "2026-03-10", ACCEPTANCE("520") BY_VOUCHER);
    assert_fees(&d, "pay 12 52000; 52000 0");
    desk_enter(&d, "fee_paid", "2026-03-10", FREEZE("520") BY_VOUCHER);
    assert_fees(&d, "done 0 0; 52000 0");
    desk_enter(&d, "fee_due", "2026-03-11", ACCEPTANCE("80"));
    assert_fees(&d, "pay 18 8000; 52000 0");
}

static void what_exceeds_a_notice_is_to_be_refunded_and_a_slip_is_questioned(void **state)
{
    struct desk d = desk_with_notice(state, FREEZE("2134"));
    assert_refused(&d, "fee_paid", "2026-03-10", FREEZE("21340"), "待缴金额 2,134.00");
    desk_enter(&d, "fee_paid", "2026-03-10", FREEZE("21340") ",'fee_reason':'确已多付'");
    assert_fees(&d, "done 0 0; 0 1920600");
}

static void refunds_above_the_known_fees_need_a_reason(void **state)
{
    struct desk d = desk_open(state, "2026-03-20");
    desk_enter(&d, "filed", "2026-03-02", "");
    desk_enter(&d, "refunded", "2026-03-03", ",'sum':'1000'");
    desk_enter(&d, "fee_paid", "2026-03-02", ACCEPTANCE("5000"));
    assert_refused(&d, "refunded", "2026-03-10", ",'sum':'40000'", "诉讼费 4,000.00");
    desk_enter(&d, "refunded", "2026-03-10", ",'sum':'4000'");
    assert_refused(&d, "refunded", "2026-03-11", ",'sum':'4001'", "确认无误的理由");
    assert_refused(&d, "refunded", "2026-03-11", ",'sum':'40','refund_of':'outlay'", "本案没有");
    desk_enter(&d, "refunded", "2026-03-11", ",'sum':'4001','fee_reason':'保全费未登记'");
}

static void a_fee_for_a_freeze_does_not_pay_a_notice_without_a_sum(void **state)
{
    struct desk d = desk_with_notice(state, "");
    assert_refused(&d, "fee_due", "2026-03-09", ACCEPTANCE("2138"), "更正原记录");
    assert_refused(&d, "fee_due", "2026-03-10", FREEZE("520"), "另行缴费的理由");
    desk_enter(&d, "fee_due", "2026-03-10", FREEZE("520") ",'fee_reason':'另行申请保全'");
    assert_fees(&d, "pay 16 0; 0 0");
    desk_enter(&d, "fee_paid", "2026-03-11", FREEZE("520") BY_VOUCHER);
    assert_fees(&d, "pay 16 0; 0 0");
}

static void a_corrected_notice_is_held_against_the_payment(void **state)
{
    struct desk d = desk_with_notice(state, ACCEPTANCE("2138"));
    char        notice[sizeof d.record];
    memcpy(notice, d.record, sizeof notice);
    assert_refused(&d, "fee_due", "2026-03-10", ACCEPTANCE("1069"), "未缴清");
    assert_refused(&d, "fee_due", "2026-03-10", ",'sum':'1069'", "费用种类");
    desk_enter(&d, "fee_paid", "2026-03-09", ACCEPTANCE("2138") BY_VOUCHER);
    assert_fees(&d, "done 0 0; 213800 0");
    correct_notice(&d, notice, ACCEPTANCE("2318"));
    assert_fees(&d, "pay 16 18000; 213800 0");
    correct_notice(&d, notice, ACCEPTANCE("1069"));
    assert_fees(&d, "done 0 0; 213800 106900");
}

static void a_correction_completes_a_notice_without_a_question(void **state)
{
    struct desk d = desk_with_notice(state, "");
    char        notice[sizeof d.record];
    memcpy(notice, d.record, sizeof notice);
    correct_notice(&d, notice, ACCEPTANCE("2138"));
    assert_fees(&d, "pay 16 213800; 0 0");
}

static void an_unknown_sum_waits_for_a_later_summons(void **state)
{
    struct desk d = desk_with_notice(state, ",'fee_kind':'first_instance'");
    char        notice[sizeof d.record];
    memcpy(notice, d.record, sizeof notice);
    desk_enter(&d, "hearing", "2026-03-09", ",'until':'2026-04-13'");
    desk_enter(&d, "fee_paid", "2026-03-09", BY_VOUCHER);
    assert_fees(&d, "waits 16 0; 0 0");
    correct_notice(&d, notice, ACCEPTANCE("2138"));
    assert_fees(&d, "waits 16 0; 0 0");
    desk_enter(&d, "hearing", "2026-03-12", ",'until':'2026-04-20'");
    assert_fees(&d, "done 0 0; 0 0");
}

static void a_received_judgment_ends_only_the_wait(void **state)
{
    struct desk d = desk_with_notice(state, "");
    desk_enter(&d, "hearing", "2026-03-11", ",'until':'2026-03-12'");
    desk_enter(&d, "decision_served", "2026-03-17", ",'party':'bank'");
    assert_fees(&d, "pay 16 0; 0 0");
    desk_enter(&d, "fee_paid", "2026-03-13", BY_VOUCHER);
    assert_fees(&d, "done 0 0; 0 0");
}

static void an_ended_suit_asks_for_nothing_until_a_new_notice(void **state)
{
    struct desk d = desk_with_notice(state, ACCEPTANCE("2300"));
    desk_enter(&d, "fee_paid", "2026-03-10", ACCEPTANCE("1000") BY_VOUCHER);
    desk_enter(&d, "deemed_withdrawn", "2026-03-17", "");
    assert_fees(&d, "done 0 0; 100000 50000");
    desk_enter(&d, "accepted", "2026-03-18", "");
    desk_enter(&d, "fee_due", "2026-03-18", ACCEPTANCE("1300"));
    assert_fees(&d, "pay 25 130000; 100000 0");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nothing_that_is_on_its_way_is_asked_for_again),
        cmocka_unit_test(a_suit_that_is_taken_up_again_asks_for_no_second_payment),
        INSTALLED_TEST(a_fee_on_paper_waits_for_the_courts_receipt),
        cmocka_unit_test(every_refundable_fee_has_its_cause_day_and_sum),
        INSTALLED_TEST(a_second_payment_is_entered_with_its_sum),
        INSTALLED_TEST(only_the_whole_sum_ends_the_task),
        INSTALLED_TEST(each_kind_has_its_own_last_day),
        INSTALLED_TEST(what_exceeds_a_notice_is_to_be_refunded_and_a_slip_is_questioned),
        INSTALLED_TEST(refunds_above_the_known_fees_need_a_reason),
        INSTALLED_TEST(a_fee_for_a_freeze_does_not_pay_a_notice_without_a_sum),
        INSTALLED_TEST(a_corrected_notice_is_held_against_the_payment),
        INSTALLED_TEST(a_correction_completes_a_notice_without_a_question),
        INSTALLED_TEST(an_unknown_sum_waits_for_a_later_summons),
        INSTALLED_TEST(a_received_judgment_ends_only_the_wait),
        INSTALLED_TEST(an_ended_suit_asks_for_nothing_until_a_new_notice),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
