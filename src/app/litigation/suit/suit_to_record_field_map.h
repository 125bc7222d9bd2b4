/* Maps the fields of a suit to the record fields that they come from. */
#pragma once
#include <stddef.h>

struct suit_path_and_record_field {
    const char *suit_path; /* the path within the contract or defendant, such as "clauses/costs" */
    const char *record_field; /* the name of the record field from which the value comes */
};
enum { CONTRACT_ORIGINS = 11, PARTY_ORIGINS = 13 };
extern const struct suit_path_and_record_field contract_origins[CONTRACT_ORIGINS],
    party_origins[PARTY_ORIGINS];
