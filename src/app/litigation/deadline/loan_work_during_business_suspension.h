/* While the bank has suspended new business, staff may not start work on a loan, and during an
 * incident they may not file a suit for the first time. A loan with a near deadline is exempt,
 * because a stop must never cost a right. Call these functions outside a transaction and without
 * holding the lock on the encryption keys (key_gate.h). */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "store/people/procedure_row.h"

#define BUSINESS_STOP_REFUSAL NEW_BUSINESS_STOPPED "：该笔贷款没有将满的期限，请在恢复后办理"

/* Sets *is_blocked if the suspension forbids drafting or collecting for this loan. */
enum gz_err new_business_suspension_blocks_loan(const struct litigation_context *l, int64_t loan_id,
                                                struct time now, bool *is_blocked);
/* Returns GZ_BUSY, explained in *why, if an incident holds back the suit's first filing. */
enum gz_err new_business_check_first_filing(const struct litigation_context *l,
                                            struct loaded_suit *s, struct time now,
                                            struct buf *why);
