/* A motion may attach copies of files that the bank already has. The motion's document
 * (motion_document_json.h) then only names the source, in its field "copy":
 *
 * - {"suit", "court_paper"}: the SM3 hash of a document that the court issued in that suit
 * - {"suit", "filed"}: the file name of a document that the bank filed, with its stamp
 * - {"licence"}: the version of the settings that holds the bank's licence (bank_licence.h)
 * - {"records"}: original evidence files (suit_evidence_list.h), which are joined in order */
#pragma once
#include <jansson.h>

#include "app/litigation/litigation_context.h"

/* Appends the file that `source` describes, as a PDF. The caller must not hold the lock on the
 * encryption keys (key_gate.h). GZ_MISSING: the bank lacks the file; GZ_MALFORMED, GZ_LIMIT: the
 * file cannot be made into a PDF. */
enum gz_err attachment_copy_as_pdf(const struct litigation_context *l, const json_t *source,
                                   struct buf *out);
