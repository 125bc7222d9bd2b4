/* An entered operative part names the papers that it was confirmed against: the court's data, and
 * the correcting rulings. Any other such paper stops the sum until a person answers it. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* Adds staff's entries to course.corrections. An entry of the day of a reported ruling is that
 * ruling. The suit must have its entries. */
void        later_papers_add_entered(struct loan_history *h, struct suit_in_history *suit);
/* Adds the stops. The suit must have its operative part, compared with the court's. */
void        later_papers_stop_sum(struct loan_history *h, struct suit_in_history *suit);
/* Appends the names of all the suit's rulings, as `answered_stops` of an entry has them. */
enum gz_err later_papers_add_names(const struct suit_in_history *suit, struct buf *out);
/* Returns the day of the judgment that a ruling can correct, which is absent if it is unknown. */
struct date later_papers_first_day(const struct loan_history *h, const char *suit);

static inline bool later_papers_are_open(const struct suit_in_history *suit)
{
    return debt_stop_has_cause(suit, STOP_CORRECTION) || debt_stop_has_cause(suit, STOP_NEWER_DATA);
}
