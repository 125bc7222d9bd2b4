/* Invents the true payments of a suit, what its claim and its court knew of them, and how the books
 * took them in: late, under a later day, in parts, reversed and booked anew. Amounts repeat, and
 * often equal the claim's costs. Days count from the claim's last day. */
#pragma once
#include <stdlib.h>

#include "check.h"
#include "vector.h"

enum { STORY_PAYMENTS_MAX = 5, STORY_DRAFTED = 1, STORY_DECIDED = 67, STORY_END = 260 };

struct true_payment {
    int32_t day;
    int64_t fen;
    bool    is_counted;  /* by the claim */
    bool    is_deducted; /* by the claim or the court */
};
struct story_booking {
    int32_t day, recorded_on, reversed_on; /* reversed_on is STORY_END + 1 if it stands */
    int64_t fen;
};
struct payment_story {
    uint64_t             random;
    struct true_payment  payments[STORY_PAYMENTS_MAX];
    size_t               payments_n;
    struct story_booking bookings[4 * STORY_PAYMENTS_MAX];
    size_t               bookings_n;
    int32_t              entered_on; /* when the officer enters the judgment */
    int32_t              balance_on; /* when staff confirm a balance of that day; 0: never */
    bool                 has_other_cut, has_list_of_court;
};

static inline int story_draw(struct payment_story *s, int below)
{
    return (int)((draw(&s->random) >> 11) % (uint64_t)below);
}

/* All days of one payment leave the same remainder, by which the officer recognises it. */
static inline const struct true_payment *story_payment_of_day(const struct payment_story *s,
                                                              int32_t                     day)
{
    return &s->payments[(day + 100) % STORY_PAYMENTS_MAX];
}

static inline int32_t story_later_day(struct payment_story *s, int32_t day)
{
    return day + STORY_PAYMENTS_MAX * (1 + story_draw(s, 16));
}

static inline void story_book(struct payment_story *s, struct story_booking b)
{
    if (story_draw(s, 6) == 0) {
        struct story_booking part = b;
        b.fen -= part.fen = b.fen / 4;
        s->bookings[s->bookings_n++] = part;
    }
    s->bookings[s->bookings_n++] = b;
}

static inline void story_add_payment(struct payment_story *s)
{
    static const int64_t amounts[] = {300000, 300000, 300000, 290000, 500000, 80000};
    struct true_payment *p = &s->payments[s->payments_n];
    p->day = STORY_PAYMENTS_MAX * (story_draw(s, 26) - 6) + (int32_t)s->payments_n++;
    p->fen = amounts[story_draw(s, 6)];
    struct story_booking first = {p->day, p->day, STORY_END + 1, p->fen};
    const int            delay = story_draw(s, 8);
    if (delay < 2) first.recorded_on = story_later_day(s, p->day);
    if (delay == 0) first.day = first.recorded_on;
    if (story_draw(s, 4) == 0)
        first.reversed_on =
            story_later_day(s, first.recorded_on < 5 ? p->day % 5 + 10 : first.recorded_on);
    if (first.reversed_on > STORY_END) first.reversed_on = STORY_END + 1;
    const bool is_never_booked = delay == 2 && story_draw(s, 3) == 0;
    p->is_counted = !is_never_booked && first.day <= 0 && first.recorded_on < STORY_DRAFTED;
    p->is_deducted = p->is_counted || (p->day <= STORY_DECIDED && story_draw(s, 2) == 0);
    if (is_never_booked) return;
    story_book(s, first);
    const int again = story_draw(s, 4);
    if (first.reversed_on > STORY_END || again == 0) return;
    story_book(s, (struct story_booking){again == 1 ? first.day : first.reversed_on,
                                         first.reversed_on, STORY_END + 1, p->fen});
}

static inline struct payment_story story_draw_case(uint64_t seed)
{
    struct payment_story s = {.random = seed * 0x9e3779b97f4a7c15 + 1};
    for (int n = 1 + story_draw(&s, STORY_PAYMENTS_MAX); n > 0; n--) story_add_payment(&s);
    s.entered_on = STORY_DECIDED + story_draw(&s, 30);
    s.balance_on = story_draw(&s, 5) == 0 ? s.entered_on + 1 + story_draw(&s, 60) : 0;
    s.has_other_cut = story_draw(&s, 2) == 0;
    s.has_list_of_court = story_draw(&s, 4) == 0;
    return s;
}

/* What the court has taken off the claim for payments. */
static inline int64_t story_deducted_by_court(const struct payment_story *s)
{
    int64_t sum = 0;
    for (const struct true_payment *p = s->payments; p < s->payments + s->payments_n; p++)
        if (p->is_deducted && !p->is_counted) sum += p->fen;
    return sum;
}

static inline bool story_booking_reduces_debt(const struct payment_story *s,
                                              const struct story_booking *b, int32_t today)
{
    return b->recorded_on <= today && b->reversed_on > today &&
           !story_payment_of_day(s, b->day)->is_deducted;
}
