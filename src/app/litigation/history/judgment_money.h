/* The money that came in for a decided suit: repayments of its notes as a claim counts them, and
 * the transfers that staff have entered, each yuan once (litigation/judged/same_money.h).
 *
 *   came_in    [{"on", "amount", "way", "by"?, "record", "scan"?}], by day. A transfer has the
 *              repayments that are taken for the same money as "booked": [{"on", "amount",
 *              "record"}]. One that was said to be other money has that entry's number as "apart"
 *              A repayment has the `principal` that the books took from it; a transfer may have
 *              `seized_on`, the day of the seizure or of the auction's ruling
 *   remitted   what the bank has waived (减免), which is no money; absent: nothing */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts.h"
#include "litigation/loan/loan.h"
#include "litigation/loan_event.h"

#define COSTS_FROM_PAYER "对方直接付的费用" /* the way of a transfer that no court has made */

struct judged_loan {
    const struct loan_facts  *facts;
    const struct loan_answer *counted;
    struct name_list          notes; /* that are sued upon, as events name them; none: all */
    int32_t                   since; /* the first day that counts */
};
/* Sets both in `judged`, which has its `entries` (judgment_entries.h). */
enum gz_err judgment_money_add(const struct judged_loan *loan, json_t *judged);
/* The fen that this entry of the loan repays on the sued notes; 0 for any other entry. */
int64_t     judgment_money_repaid(const struct judged_loan *loan, const struct loan_entry *e);
/* The fen of the transfers in `judged`, which may be NULL, that no repayment has booked. */
int64_t     judgment_money_unbooked(const json_t *judged);
