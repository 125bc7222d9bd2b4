/* Plans and 调解书 when records come late or are reversed. */
#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/settle/agreed_repayment_plan.h"

#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/history_fixture.h"
#include "app/litigation/judged_fixture.h"
#include "app/litigation/plan_fixture.h"
#include "never_says.h"

#define MEDIATED(on)                                                                               \
    ACCEPTED "," ENTRY("decision", on, ",'result':'mediation'") "," ENTRY("effective", on, "")

/* Checks the settlement on the real day, which is later than all instalments, and stores it. */
static struct repayment_settlement judged_anew(const struct judged_desk *d)
{
    const struct litigation_context l = litigation_of(d);
    struct repayment_settlement     s = {0};
    assert_ok(settlement_refresh(&l, d->sued.suit.matter_id));
    assert_ok(repayment_settlement_read(l.bank, l.db, d->sued.suit.matter_id, &s));
    return s;
}

static void store_plan(const struct judged_desk *d, enum settlement_state state, int sum_fen)
{
    const struct litigation_context l = litigation_of(d);
    store_old_plan(&l, d->sued.suit.matter_id, state, "2025-04-01", "2025-04-21", sum_fen);
}

static void store_changed(const struct judged_desk *d, const struct repayment_settlement *s)
{
    const struct litigation_context l = litigation_of(d);
    assert_ok(db_begin(l.db));
    assert_ok(repayment_settlement_write(l.bank, l.db, s, 0, 0));
    assert_ok(db_commit(l.db));
}

static void pay(const struct judged_desk *d, const char *day, const char *amount)
{
    record_repayment(d->sued.loan, day, amount, "0.00", ",'transaction_no':'T1'");
}

static void reverse(const struct judged_desk *d, const char *day, const char *amount)
{
    record_repayment(d->sued.loan, day, amount, "0.00", ",'transaction_no':'T2','reverses':'T1'");
}

static void a_plan_that_was_stored_as_broken_is_judged_anew(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-06", DOCKET(ACCEPTED));
    store_plan(&d, SETTLEMENT_BROKEN, 9000000);
    pay(&d, "2025-04-21", "90000.00");
    DEFER(repayment_settlement_fini) struct repayment_settlement s = judged_anew(&d);
    assert_int_equal(s.state_machine.state, SETTLEMENT_KEPT);
    assert_true(!s.has_unacknowledged_outcome && s.remainder_to_waive > 1000000);
}

static void a_reversal_breaks_a_kept_plan_and_recalls_its_waiver(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-06", DOCKET(ACCEPTED));
    store_plan(&d, SETTLEMENT_KEPT, 9000000);
    pay(&d, "2025-04-21", "90000.00");
    record_repayment(d.sued.loan, "2025-04-22", "10000.00", "0.00", ",'channel':'减免'");
    reverse(&d, "2025-04-23", "90000.00");
    DEFER(repayment_settlement_fini) struct repayment_settlement s = judged_anew(&d);
    assert_int_equal(s.state_machine.state, SETTLEMENT_BROKEN);
    assert_true(s.has_unacknowledged_outcome && s.remainder_to_waive == 0 &&
                s.misjudged.was_acted_on);
}

static void a_reversed_payment_that_the_offer_allowed_for_is_not_waived(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-04-15", DOCKET(ACCEPTED));
    pay(&d, "2025-04-01", "50000.00");
    store_plan(&d, SETTLEMENT_AGREED, 5500000);
    DEFER(repayment_settlement_fini) struct repayment_settlement s = judged_anew(&d);
    s.agreed_basis =
        (struct notes_and_payments_behind_offer){.paid_fen = 5000000, .is_total_paid_known = true};
    store_changed(&d, &s);
    record_repayment(d.sued.loan, "2025-04-10", "50000.00", "5000.00", "");
    read_debt(&d);
    assert_int_equal(d.history->plan.standing.state, INSTALMENT_PLAN_FULFILLED);
    reverse(&d, "2025-04-11", "50000.00");
    read_debt(&d);
    NEVER_SAYS("已履行", assert_int_equal(d.history->plan.standing.state, INSTALMENT_PLAN_RUNNING));
    assert_int_equal(d.history->plan.standing.next_instalment.amount, 5000000);
    DEFER(repayment_settlement_fini) struct repayment_settlement cached = judged_anew(&d);
    assert_int_equal(cached.progress.next_instalment.amount, 5000000);
}

