#include "litigation/judged/bookings.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "litigation/loan/loan_note.h"

bool bookings_are_same(struct booking a, struct booking b)
{
    return a.day == b.day && a.fen == b.fen && strcmp(a.record, b.record) == 0;
}

struct booking_key {
    char text[128];
};
static struct booking_key key_of_booking(struct booking b)
{
    struct booking_key key;
    (void)snprintf(key.text, sizeof key.text, "%s/%" PRId32 "/%" PRId64, b.record, b.day, b.fen);
    return key;
}

const char *bookings_key(struct booking b, struct memory_pool *pool)
{
    return pool_copy_string(pool, bytes_str(key_of_booking(b).text));
}

bool bookings_is_own_line(struct booking b, const struct deducted_line *line)
{
    return b.day == line->day && b.fen == line->fen &&
           strcmp(key_of_booking(b).text, line->key) == 0;
}

static bool is_reversed(const struct placed_booking *b)
{
    return b->booking.reversed_on != 0;
}

bool bookings_may_take_line(const struct deducted_line *line)
{
    return line->open > LOAN_LITTLE_FEN;
}

bool bookings_have_left_line(const struct deducted_line *line)
{
    return line->lost > LOAN_LITTLE_FEN && line->open >= line->lost;
}

static bool has_key(struct line_keys keys, const char *key)
{
    POOL_EACH(one, keys)
        if (strcmp(*one, key) == 0) return true;
    return false;
}

static const struct placement *newest_placement(const struct debt_start *start, struct booking b)
{
    for (size_t i = start->placements.n; i-- > 0;)
        if (bookings_are_same(start->placements.all[i].booking, b))
            return &start->placements.all[i];
    return NULL;
}

/* --- the parts of one payment ----------------------------------------------------------------- */

static bool is_same_payment(const char *a, const char *b)
{
    return a != NULL && b != NULL && strcmp(a, b) == 0;
}

bool bookings_are_one_payment(struct booking a, struct booking b)
{
    return (is_same_payment(a.payment, b.payment) || bookings_are_same(a, b)) &&
           (a.reversed_on == 0) == (b.reversed_on == 0);
}

bool bookings_are_one_line(const struct deducted_line *a, const struct deducted_line *b)
{
    return is_same_payment(a->payment, b->payment) || strcmp(a->key, b->key) == 0;
}

struct bookings bookings_join(struct bookings parts, struct memory_pool *pool)
{
    struct bookings payments = {0};
    POOL_EACH(part, parts) {
        struct booking *whole = NULL;
        POOL_EACH(one, payments)
            if (bookings_are_one_payment(*one, *part)) whole = one;
        if (whole == NULL) {
            POOL_APPEND(pool, payments, part);
            continue;
        }
        whole->fen += part->fen;
        whole->further_parts_n++;
    }
    return payments;
}

struct deducted_lines bookings_join_lines(struct deducted_lines parts, struct memory_pool *pool)
{
    struct deducted_lines lines = {0};
    POOL_EACH(part, parts) {
        struct deducted_line *whole = NULL;
        POOL_EACH(one, lines)
            if (is_same_payment(one->payment, part->payment)) whole = one;
        if (whole == NULL) {
            POOL_APPEND(pool, lines, part);
            continue;
        }
        whole->fen += part->fen;
        whole->open += part->open;
    }
    return lines;
}

/* --- linking bookings to lines ---------------------------------------------------------------- */

/* Returns NULL if the books no longer have the booking with this day and amount. */
static struct placed_booking *find_booking(const struct booking_places *places, struct booking b)
{
    POOL_EACH(one, *places)
        if (bookings_are_same(one->booking, b)) return one;
    return NULL;
}

/* Lets `fen` of the booking cover the line. A booking that no longer stands leaves it open. */
static void cover_line(struct deducted_line *line, struct placed_booking *b, int64_t fen)
{
    if (b != NULL)
        *b = (struct placed_booking){b->booking, BOOKING_IN_SUMS, .source = line->source};
    if (b != NULL && !is_reversed(b)) line->open -= fen;
    else if (line->lost == 0 || fen < line->lost) line->lost = fen;
}

static void add_own_line(struct booking_places *places, const struct placement *p,
                         struct memory_pool *pool)
{
    const struct booking   b = p->booking;
    struct deducted_line   line = {bookings_key(b, pool), b.day, b.fen, p->source, .open = b.fen};
    struct placed_booking *booked = find_booking(places, b);
    if (booked != NULL) line.payment = booked->booking.payment;
    cover_line(&line, booked, b.fen);
    POOL_APPEND(pool, places->lines, &line);
}

static void link_to_named_lines(struct booking_places *places, const struct placement *p)
{
    struct placed_booking *b = find_booking(places, p->booking);
    int64_t                room = 0, left = p->booking.fen;
    POOL_EACH(line, places->lines) room += has_key(p->lines, line->key) ? line->open : 0;
    if (room < left) return;
    POOL_EACH(line, places->lines) {
        const int64_t share = left < line->open ? left : line->open;
        if (share == 0 || !has_key(p->lines, line->key)) continue;
        cover_line(line, b, share);
        left -= share;
    }
}

