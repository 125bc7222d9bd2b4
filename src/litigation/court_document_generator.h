/* Generates a suit's court documents by filling templates with its data. Pure. */
#pragma once
#include "litigation/document_template.h"
#include "litigation/template_name_lookup.h"
#include "litigation/suit_data_model.h"

/* Parses the template for this kind of document, and the snippets that all templates share, into
 * the arena. `version` applies only to complaints. A non-empty `custom_text` replaces the built-in
 * template. GZ_MISSING: there is no such version. GZ_MALFORMED: see *error. */
enum gz_err document_template_load(enum court_document_kind kind, struct bytes version,
                                   struct bytes custom_text, struct arena *arena,
                                   struct document_template *out, struct template_error *error);
/* Whether a built-in complaint template has this version. */
bool        complaint_template_has_version(struct bytes version);
enum gz_err complaint_template_append_version_list(struct buf *out);
/* Checks that every placeholder in the template is known. GZ_MALFORMED: see *error. */
enum gz_err document_template_check(const struct document_template *tmpl, struct arena *arena,
                                    struct template_error *error);

/* Returns the text of a built-in template, such as "forms/motion-appeal", which must exist. */
struct bytes built_in_template_text(const char *name);
/* Returns the newest version of the complaint's template. */
struct bytes complaint_template_newest_version(void);

/* Generates a document by filling a template with any set of values. Set out->kind before the call.
 * `evidence` lists the exhibits that the document's rows may cite. */
enum gz_err document_make_from_values(const struct document_template *tmpl,
                                      const struct template_scope    *values,
                                      struct suit_struct_array evidence, struct arena *arena,
                                      struct paper *out, struct template_error *error);
/* Generates a document in the arena. The suit must be free of format errors. GZ_LIMIT: there are
 * too many rows. */
enum gz_err document_make_for_suit(enum court_document_kind        kind,
                                   const struct document_template *tmpl, const struct suit_facts *s,
                                   struct arena *arena, struct paper *out,
                                   struct template_error *error);
