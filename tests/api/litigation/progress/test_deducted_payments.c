/* A judgment below the claim, and the repayments between the day of its sums and its own day. */
#include "app/litigation/history/deducted_payments.h"
#include "app/litigation/upgrade_fixture.h"

#include "api/litigation/progress/deduction_fixture.h"
#include "litigation/judged/award_shortfall.h"

#define LESS "{'principal':'95000','runs':'不再计息','fee':'0'}"

static bool has_task(const struct judged_desk *d, enum discrepancy_kind kind)
{
    POOL_EACH(check, d->history->checks)
        if (check->kind == kind) return true;
    return false;
}

#define EACH(first, second) "逐笔确认','payment.1':'" first "','payment.2':'" second
#define LATER_ONLY          EACH("未扣除", "已扣除")
#define STATED(more)        "{'principal':'95000','fee':'0','deducted_until':'2025-03-25'" more "}"
#define NO_INTEREST         ",'runs':'不再计息'"

/* Lets the next step replace the part, although the last step was an answer. */
static void point_at_part(struct judged_desk *d)
{
    (void)snprintf(d->record, sizeof d->record, "%s",
                   judgment_current_operative_part(d->history, d->debt.suit->reference)->record);
}

static void the_officer_says_which_repayments_are_deducted(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    take_step(&d, enter_judgment, LESS);
    assert_debt(&d, "owed/total", "");
    assert_true(has_task(&d, CHECK_SUM_STOPPED));
    assert_int_equal(answer(&d, "2025-03-24"), GZ_MALFORMED);
    assert_ok(answer(&d, "未扣除"));
    assert_debt(&d, "owed/total", "97980.00");
    assert_refused(&d, balance_entry_state_deduction, "{'on':'未扣除'}", "请刷新页面");
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'有误'}");
    assert_ok(answer(&d, "2025-03-25"));
    assert_debt(&d, "owed/total", "102980.00");

    /* A repayment after the judgment is in no doubt, but one that is reported late is. */
    record_repayment(d.sued.loan, "2025-05-07", "100.00", "0.00", "");
    assert_debt(&d, "owed/total", "102880.00");
    record_repayment(d.sued.loan, "2025-05-06", "700.00", "0.00", "");
    assert_ok(answer(&d, "已扣除截至2025年3月25日的还款 5,000.00 元"));
    assert_debt(&d, "owed/total", "102180.00");

    /* The answer is about one entry, and one day in the next cannot speak for two payments. */
    point_at_part(&d);
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'更正','principal':'94300'}");
    assert_true(is_asked(&d));
    take_step(&d, enter_judgment,
              "{'replaces':true,'reason':'更正','deducted_until':'2025-05-06'}");
    assert_ok(answer(&d, "2025-05-06"));
    assert_debt(&d, "owed/total", "102180.00");
}

static void a_full_award_has_deducted_nothing(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    take_step(&d, enter_judgment, "{'runs':'不再计息','fee':'0'}");
    assert_debt(&d, "owed/total", "102980.00");
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'更正','penalty':'0'}");
    assert_true(is_asked(&d));
}

static void an_upheld_judgment_cannot_have_deducted_a_later_repayment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-09-10", DOCKET(JUDGED));
    take_step(&d, enter_judgment, LESS);
    record_repayment(d.sued.loan, "2025-07-01", "5000.00", "0.00", "");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(JUDGED "," ENTRY("appeal_decision", "09-01", "")));
    take_step(&d, enter_judgment_upheld_on_appeal, "{}");
    assert_false(is_asked(&d));
}

static void money_that_enforces_a_judgment_is_not_in_its_sums(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    take_step(&d, enter_judgment, LESS);
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-05-06','amount':'2000','way':'法院执行款'}");
    assert_debt(&d, "owed/total", "100980.00");
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-05-05','amount':'5000','way':'法院执行款'}");
    assert_true(is_asked(&d));
}

static void a_day_stands_for_one_payment_that_explains_the_cut(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    take_step(&d, enter_judgment, STATED(NO_INTEREST));
    assert_debt(&d, "owed/total", "102980.00");
    record_repayment(d.sued.loan, "2025-04-01", "100.00", "0.00", "");
    assert_debt(&d, "owed/total", "102880.00");

    /* An earlier repayment reaches the books late. */
    record_repayment(d.sued.loan, "2025-03-20", "3000.00", "0.00", "");
    assert_debt(&d, "owed/total", "");
    assert_int_equal(answer(&d, LATER_ONLY), GZ_MALFORMED);
    assert_ok(answer(&d, LATER_ONLY "','payment.3':'未扣除"));
    assert_debt(&d, "owed/total", "99880.00");
}

