/* What others have found out about a loan for its suit: what robots have brought
 * (app/record/collected.h), and what was read on scanned papers since (record_scan.h), which people
 * have confirmed where it was in doubt. */
#pragma once
#include "app/litigation/litigation.h"
#include "app/loan/loan_facts.h"

/* Scans come last, so that they hold where both say something; their cards name the record that has
 * the paper ("record"). A new reference; NULL: there is nothing. */
enum gz_err loan_collected(const struct litigation *l, const struct loan_facts *f,
                           json_t **collected);
/* Adds the cards of scans alone. */
enum gz_err scans_add_cards(const struct suit_terms *terms, const struct loan_facts *f,
                            json_t *cards);
