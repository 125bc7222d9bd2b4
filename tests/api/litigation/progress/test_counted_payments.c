/* The payments that a claim or a confirmed balance has counted, and those that change after it. */
#include "api/litigation/progress/deduction_fixture.h"

#define AS_CLAIMED   "107980.00"
#define NUMBERED(no) ",'transaction_no':'" no "'"
#define REVERSES(no) ",'reverses':'" no "'"
#define FIRST_CLAIMED                                                                              \
    ",'principal':'100000','interest':'940','penalty':'4000','compound':'40',"                     \
    "'costs':'3000','counted_until':'2025-02-28'"

static void correct(const struct judged_desk *d, unsigned event, const char *field, const char *to)
{
    record_on(d->sued.loan, d->today, "evidence.correction",
              "'corrects':'E%u','field':'%s','value':'%s','reason':'录错'", event, field, to);
}

/* --- the complaint ---------------------------------------------------------------------------- */

static void a_reviewer_answers_for_a_repayment_that_the_claim_lacks(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-01-10", "700.00", "");
    let_draft_know_records(&d);
    award(&d, "", NULL);
    assert_debt(&d, "owed/total", AS_CLAIMED);
    assert_int_equal(d.debt.received.n, 0);
    pay(&d, "2025-02-28", "5000.00", NUMBERED("T1"));
    assert_asked(&d, "02-28");
    assert_int_equal(try_answer(&d, "", "d"), GZ_DENIED);
    answer_as_reviewer(&d, "n");
    assert_debt(&d, "owed/total", "102980.00");

    /* The answer covers no other repayment, even of the same amount. */
    pay(&d, "2025-05-08", "5000.00", REVERSES("T1"));
    pay(&d, "2025-02-11", "5000.00", "");
    answer_as_reviewer(&d, "d");
    assert_debt(&d, "owed/total", AS_CLAIMED);
}

static void no_cut_shows_that_the_judgment_has_deducted_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-02-08", "5000.00", "");
    pay(&d, "2025-03-25", "5000.00", "");
    award(&d, ",'principal':'95000'", "d");
    assert_asked(&d, "02-08");
    answer_as_reviewer(&d, "n");
    assert_debt(&d, "owed/total", "97980.00");
}

static void a_rebooking_is_no_new_money_but_a_corrected_amount_may_be(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-01-10", "700.00", "");
    const unsigned corrected = life_events_sent;
    pay(&d, "2025-02-10", "900.00", NUMBERED("T1"));
    let_draft_know_records(&d);
    award(&d, "", NULL);
    pay(&d, "2025-05-08", "900.00", REVERSES("T1"));
    record_repayment(d.sued.loan, "2025-02-10", "800.00", "100.00", NUMBERED("T2"));
    assert_debt(&d, "owed/total", AS_CLAIMED);
    pay(&d, "2025-02-10", "600.00", NUMBERED("T3"));
    assert_asked(&d, "02-10");
    pay(&d, "2025-05-08", "600.00", REVERSES("T3"));
    assert_debt(&d, "owed/total", AS_CLAIMED);
    correct(&d, corrected, "principal", "7000.00");
    assert_asked(&d, "01-10");
    confirm_balance(&d, "2025-05-10", ",'principal':'99600'");
    assert_debt(&d, "owed/total", "99600.00");
}

static void a_counted_repayment_is_not_deducted_again_under_a_later_day(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-01-10", "700.00", "");
    const unsigned moved = life_events_sent;
    pay(&d, "2025-02-10", "900.00", NUMBERED("T1"));
    let_draft_know_records(&d);
    award(&d, "", NULL);
    correct(&d, moved, "occurred_at", "2025-04-20 10:00:00");
    assert_asked(&d, "04-20");
    answer(&d, "1");
    assert_debt(&d, "owed/total", AS_CLAIMED);
    correct(&d, moved, "occurred_at", "2025-01-10 10:00:00");
    assert_debt(&d, "owed/total", AS_CLAIMED);

    /* The bank cannot enforce more than was awarded, even if the money has bounced. */
    pay(&d, "2025-05-11", "900.00", REVERSES("T1"));
    pay(&d, "2025-05-12", "1500.00", "");
    assert_int_equal(try_answer(&d, "", "1"), GZ_MALFORMED);
    answer(&d, "n");
    assert_debt(&d, "owed/total", "");
    close_first_open_line(&d);
    assert_debt(&d, "owed/total", "106480.00");
}

