/* Maps the fields of a suit to the record fields that they come from. */
#pragma once
#include <stddef.h>

struct suit_field_source_in_record {
    const char *suit_path; /* the path within the contract or defendant, such as "clauses/costs" */
    const char *record_field; /* the name of the record field from which the value comes */
};
enum { CONTRACT_ORIGINS = 11, PARTY_ORIGINS = 13 };
extern const struct suit_field_source_in_record contract_origins[CONTRACT_ORIGINS],
    party_origins[PARTY_ORIGINS];