/* The principal lacks just as much as both payments, but 3,000.00 of it was refused. */
static void another_cut_does_not_hide_an_earlier_repayment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-03-20", "3000.00", "0.00", "");
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    take_step(&d, enter_judgment,
              "{'principal':'92000','fee':'0','deducted_until':'2025-03-25'" NO_INTEREST "}");
    assert_debt(&d, "owed/total", "");
    assert_ok(answer(&d, LATER_ONLY));
    assert_debt(&d, "owed/total", "96980.00");
    assert_int_equal(d.debt.suit->judged.recoveries.all[1].day,
                     days_since_1970_or_zero(day_of_text("2025-03-20")));
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'有误'}");
    assert_ok(answer(&d, EACH("已扣除", "已扣除")));
    assert_debt(&d, "owed/total", "99980.00");
}

static void two_payments_of_one_day_are_answered_singly(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-03-25", "2500.00", "0.00", ",'transaction_no':'A1'");
    record_repayment(d.sued.loan, "2025-03-25", "2500.00", "0.00", ",'transaction_no':'A2'");
    take_step(&d, enter_judgment, STATED(NO_INTEREST));
    assert_ok(answer(&d, LATER_ONLY));
    assert_debt(&d, "owed/total", "100480.00");
}

static void the_books_may_date_the_deducted_payment_later(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-06-10", DOCKET(JUDGED));
    take_step(&d, enter_judgment, STATED(NO_INTEREST));
    record_repayment(d.sued.loan, "2025-05-07", "100.00", "0.00", "");
    assert_debt(&d, "owed/total", "102880.00");
    record_repayment(d.sued.loan, "2025-05-08", "5000.00", "0.00", "");
    assert_ok(answer(&d, "2025-05-08"));
    assert_debt(&d, "owed/total", "102880.00");
    record_repayment(d.sued.loan, "2025-06-08", "5000.00", "0.00", "");
    assert_debt(&d, "owed/total", "97880.00");
    record_repayment(d.sued.loan, "2025-03-27", "4000.00", "0.00", "");
    assert_true(is_asked(&d));
}

static void the_books_may_take_the_deducted_payment_in_parts(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-06-10", DOCKET(JUDGED));
    take_step(&d, enter_judgment, STATED(NO_INTEREST ",'costs':'0'"));
    record_repayment(d.sued.loan, "2025-05-08", "4000.00", "0.00", "");
    assert_debt(&d, "owed/total", "95980.00");
    record_repayment(d.sued.loan, "2025-05-08", "1000.00", "0.00", "");
    assert_ok(answer(&d, "2025-05-08"));
    assert_debt(&d, "owed/total", "99980.00");
}

/* Forty more days add 600.00 and 5.64 to the claim's interest. */
#define LATER_SUMS(more)                                                                           \
    "{'counted_until':'2025-04-09','compound':'45.64','fee':'0'," more NO_INTEREST "}"
#define CORRECTED(sums) LATER_SUMS("'replaces':true,'reason':'更正'," sums)

static void sums_of_a_later_day_must_show_the_payments_before_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    take_step(&d, enter_judgment, LATER_SUMS("'penalty':'4600'"));
    assert_debt(&d, "owed/total", "108585.64");
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    assert_ok(answer(&d, "未扣除"));
    assert_debt(&d, "owed/total", "103585.64");

    /* The payment went to the principal, or to the costs and the interest. */
    point_at_part(&d);
    take_step(&d, enter_judgment, CORRECTED("'principal':'95000','penalty':'4588','costs':'0'"));
    assert_debt(&d, "owed/total", "100573.64");
    take_step(&d, enter_judgment, CORRECTED("'principal':'100000','penalty':'2600','costs':'0'"));
    assert_debt(&d, "owed/total", "103585.64");

    /* A small payment may be lost in the interest's rounding. */
    record_repayment(d.sued.loan, "2025-03-26", "50.00", "0.00", "");
    assert_ok(answer(&d, "2025-03-25"));
    assert_debt(&d, "owed/total", "103535.64");

    /* The court has refused costs and interest, and more than was paid. */
    point_at_part(&d);
    take_step(&d, enter_judgment, CORRECTED("'penalty':'1000'"));
    assert_true(is_asked(&d));
}

