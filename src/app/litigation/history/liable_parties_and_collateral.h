/* Finds the parties who are liable for a loan and the assets that secure it. A party or asset that
 * staff leave out of a suit is still included, because the bank keeps its rights against it. */
#pragma once
#include "app/litigation/history/loan_history.h"
#include "app/litigation/suit/loan_obligations.h"

/* These name what a record only mentions. Waivers and cached deadlines refer to them. */
#define UNKNOWN_GUARANTOR "待查明的保证人"
#define UNKNOWN_MORTGAGE  "待查明的抵押物"

/* A security of unstated kind may be a guarantee, which ends first, unless somebody has only
 * provided collateral. */
static inline bool loan_security_may_be_guarantee(const struct loan_security *s)
{
    return s->kind == SECURED_BY_GUARANTEE || (s->kind == SECURED_OTHERWISE && s->owners[0] == 0);
}

/* Reads the loan's obligations from all stored sources, including its newest draft. */
enum gz_err liable_parties_read(const struct litigation_context *l, const struct loan_facts *f,
                                struct loaded_suit *already_loaded, struct loan_obligations *out);
/* Fills the history's lists of parties and assets. Also adds events for guarantees, mortgages, and
 * the demands for payment that staff have reported. Guarantees and mortgages get the date
 * `security_date`. `already_loaded` is a loaded suit to reuse, or NULL. */
enum gz_err loan_history_add_parties_and_assets(const struct litigation_context *l,
                                                const struct loan_facts         *f,
                                                struct loaded_suit              *already_loaded,
                                                struct date                      security_date,
                                                struct loan_history             *history);
/* For each guarantor whose latest demand for payment lacks proof of delivery, stores that demand's
 * date in `unproved_on`. Call this once the history has all its events. */
void        loan_history_mark_demands_not_proved_served(struct loan_history *history);
