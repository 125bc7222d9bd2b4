/* The digest of a continued log's policy history. The members compare it as well as that of the
 * genesis, which does not cover the history. */
#pragma once
#include <stdio.h>

#include "base/text.h"
#include "process/process.h"

static inline void history_digest_print(const struct process_genesis *g)
{
    const struct hash digest = hash_of(g->genesis.suite, buf_bytes(&g->earlier));
    char              hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(digest.b), hex);
    printf("  H(policy-history.json) = %s\n", hex);
}
