/* A stopped sum, and the two ways in which a person ends the stop. */
#include "app/litigation/judged/balance_entry.h"

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/doubts/stop_tasks.h"
#include "app/litigation/history/settle/payment_places.h"
#include "app/litigation/history_fixture.h"
#include "app/litigation/judged/deduction_question.h"
#include "app/litigation/judged_fixture.h"
#include "app/litigation/notice/compose_debtor_letter.h"
#include "app/litigation/upgrade_fixture.h"
#include "host/json_path.h"

#define STOP              "{'on':'2025-06-23','reason':'抵销'}"
#define BALANCE(on, more) "{'on':'2025-" on "','reason':'见裁定','delay':'照计'," more "}"
#define HALF              "'principal':'50000','runs':'按另定的利率','rate_text':'7.2%'"
#define TAKE_BACK         "{'record':true,'reason':'有误'}"
#define PAY(d, on, amount)                                                                         \
    take_step(d, enter_received_enforcement_money,                                                 \
              "{'on':'2025-" on "','amount':'" amount "','way':'法院执行款'}")

/* 110,440.00 with the fee, 114 days of interest, and ten of delay interest on 103,000.00. */
enum { AT_STOP = 11044000 + 172607 + 18025, STOPPED = -1 };
static const struct account reviewer = {.name = "feng", .branch = "一支行", .role = ROLE_REVIEWER};
static const struct debt_suit_and_party_filter whole = {0};

/* An act with a scan, about the last record and the first stop. */
static enum gz_err try_as(struct judged_desk *d, const struct account *who, judged_step step,
                          const char *typed)
{
    DEFER(buf_fini) struct buf      why = {0};
    DEFER(json_unref) json_t       *said = json_of_quoted(typed);
    const struct permission_request permit = account_build_permission_request(who, ACT_SUIT_ENTER);
    const struct litigation_context l = litigation_of(d);
    read_debt(d);
    json_object_set_new(said, "record", json_string(d->record));
    if (d->debt.calculated.stop != NULL)
        json_object_set_new(said, "stop",
                            json_string(debt_stop_key_of(d->debt.calculated.stop).text));
    struct judgment_entry_request x = {{l.bank, l.db, who, &permit, clock_now()},
                                       suit_of(d),
                                       d->sued.suit.matter_id,
                                       said,
                                       BYTES_LIT("%PDF-1.7 a"),
                                       .why = &why};
    const enum gz_err             e = step(&x);
    if (e == GZ_OK) memcpy(d->record, x.record, sizeof d->record);
    return e;
}

/* Leaves the balance as the last record. */
static void confirm_balance(struct judged_desk *d, const char *typed)
{
    char balance[sizeof d->record];
    assert_ok(try_as(d, &d->officer, balance_entry_enter, typed));
    memcpy(balance, d->record, sizeof balance);
    assert_ok(try_as(d, &reviewer, balance_entry_approve, "{}"));
    memcpy(d->record, balance, sizeof balance);
}

static void agree_no_change(struct judged_desk *d)
{
    assert_ok(try_as(d, &reviewer, balance_entry_agree_no_change, "{'reason':'已核实'}"));
}

/* Today's debt as the cache of lists has it, which must be the case page's too. */
static int64_t owed_today(struct judged_desk *d)
{
    DEFER(loan_history_free) struct loan_history *cached = NULL;
    struct loan_debt                              debt;
    read_debt(d);
    DEFER(json_unref) json_t *kept = loan_history_encode(d->history);
    assert_ok(loan_history_decode(kept, &cached));
    assert_ok(loan_debt_on_day(cached, whole, cached->day, &debt));
    assert_int_equal(debt.sums.total, debt.stop != NULL ? 0 : d->debt.owed.total);
    assert_int_equal(debt_total_owed_on_day(cached, "S", cached->day).is_known, debt.stop == NULL);
    return debt.stop != NULL ? STOPPED : debt.sums.total;
}

