/* Doubtful payments, property taken in payment, stays, expected money and 执行和解. */
#include "app/litigation/history/build/shared_case_money.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/debt/whole_payments.h"

#include "app/litigation/event_fixture.h"
#include "app/litigation/history/state/case_property.h"
#include "app/litigation/history_fixture.h"
#include "app/litigation/judged/agreement_entry.h"
#include "app/litigation/judged/balance_entry.h"
#include "app/litigation/judged_fixture.h"
#include "app/litigation/lists/suit_report_figures.h"
#include "app/litigation/plan_fixture.h"
#include "app/litigation/upgrade_fixture.h"

#define DESK                   DEFER(judged_desk_fini) struct judged_desk d = open_enforced(state)
#define MONEY(on, amount, way) "{'on':'2025-" on "','amount':'" amount "','way':'" way "'}"
#define PAY(on, amount)                                                                            \
    take_step(&d, enter_received_enforcement_money, MONEY(on, amount, "法院执行款"))
#define PAY_FROM(on, amount, way, source)                                                          \
    take_step(&d, enter_received_enforcement_money,                                                \
              "{'on':'2025-" on "','amount':'" amount "','way':'" way "','source':'" source "'}")
#define REPAY(on, amount) record_repayment(d.sued.loan, "2025-" on, amount, "0.00", "")
#define TAKE_BACK         take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'有误'}")
#define STEP(event, on, kind, more)                                                                \
    enter_step(&d, "{'event':'" event "','on':'2025-" on "','measure':'" kind "'" more "}")
#define TERMS(lines, after) "{'instalments':'" lines "','after_instalments':'" after "'}"
#define TWO_PARTS           "2025-07-05 40000\\n2025-07-15 50000"

static struct judged_desk open_enforced(void **state)
{
    struct judged_desk d =
        open_desk(state, "2025-07-11", DOCKET(IN_FORCE "," ENTRY("enforcement", "06-16", "")));
    take_step(&d, enter_judgment, "{" AS_STATED "}");
    return d;
}

/* Also checks that the cache of lists has the debt and the cash of the case page. */
static enum debt_stop_cause stop_of(struct judged_desk *d)
{
    DEFER(loan_history_free) struct loan_history *cached = NULL;
    struct loan_debt                              debt;
    read_debt(d);
    DEFER(json_unref) json_t *kept = loan_history_encode(d->history);
    assert_ok(loan_history_decode(kept, &cached));
    DEFER(json_unref) json_t *again = loan_history_encode(cached);
    assert_true(json_equal(kept, again));
    assert_true(cached->built == NULL && cached->suits.all->built == NULL);
    assert_ok(stopped_debt_provisional(cached, (struct debt_suit_and_party_filter){0}, cached->day,
                                       &debt));
    assert_int_equal(debt.sums.total, d->debt.owed.total);
    assert_int_equal(suit_recovered_fen(cached->suits.all), d->debt.recovered);
    return debt.stop == NULL ? STOP_NONE : debt.stop->cause;
}

static int64_t owed(struct judged_desk *d)
{
    assert_int_equal(stop_of(d), STOP_NONE);
    return d->debt.owed.total;
}

static size_t tasks(struct judged_desk *d, enum discrepancy_kind kind)
{
    size_t n = 0;
    read_debt(d);
    POOL_EACH(check, d->history->checks) n += check->kind == kind;
    return n;
}

static void answer(struct judged_desk *d, judged_step step)
{
    char typed[256] = "";
    read_debt(d);
    POOL_EACH(transfer, d->debt.received)
        POOL_EACH(m, transfer->doubtful_repayments)
            (void)snprintf(typed, sizeof typed, "{'record':'%s','transfer':'%s'}", m->record,
                           transfer->record);
    take_step(d, step, typed);
    assert_int_equal(try_step(d, step, typed), GZ_CONFLICT);
}

