/* Certificates of the bank's own authority, for sites by HTTPS. The browser checks a site against
 * them as against any other root: name, dates and chain. No error is ever passed over. */
#pragma once
#include "base/buf.h"

enum { SITE_ROOTS_BYTES_MAX = 1024 * 1024, SITE_ROOTS_MAX = 32 };

/* file: one certificate in DER, or up to SITE_ROOTS_MAX in PEM; NULL or "": none. GZ_MISSING with
 * *why: it is of no use. */
enum gz_err site_roots_check(const char *file, struct buf *why);
/* Puts them where a Chromium looks whose HOME is home, a folder that is there. Errors as above,
 * also where certutil is not installed. */
enum gz_err site_roots_install(const char *file, const char *home, struct buf *why);
/* error: such as net::ERR_CERT_DATE_INVALID. Cause and remedy; NULL: it is not about HTTPS. */
const char *site_roots_advice(const char *error);
