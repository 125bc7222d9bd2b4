/* The repayments up to the claim's day change after the draft. */
#include "app/litigation/history/unclaimed_payments.h"

#include "api/litigation/progress/judged_debt_fixture.h"
#include "app/litigation/judged/balance_entry.h"

#define AWARD(more)  "{'runs':'不再计息','fee':'0'" more "}"
#define AGAIN(more)  AWARD(",'replaces':true,'reason':'更正'" more)
#define AS_CLAIMED   "107980.00"
#define NUMBERED(no) ",'transaction_no':'" no "'"
#define STOPPED      ""

static const struct account reviewer = {.name = "feng", .branch = "一支行", .role = ROLE_REVIEWER};

static void assert_stopped(struct judged_desk *d, const char *words)
{
    assert_debt(d, "owed/total", STOPPED);
    assert_int_equal(d->debt.calculated.stop->cause, STOP_UNCLAIMED_MONEY);
    if (strstr(d->debt.calculated.stop->detail, words) == NULL)
        fail_msg("%s", d->debt.calculated.stop->detail);
}

static void take_step_as_reviewer(struct judged_desk *d, judged_step step, const char *typed)
{
    const struct account officer = d->officer;
    d->officer = reviewer;
    take_step(d, step, typed);
    d->officer = officer;
}

static void agree_no_change(struct judged_desk *d)
{
    char typed[256];
    (void)snprintf(typed, sizeof typed, "{'reason':'已核实','stop':'%s'}",
                   debt_stop_key_of(d->debt.calculated.stop).text);
    take_step_as_reviewer(d, balance_entry_agree_no_change, typed);
}

static void confirm_balance(struct judged_desk *d)
{
    d->scan = BYTES_LIT("%PDF-1.7 a");
    take_step(d, balance_entry_enter,
              "{'on':'2025-05-09','reason':'扣除还款','delay':'照计','principal':'99600',"
              "'interest':'0','penalty':'0','costs':'0','runs':'不再计息'}");
    take_step_as_reviewer(d, balance_entry_approve, "{'record':true}");
}

static void correct(const struct judged_desk *d, unsigned event, const char *field, const char *to)
{
    record_on(d->sued.loan, "2025-05-09", "evidence.correction",
              "'corrects':'E%u','field':'%s','value':'%s','reason':'录错'", event, field, to);
}

static void a_late_repayment_stops_the_sum_until_staff_answer(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-01-10", "700.00", "0.00", "");
    let_draft_know_records(&d);
    take_step(&d, enter_judgment, AWARD(""));
    assert_debt(&d, "owed/total", AS_CLAIMED);
    record_repayment(d.sued.loan, "2025-02-28", "5000.00", "0.00", NUMBERED("T1"));
    assert_stopped(&d, "2025年2月28日及此前的还款，起草后增加了 5,000.00 元");
    agree_no_change(&d);
    assert_debt(&d, "owed/total", AS_CLAIMED);

    /* The answer covers no other repayment, even of the same amount. */
    record_repayment(d.sued.loan, "2025-05-08", "5000.00", "0.00", ",'reverses':'T1'");
    record_repayment(d.sued.loan, "2025-02-11", "5000.00", "0.00", "");
    assert_stopped(&d, "增加了 5,000.00 元");
    confirm_balance(&d);
    assert_debt(&d, "owed/total", "99600.00");
}

static void a_judgment_may_have_deducted_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-02-08", "5000.00", "0.00", "");
    take_step(&d, enter_judgment, AWARD(",'principal':'95000','penalty':'3985'"));
    assert_debt(&d, "owed/total", "102965.00");
    take_step(&d, enter_judgment, AGAIN(",'principal':'95000','costs':'0'"));
    assert_debt(&d, "owed/total", "99965.00");
    take_step(&d, enter_judgment, AGAIN(",'principal':'98000','penalty':'1000','costs':'3000'"));
    assert_debt(&d, "owed/total", "102980.00");

    /* The repayment has also saved some interest. */
    take_step(&d, enter_judgment, AGAIN(",'principal':'98000','penalty':'980','costs':'3000'"));
    assert_debt(&d, "owed/total", "102960.00");

    /* The court has refused something else. */
    take_step(&d, enter_judgment, AGAIN(",'principal':'100000','penalty':'0','costs':'0'"));
    assert_stopped(&d, "5,000.00 元");
    take_step(&d, enter_judgment, AGAIN(",'penalty':'4000'"));
    assert_stopped(&d, "5,000.00 元");
}

static void one_cut_explains_only_one_repayment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-03-25", "5000.00", "0.00", "");
    take_step(&d, enter_judgment, AWARD(",'principal':'95000','deducted_until':'2025-03-25'"));
    assert_debt(&d, "owed/total", "102980.00");
    record_repayment(d.sued.loan, "2025-02-25", "5000.00", "0.00", "");
    assert_stopped(&d, "增加了 5,000.00 元");
}

