/* The filing receipt (收件回执) for people to read: a PDF/A with the digitally signed receipt
 * attached. */
#pragma once
#include "app/court/filing/decoded_suit.h"

struct receipt_pdf_contents {
    struct bytes signed_note; /* the signed receipt (litigation/filing_receipt.h) */
    struct bytes description, submitter;
    struct date
        paper_received_on; /* date of arrival of a hard copy that a clerk entered; else year 0 */
};
/* Appends the PDF receipt for any submission in this case, as `p` describes it. */
enum gz_err receipt_pdf(const struct decoded_suit *suit, const struct receipt_pdf_contents *p,
                        struct buf *out);
/* Appends the PDF receipt for the filing `f`, which lists its documents and counts its evidence. */
enum gz_err filing_receipt_pdf(const struct court_staff_context *d, const struct filing_row *f,
                               struct buf *out);
