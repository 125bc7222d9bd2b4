/* What the debt of a decided suit takes from its complaint and its contract. The history derives it
 * from the filed complaint and the loan's records, and caches it. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/debt/filed_claim.h"
#include "litigation/loan/loan_claim.h"

struct contract_sources {
    const struct loan_sources     *loan;
    const struct loan_facts       *facts;
    const struct loan_calc_result *calculation;
    struct filed_claim             claim; /* judged_contract_begin reads it */
};
/* Sets suit->judged.contract, apart from its `claim`. `part` is the entered one, or NULL. */
enum gz_err judged_contract_begin(struct contract_sources *s, struct loan_history *h,
                                  struct suit_in_history *suit, const struct operative_part *part);
/* Sets its `claim` if the part follows the contract. It stops the sum if the
 * part's own periods need a rate that nobody has given. */
enum gz_err judged_contract_continue(const struct contract_sources *s, struct loan_history *h,
                                     struct suit_in_history *suit);
/* Completes a cached suit->judged.contract with its `claim`, which may be NULL. */
void        judged_contract_restore(const struct loan_history *h, struct suit_in_history *suit,
                                    struct continued_claim *cached_claim);
/* Lets the terms follow the contract, and drops the rates that older releases filled into `part`.
 */
void judged_contract_apply(const struct judged_contract *contract, struct operative_part *part,
                           struct judgment_debt_terms *terms);
/* Whether a balance that names a base must also name its rate, because the notes have several. */
bool judged_contract_lacks_one_rate(const struct judged_contract *contract, int32_t day);
