/* Addresses as a log or a report may show them. */
#pragma once
#include <stddef.h>

/* Writes the URL into out with *** in place of its account, and returns out. Everything up to the
 * last @ counts as the account, because a password may hold / or @ that nobody has escaped. */
const char *url_text(const char *url, char *out, size_t size);
