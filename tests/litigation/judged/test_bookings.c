/* With true answers, a payment is never lost and never deducted twice. */
#include "litigation/judged/bookings.h"

#include <stdio.h>
#include <string.h>

#include "litigation/judged/payment_story.h"

#define STANDING(record, day, yuan) {record, day, .fen = (yuan) * 100}
#define REVERSED(record, day, yuan) {record, day, (yuan) * 100, .reversed_on = 200}
#define LIST(type, ...) {(type[]){__VA_ARGS__}, sizeof((type[]){__VA_ARGS__}) / sizeof(type)}
#define BOOKS(...)      ((struct bookings)LIST(struct booking, __VA_ARGS__))
#define LINES(...)      ((struct deducted_lines)LIST(struct deducted_line, __VA_ARGS__))
#define ANSWERS(...)    ((struct placements)LIST(struct placement, __VA_ARGS__))
#define KEYS(...)       LIST(const char *, __VA_ARGS__)

/* One letter for each booking: in the sums, after them, or a question. An x follows for each line
 * that the books have left. */
static void assert_places(const struct debt_start *start, struct bookings books, const char *want)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct booking_places         places = bookings_place(start, books, &pool);
    char                                got[32] = "";
    POOL_EACH(b, places) got[b - places.all] = "?ia"[b->place];
    POOL_EACH(line, places.lines)
        if (bookings_have_left_line(line)) got[strlen(got)] = 'x';
    assert_string_equal(got, want);
}

static void days_decide_only_outside_the_time_of_the_suit(void **)
{
    struct debt_start     start = {.made_on = 67, .claimed_until = 10};
    const struct bookings books = BOOKS(STANDING("a", 10, 500), STANDING("b", 11, 500),
                                        STANDING("c", 67, 500), STANDING("d", 68, 500));
    assert_places(&start, books, "???a");
    start.is_complete = true;
    assert_places(&start, books, "?aaa");
}

static void a_yuan_in_all_is_not_asked_about(void **)
{
    const struct debt_start start = {.made_on = 67};
    assert_places(&start, BOOKS({"a", 5, .fen = 60}, {"b", 6, .fen = 40}), "aa");
    assert_places(&start, BOOKS({"a", 5, .fen = 60}, {"b", 6, .fen = 41}), "??");
}

static void a_line_takes_the_bookings_of_its_day_and_amount(void **)
{
    const struct debt_start start = {67, .is_complete = true,
                                     .lines = LINES({"L", 25, .fen = 500000})};
    assert_places(&start, BOOKS(STANDING("a", 25, 5000), STANDING("b", 25, 5000)), "ia");
    assert_places(&start, BOOKS(STANDING("a", 25, 4000), STANDING("b", 25, 1000)), "ii");
    assert_places(&start, BOOKS(STANDING("a", 25, 4000), STANDING("b", 90, 1000)), "??");
    assert_places(&start, BOOKS(REVERSED("a", 25, 5000), STANDING("b", 25, 5000)), "ai");
    assert_places(&start, BOOKS(REVERSED("a", 25, 5000)), "ix");
}

static void a_reversal_opens_the_line_and_the_answers_since(void **)
{
    struct placement said[] = {
        {STANDING("a", 25, 10000), .answer = ANSWER_DEDUCTED},
        {STANDING("b", 90, 300), .answer = ANSWER_NOT_DEDUCTED},
        {STANDING("c", 95, 9950), ANSWER_IS_LINE, .lines = KEYS("a/25/1000000")},
        {STANDING("b", 90, 300), ANSWER_NOT_DEDUCTED, .lines = KEYS("a/25/1000000")}};
    struct debt_start     start = {.made_on = 67, .placements = {said, 2}};
    const struct bookings books =
        BOOKS(REVERSED("a", 25, 10000), STANDING("b", 90, 300), STANDING("c", 95, 9950));
    assert_places(&start, BOOKS(STANDING("a", 25, 10000), STANDING("b", 90, 300)), "ia");
    assert_places(&start, books, "i??x");
    start.placements.n = 3;
    assert_places(&start, books, "i?i");
    start.placements.n = 4;
    assert_places(&start, books, "iai");
    start.placements.n = 2;
    start.closed = (struct line_keys)KEYS("a/25/1000000");
    assert_places(&start, books, "iaa");
}