static void a_confirmed_balance_has_only_the_records_before_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-01-25", "5000.00", "0.00", "");
    take_step(&d, enter_judgment, AWARD(",'principal':'95000'"));
    confirm_balance(&d);
    assert_debt(&d, "owed/total", "99600.00");
    record_repayment(d.sued.loan, "2025-02-25", "5000.00", "0.00", "");
    assert_stopped(&d, "增加了 10,000.00 元");
}

#define AGREED ",'delay':'照计','days':'10','costs':'0'"

static void a_settlement_may_yield_more_than_a_known_repayment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk_decided_today(state, "mediation");
    record_repayment(d.sued.loan, "2025-02-08", "5000.00", "0.00", "");
    take_step(&d, enter_court_settlement, AWARD(AGREED));
    assert_stopped(&d, "5,000.00 元");
    take_step(&d, enter_court_settlement, AGAIN(AGREED ",'penalty':'0'"));
    assert_debt(&d, "owed/total", "100980.00");
}

static void what_a_settlement_yields_hides_no_later_news(void **state)
{
    DEFER(judged_desk_fini)
    struct judged_desk d =
        open_desk(state, "2025-05-10",
                  DOCKET(ACCEPTED "," ENTRY("decision", "05-06", ",'result':'mediation'")));
    take_step(&d, enter_court_settlement, AWARD(AGREED ",'penalty':'0'"));
    record_repayment(d.sued.loan, "2025-02-08", "5000.00", "0.00", "");
    assert_stopped(&d, "5,000.00 元");
}

static void a_rebooking_is_no_new_money_but_a_corrected_amount_may_be(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-01-10", "700.00", "0.00", "");
    const unsigned corrected = life_events_sent;
    record_repayment(d.sued.loan, "2025-02-10", "900.00", "0.00", NUMBERED("T1"));
    let_draft_know_records(&d);
    take_step(&d, enter_judgment, AWARD(""));
    record_repayment(d.sued.loan, "2025-05-08", "900.00", "0.00", ",'reverses':'T1'");
    record_repayment(d.sued.loan, "2025-02-10", "800.00", "100.00", NUMBERED("T2"));
    assert_debt(&d, "owed/total", AS_CLAIMED);
    record_repayment(d.sued.loan, "2025-02-10", "600.00", "0.00", NUMBERED("T3"));
    assert_stopped(&d, "增加了 600.00 元");
    record_repayment(d.sued.loan, "2025-05-08", "600.00", "0.00", ",'reverses':'T3'");
    correct(&d, corrected, "principal", "7000.00");
    assert_stopped(&d, "增加了 6,300.00 元");
}

static void a_counted_repayment_is_not_deducted_again_under_a_later_day(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-01-10", "700.00", "0.00", "");
    const unsigned moved = life_events_sent;
    record_repayment(d.sued.loan, "2025-02-10", "900.00", "0.00", NUMBERED("T1"));
    let_draft_know_records(&d);
    take_step(&d, enter_judgment, AWARD(""));
    correct(&d, moved, "occurred_at", "2025-01-11 10:00:00");
    assert_debt(&d, "owed/total", AS_CLAIMED);
    correct(&d, moved, "occurred_at", "2025-04-20 10:00:00");
    assert_stopped(&d, "少 700.00 元");
    correct(&d, moved, "occurred_at", "2025-01-10 10:00:00");

    /* The bank cannot enforce more than was awarded, so a mere reversal changes nothing. */
    record_repayment(d.sued.loan, "2025-05-07", "900.00", "0.00", ",'reverses':'T1'");
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-05-07','amount':'2000','way':'法院执行款'}");
    assert_debt(&d, "owed/total", "105980.00");
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'有误'}");
    record_repayment(d.sued.loan, "2025-05-08", "900.00", "0.00", NUMBERED("T2"));
    assert_stopped(&d, "少 900.00 元");
    agree_no_change(&d);
    record_repayment(d.sued.loan, "2025-05-09", "100.00", "0.00", "");
    assert_debt(&d, "owed/total", "106980.00");
    record_repayment(d.sued.loan, "2025-05-10", "500.00", "0.00", "");
    record_repayment(d.sued.loan, "2025-05-10", "0.00", "400.00", "");
    assert_stopped(&d, "记在2025年5月10日");
}

static void money_that_left_the_books_may_be_part_of_a_larger_booking(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-02-10", "900.00", "0.00", NUMBERED("T1"));
    let_draft_know_records(&d);
    take_step(&d, enter_judgment, AWARD(""));
    record_repayment(d.sued.loan, "2025-05-07", "900.00", "0.00", ",'reverses':'T1'");
    record_repayment(d.sued.loan, "2025-05-08", "1500.00", "0.00", "");
    assert_stopped(&d, "少 900.00 元");
}

