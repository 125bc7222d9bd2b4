/* Reads the stored reports on verifying a filing's evidence, including evidence added later.
 * Reports of other follow-up filings are left out, so that a defendant does not learn of a motion
 * to freeze his assets. */
#pragma once
#include "app/court/court_staff_context.h"

struct stored_verification_reports {
    /* Maps each evidence item's number to the report's lines about that item. The key "unproved"
     * holds the lines on what verification cannot prove. */
    json_t     *sections;
    struct buf  newest; /* the text of the latest report; empty: there is none */
    struct time newest_at;
    int64_t     newest_filing_id;
};
void stored_verification_reports_fini(
    struct stored_verification_reports *r); /* Frees its contents. Use with DEFER. */
enum gz_err stored_verification_reports_read(const struct court_staff_context   *d,
                                             const struct filing_row            *f,
                                             struct stored_verification_reports *out);