static void a_payment_before_the_filing_is_asked_about_if_no_claim_has_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-03-02", "5000.00", "0.00", "");
    take_step(&d, enter_judgment, LATER_SUMS("'penalty':'4600'"));
    assert_ok(answer(&d, "未扣除"));
    assert_debt(&d, "owed/total", "103585.64");
    point_at_part(&d);
    take_step(&d, enter_judgment, CORRECTED("'principal':'95000','penalty':'4571','costs':'0'"));
    assert_debt(&d, "owed/total", "100556.64");
}

static void a_stated_day_does_not_hide_a_payment_before_the_filing(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-03-02", "3000.00", "0.00", "");
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    take_step(&d, enter_judgment, STATED(NO_INTEREST ",'counted_until':''"));
    assert_ok(answer(&d, LATER_ONLY));
    assert_debt(&d, "owed/total", "99980.00");
}

#define AGREED(more)                                                                               \
    "{'deducted_until':'2025-03-31','fee':'0','delay':'照计','days':'10'" more NO_INTEREST "}"

#define MEDIATED DOCKET(ACCEPTED "," ENTRY("decision", "05-06", ",'result':'mediation'"))

static void a_settlements_day_stands_unless_its_sums_lack_too_little(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk_decided_today(state, "mediation");
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    record_repayment(d.sued.loan, "2025-04-20", "100.00", "0.00", "");
    take_step(&d, enter_court_settlement, AGREED(",'principal':'90000'"));
    assert_debt(&d, "owed/total", "97880.00");
    take_step(&d, enter_court_settlement,
              AGREED(",'replaces':true,'reason':'更正','principal':'100000'"));
    assert_ok(answer(&d, "未扣除"));
    assert_debt(&d, "owed/total", "102880.00");
}

static void what_a_settlement_yields_explains_no_payment_that_is_reported_later(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", MEDIATED);
    take_step(&d, enter_court_settlement, AGREED(",'penalty':'0','costs':'0'"));
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    assert_ok(answer(&d, "未扣除"));
    assert_debt(&d, "owed/total", "95980.00");
}

#define PLANNED(more, plan)                                                                        \
    "{'fee':'0','delay':'照计','on_default':'只能执行到期的各期','instalments':'" plan             \
    "'" more NO_INTEREST "}"
#define THROUGH_ITS_DAY ",'counted_until':'2025-05-06'"

static void a_payment_on_a_settlements_day_meets_its_instalment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", MEDIATED);
    take_step(&d, enter_court_settlement,
              PLANNED(THROUGH_ITS_DAY, "2025-05-06 10000\\n2025-06-30 97980"));
    record_repayment(d.sued.loan, "2025-05-06", "10000.00", "0.00", "");
    assert_debt(&d, "owed/total", "97980.00");
}

static void a_settlement_counted_through_its_day_may_have_that_days_payment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", MEDIATED);
    record_repayment(d.sued.loan, "2025-05-06", "10000.00", "0.00", "");
    take_step(&d, enter_court_settlement,
              PLANNED(THROUGH_ITS_DAY, "2025-05-08 10000\\n2025-06-30 97980"));
    assert_ok(answer(&d, "未扣除"));
    assert_debt(&d, "owed/total", "97980.00");
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'有误'}");
    assert_ok(answer(&d, "2025-05-06"));
    assert_debt(&d, "owed/total", "107980.00");
}

static void an_instalment_before_the_day_of_the_sums_is_part_of_them(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", MEDIATED);
    record_repayment(d.sued.loan, "2025-04-20", "10000.00", "0.00", "");
    take_step(&d, enter_court_settlement,
              PLANNED(THROUGH_ITS_DAY, "2025-04-20 10000\\n2025-06-30 97980"));
    assert_debt(&d, "owed/total", "97980.00");
}

static void what_a_settlement_yields_hides_no_instalment_that_came_early(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk_decided_today(state, "mediation");
    char                                       typed[512];
    record_repayment(d.sued.loan, "2025-04-18", "1000.00", "0.00", "");
    (void)snprintf(typed, sizeof typed,
                   PLANNED(THROUGH_ITS_DAY ",'penalty':'0'", "%s 1000\\n%s 102980"), d.today,
                   iso_date_text_of(date_of_days(date_to_days(day_of_text(d.today)) + 30)).text);
    take_step(&d, enter_court_settlement, typed);
    assert_ok(answer(&d, "未扣除"));
    assert_debt(&d, "owed/total", "102980.00");
}

