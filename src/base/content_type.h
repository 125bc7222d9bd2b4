/* What a file is by its first bytes, whatever its name says. Pure. */
#pragma once
#include "base/bytes.h"

/* Some report servers write bytes before "%PDF-", and viewers skip up to 1,024 of them. */
enum { CONTENT_FRONT_SIZE = 1024 + 5 };

/* "application/pdf", "image/jpeg", "image/png"; "": none of them. Reads at most
 * CONTENT_FRONT_SIZE bytes. */
const char  *content_type_of(struct bytes front);
bool         content_is_pdf(struct bytes front);
/* The file from "%PDF-" on, or all of it if that is not in its front. */
struct bytes content_from_pdf_header(struct bytes file);
