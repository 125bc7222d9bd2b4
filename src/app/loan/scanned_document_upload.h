/* A scanned document of a loan, on its way from the sender (a robot or the web UI) to OCR and
 * recording. Its metadata is stored next to the file as JSON, encrypted with the loan's key:
 *
 *   "contract_no", "source" (such as 影像平台), and the file's "name" and "sm3"
 *   "at": when the scan was submitted
 *   "brought": the sender's own OCR result (recognition.h), until it is processed
 *   "by_borrower": a robot has searched for it by the borrower, so it may be a namesake's
 *   "as": the document type that a person chose, or ""
 *   "why": the reason for a refusal
 *   "result", "record": once it is read, the OCR result and the evidence number
 *   "as_is": [names of fields that were confirmed although their check failed]
 *   "corrections": [{"record": the previous record, "person", "reason"}] */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "base/time.h"
#include "store/robot/scanned_document.h"

struct scan_submission {
    int64_t      matter_id;
    struct bytes contract_no, source, name;
    /* The OCR result that the uploader supplied with the scan, made without a given document type.
     * NULL if the scan has not been read yet. */
    json_t      *ocr_result;
    bool         is_found_by_borrower;
};
/* Checks by the first bytes whether the file can be a scan. Images that are too large, damaged or
 * in an unsupported format also pass, so that the OCR step can tell staff why they are unusable. */
bool        scan_has_known_image_format(struct bytes file);
/* Stores a scan and queues it for OCR. The caller is in a transaction and holds the lock against
 * encryption key changes (key_gate.h). */
enum gz_err scan_store_and_queue_for_ocr(const struct bank *bank, struct db *db,
                                         const struct scan_submission *o, struct bytes file,
                                         struct time now);

/* Decrypts the scan's metadata and returns a new reference. GZ_ERASED: the loan was destroyed. */
enum gz_err scan_decrypt_metadata(const struct bank *bank, struct db *db,
                                  const struct scanned_document_row *p, json_t **metadata);
/* Encrypts the scan's metadata into p->encrypted_data, replacing its content. */
enum gz_err scan_encrypt_metadata(const struct bank *bank, struct db *db, const json_t *metadata,
                                  struct scanned_document_row *p);
/* Decrypts the scan's file. GZ_MISSING: the scan has been processed, so the file now exists only in
 * its evidence record. */
enum gz_err scan_decrypt_file(const struct bank *bank, struct db *db,
                              const struct scanned_document_row *p, struct buf *file);
