/* Merges two installations of one bank's system that have both been recording evidence
 * (docs/dev/chain.md). Both must be stopped.
 * The installation that stays in use imports each record that it lacks, under the same evidence
 * number. An event that both received is stored only once. An imported record gets a new sequence
 * number within its loan, which changes its hash. The original hash is also sent to the evidence
 * log, because a receipt may already quote it. */
#pragma once
#include "app/evidence/read_record_of_other_instance.h"

/* A record of the other bank instance that was not merged and needs a person's review. */
struct unmerged_record {
    const char *uuid, *kind, *source, *number;
    const char *why; /* The reason in Chinese, without personal data. */
};
struct bank_merge_request {
    /* The two installations of the bank's system to merge: the one that stays in use, and the one
     * whose records are copied into it. `surviving` must be able to sign submissions to the
     * evidence log. */
    struct bank_instance surviving, other;
    struct bytes         operator_name;
    struct time          now;
    void                *ctx;
    enum gz_err (*report_unmerged)(void *ctx, const struct unmerged_record *left);
};
struct bank_merge_result {
    /* The numbers of records that were merged, and of those that the surviving instance already had
     * with the same content. */
    uint64_t merged, duplicates;
    /* The number of records skipped because this software itself created them in the other
     * instance. */
    uint64_t skipped_internal_records;
    /* The number of the other instance's record hashes that were queued for the evidence log. */
    uint64_t queued_fingerprints;
};
/* Copies the records of another installation of the bank's system into the installation that stays
 * in use. It commits in batches, and a second run skips what is already merged. */
enum gz_err merge_bank_instances(const struct bank_merge_request *o, struct bank_merge_result *out);
