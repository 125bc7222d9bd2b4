/* A borrower hears nothing of his plan once the bank no longer asks him for money. */
#include "app/litigation/notice/remind_customers.h"

#include "app/litigation/motion/cosigned_suit.h"
#include "app/litigation/plan_fixture.h"
#include "base/beijing.h"

static struct customer_message take_message(const struct sued *x, struct time now,
                                            enum customer_message_kind kind)
{
    struct customer_message m;
    assert_ok(remind_customers(&x->l, x->suit.matter_id, now));
    assert_ok(customer_message_next_due(x->l.db, now, &m));
    assert_int_equal(m.kind, kind);
    assert_ok(db_begin(x->l.db));
    assert_ok(customer_message_remove(x->l.db, m.id));
    assert_ok(db_commit(x->l.db));
    return m;
}

/* He is told of the instalment on its eve, and of the breach today, unless `end` has happened. */
static void assert_reminders_end(struct sued *x, void (*end)(struct sued *))
{
    const struct time eve = beijing_midnight((struct date){2025, 7, 20});
    bool              is_due;
    court_enters(x, "decision", "2025-04-01", ",'result':'judgment','days':10");
    court_enters(x, "effective", "2025-04-21", "");
    store_old_plan(&x->l, x->suit.matter_id, SETTLEMENT_AGREED, "2025-07-01", "2025-07-21", 100000);
    const struct customer_message instalment = take_message(x, eve, MESSAGE_INSTALMENT);
    assert_ok(settlement_refresh(&x->l, x->suit.matter_id));
    const struct customer_message breach = take_message(x, clock_now(), MESSAGE_SETTLEMENT_CHANGED);
    end(x);
    assert_ok(is_queued_customer_message_still_needed(&x->l, &instalment, eve, &is_due));
    assert_false(is_due);
    assert_ok(is_queued_customer_message_still_needed(&x->l, &breach, clock_now(), &is_due));
    assert_false(is_due);
}

static void sell_claim(struct sued *x)
{
    record_on(x->loan, "2025-07-10", "loan.status", "'status':'债权转让'");
    publish_all(x);
}

static void complete_enforcement(struct sued *x)
{
    court_enters(x, "enforcement_ended", "2025-07-10", ",'result':'paid'");
}

static void nobody_is_reminded_of_a_plan_after_a_sale(void **state)
{
    assert_reminders_end(sued_open(state), sell_claim);
}

static void nobody_is_reminded_of_a_plan_once_enforcement_is_complete(void **state)
{
    assert_reminders_end(sued_open(state), complete_enforcement);
}

static void a_defendant_is_reminded_of_his_appeal_against_a_ruling(void **state)
{
    struct sued *x = sued_open(state);
    court_enters(x, "served", "2025-03-10", ",'party':3");
    court_enters(x, "jurisdiction_ruled", "2025-04-14", ",'party':3");
    (void)take_message(x, beijing_midnight((struct date){2025, 4, 22}), MESSAGE_APPEAL_DUE);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        SUED_TEST(a_defendant_is_reminded_of_his_appeal_against_a_ruling),
        SUED_TEST(nobody_is_reminded_of_a_plan_after_a_sale),
        SUED_TEST(nobody_is_reminded_of_a_plan_once_enforcement_is_complete)};
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    DEFER(fonts_close) struct fonts *opened = sued_fonts;
    RUN_TESTS(tests);
}