static bool has_task(const struct judged_desk *d, enum discrepancy_kind kind)
{
    POOL_EACH(check, d->history->checks)
        if (check->kind == kind) return true;
    return false;
}

static struct judged_desk open_awarded(void **state)
{
    struct judged_desk d = open_desk(state, "2025-07-11", DOCKET(IN_FORCE));
    take_step(&d, enter_judgment, "{}");
    return d;
}

static void a_stop_keeps_the_last_sum_and_is_never_paid(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    take_step(&d, balance_entry_mark_stop, STOP);
    assert_int_equal(try_step(&d, balance_entry_mark_stop, STOP), GZ_CONFLICT);
    assert_int_equal(owed_today(&d), STOPPED);
    assert_int_equal(d.debt.owed.total, AT_STOP);
    assert_true(has_task(&d, CHECK_SUM_STOPPED));
    assert_string_equal(iso_date_text_of(d.debt.suit->enforce_from).text, "2025-06-14");
    PAY(&d, "07-01", "1");
    read_debt(&d);
    assert_int_equal(d.debt.owed.total, AT_STOP - 100);
    PAY(&d, "07-02", "200000");
    assert_int_equal(owed_today(&d), STOPPED);
    assert_false(d.debt.is_paid || d.debt.suit->paid_on.year != 0);
    assert_int_equal(json_array_size(d.debt.orders), 1);
    assert_int_equal(try_as(&d, &d.officer, balance_entry_agree_no_change, STOP), GZ_DENIED);
    agree_no_change(&d);
    assert_true(owed_today(&d) == 0 && d.debt.is_paid && !has_task(&d, CHECK_SUM_STOPPED));
    take_step(&d, revoke_judgment_entry, TAKE_BACK);
    assert_int_equal(owed_today(&d), STOPPED);
}

static void a_letter_needs_a_reason_and_says_that_its_sum_is_provisional(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk                d = open_awarded(state);
    DEFER(letter_loan_data_fini) struct loan_data_for_letters loan = {0};
    DEFER(json_unref) json_t                                 *letter = NULL;
    const struct litigation_context                           l = litigation_of(&d);
    take_step(&d, balance_entry_mark_stop, STOP);
    assert_ok(letter_loan_data_load(&l, d.history->id, day_of_text(d.today), &loan));
    assert_non_null(strstr(why_no_letter_is_allowed_for_loan(&loan, NOTICE_DEMAND), "待核定"));
    loan.reason = "中断时效";
    assert_null(why_no_letter_is_allowed_for_loan(&loan, NOTICE_DEMAND));
    const struct letter_compose_request order = {NOTICE_DEMAND, json_array_get(loan.parties, 0),
                                                 "TZ-1", ""};
    assert_ok(letter_compose(&loan, &order, &letter));
    assert_non_null(strstr(json_string_value(json_path_get(letter, "rows/0/1")),
                           "112,346.32元。上述金额为暂计"));
    assert_non_null(
        strstr(json_string_value(json_path_get(letter, "rows/2/1")), "暂计至2025年6月23日"));
}

