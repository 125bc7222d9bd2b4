/* Records a scanned document and its OCR result as evidence about the person or firm that it
 * belongs to. The record's kind depends on whether the customer's consent to processing his data is
 * still in force. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/loan/scanned_document_upload.h"

/* The name of the OCR engine, which a scan's record states in its field `algorithm`. */
#define SCAN_ALGORITHM "PP-OCR"

/* Records the scan `p` as evidence, in a transaction of its own. If it was recorded before, the new
 * record corrects the old one, with the last reason in `metadata`. `confirmed_by` is the person who
 * confirmed the scan, or NULL; is_corrected says whether that person changed a value. Errors, with
 * details in *why:
 * - GZ_DENIED: nobody has confirmed the scan, and it does not match the loan.
 * - GZ_CONFLICT: the loan does not accept such a record.
 * - GZ_BUSY: the clock cannot be trusted at the moment. */
enum gz_err scan_record_as_evidence(const struct litigation_context *l,
                                    struct scanned_document_row *p, json_t *metadata,
                                    const char *confirmed_by, bool is_corrected, struct time now,
                                    struct buf *why);
/* Appends the scan's file, taking it from the record once there is one. Call this without holding
 * the lock on the encryption keys (key_gate.h). GZ_MISSING: the scan was discarded. */
enum gz_err scan_read_original_file(const struct litigation_context   *l,
                                    const struct scanned_document_row *p, const json_t *metadata,
                                    struct buf *file);
