/* A defendant's unsubmitted draft, and the PDF that the court generates from his input. */
#pragma once
#include "app/court/answer/defence_pdf.h"
#include "app/court/party/case_with_defendants.h"

enum { PARTY_DRAFT_MAX = 200 * 1024 };

/* Sets *out to the draft as a new object, which is empty if there is no draft. */
enum gz_err defendant_draft_read(const struct case_with_defendants *c, int party_position,
                                 json_t **out);
/* Stores any JSON object as the draft, in its own transaction. Neither staff nor the plaintiff can
 * read it. */
enum gz_err defendant_draft_save(const struct case_with_defendants *c, int party_position,
                                 const json_t *draft, struct buf *why);
/* Sets *out to a new array of the draft's characters that cannot be printed in a PDF, or to NULL if
 * there are none. */
enum gz_err defendant_draft_find_unprintable_chars(const json_t *draft, json_t **out);

/* Validates a defendant's typed answer to the complaint (答辩状), and returns its normal form as a
 * new object. */
enum gz_err defendant_answer_parse_form(const json_t *form_input, struct date today,
                                        enum form_author author, json_t **out, struct buf *why);
/* Appends the PDF of a document that a defendant has written online, such as his answer. `by` is
 * the signer, or NULL for a preview. */
enum gz_err defendant_document_generate_pdf(const struct case_with_defendants *c,
                                            const struct case_defendant       *d,
                                            const struct submitted_document   *p,
                                            const struct defence_submitter *by, struct buf *out);
