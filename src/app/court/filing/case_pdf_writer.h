/* Writes a PDF/A about a suit, such as a receipt, with the court, case number and parties in its
 * header. The PDF is generated on demand, so that it can show a case number that was assigned
 * later. The header depends neither on the reader nor on the time. */
#pragma once
#include "app/court/filing/decoded_suit.h"
#include "document/paper_head.h"
#include "document/pdf_archive.h"

struct case_pdf_writer {
    struct writing                    writer;
    const struct court_staff_context *desk;
    const char                       *title;
    const struct decoded_suit        *suit;
    /* If the PDF is about a follow-up filing, such as a motion: the database row of its suit, and
     * that suit decoded. */
    struct filing_row                 parent_row;
    struct decoded_suit               parent_suit;
};
void case_pdf_writer_fini(struct case_pdf_writer *s); /* Frees its contents. Use with DEFER. */
/* Starts a PDF with this title about a suit, or about a later filing in a suit. `subject` is
 * borrowed. */
enum gz_err case_pdf_begin(struct case_pdf_writer *s, const struct decoded_suit *subject,
                           const char *title);
/* Writes the page header, with a QR code for the record whose hash is `fingerprint`, unless that is
 * NULL. */
enum gz_err case_pdf_write_header(struct case_pdf_writer *s, struct bytes court_code,
                                  const struct hash *fingerprint);
enum gz_err case_pdf_write_parties(struct case_pdf_writer *s);
/* Finishes the document and appends it to `out` as PDF/A. */
enum gz_err case_pdf_finish(struct case_pdf_writer *s, const struct pdf_attachment *attachment,
                            struct buf *out);
/* Appends the time in Beijing, such as "2026年6月8日 09:49". */
enum gz_err append_beijing_date_and_time(struct time t, struct buf *out);
