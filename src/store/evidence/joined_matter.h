/* Matters of one loan. Earlier versions made a matter for each source and typing of a number, and
 * entries on the chain name theirs for ever; so they stay, and are joined to the loan's head
 * matter, whose id is the loan's. */
#pragma once
#include "store/db/db.h"

struct joined_loan {
    int64_t  id;
    uint64_t joined_size; /* its records when it last got a further matter; 0: it has only one */
};
/* The loan of a matter: the matter itself, unless it was joined to another. */
enum gz_err joined_matter_get(struct db *db, int64_t matter_id, struct joined_loan *out);
/* Its id alone. */
enum gz_err joined_matter_loan(struct db *db, int64_t matter_id, int64_t *loan_id);
/* The matters of a loan one by one, the head among them; *matter_id 0 begins. GZ_MISSING: it was
 * the last. */
enum gz_err joined_matter_next(struct db *db, int64_t loan_id, int64_t *matter_id);
/* In a transaction: all matters of the other loan become further ones of this. */
enum gz_err joined_matter_add(struct db *db, int64_t loan_id, int64_t other_id);
