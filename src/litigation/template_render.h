/* Renders a template's text for one suit: fills in values, omits or repeats sections, and ticks
 * boxes. data/forms/texts.txt describes the template language. Pure. */
#pragma once
#include "litigation/document_template.h"
#include "litigation/template_name_lookup.h"

enum {
    PAPER_NESTING_MAX = 30,            /* the deepest nesting of snippets and sections */
    PAPER_CELL_MAX = 16 * 1024 * 1024, /* the largest rendered cell, in bytes */
    /* The most template bytes that may be processed for one document. A suit with a hundred items
     * in every list needs 36 million bytes. */
    PAPER_WORK_MAX = 128 * 1024 * 1024,
};

struct template_renderer {
    const struct document_template *template_file;
    struct arena                   *arena; /* scratch space, released after use */
    struct template_error          *error; /* receives a template error; the caller sets its line */
    struct buf                      out;
    /* JSON pointers to the fields rendered so far, one per line */
    struct buf                      sources;
    /* JSON pointers to the suit's fields from which the value being rendered comes. */
    struct buf                      pointers;
    /* The first cell of the table row being rendered. It serves as the row's name in a template's
     * conditions. */
    struct bytes                    first_cell;
    /* The number of the table row being rendered, which the placeholder {#} prints. */
    size_t                          row_number;
    /* The evidence numbers of the table row being rendered, which the placeholder {proof}
     * prints. */
    struct bytes                    evidence_numbers;
    /* The template is only being checked, so every section is rendered once. */
    bool                            is_dry_run;
    /* Above 0 while text is rendered only to evaluate a condition. That output is discarded. */
    unsigned                        condition_depth;
    unsigned                        depth;
    size_t                          bytes_processed;
};
void template_renderer_fini(struct template_renderer *w); /* Frees its buffers. Use with DEFER. */

/* Renders `text` and appends it to w->out. Empty lines are dropped, and dated lines are sorted.
 * GZ_MALFORMED: the template is invalid, see w->error. GZ_LIMIT: the output is too long. */
enum gz_err template_render_text(struct template_renderer *w, const struct template_scope *s,
                                 struct bytes text);

/* The callback that renders a template section. For a section headed by a list, such as "notes", it
 * is called once per item. For a nested object or a condition, such as "kind=firm", it is called
 * once if the object exists or the condition holds. */
typedef enum gz_err (*template_section_visitor)(void *ctx, const struct template_scope *s);
enum gz_err template_section_for_each(struct template_renderer *w, const struct template_scope *s,
                                      struct bytes section_head, template_section_visitor visit,
                                      void *ctx);
