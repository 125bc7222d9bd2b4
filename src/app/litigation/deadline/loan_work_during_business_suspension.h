/* While the bank has suspended new business, staff may not start work on a loan, and during an
 * incident they may not file a suit for the first time. A loan with a near deadline is exempt,
 * because a stop must never cost a right. Call these functions outside a transaction and without
 * holding the lock on the encryption keys (key_gate.h). */
#pragma once
#include "app/litigation/litigation_context.h"
#include "store/people/procedure_row.h"

#define BUSINESS_STOP_ADVICE  "该笔贷款没有将满的期限，请在恢复后办理"
#define BUSINESS_STOP_REFUSAL NEW_BUSINESS_STOPPED "：" BUSINESS_STOP_ADVICE

/* Sets *is_blocked if the suspension forbids drafting or collecting for this loan. */
enum gz_err new_business_suspension_blocks_loan(const struct litigation_context *l, int64_t loan_id,
                                                struct time now, bool *is_blocked);
/* Unlike an exit, an incident also holds back first filings (suit_gate.h). */
enum gz_err new_business_is_stopped_by_incident(struct db *db, bool *out);
/* Whether one of the loan's periods for suing is near its end, or cannot be calculated. */
bool        loan_may_lose_right_by_waiting(const struct litigation_context *l, int64_t loan_id,
                                           struct time now);
