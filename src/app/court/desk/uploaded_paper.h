/* Matches an uploaded judgment or notice to one of the chosen cases (cases_heard_together.h), by
 * the rules of delivered_paper.h. Every refusal comes with a message in *why that says what to do.
 * GZ_MALFORMED: the paper has another title, no chosen case's number, or several cases' papers. */
#pragma once
#include "app/court/desk/cases_heard_together.h"
#include "app/decision_paper.h"

struct matched_case {
    /* These two are borrowed from the chosen cases. */
    const struct filing_row *suit;
    const char              *organisation;
    /* True if a judgment is unexpected: the case is another judge's, or has not been heard yet. */
    bool                     is_unusual;
    /* If the docket already has this judgment without its PDF: the judgment's date. Otherwise the
     * year is 0. */
    struct date              reported_on;
};
/* GZ_CONFLICT: the case already has a decision's PDF. */
enum gz_err uploaded_paper_match_judgment(const struct court_staff_context  *d,
                                          const struct cases_heard_together *s,
                                          const struct decision_paper       *judgment,
                                          struct matched_case *out, struct buf *why);
/* Also refuses a draft. GZ_CONFLICT: the case's notice is not due. The caller holds the lock of
 * staff actions until the notice is sent. */
enum gz_err uploaded_paper_match_notice(const struct court_staff_context  *d,
                                        const struct cases_heard_together *s,
                                        const struct decision_paper       *notice,
                                        struct matched_case *out, struct buf *why);
