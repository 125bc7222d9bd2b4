/* Checks that a file that a person uploads can be opened, because a receipt or a permanent record
 * will rest on it. For files that the mobile app encrypts, web/src/phone/file-check.ts
 * makes the same checks. */
#pragma once
#include "base/buf.h"

/* Checks that a PDF or image opens. The file's type must be known to content_type_of. A PDF is read
 * by a child process with limited time and memory, so call this outside a transaction.
 * GZ_MALFORMED: the file does not open. GZ_BUSY: the machine was too busy to check. Both add advice
 * to *why. */
enum gz_err uploaded_file_check_can_be_opened(struct bytes file, struct buf *why);
/* The same where only a PDF will do, so the advice offers no picture in its place. */
enum gz_err uploaded_pdf_check_can_be_opened(struct bytes pdf, struct buf *why);
/* The same for a paper that staff upload. No file, or one of a type that content_type_of does not
 * know, passes: the caller knows whether it needs one, and which types it takes. */
enum gz_err uploaded_paper_check(struct bytes file, struct buf *why);
