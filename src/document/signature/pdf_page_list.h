/* Lists a revision's pages in order, with the attributes that they inherit from the page tree. */
#pragma once
#include "document/signature/pdf_revision_reader.h"

enum { PDF_INHERITED = 4, PDF_PAGES_MAX = 100000, PDF_PAGE_DEPTH_MAX = 64 };

extern const char *const pdf_inherited_keys[PDF_INHERITED];

struct pdf_page {
    uint32_t         object_number;
    struct pdf_value inherited[PDF_INHERITED];
};
struct pdf_page_list {
    struct pdf_page *list;
    uint32_t         n, cap;
};
void        pdf_page_list_fini(struct pdf_page_list *l); /* Frees the list. Use with DEFER. */
/* Returns GZ_MALFORMED for an invalid page tree, GZ_LIMIT for one that is too large or cyclic, or
 * GZ_MEMORY. */
enum gz_err pdf_page_list_read(struct pdf_revision *r, struct bytes catalog,
                               struct pdf_page_list *out);
