/* The texts of the six agreements. One person writes a version, and another publishes it. */
#pragma once
#include "app/form/form.h"
#include "app/privacy/privacy_call.h"
#include "compliance/consent_step.h"
#include "store/people/agreement_row.h"

struct agreement_texts {
    struct pool            pool;
    struct agreement_rows  rows; /* drafts too */
    struct published_terms published;
};
void                        agreement_texts_fini(struct agreement_texts *t);
enum gz_err                 agreement_texts_read(struct db *db, struct agreement_texts *out);
/* A published version, or NULL. */
const struct agreement_row *agreement_texts_find(const struct agreement_texts *t, enum agreement a,
                                                 struct bytes version);
/* The SM3 covers these lines, joined by line feeds: title, version, scope, needed purposes, free
 * purposes, receivers and body. */
struct agreement_terms      agreement_terms_of(const struct agreement_row *r, struct pool *pool);

/* Asks for the fields of a version, which start with the values of `known`. */
void        agreement_ask(struct form *form, const struct agreement_row *known);
/* Stores the body as a draft. It replaces the draft `id`, unless that is 0. */
enum gz_err agreement_write(const struct privacy_call *x, int64_t id);
enum gz_err agreement_discard(const struct privacy_call *x, int64_t id);

extern const struct form_field agreement_return_fields[];
/* Publishes or returns a draft. The body repeats the `sm3` and `from` that the reviewer has read.
 */
enum gz_err agreement_review(const struct privacy_call *x, int64_t id, bool is_published);

/* Reads the body's member `agreement`. */
enum gz_err agreement_of_body(const struct privacy_call *x, enum agreement *out);
