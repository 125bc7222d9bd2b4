/* A suit's JSON as facts: what follows from the examples, and what is no suit at all. */
#include "litigation/suit_json_reader.h"

#include <stdio.h>
#include <stdlib.h>

#include "check.h"
#include "litigation/suit_claim_amounts.h"

static const char *folder;

struct opened {
    struct buf                    json;
    struct arena                  arena;
    struct suit_document_problems defects;
    struct suit_facts             suit;
};

static enum gz_err read_json(struct opened *o)
{
    o->arena =
        (struct arena){malloc(suit_json_arena_size(o->json.n)), 0, suit_json_arena_size(o->json.n)};
    o->defects.arena = &o->arena;
    return suit_read_from_json(buf_bytes(&o->json), &o->defects, &o->suit);
}

static const struct suit_derived *open_example(const char *name, struct opened *o)
{
    char path[1000];
    snprintf(path, sizeof path, "%s/papers/%s.json", folder, name);
    FILE *f = fopen(path, "r");
    assert_non_null(f);
    assert_ok(buf_reserve(&o->json, 100000));
    o->json.n = fread(o->json.p, 1, 100000, f);
    fclose(f);
    assert_ok(read_json(o));
    assert_int_equal(o->defects.n, 0);
    return o->suit.derived;
}

static void opened_fini(struct opened *o)
{
    buf_fini(&o->json);
    free(o->arena.p);
}

static void assert_date(struct date d, int year, int month, int day)
{
    if (d.year != year || d.month != month || d.day != day)
        fail_msg("%d-%d-%d, not %d-%d-%d", d.year, d.month, d.day, year, month, day);
}

static void a_shop_and_its_guarantor(void **)
{
    DEFER(opened_fini) struct opened o = {0};
    const struct suit_derived       *d = open_example("trader-matured", &o);
    const struct suit_party         *shop = o.suit.defendants.first;
    assert_date(d->last, 2026, 11, 30);
    assert_date(d->paid_through, 2026, 8, 20); /* 2,000.00 covers two periods of three */
    assert_int_equal(d->overdue_days, 133);
    assert_true(d->matured && !d->rates_differ && !shop->is_person);
    assert_int_equal(d->borrowers.n, 1);
    assert_int_equal(d->guarantees.n, 1);
    assert_int_equal(d->pages, 34);
    assert_true(bytes_eq(d->terms->penalty_surcharge, BYTES_LIT("50"))); /* not written there */
}

static void a_shop_without_a_name(void **)
{
    DEFER(opened_fini) struct opened o = {0};
    open_example("trader-no-name", &o);
    const struct suit_party *p = o.suit.defendants.first;
    assert_true(p->is_person && bytes_eq(p->name, BYTES_LIT("谢桂英")));
    assert_true(bytes_eq(p->id_number, p->shop_operator->id_number));
}

static void notes_of_two_rates(void **)
{
    DEFER(opened_fini) struct opened o = {0};
    const struct suit_derived       *d = open_example("revolving-four-notes", &o);
    const struct suit_interest_base *later = d->later_penalty.first;
    char                             text[MONEY_TEXT_SIZE];
    assert_true(d->rates_differ);
    assert_int_equal(d->later_penalty.n, 2);
    assert_string_equal(money_encode(later[0].base, text), "323409.52");
    assert_date(d->paid_through, 2026, 4, 20); /* of the three notes on which nothing was paid */
}

static void nothing_was_ever_paid(void **)
{
    DEFER(opened_fini) struct opened o = {0};
    assert_int_equal(open_example("guarantee-ending", &o)->paid_through.year, 0);
}

static void what_is_no_suit(void **)
{
    static const char *const bad[] = {"", "[]", "{", "{\"court\":\"a\"} x", "{\"a\":\"\\u0000\"}"};
    for (size_t i = 0; i < COUNT_OF(bad); i++) {
        DEFER(opened_fini) struct opened o = {0};
        assert_ok(buf_add_str(&o.json, bad[i]));
        assert_err(read_json(&o), GZ_MALFORMED);
    }
    DEFER(opened_fini) struct opened o = {0};
    assert_ok(buf_add_str(&o.json, "{}"));
    assert_ok(read_json(&o));
    assert_true(o.defects.n > 10 && o.defects.blocking_n == o.defects.n && o.suit.derived == NULL);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_shop_and_its_guarantor), cmocka_unit_test(a_shop_without_a_name),
        cmocka_unit_test(notes_of_two_rates),       cmocka_unit_test(nothing_was_ever_paid),
        cmocka_unit_test(what_is_no_suit),
    };
    if (argc < 2) return 1;
    folder = argv[1];
    RUN_TESTS(tests);
}
