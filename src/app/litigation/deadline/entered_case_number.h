/* Asks about an entered case number that does not fit its step, that another debtor's suit has at
 * that court, that differs from the number on its proof, or that is another court's
 * (entered_court.h). Staff answer in NUMBER_REASON_KEY. */
#pragma once
#include "app/litigation/deadline/enter_deadline_event.h"
#include "store/litigation/case_number_index.h"

struct entered_case_number {
    struct case_number_row row;         /* Its loan is 0 if there is nothing to claim. */
    size_t                 others_n;    /* the other loans' rows that the check has seen */
    bool                   is_answered; /* staff have given a reason */
};
/* Call this outside a transaction, with *out zeroed. GZ_CONFLICT: x->why has the question.
 * GZ_MALFORMED, with x->why: the proof holds several cases' papers, even if no number is entered.
 * GZ_BUSY, with x->why: the proof cannot be read now. */
enum gz_err entered_case_number_check(const struct deadline_action_request *x,
                                      const struct manual_entry            *old,
                                      const struct loan_event              *event,
                                      struct entered_case_number           *out);
/* Adds the number to the index in the entry's transaction, since the next entry may come before the
 * background job does so. GZ_CONFLICT, with x->why: another loan has got it since the check. */
enum gz_err entered_case_number_claim(const struct deadline_action_request *x,
                                      const struct entered_case_number     *number);

/* Visits the other loans' suits that have this suit's court, its trial's number and one of its
 * defendants. Unlike shared_case.h, this also finds suits that were drafted here. */
typedef enum gz_err joined_suit_visitor(const void *ctx, const struct suit_in_history *other,
                                        const struct manual_entries *entries);
enum gz_err         entered_case_number_visit_joined(const struct deadline_action_request *x,
                                                     const struct suit_in_history         *suit,
                                                     joined_suit_visitor *visit, const void *ctx);
