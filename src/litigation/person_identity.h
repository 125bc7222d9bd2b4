/* Decides whether two sources speak of the same person or firm. Callers add only what is their own,
 * such as a role or a piece of collateral. Pure. */
#pragma once
#include "base/bytes.h"

/* Any text may be empty. A firm's identity number is that of its head. */
struct person_identity {
    struct bytes name, id_number, credit_code;
};
/* For a source with one number, which is the party's own, whether he is a person or a firm. A
 * number that repeats the name stands for none, as in the key of a party. */
struct person_identity person_identity_of(struct bytes name, struct bytes number);

/* In the order of rising likeness. */
enum person_match { PERSONS_DIFFER, PERSONS_UNKNOWN, PERSONS_SAME };

/* Credit codes decide first, then identity numbers, and then names. Spaces and the width of
 * characters make no difference. The answer is unknown if nothing can be compared, if the names
 * differ only in a rare character, or if they differ under one identity number: that is a misspelt
 * name, or a firm and its head. */
enum person_match person_identity_compare(struct person_identity a, struct person_identity b);
