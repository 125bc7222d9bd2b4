/* Ed25519 verification for a key that signs again and again, as sm2_table.h does it for SM2. The
 * results are those of ed25519_verify. Public data only, so variable time. Pure, no allocation. */
#pragma once
#include "core/crypto/ed25519.h"
#include "core/crypto/u256.h"

enum { ED25519_TABLE_DIGITS = 32, ED25519_TABLE_MULTIPLES = 128 };

/* A point as y + x, y - x and 2 d x y. */
struct ed25519_entry {
    struct u256 sum, difference, product;
};
/* 384 KiB: rows[i][j] = (j + 1) 256^i P. For a key A, P is -A. */
struct ed25519_table {
    uint8_t              key[ED25519_KEY_SIZE];
    struct ed25519_entry rows[ED25519_TABLE_DIGITS][ED25519_TABLE_MULTIPLES];
};

/* GZ_MALFORMED: the key is no point of the curve. */
enum gz_err ed25519_table_init(struct ed25519_table *out, const uint8_t key[ED25519_KEY_SIZE]);
void        ed25519_table_init_base(struct ed25519_table *out);
enum gz_err ed25519_table_verify(const struct ed25519_table *base, const struct ed25519_table *key,
                                 struct bytes  message,
                                 const uint8_t signature[ED25519_SIGNATURE_SIZE]);
