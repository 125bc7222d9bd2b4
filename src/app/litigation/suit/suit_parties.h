/* The parties and the contract of a suit, from what was recorded about the loan. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts.h"

/* Defendants as a suit's JSON has them: borrowers, guarantors, owners of securities, each once, in
 * the order of their records. A new reference; NULL: no memory. */
json_t     *suit_defendants(const struct loan_facts *f);
/* LAW 民诉解释#64: who is no more, and for whom another one there answers (stands_for), is none. */
void        suit_defendants_succeed(json_t *defendants);
/* The loan contract, without what is no part of its record (title, clauses' texts). A new
 * reference. GZ_MALFORMED: a value of the record is no day. */
enum gz_err suit_contract(const struct loan_facts *f, json_t **out);
