/* Finds the securities that a record speaks of and nothing describes. An unknown is not "no". */
#pragma once
#include "app/litigation/suit/loan_obligations.h"

/* Adds an undescribed security for each provider without collateral, each guarantor whom only a
 * contract names, and each kind that only a contract or the ledger in `collected` names. */
void mentioned_securities_add(const struct loan_facts *f, const json_t *collected,
                              struct loan_obligations *o);
/* What all the loan's contracts say in 担保概况. */
struct security_overview mentioned_securities_of_contracts(const struct loan_facts *f);
