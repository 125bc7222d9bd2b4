#include "app/loan/loan_party_roles.h"

#include <string.h>

#include "app/record/lookup_hash.h"

void loan_customers_fini(struct loan_customers *c)
{
    pool_fini(&c->pool);
}

const struct person_role_in_loan *loan_customers_find(const struct bank           *bank,
                                                      const struct loan_customers *c,
                                                      const uint8_t id_hash[PERSON_HASH_SIZE])
{
    POOL_EACH(p, *c) {
        uint8_t hash[PERSON_HASH_SIZE];
        lookup_hash_person(bank, p->id_number, hash);
        if (memcmp(hash, id_hash, sizeof hash) == 0) return p;
    }
    return NULL;
}
