/* Builds a suit's defendants and its contract details from the loan's records. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"

/* The member that keeps how an imported ledger named a party, whatever staff correct later. */
#define LEDGER_PARTY_KEY "ledger_key"
/* Returns the key of a party in a ledger's record. A later import that corrects him keeps it. */
const char *suit_parties_ledger_key(const json_t *party);

/* Returns the defendants for a suit's JSON: borrowers, guarantors and owners of collateral, each
 * once, in the order of their records. The result is a new reference, or NULL if out of memory. */
json_t     *suit_defendants_from_records(const struct loan_facts *f);
/* Builds the suit's "contract" object from the loan's contract record, as a new reference. It lacks
 * the title and the clauses' texts, which no record holds. GZ_MALFORMED: a date in the record is
 * invalid. */
enum gz_err suit_contract_from_record(const struct loan_facts *f, json_t **out);
