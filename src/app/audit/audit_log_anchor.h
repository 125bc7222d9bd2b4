/* Anchors the audit log: puts its line count and last hash on the chain, as records of kind
 * audit.head. Call these functions outside a transaction, and without holding the lock declared in
 * key_gate.h. */
#pragma once
#include "app/bank.h"
#include "compliance/audit_log_hash_chain.h"
#include "core/entry.h"

struct audit_log_anchor_record {
    struct audit_chain_head head;
    char                    uuid[ENTRY_ID_SIZE + 1];
    struct time             at;
    bool                    is_published;
};
/* Stores the audit log's line count and last hash as a record for the chain, and sets *id to the
 * record's ID. The caller must then wake the thread that publishes records. */
enum gz_err audit_log_anchor_create(const struct bank *bank, struct db *db,
                                    const struct audit_chain_head *head, int64_t *id);
/* Reads a record of the audit log's line count and hash. If the record is published, also verifies
 * it against the cosigned chain. GZ_CORRUPT: the verification failed. */
enum gz_err audit_log_anchor_read(const struct bank *bank, struct db *db, int64_t id,
                                  struct audit_log_anchor_record *out);
