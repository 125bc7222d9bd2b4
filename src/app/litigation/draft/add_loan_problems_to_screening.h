/* Turns the problems found while calculating a loan's claim into warnings and blocking results for
 * its suit. */
#pragma once
#include "app/litigation/screening_results.h"
#include "app/loan/loan_claim_calculation.h"

/* Adds the problems found in the loan's records to the suit's screening results, each with the
 * records and loan note concerned. If `suit` is not NULL, the death or bankruptcy of a party who is
 * not a defendant does not block the suit. */
enum gz_err loan_screening_results_add(const struct loan_claim *c, const json_t *suit,
                                       struct screening_results *f);
/* Sets the suit's field "books" if an officer has decided to sue although the bank's books differ
 * from the claim. The court then sees the books' figures and the officer's reason. */
enum gz_err suit_add_differences_from_bank_books(const struct loan_claim        *c,
                                                 const struct screening_results *f, json_t *suit);