static void a_plan_that_turns_out_kept_outlasts_its_successor(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-06", DOCKET(ACCEPTED));
    store_plan(&d, SETTLEMENT_AGREED, 9000000);
    DEFER(repayment_settlement_fini) struct repayment_settlement s = judged_anew(&d);
    const struct settlement_instalment all = {{2025, 6, 3}, money_of_fen(10500000)};
    swap_agreed_plan_with_previous_plan(&s);
    s.agreed_on = (struct date){2025, 4, 23};
    s.agreed =
        (struct settlement_offer){2, &all, 1, all.amount, all.amount, .made_on = s.agreed_on};
    s.state_machine.newest_offer = s.agreed;
    store_changed(&d, &s);
    read_debt(&d);
    assert_int_equal(d.history->plan.offer_number, 2);
    pay(&d, "2025-04-21", "90000.00");
    DEFER(repayment_settlement_fini) struct repayment_settlement kept = judged_anew(&d);
    assert_true(kept.state_machine.state == SETTLEMENT_KEPT && kept.agreed.number == 1);
    reverse(&d, "2025-04-24", "90000.00");
    DEFER(repayment_settlement_fini) struct repayment_settlement undone = judged_anew(&d);
    assert_true(undone.state_machine.state == SETTLEMENT_BROKEN && undone.agreed.number == 2);
}

static void a_mediation_replaces_the_plan_although_another_note_is_overdue(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d =
        open_desk(state, "2025-06-10", DOCKET(MEDIATED("04-10")));
    store_plan(&d, SETTLEMENT_AGREED, 9000000);
    take_step(&d, enter_court_settlement,
              "{'delay':'照计','liable.2':'连带责任','on_default':'只能执行到期的各期'}");
    record_drawdown(d.sued.loan, "2024-03-01", "JJ-2", "2025-06-03");
    read_debt(&d);
    assert_true(d.history->plan.is_mediated);
}

static void an_instalment_of_a_mediation_waits_for_the_nights_files(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d =
        open_desk(state, "2025-07-01", DOCKET(MEDIATED("05-06")));
    struct loan_debt                 debt;
    struct case_status_known_to_bank facts;
    take_step(&d, enter_court_settlement, PLAN("2025-06-30 50000\\n2025-12-31 57980"));
    read_debt(&d);
    assert_true(d.debt.calculated.sums.overdue > 5000000);
    d.history->open_day--;
    assert_ok(loan_debt_on_day(d.history, (struct debt_suit_and_party_filter){.suit = "S"},
                               d.history->day, &debt));
    assert_int_equal(debt.sums.overdue, 0);
    assert_string_equal(iso_date_text_of(debt.pay_by).text, "2025-06-30");
    assert_string_equal(iso_date_text_of(loan_debt_first_enforceable_day(&debt)).text,
                        "2025-07-02");
    assert_ok(suit_stage_facts_from_history(d.history, "S", d.history->day, &facts));
    assert_int_equal(suit_stage_from_facts(facts, SUIT_APPROVED,
                                           (struct filing_steps_not_yet_in_docket){0},
                                           d.history->day)
                         .stage,
                     STAGE_SETTLEMENT);
}

static void an_offer_covers_a_judged_note_that_has_no_arrears_in_the_books(void **)
{
    DEFER(pool_fini) struct memory_pool           pool = {0};
    DEFER(loan_history_free) struct loan_history *h = history_of_quoted(
        "{'day':'2025-07-01','notes':[{'key':'A'},{'key':'B'},{'key':'C'}],'suits':{'S':{}},"
        "'events':[{'event':'filed','on':'2025-03-03','suit':'S','parties':['P'],'notes':['A']},"
        "{'event':'decided','on':'2025-05-06','suit':'S'}]}");
    h->notes.all[1].overdue.principal = 100;
    const struct identifier_list notes =
        notes_and_payments_for_new_offer(&(struct loan_facts){0}, &(struct loan_calc_result){0}, h,
                                         &pool)
            .notes;
    assert_true(notes.n == 2 && identifier_list_contains(notes, BYTES_LIT("A")) &&
                identifier_list_contains(notes, BYTES_LIT("B")));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_plan_that_was_stored_as_broken_is_judged_anew),
        INSTALLED_TEST(a_reversal_breaks_a_kept_plan_and_recalls_its_waiver),
        INSTALLED_TEST(a_reversed_payment_that_the_offer_allowed_for_is_not_waived),
        INSTALLED_TEST(a_plan_that_turns_out_kept_outlasts_its_successor),
        INSTALLED_TEST(a_mediation_replaces_the_plan_although_another_note_is_overdue),
        cmocka_unit_test(an_offer_covers_a_judged_note_that_has_no_arrears_in_the_books),
        INSTALLED_TEST(an_instalment_of_a_mediation_waits_for_the_nights_files)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
