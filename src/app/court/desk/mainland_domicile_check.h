/* Decides when staff must be asked whether a party has a domicile in mainland China. The party's
 * identity document or addresses can raise the question, but only the staff's answer settles it. */
#pragma once
#include "app/court/filing/decoded_suit.h"

/* Returns a static text on why staff should check whether this party lives outside mainland China,
 * which affects his deadlines. Returns NULL if there is no doubt, staff have answered, or no
 * deadline depends on it any more. Addresses that defendants have confirmed count only if `c` was
 * loaded by case_with_defendants_load. */
const char *reason_to_check_domicile(const struct decoded_suit *c, int position);
/* Returns the position of the first party whose mainland domicile staff still have to check, or
 * 0. */
int         first_party_with_unchecked_domicile(const struct decoded_suit *c);
/* Whether the decision was declared final too early, because this party was later found to live
 * abroad and so still had time to appeal. */
bool        foreign_domicile_invalidates_final_date(const struct decoded_suit *c, int position);
/* Adds to a party's JSON whether he lives in mainland China ("domicile"), and any reason for staff
 * to check this ("domicile_question"). Returns `party`. */
json_t     *domicile_add_to_party_json(const struct decoded_suit *c, int position, json_t *party);
