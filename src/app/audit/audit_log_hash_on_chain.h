/* Puts the audit log's line count and last hash on the blockchain, so that later tampering can be
 * detected. Call these functions outside a transaction, and without holding the lock on the
 * encryption keys (key_gate.h). */
#pragma once
#include "app/bank.h"
#include "compliance/audit_log_hash_chain.h"
#include "core/entry.h"

struct recorded_audit_log_hash {
    struct audit_chain_head head;
    char                    uuid[ENTRY_ID_SIZE + 1];
    struct time             at;
    bool                    is_published;
};
/* Stores the audit log's line count and last hash as a record for the chain, and sets *record_id.
 * The caller must then wake the thread that puts stored records on the chain. */
enum gz_err audit_log_store_hash_for_chain(const struct bank *bank, struct db *db,
                                           const struct audit_chain_head *head, int64_t *record_id);
/* Reads a stored record of the audit log's line count and hash. If the record is already on the
 * chain, also verifies it against the chain. GZ_CORRUPT: the verification failed. */
enum gz_err audit_log_read_recorded_hash(const struct bank *bank, struct db *db, int64_t record_id,
                                         struct recorded_audit_log_hash *out);