static void a_borrower_who_has_paid_the_judgment_may_have_paid_too_much(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    take_step(&d, enter_judgment, AWARD(""));
    record_repayment(d.sued.loan, "2025-05-08", AS_CLAIMED, "0.00", "");
    assert_debt(&d, "owed/total", "0.00");
    record_repayment(d.sued.loan, "2025-02-08", "5000.00", "0.00", "");
    assert_stopped(&d, "增加了 5,000.00 元");
}

static void the_books_have_the_repayments_up_to_their_day(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    DEFER(json_unref) json_t                  *suit = json_of_quoted(SUIT);
    json_object_set_new(json_object_get(suit, "claim"), "notes",
                        json_of_quoted("[{'from_books':true,'maturity':'2024-06-03'}]"));
    record_on(d.sued.loan, "2025-01-31", "loan.balance", "'note_no':'JJ-1','balance':'100000.00'");
    replace_draft(&d, suit);
    take_step(&d, enter_judgment, AWARD(""));
    record_repayment(d.sued.loan, "2025-01-31", "0.00", "900.00", "");
    assert_debt(&d, "owed/total", AS_CLAIMED);
    record_repayment(d.sued.loan, "2025-02-01", "800.00", "0.00", "");
    record_on(d.sued.loan, "2025-02-28", "loan.balance", "'note_no':'JJ-1','balance':'99200.00'");
    assert_stopped(&d, "800.00 元");
}

static void an_amendment_has_the_repayments_that_it_knew(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-02-08", "10000.00", "0.00", "");
    amend_claim(&d, "'principal':'90000.00'");
    take_step(&d, enter_judgment, AWARD(",'principal':'89000'"));
    assert_debt(&d, "owed/total", "89000.00");
    record_repayment(d.sued.loan, "2025-04-05", "5000.00", "0.00", "");
    assert_stopped(&d, "2025年4月10日及此前的还款，起草后增加了 5,000.00 元");

    /* A judgment with the amendment's own figures cannot have it, so it is deducted. */
    take_step(&d, enter_judgment, AGAIN(",'principal':'90000'"));
    assert_debt(&d, "owed/total", "85000.00");
}

static void a_judgment_may_pass_over_the_amendment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    record_repayment(d.sued.loan, "2025-02-08", "1500.00", "0.00", "");
    amend_claim(&d, "'principal':'98500.00','term_interest':'940.00','penalty_interest':'4500.00'");
    take_step(&d, enter_judgment, AS_FIRST_CLAIMED);
    assert_stopped(&d, "2025年2月28日及此前的还款，起草后增加了 1,500.00 元");
    take_step(&d, enter_judgment, AGAIN(",'counted_until':'2025-04-10'"));
    assert_stopped(&d, "2025年2月28日及此前的还款，起草后增加了 1,500.00 元");
}

static void an_unread_amendment_may_have_counted_what_came_before_the_decision(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk_decided_today(state, "judgment");
    record_repayment(d.sued.loan, "2025-02-08", "10000.00", "0.00", "");
    take_step(&d, enter_judgment, AWARD(",'principal':'89000','days':'10'"));
    assert_stopped(&d, "10,000.00 元");
    add_filing(&d.sued, "A1", "{}", STATUS("received", "04-03", ""));
    assert_debt(&d, "owed/total", "96980.00");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_late_repayment_stops_the_sum_until_staff_answer),
        INSTALLED_TEST(a_judgment_may_have_deducted_it),
        INSTALLED_TEST(one_cut_explains_only_one_repayment),
        INSTALLED_TEST(a_confirmed_balance_has_only_the_records_before_it),
        INSTALLED_TEST(a_settlement_may_yield_more_than_a_known_repayment),
        INSTALLED_TEST(what_a_settlement_yields_hides_no_later_news),
        INSTALLED_TEST(a_rebooking_is_no_new_money_but_a_corrected_amount_may_be),
        INSTALLED_TEST(a_counted_repayment_is_not_deducted_again_under_a_later_day),
        INSTALLED_TEST(money_that_left_the_books_may_be_part_of_a_larger_booking),
        INSTALLED_TEST(a_borrower_who_has_paid_the_judgment_may_have_paid_too_much),
        INSTALLED_TEST(the_books_have_the_repayments_up_to_their_day),
        INSTALLED_TEST(an_amendment_has_the_repayments_that_it_knew),
        INSTALLED_TEST(a_judgment_may_pass_over_the_amendment),
        INSTALLED_TEST(an_unread_amendment_may_have_counted_what_came_before_the_decision),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
