/* Prepares the folder of a new log, or of its mirror, that continues an earlier log
 * (docs/spec/network.md). The earlier log's entries are copied up to the size that the new genesis
 * file states, with their checkpoints and the trust policies that verify those checkpoints. */
#pragma once
#include "log/chain_files.h"
#include "log/checkpoint_store.h"
#include "log/policies.h"

/* Copies the first `size` entries, with their signatures, from a chain's folder into the folder
 * `to`, which is created. GZ_MISSING: the source has fewer entries, or size falls inside a
 * submission. GZ_CONFLICT: `to` already has entries. */
enum gz_err continuation_copy(const char *from, enum suite suite, uint64_t size, const char *to);

/* Stores the earlier log's trust policies and its final checkpoint in the new log's folder, unless
 * they are already there. `p` must include the earlier policy versions. GZ_MISMATCH: the chain does
 * not begin with that checkpoint's tree. */
enum gz_err continuation_keep_closing(const char *folder, struct policies *p,
                                      const struct chain_files *chain,
                                      struct checkpoint_store  *store);

/* Summarises the earlier log's checkpoints that were not copied to the new log, because they belong
 * to a different history or come after the earlier log's final checkpoint. */
struct uncopied_checkpoint_summary {
    uint64_t count, max_size; /* How many were not copied, and their largest tree size. */
    /* The largest tree size of an uncopied checkpoint with enough cosignatures, or 0. */
    uint64_t max_cosigned_size;
};
/* Writes the file `checkpoints` in `folder`. It receives the earlier log's final checkpoint, and
 * those checkpoints from old_folder that match the chain's tree, so that certificates keep their
 * proven times. old_folder need not exist. */
enum gz_err continuation_copy_checkpoints(const char *old_folder, const char *folder,
                                          struct policies *p, const struct chain_files *chain,
                                          struct uncopied_checkpoint_summary *out);
