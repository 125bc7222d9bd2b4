/* Whether two revisions of a PDF mean the same by a value: with all that it refers to, and whatever
 * way it is written. */
#pragma once
#include "document/signature/pdf_revision.h"

struct pdf_pair {
    uint32_t old, now;
};
/* What is known of the objects of both. */
struct pdf_sameness {
    struct pdf_revision *old, *now;
    uint32_t            *twins; /* of each old object the new one that means the same; 0: unknown */
    struct pdf_pair     *queue; /* being compared */
    size_t               n, cap;
    unsigned             mixed; /* depth */
};
enum gz_err pdf_sameness_open(struct pdf_revision *old, struct pdf_revision *now,
                              struct pdf_sameness *out);
void        pdf_sameness_close(struct pdf_sameness *s); /* for DEFER */

/* Whoever refers to the one in the old revision and to the other in the new one means the same,
 * though they may differ: they are compared by themselves, as pages are. */
void        pdf_same_assume(struct pdf_sameness *s, uint32_t old, uint32_t now);
/* GZ_MISMATCH: they differ. GZ_MALFORMED, GZ_LIMIT, GZ_MEMORY: it cannot be told. */
enum gz_err pdf_same_value(struct pdf_sameness *s, const struct pdf_value *old,
                           const struct pdf_value *now);
/* Two dictionaries but for these keys, a list that ends with NULL. */
enum gz_err pdf_same_but(struct pdf_sameness *s, struct bytes old, struct bytes now,
                         const char *const *keys);
/* What the new dictionary has under a key of the old one. GZ_MISMATCH: it has none. */
enum gz_err pdf_same_find(struct pdf_sameness *s, struct bytes now, const struct pdf_value *key,
                          struct pdf_value *out);
/* What two dictionaries have under a key. */
enum gz_err pdf_same_member(struct pdf_sameness *s, struct bytes old, struct bytes now,
                            const char *key);
