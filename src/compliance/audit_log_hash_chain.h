/* Hashes and verifies the audit log's lines as a chain, and masks long numbers in their free text.
 * No I/O. */
#pragma once
#include "core/crypto/hash.h"

/* A position in the audit log: the number of lines so far and the last line's hash. {0} is the
 * start. */
struct audit_chain_head {
    int64_t     lines_n;
    struct hash hash;
};
/* Returns the audit log's line count and hash after one more line. The new hash is the SM3 hash of
 * the previous hash followed by the line's JSON. */
struct audit_chain_head audit_chain_append_line(struct audit_chain_head before,
                                                struct bytes            line_json);

enum audit_chain_verdict {
    AUDIT_INTACT,
    AUDIT_WRONG, /* an audit log line is missing or does not match its hash */
    /* The audit log has fewer lines than a line count that was recorded earlier on the
     * blockchain. */
    AUDIT_TRUNCATED,
    /* The audit log's hashes are consistent, but differ from a hash that was recorded earlier. */
    AUDIT_REWRITTEN
};
const char              *audit_chain_verdict_name(enum audit_chain_verdict verdict);
/* Checks that the audit log still matches `head`, its line count and hash as saved earlier.
 * `current_hash` is the log's present hash at that line, or NULL if the log is shorter. */
enum audit_chain_verdict audit_chain_verify_against_saved_hash(const struct audit_chain_head *head,
                                                               const struct hash *current_hash);

/* Copies free text for the audit log, as many whole characters as fit in `out`. Each run of at
 * least `digits_min` digits, including full-width ones, becomes "****". Control characters become
 * blanks. */
void audit_mask_long_numbers(struct bytes text, size_t digits_min, char *out, size_t size);