static void the_larger_payment_is_cash_until_the_officer_answers(void **state)
{
    DESK;
    REPAY("06-30", "15000.00");
    PAY("07-04", "10000");
    assert_true(stop_of(&d) == STOP_SAME_MONEY && d.debt.recovered == 1500000);
    assert_int_equal(whole_payments_in_doubt(d.debt.suit, d.history->day), 1000000);
    assert_int_equal(tasks(&d, CHECK_SUM_STOPPED), 1);
    answer(&d, mark_repayment_duplicate);
    assert_true(owed(&d) > 0 && d.debt.recovered == 1500000);
    TAKE_BACK;
    answer(&d, mark_repayment_not_duplicate);
    const int64_t before = owed(&d);
    assert_int_equal(d.debt.recovered, 2500000);
    PAY("07-07", "15000");
    assert_int_equal(owed(&d), before);
}

static enum gz_err confirm_booking(struct judged_desk *d, const char *booking, const char *more)
{
    char typed[512];
    (void)snprintf(typed, sizeof typed,
                   "{'booking':'%s','on':'2025-07-04','amount':'10500','way':'法院执行款'%s}",
                   booking, more);
    return try_step(d, enter_received_enforcement_money, typed);
}

static void a_courts_booked_money_becomes_a_transfer_with_its_source(void **state)
{
    DESK;
    char booking[sizeof d.record];
    STEP("measure", "06-17", "扣划", ",'thing':'存款'");
    const int64_t before = owed(&d);
    record_repayment(d.sued.loan, "2025-07-04", "10000.00", "0.00", ",'channel':'法院执行款'");
    assert_true(tasks(&d, CHECK_COURT_MONEY) == 1 && tasks(&d, CHECK_MONEY_EXPECTED) == 0);
    assert_true(owed(&d) < before && d.debt.recovered == 1000000);
    (void)snprintf(booking, sizeof booking, "%s", d.debt.received.all->record);
    assert_int_equal(confirm_booking(&d, booking, ""), GZ_MALFORMED);
    assert_ok(confirm_booking(&d, booking, ",'source':'扣划 2025-06-17 存款'"));
    assert_true(tasks(&d, CHECK_COURT_MONEY) == 0 && tasks(&d, CHECK_MONEY_EXPECTED) == 0);
    assert_true(owed(&d) > 0 && d.debt.recovered == 1050000);
    assert_int_equal(case_property_list(d.history)->rows.all->cash_fen, 1050000);
    assert_int_equal(confirm_booking(&d, booking, ",'source':'扣划 2025-06-17 存款'"), GZ_CONFLICT);
}

static void a_confirmation_ignores_another_payment_with_its_number(void **state)
{
    DESK;
    char booking[sizeof d.record];
    STEP("measure", "06-17", "扣划", ",'thing':'存款'");
    record_repayment(d.sued.loan, "2025-06-05", "2000.00", "0.00", ",'transaction_no':'0001'");
    record_repayment(d.sued.loan, "2025-07-04", "10000.00", "0.00",
                     ",'transaction_no':'0001','channel':'法院执行款'");
    read_debt(&d);
    (void)snprintf(booking, sizeof booking, "%s", d.debt.received.all[1].record);
    assert_ok(confirm_booking(&d, booking, ",'source':'扣划 2025-06-17 存款'"));
    assert_int_equal(tasks(&d, CHECK_COURT_MONEY), 0);
    assert_int_equal(d.debt.received.all->amount, 200000);
    assert_int_equal(d.debt.recovered, 1250000);
}

static void book_part(struct judged_desk *d, const char *note, const char *yuan, const char *more)
{
    record_on(d->sued.loan, "2025-07-04", "loan.repayment",
              "'note_no':'%s','principal':'%s','interest':'0.00','penalty':'0.00',%s", note, yuan,
              more);
}

static struct judged_desk open_with_three_notes(void **state)
{
    struct judged_desk d = {.sued = draft_suit_saying(state, SUIT),
                            .officer = {.name = "yu", .branch = "一支行", .role = ROLE_OFFICER},
                            .today = "2025-07-11",
                            .settings = json_object()};
    record_drawdown(d.sued.loan, "2024-03-01", "JJ-2", "2024-06-03");
    record_drawdown(d.sued.loan, "2024-03-01", "JJ-3", "2024-06-03");
    add_filing(&d.sued, "S", "{'subject':['JJ-1','JJ-2','JJ-3']," BOTH "}", DOCKET(IN_FORCE));
    await_trusted_clock(&d);
    take_step(&d, enter_judgment, "{" AS_STATED "}");
    return d;
}

