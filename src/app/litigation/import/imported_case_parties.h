/* Reads who owes in a row of cases, and what they have given as security. */
#pragma once
#include "app/litigation/import/imported_case.h"

/* Adds the row's parties and securities to the case. A further row (c->row_in_hand) adds no
 * borrower by its column 借款人. Whoever is named twice is one party: his providing a thing adds to
 * any other role, but nobody guarantees his own debt. LAW 民法典#681 */
void imported_case_decode_parties(struct imported_case *c, const struct import_row *row);
