/* A payment that the judge has typed into a finding and one in the bank's records may be the same
 * money, because books take a payment late or less a charge. Pure. */
#pragma once
#include "litigation/judged/judgment_debt.h"
#include "litigation/recorded_repayment_merge.h"

struct dated_sum near_repayments_dated_sum(struct claim_payment paid);
/* Whether the amounts differ by at most 1 %, and the days are as near as duplicate_payment.h allows
 * a transfer and its booking to be. */
bool             near_repayments_may_be_one(struct dated_sum proved, struct dated_sum booked);
/* Returns the typed repayment among the merged `facts` that the record may be, or NULL. */
const struct claim_payment *near_repayments_find_typed(const struct judge_findings_of_fact *facts,
                                                       const struct recorded_repayment     *r);
