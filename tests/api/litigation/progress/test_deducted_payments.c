/* Which payments a judgment or a settlement has deducted. The claim is 107,980.00 up to 28
 * February, and the paper is of 6 May. */
#include "api/litigation/progress/deduction_fixture.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/upgrade_fixture.h"

#define LESS           ",'principal':'95000'"
#define NUMBERED(no)   ",'transaction_no':'" no "'"
#define REVERSES(no)   ",'reverses':'" no "'"
#define UNLISTED(rows) ",'deduction':'singly','unlisted':'" rows "'"
#define MEDIATED       DOCKET(ACCEPTED "," ENTRY("decision", "05-06", ",'result':'mediation'"))

static bool has_task(const struct judged_desk *d, enum discrepancy_kind kind)
{
    POOL_EACH(check, d->history->checks)
        if (check->kind == kind) return true;
    return false;
}

/* --- the question in the form ----------------------------------------------------------------- */

static void the_form_asks_only_where_the_sums_differ_from_the_claim(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-03-25", "5000.00", "");
    award(&d, "", NULL);
    assert_debt(&d, "owed/total", "102980.00");
    assert_refused(&d, enter_judgment,
                   "{'replaces':true,'reason':'更正','penalty':'0','deduction':''}",
                   "“已扣除的还款”未填写");
    award(&d, ",'penalty':'0','deduction':'没有扣除还款'", "");
    assert_debt(&d, "owed/total", "98980.00");
    award(&d, LESS ",'penalty':'4000','deduction':'只扣除了上列还款'", "");
    assert_debt(&d, "owed/total", "102980.00");
}

static void an_answer_is_about_the_payments_that_the_page_showed(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    char                                       typed[256];
    pay(&d, "2025-03-25", "5000.00", "");
    award(&d, LESS, "d");
    pay(&d, "2025-04-01", "100.00", "");
    const struct deduction_question q = question_for(&d, "");
    (void)snprintf(typed, sizeof typed,
                   "{'deduction':'均已扣除','payment.1':'已扣除','asked':'%s'}",
                   payment_places_digest(&q.placed, q.record).text);
    pay(&d, "2025-04-02", "200.00", "");
    assert_refused(&d, deduction_question_answer, typed, "请刷新页面");
    assert_refused(&d, enter_judgment,
                   "{'replaces':true,'reason':'更正','deduction':'deducted','asked':'/0'}",
                   "请刷新页面");
}

static void a_further_line_must_be_new_and_from_before_the_paper(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-03-25", "5000.00", "");
    go_to(&d, "2025-05-10");
    assert_refused(&d, enter_judgment, "{'payment.1':'未扣除'" LESS UNLISTED("2025-03-25 5000") "}",
                   "已经列出");
    assert_refused(&d, enter_judgment, "{'payment.1':'未扣除'" LESS UNLISTED("2025-05-07 5000") "}",
                   "晚于文书作出日");
    assert_refused(&d, enter_judgment, "{'deduction':'singly'" LESS "}",
                   "2025年3月25日 5,000.00 元”未填写");
}

/* The principal lacks just as much as both payments, but 3,000.00 of it was refused. */
static void each_payment_has_its_own_answer(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-03-20", "3000.00", "");
    pay(&d, "2025-03-25", "2500.00", NUMBERED("A1"));
    pay(&d, "2025-03-25", "2500.00", NUMBERED("A2"));
    award(&d, ",'principal':'92000'", "ndd");
    assert_debt(&d, "owed/total", "96980.00");
    assert_int_equal(d.debt.suit->judged.recoveries.n, 1);
    assert_int_equal(d.debt.suit->judged.recoveries.all->day,
                     date_to_days(day_of_text("2025-03-20")));
    award(&d, "", "nnd");
    assert_debt(&d, "owed/total", "94480.00");

    /* A wrong answer is corrected beside its payment. */
    assert_ok(try_answer(&d, strdupa(d.debt.received.all->record), "d"));
    assert_debt(&d, "owed/total", "97480.00");
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'有误'}");
    assert_debt(&d, "owed/total", "94480.00");
}

