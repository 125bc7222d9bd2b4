/* The certificates whose owners a bank trusts to say who signed: those of certification
 * authorities, in the files of one folder. */
#pragma once
#include "base/buf.h"

enum { SIGNATURE_ROOTS_MAX = 1000, SIGNATURE_ROOT_SIZE_MAX = 512 * 1024 };

struct signature_roots;
/* Every *.pem, *.crt and *.cer of a folder, or one file; DER with one certificate, PEM with any
 * number. "": none is trusted. GZ_MISSING, GZ_MALFORMED, GZ_LIMIT with the file's name in *why.
 * Threads may share it. */
enum gz_err signature_roots_open(const char *path, struct signature_roots **out, struct buf *why);
void        signature_roots_close(struct signature_roots **r); /* for DEFER */
/* When the first and the last of them end, in Unix seconds. GZ_MISSING: there is none. */
struct certificate_ends {
    int64_t first_s, last_s;
};
enum gz_err signature_roots_ends(const struct signature_roots *r, struct certificate_ends *out);
/* The X509_STORE. */
void       *signature_roots_store(const struct signature_roots *r);
