/* The certificates of a suit's exhibits in print (存证证书打印件): a few lines for each file. Paper
 * cannot be verified, so it has only what ties a page to its original and to its .gzcert file. */
#pragma once
#include <jansson.h>

#include "core/verify.h"
#include "document/font.h"

/* {0} is an empty list. */
struct certificate_list {
    struct buf           lines;
    struct buf           witnesses; /* the names of those who have cosigned the latest file */
    bool                 has_self_signed;
    const struct policy *policy; /* of the latest file; it must outlive the list */
};
void certificate_list_fini(struct certificate_list *list); /* Use with DEFER. */

struct listed_certificate {
    const char                 *pages;  /* such as "16-17" */
    const struct verify_report *report; /* valid, or lacking only a witness */
    struct hash                 sm3;    /* of the file */
    struct bytes                corrected_by;
    const json_t               *directory; /* see paper_head.h */
};
/* The files that follow belong to this exhibit. */
enum gz_err certificate_list_add_exhibit(struct certificate_list *list, struct bytes title);
enum gz_err certificate_list_add_file(struct certificate_list         *list,
                                      const struct listed_certificate *file);
/* Appends the PDF of a list with at least one file. */
enum gz_err certificate_list_write(const struct certificate_list *list, struct fonts *fonts,
                                   const json_t *directory, struct buf *out);
