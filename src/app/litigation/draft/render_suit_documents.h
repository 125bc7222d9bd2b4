/* Renders a drafted suit's documents as PDF and reports their validation errors. The documents are
 * generated on each call, and the same suit always gives the same bytes. */
#pragma once
#include "document/font.h"
#include "litigation/court_document_generator.h"
#include "litigation/motion_document.h"
#include "litigation/suit_check_rules.h"

enum { SUIT_PAPER_NAME_SIZE = 32 };

/* A suit's JSON, parsed so that its documents can be generated and validated. */
struct parsed_suit;
/* Parses a suit, borrowing `json`. GZ_MALFORMED: it is no JSON object; GZ_LIMIT: too large. */
enum gz_err              suit_parse(struct bytes json, struct parsed_suit **out);
/* Wipes and frees the suit. Use with DEFER. */
void                     parsed_suit_free(struct parsed_suit **s);
const struct suit_facts *parsed_suit_get_facts(const struct parsed_suit *s);
/* Returns the suit's validation errors. The rules run on the first call only. */
enum gz_err              suit_validation_errors(struct parsed_suit                   *s,
                                                const struct suit_document_problems **out);

/* Builds the content of one of the suit's documents as rows of text, which live as long as s.
 * GZ_MALFORMED: a field of the suit is missing or invalid, or the complaint's template is
 * unknown. */
enum gz_err suit_build_document_content(struct parsed_suit *s, enum court_document_kind kind,
                                        struct paper *out);
/* Renders the request to withdraw the suit, to be printed and stamped. GZ_MALFORMED: a field of the
 * suit is missing or invalid. */
enum gz_err suit_withdrawal_pdf(struct parsed_suit *s, const struct motion_template_values *w,
                                struct fonts *fonts, struct buf *out);
/* Receives the content of each of the suit's documents as rows of text. `name` is a file name such
 * as "complaint.pdf". */
typedef enum gz_err (*suit_rows_visitor)(void *ctx, const char *name, const struct paper *p);
enum gz_err suit_for_each_document_content(struct parsed_suit *s, suit_rows_visitor visit,
                                           void *ctx);
/* Receives each of the suit's documents as a PDF, with its file name. */
typedef enum gz_err (*suit_paper_visitor)(void *ctx, const char *name, struct bytes pdf);
enum gz_err suit_for_each_document_pdf(struct parsed_suit *s, struct fonts *fonts,
                                       suit_paper_visitor visit, void *ctx);
