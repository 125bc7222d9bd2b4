/* Papers print a label before or above a value. Which lines belong to a label follows from where
 * they stand: in its row, and below as long as no other label has them. */
#pragma once
#include "document/recognition/excerpt.h"
#include "document/recognition/paper_rules.h"

/* Which lines of a page begin with a label of this kind of paper, and where the label ends. */
struct page_labels {
    unsigned               page;
    bool                   is_form;
    size_t                *ends;   /* one for each line; 0: no label */
    size_t                *below;  /* the line in which a label ends that is too long for its cell;
                                      else the line itself */
    struct straight_place *places; /* of such a label: of both lines */
};
void        page_labels_fini(struct page_labels *l); /* for DEFER */
enum gz_err page_labels_find(const struct paper *p, unsigned page, const struct paper_kind *kind,
                             struct page_labels *out);

/* What stands beside the first line that begins with one of these labels; on a form, beside
 * the first of the labels that it has. Nothing is added where there is none. */
enum gz_err labelled_cell_find(const struct page_labels *l, const struct paper_kind *kind,
                               const struct paper_field *field, struct excerpt *out);
