/* The comparison of an operative part with the sealed paper as the judge sees it, and what he must
 * declare if they differ. */
#pragma once
#include "app/court/desk/decision_orders.h"
#include "app/form/input_form.h"

struct paper_check {
    struct orders_comparison comparison;
    const char              *says;
    bool has_debt_in_other; /* 其他判项 holds an order that changes the debt. */
};
/* `p` has the PDF's hash, if there is a PDF. The result is in the pool. */
enum gz_err paper_check_make(const struct case_with_defendants *c, const struct operative_part *p,
                             struct bytes pdf_text, struct memory_pool *pool,
                             struct paper_check *out);
/* After a correcting ruling the first paper alone proves nothing, so the judge reads both. The
 * differences stay, to show him what the data changes. */
void        paper_check_allow_for_correction(struct paper_check *check);
/* Returns a new PaperCheck (data/api/pages/court/operative.json). */
json_t     *paper_check_json(const struct paper_check *check);

/* Adds the fields of the judge's declaration. */
void        paper_check_declare_fields(struct form *form, bool needs_reason);
/* Writes the result and the declaration into *p. GZ_MALFORMED: the declaration is missing, or the
 * differences do not allow it. */
enum gz_err paper_check_conclude(const struct paper_check *check, const struct form *form,
                                 struct memory_pool *pool, struct operative_part *p,
                                 struct buf *why);
