/* Generates the PDF of an authorisation given on the phone, and the PDF copy of a person's data. */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "base/time.h"

/* Appends the PDF of an authorisation. fields: the fields of the consent.grant record. body: the
 * agreement's text. */
enum gz_err consent_render_pdf(struct time at, const json_t *fields, const char *body,
                               struct buf *out);
/* Appends the PDF copy of a person's data. copy: the result of personal_data_build_copy_json, which
 * the PDF also carries as an attachment. */
enum gz_err personal_data_render_pdf(struct time at, const json_t *personal_data, struct buf *out);
