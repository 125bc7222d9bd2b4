/* Applies the one check of a paper (app/decision_paper.h) to the PDFs that a court issues, whether
 * they come by a page, a command or the case system. Refusals come with *why. */
#pragma once
#include "app/court/court_staff_context.h"
#include "app/form/paper_reasons.h"

/* Reads a PDF. If `out` is NULL, it only checks that the PDF opens. Call it outside a transaction.
 * GZ_MALFORMED: it does not open. GZ_BUSY: it cannot be checked now. */
enum gz_err court_paper_read(struct bytes pdf, struct decision_paper *out, struct buf *why);
/* Checks that the paper may go with a step of `filing`, which is a suit or a request in one. `step`
 * need not describe the case. GZ_MALFORMED: it may not. */
enum gz_err court_paper_check(const struct court_staff_context *d, const struct filing_row *filing,
                              struct expected_paper step, struct decision_paper *paper,
                              struct buf *why);
/* Returns the step that the fields of a docket form ask for. It borrows from both arguments. */
struct expected_paper court_paper_step_of_form(const json_t               *fields,
                                               const struct paper_reasons *reasons);

/* Whether the paper is a ruling in the words of a 补正裁定. */
bool        court_paper_is_correction(const struct judgment_heading *head);
/* Adds to the members of a docket entry what an appeal decision's paper says of its result, and its
 * number unless they have one. */
enum gz_err court_paper_describe_appeal(const struct decision_paper *paper, json_t *members);
/* Appends a labelled reason to an entry's text, which every bank and party is shown. */
enum gz_err court_paper_append_reason(const char *label, const char *reason, struct buf *text);