static void an_answer_lapses_with_the_day_or_the_amount(void **)
{
    const struct debt_start start = {
        .made_on = 67, .placements = ANSWERS({STANDING("a", 25, 700), .answer = ANSWER_DEDUCTED})};
    assert_places(&start, BOOKS(STANDING("a", 90, 700)), "?x");
    assert_places(&start, BOOKS(STANDING("a", 25, 7000)), "?x");
    assert_places(&start, BOOKS(STANDING("twin", 25, 700)), "i");
}

static void a_booking_never_exceeds_its_lines(void **)
{
    struct placement said = {STANDING("a", 90, 5000), ANSWER_IS_LINE, .lines = KEYS("K", "L")};
    const struct debt_start start = {
        67, .lines = LINES({"K", 5, .fen = 300000}, {"L", 6, .fen = 200000}),
        .placements = {&said, 1}};
    assert_places(&start, BOOKS(STANDING("a", 90, 5000), STANDING("b", 91, 5000)), "ia");
    said.lines.n = 1;
    assert_places(&start, BOOKS(STANDING("a", 90, 5000)), "?");
}

static void an_incomplete_list_may_have_a_reversed_payment(void **)
{
    struct debt_start start = {.made_on = 67};
    assert_places(&start, BOOKS(REVERSED("a", 25, 500), REVERSED("b", 68, 500)), "?a");
    assert_places(&start, BOOKS(REVERSED("a", 25, 500), STANDING("b", 25, 500)), "a?");
    start.is_complete = true;
    assert_places(&start, BOOKS(REVERSED("a", 25, 500)), "a");
}

/* --- generated cases -------------------------------------------------------------------------- */

struct played_story {
    struct payment_story story;
    struct debt_start    start;
    struct memory_pool   pool;
};

static struct bookings books_on(struct played_story *x, int32_t today)
{
    struct bookings books = {0};
    for (size_t i = 0; i < x->story.bookings_n; i++) {
        const struct story_booking *b = &x->story.bookings[i];
        const char                  record[] = {(char)('a' + i), 0};
        const struct booking one = {pool_copy_string(&x->pool, bytes_str(record)), b->day, b->fen,
                                    .reversed_on = b->reversed_on <= today ? b->reversed_on : 0};
        if (b->recorded_on <= today) POOL_APPEND(&x->pool, books, &one);
    }
    return books;
}

static void answer_truly(struct played_story *x, struct booking b, struct deducted_lines lines)
{
    const struct true_payment *paid = story_payment_of_day(&x->story, b.day);
    struct placement           said = {b, .answer = ANSWER_NOT_DEDUCTED};
    POOL_EACH(line, lines)
        if (line->open > 0 &&
            (!paid->is_deducted || story_payment_of_day(&x->story, line->day) == paid))
            POOL_APPEND(&x->pool, said.lines, &line->key);
    if (paid->is_deducted) said.answer = said.lines.n > 0 ? ANSWER_IS_LINE : ANSWER_DEDUCTED;
    POOL_APPEND(&x->pool, x->start.placements, &said);
}

static bool is_asked_about(const struct played_story *x, struct booking_places places,
                           const struct true_payment *paid)
{
    POOL_EACH(b, places)
        if (b->place == BOOKING_ASKED && story_payment_of_day(&x->story, b->booking.day) == paid)
            return true;
    return false;
}

