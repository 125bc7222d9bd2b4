/* The papers of a suit: its facts put into the rows of a form. Pure. */
#pragma once
#include "litigation/paper_form.h"
#include "litigation/paper_scope.h"
#include "litigation/suit_facts.h"

/* Read the built-in texts, and the form of this kind of paper; of a complaint the one whose version
 * the suit names. own: the text of a form to take in its place, if not empty. Stands in the arena.
 * GZ_MISSING: no such version. GZ_MALFORMED: *fault. */
enum gz_err paper_form_open(enum paper_kind kind, struct bytes version, struct bytes own,
                            struct arena *arena, struct paper_form *out, struct paper_fault *fault);
/* The versions that complaints can have; appended with 、 between. */
bool        paper_form_has_version(struct bytes version);
enum gz_err paper_form_versions(struct buf *out);
/* Does every name in the form lead somewhere, whatever a suit says? GZ_MALFORMED: *fault. */
enum gz_err paper_form_check(const struct paper_form *form, struct arena *arena,
                             struct paper_fault *fault);

/* The text of a built-in form, which is there: "forms/motion-appeal". */
struct bytes paper_form_file(const char *name);
/* The version of complaints that came last. */
struct bytes paper_form_newest(void);

/* Of whatever facts; out->kind says which paper. evidence: suit_exhibit, for the rows that it
 * proves. Everything else as below. */
enum gz_err paper_fill(const struct paper_form *form, const struct scope *facts,
                       struct suit_list evidence, struct arena *arena, struct paper *out,
                       struct paper_fault *fault);
/* Of a suit without defects of form. All texts stand in the arena. GZ_LIMIT: too many rows. */
enum gz_err paper_make(enum paper_kind kind, const struct paper_form *form,
                       const struct suit_facts *s, struct arena *arena, struct paper *out,
                       struct paper_fault *fault);