static void a_reversal_that_the_claim_knew_opens_nothing(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-01-10", "700.00", NUMBERED("T1"));
    pay(&d, "2025-01-11", "700.00", REVERSES("T1"));
    let_draft_know_records(&d);
    award(&d, ",'costs':'0'", "");
    assert_debt(&d, "owed/total", "104980.00");
}

static void a_borrower_who_has_paid_the_judgment_may_have_paid_too_much(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    award(&d, "", NULL);
    pay(&d, "2025-05-08", AS_CLAIMED, "");
    assert_debt(&d, "owed/total", "0.00");
    pay(&d, "2025-02-08", "5000.00", "");
    answer_as_reviewer(&d, "n");
    read_debt(&d);
    assert_int_equal(d.debt.owed.overpaid, 500000);
}

/* The complaint has counted 20,000.00 of 10 February, but the paper's sums are of 31 January. */
static void sums_from_before_a_counted_payment_do_not_lose_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-02-10", "20000.00", "");
    let_draft_know_records(&d);
    award(&d, ",'principal':'120000','penalty':'3580','counted_until':'2025-01-31'", "n");
    assert_debt(&d, "owed/total", "107560.00");
    award(&d, ",'principal':'100000'", "");
    assert_debt(&d, "owed/total", "107560.00");

    /* The paper may also order that it is deducted again. */
    assert_int_equal(try_answer(&d, strdupa(d.debt.received.all->record), "n"), GZ_DENIED);
    d.officer = reviewing_account;
    assert_ok(try_answer(&d, strdupa(d.debt.received.all->record), "n"));
    assert_debt(&d, "owed/total", "87560.00");
}

static void the_books_have_the_repayments_up_to_their_day(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    DEFER(json_unref) json_t                  *suit = json_of_quoted(SUIT);
    json_object_set_new(
        json_object_get(suit, "claim"), "notes",
        json_of_quoted("[{'from_books':true,'principal':'100000.00','annual_rate':'3.6',"
                       "'interest_from':'2025-02-01','maturity':'2024-06-03'}]"));
    replace_draft(&d, suit);
    award(&d, "", NULL);
    pay(&d, "2025-01-31", "900.00", NUMBERED("T1"));
    assert_debt(&d, "owed/total", AS_CLAIMED);
    pay(&d, "2025-02-01", "800.00", "");
    assert_asked(&d, "02-01");
    answer_as_reviewer(&d, "n");
    pay(&d, "2025-05-10", "900.00", REVERSES("T1"));
    assert_true(is_asked(&d));
}

static void an_older_reviewer_has_agreed_to_the_books_of_his_day(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    award(&d, "", NULL);
    pay(&d, "2025-02-28", "5000.00", "");
    take_step(&d, answer_as_older_release,
              "{'event':'no_change','stops':'unclaimed_money:20147/ab'}");
    assert_debt(&d, "owed/total", AS_CLAIMED);
    pay(&d, "2025-02-11", "5000.00", "");
    assert_asked(&d, "02-11");
}

static void an_older_reviewer_has_said_that_a_later_payment_is_new_money(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    award(&d, ",'principal':'97000','deduction':'singly','unlisted':'2025-03-25 3000'", "");
    pay(&d, "2025-06-02", "3000.00", "");
    take_step(&d, answer_as_older_release,
              "{'event':'no_change','stops':'unclaimed_money:20147/ab'}");
    assert_debt(&d, "owed/total", "101980.00");
    pay(&d, "2025-07-01", "3000.00", "");
    assert_asked(&d, "07-01");
}

/* --- amendments ------------------------------------------------------------------------------- */

static void an_amendment_has_the_repayments_that_it_knew(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-02-08", "4000.00", "");
    pay(&d, "2025-04-01", "6000.00", "");
    amend_claim(&d, "'principal':'90000.00'");
    award(&d, "", NULL);
    assert_debt(&d, "owed/total", "90000.00");
    pay(&d, "2025-04-05", "5000.00", "");
    assert_asked(&d, "04-05");
    answer_as_reviewer(&d, "n");
    assert_debt(&d, "owed/total", "85000.00");

    /* Other sums may or may not rest on it. */
    award(&d, ",'principal':'89000'", "dn");
    answer_as_reviewer(&d, "d");
    assert_debt(&d, "owed/total", "84000.00");
}

