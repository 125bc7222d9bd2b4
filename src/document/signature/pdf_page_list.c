#include "document/signature/pdf_page_list.h"

#include <stdlib.h>

const char *const pdf_inherited_keys[PDF_INHERITED] = {"Resources", "MediaBox", "CropBox",
                                                       "Rotate"};

void pdf_page_list_fini(struct pdf_page_list *l)
{
    free(l->list);
    *l = (struct pdf_page_list){0};
}

static enum gz_err add_page(struct pdf_page_list *l, const struct pdf_page *page)
{
    if (l->n == PDF_PAGES_MAX) return GZ_LIMIT;
    if (l->n == l->cap) {
        const uint32_t   cap = l->cap == 0 ? 8 : 2 * l->cap;
        struct pdf_page *list = realloc(l->list, cap * sizeof *list);
        if (list == NULL) return GZ_MEMORY;
        l->list = list;
        l->cap = cap;
    }
    l->list[l->n++] = *page;
    return GZ_OK;
}

/* Adds a page, or all pages under a tree node. A node's own attributes override inherited ones. */
static enum gz_err collect_pages_of_tree_node(struct pdf_revision *r, struct pdf_page node,
                                              unsigned depth, struct pdf_page_list *out)
{
    struct pdf_object o, kids;
    struct pdf_value  kid;
    size_t            at = 0;
    enum gz_err       e;
    if (depth > PDF_PAGE_DEPTH_MAX) return GZ_LIMIT;
    TRY(pdf_revision_read_object(r, node.object_number, &o));
    if (o.value.type != PDF_DICTIONARY) return GZ_MALFORMED;
    for (size_t i = 0; i < PDF_INHERITED; i++) {
        struct pdf_value own;
        TRY(pdf_dict_get(o.value.text, pdf_inherited_keys[i], &own));
        if (own.type != PDF_NOTHING) node.inherited[i] = own;
    }
    TRY(pdf_revision_dict_get(r, o.value.text, "Kids", &kids));
    if (kids.value.type != PDF_ARRAY) return add_page(out, &node);
    while ((e = pdf_parse_next_value(kids.value.text, &at, &kid)) == GZ_OK) {
        if (kid.type != PDF_REFERENCE) return GZ_MALFORMED;
        node.object_number = kid.number;
        TRY(collect_pages_of_tree_node(r, node, depth + 1, out));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err pdf_page_list_read(struct pdf_revision *r, struct bytes catalog,
                               struct pdf_page_list *out)
{
    struct pdf_value root;
    TRY(pdf_dict_get(catalog, "Pages", &root));
    if (root.type != PDF_REFERENCE) return GZ_MALFORMED;
    return collect_pages_of_tree_node(r, (struct pdf_page){.object_number = root.number}, 0, out);
}
