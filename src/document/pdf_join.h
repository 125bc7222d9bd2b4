/* Papers for a site that takes few files and small ones: joined in their order, split by pages
 * where they are too large. Scanned pictures become pages. */
#pragma once
#include "base/buf.h"

enum { PICTURE_SIDE_MAX = 20000 }; /* pixels */

/* A JPEG or PNG as a PDF of one A4 page, not enlarged. A JPEG goes in as it is. GZ_MALFORMED: it is
 * neither; GZ_LIMIT: larger than PICTURE_SIDE_MAX. */
enum gz_err pdf_of_picture(struct bytes picture, struct buf *out);

/* The JPEG of a whole sheet as a PDF of one A4 page, upright or across, which it fills. */
enum gz_err pdf_of_sheet(struct bytes jpeg, struct buf *out);

/* Appends one PDF with the pages of all, whose streams are copied as they are. GZ_MALFORMED: one
 * cannot be read, or only with a password. */
enum gz_err pdf_join(const struct bytes *pdfs, size_t n, struct buf *out);

/* Files that are to be joined. */
struct pdf_stack {
    size_t      n;
    struct buf *pdfs;
};
void        pdf_stack_fini(struct pdf_stack *s); /* for DEFER */
/* One more, empty, to be written before the next is added. */
enum gz_err pdf_stack_add(struct pdf_stack *s, struct buf **pdf);
/* As pdf_join; one alone keeps its bytes, and with them its signature. */
enum gz_err pdf_stack_join(const struct pdf_stack *s, struct buf *out);

typedef enum gz_err (*pdf_part_visitor)(void *ctx, struct bytes pdf);
/* In parts of at most max bytes, in the order of the pages. A PDF that is larger is compressed
 * first. GZ_LIMIT: one page alone is larger. */
enum gz_err pdf_split(struct bytes pdf, size_t max, pdf_part_visitor visit, void *ctx);
