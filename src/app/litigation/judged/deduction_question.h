/* The one question about deducted payments (settle/payment_places.h). The form for an operative
 * part asks it where the sums differ from the claim, and the case's page asks it about later
 * bookings. */
#pragma once
#include "app/litigation/judged/enter_judgment_details.h"

#define DEDUCTION_NEEDS_REVIEWER "起诉或核定余额时应已计入的还款，须由复核人确认"

struct deduction_question {
    struct placed_start   placed;
    const char           *record; /* of the part or balance; "" while the part is being entered */
    /* The payments that this person answers for, and the open lines, each with all its parts. */
    struct bookings       asked, asked_parts;
    struct deducted_lines open, open_parts;
    size_t                left_to_reviewer;
    bool                  asks_for_lines; /* whether the paper deducts money that is not listed */
};
static inline bool deduction_question_is_empty(const struct deduction_question *q)
{
    return q->asked.n == 0 && !q->asks_for_lines;
}

/* The questions are in the pool. The first is about a part that is being entered. */
struct deduction_question deduction_question_of_part(const struct decided_suit_context *s,
                                                     const struct operative_part       *part,
                                                     struct memory_pool                *pool);
/* `payment` is the record of a booking whose answer is corrected, or "" for all that are asked. */
struct deduction_question deduction_question_of_case(const struct decided_suit_context *s,
                                                     const struct account *who, const char *payment,
                                                     struct memory_pool *pool);
/* Whether the page offers to correct what is known of this payment. */
bool                      deduction_question_may_correct(const struct suit_in_history  *suit,
                                                         const struct received_payment *m);

/* These return new values: the sentences above the form, its fields, and the members that the
 * answer must send along. */
json_t     *deduction_question_says(const struct deduction_question *q);
json_t     *deduction_question_fields(const struct deduction_question *q);
json_t     *deduction_question_with(const struct deduction_question *q);
/* Reads the answer into the lines and placements of *said. GZ_MALFORMED or GZ_CONFLICT, with *why:
 * it is missing, contradicts itself, or is about other payments. */
enum gz_err deduction_question_read(const struct deduction_question *q, const json_t *request,
                                    struct date today, struct memory_pool *pool,
                                    struct debt_start *said, struct buf *why);

/* Returns the principal that the part's sums have deducted after that answer, sorted by day. */
struct dated_sums deduction_question_repaid_principal(const struct decided_suit_context *s,
                                                      const struct operative_part       *part,
                                                      const struct debt_start           *said,
                                                      struct memory_pool                *pool);

/* The acts of the case's page. The second says that the open line `line` will never be booked. */
enum gz_err deduction_question_answer(struct judgment_entry_request *x);
enum gz_err deduction_question_close_line(struct judgment_entry_request *x);
