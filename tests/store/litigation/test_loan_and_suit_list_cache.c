/* What the list of suits shows: it is stale when records or filings have changed, and then
 * only. */
#include "store/litigation/loan_and_suit_list_cache.h"

#include "store/litigation/loan_change_feed.h"
#include "store/litigation/suit_table.h"
#include "store/people/user_account.h"
#include "store/store_fixture.h"

enum { MAX = 10 };

struct seen {
    size_t                   n;
    struct cached_list_entry list[MAX];
};

static enum gz_err see_overview(void *ctx, const struct cached_list_entry *o)
{
    struct seen *s = ctx;
    assert_true(s->n < MAX);
    s->list[s->n] = *o;
    s->list[s->n++].encrypted_entry = (struct buf){0};
    return GZ_OK;
}

static struct seen stale_suits(void)
{
    struct seen s = {0};
    size_t      all;
    assert_ok(list_cache_visit_stale_suits(db, MAX, see_overview, &s, &all));
    assert_int_equal(all, s.n);
    return s;
}

static void take_notice(uint64_t n, struct matter *m)
{
    DEFER(record_fini) struct record r = record_n(n, m->id, m->last_seq + 1);
    struct event                     e = {BYTES_LIT("core"), bytes_str(r.uuid), {0}};
    memcpy(r.kind, "loan.notice", sizeof "loan.notice");
    assert_ok(record_add(db, &r, &e));
    assert_ok(matter_advance(db, m, 1, r.fingerprint));
}

static void put_overview(struct cached_list_entry o, const char *sealed)
{
    assert_ok(buf_add_str(&o.encrypted_entry, sealed));
    assert_ok(list_cache_put(db, &o));
    cached_list_entry_fini(&o);
}

/* The loan is not listed while its suit stands; the suit is made anew with each draft, and with
 * each record. */
static void a_suit_takes_the_loan_s_place(void **)
{
    struct matter  m;
    struct seen    unsued = {0}, own = {0};
    struct account a = {
        .role = ROLE_OFFICER, .name = "a", .person = "x", .branch = "x", .password = "x"};
    struct suit suit = {.reference = "S1", .state = SUIT_DRAFTING, .version = 1, .drafted_ms = 5};
    assert_ok(db_begin(db));
    add_matter(1, &m);
    put_overview((struct cached_list_entry){.matter_id = m.id, .source_version = 1}, "in default");
    assert_ok(account_add(db, &a));
    suit.matter_id = m.id;
    suit.drafted_by = a.id;
    assert_ok(suit_add(db, &suit));
    assert_ok(list_cache_visit_unsued_loans(db, see_overview, &unsued));
    assert_true(unsued.n == 1 && stale_suits().n == 0);

    suit.state = SUIT_DRAFTED;
    assert_ok(suit_update(db, &suit));
    struct seen s = stale_suits();
    assert_ok(list_cache_visit_unsued_loans(db, see_overview, &unsued));
    assert_true(unsued.n == 1 && s.n == 1 && s.list[0].suit_id == suit.id);
    assert_ok(list_cache_visit_stale_suits_of_loan(db, m.id, see_overview, &own));
    assert_true(own.n == 1 && own.list[0].suit_id == suit.id);
    assert_true(own.list[0].source_version == s.list[0].source_version &&
                own.list[0].filing_version == s.list[0].filing_version);
    put_overview(s.list[0], "in brief");
    assert_int_equal(stale_suits().n, 0);
    suit.drafted_ms = 6;
    assert_ok(suit_update(db, &suit));
    assert_int_equal(stale_suits().n, 1);
    put_overview(stale_suits().list[0], "in brief");
    take_notice(2, &m);
    assert_int_equal(stale_suits().n, 1);

    suit.state = SUIT_DROPPED;
    assert_ok(suit_update(db, &suit));
    assert_ok(list_cache_visit_unsued_loans(db, see_overview, &unsued));
    assert_int_equal(unsued.n, 2);
    assert_ok(db_commit(db));
}

static void robots_go_by_themselves_where_somebody_was_reminded(void **)
{
    struct matter m;
    struct seen   s = {0};
    assert_ok(db_begin(db));
    add_matter(1, &m);
    put_overview((struct cached_list_entry){.matter_id = m.id, .source_version = 1}, "in default");
    assert_ok(list_cache_visit_loans_needing_robot_data(db, MAX, see_overview, &s));
    assert_int_equal(s.n, 0);
    take_notice(2, &m);
    assert_ok(list_cache_visit_loans_needing_robot_data(db, MAX, see_overview, &s));
    assert_int_equal(s.n, 1);
    assert_ok(db_commit(db));
}

static void changes_come_in_their_order(void **)
{
    struct matter m[3];
    struct seen   s = {0};
    assert_ok(db_begin(db));
    for (size_t i = 0; i < COUNT_OF(m); i++) {
        add_matter(i, &m[i]);
        put_overview((struct cached_list_entry){.matter_id = m[i].id}, "x");
    }
    put_overview((struct cached_list_entry){.matter_id = m[0].id, .source_version = 1}, "y");
    assert_ok(db_commit(db));
    assert_ok(list_cache_visit_changed_entries(db, 2, see_overview, &s));
    assert_int_equal(s.n, 2);
    assert_true(s.list[0].matter_id == m[2].id && s.list[1].matter_id == m[0].id);
}

static enum gz_err see_matter(void *ctx, int64_t matter_id)
{
    return see_overview(ctx, &(struct cached_list_entry){.matter_id = matter_id});
}

static void changes_name_the_loans_to_look_at(void **)
{
    struct matter late, other, sound;
    struct seen   changed = {0};
    int64_t       place = 0;
    assert_ok(db_begin(db));
    add_matter(1, &late);
    add_matter(2, &other);
    add_matter(3, &sound);
    put_overview((struct cached_list_entry){.matter_id = late.id, .source_version = 1}, "x");
    assert_ok(loan_change_feed_visit_after(db, &place, see_matter, &changed));
    assert_int_equal(changed.n, 0);
    for (size_t i = 1; i <= 2; i++) {
        assert_ok(list_cache_invalidate_loan(db, late.id));
        assert_ok(loan_change_feed_visit_after(db, &place, see_matter, &changed));
        assert_true(changed.n == i && changed.list[i - 1].matter_id == late.id);
    }
    assert_ok(matter_set_key(db, &other)); /* wrapped anew, as all are with a new master key */
    sound.wrapped_key[0] = 0;
    sound.wrapped_key_n = MATTER_ERASED_SIZE;
    assert_ok(matter_set_key(db, &sound));
    assert_ok(loan_change_feed_visit_after(db, &place, see_matter, &changed));
    assert_true(changed.n == 3 && changed.list[2].matter_id == sound.id);
    assert_ok(db_commit(db));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(robots_go_by_themselves_where_somebody_was_reminded),
        STORE_TEST(a_suit_takes_the_loan_s_place), STORE_TEST(changes_come_in_their_order),
        STORE_TEST(changes_name_the_loans_to_look_at)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
