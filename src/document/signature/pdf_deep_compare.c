#include "document/signature/pdf_deep_compare.h"

#include <stdlib.h>

enum { MIXED_MAX = 8 }; /* The nesting limit for comparing a reference with a direct value. */

static const char *const no_keys[] = {NULL};
/* A stream's /Length is not compared, because the stream's data is compared directly. */
static const char *const stream_keys[] = {"Length", NULL};

enum gz_err pdf_deep_comparison_init(struct pdf_revision *old, struct pdf_revision *now,
                                     struct pdf_deep_comparison *out)
{
    *out = (struct pdf_deep_comparison){.old = old, .now = now};
    out->new_number_by_old = calloc(old->n + 1, sizeof *out->new_number_by_old);
    return out->new_number_by_old == NULL ? GZ_MEMORY : GZ_OK;
}

void pdf_deep_comparison_fini(struct pdf_deep_comparison *s)
{
    free(s->new_number_by_old);
    free(s->queue);
    *s = (struct pdf_deep_comparison){0};
}

void pdf_assume_objects_equal(struct pdf_deep_comparison *s, uint32_t old, uint32_t now)
{
    if (old < s->old->n) s->new_number_by_old[old] = now;
}

/* Queues two objects for comparison. A queue replaces recursion, because references form cycles and
 * long chains. */
static enum gz_err queue_objects_for_comparison(struct pdf_deep_comparison *s, uint32_t old,
                                                uint32_t now)
{
    if (old >= s->old->n) return now >= s->now->n ? GZ_OK : GZ_MISMATCH;
    if (s->new_number_by_old[old] != 0)
        return s->new_number_by_old[old] == now ? GZ_OK : GZ_MISMATCH;
    if (s->n == s->cap) {
        const size_t            cap = s->cap == 0 ? 64 : 2 * s->cap;
        struct pdf_object_pair *queue = realloc(s->queue, cap * sizeof *queue);
        if (queue == NULL) return GZ_MEMORY;
        s->queue = queue;
        s->cap = cap;
    }
    s->new_number_by_old[old] = now;
    s->queue[s->n++] = (struct pdf_object_pair){old, now};
    return GZ_OK;
}

/* --- comparing one pair of objects ------------------------------------------------------------ */

static enum gz_err compare_values(struct pdf_deep_comparison *s, const struct pdf_value *old,
                                  const struct pdf_value *now);

static enum gz_err compare_arrays(struct pdf_deep_comparison *s, struct bytes old, struct bytes now)
{
    struct pdf_value a, b;
    size_t           i = 0, k = 0;
    for (;;) {
        const enum gz_err e = pdf_parse_next_value(old, &i, &a),
                          f = pdf_parse_next_value(now, &k, &b);
        if (e == GZ_MISSING || f == GZ_MISSING) return e == f ? GZ_OK : GZ_MISMATCH;
        TRY(e);
        TRY(f);
        TRY(compare_values(s, &a, &b));
    }
}

static bool is_key_in_list(const struct pdf_value *key, const char *const *keys)
{
    while (*keys != NULL && !pdf_name_is(key, *keys)) keys++;
    return *keys != NULL;
}

/* Reads the next dictionary entry, skipping the keys in `skipped_keys` and null values, which count
 * as absent. */
static enum gz_err next_dictionary_entry(struct bytes in, size_t *at,
                                         const char *const *skipped_keys, struct pdf_value *key,
                                         struct pdf_value *value)
{
    do {
        TRY(pdf_dict_next_entry(in, at, key, value));
    } while (value->type == PDF_NOTHING || is_key_in_list(key, skipped_keys));
    return GZ_OK;
}

enum gz_err pdf_find_key_in_new_dict(struct pdf_deep_comparison *s, struct bytes now,
                                     const struct pdf_value *key, struct pdf_value *out)
{
    struct pdf_value name;
    size_t           at = 0;
    enum gz_err      e;
    TRY(pdf_file_count_bytes_against_parse_limit(s->now->file, now));
    while ((e = pdf_dict_next_entry(now, &at, &name, out)) == GZ_OK)
        if (pdf_value_equal(&name, key)) return GZ_OK;
    return e == GZ_MISSING ? GZ_MISMATCH : e;
}

/* Compares two dictionaries entry by entry. Most PDF writers keep the key order, so a key is
 * searched for only if the order differs. */
