/* Builds what a robot submits on a court's website for one filing: the form fields, and the
 * documents as PDF files within the website's limits on number and size. */
#pragma once
#include "app/litigation/filing/website_form_values.h"
#include "app/litigation/litigation_context.h"
#include "store/litigation/suit_table.h"

struct website_upload_file {
    /* The label of the website's upload field for this file, such as 起诉状 (complaint). */
    const char *upload_field;
    char        name[64];
    struct buf  pdf;
};
struct website_filing_package {
    struct buf                  contract_no;
    /* The values for the website's form (website_form_values.h). The package owns this JSON. */
    json_t                     *form_values;
    size_t                      n;
    struct website_upload_file *files;
};
void website_filing_package_fini(
    struct website_filing_package *p); /* Frees the package. Use with DEFER. */
/* Builds the form fields and PDF files for filing the suit on a court's website. GZ_CONFLICT: a
 * website would reject the suit as it is; *why says what is wrong. */
enum gz_err website_filing_package_build(const struct litigation_context *l, struct parsed_suit *s,
                                         const struct suit             *stored,
                                         struct website_filing_package *out, struct buf *why);
