/* Opens a vault for its keys alone, beside the process that may have it open. */
#pragma once
#include "vault/vault.h"

/* As vault_check, which locks and changes nothing. *out can unwrap keys, but has no originals. */
enum gz_err vault_look(const struct vault_options *o, const struct vault_state *state,
                       struct vault **out, struct buf *why);
