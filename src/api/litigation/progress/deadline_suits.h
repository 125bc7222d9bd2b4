/* What the section of last days says of a loan's suits themselves. */
#pragma once
#include "api/litigation/progress/deadline_acts.h"

/* Those that have a page and that a court has had, and the one in hand, the oldest first:
 * [{"reference", "name", "end"?}]. A new array; NULL: they cannot be read. */
json_t *deadline_suits_json(struct db *db, const struct loan_deadlines *loan);
/* Adds a question for each defendant of this suit whom the court's papers have not reached. */
void    deadline_suits_ask_unserved(const struct deadline_offer *o, const char *reference,
                                    json_t *asks);
/* Adds one for each defendant whom staff have entered as abroad, and the court as in the mainland.
 */
void    deadline_suits_ask_overruled(const struct deadline_offer *o, const char *reference,
                                     json_t *asks);
