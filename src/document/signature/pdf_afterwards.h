/* What became of a file after each of its signatures, in words for a judge. */
#pragma once
#include "document/signature/pdf_changes.h"

/* It holds numbers alone and no padding, since two of them are compared as bytes. */
struct pdf_afterwards {
    uint32_t           is_unknown; /* the file was saved again, and cannot be compared */
    uint32_t           is_forbidden;
    struct pdf_changes changes;
};
/* Of the which'th signature, which covers what it says. GZ_MEMORY. */
enum gz_err pdf_afterwards_find(struct pdf_file *f, const struct pdf_signature_list *all,
                                unsigned which, struct pdf_afterwards *out);
/* Of all signatures in their order, once each was looked at: a certification that permits nothing
 * does not permit further signatures. */
void        pdf_afterwards_forbid(struct pdf_afterwards *list, unsigned n);
/* Whether what was signed is not what the file shows now, or what the signer has forbidden. */
bool        pdf_afterwards_is_changed(const struct pdf_afterwards *a);
/* Append a sentence for each signature after which there is something to say; those of several that
 * are followed by the same share one. */
enum gz_err pdf_afterwards_tell(const struct pdf_afterwards *list, unsigned n, struct buf *out);
