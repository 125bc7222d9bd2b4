/* The officer's form for an operative part. It is the judge's form (app/form/paper_form.h), with
 * the bank's claim and the paper that the bank holds. */
#pragma once
#include "app/litigation/history/debt/claim_beside_paper.h"
#include "app/litigation/judged/judgment_forms.h"

/* It points into itself, so it must not be copied. */
struct officer_form {
    const struct decided_suit_context *suit;
    struct memory_pool                 pool;
    struct claim_beside_paper          beside;
    json_t                            *earlier, *amended, *statement, *initial_values, *notes;
    /* The stored paper that stands beside the form, or NULL. */
    const struct received_decision    *stored_paper;
    /* The keys of the stored papers that were looked at, separated by spaces. */
    struct buf                         papers_seen;
    const char                        *ledger_rate; /* such as 年利率9%; or NULL */
};
void officer_form_fini(struct officer_form *f); /* Use with DEFER. */

/* Returns what the paper of the suit's decision must be, without a reason. */
struct expected_paper officer_form_expected_paper(const struct decided_suit_context *s,
                                                  enum decision_document_kind        kind);
/* Appends the keys of the papers that the bank holds, each followed by a space. The officer's own
 * uploads are left out, because the page makes them after it has got these names. */
enum gz_err officer_form_add_paper_names(const struct decided_suit_context *s, const char *officer,
                                         struct buf *out);

/* Opens the suit's form beside its first readable paper: the court's PDF, or a stored scan. `out`
 * must be zeroed. GZ_BUSY, with *why: a paper cannot be read now. */
enum gz_err officer_form_open(const struct decided_suit_context *s,
                              enum decision_document_kind kind, struct officer_form *out,
                              struct buf *why);

/* Declares the fields in `form` and reads its body. The result is in f->pool. */
struct operative_part officer_form_read(struct officer_form *f, struct form *form);
/* Whether the request has the court's own part, which the judge has held against the paper. */
bool                  officer_form_adopts_court_part(struct officer_form *f, const json_t *request);
/* Returns a new object with `fields`, `paper_form` and perhaps `deduction`, for what is typed in
 * `request` so far. It is NULL when the form is opened. */
json_t               *officer_form_json(struct officer_form *f, const json_t *request);

/* Returns the yearly rate, in 10⁻¹², that the ledger of an imported case last stated; or 0. */
int64_t officer_form_ledger_rate(const struct judgment_debt_summary *d);