static void a_balance_counts_once_another_person_has_approved_it(void **state)
{
    static const char *const wrong[] = {
        BALANCE("06-22", HALF), BALANCE("07-12", HALF), BALANCE("07-01", HALF ",'base':'50000.01'"),
        BALANCE("07-01", "'principal':'1','runs':'按另定的利率'"),
        BALANCE("07-01", "'principal':'1','runs':'按判项','rate_text':'6%'")};
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    take_step(&d, balance_entry_mark_stop, STOP);
    for (size_t i = 0; i < COUNT_OF(wrong); i++)
        assert_int_equal(try_as(&d, &d.officer, balance_entry_enter, wrong[i]), GZ_MALFORMED);
    assert_int_equal(try_step(&d, balance_entry_enter, BALANCE("07-01", HALF ",'interest':'0'")),
                     GZ_MALFORMED);
    assert_non_null(strstr(d.why, "依据的文书"));
    assert_ok(try_as(&d, &reviewer, balance_entry_enter, BALANCE("07-01", HALF)));
    assert_int_equal(try_as(&d, &d.officer, balance_entry_enter, BALANCE("07-01", HALF)),
                     GZ_CONFLICT);
    assert_int_equal(try_as(&d, &reviewer, balance_entry_approve, "{}"), GZ_DENIED);
    assert_int_equal(try_as(&d, &d.officer, balance_entry_approve, "{}"), GZ_DENIED);
    assert_true(owed_today(&d) == STOPPED && has_task(&d, CHECK_BALANCE));
    take_step(&d, revoke_judgment_entry, TAKE_BACK);
    confirm_balance(&d, BALANCE("07-01", HALF));
    assert_int_equal(owed_today(&d), 5000000 + 10 * (1000 + 875));
    assert_int_equal(d.history->checks.n + d.debt.suit->receipts.n, 0);
    assert_int_equal(d.debt.suit->judged.adjustments.all[0].principal, -5000000);
    assert_non_null(strstr(json_string_value(json_array_get(d.debt.orders, 1)), "按年利率7.2%"));
    take_step(&d, revoke_judgment_entry, TAKE_BACK);
    assert_int_equal(owed_today(&d), STOPPED);
}

static void confirming_the_calculated_figures_changes_nothing(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    const int64_t                              before = owed_today(&d);
    confirm_balance(
        &d,
        BALANCE("06-23", "'principal':'100000','interest':'940','penalty':'5766.07',"
                         "'costs':'3000','fee':'2460','delay_interest':'180.25','runs':'按判项'"));
    assert_int_equal(owed_today(&d), before);
    assert_int_equal(d.debt.suit->judged.adjustments.all[0].amount, 0);
    confirm_balance(&d, BALANCE("07-01", HALF ",'base':'10000'"));
    assert_int_equal(owed_today(&d), 5000000 + 10 * (200 + 875));
    confirm_balance(&d, BALANCE("07-01", "'principal':'0','runs':'不再计息'"));
    assert_true(owed_today(&d) == 0 && d.debt.is_paid && d.debt.suit->judged.adjustments.n == 2);
}

static void what_a_balance_did_not_know_stops_the_sum_again(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    DEFER(json_unref) json_t                  *correction =
        json_sprintf("{'replaces':'%s','reason':'补正'}", d.record);
    confirm_balance(&d, BALANCE("07-01", HALF));
    PAY(&d, "07-11", "100");
    assert_int_equal(owed_today(&d), 5008750);
    PAY(&d, "06-30", "7000");
    assert_true(owed_today(&d) == STOPPED && has_task(&d, CHECK_SUM_STOPPED));
    assert_int_equal(try_as(&d, &reviewer, balance_entry_agree_no_change, STOP), GZ_CONFLICT);
    const struct placed_start *placed = &d.debt.suit->built->places->newest;
    DEFER(json_unref) json_t  *answer =
        json_sprintf("{'payment.1':'deducted','asked':'%s'}",
                     payment_places_digest(placed, d.debt.suit->built->places->entry->record).text);
    assert_ok(try_as(&d, &reviewer, deduction_question_answer, json_string_value(answer)));
    assert_int_equal(owed_today(&d), 5008750);
    PAY(&d, "07-01", "2");
    assert_int_equal(owed_today(&d), STOPPED);
    take_step(&d, revoke_judgment_entry, TAKE_BACK);
    take_step(&d, enter_judgment, json_string_value(correction));
    assert_true(owed_today(&d) == STOPPED && d.debt.calculated.stop->cause == STOP_NEWER_PART);
}

