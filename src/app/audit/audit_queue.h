/* Lines of reads and refusals, which have no transaction of their own. They wait here so that a
 * page never waits for the database's writer. Any thread may call these functions. */
#pragma once
#include "app/audit_entry.h"
#include "store/db/db_pool.h"

enum { AUDIT_QUEUE_MAX = 50000 };

struct audit_queue;
enum gz_err audit_queue_open(struct db_pool *pool, struct audit_queue **out);
void        audit_queue_close(struct audit_queue **queue);

/* An entry is left out if one with the same key, unless that is 0, was added within the last hour.
 * GZ_BUSY: the queue is full. */
enum gz_err audit_queue_add(struct audit_queue *queue, const struct audit_entry *entry,
                            uint64_t repeat_key);
/* For a refusal of somebody who is not signed in, which is merged as stranger_tally.h describes.
 * GZ_BUSY: the queue is full. */
enum gz_err audit_queue_add_stranger(struct audit_queue *queue, const struct audit_entry *entry);
/* Writes all lines that wait now. After an error the rest stays in the queue. */
enum gz_err audit_queue_flush(struct audit_queue *queue);
/* The same, with the strangers' counts of the hour that is still running. */
enum gz_err audit_queue_flush_counts(struct audit_queue *queue);
