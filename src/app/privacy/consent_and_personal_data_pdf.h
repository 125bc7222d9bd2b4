/* Generates the PDF of an authorisation given on the phone, and the PDF copy of a person's data. */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "base/time.h"

/* Appends to `out` the PDF of a customer's consent form. `fields` holds the fields of the consent's
 * record, and `body` is the agreement's text. */
enum gz_err consent_render_pdf(struct time at, const json_t *fields, const char *body,
                               struct buf *out);
/* Appends to `out` a PDF that lists the data stored about a person. `personal_data` comes from
 * personal_data_build_export_json, and is also attached to the PDF. */
enum gz_err personal_data_render_pdf(struct time at, const json_t *personal_data, struct buf *out);
