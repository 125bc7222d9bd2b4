/* Reads an untrusted ZIP of certificates in memory, one file at a time. The files may lie in
 * folders. What macOS and Windows add to a ZIP is skipped. */
#pragma once
#include "base/buf.h"

enum {
    CERTIFICATE_ZIP_MAX = 64 * 1024 * 1024,
    CERTIFICATE_ZIP_UNPACKED_MAX = 128 * 1024 * 1024,
};

struct zipped_certificate {
    const char  *name;  /* The file's path in the ZIP as UTF-8, shortened if very long. */
    const char  *fault; /* Why the file cannot be read as a certificate, in Chinese; or NULL. */
    struct bytes content;
};
struct certificate_zip_reader {
    size_t files_max;
    /* Called for each file in the ZIP. `file` is valid only during the call. Returning an error
     * stops the reading. */
    enum gz_err (*visit)(void *ctx, const struct zipped_certificate *file);
    void *ctx;
};
/* Passes each file in the ZIP to the reader's callback. If the ZIP is damaged, empty or over a
 * limit, visits no file and returns GZ_MALFORMED with the reason in *why. */
enum gz_err certificate_zip_read(struct bytes zip, const struct certificate_zip_reader *reader,
                                 struct buf *why);