static void a_balance_reopens_a_paid_debt_and_leaves_earlier_cash_alone(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    PAY(&d, "06-23", "112346.32");
    PAY(&d, "06-24", "5");
    set_status(&d.sued, COURT_KNOWS_ALL,
               DOCKET(IN_FORCE "," ENTRY("enforcement_ended", "06-25", ",'result':'paid'")));
    confirm_balance(&d, BALANCE("07-01", "'principal':'0','costs':'600','runs':'按判项'"));
    PAY(&d, "07-05", "200");
    assert_true(owed_today(&d) == 40000 && !d.debt.is_paid);
    const struct suit_recovered_payment *cash = d.debt.suit->receipts.all;
    assert_int_equal(cash[0].parts.principal, 10000000);
    assert_true(cash[1].parts.excess == 500 && cash[2].parts.costs == 20000);
}

static bool is_stopped_by_differing_paper(struct judged_desk *d)
{
    read_debt(d);
    debt_stop_add(d->history, d->history->suits.all,
                  (struct debt_stop){STOP_PAPER_DIFFERS, day_of_text("2025-06-20"), .source = "x"});
    assert_ok(debt_stop_finish_history(&(struct loan_sources){0}, d->history));
    return has_task(d, CHECK_SUM_STOPPED);
}

static void a_differing_paper_stops_only_an_unpaid_debt(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    assert_true(is_stopped_by_differing_paper(&d));
    PAY(&d, "06-23", "112346.32");
    assert_false(is_stopped_by_differing_paper(&d));
}

#define WAIVED ",'channel':'减免','transaction_no':'W1'"

static enum debt_stop_cause cause_of_stop(struct judged_desk *d)
{
    return owed_today(d) == STOPPED ? d->debt.calculated.stop->cause : STOP_NONE;
}

static void a_waiver_stops_the_sum_until_a_balance_has_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    record_repayment(d.sued.loan, "2025-06-23", "2000.00", "0.00", WAIVED);
    assert_int_equal(cause_of_stop(&d), STOP_WAIVER);
    assert_true(d.debt.owed.total == AT_STOP && has_task(&d, CHECK_SUM_STOPPED));
    confirm_balance(&d, BALANCE("07-01", HALF));
    assert_int_equal(cause_of_stop(&d), STOP_NONE);
    record_repayment(d.sued.loan, "2025-07-02", "2000.00", "0.00", ",'reverses':'W1'");
    assert_int_equal(cause_of_stop(&d), STOP_WAIVER_CHANGED);
    agree_no_change(&d);
    assert_int_equal(cause_of_stop(&d), STOP_NONE);
    record_repayment(d.sued.loan, "2025-06-25", "9.00", "0.00", ",'channel':'减免'");
    assert_int_equal(cause_of_stop(&d), STOP_WAIVER);
}

static void a_waiver_stops_nothing_once_reversed_or_after_the_last_payment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    record_repayment(d.sued.loan, "2025-06-20", "2000.00", "0.00", WAIVED);
    record_repayment(d.sued.loan, "2025-06-21", "2000.00", "0.00", ",'reverses':'W1'");
    assert_int_equal(cause_of_stop(&d), STOP_NONE);
    PAY(&d, "06-23", "112346.32");
    record_repayment(d.sued.loan, "2025-06-23", "0.00", "70.00", ",'channel':'减免'");
    assert_int_equal(owed_today(&d), 0);
    record_repayment(d.sued.loan, "2025-06-22", "0.00", "80.00", ",'channel':'减免'");
    assert_int_equal(cause_of_stop(&d), STOP_WAIVER);
}

static void a_typed_number_proves_no_difference(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-06-23','amount':'52300','way':'法院执行款','voucher_no':'457'}");
    record_repayment(d.sued.loan, "2025-06-23", "52300.00", "0.00", ",'transaction_no':'20457'");
    assert_int_equal(cause_of_stop(&d), STOP_SAME_MONEY);
    assert_true(has_task(&d, CHECK_SUM_STOPPED));
    POOL_EACH(transfer, d.debt.received)
        POOL_EACH(m, transfer->doubtful_repayments)
            (void)snprintf(d.record, sizeof d.record, "%s", m->record);
    take_step(&d, mark_repayment_duplicate, "{'record':true}");
    assert_int_equal(cause_of_stop(&d), STOP_NONE);
    assert_int_equal(d.debt.recovered, 5230000);
}

