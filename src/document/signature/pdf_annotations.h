/* What was changed of what lies upon a page: notes, fields of forms, seals. */
#pragma once
#include "document/signature/pdf_changes.h"
#include "document/signature/pdf_permission.h"
#include "document/signature/pdf_same.h"

/* The revision that one signature covers, against the file as it is. */
struct pdf_comparison {
    struct pdf_sameness               same;
    struct pdf_permission             permission;
    const struct pdf_signature_place *signature;
    const struct pdf_signature_list  *all; /* signatures of the file, each judged by itself */
    struct pdf_changes               *out;
    bool has_filled; /* fields that had a value when it was signed, found on the pages */
    bool is_redrawn; /* readers are asked since to draw fields by their values */
};
/* Of two dictionaries of one page, the page'th; adds to c->out. */
enum gz_err pdf_annotations_compare(struct pdf_comparison *c, struct bytes old, struct bytes now,
                                    uint32_t page);
