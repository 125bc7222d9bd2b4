/* Matches an uploaded judgment to one of the cases that are heard together
 * (cases_heard_together.h), by the case number at the top of its PDF. Every refusal comes with a
 * message in *why that says what to do. */
#pragma once
#include "app/court/desk/cases_heard_together.h"
#include "litigation/judged/judgment_heading.h"

struct uploaded_judgment_pdf {
    struct judgment_heading heading;
    char                    sm3[2 * HASH_SIZE + 1];
};
/* Reads the case number and hash of an uploaded judgment. This runs the external PDF tool Poppler,
 * so the caller must hold no database session. GZ_MALFORMED: the file is not a readable judgment
 * with a case number. */
enum gz_err uploaded_judgment_read(struct bytes pdf, struct uploaded_judgment_pdf *out,
                                   struct buf *why);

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
 * GZ_MALFORMED: there is none. GZ_CONFLICT: that case already has a decision's PDF. */
enum gz_err uploaded_judgment_find_case(const struct court_staff_context   *d,
                                        const struct cases_heard_together  *s,
                                        const struct uploaded_judgment_pdf *judgment,
                                        struct decided_suit_context *out, struct buf *why);