static void a_transfer_may_be_typed_twice(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-06-23','amount':'60000','way':'法院执行款','voucher_no':'457'}");
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-06-23','amount':'60000','way':'法院执行款','voucher_no':'20457'}");
    assert_int_equal(cause_of_stop(&d), STOP_UNMATCHED_MONEY);
    record_repayment(d.sued.loan, "2025-06-23", "60000.00", "0.00", ",'transaction_no':'20457'");
    assert_int_equal(cause_of_stop(&d), STOP_UNMATCHED_MONEY);
    record_repayment(d.sued.loan, "2025-06-23", "60000.00", "0.00", ",'transaction_no':'457'");
    assert_int_equal(owed_today(&d), 0);
}

static void what_would_stop_a_claim_stops_a_judged_sum(void **state)
{
    static const char *const doubts[][3] = {
        {"2025-06-20", "300.00", ""},
        {"2025-06-21", "300.00", ",'transaction_no':'T1'"},
        {"2025-06-23", "200.00", ",'reverses':'T1'"},
    };
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    record_repayment(d.sued.loan, "2025-06-20", "300.00", "0.00", ",'transaction_no':'T1'");
    record_repayment(d.sued.loan, "2025-06-20", "300.00", "0.00", ",'transaction_no':'T2'");
    record_repayment(d.sued.loan, "2025-06-20", "0.00", "40.00", ",'transaction_no':'T2'");
    record_repayment(d.sued.loan, "2025-06-22", "70.00", "0.00", ",'reverses':'T9'");
    for (size_t i = 0; i < COUNT_OF(doubts); i++) {
        assert_int_equal(cause_of_stop(&d), STOP_NONE);
        record_repayment(d.sued.loan, doubts[i][0], doubts[i][1], "0.00", doubts[i][2]);
        assert_int_equal(cause_of_stop(&d), STOP_UNMATCHED_MONEY);
        agree_no_change(&d);
    }
    record_on(d.sued.loan, "2025-06-24", "loan.repayment",
              "'note_no':'JJ-7','principal':'9.00','interest':'0.00','penalty':'0.00'");
    assert_int_equal(cause_of_stop(&d), STOP_UNMATCHED_MONEY);
}

static void what_a_release_passed_over_joins_the_list_of_old_stops(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    record_repayment(d.sued.loan, "2025-06-20", "2000.00", "0.00", WAIVED);
    upgrade_from_release_without_stops(&d, NULL);
    assert_int_equal(cause_of_stop(&d), STOP_WAIVER);
    assert_true(has_task(&d, CHECK_UPGRADE_STOP) && !has_task(&d, CHECK_SUM_STOPPED));
    upgrade_bank(&d); /* The next upgrade leaves it there. */
    assert_true(has_task(&d, CHECK_UPGRADE_STOP));
    take_step(&d, balance_entry_mark_stop, STOP);
    upgrade_bank(&d);
    assert_true(!has_task(&d, CHECK_UPGRADE_STOP) && has_task(&d, CHECK_SUM_STOPPED));
    PAY(&d, "06-23", "112346.32");
    upgrade_from_release_without_stops(&d, "2025-06-23");
    assert_int_equal(owed_today(&d), 0);
}

#define MEDIATED ACCEPTED "," ENTRY("decision", "05-06", ",'result':'mediation'")
#define REST     "'principal':'57980','runs':'按判项'"

