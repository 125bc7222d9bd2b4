/* Who a loan's parties are, after every correction of a record and every edit by staff. Do not
 * call these functions in a transaction, or with the lock against key changes (key_gate.h). */
#pragma once
#include "app/litigation/suit/loan_obligations.h"
#include "app/loan/loan_party_roles.h"

/* Reads the persons that records, a ledger or staff's edits name. It leaves out the sources that
 * only a paper needs: the settings, the robots' results and the newest draft. */
enum gz_err loan_parties_read(const struct bank *bank, struct db *db, const struct loan_facts *f,
                              struct loan_obligations *out);
/* Whether no record names the person, or only a ledger has the role that asks most of him. */
bool loan_parties_has_unrecorded_role(const struct loan_facts *f, const struct loan_obligations *o,
                                      const struct loan_person *p);
/* Lists those parties who have signed, first those with a party record. *out must start as {0}. */
enum gz_err loan_customers_read(const struct bank *bank, struct db *db, const struct loan_facts *f,
                                struct loan_customers *out);
