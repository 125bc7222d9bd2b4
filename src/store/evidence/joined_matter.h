/* Matters of one loan. Earlier versions made a matter for each source and typing of a number, and
 * entries on the chain name theirs for ever; so they stay, and are joined to the loan's head
 * matter, whose id is the loan's. */
#pragma once
#include "store/db/db.h"

/* The loan of a matter: the matter itself, unless it was joined to another. */
enum gz_err joined_matter_loan(struct db *db, int64_t matter_id, int64_t *loan_id);