/* It answered about the first part alone. */
static enum gz_err set_apart_as_older_release(struct judgment_entry_request *x)
{
    const struct received_payment_list all = x->suit.debt->received;
    DEFER(json_unref) json_t          *entry =
        json_pack("{s:s, s:s}", "about", all.all->record, "transfer", all.all[all.n - 1].record);
    return store_judgment_record(x, entry,
                                 (struct judgment_record_and_audit_labels){
                                     "apart", "还款不是执行款", "repayment_set_apart", x});
}

static void a_stored_answer_holds_for_its_part_and_a_new_one_for_the_payment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_with_three_notes(state);
    book_part(&d, "JJ-1", "1000.00", "'transaction_no':'T1'");
    book_part(&d, "JJ-2", "2000.00", "'transaction_no':'T1'");
    PAY("07-04", "10000");
    assert_true(stop_of(&d) == STOP_SAME_MONEY && d.debt.suit->judged.stops.n == 1);
    take_step(&d, set_apart_as_older_release, "{}");
    assert_true(stop_of(&d) == STOP_SAME_MONEY && d.debt.recovered == 1100000);
    answer(&d, mark_repayment_duplicate);
    book_part(&d, "JJ-3", "4000.00", "'transaction_no':'T1'");
    assert_true(owed(&d) > 0 && d.debt.recovered == 1100000);
    book_part(&d, "JJ-1", "1000.00", "'reverses':'T1'");
    assert_true(owed(&d) > 0 && d.debt.recovered == 1000000);
}

static void a_paid_case_keeps_a_match_that_is_doubtful_today(void **state)
{
    DESK;
    REPAY("06-30", "15000.00");
    PAY("07-04", "110000");
    answer(&d, mark_repayment_duplicate);
    read_debt(&d);
    DEFER(loan_history_free) struct loan_history *matched = NULL;
    DEFER(json_unref) json_t                     *kept = loan_history_encode(d.history);
    assert_ok(loan_history_decode(kept, &matched));
    TAKE_BACK;
    assert_true(stop_of(&d) == STOP_SAME_MONEY && d.debt.recovered == 11000000);
    struct suit_in_history *suit = d.history->suits.all;
    suit->received_payments = matched->suits.all->received_payments;
    suit->paid_on = day_of_text("2025-07-04");
    cache_history(&d);
    run_upgrade_step(&d);
    assert_true(owed(&d) == 0 && d.debt.is_paid && d.debt.recovered == 11000000);
}

/* Pairs and divides the money anew, as a case with several loans does. */
static struct case_loan divide_as_case(const struct judged_desk *d)
{
    struct case_loan loan = {"S", "HT-1", .alone = d->history, .suit = d->history->suits.all};
    assert_ok(
        shared_case_money_divide(&(struct shared_case){.loans = {&loan, 1}}, &d->history->pool));
    return loan;
}

/* That release paired the parts in the order of their arrival, and so left the rest on JJ-1. */
static void a_paid_case_keeps_the_rest_of_a_payment_on_its_note(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_with_three_notes(state);
    book_part(&d, "JJ-2", "100000.00", "'transaction_no':'T1'");
    book_part(&d, "JJ-1", "100000.00", "'transaction_no':'T1'");
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-07-04','amount':'150000','way':'法院执行款','voucher_no':'T1'}");
    read_debt(&d);
    struct suit_in_history  *suit = d.history->suits.all;
    struct received_payment *rest = suit->received_payments.all;
    rest->record = rest[1].matching_repayments.all[1].record;
    suit->paid_on = day_of_text("2025-07-04");
    cache_history(&d);
    run_upgrade_step(&d);
    const struct case_loan loan = divide_as_case(&d);
    assert_false(loan.has_lost_mark);
    assert_string_equal(loan.payments.all->note, "JJ-1");
    assert_int_equal(loan.payments.all->amount, 5000000);
}

static void a_paid_loan_of_a_case_has_no_money_in_doubt(void **state)
{
    DESK;
    REPAY("06-30", "60000.00");
    PAY("07-04", "100000");
    read_debt(&d);
    assert_int_equal(divide_as_case(&d).payments.all[1].doubtful_repayments.n, 1);
    upgrade_from_release_without_stops(&d, "2025-07-04");
    assert_int_equal(divide_as_case(&d).payments.all[1].doubtful_repayments.n, 0);
}

