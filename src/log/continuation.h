/* Prepares the folder of a new evidence log that continues an earlier one (docs/spec/network.md).
 * The earlier log's entries are copied up to the size that the new genesis file states. Its signed
 * checkpoints, and the lists of keys that verify them, are copied too. */
#pragma once
#include "log/chain_files.h"
#include "log/checkpoint_store.h"
#include "log/policies.h"

/* Copies the first `size` log entries, with their signatures, into the new folder `to`. GZ_MISSING:
 * the source has fewer entries, or `size` would split a batch of entries that were signed together.
 * GZ_CONFLICT: `to` already has entries. */
enum gz_err continuation_copy(const char *from, enum suite suite, uint64_t size, const char *to);

/* Saves the previous evidence log's final checkpoint and trusted keys (from `p`) in the folder of
 * the log that continues it, unless they are already there. `p` must include the previous log's
 * policy versions. GZ_MISMATCH: the new log does not begin with the entries that this checkpoint
 * covers. */
enum gz_err continuation_keep_closing(const char *folder, struct policies *p,
                                      const struct chain_files *chain,
                                      struct checkpoint_store  *store);

/* Summarises the earlier log's checkpoints that were not copied to the new log, because they belong
 * to a different history or come after the earlier log's final checkpoint. */
struct uncopied_checkpoint_summary {
    /* The number of checkpoints that were not copied to the new log, and their largest tree
     * size. */
    uint64_t count, max_size;
    /* The largest Merkle tree size among the checkpoints that witnesses had sufficiently cosigned
     * but that were not copied to the new log; 0 if there are none. */
    uint64_t max_cosigned_size;
};
/* Copies the previous evidence log's signed checkpoints into the new log's folder, because they
 * prove when evidence was recorded. Only the final checkpoint and those that match the new log are
 * kept. old_folder need not exist. */
enum gz_err continuation_copy_checkpoints(const char *old_folder, const char *folder,
                                          struct policies *p, const struct chain_files *chain,
                                          struct uncopied_checkpoint_summary *out);
