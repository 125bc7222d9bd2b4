/* Puts the bank's claim and a decision's text into the form that judge and officer share. */
#pragma once
#include "app/decision_paper.h"
#include "app/form/paper_form.h"
#include "app/litigation/history/debt/filed_claim.h"

/* It points into itself, so it must not be copied. The claim and the pool are borrowed. */
struct claim_beside_paper {
    const struct filed_claim  *asked;
    struct memory_pool        *pool;
    struct operative_part_form definition;
    struct paper_claim         claim;
    struct standing_papers     further; /* as received_decision_gather gives them, or {0} */
    struct standing_orders     standing;
    struct paper_form          form;
};
/* Begins without a paper. A failed allocation shows in the pool. */
void        claim_beside_paper_init(struct claim_beside_paper *c, const struct filed_claim *asked,
                                    enum decision_document_kind kind, struct memory_pool *pool);
/* Reads the paper's text together with the further ones, in place of any earlier paper's. */
enum gz_err claim_beside_paper_read(struct claim_beside_paper   *c,
                                    const struct decision_paper *paper);
/* Returns the part's priorities, also if it grants them only in the words of its other orders. */
struct collateral_priorities claim_beside_paper_priorities(const struct claim_beside_paper *c,
                                                           const struct operative_part     *p);