static void a_sheets_one_sum_of_interest_does_not_compound(void **)
{
    DEFER(json_unref) json_t *apart =
        json_of_quoted("{'interest':'4500.00','penalty':'0.00','compound_rate':'年利率7.2%'}");
    DEFER(json_unref) json_t *lump =
        json_of_quoted("{'interest':'22800.00','compound_rate':'年利率7.2%'}");
    struct judgment_entry sheets[] = {{.stored = apart}, {.stored = lump}};
    for (size_t i = 0; i < COUNT_OF(sheets); i++) {
        sheets[i].kind = ENTRY_IS_BALANCE;
        sheets[i].ground = GROUND_SHEET;
        sheets[i].is_in_force = true;
    }
    const struct suit_in_history suit = {.entries = {sheets, COUNT_OF(sheets)}};
    assert_false(confirmed_balance_lacks_base_of_compounding(&suit, &sheets[0]));
    assert_true(confirmed_balance_lacks_base_of_compounding(&suit, &sheets[1]));
}

static void a_car_lowers_the_debt_and_is_no_cash(void **state)
{
    DESK;
    REPAY("07-10", "500.00");
    const int64_t before = owed(&d);
    STEP("measure", "07-11", "以物抵债", ",'thing':'轿车','extent':'全部'");
    assert_true(stop_of(&d) == STOP_IN_KIND && tasks(&d, CHECK_SUM_STOPPED) == 1);
    PAY_FROM("07-11", "60000", "以物抵债", "以物抵债 2025-07-11 轿车");
    assert_int_equal(owed(&d), before - 6000000);
    assert_true(d.debt.recovered == 50000 && d.debt.in_kind == 6000000);
    REPAY("07-11", "60000.00");
    assert_int_equal(stop_of(&d), STOP_SAME_MONEY);
    answer(&d, mark_repayment_duplicate);
    assert_true(owed(&d) == before - 6000000 && d.debt.recovered == 50000);
    STEP("measure_lifted", "07-11", "以物抵债", "");
    assert_int_equal(stop_of(&d), STOP_MEASURE_LIFTED);
    STEP("measure", "07-11", "以物抵债", ",'thing':'货车','extent':'全部'");
    read_debt(&d);
    assert_true(debt_stop_has_cause(d.debt.suit, STOP_IN_KIND));
}

static enum gz_err enter_balance(struct judgment_entry_request *x)
{
    x->scan = BYTES_LIT("%PDF-1.7 a");
    return balance_entry_enter(x);
}

static void confirm_nine_yuan(struct judged_desk *d)
{
    take_step(d, enter_balance,
              "{'on':'2025-07-01','principal':'9','runs':'不再计息','delay':'不计','reason':'再审',"
              "'interest':'0','penalty':'0','costs':'0','fee':'0'}");
    d->officer = (struct account){.name = "feng", .branch = "一支行", .role = ROLE_REVIEWER};
    take_step(d, balance_entry_approve, "{'record':true}");
}

static void a_stay_stops_the_sum_unless_its_reason_lets_interest_run(void **state)
{
    DESK;
    STEP("measure", "06-25", "中止执行", ",'stay_reason':'other'");
    assert_int_equal(stop_of(&d), STOP_NONE);
    STEP("measure", "06-23", "中止执行", "");
    assert_int_equal(stop_of(&d), STOP_STAY_UNSTATED);
    STEP("measure", "06-20", "中止执行", ",'stay_reason':'再审'");
    assert_int_equal(stop_of(&d), STOP_STAY);
    assert_int_equal(d.debt.owed.delay_interest, 12618); /* seven days on 103,000.00 */
    confirm_nine_yuan(&d);
    assert_true(owed(&d) > 0 && d.debt.owed.delay_interest == 0);
    STEP("measure_lifted", "07-08", "中止执行", "");
    assert_int_equal(stop_of(&d), STOP_MEASURE_LIFTED);
}

static int level_of(struct judged_desk *d, enum deadline_code code)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    read_debt(d);
    assert_ok(deadline_rows_calculate(d->history, d->history->day, NULL, &rows));
    const struct deadline *row = deadline_rows_find(&rows, code, "S");
    return row == NULL ? -1 : (int)row->level;
}

