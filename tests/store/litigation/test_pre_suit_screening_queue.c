/* Which loan is looked at when, and what a look that was overtaken may still store. */
#include "store/litigation/pre_suit_screening_queue.h"

#include "store/litigation/loan_change_feed.h"
#include "store/litigation/loan_and_suit_list_cache.h"
#include "store/store_fixture.h"

enum { NOW_MS = 100000, LATER_MS = 200000, MAX = 4 };

struct due {
    size_t                        n;
    struct loan_due_for_screening list[MAX];
};

static void take_kind(struct matter *m, const char *kind)
{
    static uint64_t                  n = 100;
    DEFER(record_fini) struct record r = record_n(++n, m->id, m->last_seq + 1);
    struct event                     e = {BYTES_LIT("core"), bytes_str(r.uuid), {0}};
    (void)snprintf(r.kind, sizeof r.kind, "%s", kind);
    assert_ok(record_add(db, &r, &e));
    assert_ok(matter_advance(db, m, 1, r.fingerprint));
}

static struct due due_with(struct screening_queue_progress to)
{
    struct screening_queue_progress from;
    struct due                      d;
    assert_ok(screening_queue_get_progress(db, &from));
    assert_ok(newest_record_id_get(db, &to.last_record_id));
    assert_ok(loan_change_feed_last_position(db, &to.last_change_number));
    assert_ok(screening_queue_enqueue_changed_loans(db, &from, &to));
    assert_ok(screening_queue_list_due(db, NOW_MS, d.list, MAX, &d.n));
    return d;
}

static struct due due_now(void)
{
    return due_with((struct screening_queue_progress){0});
}

static bool is_overtaken(const struct loan_due_for_screening *look, int64_t next_ms)
{
    bool is = false;
    assert_ok(screening_queue_reschedule(db, look, next_ms, &is));
    return is;
}

static void end_all(struct due d)
{
    for (size_t i = 0; i < d.n; i++) assert_false(is_overtaken(&d.list[i], LATER_MS));
}

/* Three loans that were looked at, of which the first is listed. */
static void add_loans(struct matter m[3])
{
    DEFER(cached_list_entry_fini) struct cached_list_entry o = {.source_version = 1};
    assert_ok(db_begin(db));
    for (size_t i = 0; i < 3; i++) {
        add_matter(i, &m[i]);
        take_kind(&m[i], "loan.drawdown");
    }
    end_all(due_now());
    o.matter_id = m[0].id;
    assert_ok(buf_add_str(&o.encrypted_entry, "in default"));
    assert_ok(list_cache_put(db, &o));
}

static void news_come_first_for_loans_that_are_listed_then_the_newest(void **)
{
    struct matter m[3], undrawn;
    size_t        later = 0;
    add_loans(m);
    add_matter(9, &undrawn);
    take_kind(&undrawn, "loan.contract");
    take_kind(&m[1], "case.exhibit");
    assert_int_equal(due_now().n, 0);
    assert_ok(screening_queue_count_due(db, LATER_MS, &later));
    assert_int_equal(later, 3);
    for (size_t i = 0; i < 3; i++) take_kind(&m[i], "loan.repayment");
    const struct due d = due_now();
    assert_true(d.n == 3 && d.list[0].loan_id == m[0].id && d.list[1].loan_id == m[2].id);
    struct due rest = {.list[0].loan_id = m[0].id};
    assert_ok(screening_queue_list_due_in_loan_id_order(db, NOW_MS, rest.list, MAX, &rest.n));
    assert_true(rest.n == 2 && rest.list[0].loan_id == m[1].id);
    assert_ok(db_commit(db));
}

static void imported_loans_wait_for_older_news(void **)
{
    struct matter m[3];
    add_loans(m);
    take_kind(&m[1], "loan.repayment");
    take_kind(&m[0], "case.ledger");
    const struct due d = due_now();
    assert_true(d.n == 2 && d.list[0].loan_id == m[1].id);
    assert_ok(db_commit(db));
}

static void what_comes_during_a_look_gets_another(void **)
{
    struct matter m[3];
    add_loans(m);
    take_kind(&m[1], "loan.repayment");
    const struct due first = due_now();
    take_kind(&m[1], "loan.repayment");
    const struct due second = due_now();
    assert_false(is_overtaken(&first.list[0], SCREENING_GONE));
    assert_int_equal(due_now().n, 1);
    end_all(second);
    assert_true(is_overtaken(&first.list[0], NOW_MS));
    assert_int_equal(due_now().n, 0);
    assert_ok(db_commit(db));
}

static void one_that_waits_for_the_courts_goes_before_a_night_s_work(void **)
{
    struct matter m[3];
    add_loans(m);
    const struct due all = due_with((struct screening_queue_progress){.default_rules_hash = 1});
    assert_true(all.n == 3 && all.list[2].loan_id == m[2].id);
    assert_false(is_overtaken(&all.list[2], NOW_MS - 1));
    const struct due d = due_with((struct screening_queue_progress){.default_rules_hash = 1});
    assert_true(d.n == 3 && d.list[0].loan_id == m[2].id && d.list[1].loan_id == m[0].id);
    assert_ok(db_commit(db));
}

static void other_answers_are_about_listed_loans_and_other_terms_about_all(void **)
{
    struct matter m[3];
    add_loans(m);
    struct due d = due_with((struct screening_queue_progress){.settings_hash = 1, .day = 5});
    assert_true(d.n == 1 && d.list[0].loan_id == m[0].id);
    end_all(d);
    d = due_with(
        (struct screening_queue_progress){.settings_hash = 1, .default_rules_hash = 1, .day = 5});
    assert_true(d.n == 3 && d.list[0].loan_id == m[0].id);
    end_all(d);
    d = due_with((struct screening_queue_progress){
        .settings_hash = 1, .default_rules_hash = 1, .day = 4}); /* the clock went back */
    assert_int_equal(d.n, 3);
    assert_ok(db_commit(db));
}

static void a_destroyed_loan_is_looked_at_once_more(void **)
{
    struct matter                            m[3];
    struct loan_facts_for_pre_suit_screening signs;
    add_loans(m);
    assert_ok(get_loan_facts_for_pre_suit_screening(db, m[0].id, &signs));
    assert_true(signs.has_drawdown && signs.has_list_entry && !signs.has_debtor_notice &&
                !signs.has_suits);
    m[0].wrapped_key[0] = 0;
    m[0].wrapped_key_n = MATTER_ERASED_SIZE;
    assert_ok(matter_set_key(db, &m[0]));
    const struct due d = due_now();
    assert_ok(get_loan_facts_for_pre_suit_screening(db, m[0].id, &signs));
    assert_true(d.n == 1 && !signs.has_drawdown && signs.has_list_entry);
    assert_false(is_overtaken(&d.list[0], SCREENING_GONE));
    assert_int_equal(due_with((struct screening_queue_progress){.default_rules_hash = 1}).n, 2);
    assert_ok(db_commit(db));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(news_come_first_for_loans_that_are_listed_then_the_newest),
        STORE_TEST(imported_loans_wait_for_older_news),
        STORE_TEST(what_comes_during_a_look_gets_another),
        STORE_TEST(one_that_waits_for_the_courts_goes_before_a_night_s_work),
        STORE_TEST(other_answers_are_about_listed_loans_and_other_terms_about_all),
        STORE_TEST(a_destroyed_loan_is_looked_at_once_more)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
