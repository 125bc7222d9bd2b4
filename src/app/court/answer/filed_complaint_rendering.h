/* Renders a filed complaint for the court's web page. It uses the bank's template
 * (data/forms/filed.txt), so that bank and court read the same document. */
#pragma once
#include <jansson.h>

#include "litigation/court_document_rows.h"
#include "litigation/template_name_lookup.h"

struct filed_complaint {
    const json_t *filing_json; /* the filing's JSON, including supplements */
    const char   *court;
};
/* Appends the complaint to *out as JSON (court_document_to_json). Each row cites the paths in the
 * filing's JSON from which it was filled. GZ_MALFORMED: the template has an error, which is
 * logged. */
enum gz_err filed_complaint_render_json(const struct filed_complaint *c, struct buf *out);

/* A form, such as the defendant's answer, that is filled in with data from the filed complaint. */
struct form_filled_from_complaint {
    const char   *template_name; /* the template's name, such as "forms/defence" */
    /* The defendant whose details are filled into the form, through the template's placeholder
     * `own`; may be NULL. */
    const json_t *defendant;
    json_t       *extra_values; /* further template values by name: strings, or null if not given */
    /* Callback that receives the filled form and the complaint. Both are valid only during the
     * call. */
    enum gz_err (*on_filled)(void *ctx, const struct paper *form, const struct paper *complaint);
    void *ctx;
    const char
        *snippets_file; /* the additional file of text snippets; NULL: "forms/defence-texts" */
    /* Two optional groups of values for the template's placeholders. They are searched, last one
     * first, before the filed data. Set only `group` and `base` in each, or leave it zeroed. */
    struct template_scope extra_scopes[2];
};
enum gz_err fill_other_form_from_filed_complaint(const struct filed_complaint            *c,
                                                 const struct form_filled_from_complaint *f);
