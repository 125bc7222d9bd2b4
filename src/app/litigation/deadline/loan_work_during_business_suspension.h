/* While the bank has suspended new business, staff may work on a loan only if it has a suit, or if
 * its limitation or guarantee period is about to end. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "store/people/procedure_row.h"

#define BUSINESS_STOP_REFUSAL NEW_BUSINESS_STOPPED "：该笔贷款没有将满的期限，请在恢复后办理"

/* Sets *is_blocked if the bank's suspension of new business forbids work on this loan. Call it
 * outside a transaction and without holding the lock on the encryption keys (key_gate.h). */
enum gz_err new_business_suspension_blocks_loan(const struct litigation_context *l, int64_t loan_id,
                                                struct time now, bool *is_blocked);
