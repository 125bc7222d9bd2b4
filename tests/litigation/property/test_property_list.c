/* The lives of things, from invented entries. A drawn life has a seed, which a failure names. */
#include "litigation/property/property_state.h"

#include <inttypes.h>
#include <stdio.h>

#include "check.h"

enum { LIVES = 3000, FIRST_DAY = 20000, THINGS_MAX = 4, FREEZES_MAX = 3 };

static struct memory_pool      pool;
static struct property_entries entries;

static struct date day(const char *text)
{
    struct date d;
    assert_ok(date_decode(bytes_str(text), &d));
    return d;
}

static const char *numbered(const char *front, size_t n)
{
    char text[32];
    (void)snprintf(text, sizeof text, "%s%04zu", front, n);
    return pool_copy_string(&pool, bytes_str(text));
}

static void begin(void)
{
    pool_fini(&pool);
    entries = (struct property_entries){0};
}

static void add(struct property_entry e)
{
    if (e.loan == NULL) e.loan = "A";
    if (e.act > PROPERTY_LEAD) e.record = e.origin = numbered("r", entries.n);
    POOL_APPEND(&pool, entries, &e);
}
#define ADD(act, when, ...)                                                                        \
    add((struct property_entry){PROPERTY_##act, .on = day(when), __VA_ARGS__})
#define HOUSE .thing = "house", .name = "房产"
#define STORED(of, text)                                                                           \
    .loan = (of), .thing = of text, .freeze = of text, .name = (text), .key = (text),              \
    .is_stored = true

static struct property_list build(void)
{
    const struct property_list list = property_list_build(entries, &pool);
    assert_false(pool.has_failed);
    return list;
}

static void assert_day(struct date d, const char *text)
{
    assert_string_equal(iso_date_text_of(d).text, text);
}

static void a_sold_house_keeps_its_freeze_until_the_ruling(void **)
{
    begin();
    ADD(FREEZE, "2024-01-25", HOUSE, .freeze = "f", .kind = FROZEN_OTHER,
        .until = day("2027-01-24"));
    ADD(SOLD, "2026-09-10", HOUSE, .measure = "sale", .fen = 100);
    struct property_list list = build();
    assert_true(list.rows.all->auction == AUCTION_BID &&
                list.freezes.all->end == FREEZE_END_STATED);
    assert_int_equal(property_measure_task(list.measures.all).wants, TASK_RULING);
    ADD(RULED, "2026-09-25", HOUSE, .measure = "sale", .freeze = "f", .is_whole = true);
    list = build();
    assert_true(property_is_gone(list.rows.all) && list.freezes.all->end == FREEZE_END_RELEASED);
    assert_day(property_measure_interest_end(list.measures.all), "2026-09-25");
    assert_int_equal(property_measure_task(list.measures.all).wants, TASK_MONEY);
    property_list_add_payment(&list, (struct property_payment){"sale", "house", .fen = 70});
    assert_int_equal(property_measure_task(list.measures.all).wants, TASK_NOTHING);
}

static void an_overlong_end_counts_to_the_lawful_one(void **)
{
    begin();
    ADD(FREEZE, "2026-12-02", HOUSE, .freeze = "f", .kind = FROZEN_DEPOSIT,
        .until = day("2029-12-01"));
    const struct property_list list = build();
    assert_day(list.freezes.all->until, "2029-12-01");
    assert_day(list.events.all->event.until, "2027-12-02");
    entries.all->is_from_sheet = true;
    assert_day(build().events.all->event.until, "2029-12-01");
}

static void a_waiting_freeze_never_lapses_and_keeps_its_end_when_it_becomes_first(void **)
{
    begin();
    ADD(FREEZE, "2023-03-01", HOUSE, .freeze = "f", .kind = FROZEN_OTHER, .is_waiting = true);
    assert_int_equal(property_freeze_state(build().freezes.all, day("2027-01-11")), FREEZE_STANDS);
    ADD(PROMOTED, "2025-06-01", HOUSE, .freeze = "f");
    assert_int_equal(property_freeze_state(build().freezes.all, day("2027-01-11")), FREEZE_LAPSED);
    entries.all[1].on = day("2026-06-01");
    assert_day(build().freezes.all->until, "2029-06-01");
}

static void a_thing_may_be_listed_again_on_the_day_on_which_it_is_unsold(void **)
{
    begin();
    ADD(MEASURE, "2027-01-25", HOUSE, .measure = "second", .measure_kind = MEASURE_SALE);
    ADD(UNSOLD, "2027-01-25", HOUSE, .measure = "result");
    ADD(MEASURE, "2026-12-20", HOUSE, .measure = "first", .measure_kind = MEASURE_AUCTION,
        .until = day("2027-01-25"));
    const struct property_list list = build();
    assert_int_equal(property_measure_by_id(&list, "first")->result, MEASURE_IS_UNSOLD);
    assert_int_equal(list.rows.all->auction, AUCTION_OFFERED);
}

static void securities_of_two_loans_are_one_unless_a_loan_has_two_such(void **)
{
    begin();
    add((struct property_entry){PROPERTY_SECURITY, "A", .thing = "a", .name = "车位",
                                .owner = "甲"});
    add((struct property_entry){PROPERTY_SECURITY, "B", .thing = "b", .name = "车位",
                                .owner = "甲"});
    struct property_list list = build();
    assert_true(list.rows.n == 1 && list.rows.all->secured_loans.n == 2);
    ADD(PARTED, "2027-01-01", .thing = "b", .other = "a");
    assert_int_equal(build().rows.n, 2);
    ADD(JOINED, "2027-01-01", .thing = "a", .other = "b");
    assert_int_equal(build().rows.n, 1);
    entries.n = 2;
    add((struct property_entry){PROPERTY_SECURITY, "B", .thing = "c", .name = "车位",
                                .owner = "甲"});
    assert_int_equal(build().rows.n, 3);
}

static void two_loans_share_a_stored_freeze_only_if_all_its_entries_are_equal(void **)
{
    begin();
    ADD(FREEZE, "2026-05-01", STORED("A", "商铺"), .until = day("2027-04-30"));
    ADD(FREEZE, "2026-05-01", STORED("B", "商铺"), .until = day("2027-04-30"));
    struct property_list list = build();
    assert_true(list.rows.n == 1 && list.freezes.n == 1 && list.events.n == 1);
    assert_true(bytes_equal_c_string(list.events.all->event.asset, "商铺"));
    ADD(FREEZE, "2027-04-01", STORED("B", "商铺"), .until = day("2028-03-31"));
    list = build();
    assert_true(list.rows.n == 2 && list.freezes.n == 2);
}

static void a_stored_sale_releases_nothing_and_doubtful_ends_keep_their_reminders(void **)
{
    begin();
    ADD(FREEZE, "2026-01-20", STORED("A", "存款"), .kind = FROZEN_DEPOSIT,
        .until = day("2029-01-19"));
    ADD(FREEZE, "2026-02-01", STORED("A", "商铺"), .until = day("2027-01-31"));
    ADD(FREEZE, "2026-02-01", STORED("A", "商铺"), .until = day("2027-12-04"));
    ADD(MEASURE, "2026-03-01", STORED("A", "商铺"), .measure = "m",
        .measure_kind = MEASURE_AUCTION);
    ADD(SOLD, "2026-04-01", STORED("A", "商铺"));
    const struct property_list list = build();
    assert_day(list.freezes.all[0].careful, "2029-01-19");
    assert_day(list.freezes.all[1].careful, "2027-12-04");
    assert_true(list.doubts.n == 2 && property_is_gone(&list.rows.all[1]));
    ADD(LIFTED, "2026-05-01", .measure = "m");
    assert_int_equal(build().rows.all[1].auction, AUCTION_DEFAULTED);
}

/* --- drawn lives ------------------------------------------------------------------------------ */

static uint64_t seed, random_state;

static int32_t below(int32_t n)
{
    random_state = random_state * 6364136223846793005u + 1442695040888963407u;
    return (int32_t)((random_state >> 33) % (uint64_t)n);
}

#define EXPECT(holds)                                                                              \
    if (!(holds)) fail_msg("seed %" PRIu64 ": %s", seed, #holds)

struct true_thing {
    const char *id;
    bool        is_gone;
    size_t      freezes_n;
    struct true_freeze {
        const char *id;
        int32_t     end;
        bool        is_waiting, is_released, is_stored;
    } freezes[FREEZES_MAX];
};

static struct property_entry entry_on(const struct true_thing *t, enum property_act act, int32_t on)
{
    return (struct property_entry){act,
                                   below(2) ? "A" : "B",
                                   .on = date_of_days(on),
                                   .thing = t->id,
                                   .name = "工资账户",
                                   .kind = FROZEN_DEPOSIT};
}

/* An earlier release knew a freeze by its loan and its name, and nothing of a rank. */
static void draw_stored_freeze(struct true_thing *t)
{
    struct true_freeze   *f = &t->freezes[t->freezes_n++];
    struct property_entry e = entry_on(t, PROPERTY_FREEZE, FIRST_DAY - 400);
    *f = (struct true_freeze){t->id, FIRST_DAY + below(900), .is_stored = true};
    e.freeze = e.key = t->id;
    e.until = date_of_days(f->end);
    e.is_stored = true;
    add(e);
}

/* A renewal is made early, and runs from the old end. Returns the day of the last entry. */
static int32_t draw_freeze(struct true_thing *t, int32_t on)
{
    struct true_freeze *f = &t->freezes[t->freezes_n++];
    *f = (struct true_freeze){numbered("f", entries.n), on, .is_waiting = below(3) == 0};
    for (int terms = 1 + below(3); terms > 0; terms--) {
        struct property_entry e = entry_on(t, PROPERTY_FREEZE, on);
        f->end += 300 + below(66);
        e.freeze = f->id;
        e.until = date_of_days(f->end);
        e.is_waiting = f->is_waiting;
        add(e);
        if (f->is_waiting && below(2) == 0) {
            e = entry_on(t, PROPERTY_PROMOTED, on + below(100));
            e.freeze = f->id;
            f->is_waiting = false;
            add(e);
        }
        on = f->end - 1 - below(30);
    }
    struct property_entry release = entry_on(t, PROPERTY_RELEASED, on);
    release.freeze = f->id;
    f->is_released = below(4) == 0;
    if (f->is_released) add(release);
    return on;
}

static void draw_sales(struct true_thing *t, int32_t on)
{
    while (!t->is_gone && below(4) != 0) {
        struct property_entry e = entry_on(t, PROPERTY_MEASURE, on += 1 + below(20));
        e.measure = numbered("m", entries.n);
        e.measure_kind = MEASURE_AUCTION;
        e.until = date_of_days(on += 30);
        if (below(3) != 0) add(e);
        e = entry_on(t, below(4) == 0 ? PROPERTY_UNSOLD : PROPERTY_SOLD, on);
        const char *sale = e.measure = numbered("s", entries.n);
        const bool  is_sold = e.act == PROPERTY_SOLD, has_defaulted = below(3) == 0;
        if (!is_sold || has_defaulted || below(3) != 0) add(e);
        if (!is_sold) continue;
        e = entry_on(t, has_defaulted ? PROPERTY_LIFTED : PROPERTY_RULED, on += below(20));
        e.measure = sale;
        t->is_gone = e.is_whole = !has_defaulted && below(2) == 0;
        for (size_t i = 0; t->is_gone && i < t->freezes_n && e.freeze == NULL; i++) {
            if (below(3) == 0) continue;
            e.freeze = t->freezes[i].id;
            t->freezes[i].is_released = true;
        }
        add(e);
    }
}

static struct true_thing draw_thing(size_t n)
{
    struct true_thing t = {.id = numbered("t", n)};
    int32_t           last = FIRST_DAY;
    if (below(3) == 0) draw_stored_freeze(&t);
    for (int more = 1 + below(2); more > 0; more--) {
        const int32_t on = draw_freeze(&t, FIRST_DAY + below(200));
        if (on > last) last = on;
    }
    draw_sales(&t, last);
    return t;
}

/* Staff enter the news in any order, and revoke what they have entered wrongly. */
static void enter_in_disorder(void)
{
    for (size_t n = entries.n, i = 0; i < n; i++) {
        struct property_entry wrong = entries.all[i];
        if (below(5) != 0) continue;
        wrong.act = below(2) ? PROPERTY_RELEASED : PROPERTY_FREEZE;
        wrong.until = date_of_days(FIRST_DAY + 5000);
        wrong.is_revoked = true;
        add(wrong);
    }
    for (size_t i = entries.n; i > 1; i--) {
        const size_t                other = (size_t)below((int32_t)i);
        const struct property_entry e = entries.all[other];
        entries.all[other] = entries.all[i - 1];
        entries.all[i - 1] = e;
    }
    for (size_t i = 0; i < entries.n; i++) entries.all[i].origin = numbered("r", i);
}

static const struct loan_event *last_event(const struct property_list   *list,
                                           const struct property_freeze *f)
{
    const struct loan_event *last = NULL;
    POOL_EACH(one, list->events)
        if (bytes_equal_c_string(one->event.asset, f->key)) {
            EXPECT(strcmp(one->loan, f->loan) == 0);
            last = &one->event;
        }
    return last;
}

static void check_thing(const struct property_list *list, const struct true_thing *t)
{
    EXPECT(property_is_gone(property_by_id(list, t->id)) == t->is_gone);
    for (const struct true_freeze *own = t->freezes; own < t->freezes + t->freezes_n; own++) {
        const struct property_freeze *f = property_freeze_by_id(list, own->id);
        const struct loan_event      *last = last_event(list, f);
        EXPECT(property_by_row(list, f->row) == property_by_id(list, t->id));
        EXPECT(last->kind == (own->is_released ? EVENT_RELEASED : EVENT_PRESERVED));
        if (own->is_released) continue;
        EXPECT(date_to_days(last->until) == own->end && f->is_waiting == own->is_waiting);
    }
    PROPERTY_EACH(m, list, measures, property_by_id(list, t->id))
        EXPECT(property_measure_task(m).wants ==
               (date_is_known(m->ruled_on) ? TASK_MONEY : TASK_NOTHING));
}

static void every_freeze_that_stands_is_reminded_of_in_any_order_of_entry(void **)
{
    for (seed = 1; seed <= LIVES; seed++) {
        struct true_thing things[THINGS_MAX];
        random_state = seed;
        begin();
        const size_t n = 1 + (size_t)below(THINGS_MAX);
        for (size_t i = 0; i < n; i++) things[i] = draw_thing(i);
        enter_in_disorder();
        const struct property_list list = build();
        EXPECT(list.rows.n == n);
        POOL_EACH(doubt, list.doubts) EXPECT(doubt->entry->is_stored);
        for (size_t i = 0; i < n; i++) check_thing(&list, &things[i]);
    }
    begin();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_sold_house_keeps_its_freeze_until_the_ruling),
        cmocka_unit_test(an_overlong_end_counts_to_the_lawful_one),
        cmocka_unit_test(a_waiting_freeze_never_lapses_and_keeps_its_end_when_it_becomes_first),
        cmocka_unit_test(a_thing_may_be_listed_again_on_the_day_on_which_it_is_unsold),
        cmocka_unit_test(securities_of_two_loans_are_one_unless_a_loan_has_two_such),
        cmocka_unit_test(two_loans_share_a_stored_freeze_only_if_all_its_entries_are_equal),
        cmocka_unit_test(a_stored_sale_releases_nothing_and_doubtful_ends_keep_their_reminders),
        cmocka_unit_test(every_freeze_that_stands_is_reminded_of_in_any_order_of_entry),
    };
    RUN_TESTS(tests);
}
