/* Compares the principal that a robot has read in the bank's ledger with the loan's own. A reading
 * never changes a debt: it stops the draft, and proposes a balance that staff may enter. */
#pragma once
#include "app/litigation/screening_results.h"
#include "app/loan/loan_facts_from_records.h"
#include "litigation/loan/loan_claim.h"

enum ledger_verdict {
    LEDGER_NOT_COMPARED,
    LEDGER_AGREES,
    LEDGER_IS_LOWER,
    LEDGER_IS_HIGHER, /* by more than the payments that it may not have booked yet */
};
/* Amounts are in fen. */
struct ledger_balance {
    enum ledger_verdict verdict;
    struct date         day; /* of the reading */
    int64_t             principal, own_principal;
    int64_t             recent_payments; /* the known ones that the ledger may not have booked */
    struct bytes        interest;        /* 欠息 as it was read, in yuan; or empty */
    /* The first day of default by the ledger, if a complaint on the books gives another or none;
     * and the complaint's, if it gives one. */
    struct date         default_on, own_default_on;
};
/* `collected` may be NULL, and must outlive the result. */
struct ledger_balance ledger_balance_compare(const struct loan_calc_result *claim,
                                             const json_t                  *collected);
enum gz_err ledger_balance_screen(const struct loan_facts *f, const struct loan_calc_result *claim,
                                  const json_t *collected, struct screening_results *out);