static void a_measure_has_its_deadline_and_then_its_money(void **state)
{
    DESK;
    STEP("measure", "06-20", "限制出境", ",'until':'2025-07-12'");
    assert_int_equal(level_of(&d, LAST_DAY_MEASURE), DEADLINE_RED);
    STEP("measure", "07-11", "限制出境", ",'until':'2025-10-12'");
    assert_int_equal(level_of(&d, LAST_DAY_MEASURE), DEADLINE_QUIET);
    STEP("measure", "06-20", "拍卖", ",'until':'2025-07-16'");
    STEP("measure", "07-01", "扣划", "");
    PAY_FROM("06-30", "100", "法院执行款", "其他");
    assert_int_equal(level_of(&d, LAST_DAY_AUCTION), DEADLINE_ORANGE);
    assert_int_equal(tasks(&d, CHECK_MONEY_EXPECTED), 1);
    assert_string_equal(iso_date_text_of(d.history->look_again).text, "2025-07-16");
    d.today = "2025-07-17";
    assert_true(level_of(&d, LAST_DAY_AUCTION) == -1 && tasks(&d, CHECK_MONEY_EXPECTED) == 2);
    PAY_FROM("07-17", "200", "法院执行款", "扣划 2025-07-01");
    assert_int_equal(tasks(&d, CHECK_MONEY_EXPECTED), 1);
    STEP("measure_lifted", "07-17", "拍卖", "");
    assert_int_equal(tasks(&d, CHECK_MONEY_EXPECTED), 0);
}

static enum gz_err enter_terms(struct judgment_entry_request *x)
{
    x->scan = BYTES_LIT("%PDF-1.7 a");
    return agreement_entry_enter(x);
}

static void an_agreement_on_paper_runs_is_kept_or_is_paid_late(void **state)
{
    DESK;
    assert_int_equal(try_step(&d, enter_terms, TERMS(TWO_PARTS, AGREEMENT_ENDS_DEBT)), GZ_CONFLICT);
    PAY("06-30", "700");
    STEP("measure", "07-01", "执行和解", "");
    assert_int_equal(stop_of(&d), STOP_AGREEMENT);
    assert_int_equal(try_step(&d, enter_terms, TERMS("2025-06-30 1", AGREEMENT_ENDS_DEBT)),
                     GZ_MALFORMED);
    assert_int_equal(try_step(&d, enter_terms, TERMS(" ", AGREEMENT_ENDS_DEBT)), GZ_MALFORMED);
    take_step(&d, enter_terms, TERMS(TWO_PARTS, AGREEMENT_ENDS_DEBT));
    assert_true(owed(&d) > 0 && tasks(&d, CHECK_AGREEMENT) == 1);
    PAY("07-07", "40000"); /* 5 July is a Saturday. */
    assert_int_equal(tasks(&d, CHECK_AGREEMENT), 0);
    assert_int_equal(d.history->plan.standing.next_instalment.amount, 5000000);
    d.today = "2025-07-25";
    PAY("07-15", "50000");
    assert_true(owed(&d) == 0 && d.debt.is_paid && tasks(&d, CHECK_AGREEMENT) == 1);
    assert_int_equal(tasks(&d, CHECK_SETTLED), 4); /* the terms and three transfers */
    TAKE_BACK;
    PAY("07-21", "50000");
    assert_int_equal(stop_of(&d), STOP_AGREEMENT_LATE);
    STEP("measure_lifted", "07-18", "执行和解", "");
    assert_true(owed(&d) > 0 && tasks(&d, CHECK_AGREEMENT) == 0);
}

static void an_agreement_may_leave_the_rest_owed(void **state)
{
    DESK;
    STEP("measure", "07-01", "执行和解", "");
    take_step(&d, enter_terms, TERMS(TWO_PARTS, AGREEMENT_LEAVES_REST));
    PAY("07-01", "90000");
    assert_true(owed(&d) > 2000000 && !agreed_plan_is_in_force(&d.history->plan));
    STEP("measure", "07-02", "执行和解", ",'party':'周建'");
    assert_int_equal(stop_of(&d), STOP_AGREEMENT);
    assert_int_equal(try_step(&d, enter_terms, TERMS(TWO_PARTS, AGREEMENT_ENDS_DEBT)), GZ_CONFLICT);
}

