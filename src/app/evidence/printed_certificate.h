/* Prints a certificate that the bank has just issued. */
#pragma once
#include "app/record/issue_certificate.h"
#include "document/certificate_list.h"

/* Appends the certificate as a PDF. `files` has the digests of each original that it discloses.
 * GZ_CORRUPT: the certificate does not verify against them. */
enum gz_err printed_certificate_write(struct db *db, struct fonts *fonts,
                                      const struct issued_certificate *c,
                                      const struct verify_file *files, struct buf *out);
/* Adds the certificate of one file to a list, and fails in the same way. */
enum gz_err printed_certificate_list(const struct issued_certificate *c,
                                     const struct verify_file *file, const char *pages,
                                     const json_t *directory, struct certificate_list *list);
