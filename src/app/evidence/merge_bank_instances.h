/* Merges two instances of one bank's system that have recorded evidence in parallel
 * (docs/dev/chain.md). Neither may run meanwhile.
 * The surviving instance imports each record that it lacks, under the same evidence number. The
 * copy gets a new position in its loan's sequence of records, and so a new hash. The old hash is
 * sent to the evidence log too, because a receipt may have been issued for it. */
#pragma once
#include "app/evidence/read_record_of_other_instance.h"

/* A record of the other bank instance that was not merged and needs a person's review. */
struct unmerged_record {
    const char *uuid, *kind, *source, *number;
    const char *why; /* The reason in Chinese, without personal data. */
};
struct bank_merge_request {
    /* The two instances of the bank's system. The surviving one moves to the new evidence log, and
     * must be able to sign submissions. */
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
/* Merges the other bank instance's records into the surviving one, committing in batches. A second
 * run only handles the records and fingerprints that the first did not. */
enum gz_err merge_bank_instances(const struct bank_merge_request *o, struct bank_merge_result *out);
