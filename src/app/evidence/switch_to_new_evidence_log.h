/* Switches a bank's database to a new evidence log that starts as a copy of the old log's first
 * entries (docs/dev/chain.md). Records that are not among those entries are submitted again. Their
 * hashes do not change, so their receipts remain valid. */
#pragma once
#include "log/chain_files.h"
#include "store/db/db.h"

struct evidence_log_switch_request {
    /* The new log's files, holding the entries that it shares with the old log. */
    const struct chain_files *chain;
    struct bytes              organisation, operator_name;
    /* The key with which this bank signs its submissions to the log from now on. */
    const struct key         *key;
    /* The operator accepts that the log has entries in this bank's name for which the database has
     * no record. */
    bool                      accepts_unknown_entries;
    int64_t                   now_ms;
};
struct evidence_log_switch_result {
    uint64_t unsent_records; /* The number of records that still have to be sent to the new log. */
    /* The number of log entries in this bank's name that have no record in the database. They stay
     * in the log. */
    uint64_t unknown_entries;
};
/* Switches the database to the new log in one transaction, and adds a line to the audit trail. A
 * second run only adds another such line. GZ_CONFLICT: the log has entries in this bank's name that
 * the database lacks, and accepts_unknown_entries is not set; *out counts them, and nothing was
 * changed. */
enum gz_err switch_to_new_evidence_log(const struct evidence_log_switch_request *c, struct db *db,
                                       struct evidence_log_switch_result *out);
