/* Describes how a PDF was changed after each of its signatures, in Chinese text for a judge. */
#pragma once
#include "document/signature/pdf_changes_after_signing.h"

/* How a PDF was changed after one of its signatures. Values are compared with memcmp, so the struct
 * must have no padding. */
struct pdf_afterwards {
    /* Nonzero if the PDF was saved again after signing and the changes cannot be determined. */
    uint32_t           is_unknown;
    uint32_t           is_forbidden;
    struct pdf_changes changes;
};
/* Finds the changes after signature number `which` in `all`, whose ByteRange must be valid. Fails
 * only with GZ_MEMORY. */
enum gz_err pdf_afterwards_find(struct pdf_file *f, const struct pdf_signature_list *all,
                                unsigned which, struct pdf_afterwards *out);
/* Sets `is_forbidden` on each signature that allows no later changes to the PDF but is followed by
 * another signature. Call it after pdf_afterwards_find, with all signatures in file order. */
void        pdf_afterwards_forbid(struct pdf_afterwards *list, unsigned n);
/* Returns true if the file no longer shows what was signed, or has a change that the signer
 * forbade. */
bool        pdf_afterwards_is_changed(const struct pdf_afterwards *a);
/* Appends a sentence for each signature that is followed by changes. Consecutive signatures with
 * the same changes share one sentence. */
enum gz_err pdf_afterwards_tell(const struct pdf_afterwards *list, unsigned n, struct buf *out);
