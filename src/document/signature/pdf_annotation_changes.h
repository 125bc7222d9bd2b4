/* Finds changes to a PDF page's annotations after signing: comments, form fields and seals. */
#pragma once
#include "document/signature/pdf_changes_after_signing.h"
#include "document/signature/pdf_signature_permissions.h"
#include "document/signature/pdf_deep_compare.h"

/* The state of a comparison between a signed revision and the final file. */
struct pdf_revision_comparison {
    struct pdf_deep_comparison        same;
    struct pdf_signature_permissions  permission;
    const struct pdf_signature_place *signature;
    /* All signatures in the PDF file. */
    const struct pdf_signature_list  *all_signatures;
    struct pdf_changes               *out;
    /* True if any form field already had a value, or was read-only, when the PDF was signed. */
    bool                              has_filled_field;
    /* /NeedAppearances was set after signing, so viewers redraw fields from their values. */
    bool                              is_redrawn;
};
/* Compares the annotations of page number `page`, given the page's dictionary in each revision.
 * Adds the changes to the comparison's member `out`. */
enum gz_err pdf_annotations_compare(struct pdf_revision_comparison *c, struct bytes old,
                                    struct bytes now, uint32_t page);
