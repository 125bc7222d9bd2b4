/* Runs OCR on the next queued scan, and records it at once if nothing needs a person's
 * confirmation. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/loan/scanned_document_upload.h"
#include "document/recognition/recognition.h"

/* Sets *out if a scan is waiting for OCR. */
enum gz_err any_scan_awaits_ocr(struct db *db, bool *out);
/* Runs OCR on the first waiting scan, and sets *found_scan if there was one. After GZ_BUSY,
 * GZ_MEMORY or GZ_IO the scan stays queued, and *why may hold an explanation for users. */
enum gz_err scan_run_ocr_on_next_waiting(const struct litigation_context *l,
                                         struct recognition_engine *r, struct time now,
                                         bool *found_scan, struct buf *why);