static void an_instalment_of_its_own_day_explains_no_earlier_payment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", MEDIATED);
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    record_repayment(d.sued.loan, "2025-05-06", "10000.00", "0.00", "");
    take_step(&d, enter_court_settlement,
              PLANNED(",'principal':'95000'", "2025-05-06 10000\\n2025-06-30 92980"));
    assert_ok(answer(&d, "2025-03-25"));
    assert_debt(&d, "owed/total", "92980.00");
}

/* The amendment has less interest for the payment, but more for its later day. */
static void the_complaints_sums_lack_a_payment_that_only_the_amendment_has(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-04-01", "0.00", "500.00", "");
    amend_claim(&d,
                "'principal':'100000.00','term_interest':'440.00','penalty_interest':'4615.00'");
    take_step(&d, enter_judgment, AS_FIRST_CLAIMED);
    assert_ok(answer(&d, "未扣除"));
    assert_debt(&d, "owed/total", "107480.00");
}

static void a_deducted_payment_may_be_booked_anew_under_a_later_day(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-06-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", ",'transaction_no':'T1'");
    take_step(&d, enter_judgment, LESS);
    assert_ok(answer(&d, "2025-03-25"));
    record_repayment(d.sued.loan, "2025-05-20", "5000.00", "0.00", "");
    assert_debt(&d, "owed/total", "97980.00");
    record_repayment(d.sued.loan, "2025-06-08", "5000.00", "0.00", ",'reverses':'T1'");
    record_repayment(d.sued.loan, "2025-06-08", "5000.00", "0.00", ",'transaction_no':'T2'");
    assert_true(is_asked(&d));
    assert_string_equal(d.debt.calculated.stop->detail,
                        "2025年3月25日的还款 5,000.00 元已冲正，可能改记在此后的日期。"
                        "判项的金额少于请求，而2025年6月8日及此前有还款 10,000.00 元。"
                        "请对照文书，确认判项是否已扣除。");
    assert_ok(answer(&d, LATER_ONLY));
    assert_debt(&d, "owed/total", "97980.00");

    /* The question does not depend on an earlier answer, and a full award leaves none. */
    point_at_part(&d);
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'更正','principal':'94000'}");
    assert_true(is_asked(&d));
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'更正','principal':'100000'}");
    assert_debt(&d, "owed/total", "97980.00");
}

static void a_rebooking_under_the_same_day_leaves_no_doubt(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-06-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", ",'transaction_no':'T1'");
    take_step(&d, enter_judgment, STATED(NO_INTEREST));
    record_repayment(d.sued.loan, "2025-06-01", "5000.00", "0.00", ",'reverses':'T1'");
    record_repayment(d.sued.loan, "2025-03-25", "4000.00", "1000.00", ",'transaction_no':'T2'");
    record_repayment(d.sued.loan, "2025-06-08", "5000.00", "0.00", "");
    assert_debt(&d, "owed/total", "97980.00");
}

static void money_paid_in_court_may_be_off_a_settlements_sums(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", MEDIATED);
    record_repayment(d.sued.loan, "2025-05-06", "10000.00", "0.00", "");
    take_step(&d, enter_court_settlement, PLANNED(",'principal':'90000'", "2025-06-30 97980"));
    assert_ok(answer(&d, "2025-05-06"));
    assert_debt(&d, "owed/total", "97980.00");
}

/* The sums are not below the claim, because the parties have agreed on more interest. */
static void an_instalment_explains_only_money_of_its_amount(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", MEDIATED);
    record_repayment(d.sued.loan, "2025-05-06", "0.00", "1500.00", "");
    take_step(&d, enter_court_settlement,
              PLANNED(THROUGH_ITS_DAY ",'penalty':'6000'", "2025-05-06 6000\\n2025-06-30 103980"));
    assert_ok(answer(&d, "2025-05-06"));
    assert_debt(&d, "owed/principal", "100000.00");
    assert_debt(&d, "owed/interest", "6980.00");
}

static void a_deducted_payment_may_equal_an_early_instalment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", MEDIATED);
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    take_step(&d, enter_court_settlement,
              PLANNED(",'principal':'95000'", "2025-04-25 5000\\n2025-06-30 97980"));
    assert_true(is_asked(&d));
}