static void a_judgment_may_pass_over_the_amendment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-02-08", "1500.00", "");
    pay(&d, "2025-04-01", "500.00", "");
    amend_claim(&d, "'principal':'98000.00','term_interest':'940.00','penalty_interest':'4500.00'");
    award(&d, FIRST_CLAIMED, NULL);
    assert_asked(&d, "02-08");
    answer_as_reviewer(&d, "n");
    assert_debt(&d, "owed/total", "105980.00");
}

/* --- confirmed balances ----------------------------------------------------------------------- */

static void a_confirmed_balance_has_only_the_records_before_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    pay(&d, "2025-01-25", "5000.00", "");
    award(&d, ",'principal':'95000'", "");
    pay(&d, "2025-05-12", "1000.00", NUMBERED("T1"));
    confirm_balance(&d, "2025-05-20", ",'principal':'99600'");
    assert_debt(&d, "owed/total", "99600.00");
    go_to(&d, "2025-05-25");
    pay(&d, "2025-05-15", "5000.00", "");
    assert_int_equal(try_answer(&d, "", "n"), GZ_DENIED);
    answer_as_reviewer(&d, "n");
    assert_debt(&d, "owed/total", "94600.00");
    pay(&d, "2025-05-26", "1000.00", REVERSES("T1"));
    pay(&d, "2025-05-26", "1000.00", NUMBERED("T2"));
    answer_as_reviewer(&d, "n1");
    assert_debt(&d, "owed/total", "94600.00");
}

static void a_transfer_that_a_balance_had_may_be_revoked(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    char                                       typed[128];
    award(&d, "", NULL);
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-05-09','amount':'2000','way':'法院执行款'}");
    (void)snprintf(typed, sizeof typed, "{'record':'%s','reason':'有误'}", d.record);
    confirm_balance(&d, "2025-05-20", ",'principal':'99600'");
    take_step(&d, revoke_judgment_entry, typed);
    assert_true(is_asked(&d));
    confirm_balance(&d, "2025-05-21", ",'principal':'101600'");
    assert_debt(&d, "owed/total", "101600.00");
}

static void an_older_reviewer_has_agreed_to_the_money_before_a_balance(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_early_desk(state, DOCKET(JUDGED));
    char                                       typed[128];
    award(&d, "", NULL);
    confirm_balance(&d, "2025-05-20", ",'principal':'99600'");
    pay(&d, "2025-05-15", "5000.00", "");
    assert_true(is_asked(&d));
    (void)snprintf(typed, sizeof typed, "{'event':'no_change','stops':'earlier_money:%s/500000'}",
                   d.debt.suit->judged.balance->entry->record);
    take_step(&d, answer_as_older_release, typed);
    assert_debt(&d, "owed/total", "99600.00");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_reviewer_answers_for_a_repayment_that_the_claim_lacks),
        INSTALLED_TEST(no_cut_shows_that_the_judgment_has_deducted_it),
        INSTALLED_TEST(a_rebooking_is_no_new_money_but_a_corrected_amount_may_be),
        INSTALLED_TEST(a_counted_repayment_is_not_deducted_again_under_a_later_day),
        INSTALLED_TEST(a_reversal_that_the_claim_knew_opens_nothing),
        INSTALLED_TEST(a_borrower_who_has_paid_the_judgment_may_have_paid_too_much),
        INSTALLED_TEST(sums_from_before_a_counted_payment_do_not_lose_it),
        INSTALLED_TEST(the_books_have_the_repayments_up_to_their_day),
        INSTALLED_TEST(an_older_reviewer_has_agreed_to_the_books_of_his_day),
        INSTALLED_TEST(an_older_reviewer_has_said_that_a_later_payment_is_new_money),
        INSTALLED_TEST(an_amendment_has_the_repayments_that_it_knew),
        INSTALLED_TEST(a_judgment_may_pass_over_the_amendment),
        INSTALLED_TEST(a_confirmed_balance_has_only_the_records_before_it),
        INSTALLED_TEST(a_transfer_that_a_balance_had_may_be_revoked),
        INSTALLED_TEST(an_older_reviewer_has_agreed_to_the_money_before_a_balance),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