/* Forty more days add 600.00 and 5.64 to the claim's interest. */
#define LATER_SUMS ",'counted_until':'2025-04-09','compound':'45.64','penalty':'4600'"

static void sums_of_a_later_day_need_not_have_the_payments_before_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-03-02", "3000.00", "");
    pay(&d, "2025-03-25", "5000.00", "");
    award(&d, LATER_SUMS, "nn");
    assert_debt(&d, "owed/total", "100585.64");
    assert_int_equal(d.debt.suit->judged.recoveries.all->day,
                     date_to_days(day_of_text("2025-04-10")));
    award(&d, LESS, "nd");
    assert_debt(&d, "owed/total", "100585.64");
}

static void a_yuan_is_deducted_without_a_question(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    award(&d, LATER_SUMS, "");
    pay(&d, "2025-03-21", "0.40", "");
    pay(&d, "2025-02-21", "0.60", "");
    assert_debt(&d, "owed/total", "108584.64");
    pay(&d, "2025-03-22", "0.01", "");
    assert_asked(&d, "02-21 03-21 03-22");
}

/* --- later bookings --------------------------------------------------------------------------- */

static void a_payment_that_is_reported_late_is_asked_about(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    award(&d, LESS, "");
    pay(&d, "2025-05-07", "100.00", "");
    assert_debt(&d, "owed/total", "102880.00");
    pay(&d, "2025-05-06", "5000.00", "");
    assert_asked(&d, "05-06");
    assert_debt(&d, "owed/total", "");
    assert_true(has_task(&d, CHECK_SUM_STOPPED));
    assert_string_equal(d.debt.calculated.stop->detail,
                        "2025年5月6日 5,000.00 元，暂未扣除。请对照文书，确认判项是否已扣除。");
    assert_int_equal(d.debt.owed.total, 10288000);
    answer(&d, "n");
    assert_debt(&d, "owed/total", "97880.00");
    assert_int_equal(try_answer(&d, "", "n"), GZ_CONFLICT);
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'有误'}");
    answer(&d, "d");
    assert_debt(&d, "owed/total", "102880.00");
}

/* "It changes nothing" could mean either answer. */
static void a_reviewer_cannot_wave_the_question_away(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    char                                       typed[256];
    award(&d, LESS, "");
    pay(&d, "2025-03-25", "5000.00", "");
    assert_true(is_asked(&d));
    (void)snprintf(typed, sizeof typed, "{'reason':'判决已扣除','stop':'%s'}",
                   debt_stop_key_of(d.debt.calculated.stop).text);
    d.officer.role = ROLE_REVIEWER;
    assert_refused(&d, balance_entry_agree_no_change, typed, "是否已扣除");
}

static void an_upheld_judgment_keeps_its_day_and_its_answers(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-03-25", "3000.00", "");
    award(&d, LESS, "d");
    pay(&d, "2025-04-25", "2000.00", "");
    answer(&d, "d");
    pay(&d, "2025-07-01", "5000.00", "");
    go_to(&d, "2025-09-10");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(JUDGED "," ENTRY("appeal_decision", "09-01", "")));
    take_step(&d, enter_judgment_upheld_on_appeal, "{}");
    assert_asked(&d, "");
    assert_int_equal(d.debt.suit->judged.recoveries.n, 1);
}

static void a_payment_that_only_a_receipt_proved_is_not_deducted_again(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    award(&d,
          ",'principal':'97000','counted_until':'2025-04-20','penalty':'4760.19'" UNLISTED(
              "2025-03-25 3000"),
          "");
    assert_debt(&d, "owed/total", "105740.19");
    pay(&d, "2025-05-19", "100.00", "");
    answer(&d, "n");
    pay(&d, "2025-06-19", "3000.00", "");
    assert_asked(&d, "06-19");
    answer(&d, "1");
    assert_debt(&d, "owed/total", "105640.19");
    pay(&d, "2025-06-20", "3000.00", "");
    assert_debt(&d, "owed/total", "102640.19");
}

