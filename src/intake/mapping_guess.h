/* Which column of a sample is which field of a kind: by its header first, then by its values. */
#pragma once
#include "intake/mapping_fit.h"

enum { GUESS_NONE = CATALOG_COLUMNS_MAX };

struct guess {
    const struct kind *kind;
    size_t             event;       /* the column of the event number; GUESS_NONE */
    unsigned           event_score; /* of its header (mapping_names.h) */
    bool               is_event_unique;
    struct guessed_column {
        const struct kind_field *field; /* NULL: none was found */
        unsigned                 score; /* of its header; 0: only its values speak for it */
    } columns[CATALOG_COLUMNS_MAX];
    long weight; /* how well the sample suits the kind */
};
enum gz_err guess_columns(const struct sample *s, const struct kind *k, struct time now,
                          struct guess *out);
/* GUESS_NONE: the field has no column. */
size_t      guess_column_of(const struct guess *g, const struct kind_field *f);

/* The kind that suits best, with its columns. *second: the kind that suits
 * nearly as well, or NULL. GZ_MISSING: none suits. */
enum gz_err guess_kind(const struct sample *s, const struct catalog *c, struct time now,
                       struct guess *out, const struct kind **second);