static void the_complaints_interest_may_be_carried_past_an_amendment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-04-01", "0.00", "500.00", "");
    amend_claim(&d, "'principal':'100000.00','term_interest':'440.00','penalty_interest':'4615.00',"
                    "'compound_interest':'40.00','costs':'3000.00'");
    take_step(&d, enter_judgment, "{'fee':'0','penalty':'4000'" NO_INTEREST "}");
    assert_false(is_asked(&d));
    take_step(&d, enter_judgment,
              "{'replaces':true,'reason':'更正','interest':'940','penalty':'4615'}");
    assert_true(is_asked(&d));
    take_step(&d, enter_judgment,
              "{'replaces':true,'reason':'更正','counted_until':'2025-04-20','penalty':'4765'}");
    assert_ok(answer(&d, "未扣除"));
    assert_debt(&d, "owed/total", "108245.00");
}

static void a_reversed_payment_is_suspected_only_if_the_cut_can_hold_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-06-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", ",'transaction_no':'T1'");
    record_repayment(d.sued.loan, "2025-05-20", "5000.00", "0.00", "");
    record_repayment(d.sued.loan, "2025-06-08", "5000.00", "0.00", ",'reverses':'T1'");
    take_step(&d, enter_judgment, "{'penalty':'3500','fee':'0'" NO_INTEREST "}");
    assert_debt(&d, "owed/total", "102480.00");
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'更正','principal':'95000'}");
    assert_true(is_asked(&d));
}

/* "It changes nothing" could mean either answer. */
static void a_reviewer_cannot_wave_the_question_away(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    char                                       typed[256];
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    take_step(&d, enter_judgment, LESS);
    assert_true(is_asked(&d));
    (void)snprintf(typed, sizeof typed, "{'reason':'判决已扣除','stop':'%s'}",
                   debt_stop_key_of(d.debt.calculated.stop).text);
    d.officer.role = ROLE_REVIEWER;
    assert_refused(&d, balance_entry_agree_no_change, typed, "是否已扣除");
}

static void a_settlement_is_asked_about_unless_its_plan_has_begun(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", MEDIATED);
    take_step(&d, enter_court_settlement,
              "{'principal':'95000','runs':'不再计息','fee':'0','delay':'照计',"
              "'on_default':'只能执行到期的各期','instalments':'2025-06-30 102980'}");
    record_repayment(d.sued.loan, "2025-05-07", "1000.00", "0.00", "");
    assert_debt(&d, "owed/total", "101980.00");
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    assert_ok(answer(&d, "2025-03-25"));
    assert_debt(&d, "owed/total", "101980.00");
    point_at_part(&d);
    take_step(&d, enter_court_settlement,
              "{'replaces':true,'reason':'更正','delay':'照计','on_default':'只能执行到期的各期',"
              "'principal':'94000','instalments':'2025-03-31 5000\\n2025-06-30 96980'}");
    assert_debt(&d, "owed/total", "95980.00");
}

static void sums_beside_an_unknown_claim_may_allow_for_any_repayment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    const struct filed_claim                   unknown = {.lacks_complaint = true};
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    take_step(&d, enter_judgment, "{'runs':'不再计息','fee':'0'}");
    assert_false(is_asked(&d));
    assert_int_equal(
        deducted_payments_in_doubt(d.history, d.debt.suit, &unknown, &d.debt.pool).totals.n, 1);
}

static void sums_beside_an_unknown_claim_may_lack_a_payment_that_is_reported_later(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    const struct filed_claim                   unknown = {.lacks_complaint = true};
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    take_step(&d, enter_judgment, LATER_SUMS("'penalty':'4600'"));
    read_debt(&d);
    const struct suit_in_history *suit = d.debt.suit;
    assert_int_equal(deducted_payments_in_doubt(d.history, suit, &unknown, &d.debt.pool).each.n, 0);
    suit->received_payments.all->recorded_at.s += 3600;
    const struct doubtful_payments asked =
        deducted_payments_in_doubt(d.history, suit, &unknown, &d.debt.pool);
    assert_int_equal(asked.each.n, 1);
    assert_int_equal(asked.undisputed_until, date_to_days(day_of_text("2025-03-24")));
}

static void an_old_entry_joins_the_list_while_it_is_open(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    take_step(&d, enter_judgment, LESS);
    upgrade_from_release_without_stops(&d, NULL);
    assert_true(is_asked(&d));
    assert_true(has_task(&d, CHECK_UPGRADE_STOP) && !has_task(&d, CHECK_SUM_STOPPED));
    record_repayment(d.sued.loan, "2025-05-08", "97980.00", "0.00", "");
    upgrade_from_release_without_stops(&d, "2025-05-08");
    assert_false(is_asked(&d));
    assert_debt(&d, "owed/total", "0.00");
}

