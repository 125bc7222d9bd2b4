/* The records of kind audit.head, which put the audit log's head on the chain. Call these functions
 * outside a transaction and outside the key gate. */
#pragma once
#include "app/bank.h"
#include "compliance/audit_chain.h"
#include "core/entry.h"

struct head_record {
    struct audit_head head;
    char              uuid[ENTRY_ID_SIZE + 1];
    struct time       at;
    bool              is_published;
};
/* The caller wakes the publisher. */
enum gz_err head_record_make(const struct bank *bank, struct db *db, const struct audit_head *head,
                             int64_t *id);
/* Verifies a published record against the cosigned chain. GZ_CORRUPT: it does not verify. */
enum gz_err head_record_read(const struct bank *bank, struct db *db, int64_t id,
                             struct head_record *out);