static void a_plan_agreed_in_enforcement_is_an_agreement_too(void **state)
{
    DESK;
    const struct litigation_context l = litigation_of(&d);
    store_old_plan(&l, d.sued.suit.matter_id, SETTLEMENT_AGREED, "2025-06-20", "2025-07-01",
                   9000000);
    REPAY("07-04", "90000.00");
    assert_int_equal(stop_of(&d), STOP_AGREEMENT_LATE);
    STEP("measure", "06-23", "执行和解", "");
    assert_true(stop_of(&d) == STOP_AGREEMENT_LATE && d.debt.suit->judged.stops.n == 1);
}

static void assert_period(struct judged_desk *d, enum deadline_state state, const char *last)
{
    DEFER(loan_history_free) struct loan_history  *cached = NULL;
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    read_debt(d);
    DEFER(json_unref) json_t *kept = loan_history_encode(d->history);
    assert_ok(loan_history_decode(kept, &cached));
    assert_ok(deadline_rows_calculate(cached, cached->day, NULL, &rows));
    const struct deadline *row = deadline_rows_find(&rows, LAST_DAY_ENFORCE, "S");
    assert_int_equal(row->state, state);
    assert_string_equal(iso_date_text_of(row->last).text, last);
}

static void an_agreed_offer_starts_the_two_years_like_typed_terms(void **state)
{
    DESK;
    const struct litigation_context l = litigation_of(&d);
    enter_step(&d, "{'event':'promised','on':'2025-06-20','until':'2025-07-01'}");
    assert_period(&d, DEADLINE_SUSPENDED_BY_SUIT, "2027-07-01");
    store_old_plan(&l, d.sued.suit.matter_id, SETTLEMENT_AGREED, "2025-06-20", "2025-07-01",
                   9000000);
    assert_period(&d, DEADLINE_RUNNING, "2027-07-01");
    STEP("measure", "06-23", "执行和解", "");
    assert_period(&d, DEADLINE_RUNNING, "2027-07-01");
}

static void a_repayment_after_the_upgrade_is_not_matched_by_date(void **state)
{
    DESK;
    PAY("07-04", "10000");
    REPAY("07-05", "3000.00");
    upgrade_from_release_without_stops(&d, NULL);
    REPAY("07-08", "5000.00");
    assert_int_equal(stop_of(&d), STOP_SAME_MONEY);
    assert_int_equal(d.debt.recovered, 1000000);
    assert_int_equal(tasks(&d, CHECK_SUM_STOPPED), 1);
}

static void money_after_the_upgrade_answers_no_old_question(void **state)
{
    DESK;
    PAY("07-04", "10000");
    REPAY("07-05", "3000.00");
    upgrade_from_release_without_stops(&d, NULL);
    REPAY("06-20", "120000.00");
    assert_int_equal(stop_of(&d), STOP_SAME_MONEY);
    assert_int_equal(tasks(&d, CHECK_SUM_STOPPED), 1);
}

static void the_end_of_a_stay_may_be_entered_late(void **state)
{
    DESK;
    STEP("measure", "06-20", "中止执行", ",'stay_reason':'再审'");
    confirm_nine_yuan(&d);
    STEP("measure_lifted", "06-27", "中止执行", "");
    assert_int_equal(stop_of(&d), STOP_MEASURE_LIFTED);
}

static void a_kept_plan_clears_no_later_balance(void **state)
{
    DESK;
    STEP("measure", "06-20", "执行和解", "");
    take_step(&d, enter_terms, TERMS(TWO_PARTS, AGREEMENT_ENDS_DEBT));
    PAY("06-23", "90000");
    take_step(&d, balance_entry_mark_stop, "{'on':'2025-06-25','reason':'和解被撤销'}");
    const size_t waivers = tasks(&d, CHECK_AGREEMENT);
    confirm_nine_yuan(&d);
    assert_int_equal(owed(&d), 900);
    assert_int_equal(waivers + tasks(&d, CHECK_AGREEMENT), 0);
    POOL_EACH(e, d.history->events) assert_int_not_equal(e->kind, EVENT_SETTLED);
}

