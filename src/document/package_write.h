/* Writing an evidence package (证据包): a ZIP of certificate.gzcert, certificate.pdf and the
 * originals. The same content gives the same bytes: nothing is packed, and every date is
 * 1980-01-01. */
#pragma once
#include "base/buf.h"

struct package_original {
    const char  *name;    /* in files/, without a slash */
    const char  *path;    /* on disk; read in parts, whatever its size */
    struct bytes content; /* where path is NULL */
};
struct package_content {
    struct bytes                   gzcert, pdf;
    size_t                         originals_n;
    const struct package_original *originals;
};

/* At path, which is replaced; synced. GZ_MALFORMED: a name that a reader would refuse, or twice.
 * GZ_IO: an original cannot be read, or path not written. GZ_LIMIT: over PACKAGE_UNPACKED_MAX,
 * which no reader accepts. */
enum gz_err package_write(const char *path, const struct package_content *content);
/* The same appended, of originals that are in memory. */
enum gz_err package_encode(const struct package_content *content, struct buf *out);
/* Appends a ZIP of packages that are in memory, for who saves several at once. */
enum gz_err package_bundle(const struct package_original *packages, size_t n, struct buf *out);
