/* Ed25519 verification with a precomputed table, for a key that signs often. sm2_table.h does the
 * same for SM2. The results equal those of ed25519_verify. All inputs are public, so the code is
 * not constant-time. It is pure and allocates nothing. */
#pragma once
#include "core/crypto/ed25519.h"
#include "core/crypto/u256.h"

enum { ED25519_TABLE_DIGITS = 32, ED25519_TABLE_MULTIPLES = 128 };

/* An Ed25519 curve point (x, y), precomputed as y + x, y - x and 2*d*x*y, where d is the curve's
 * constant. */
struct ed25519_entry {
    struct u256 sum, difference, product;
};
/* A precomputed table of multiples of a curve point P: rows[i][j] = (j + 1) * 256^i * P. For a
 * public key A, P is -A. A table takes 384 KiB. */
struct ed25519_table {
    uint8_t              key[ED25519_KEY_SIZE];
    struct ed25519_entry rows[ED25519_TABLE_DIGITS][ED25519_TABLE_MULTIPLES];
};

/* Builds the table for a public key. GZ_MALFORMED: the key is not a point on the curve. */
enum gz_err ed25519_table_init(struct ed25519_table *out, const uint8_t key[ED25519_KEY_SIZE]);
void        ed25519_table_init_base(struct ed25519_table *out);
enum gz_err ed25519_table_verify(const struct ed25519_table *base, const struct ed25519_table *key,
                                 struct bytes  message,
                                 const uint8_t signature[ED25519_SIGNATURE_SIZE]);
