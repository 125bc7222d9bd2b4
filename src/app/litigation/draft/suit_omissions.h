/* What a suit leaves out, or says that there is none of. The officer must give a reason for an
 * omission, and the reviewer vouches for a 无 that nothing else supports. */
#pragma once
#include "app/litigation/screening_results.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/litigation/suit/loan_obligations.h"

/* Adds a stop for each security and borrower that a suit would omit without a reason. The complaint
 * reserves the right in any case, so the officer's reason for going on is all that is needed.
 * LAW 民法典#409
 * LAW 民法典#435 */
enum gz_err suit_omissions_screen(const struct loan_obligations *o, struct screening_results *out);
/* Adds "to_confirm" to `answer`: the sentences that a reviewer confirms by approving the draft. */
enum gz_err suit_omissions_add_to_json(const json_t *settings, const struct loan_facts *f,
                                       struct loaded_suit *draft, json_t *answer);
