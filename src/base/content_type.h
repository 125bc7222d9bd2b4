/* Detects a file's media type from its first bytes, ignoring its name. No I/O. */
#pragma once
#include "base/bytes.h"

/* How many leading bytes are needed to detect a file's type. A PDF may have up to 1,024 bytes of
 * junk before "%PDF-", which some report servers write and viewers skip. */
enum { CONTENT_SNIFF_SIZE = 1024 + 5 };

/* Returns "application/pdf", "image/jpeg", "image/png", or "" for any other type. Reads at most
 * CONTENT_SNIFF_SIZE bytes. */
const char  *content_type_of(struct bytes first_bytes);
bool         content_is_pdf(struct bytes first_bytes);
/* Skips any bytes before "%PDF-". Returns the whole file if that marker is not near its start. */
struct bytes content_skip_to_pdf_header(struct bytes file);
