/* The format of evidence that a customer saves in the bank's app before any suit. The file is
 * encrypted with the court's public key (sm2_encrypted_file.h). Its plaintext begins with a hash of
 * the owner's identity, so that nobody else can claim a copy. */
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