/* The claim's 90,000.00 bear 27.00 a day by 360 days, and 26.63 by 365. */
static void interest_is_compared_on_the_day_of_the_judged_sums(void **state)
{
    enum { DAY = 20000 };
    const struct dated_claim claim = {
        {9000000, 464400, .costs = 1000}, DAY, 108000000000, 108000000000};
    const struct {
        struct awarded_sums sums;
        int32_t             until;
        int64_t             lack;
    } cases[] = {{{9000000, 0, 464400, .costs = 1000}, DAY, 0},
                 {{8500000, 464400, .costs = 1000}, DAY, 500000},
                 {{9000000, 464300, .costs = 1000}, DAY, 0},
                 {{9000000, 464400, .costs = 0}, DAY, 1000},
                 {{9000000, 491400, .costs = 1000}, DAY + 10, 0},
                 {{9000000, 464400, .costs = 1000}, DAY + 10, 26630},
                 {{9000000, 437400, .costs = 1000}, DAY - 10, 0},
                 {{9000000, 0, .costs = 1000}, 0, 0},
                 {{9000000, 400000, .costs = 1000}, 0, 64400}};
    (void)state;
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        const struct operative_part p = {.sums = cases[i].sums, .counted_until = cases[i].until};
        assert_int_equal(award_shortfall(&p, claim), cases[i].lack);
    }
}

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
        INSTALLED_TEST(the_officer_says_which_repayments_are_deducted),
        INSTALLED_TEST(a_full_award_has_deducted_nothing),
        INSTALLED_TEST(an_upheld_judgment_cannot_have_deducted_a_later_repayment),
        INSTALLED_TEST(money_that_enforces_a_judgment_is_not_in_its_sums),
        INSTALLED_TEST(a_day_stands_for_one_payment_that_explains_the_cut),
        INSTALLED_TEST(another_cut_does_not_hide_an_earlier_repayment),
        INSTALLED_TEST(two_payments_of_one_day_are_answered_singly),
        INSTALLED_TEST(the_books_may_date_the_deducted_payment_later),
        INSTALLED_TEST(the_books_may_take_the_deducted_payment_in_parts),
        INSTALLED_TEST(sums_of_a_later_day_must_show_the_payments_before_it),
        INSTALLED_TEST(a_payment_before_the_filing_is_asked_about_if_no_claim_has_it),
        INSTALLED_TEST(a_stated_day_does_not_hide_a_payment_before_the_filing),
        INSTALLED_TEST(a_settlements_day_stands_unless_its_sums_lack_too_little),
        INSTALLED_TEST(what_a_settlement_yields_explains_no_payment_that_is_reported_later),
        INSTALLED_TEST(a_payment_on_a_settlements_day_meets_its_instalment),
        INSTALLED_TEST(a_settlement_counted_through_its_day_may_have_that_days_payment),
        INSTALLED_TEST(an_instalment_before_the_day_of_the_sums_is_part_of_them),
        INSTALLED_TEST(what_a_settlement_yields_hides_no_instalment_that_came_early),
        INSTALLED_TEST(an_instalment_of_its_own_day_explains_no_earlier_payment),
        INSTALLED_TEST(the_complaints_sums_lack_a_payment_that_only_the_amendment_has),
        INSTALLED_TEST(a_deducted_payment_may_be_booked_anew_under_a_later_day),
        INSTALLED_TEST(a_rebooking_under_the_same_day_leaves_no_doubt),
        INSTALLED_TEST(money_paid_in_court_may_be_off_a_settlements_sums),
        INSTALLED_TEST(an_instalment_explains_only_money_of_its_amount),
        INSTALLED_TEST(a_deducted_payment_may_equal_an_early_instalment),
        INSTALLED_TEST(the_complaints_interest_may_be_carried_past_an_amendment),
        INSTALLED_TEST(a_reversed_payment_is_suspected_only_if_the_cut_can_hold_it),
        INSTALLED_TEST(a_reviewer_cannot_wave_the_question_away),
        INSTALLED_TEST(a_settlement_is_asked_about_unless_its_plan_has_begun),
        INSTALLED_TEST(sums_beside_an_unknown_claim_may_allow_for_any_repayment),
        INSTALLED_TEST(sums_beside_an_unknown_claim_may_lack_a_payment_that_is_reported_later),
        INSTALLED_TEST(an_old_entry_joins_the_list_while_it_is_open),
        cmocka_unit_test(interest_is_compared_on_the_day_of_the_judged_sums),
        INSTALLED_TEST(compound_interest_is_lost_only_if_it_was_claimed),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
