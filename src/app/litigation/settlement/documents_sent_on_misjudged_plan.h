/* A late or reversed payment can show that the bank wrongly treated a repayment plan as breached,
 * or as fulfilled, for some days. An officer must review the documents sent on those days. */
#pragma once
#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "app/litigation/history/state/history.h"

/* Sets *out to whether a letter, suit or motion was sent while the bank wrongly treated the
 * repayment plan as breached or fulfilled. suit_id is 0 if the loan has no suit. */
enum gz_err was_document_sent_while_plan_state_wrong(struct db                         *db,
                                                     const struct repayment_settlement *s,
                                                     const struct loan_history *h, int64_t suit_id,
                                                     bool *out);