static bool is_unanswered_on_day(const struct debt_start *start, const struct placed_booking *b,
                                 int32_t day)
{
    return b->booking.day == day && b->place != BOOKING_IN_SUMS &&
           newest_placement(start, b->booking) == NULL;
}

static int64_t unanswered_fen_of_payment(const struct debt_start     *start,
                                         const struct booking_places *places, struct booking part)
{
    int64_t sum = 0;
    POOL_EACH(b, *places)
        if (is_unanswered_on_day(start, b, part.day) && bookings_are_one_payment(b->booking, part))
            sum += b->booking.fen;
    return sum;
}

/* Books often divide one payment among notes, or into principal and interest. A standing booking
 * comes before a reversed one, which only shows that the line has lost its money. */
static void link_by_day_and_amount(const struct debt_start *start, struct booking_places *places,
                                   struct deducted_line *line, bool of_reversed)
{
    const struct placed_booking *equal = NULL, *whole = NULL;
    int64_t                      of_day = 0;
    POOL_EACH(b, *places) {
        if (is_reversed(b) != of_reversed || !is_unanswered_on_day(start, b, line->day)) continue;
        of_day += b->booking.fen;
        if (equal == NULL && b->booking.fen == line->open) equal = b;
        if (whole == NULL && unanswered_fen_of_payment(start, places, b->booking) == line->open)
            whole = b;
    }
    if (whole == NULL && equal == NULL && of_day != line->open) return;
    POOL_EACH(b, *places) {
        if (is_reversed(b) != of_reversed || !is_unanswered_on_day(start, b, line->day)) continue;
        if (whole != NULL ? bookings_are_one_payment(b->booking, whole->booking)
                          : equal == NULL || b == equal)
            cover_line(line, b, b->booking.fen);
    }
}

static void link_bookings(const struct debt_start *start, struct booking_places *places,
                          struct memory_pool *pool)
{
    POOL_EACH(p, start->placements)
        if (p->answer == ANSWER_DEDUCTED && p == newest_placement(start, p->booking))
            add_own_line(places, p, pool);
    POOL_EACH(p, start->placements)
        if (p->answer == ANSWER_IS_LINE && p == newest_placement(start, p->booking))
            link_to_named_lines(places, p);
    POOL_EACH(line, places->lines) {
        if (line->open > 0) link_by_day_and_amount(start, places, line, false);
        if (line->open > 0) link_by_day_and_amount(start, places, line, true);
        if (has_key(start->closed, line->key)) line->open = 0;
    }
}

/* --- placing the other bookings --------------------------------------------------------------- */

static bool was_line_ruled_out(const struct debt_start *start, struct booking b, const char *key)
{
    POOL_EACH(p, start->placements)
        if (p->answer == ANSWER_NOT_DEDUCTED && bookings_are_same(p->booking, b) &&
            has_key(p->lines, key))
            return true;
    return false;
}

static bool is_standing_booking_asked(const struct debt_start *start, struct deducted_lines lines,
                                      struct booking b)
{
    const struct placement *said = newest_placement(start, b);
    POOL_EACH(line, lines)
        if (bookings_may_take_line(line) && !was_line_ruled_out(start, b, line->key)) return true;
    if (said != NULL && said->answer == ANSWER_NOT_DEDUCTED) return false;
    return b.day <= start->claimed_until || (b.day <= start->made_on && !start->is_complete);
}

/* The paper may have deducted the payment before its reversal. If the books have taken it in again
 * under the same day, that booking speaks for it, as does a stated line. */
static bool is_reversed_booking_asked(const struct debt_start     *start,
                                      const struct booking_places *places,
                                      const struct placed_booking *b)
{
    if (start->is_complete || b->booking.day > start->made_on) return false;
    POOL_EACH(line, start->lines)
        if (line->day == b->booking.day && line->fen >= b->booking.fen) return false;
    POOL_EACH(other, *places)
        if (other->booking.day == b->booking.day && other->booking.fen == b->booking.fen &&
            (!is_reversed(other) || other < b))
            return false;
    return newest_placement(start, b->booking) == NULL;
}

struct booking_places bookings_place(const struct debt_start *start, struct bookings bookings,
                                     struct memory_pool *pool)
{
    struct booking_places places = {0};
    int64_t               asked = 0;
    POOL_EACH(b, bookings) POOL_APPEND(pool, places, &(struct placed_booking){.booking = *b});
    POOL_EACH(stated, start->lines) {
        const struct deducted_line line = {stated->key, stated->day, stated->fen, stated->source,
                                           .open = stated->fen};
        POOL_APPEND(pool, places.lines, &line);
    }
    link_bookings(start, &places, pool);
    POOL_EACH(b, places) {
        if (b->place == BOOKING_IN_SUMS) continue;
        const bool is_asked = is_reversed(b)
                                  ? is_reversed_booking_asked(start, &places, b)
                                  : is_standing_booking_asked(start, places.lines, b->booking);
        b->place = is_asked ? BOOKING_ASKED : BOOKING_AFTER_SUMS;
        const struct placement *said = newest_placement(start, b->booking);
        b->is_declined = said != NULL && said->is_declined;
        asked += is_asked ? b->booking.fen : 0;
    }
    POOL_EACH(b, places)
        if (b->place == BOOKING_ASKED && asked <= LOAN_LITTLE_FEN) b->place = BOOKING_AFTER_SUMS;
    return places;
}
