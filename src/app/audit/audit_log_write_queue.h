/* A queue for audit log entries about read requests and refused requests. Such requests have no
 * write transaction, so queuing saves them from waiting for the database's write lock.
 * Thread-safe. */
#pragma once
#include "app/audit_entry.h"
#include "store/db/db_pool.h"

enum { AUDIT_QUEUE_MAX = 50000 };

struct audit_queue;
enum gz_err audit_queue_open(struct db_pool *pool, struct audit_queue **out);
void        audit_queue_close(struct audit_queue **queue);

/* Queues an entry, unless one with the same nonzero repeat_key was added within the last hour.
 * GZ_BUSY: the queue is full. */
enum gz_err audit_queue_add(struct audit_queue *queue, const struct audit_entry *entry,
                            uint64_t repeat_key);
/* Queues the audit entry for a refused request from a caller who is not signed in. Repeats within
 * an hour are only counted, not logged singly. GZ_BUSY: the queue is full. */
enum gz_err audit_queue_add_anonymous_refusal(struct audit_queue       *queue,
                                              const struct audit_entry *entry);
/* Writes all queued lines to the audit log. After an error, the unwritten lines stay in the
 * queue. */
enum gz_err audit_queue_flush(struct audit_queue *queue);
/* Like audit_queue_flush, but also writes the current hour's counts of refused requests from
 * callers who are not signed in. */
enum gz_err audit_queue_flush_with_refusal_counts(struct audit_queue *queue);
