/* When the court's staff are asked whether a party has a domicile in the mainland. His identity
 * document and addresses only prompt the question; what staff enter decides (case/domicile.h). */
#pragma once
#include "app/court/filing/open_case.h"

/* Why staff should answer it for the party in this place, as a static sentence. NULL: nothing
 * prompts it, it is answered, or no period depends on it any more. The addresses that defendants
 * have confirmed count only if c belongs to a party_case. */
const char *domicile_question(const struct open_case *c, int place);
/* The first place with such a question; 0: there is none. */
int         domicile_question_first(const struct open_case *c);
/* Whether the party was entered as abroad only after the decision was confirmed to be in force, and
 * his appeal period was still running on that day. */
bool        domicile_upsets_force(const struct open_case *c, int place);
/* Adds "domicile" and "domicile_question" to a page's party, where it has them. Returns `party`. */
json_t     *domicile_add_members(const struct open_case *c, int place, json_t *party);
