/* What the list of suits shows: it is stale when records, round or filings have changed, and then
 * only. */
#include "store/litigation/overview.h"

#include "store/litigation/loan_change.h"
#include "store/litigation/suit.h"
#include "store/people/account.h"
#include "store/store_fixture.h"

enum { ROUND = 7, MAX = 10 };

struct seen {
    size_t          n;
    struct overview list[MAX];
};

static enum gz_err see_overview(void *ctx, const struct overview *o)
{
    struct seen *s = ctx;
    assert_true(s->n < MAX);
    s->list[s->n] = *o;
    s->list[s->n++].sealed = (struct buf){0};
    return GZ_OK;
}

static struct seen stale_loans(uint64_t round, size_t *all)
{
    struct seen s = {0};
    assert_ok(overview_stale_loans(db, round, MAX, see_overview, &s, all));
    return s;
}

static struct seen stale_suits(void)
{
    struct seen s = {0};
    size_t      all;
    assert_ok(overview_stale_suits(db, MAX, see_overview, &s, &all));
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

static void put_overview(struct overview o, const char *sealed)
{
    assert_ok(buf_add_str(&o.sealed, sealed));
    assert_ok(overview_put(db, &o));
    overview_fini(&o);
}

static void a_loan_is_stale_until_it_is_made(void **state)
{
    struct matter late, other;
    size_t        all;
    (void)state;
    assert_ok(db_begin(db));
    add_matter(1, &late);
    add_matter(2, &other);
    assert_ok(take_in(3, &other, NULL)); /* nobody has been reminded: no loan in default */
    take_notice(4, &late);
    struct seen s = stale_loans(ROUND, &all);
    assert_true(s.n == 1 && all == 1 && s.list[0].matter_id == late.id);
    assert_true(s.list[0].basis == 1 && s.list[0].round == ROUND);
    put_overview(s.list[0], "first");
    assert_int_equal(stale_loans(ROUND, &all).n, 0);
    assert_int_equal(stale_loans(ROUND + 1, &all).n, 1); /* another day */

    take_notice(5, &late);
    s = stale_loans(ROUND, &all);
    assert_true(s.n == 1 && s.list[0].basis == 2);
    put_overview(s.list[0], "second");
    assert_ok(db_commit(db));
    DEFER(overview_fini) struct overview o = {0};
    assert_ok(overview_get(db, late.id, 0, &o));
    assert_true(o.place == 2 && bytes_eq(buf_bytes(&o.sealed), BYTES_LIT("second")));
    assert_err(overview_get(db, other.id, 0, &o), GZ_MISSING);
    assert_sound();
}

static void what_was_forgotten_while_it_was_made_is_made_again(void **state)
{
    struct matter m;
    size_t        all;
    (void)state;
    assert_ok(db_begin(db));
    add_matter(1, &m);
    take_notice(2, &m);
    put_overview((struct overview){.matter_id = m.id, .basis = 1, .round = ROUND}, "x");
    struct seen s = stale_loans(ROUND + 1, &all);
    assert_ok(overview_forget_loan(db, m.id));
    assert_ok(overview_put_listed(db, &s.list[0]));
    s = stale_loans(ROUND + 1, &all);
    assert_int_equal(s.n, 1);
    assert_ok(overview_put_listed(db, &s.list[0]));
    assert_int_equal(stale_loans(ROUND + 1, &all).n, 0);
    DEFER(overview_fini) struct overview o = {0};
    assert_ok(overview_get(db, m.id, 0, &o));
    assert_int_equal(o.place, 3); /* who has followed to place 2 sees it */
    assert_ok(db_commit(db));
}

static void a_destroyed_loan_is_made_once_more(void **state)
{
    struct matter m;
    size_t        all;
    (void)state;
    assert_ok(db_begin(db));
    add_matter(1, &m);
    take_notice(2, &m);
    put_overview((struct overview){.matter_id = m.id, .basis = 1, .round = ROUND}, "who it was");
    m.wrapped_key[0] = 0;
    m.wrapped_key_n = MATTER_ERASED_SIZE;
    assert_ok(matter_set_key(db, &m));
    assert_int_equal(stale_loans(ROUND, &all).n, 1);
    put_overview((struct overview){.matter_id = m.id, .basis = 1, .round = ROUND}, "");
    assert_int_equal(stale_loans(ROUND + 1, &all).n, 0);
    assert_ok(db_commit(db));
}

/* The loan is not screened while its suit stands; the suit is made anew with each draft. */
static void a_suit_takes_the_loan_s_place(void **state)
{
    struct matter  m;
    size_t         all;
    struct account a = {
        .role = ROLE_OFFICER, .name = "a", .person = "x", .branch = "x", .password = "x"};
    struct suit suit = {.reference = "S1", .state = SUIT_DRAFTING, .version = 1, .drafted_ms = 5};
    (void)state;
    assert_ok(db_begin(db));
    add_matter(1, &m);
    take_notice(2, &m);
    assert_ok(account_add(db, &a));
    suit.matter_id = m.id;
    suit.drafted_by = a.id;
    assert_ok(suit_add(db, &suit));
    assert_true(stale_loans(ROUND, &all).n == 1 && stale_suits().n == 0);

    suit.state = SUIT_DRAFTED;
    assert_ok(suit_set(db, &suit));
    struct seen s = stale_suits();
    assert_true(stale_loans(ROUND, &all).n == 0 && s.n == 1 && s.list[0].suit_id == suit.id);
    struct seen own = {0};
    assert_ok(overview_stale_of(db, m.id, ROUND, see_overview, &own));
    assert_true(own.n == 1 && own.list[0].suit_id == suit.id);
    assert_true(own.list[0].basis == s.list[0].basis && own.list[0].round == s.list[0].round);
    put_overview(s.list[0], "in brief");
    assert_int_equal(stale_suits().n, 0);
    suit.drafted_ms = 6;
    assert_ok(suit_set(db, &suit));
    assert_int_equal(stale_suits().n, 1);

    suit.state = SUIT_DROPPED;
    assert_ok(suit_set(db, &suit));
    assert_int_equal(stale_loans(ROUND, &all).n, 1);
    assert_ok(db_commit(db));
}

static void changes_come_in_their_order(void **state)
{
    struct matter m[3];
    struct seen   s = {0};
    (void)state;
    assert_ok(db_begin(db));
    for (size_t i = 0; i < COUNT_OF(m); i++) {
        add_matter(i, &m[i]);
        put_overview((struct overview){.matter_id = m[i].id}, "x");
    }
    put_overview((struct overview){.matter_id = m[0].id, .basis = 1}, "y");
    assert_ok(db_commit(db));
    assert_ok(overview_changes(db, 2, see_overview, &s));
    assert_int_equal(s.n, 2);
    assert_true(s.list[0].matter_id == m[2].id && s.list[1].matter_id == m[0].id);
}

static enum gz_err see_matter(void *ctx, int64_t matter_id)
{
    return see_overview(ctx, &(struct overview){.matter_id = matter_id});
}

static void news_name_the_loans_to_look_at(void **state)
{
    struct matter late, other, sound;
    struct seen   news = {0}, stale = {0}, changed = {0};
    int64_t       record = 0, place = 0;
    (void)state;
    assert_ok(db_begin(db));
    add_matter(1, &late);
    add_matter(2, &other);
    add_matter(3, &sound);
    take_notice(4, &late);
    take_notice(5, &other);
    assert_ok(loan_records_last(db, &record));
    assert_ok(take_in(6, &sound, NULL));
    assert_ok(take_in(7, &late, NULL));
    for (int i = 0; i < 2; i++) assert_ok(loan_records_after(db, &record, see_matter, &news));
    assert_true(news.n == 1 && news.list[0].matter_id == late.id);

    assert_ok(overview_stale_of(db, sound.id, ROUND, see_overview, &stale));
    assert_ok(overview_stale_of(db, late.id, ROUND, see_overview, &stale));
    assert_true(stale.n == 1 && stale.list[0].matter_id == late.id);
    put_overview(stale.list[0], "x");
    assert_ok(overview_stale_of(db, late.id, ROUND, see_overview, &stale));
    assert_ok(loan_changes_after(db, &place, see_matter, &changed));
    assert_true(stale.n == 1 && changed.n == 0);

    for (size_t i = 1; i <= 2; i++) {
        assert_ok(overview_forget_loan(db, late.id));
        assert_ok(loan_changes_after(db, &place, see_matter, &changed));
        assert_true(changed.n == i && changed.list[i - 1].matter_id == late.id);
    }
    assert_ok(matter_set_key(db, &other)); /* wrapped anew, as all are with a new master key */
    sound.wrapped_key[0] = 0;
    sound.wrapped_key_n = MATTER_ERASED_SIZE;
    assert_ok(matter_set_key(db, &sound));
    assert_ok(loan_changes_after(db, &place, see_matter, &changed));
    assert_true(changed.n == 3 && changed.list[2].matter_id == sound.id);
    assert_ok(db_commit(db));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(a_loan_is_stale_until_it_is_made),
        STORE_TEST(what_was_forgotten_while_it_was_made_is_made_again),
        STORE_TEST(a_destroyed_loan_is_made_once_more),
        STORE_TEST(a_suit_takes_the_loan_s_place),
        STORE_TEST(changes_come_in_their_order),
        STORE_TEST(news_name_the_loans_to_look_at)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
