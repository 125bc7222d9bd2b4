/* What staff and borrowers do with a settlement. The second consent records the agreement and drops
 * an unsent suit in one transaction. Call this outside of a transaction and of the key gate. */
#pragma once
#include "app/form/form.h"
#include "app/litigation/settlement/settlement_check.h"

/* The caller has checked that this person may act on this loan. */
struct settlement_request {
    int64_t               loan_id;
    const struct account *who;
    const struct permit  *permit;   /* by which the person reaches the loan */
    struct bytes          customer; /* the borrower's name; empty for staff */
    const json_t         *body; /* SettlementEvent of data/api/pages/bank/settlement_terms.json */
};
/* *answer is a new reference: {"plan"} for the act "preview", and otherwise {}. Refusals have a
 * sentence in *why that never mentions a suit to a borrower, who may not have been served. */
enum gz_err settlement_act(const struct litigation *l, const struct settlement_request *r,
                           json_t **answer, struct buf *why);

#define SETTLEMENT_ASK_BRANCH "这笔贷款现在不能在手机上提出还款方案，请联系贷款的支行"
/* Why no plan can be proposed now. NULL: one can. */
const char *settlement_obstacle(const struct checked_settlement *c, bool is_customer);
extern const struct form_field settlement_reason_field;
