/* Reads what is stored about a loan, for its history. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/litigation/suit/loan_obligations.h"
#include "app/loan/loan_facts_from_records.h"

/* A security of unstated kind may be a guarantee, which ends first, unless somebody has only
 * provided collateral. */
static inline bool loan_security_may_be_guarantee(const struct loan_security *s)
{
    return s->kind == SECURED_BY_GUARANTEE || (s->kind == SECURED_OTHERWISE && s->owners[0] == 0);
}

/* Reads the loan's obligations from all stored sources, including its newest draft. */
enum gz_err liable_parties_read(const struct litigation_context *l, const struct loan_facts *f,
                                struct loaded_suit *already_loaded, struct loan_obligations *out);

enum gz_err loan_history_read_records(const struct litigation_context *l, int64_t loan_id,
                                      struct loan_facts *out);

#define TOTALS_KIND "case.totals"