static void the_books_may_take_a_line_in_parts_or_several_at_once(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    award(&d,
          ",'principal':'90000'" UNLISTED("2025-03-25 5000\\n2025-04-01 2000\\n2025-04-02 3000"),
          "");
    pay(&d, "2025-05-12", "4000.00", "");
    pay(&d, "2025-05-13", "4000.00", "");
    assert_int_equal(try_answer(&d, "", "11"), GZ_MALFORMED);
    assert_int_equal(try_answer(&d, "", "2n"), GZ_MALFORMED);
    answer(&d, "1n");
    pay(&d, "2025-05-14", "6000.00", "");
    answer(&d, "a");
    pay(&d, "2025-05-15", "1000.00", "");
    assert_debt(&d, "owed/total", "92980.00");
}

static void a_line_that_will_never_be_booked_can_be_closed(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    award(&d, LESS UNLISTED("2025-03-25 5000"), "");
    close_first_open_line(&d);
    pay(&d, "2025-05-12", "5000.00", "");
    assert_debt(&d, "owed/total", "97980.00");
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'有误'}");
    assert_asked(&d, "05-12");
}

static void a_deducted_payment_may_be_booked_anew_under_a_later_day(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-03-25", "3000.00", NUMBERED("T1"));
    award(&d, ",'principal':'97000'", "d");
    pay(&d, "2025-06-01", "3000.00", "");
    pay(&d, "2025-07-01", "3000.00", "");
    assert_debt(&d, "owed/total", "98980.00");
    pay(&d, "2025-07-05", "3000.00", REVERSES("T1"));
    pay(&d, "2025-07-05", "3000.00", NUMBERED("T2"));
    assert_asked(&d, "06-01 07-01 07-05");
    answer(&d, "nn1");
    assert_debt(&d, "owed/total", "98980.00");

    /* A corrected part is asked about anew, and a full award leaves no question. */
    award(&d, ",'principal':'94000'", "d");
    answer(&d, "nn1");
    assert_debt(&d, "owed/total", "95980.00");
    award(&d, ",'principal':'100000'", NULL);
    assert_debt(&d, "owed/total", "98980.00");
}

static void any_reversal_of_a_deducted_payment_stops_the_sum(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-03-25", "10000.00", NUMBERED("T1"));
    award(&d, ",'principal':'90000'", "d");
    pay(&d, "2025-06-01", "10000.00", REVERSES("T1"));
    assert_debt(&d, "owed/total", "");
    assert_string_equal(iso_date_text_of(d.debt.calculated.stop->since).text, "2025-06-01");
    pay(&d, "2025-06-02", "9950.00", "");
    answer(&d, "1");
    assert_debt(&d, "owed/total", "97980.00");
}

static void a_rebooking_under_the_same_day_leaves_no_doubt(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-03-25", "5000.00", NUMBERED("T1"));
    award(&d, LESS, "d");
    pay(&d, "2025-06-01", "5000.00", REVERSES("T1"));
    record_repayment(d.sued.loan, "2025-03-25", "4000.00", "1000.00", NUMBERED("T2"));
    pay(&d, "2025-06-08", "5000.00", "");
    assert_debt(&d, "owed/total", "97980.00");
}

static void a_reversed_payment_may_have_been_deducted_before_its_reversal(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-03-25", "5000.00", NUMBERED("T1"));
    pay(&d, "2025-05-20", "5000.00", "");
    pay(&d, "2025-06-08", "5000.00", REVERSES("T1"));
    award(&d, ",'penalty':'3500'", "n");
    assert_debt(&d, "owed/total", "102480.00");
    award(&d, LESS, "d");
    answer(&d, "1");
    assert_debt(&d, "owed/total", "102480.00");
}

