/* Matches an uploaded judgment to one of the cases that are heard together
 * (cases_heard_together.h), by the case number at the top of its PDF. Every refusal comes with a
 * message in *why that says what to do. */
#pragma once
#include "app/court/desk/cases_heard_together.h"
#include "app/decision_paper.h"

struct decided_suit_context {
    /* The suit that the uploaded judgment decides; borrowed from the list of cases heard
     * together. */
    const struct filing_row *suit;
    const char              *organisation;
    /* True if a judgment is unexpected: the case is another judge's, or has not been heard yet. */
    bool                     is_unusual;
    /* If the docket already has this judgment without its PDF: the judgment's date. Otherwise the
     * year is 0. */
    struct date              reported_on;
};
/* Finds, among the cases heard together, the one with the uploaded judgment's case number.
 * GZ_MALFORMED: there is none, or no number was read.
 * GZ_CONFLICT: that case already has a decision's PDF. */
enum gz_err uploaded_judgment_find_case(const struct court_staff_context  *d,
                                        const struct cases_heard_together *s,
                                        const struct decision_paper       *judgment,
                                        struct decided_suit_context *out, struct buf *why);
