/* Handles a person's decision after comparing a scanned document with its OCR result. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/loan/scanned_document_upload.h"
#include "store/people/user_account.h"

/* The longest reason that a user may give, in characters, and the longest corrected value, in
 * bytes. */
enum { SCAN_REASON_MAX = 200, SCAN_VALUE_MAX = 2000 };

/* A user's confirmation of a scan's OCR result, with any corrections. All pointers are borrowed. */
struct scan_confirmation {
    int64_t       id;
    const json_t *fields; /* the corrected values, {name: text}; may be NULL */
    /* Array of the fields that fail validation but are confirmed to match the document. */
    const json_t *accepted_invalid_fields;
    /* Set only when correcting a scan that is already recorded: the evidence number of the version
     * being corrected, and the reason for the correction. */
    const char   *record, *reason;
};
/* Records the scan, superseding its earlier record if there is one, and writes the evidence number
 * to `record`. Errors, explained in *why:
 * - GZ_MISSING: no such scan awaits confirmation.
 * - GZ_MALFORMED: an invalid value was not confirmed, or a correction has no reason or changes
 * nothing.
 * - GZ_CONFLICT: somebody else has corrected the scan since, or the loan refuses the record.
 * - GZ_BUSY: the clock cannot be trusted at the moment. */
enum gz_err scan_confirm_and_record(const struct litigation_context *l, const struct account *by,
                                    const struct scan_confirmation *a, struct time now,
                                    char record[ENTRY_ID_SIZE + 1], struct buf *why);
/* Validates the scan's OCR values with the user's corrections applied, without storing anything. In
 * *out, "faults" lists the validation errors, and "doubt" says why the scan may not belong to this
 * loan, or is "". */
enum gz_err scan_check_corrections(const struct litigation_context *l,
                                   const struct scan_confirmation *a, struct time now, json_t **out,
                                   struct buf *why);
/* Queues the scan to be read again as this kind of document, after OCR has guessed the wrong
 * kind. */
enum gz_err scan_requeue_as_document_kind(const struct litigation_context *l,
                                          const struct account *by, int64_t id, const char *kind,
                                          struct time now, struct buf *why);
/* Discards a scan that no case needs. A reason is required. */
enum gz_err scan_discard(const struct litigation_context *l, const struct account *by, int64_t id,
                         const char *reason, struct time now, struct buf *why);
