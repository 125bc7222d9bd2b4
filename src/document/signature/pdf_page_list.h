/* The pages of a revision in their order, with what they inherit from the nodes above. */
#pragma once
#include "document/signature/pdf_revision.h"

enum { PDF_INHERITED = 4, PDF_PAGES_MAX = 100000, PDF_PAGE_DEPTH_MAX = 64 };

extern const char *const pdf_inherited_keys[PDF_INHERITED];

struct pdf_page {
    uint32_t         number; /* of its object */
    struct pdf_value inherited[PDF_INHERITED];
};
struct pdf_page_list {
    struct pdf_page *list;
    uint32_t         n, cap;
};
void        pdf_page_list_fini(struct pdf_page_list *l); /* for DEFER */
/* GZ_MALFORMED, GZ_LIMIT: also where the tree goes round in a circle. GZ_MEMORY. */
enum gz_err pdf_page_list_read(struct pdf_revision *r, struct bytes catalog,
                               struct pdf_page_list *out);