static void a_balance_says_how_much_of_the_instalments_it_has_met(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d =
        open_desk(state, "2025-07-10", DOCKET(MEDIATED "," ENTRY("effective", "05-06", "")));
    take_step(&d, enter_court_settlement, PLAN("2025-06-30 50000\\n2025-12-31 57980"));
    confirm_balance(&d, BALANCE("06-23", REST ",'credited':'50000'"));
    assert_int_equal(owed_today(&d), 5798000);
    assert_int_equal(d.debt.calculated.sums.overdue, 0);
    assert_string_equal(iso_date_text_of(d.debt.suit->enforce_from).text, "2026-01-01");
    assert_int_equal(try_as(&d, &d.officer, balance_entry_enter, BALANCE("06-23", REST)),
                     GZ_MALFORMED);
    assert_int_equal(
        try_as(&d, &d.officer, balance_entry_enter, BALANCE("06-24", REST ",'credited':'57981'")),
        GZ_MALFORMED);
    confirm_balance(&d, BALANCE("06-23", REST ",'credited':'0'"));
    assert_int_equal(owed_today(&d), 5798000 + 10 * 875);
    confirm_balance(&d, BALANCE("06-23", REST ",'credited':'30000'"));
    assert_int_equal(owed_today(&d), 5798000 + 10 * 350);
    PAY(&d, "06-30", "20000");
    assert_int_equal(owed_today(&d), 3798000);
    assert_int_equal(judgment_instalment_status(d.history, &d.debt.suit->judged, NULL).state,
                     INSTALMENT_PLAN_RUNNING);
}

static void an_early_publication_is_one_task_with_or_without_a_part(void **state)
{
#define PUBLISHED_TOO_EARLY ENTRY("decision_served", "05-06", ",'party':2,'text':'公告送达'")
    DEFER(judged_desk_fini) struct judged_desk d =
        open_desk(state, "2025-07-11",
                  DOCKET(JUDGED "," PUBLISHED_TOO_EARLY "," ENTRY("effective", "05-22", "")));
    read_debt(&d);
    assert_true(has_task(&d, CHECK_EARLY_SERVICE));
    assert_int_equal(d.history->checks.n, 1);
    take_step(&d, enter_judgment, "{}");
    read_debt(&d);
    assert_false(has_task(&d, CHECK_EARLY_SERVICE));
    assert_true(has_task(&d, CHECK_SUM_STOPPED));
}

/* --- refunds and outlays ---------------------------------------------------------------------- */

#define WITH_FEE "'principal':'50000','fee':'2460','runs':'不再计息','delay':'不计'"

/* Stores an entry about fees without any check, as an earlier release may have. */
static void store_fee_entry(struct judged_desk *d, const char *event, const char *on,
                            const char *more)
{
    char text[256];
    (void)snprintf(text, sizeof text,
                   "{'event':'%s','title':'费用','suit':'S','occurred_at':'2025-%s',%s}", event, on,
                   more);
    DEFER(json_unref) json_t       *fields = json_of_quoted(text);
    DEFER(buf_fini) struct buf      why = {0};
    const struct litigation_context l = litigation_of(d);
    assert_ok(enter_loan_record_by_hand(
        &(struct manual_record_context){l.bank, l.db, &d->officer, .now = clock_now()},
        &(struct manual_loan_record){d->sued.suit.matter_id, ENTERED_KIND, .fields = fields},
        d->record, &why));
}

static struct judged_desk open_refunded_balance(void **state)
{
    struct judged_desk d = open_desk(state, "2025-07-11", DOCKET(IN_FORCE));
    confirm_balance(&d, "{'on':'2025-06-23','reason':'见裁定'," WITH_FEE "}");
    assert_int_equal(owed_today(&d), 5246000);
    store_fee_entry(&d, "refunded", "07-01", "'fee_sum':'2460.00'");
    return d;
}

static void an_old_refund_stops_a_balance_until_somebody_says_what_it_was(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_refunded_balance(state);
    char                                       correction[256];
    (void)snprintf(correction, sizeof correction,
                   "'fee_sum':'2460.00','fee_refund_of':'受理费、保全费等','about':'%s'", d.record);
    upgrade_from_release_without_stops(&d, NULL);
    assert_int_equal(cause_of_stop(&d), STOP_REFUND_UNCONFIRMED);
    assert_int_equal(d.debt.owed.total, 5000000);
    assert_true(has_task(&d, CHECK_UPGRADE_STOP) && !has_task(&d, CHECK_SUM_STOPPED));
    agree_no_change(&d);
    assert_int_equal(owed_today(&d), 5246000);
    store_fee_entry(&d, "refunded", "07-01", correction);
    assert_int_equal(owed_today(&d), 5000000);
}

