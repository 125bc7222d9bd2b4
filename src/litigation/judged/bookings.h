/* Gives each booked payment its place: in the sums from which a debt starts, or after them. The
 * sums have a list of the payments that they allow for, and nothing is inferred from their size.
 * Amounts are fen, and days are counted since 1970. Pure. */
#pragma once
#include "litigation/memory_pool.h"

/* A payment or a part of one as the books have it, after duplicates and transfers are matched. */
struct booking {
    const char *record;
    int32_t     day;
    int64_t     fen;
    int32_t     reversed_on; /* 0: it stands */
    /* The parts of one payment (payment_parts.h) share its key. Both are NULL if unknown. */
    const char *payment, *payer;
    size_t      further_parts_n; /* only bookings_join sets it */
};
struct bookings {
    struct booking *all;
    size_t          n;
};

enum line_source { LINE_OF_PAPER, LINE_OF_CLAIM, LINE_OF_BALANCE };
/* Money that the sums allow for. It keeps its key when the books take it in under a new record. */
struct deducted_line {
    const char      *key;
    int32_t          day;
    int64_t          fen;
    enum line_source source;
    /* bookings_place sets the other members. */
    int64_t          open; /* what no standing booking covers; 0 if a person has closed the line */
    int64_t          lost; /* the smallest of its bookings that no longer stands, or 0 */
    const char      *payment; /* of the booking that has made the line, or NULL */
};
struct deducted_lines {
    struct deducted_line *all;
    size_t                n;
};
struct line_keys {
    const char **all;
    size_t       n;
};

enum deduction_answer {
    ANSWER_NOT_DEDUCTED,
    ANSWER_DEDUCTED, /* The booking makes a line of its own, whose key is bookings_key. */
    ANSWER_IS_LINE
};
/* What is known of one booking. It holds for this record, day and amount. */
struct placement {
    struct booking        booking;
    enum deduction_answer answer;
    enum line_source      source; /* of the line that ANSWER_DEDUCTED makes */
    /* For ANSWER_IS_LINE, the lines that the booking covers, in this order. For
     * ANSWER_NOT_DEDUCTED, the open lines that the person saw. */
    struct line_keys      lines;
    bool                  is_declined; /* The court has said that it is not deducted. */
};
struct placements {
    struct placement *all; /* A later one replaces an earlier one about the same booking. */
    size_t            n;
};

/* A judgment, a settlement or a balance. */
struct debt_start {
    int32_t               made_on;
    int32_t               claimed_until; /* The sums were meant to have all payments up to it. */
    bool                  is_complete;   /* There is no further line. */
    struct deducted_lines lines;         /* those that were stated without a booking */
    struct placements     placements;
    struct line_keys      closed; /* lines that will never be booked */
};

enum booking_place { BOOKING_ASKED, BOOKING_IN_SUMS, BOOKING_AFTER_SUMS };
struct placed_booking {
    struct booking     booking;
    enum booking_place place;  /* A reversed booking reduces no debt, whatever its place. */
    enum line_source   source; /* of its line, if it is in the sums */
    bool               is_declined;
};
struct booking_places {
    struct placed_booking *all; /* in the order of the bookings */
    size_t                 n;
    struct deducted_lines  lines; /* the stated lines, and then those that bookings have made */
};

/* The first of these rules that fits a booking applies:
 * 1. It is linked to a line that has room for it: in the sums.
 * 2. Nobody has answered, and it has an open line's day and open amount, with the rest of its
 *    payment, alone, or with the other such bookings of its day: in the sums.
 * 3. It was said not to be deducted: after the sums, or asked if another line has opened since.
 * 4. A line is open, or it is dated up to claimed_until: asked.
 * 5. It is dated after made_on, or the list is complete: after the sums.
 * 6. Otherwise it is asked.
 * A reversed booking up to made_on is asked about if the list is incomplete, unless another booking
 * or a stated line has its day and amount. Asked bookings that total at most one yuan are after the
 * sums. The result is in the pool, and is incomplete if that has failed. */
struct booking_places bookings_place(const struct debt_start *start, struct bookings bookings,
                                     struct memory_pool *pool);

/* Whether both belong to one payment, and both stand or both are reversed. */
bool            bookings_are_one_payment(struct booking a, struct booking b);
bool            bookings_are_one_line(const struct deducted_line *a, const struct deducted_line *b);
/* These return a list in the pool with each payment once, under its first part's record or key. */
struct bookings bookings_join(struct bookings parts, struct memory_pool *pool);
struct deducted_lines bookings_join_lines(struct deducted_lines parts, struct memory_pool *pool);

/* Whether the line is open by more than a yuan. */
bool        bookings_may_take_line(const struct deducted_line *line);
/* Whether the books have reversed or changed a booking of the line, and nothing has replaced it.
 * The money may have bounced. */
bool        bookings_have_left_line(const struct deducted_line *line);
bool        bookings_are_same(struct booking a, struct booking b);
/* Whether ANSWER_DEDUCTED about this booking has made the line. */
bool        bookings_is_own_line(struct booking b, const struct deducted_line *line);
/* Returns a name without spaces for the booking's record, day and amount. */
const char *bookings_key(struct booking b, struct memory_pool *pool);
