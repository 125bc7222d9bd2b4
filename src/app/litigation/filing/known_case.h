/* What a customer may learn of an imported case. The bank has none of its papers, so he learns only
 * its court and number. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_party_roles.h"

/* Sets *out to the newest imported case that the person already knows of as its defendant, or to
 * NULL. An earlier word would warn him of a freeze. */
enum gz_err known_case_find(const struct litigation_context *l, const struct loan_facts *f,
                            const struct loan_history *h, const struct person_role_in_loan *person,
                            const struct suit_in_history **out);
