/* Stops a suit's sum where its papers, or the court's data, leave the entered orders in doubt. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/state/history.h"

/* Adds staff's entries to course.corrections. An entry of the day of a reported ruling is that
 * ruling. */
void later_papers_add_entered(struct loan_history *h, struct suit_in_history *suit);
/* Adds the stops. */
void later_papers_stop_sum(struct loan_history *h, struct suit_in_history *suit);

/* Compares the judgment's orders as staff entered them with those that the court sent. Flags the
 * suit if staff must enter or recheck the orders. If staff knowingly deviated from the court's
 * data, a reviewer must verify the entry. */
enum gz_err compare_staff_and_court_operative_parts(struct loan_history    *h,
                                                    struct suit_in_history *suit);
/* Stops the sum of an unpaid suit if the court warns that its paper contradicts the data. */
void        court_operative_part_heed_warning(struct loan_history *h, struct suit_in_history *suit);

/* Stops the sum for what an older release has left open, and for a paper that contradicts the
 * current entry and that its officer has not seen. That paper is read, so this may run Poppler and
 * OCR. It also checks unpaid entries of versions that read no paper, but does not recognise their
 * scans. It checks nothing after a correcting ruling, nor an entry that repeats data which the
 * court has compared. */
enum gz_err paper_doubts_stop_sum(const struct loan_sources *s, struct loan_history *h,
                                  struct suit_in_history *suit);
