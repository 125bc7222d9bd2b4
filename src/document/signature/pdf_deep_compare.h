/* Deep comparison of values in two revisions of a PDF. It follows all references and ignores
 * differences in syntax. */
#pragma once
#include "document/signature/pdf_revision_reader.h"

struct pdf_object_pair {
    uint32_t old, now;
};
/* The state of a comparison, which remembers the objects that are known to be equal. */
struct pdf_deep_comparison {
    struct pdf_revision    *old, *now;
    /* For each object number in the old revision, the number of the equal object in the new
     * revision; 0 if unknown. */
    uint32_t               *new_number_by_old;
    struct pdf_object_pair *queue; /* The object pairs of the current comparison. */
    size_t                  n, cap;
    /* The current recursion depth of comparisons in which one PDF value is written inline and the
     * other is a reference to an object. */
    unsigned                mixed_compare_depth;
};
enum gz_err pdf_deep_comparison_init(struct pdf_revision *old, struct pdf_revision *now,
                                     struct pdf_deep_comparison *out);
/* Frees the comparison's arrays. Use with DEFER. */
void        pdf_deep_comparison_fini(struct pdf_deep_comparison *s);

/* Treats references to object `old` and to object `now` as equal from here on. Used for objects
 * that are compared separately, such as pages. */
void        pdf_assume_objects_equal(struct pdf_deep_comparison *s, uint32_t old, uint32_t now);
/* Returns GZ_OK if the values are equal and GZ_MISMATCH if they differ. GZ_MALFORMED, GZ_LIMIT and
 * GZ_MEMORY mean that they could not be compared. */
enum gz_err pdf_compare_values(struct pdf_deep_comparison *s, const struct pdf_value *old,
                               const struct pdf_value *now);
/* Compares two dictionaries, ignoring `keys`, a NULL-terminated list. */
enum gz_err pdf_compare_dicts_except(struct pdf_deep_comparison *s, struct bytes old,
                                     struct bytes now, const char *const *keys);
/* Looks up `key`, taken from an old dictionary, in the new dictionary `now`. Returns GZ_MISMATCH if
 * it is absent. */
enum gz_err pdf_find_key_in_new_dict(struct pdf_deep_comparison *s, struct bytes now,
                                     const struct pdf_value *key, struct pdf_value *out);
/* Compares the values that two dictionaries have under `key`. */
enum gz_err pdf_compare_dict_entry(struct pdf_deep_comparison *s, struct bytes old,
                                   struct bytes now, const char *key);
