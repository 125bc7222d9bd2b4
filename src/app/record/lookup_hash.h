/* Keyed hashes by which the bank's database recognises what it must not keep in clear. The identity
 * vault has their key, so that whoever has the business side alone can test no guess. */
#pragma once
#include "app/bank.h"
#include "store/people/person_loan.h"

/* The matter that a source has begun under this number. */
enum gz_err lookup_hash_matter(const struct bank *bank, struct bytes source, struct bytes number,
                               uint8_t out[HASH_SIZE]);
/* A contract number, whoever names it. */
void        lookup_hash_loan(const struct bank *bank, struct bytes number, uint8_t out[HASH_SIZE]);
/* An original, by its SM3. */
void        lookup_hash_file(const struct bank *bank, struct hash sm3, uint8_t out[HASH_SIZE]);
/* A name or number, or a part of one, as staff seek it (suit/find_loans.h). */
int64_t     lookup_hash_sought(const struct bank *bank, struct bytes text);
/* A person, by the number of his identity card; a last x may be small. */
void        lookup_hash_person(const struct bank *bank, struct bytes id_number,
                               uint8_t out[PERSON_HASH_SIZE]);
