/* What is shown about an entered operative part and its paper: the doubts that stop the sum, the
 * mark on the pages, and what the reviewer reads. */
#pragma once
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/received_decision.h"

/* Whether the paper has the part's text, or a person has checked the part beside it. */
bool        paper_doubts_is_shown(const struct operative_part *p);
/* Returns the entry's mark, or that of the court's waiting part if `entry` is NULL. */
const char *paper_doubts_label(const struct decision_shelf *shelf,
                               const struct judgment_entry *entry);
/* Whether the entry's check still holds, and no value or sentence disagrees with the paper or is
 * unanswered. */
bool paper_doubts_are_none(const struct decision_shelf *shelf, const struct judgment_entry *entry);

/* Appends a sentence for each reason and answer of the judge and the officer. `entry` may be NULL.
 */
enum gz_err paper_doubts_describe_for_reviewer(const struct suit_in_history *suit,
                                               const struct judgment_entry *entry, struct buf *out);

/* An entered operative part names the papers that it was confirmed against: the court's data, and
 * the correcting rulings. Any other such paper stops the sum until a person answers it. */

/* Appends the names of all the suit's rulings, as `answered_stops` of an entry has them. */
enum gz_err later_papers_add_names(const struct suit_in_history *suit, struct buf *out);
/* Returns the day of the judgment that a ruling can correct, which is absent if it is unknown. */
struct date later_papers_first_day(const struct loan_history *h, const char *suit);
