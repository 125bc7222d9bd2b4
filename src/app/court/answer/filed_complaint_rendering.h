/* Renders a filing's complaint for the court's page. The bank's template is filled from the filed
 * fields (data/forms/filed.txt), so that bank and court read the same document. */
#pragma once
#include <jansson.h>

#include "litigation/court_document_rows.h"
#include "litigation/template_name_lookup.h"

struct filed_complaint {
    const json_t *filing_json; /* the filing's JSON, including supplements */
    const char   *court;       /* the court's name */
};
/* Appends the complaint to *out as JSON (court_document_to_json). Each row cites the paths in the
 * filing's JSON from which it was filled. GZ_MALFORMED: the template has an error, which is
 * logged. */
enum gz_err filed_complaint_render_json(const struct filed_complaint *c, struct buf *out);

/* A form, such as the defendant's answer, that is filled in with data from the filed complaint. */
struct form_filled_from_complaint {
    const char   *template_name; /* the template's name, such as "forms/defence" */
    /* the defendant whose details fill the template's placeholder `own`; may be NULL */
    const json_t *defendant;
    json_t       *extra_values; /* further template values by name: strings, or null if not given */
    /* Callback that receives the filled form and the complaint. Both are valid only during the
     * call. */
    enum gz_err (*on_filled)(void *ctx, const struct paper *form, const struct paper *complaint);
    void *ctx;
    const char
        *snippets_file; /* the additional file of text snippets; NULL: "forms/defence-texts" */
    /* Further values for the template's placeholders. The lookup order is extra_scopes[1],
     * extra_scopes[0], then the filed data. Set only `group` and `base` in each; a scope without
     * `group` is unused. */
    struct template_scope extra_scopes[2];
};
enum gz_err fill_other_form_from_filed_complaint(const struct filed_complaint            *c,
                                                 const struct form_filled_from_complaint *f);
