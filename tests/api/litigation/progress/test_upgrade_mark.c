/* A case that an earlier release had as paid, although today's rules leave some of it open. */
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/debt/loan_debt.h"

#include "app/litigation/history_fixture.h"
#include "app/litigation/upgrade_fixture.h"

#define DESK DEFER(judged_desk_fini) struct judged_desk d = open_paid(state, "109000")

#define REPAY(on, amount, more) record_repayment(d.sued.loan, "2025-" on, amount, "0.00", more)

/* That release put the first payment wholly on the principal. */
static struct judged_desk open_paid(void **state, const char *transfer)
{
    struct judged_desk d = open_desk(state, "2025-07-11", DOCKET(IN_FORCE));
    char               typed[128];
    take_step(&d, enter_judgment, "{}");
    record_repayment(d.sued.loan, "2025-06-05", "2000.00", "0.00", ",'transaction_no':'T1'");
    (void)snprintf(typed, sizeof typed, "{'on':'2025-06-23','amount':'%s','way':'法院执行款'}",
                   transfer);
    take_step(&d, enter_received_enforcement_money, typed);
    read_debt(&d);
    struct suit_in_history *suit = d.history->suits.all;
    suit->paid_on = day_of_text("2025-06-23");
    POOL_EACH(r, suit->receipts)
        r->parts = (struct payment_breakdown){.principal = payment_breakdown_total(r->parts)};
    cache_history(&d);
    return d;
}

/* Also checks that the cache of lists agrees. */
static bool is_as_before(struct judged_desk *d)
{
    DEFER(loan_history_free) struct loan_history *cached = NULL;
    struct loan_debt                              debt;
    read_debt(d);
    DEFER(json_unref) json_t *kept = loan_history_encode(d->history);
    assert_ok(loan_history_decode(kept, &cached));
    assert_ok(loan_debt_on_day(cached, (struct debt_suit_and_party_filter){0}, cached->day, &debt));
    assert_int_equal(debt.sums.paid_on, d->debt.calculated.sums.paid_on);
    POOL_EACH(r, d->debt.suit->receipts)
        if (r->parts.principal != payment_breakdown_total(r->parts)) return false;
    return debt.sums.paid_on == date_to_days(day_of_text("2025-06-23")) && debt.sums.total == 0 &&
           debt.sums.overpaid == 0 && d->debt.suit->enforce_from.year == 0;
}

static void a_paid_case_stays_paid_until_a_new_payment(void **state)
{
    DESK;
    assert_false(is_as_before(&d));
    const int64_t open = d.debt.owed.total;
    assert_true(open > 100000);
    run_upgrade_step(&d);
    assert_true(is_as_before(&d));
    upgrade_bank(&d); /* the next one */
    assert_true(is_as_before(&d));
    REPAY("07-11", "100.00", ",'channel':'手机银行'");
    assert_false(is_as_before(&d));
    assert_int_equal(d.debt.owed.total, open - 10000);
}

static void a_paid_case_is_not_overpaid(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_paid(state, "115000");
    read_debt(&d);
    assert_true(d.debt.owed.overpaid > 0);
    run_upgrade_step(&d);
    assert_true(is_as_before(&d));
}

static void a_late_booking_and_a_waiver_are_no_new_payment(void **state)
{
    DESK;
    run_upgrade_step(&d);
    REPAY("06-30", "109000.00", "");
    REPAY("07-01", "500.00", ",'channel':'减免'");
    assert_true(is_as_before(&d));
    assert_int_equal(d.debt.recovered, 11100000);
}

static void a_reversal_ends_the_mark(void **state)
{
    DESK;
    run_upgrade_step(&d);
    REPAY("07-10", "2000.00", ",'reverses':'T1'");
    assert_false(is_as_before(&d));
    assert_true(d.debt.owed.total > 300000);
}

static void taking_the_transfer_back_ends_the_mark(void **state)
{
    DESK;
    run_upgrade_step(&d);
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'有误'}");
    read_debt(&d);
    assert_true(d.debt.owed.total > 10900000);
}

static void a_corrected_judgment_ends_the_mark(void **state)
{
    DESK;
    run_upgrade_step(&d);
    (void)snprintf(d.record, sizeof d.record, "%s",
                   judgment_current_operative_part(d.history, "S")->record);
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'错了','costs':'2900'}");
    assert_false(is_as_before(&d));
    assert_false(d.debt.is_paid);
}

static void a_history_that_awaited_its_refresh_has_not_seen_a_reversal(void **state)
{
    DESK;
    struct db *db = litigation_of(&d).db;
    assert_ok(db_begin(db));
    assert_ok(DB_RUN(db, "INSERT INTO loan_look VALUES (?, -1, 1)", d.sued.suit.matter_id));
    assert_ok(db_commit(db));
    run_upgrade_step(&d);
    assert_true(is_as_before(&d));
    REPAY("07-10", "2000.00", ",'reverses':'T1'");
    assert_ok(db_begin(db));
    assert_ok(DB_RUN(db, "UPDATE look_feed SET after_record = (SELECT max(id) FROM record)"));
    assert_ok(db_commit(db));
    run_upgrade_step(&d);
    assert_false(is_as_before(&d));
}

static void a_damaged_copy_leaves_the_case_to_todays_rules(void **state)
{
    DESK;
    struct db *db = litigation_of(&d).db;
    run_upgrade_step(&d);
    assert_ok(db_begin(db));
    assert_ok(DB_RUN(db, "UPDATE history_before_75 SET sealed = x'00'"));
    assert_ok(db_commit(db));
    assert_false(is_as_before(&d));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_paid_case_stays_paid_until_a_new_payment),
        INSTALLED_TEST(a_paid_case_is_not_overpaid),
        INSTALLED_TEST(a_late_booking_and_a_waiver_are_no_new_payment),
        INSTALLED_TEST(a_reversal_ends_the_mark),
        INSTALLED_TEST(taking_the_transfer_back_ends_the_mark),
        INSTALLED_TEST(a_corrected_judgment_ends_the_mark),
        INSTALLED_TEST(a_history_that_awaited_its_refresh_has_not_seen_a_reversal),
        INSTALLED_TEST(a_damaged_copy_leaves_the_case_to_todays_rules),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
