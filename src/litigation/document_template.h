/* Parses a document template: the rows and wording of a court document, in a file that lawyers
 * maintain. The top of data/forms/texts.txt describes the syntax. Pure. */
#pragma once
#include "base/arena.h"
#include "base/embedded.h"
#include "litigation/court_document_rows.h"

/* A reusable snippet of text in a document template, which other parts of the template insert by
 * name. The document's title, header, footer and column headings are snippets too. Line feeds
 * separate its lines. */
struct template_text_snippet {
    const struct template_text_snippet *next; /* the snippet defined before this one */
    struct bytes                        name, text;
    size_t                              line_number;
};
struct template_row {
    struct template_row *next;
    /* The names of up to two nested lists or conditions that control this template row. The row is
     * repeated for each item of a list, and omitted if a condition is false. If both names are
     * empty, the row appears once. */
    struct bytes         outer_list_or_condition, inner_list_or_condition;
    struct bytes         evidence_kinds; /* the kinds of evidence that prove the row */
    size_t               cells_n, line_number;
    struct bytes         cells[PAPER_CELLS_MAX];
};
struct document_template {
    const struct template_text_snippet
        *texts; /* the reusable snippets, newest first, so that a name's last definition wins */
    struct template_row *rows, *last_row;
};

/* An error in a template, reported to its author. */
struct template_error {
    size_t       line;           /* the line where the row or text begins; 0: unknown */
    struct bytes offending_text; /* the offending name or character */
    const char  *message;
};

/* This byte marks a hidden date in a line of generated text. The date serves only to sort the
 * lines. No value in a template contains this byte. */
enum { FORM_DATED = 0x01 };

/* Parses a template file, and adds its snippets and table rows to *tmpl, in the arena.
 * GZ_MALFORMED: *error has the details. */
enum gz_err document_template_parse(struct bytes file, struct arena *arena,
                                    struct document_template *tmpl, struct template_error *error);

/* Returns the template's reusable snippet with this name, or NULL. */
const struct template_text_snippet *document_template_find_snippet(
    const struct document_template *tmpl, struct bytes name);

/* The files of data/forms, embedded in the executable. */
extern const struct embedded_file paper_forms[];
extern const size_t               paper_forms_n;
