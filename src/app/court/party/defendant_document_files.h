/* Stores defendants' files and issues their certificates. The files belong to a reserved account,
 * so that the plaintiff can neither download one nor learn that it exists before the court forwards
 * it. */
#pragma once
#include "app/court/evidence/evidence_verifier.h"
#include "app/court/party/case_with_defendants.h"

enum { PARTY_FILE_MAX = 20 * 1024 * 1024, PARTY_FILES_MAX = 200 * 1024 * 1024 };
#define PARTY_FILE_TOO_LARGE "单个文件不能超过 20 MB：请降低照片的分辨率，或将 PDF 分成几份提交"

/* Loads the reserved filer account that owns all defendants' files. The first call creates the
 * account, and must be made outside a transaction. */
enum gz_err load_account_that_owns_defendant_files(const struct court *c, struct db *db,
                                                   struct court_filer *out);
/* Refuses a file that is empty, too large, not a JPEG, PNG or PDF, or cannot be opened. Call
 * outside a transaction. */
enum gz_err defendant_file_validate(struct bytes file, struct buf *why);
/* Whether the file has the form of a certificate. The certificate is not verified. */
bool        defendant_file_is_certificate(struct bytes file);
/* Appends the document's file, whose type is p->file.media_type. */
enum gz_err defendant_file_read(const struct court_staff_context *d,
                                const struct submitted_document *p, struct buf *out);
/* Returns "pdf", "jpg", "png", "gzcert" or "bin". */
const char *defendant_file_extension(struct bytes file);
/* Appends the evidence certificate for the record with this ID, which is a defendant's exhibit or
 * the receipt for his document. GZ_CONFLICT, with a message in *why: the record is not yet
 * confirmed on the chain. */
enum gz_err defendant_document_issue_certificate(const struct court_staff_context *d,
                                                 const char *record_id, struct buf *out,
                                                 struct buf *why);
/* Appends the receipt for one of this defendant's documents, as a PDF. */
enum gz_err defendant_document_receipt_pdf(const struct case_with_defendants *c,
                                           const struct case_defendant       *d,
                                           const struct submitted_document *p, struct buf *out);

/* The result of verifying a defendant's exhibit. The record on the chain proves that the file has
 * not changed since the recording date (recorded_on), and nothing about the time before. */
struct exhibit_verification {
    /* The verification result; pending until the exhibit is on the chain */
    enum evidence_verification_result result;
    struct date recorded_on; /* the recording date; valid only if the verification succeeded */
    /* True if the recording date is the day on which the file was deposited in the bank's app,
     * before the suit. */
    bool        is_deposited;
};
/* Verifies a document of the kind PARTY_PAPER_EVIDENCE against the court's own copy of the
 * chain. */
enum gz_err defendant_exhibit_verify(const struct court_staff_context *d,
                                     const struct submitted_document  *p,
                                     struct exhibit_verification      *out);
/* Returns a defendant's document as JSON for the web page. For an exhibit, the result of verifying
 * it is included. */
enum gz_err defendant_document_json_with_verification(const struct court_staff_context *d,
                                                      const struct submitted_document  *p,
                                                      json_t                          **out);
