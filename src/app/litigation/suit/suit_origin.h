/* Which field of which record a member of a suit comes from. */
#pragma once
#include <stddef.h>

struct origin {
    const char *member; /* behind the pointer of its object: "clauses/costs" */
    const char *field;  /* of the record */
};
enum { CONTRACT_ORIGINS = 11, PARTY_ORIGINS = 13 };
extern const struct origin contract_origins[CONTRACT_ORIGINS], party_origins[PARTY_ORIGINS];
