/* All electronic signatures and document time stamps of a PDF, in the order of the file. */
#pragma once
#include "document/signature/pdf_revision.h"
#include "document/signature/pdf_signature_find.h"

enum { PDF_SIGNATURES_MAX = 1000 };
/* Bytes that are hashed for one file: each signature covers all before it. */
#define PDF_COVERED_MAX (UINT64_C(4) * 1024 * 1024 * 1024)

struct pdf_signature_list {
    struct pdf_signature_place *list;
    unsigned                    n;
    unsigned                    checked; /* the first of them, few enough to be verified */
    bool                        is_cut;  /* there may be more */
    size_t                      covered; /* bytes, by the one that goes farthest */
};
void pdf_signature_list_fini(struct pdf_signature_list *l); /* for DEFER */

/* The signature that a value is or refers to, found by its place, since a large one may be asked
 * for by each widget again and again. NULL: none of the list. GZ_MALFORMED, GZ_LIMIT. */
enum gz_err pdf_signature_list_find(const struct pdf_signature_list *l, struct pdf_revision *r,
                                    const struct pdf_value            *value,
                                    const struct pdf_signature_place **out);
/* Those of a file that is attached to this one are not its own: what the cross references say to be
 * the data of a stream is left out. GZ_MEMORY. */
enum gz_err pdf_signature_list_read(struct pdf_file *f, struct pdf_signature_list *out);