static enum gz_err compare_dictionaries(struct pdf_deep_comparison *s, struct bytes old,
                                        struct bytes now, const char *const *skipped_keys)
{
    struct pdf_value key, value, name, other;
    size_t           i = 0, k = 0;
    for (;;) {
        const enum gz_err e = next_dictionary_entry(old, &i, skipped_keys, &key, &value);
        const enum gz_err f = next_dictionary_entry(now, &k, skipped_keys, &name, &other);
        if (e == GZ_MISSING || f == GZ_MISSING) return e == f ? GZ_OK : GZ_MISMATCH;
        TRY(e);
        TRY(f);
        if (!pdf_value_equal(&key, &name)) TRY(pdf_find_key_in_new_dict(s, now, &key, &other));
        TRY(compare_values(s, &value, &other));
    }
}

static enum gz_err compare_objects(struct pdf_deep_comparison *s, const struct pdf_object *old,
                                   const struct pdf_object *now)
{
    if (old->is_stream != now->is_stream) return GZ_MISMATCH;
    if (!old->is_stream) return compare_values(s, &old->value, &now->value);
    if (old->data.p != now->data.p && !bytes_eq(old->data, now->data)) return GZ_MISMATCH;
    return compare_dictionaries(s, old->value.text, now->value.text, stream_keys);
}

/* Compares a direct value in one revision with a reference in the other. */
static enum gz_err compare_inline_value_with_reference(struct pdf_deep_comparison *s,
                                                       const struct pdf_value     *old,
                                                       const struct pdf_value     *now)
{
    struct pdf_object a, b;
    if (s->mixed_compare_depth == MIXED_MAX) return GZ_LIMIT;
    TRY(pdf_revision_resolve_reference(s->old, old, &a));
    TRY(pdf_revision_resolve_reference(s->now, now, &b));
    s->mixed_compare_depth++;
    const enum gz_err e = compare_objects(s, &a, &b);
    s->mixed_compare_depth--;
    return e;
}

static enum gz_err compare_values(struct pdf_deep_comparison *s, const struct pdf_value *old,
                                  const struct pdf_value *now)
{
    if (old->type == PDF_REFERENCE && now->type == PDF_REFERENCE)
        return queue_objects_for_comparison(s, old->number, now->number);
    if (old->type == PDF_REFERENCE || now->type == PDF_REFERENCE)
        return compare_inline_value_with_reference(s, old, now);
    if (old->type != now->type) return GZ_MISMATCH;
    if (old->type == PDF_ARRAY) return compare_arrays(s, old->text, now->text);
    if (old->type == PDF_DICTIONARY) return compare_dictionaries(s, old->text, now->text, no_keys);
    return pdf_value_equal(old, now) ? GZ_OK : GZ_MISMATCH;
}

/* --- Comparing objects and everything that they refer to -------------------------------------- */

static enum gz_err compare_queued_objects(struct pdf_deep_comparison *s)
{
    struct pdf_object a, b;
    for (size_t i = 0; i < s->n; i++) {
        const struct pdf_object_pair pair = s->queue[i];
        TRY(pdf_revision_read_object(s->old, pair.old, &a));
        TRY(pdf_revision_read_object(s->now, pair.now, &b));
        TRY(compare_objects(s, &a, &b));
    }
    return GZ_OK;
}

/* Compares the queued pairs of PDF objects. If any pair fails, all queued pairs are removed from
 * the cache of equal objects, because they may refer to each other. */
static enum gz_err compare_and_clear_object_queue(struct pdf_deep_comparison *s,
                                                  enum gz_err                 earlier_error)
{
    if (earlier_error == GZ_OK) earlier_error = compare_queued_objects(s);
    for (size_t i = 0; earlier_error != GZ_OK && i < s->n; i++)
        s->new_number_by_old[s->queue[i].old] = 0;
    s->n = 0;
    return earlier_error;
}

enum gz_err pdf_compare_values(struct pdf_deep_comparison *s, const struct pdf_value *old,
                               const struct pdf_value *now)
{
    return compare_and_clear_object_queue(s, compare_values(s, old, now));
}

enum gz_err pdf_compare_dicts_except(struct pdf_deep_comparison *s, struct bytes old,
                                     struct bytes now, const char *const *keys)
{
    return compare_and_clear_object_queue(s, compare_dictionaries(s, old, now, keys));
}

enum gz_err pdf_compare_dict_entry(struct pdf_deep_comparison *s, struct bytes old,
                                   struct bytes now, const char *key)
{
    struct pdf_value a, b;
    TRY(pdf_file_count_bytes_against_parse_limit(s->old->file, old));
    TRY(pdf_file_count_bytes_against_parse_limit(s->now->file, now));
    TRY(pdf_dict_get(old, key, &a));
    TRY(pdf_dict_get(now, key, &b));
    return pdf_compare_values(s, &a, &b);
}
