/* What is shown about an entered operative part and its paper: the doubts that stop the sum, the
 * mark on the pages, and what the reviewer reads. */
#pragma once
#include "app/litigation/history/staff_judgment_entries.h"
#include "app/litigation/history/loan_history.h"
#include "app/litigation/history/received_decision.h"

/* Whether the paper has the part's text, or a person has checked the part beside it. */
bool        paper_doubts_is_shown(const struct operative_part *p);
/* Returns the entry's mark, or that of the court's waiting part if `entry` is NULL. */
const char *paper_doubts_label(const struct decision_shelf *shelf,
                               const struct judgment_entry *entry);
/* Whether the entry's check still holds, and no value or sentence disagrees with the paper or is
 * unanswered. */
bool paper_doubts_are_none(const struct decision_shelf *shelf, const struct judgment_entry *entry);

/* Stops the sum for what an older release has left open, and for a paper that contradicts the
 * current entry and that its officer has not seen. That paper is read, so this may run Poppler and
 * OCR. It also checks unpaid entries of versions that read no paper, but does not recognise their
 * scans. It checks nothing after a correcting ruling, nor an entry that repeats data which the
 * court has compared. The suit must have its operative part. */
enum gz_err paper_doubts_stop_sum(const struct litigation_context *l, struct loan_history *h,
                                  struct suit_in_history *suit);
/* Appends a sentence for each reason and answer of the judge and the officer. `entry` may be NULL.
 */
enum gz_err paper_doubts_describe_for_reviewer(const struct suit_in_history *suit,
                                               const struct judgment_entry *entry, struct buf *out);
