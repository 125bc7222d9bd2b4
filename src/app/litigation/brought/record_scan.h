/* A scanned paper and what was read on it become evidence, of the person or firm whose paper it is:
 * a record of kind image.recognition, or case.scan where no consent lives any more. */
#pragma once
#include "app/litigation/litigation.h"
#include "app/loan/scan.h"

/* What these records name as their `algorithm`. */
#define SCAN_ALGORITHM "PP-OCR"

/* In a transaction of its own: the record, and p as recorded; where it was so before, the new
 * record corrects that one, for the last reason of about. by: who has confirmed it; NULL: it
 * needed nobody, and GZ_DENIED where it does: the paper does not agree with the loan. is_corrected:
 * he has changed something. GZ_CONFLICT: the loan takes no such record; GZ_BUSY: the clock cannot
 * be trusted now. *why says more for people. */
enum gz_err scan_record(const struct litigation *l, struct scanned_paper *p, json_t *about,
                        const char *by, bool is_corrected, struct time now, struct buf *why);
/* Outside of the key gate: appends its file, which its record has once there is one. GZ_MISSING: it
 * was put aside. */
enum gz_err scan_original(const struct litigation *l, const struct scanned_paper *p,
                          const json_t *about, struct buf *file);
