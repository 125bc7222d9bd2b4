/* Computes a keyed hash with the master key, for callers that cannot open the encrypted file store
 * yet. */
#pragma once
#include "vault/vault.h"

/* Computes a keyed hash of `data` with the master key, without opening or locking the encrypted
 * file store. If the key is unusable, *why explains the error. */
enum gz_err vault_peek_keyed_hash(const struct vault_options *o, const struct vault_state *state,
                                  const char *purpose, struct bytes data, uint8_t out[HASH_SIZE],
                                  struct buf *why);
