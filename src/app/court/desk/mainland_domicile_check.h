/* Decides when staff must be asked whether a party has a domicile in mainland China. The party's
 * identity document or addresses can raise the question, but only the staff's answer settles it. */
#pragma once
#include "app/court/filing/decoded_suit.h"

/* Returns a static sentence on why staff should check whether the party at this position has a
 * domicile in mainland China. NULL: there is no doubt, staff have answered, or no deadline depends
 * on the answer any more. Addresses that defendants have confirmed count only if `c` was loaded by
 * case_with_defendants_load. */
const char *reason_to_check_domicile(const struct decoded_suit *c, int position);
/* Returns the position of the first party whose mainland domicile staff still have to check, or
 * 0. */
int         first_party_with_unchecked_domicile(const struct decoded_suit *c);
/* Whether the confirmed date on which the decision became final is too early. It is if the party
 * was later found to live abroad, and his longer appeal period had not ended by that date. */
bool        foreign_domicile_invalidates_final_date(const struct decoded_suit *c, int position);
/* Adds "domicile" and "domicile_question", where they apply, to a party's JSON. Returns `party`. */
json_t     *domicile_add_to_party_json(const struct decoded_suit *c, int position, json_t *party);