/* The court lists all that it has deducted. The officer adds only what he is not asked about. */
static void state_lines(struct played_story *x)
{
    const struct payment_story *s = &x->story;
    const struct bookings       drafted = books_on(x, STORY_DRAFTED - 1);
    x->start.made_on = STORY_DECIDED;
    x->start.is_complete =
        s->has_list_of_court || (!s->has_other_cut && story_deducted_by_court(s) == 0);
    POOL_EACH(b, drafted) {
        const struct placement counted = {*b, ANSWER_DEDUCTED, .source = LINE_OF_CLAIM};
        POOL_APPEND(&x->pool, x->start.placements, &counted);
    }
    const struct booking_places listed =
        bookings_place(&x->start, books_on(x, s->entered_on), &x->pool);
    for (const struct true_payment *p = s->payments; p < s->payments + s->payments_n; p++) {
        const struct deducted_line line = {
            bookings_key((struct booking){"line", p->day, .fen = p->fen}, &x->pool), p->day,
            .fen = p->fen};
        if (p->is_deducted && !p->is_counted &&
            (s->has_list_of_court || !is_asked_about(x, listed, p)))
            POOL_APPEND(&x->pool, x->start.lines, &line);
    }
}

static struct booking_places answer_all(struct played_story *x, struct bookings books)
{
    for (int round = 0; round < 3; round++) {
        const struct booking_places places = bookings_place(&x->start, books, &x->pool);
        const size_t                answered = x->start.placements.n;
        POOL_EACH(b, places)
            if (b->place == BOOKING_ASKED) answer_truly(x, b->booking, places.lines);
        if (x->start.placements.n == answered) return places;
    }
    fail_msg("The questions do not end.");
    return (struct booking_places){0};
}

static int64_t total_after_sums(struct booking_places places)
{
    int64_t fen = 0;
    POOL_EACH(b, places)
        if (b->place == BOOKING_AFTER_SUMS && b->booking.reversed_on == 0) fen += b->booking.fen;
    return fen;
}

static void check_day(struct played_story *x, int32_t today, uint64_t seed)
{
    const struct bookings       books = books_on(x, today);
    const struct booking_places places = answer_all(x, books);
    struct bookings             backwards = {0};
    int64_t                     undeducted = 0, covered = 0;
    for (size_t i = 0; i < x->story.bookings_n; i++)
        if (story_booking_reduces_debt(&x->story, &x->story.bookings[i], today))
            undeducted += x->story.bookings[i].fen;
    POOL_EACH(line, places.lines) {
        assert_in_range(line->open, 0, line->fen);
        covered += line->fen - line->open;
    }
    POOL_EACH(b, places)
        if (b->place == BOOKING_IN_SUMS && b->booking.reversed_on == 0) covered -= b->booking.fen;
    for (size_t i = books.n; i-- > 0;) POOL_APPEND(&x->pool, backwards, &books.all[i]);
    if (total_after_sums(places) != undeducted || covered != 0 ||
        total_after_sums(bookings_place(&x->start, backwards, &x->pool)) != undeducted)
        fail_msg("seed %llu, day %d", (unsigned long long)seed, today);
}

static void generated_payments_are_deducted_once(void **)
{
    for (uint64_t seed = 1; seed <= 20000; seed++) {
        struct played_story x = {.story = story_draw_case(seed)};
        state_lines(&x);
        for (int32_t today = x.story.entered_on; today <= STORY_END;
             today += 1 + story_draw(&x.story, 60))
            check_day(&x, today, seed);
        pool_fini(&x.pool);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(days_decide_only_outside_the_time_of_the_suit),
        cmocka_unit_test(a_yuan_in_all_is_not_asked_about),
        cmocka_unit_test(a_line_takes_the_bookings_of_its_day_and_amount),
        cmocka_unit_test(a_reversal_opens_the_line_and_the_answers_since),
        cmocka_unit_test(an_answer_lapses_with_the_day_or_the_amount),
        cmocka_unit_test(a_booking_never_exceeds_its_lines),
        cmocka_unit_test(an_incomplete_list_may_have_a_reversed_payment),
        cmocka_unit_test(generated_payments_are_deducted_once),
    };
    RUN_TESTS(tests);
}