/* --- settlements ------------------------------------------------------------------------------ */

#define PLANNED(plan)   ",'delay':'照计','on_default':'只能执行到期的各期','instalments':'" plan "'"
#define THROUGH_ITS_DAY ",'counted_until':'2025-05-06'"

static void assert_next_instalment(struct judged_desk *d, const char *day)
{
    read_debt(d);
    const struct instalment_plan_status plan =
        judgment_instalment_status(d->history, &d->debt.suit->judged, NULL);
    assert_int_equal(plan.next_instalment.day, date_to_days(day_of_text(day)));
}

static void a_payment_on_a_settlements_day_meets_its_instalment_unless_it_is_deducted(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, MEDIATED);
    enter_part(&d, enter_court_settlement,
               THROUGH_ITS_DAY PLANNED("2025-05-06 10000\\n2025-06-30 97980"), "");
    pay(&d, "2025-05-06", "10000.00", "");
    assert_asked(&d, "");
    assert_debt(&d, "owed/total", "97980.00");
    assert_next_instalment(&d, "2025-06-30");
    enter_part(&d, enter_court_settlement, PLANNED("2025-05-12 10000\\n2025-06-30 97980"), "d");
    assert_debt(&d, "owed/total", "107980.00");
    assert_next_instalment(&d, "2025-05-12");
}

static void an_instalment_may_be_paid_before_the_day_of_the_sums(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, MEDIATED);
    pay(&d, "2025-03-25", "5000.00", "");
    pay(&d, "2025-04-18", "10000.00", "");
    enter_part(&d, enter_court_settlement,
               LESS THROUGH_ITS_DAY PLANNED("2025-04-21 10000\\n2025-06-30 92980"), "dn");
    assert_debt(&d, "owed/total", "92980.00");
    assert_next_instalment(&d, "2025-06-30");
}

static void what_a_settlement_yields_explains_no_payment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, MEDIATED);
    enter_part(&d, enter_court_settlement, ",'delay':'照计','days':'10','penalty':'0','costs':'0'",
               "");
    pay(&d, "2025-03-25", "5000.00", "");
    answer(&d, "n");
    assert_debt(&d, "owed/total", "95980.00");
}

/* --- what older releases stored --------------------------------------------------------------- */

#define OLD_PART(more) "{'placements':null" more "}"

static void a_stored_day_answers_for_the_bookings_recorded_before_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-03-25", "5000.00", NUMBERED("T1"));
    pay(&d, "2025-04-01", "100.00", "");
    award(&d, LESS, "");
    take_step(&d, enter_as_older_release, OLD_PART(",'deducted_until':'2025-03-25'"));
    assert_debt(&d, "owed/total", "102880.00");
    pay(&d, "2025-03-20", "3000.00", "");
    assert_asked(&d, "03-20");
    answer(&d, "n");
    pay(&d, "2025-06-01", "5000.00", REVERSES("T1"));
    assert_true(is_asked(&d));
}

static void a_stored_day_without_a_booking_is_asked_about_once(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    award(&d, LESS, "");
    take_step(&d, enter_as_older_release, OLD_PART(",'deducted_until':'2025-03-25'"));
    pay(&d, "2025-05-12", "5000.00", "");
    assert_true(is_asked(&d));
    take_step(&d, deduction_question_answer, "{'payment':''" UNLISTED("2025-03-25 5000") "}");
    answer(&d, "1");
    assert_debt(&d, "owed/total", "102980.00");
}

