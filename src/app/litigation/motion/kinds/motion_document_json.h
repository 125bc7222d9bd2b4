/* A motion's documents are stored with their full text, so that an approved motion prints the same
 * even if the templates change. A document is a JSON object:
 *
 * - kind: enum court_document_kind
 * - title, head, foot: strings
 * - columns: the table's headings, an array of strings
 * - rows: the table's rows, each an array of strings
 * - copy: if present, the document is a copy of an existing file (copy_attachment_as_pdf.h) */
#pragma once
#include <jansson.h>

#include "app/litigation/draft/render_suit_documents.h"

/* A suit's JSON, serialised and parsed for rendering its documents. */
struct suit_parsed_for_printing {
    char               *text;
    struct parsed_suit *suit;
};
enum gz_err suit_parse_for_printing(const json_t *suit, struct suit_parsed_for_printing *out);
void        suit_parsed_for_printing_fini(
    struct suit_parsed_for_printing *s); /* Wipes and frees; use with DEFER. */

/* Builds one of the suit's own documents, such as the complaint, as new JSON for use in a motion.
 * GZ_MALFORMED: the suit is incomplete. */
enum gz_err motion_document_from_suit(const json_t *suit, enum court_document_kind kind,
                                      json_t **out);
/* Fills in a motion's document template and returns the document as a new reference. `facts` holds
 * the fields of struct motion_template_values, plus "court", "plaintiff" and "defendants". A list
 * item is a string or an object. Parties use the JSON format of the courts' API, and a shop may
 * also have its "operator", as in a suit. An "applicant", in the format of a suit's plaintiff,
 * replaces "plaintiff". */
enum gz_err motion_document_from_template(const char *template_name, const json_t *facts,
                                          json_t **out);
/* Appends the document as a PDF. */
enum gz_err motion_document_to_pdf(struct fonts *fonts, const json_t *document, struct buf *out);
