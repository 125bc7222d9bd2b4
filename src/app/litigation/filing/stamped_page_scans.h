/* Stores the scans of documents that were printed and stamped with the bank's seal. Each scanned
 * sheet is stored separately. The sheets are joined into one sealed PDF once all are present, and
 * either each has passed the automatic check or a person has confirmed that they bear the seal. */
#pragma once
#include "app/litigation/filing/document_seal_status.h"

enum { PAPER_SHEETS_MAX = 200 };

/* The state of one document's scanned sheets. */
struct document_scan_status {
    /* How many pages the document has, and how many of them are scanned. Both are 0 if no page is
     * scanned. */
    unsigned                       page_count, scanned_count;
    /* The position, within the uploaded scan file, of the first sheet that belongs to this
     * document. */
    unsigned                       first_upload_position;
    /* When the newest sheet was stored, to detect a rescan after a person has viewed the sheets. */
    int64_t                        last_scan_ms;
    /* The result of checking each page's scan, indexed by page number. SEAL_NONE means that the
     * page is not scanned. */
    enum official_seal_check_state page_states[PAPER_SHEETS_MAX + 1];
};
enum gz_err document_scan_status_read(struct db *db, int64_t suit_id, struct hash text_digest,
                                      struct document_scan_status *out);
/* Appends a message for staff on what is wrong with a document's scanned sheets, such as a page on
 * which no seal was found. */
enum gz_err document_scan_describe_problems(const struct litigation_context   *l,
                                            const struct suit                 *s,
                                            const struct document_seal_status *p,
                                            const struct document_scan_status *sheets,
                                            struct buf                        *out);
/* Appends the scanned sheets as one PDF. GZ_MISSING: there are none. */
enum gz_err document_scan_to_pdf(const struct litigation_context *l, const struct suit *s,
                                 struct hash text_digest, struct buf *out);

struct scanned_sheet {
    /* Which page of which document was scanned, and the result of checking it. The fields made_by,
     * made_ms and encrypted_file need not be set. */
    struct stamped_document_or_page page;
    /* If the scan's text differs from the approved document (SHEET_DIFFERS): one line that
     * describes the difference. */
    struct bytes                    text_difference;
    struct bytes                    jpeg;
};
/* Stores a scanned sheet, replacing any earlier scan of that page. Once the scans of all pages have
 * passed the automatic check, the document counts as sealed. */
enum gz_err scanned_sheet_store(const struct litigation_context *l, const struct account *by,
                                const struct scanned_sheet *sheet);

struct staff_confirmation_of_stamped_scan {
    struct bytes document; /* the document's file name or title */
    /* The time at which the newest scan that the person has viewed was stored. The confirmation
     * fails if a page was rescanned since. */
    int64_t      viewed_scan_ms;
    struct bytes replacement_scan; /* a complete scan that replaces the stored sheets, or empty */
};
/* Accepts a document's sheets on a person's confirmation that they bear the seal. *why says what to
 * do about an error:
 * - GZ_CONFLICT: pages are missing or were rescanned, or suit_check_documents_may_be_sealed fails.
 * - GZ_MISSING: there is no such document.
 * - GZ_MALFORMED: the file is not a scan. */
enum gz_err accept_scan_that_staff_confirm_is_stamped(
    const struct litigation_context *l, const struct account *by, const struct suit *s,
    const struct staff_confirmation_of_stamped_scan *confirmation, struct buf *why);
/* Accepts a document's scanned sheets because a person has confirmed that they bear the seal.
 * Unlike accept_scan_that_staff_confirm_is_stamped, this function does not check that the suit's
 * documents may be sealed; the caller must do that. */
enum gz_err accept_stamped_scan_without_suit_check(
    const struct litigation_context *l, const struct account *by,
    const struct suit_seal_checklist                *seals,
    const struct staff_confirmation_of_stamped_scan *confirmation, struct buf *why);
/* Counts the sheets in an uploaded scan file. For the errors GZ_MALFORMED, GZ_LIMIT and GZ_IO, *why
 * receives a message for the user. */
enum gz_err scan_file_count_pages(struct bytes file, unsigned *n, struct buf *why);
