/* The one reader of a court's paper, for court and bank and every way in: a page, a command or the
 * case system. It opens the file, reads its text and holds its heading against the case. Every
 * refusal comes with *why. */
#pragma once
#include "core/crypto/hash.h"
#include "litigation/judged/appeal_paper.h"
#include "litigation/judged/expected_paper.h"

struct decision_paper {
    /* With a form feed after each page, as decision_reading_make takes it. Empty: no text. */
    struct buf              text;
    bool                    is_recognised; /* The text came from OCR, so any word may be wrong. */
    struct judgment_heading heading;
    char                    sm3[2 * HASH_SIZE + 1];
    /* Set by the check: the paper passes only with a reason, which the caller must then store. */
    bool                    needs_reason;
};
void decision_paper_fini(struct decision_paper *paper); /* Wipes the text. Use with DEFER. */

/* Reads a PDF, JPEG or PNG file and checks it. `out` must be zeroed. This runs Poppler, and OCR for
 * a scan, so call it outside a transaction. GZ_MALFORMED: the file does not open, or it fails
 * expected_paper_check. GZ_BUSY: it cannot be read now. */
enum gz_err decision_paper_open(struct bytes file, const struct expected_paper *expected,
                                struct decision_paper *out, struct buf *why);

/* The first half, for a stored paper, or where only the heading tells which case is meant. */
enum gz_err decision_paper_read(struct bytes file, struct decision_paper *out, struct buf *why);
/* Does the same, but leaves a scan without text. */
enum gz_err decision_paper_read_without_ocr(struct bytes file, struct decision_paper *out,
                                            struct buf *why);
/* The second half. It does no I/O. */
enum gz_err decision_paper_check(struct decision_paper       *paper,
                                 const struct expected_paper *expected, struct buf *why);
/* Only checks that a file opens, for a notice whose text decides nothing. */
enum gz_err decision_paper_check_opens(struct bytes file, struct buf *why);
/* Sets *says to what the paper says of an appeal's result (struct appeal_paper). */
enum gz_err decision_paper_appeal_result(const struct decision_paper *paper,
                                         enum docket_entry_outcome   *says);
