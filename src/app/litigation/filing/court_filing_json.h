/* Converts a suit to the JSON of the courts' filing API: the fields that say what is claimed, from
 * whom and why. They are defined in data/forms/filing.txt, and use the same facts as the printed
 * documents. Each filing is sent as one line of NDJSON. */
#pragma once
#include <jansson.h>

#include "app/litigation/litigation_context.h"
#include "app/loan/loan_facts_from_records.h"
#include "app/litigation/draft/render_suit_documents.h"
#include "store/db/db.h"

/* The largest JSON text of one filing, in bytes, that the courts' API accepts. */
enum { FILING_LINE_MAX = 256 * 1024 };

/* Adds the suit's cause, amount, subject, participants and elements (standard facts) to the
 * filing's JSON. GZ_MALFORMED: the suit is too incomplete to generate its documents. */
enum gz_err filing_add_suit_fields(struct parsed_suit *s, json_t *filing);
/* Adds where the defendants of the loan `f` should pay, and removes the elements of
 * award_elements.h if there would be too many. Call it on any elements that are to be sent. */
enum gz_err filing_json_fit_elements(const struct litigation_context *l, const struct loan_facts *f,
                                     json_t *elements);
/* Converts one field of a filing template (data/forms/filing.txt or site.txt) to the JSON value
 * that the court expects. Returns a new reference, or NULL if the value is unknown or empty. */
json_t     *filing_json_value_for_template_row(const struct paper              *complaint,
                                               const struct court_document_row *row);
/* Compares `filing` with `already_sent`, which the court already has. Returns a new JSON object
 * with only the new documents and evidence and the changed fields. Identifying fields such as
 * "reference" and "kind" are left out. */
json_t     *filing_json_parts_not_yet_sent(const json_t *already_sent, const json_t *filing);
/* Merges `later_filing` into `target`, as the court does: files are appended and other fields
 * replaced. */
enum gz_err filing_json_merge(json_t *target, const json_t *later_filing);
/* Appends the filing as one line of JSON, without a line feed. These exact bytes identify the
 * filing from then on, and are never regenerated. GZ_LIMIT: the JSON is longer than
 * FILING_LINE_MAX. */
enum gz_err filing_serialise(const json_t *filing, struct buf *out);
