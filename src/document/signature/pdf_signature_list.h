/* Lists all electronic signatures and document timestamps of a PDF, in file order. */
#pragma once
#include "document/signature/pdf_revision_reader.h"
#include "document/signature/pdf_signature_find.h"

enum { PDF_SIGNATURES_MAX = 1000 };
/* The most bytes to hash for one file. Each signature covers everything before it, so the total
 * grows quickly. */
constexpr uint64_t PDF_COVERED_MAX = UINT64_C(4) * 1024 * 1024 * 1024;

struct pdf_signature_list {
    struct pdf_signature_place *list;
    unsigned                    n;
    /* How many of the signatures, counted from the first, fit within the limit on bytes hashed per
     * file. Only those are verified. */
    unsigned                    checked;
    /* The search for signatures stopped at a limit, so the file may have more. */
    bool                        is_cut;
    /* The file offset up to which the PDF is covered by at least one signature. */
    size_t                      covered;
};
void pdf_signature_list_fini(struct pdf_signature_list *l); /* Frees the list. Use with DEFER. */

/* Finds the signature in `l` that the PDF value `value` contains or refers to, or sets *out to
 * NULL. It compares file offsets, so that a large signature is not parsed again for each reference
 * to it. May return GZ_MALFORMED or GZ_LIMIT. */
enum gz_err pdf_signature_list_find(const struct pdf_signature_list *l, struct pdf_revision *r,
                                    const struct pdf_value            *value,
                                    const struct pdf_signature_place **out);
/* Lists the file's signatures. Signatures inside stream data belong to attached files and are
 * skipped. Fails only with GZ_MEMORY. */
enum gz_err pdf_signature_list_read(struct pdf_file *f, struct pdf_signature_list *out);