static void an_old_refund_or_outlay_leaves_a_paid_balance_paid(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_refunded_balance(state);
    store_fee_entry(&d, "fee_paid", "07-02", "'fee_kind':'评估费','fee_sum':'8000.00'");
    PAY(&d, "07-05", "52460");
    assert_int_equal(owed_today(&d), STOPPED);
    upgrade_from_release_without_stops(&d, "2025-07-05");
    assert_int_equal(owed_today(&d), 0);
    assert_true(d.debt.is_paid && d.debt.owed.overpaid == 0);
}

static void an_outlay_stands_beside_the_judged_sums(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    PAY(&d, "07-01", "30000");
    const int64_t judged = owed_today(&d);
    store_fee_entry(&d, "fee_paid", "06-20", "'fee_kind':'评估费','fee_sum':'8000.00'");
    assert_int_equal(owed_today(&d), judged + 800000);
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-07-03','amount':'3000','way':'" COSTS_FROM_PAYER "'}");
    assert_int_equal(owed_today(&d), judged + 500000);
    store_fee_entry(&d, "refunded", "07-04",
                    "'fee_sum':'1000.00','fee_refund_of':'执行中垫付的费用'");
    assert_int_equal(owed_today(&d), judged + 400000);
    assert_int_equal(d.debt.calculated.sums.balances[OWED_OUTLAYS], 400000);
    confirm_balance(&d, BALANCE("07-11", HALF ",'outlays':'2500'"));
    assert_int_equal(owed_today(&d), 5250000);
}

static void a_case_is_paid_only_with_its_outlays(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_awarded(state);
    store_fee_entry(&d, "fee_paid", "06-20", "'fee_kind':'评估费','fee_sum':'8000.00'");
    PAY(&d, "06-23", "115346.32");
    assert_int_equal(owed_today(&d), 500000);
    assert_int_equal(d.debt.owed.daily_increase, 0);
    store_fee_entry(&d, "refunded", "07-04", "'fee_sum':'8000.00'");
    assert_int_equal(owed_today(&d), 0);
    assert_int_equal(d.debt.owed.overpaid, 300000);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_balance_says_how_much_of_the_instalments_it_has_met),
        INSTALLED_TEST(a_stop_keeps_the_last_sum_and_is_never_paid),
        INSTALLED_TEST(a_letter_needs_a_reason_and_says_that_its_sum_is_provisional),
        INSTALLED_TEST(a_balance_counts_once_another_person_has_approved_it),
        INSTALLED_TEST(confirming_the_calculated_figures_changes_nothing),
        INSTALLED_TEST(what_a_balance_did_not_know_stops_the_sum_again),
        INSTALLED_TEST(a_balance_reopens_a_paid_debt_and_leaves_earlier_cash_alone),
        INSTALLED_TEST(an_early_publication_is_one_task_with_or_without_a_part),
        INSTALLED_TEST(a_differing_paper_stops_only_an_unpaid_debt),
        INSTALLED_TEST(a_waiver_stops_the_sum_until_a_balance_has_it),
        INSTALLED_TEST(a_waiver_stops_nothing_once_reversed_or_after_the_last_payment),
        INSTALLED_TEST(an_old_refund_stops_a_balance_until_somebody_says_what_it_was),
        INSTALLED_TEST(an_old_refund_or_outlay_leaves_a_paid_balance_paid),
        INSTALLED_TEST(an_outlay_stands_beside_the_judged_sums),
        INSTALLED_TEST(a_case_is_paid_only_with_its_outlays),
        INSTALLED_TEST(a_typed_number_proves_no_difference),
        INSTALLED_TEST(a_transfer_may_be_typed_twice),
        INSTALLED_TEST(what_would_stop_a_claim_stops_a_judged_sum),
        INSTALLED_TEST(what_a_release_passed_over_joins_the_list_of_old_stops),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
