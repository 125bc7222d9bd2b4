/* The check of a file that a customer or defendant hands in: a receipt means that it opens.
 * web/src/phone/file-opens.ts gives the same verdicts for files that the phone encrypts. */
#pragma once
#include "base/buf.h"

/* content_type_of must know the file. A PDF is read by a child process with limited time and
 * memory, so call this outside a transaction. GZ_MALFORMED, or GZ_BUSY if the machine had no time
 * for it: *why gets a sentence that says what to do. */
enum gz_err file_opens_check(struct bytes file, struct buf *why);
