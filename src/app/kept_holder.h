/* The format, shared by bank and court, of evidence that a customer deposits before any suit. The
 * file is encrypted to the court (sm2_encrypted_file.h) and recorded under the kind KEPT_KIND. The
 * plaintext begins with a hash of the owner's identity, so a copy recorded under another person's
 * name is rejected. */
#pragma once
#include "base/text.h"
#include "core/crypto/hash.h"

#define KEPT_KIND "party.sealed"
enum { DEPOSIT_FILE_MAX = 20 * 1024 * 1024, DEPOSIT_SEALED_MAX = DEPOSIT_FILE_MAX + 1024 };

struct evidence_owner_hash {
    char text[2 * HASH_SIZE + 1];
};

/* Computes the hash that ties a deposited file to its owner, from the owner's identity number and
 * the credit code of the owner's firm or shop. `credit_code` may be empty. */
static inline struct evidence_owner_hash evidence_owner_hash_of(struct bytes id_number,
                                                                struct bytes credit_code)
{
    const struct hash both[] = {hash_of(SUITE_GM, id_number), hash_of(SUITE_GM, credit_code)};
    const struct hash digest =
        hash_of(SUITE_GM, (struct bytes){(const uint8_t *)both, sizeof both});
    struct evidence_owner_hash tag;
    text_to_hex(BYTES_OF(digest.b), tag.text);
    return tag;
}