static void a_stored_answer_names_a_day_and_further_payments(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-03-10", "700.00", "");
    pay(&d, "2025-03-20", "3000.00", "");
    pay(&d, "2025-03-25", "2150.00", NUMBERED("A1"));
    pay(&d, "2025-03-25", "2150.00", NUMBERED("A2"));
    award(&d, LESS, "");
    take_step(&d, enter_as_older_release, OLD_PART(""));
    assert_asked(&d, "03-10 03-20 03-25 03-25");
    take_step(&d, answer_as_older_release,
              "{'event':'deducted','day':'2025-03-10',"
              "'deducted':[{'on':'2025-03-25','amount':'2150.00'}]}");
    assert_debt(&d, "owed/total", "97830.00");
    pay(&d, "2025-03-09", "50.00", "");
    assert_asked(&d, "03-09");
}

static void an_old_entry_joins_the_list_while_it_is_open(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-03-25", "5000.00", "");
    award(&d, LESS, "");
    take_step(&d, enter_as_older_release, OLD_PART(""));
    upgrade_from_release_without_stops(&d, NULL);
    assert_true(is_asked(&d));
    assert_true(has_task(&d, CHECK_UPGRADE_STOP) && !has_task(&d, CHECK_SUM_STOPPED));
    pay(&d, "2025-05-08", "97980.00", "");
    upgrade_from_release_without_stops(&d, "2025-05-08");
    assert_false(is_asked(&d));
    assert_debt(&d, "owed/total", "0.00");
}

/* --- other comparisons with the claim --------------------------------------------------------- */

static void compound_interest_is_lost_only_if_it_was_claimed(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    take_step(&d, enter_judgment, "{'runs':'按合同罚息利率，不计复利'}");
    assert_debt(&d, "is_less", "true");
    struct filed_claim claim = d.debt.claim;
    claim.sums.interest = 0;
    assert_false(court_awarded_less_future_interest(&claim, d.debt.operative_part));
    claim = d.debt.claim;
    claim.compound_rate = 0;
    assert_false(court_awarded_less_future_interest(&claim, d.debt.operative_part));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(the_form_asks_only_where_the_sums_differ_from_the_claim),
        INSTALLED_TEST(an_answer_is_about_the_payments_that_the_page_showed),
        INSTALLED_TEST(a_further_line_must_be_new_and_from_before_the_paper),
        INSTALLED_TEST(each_payment_has_its_own_answer),
        INSTALLED_TEST(sums_of_a_later_day_need_not_have_the_payments_before_it),
        INSTALLED_TEST(a_yuan_is_deducted_without_a_question),
        INSTALLED_TEST(a_payment_that_is_reported_late_is_asked_about),
        INSTALLED_TEST(a_reviewer_cannot_wave_the_question_away),
        INSTALLED_TEST(an_upheld_judgment_keeps_its_day_and_its_answers),
        INSTALLED_TEST(a_payment_that_only_a_receipt_proved_is_not_deducted_again),
        INSTALLED_TEST(the_books_may_take_a_line_in_parts_or_several_at_once),
        INSTALLED_TEST(a_line_that_will_never_be_booked_can_be_closed),
        INSTALLED_TEST(a_deducted_payment_may_be_booked_anew_under_a_later_day),
        INSTALLED_TEST(any_reversal_of_a_deducted_payment_stops_the_sum),
        INSTALLED_TEST(a_rebooking_under_the_same_day_leaves_no_doubt),
        INSTALLED_TEST(a_reversed_payment_may_have_been_deducted_before_its_reversal),
        INSTALLED_TEST(a_payment_on_a_settlements_day_meets_its_instalment_unless_it_is_deducted),
        INSTALLED_TEST(an_instalment_may_be_paid_before_the_day_of_the_sums),
        INSTALLED_TEST(what_a_settlement_yields_explains_no_payment),
        INSTALLED_TEST(a_stored_day_answers_for_the_bookings_recorded_before_it),
        INSTALLED_TEST(a_stored_day_without_a_booking_is_asked_about_once),
        INSTALLED_TEST(a_stored_answer_names_a_day_and_further_payments),
        INSTALLED_TEST(an_old_entry_joins_the_list_while_it_is_open),
        INSTALLED_TEST(compound_interest_is_lost_only_if_it_was_claimed),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