/* The debtor returns 8,000.00 of outlays, and pays 500.00 more with them. */
static void repay_outlay(struct judged_desk *d)
{
    enter_step(d, "{'event':'fee_paid','on':'2025-06-25','fee_kind':'评估费','sum':'8000.00'}");
    take_step(d, enter_received_enforcement_money, MONEY("07-03", "8500", COSTS_FROM_PAYER));
    read_debt(d);
}

static void returned_outlays_pay_no_instalment_of_an_agreement(void **state)
{
    DESK;
    STEP("measure", "07-01", "执行和解", "");
    take_step(&d, enter_terms, TERMS(TWO_PARTS, AGREEMENT_ENDS_DEBT));
    repay_outlay(&d);
    assert_int_equal(d.history->plan.standing.next_instalment.amount, 3950000);
}

static void returned_outlays_pay_no_instalment_of_an_offer(void **state)
{
    DESK;
    const struct litigation_context l = litigation_of(&d);
    store_old_plan(&l, d.sued.suit.matter_id, SETTLEMENT_AGREED, "2025-06-20", "2025-07-21",
                   9000000);
    repay_outlay(&d);
    assert_int_equal(d.history->plan.standing.next_instalment.amount, 8950000);
}

static void a_balances_base_raises_no_base_of_the_paper(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-07-11", DOCKET(IN_FORCE));
    take_step(&d, enter_judgment,
              "{'runs':'按另定的年利率','periods':'本金 合同 30000 18%\\n本金 合同 20000 3.6%'}");
    take_step(&d, enter_balance,
              "{'on':'2025-07-01','principal':'100000','base':'80000','runs':'按判项',"
              "'delay':'不计','delay_interest':'0','reason':'对账'}");
    d.officer = (struct account){.name = "feng", .branch = "一支行", .role = ROLE_REVIEWER};
    take_step(&d, balance_entry_approve, "{'record':true}");
    read_debt(&d);
    assert_int_equal(d.debt.owed.daily_increase, 1700);
    assert_non_null(strstr(json_string_value(json_array_get(d.debt.orders, 1)),
                           "以未还本金中的30,000.00元为基数，按年利率18%，"
                           "并以未还本金中的20,000.00元为基数，按年利率3.6%计算"));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(returned_outlays_pay_no_instalment_of_an_agreement),
        INSTALLED_TEST(returned_outlays_pay_no_instalment_of_an_offer),
        INSTALLED_TEST(a_balances_base_raises_no_base_of_the_paper),
        INSTALLED_TEST(a_repayment_after_the_upgrade_is_not_matched_by_date),
        INSTALLED_TEST(money_after_the_upgrade_answers_no_old_question),
        INSTALLED_TEST(the_end_of_a_stay_may_be_entered_late),
        INSTALLED_TEST(a_kept_plan_clears_no_later_balance),
        INSTALLED_TEST(the_larger_payment_is_cash_until_the_officer_answers),
        INSTALLED_TEST(a_courts_booked_money_becomes_a_transfer_with_its_source),
        INSTALLED_TEST(a_stored_answer_holds_for_its_part_and_a_new_one_for_the_payment),
        INSTALLED_TEST(a_paid_case_keeps_a_match_that_is_doubtful_today),
        INSTALLED_TEST(a_confirmation_ignores_another_payment_with_its_number),
        INSTALLED_TEST(a_paid_case_keeps_the_rest_of_a_payment_on_its_note),
        INSTALLED_TEST(a_paid_loan_of_a_case_has_no_money_in_doubt),
        cmocka_unit_test(a_sheets_one_sum_of_interest_does_not_compound),
        INSTALLED_TEST(a_car_lowers_the_debt_and_is_no_cash),
        INSTALLED_TEST(a_stay_stops_the_sum_unless_its_reason_lets_interest_run),
        INSTALLED_TEST(a_measure_has_its_deadline_and_then_its_money),
        INSTALLED_TEST(an_agreement_on_paper_runs_is_kept_or_is_paid_late),
        INSTALLED_TEST(an_agreement_may_leave_the_rest_owed),
        INSTALLED_TEST(a_plan_agreed_in_enforcement_is_an_agreement_too),
        INSTALLED_TEST(an_agreed_offer_starts_the_two_years_like_typed_terms),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
