/* Computes a keyed hash from the master key, for a caller that cannot open the encrypted store
 * (vault) yet. */
#pragma once
#include "vault/vault.h"

/* Computes a keyed hash of `data` without opening the encrypted store (vault). It reads the master
 * key, but creates and locks nothing. If the key is unusable, *why explains the error. */
enum gz_err vault_peek_keyed_hash(const struct vault_options *o, const struct vault_state *state,
                                  const char *purpose, struct bytes data, uint8_t out[HASH_SIZE],
                                  struct buf *why);
