/* Verifies the audit log and records its head (line count and last hash) on the chain. Compares the
 * log with all earlier heads to detect tampering. */
#pragma once
#include <pthread.h>

#include "app/audit/audit_log_hash_on_chain.h"
#include "app/audit/audit_action_cache.h"

struct audit_log_integrity {
    enum audit_chain_verdict verdict;
    int64_t first_bad_line, last_bad_line; /* the range of lines that contains the alteration */
    /* The number and hash of the last audit log line that was verified */
    struct audit_chain_head        last_verified;
    struct time                    verified_at;
    /* When the audit log was last checked against all of its hashes recorded on the blockchain; 0
     * if never. */
    struct time                    compared_at;
    /* The newest record of the audit log's line count and hash that the courts have cosigned. Its
     * line count is 0 if there is none. */
    struct recorded_audit_log_hash published_anchor;
};
/* Appends one Chinese sentence that says whether the audit log is intact, and if not, which lines
 * were altered. */
enum gz_err audit_log_integrity_describe(const struct audit_log_integrity *state, struct buf *out);

struct audit_integrity_monitor {
    /* The caller sets the members from `bank` to `is_stopping`, and then calls
     * audit_monitor_init. */
    const struct bank *bank;
    int64_t            anchor_delay_ms;
    void              *ctx;
    void (*on_record_created)(void *ctx);
    _Atomic bool is_stopping;

    /* Lets only one verification run at a time; guards the members from `working_state` to
     * `anchor_due_ms` */
    pthread_mutex_t            check_lock;
    struct audit_log_integrity working_state;
    struct audit_chain_head    last_head;
    /* The ID of the audit log hash record that awaits the courts' signatures on the chain, and the
     * time when the next hash is due to be recorded. Each is 0 if there is none. */
    int64_t                    unpublished_anchor_id, anchor_due_ms;
    pthread_mutex_t            lock;
    struct audit_log_integrity latest_result;
    struct audit_action_cache
        action_cache; /* the action of each verified audit log line, cached for searches */
};
void                       audit_monitor_init(struct audit_integrity_monitor *w);
void                       audit_monitor_fini(struct audit_integrity_monitor *w);
/* Returns the latest result of verifying the audit log, without waiting for a running check. */
struct audit_log_integrity audit_monitor_latest_integrity(struct audit_integrity_monitor *w);
/* Verifies every line of the audit log, and compares the log with every line count and hash
 * recorded on the chain. Tampering raises an alarm and is not returned as an error. */
enum gz_err                audit_monitor_verify_whole_log(struct audit_integrity_monitor *w);
/* Verifies the audit log's new lines, and records its line count and last hash on the chain if that
 * is due. */
enum gz_err                audit_monitor_verify_new_lines(struct audit_integrity_monitor *w);
