#include "app/audit/audit_log_write_queue.h"

#include <pthread.h>
#include <stdlib.h>

#include "app/audit/refused_request_counts.h"
#include "host/host.h"
#include "host/turn.h"

enum { REPEAT_S = 3600, RECENT_SETS = 4096, RECENT_WAYS = 8, LINES_AT_ONCE = 500 };

struct recently_audited_read {
    uint64_t repeat_key;
    int64_t  at_s;
};

struct audit_queue {
    struct db_pool              *pool;
    pthread_mutex_t              write_lock; /* keeps two threads from writing the same entries */
    pthread_mutex_t              lock;    /* guards the members below; never held while writing */
    struct buf                   entries; /* array of struct audit_entry */
    struct recently_audited_read recent_reads[RECENT_SETS][RECENT_WAYS];
    struct refused_request_counts_of_hour anonymous_refusals;
};

enum gz_err audit_queue_open(struct db_pool *pool, struct audit_queue **out)
{
    struct audit_queue *q = calloc(1, sizeof *q);
    if (q == NULL) return GZ_MEMORY;
    q->pool = pool;
    (void)pthread_mutex_init(&q->write_lock, NULL);
    (void)pthread_mutex_init(&q->lock, NULL);
    *out = q;
    return GZ_OK;
}

void audit_queue_close(struct audit_queue **queue)
{
    if (*queue == NULL) return;
    buf_fini(&(*queue)->entries);
    refused_request_counts_fini(&(*queue)->anonymous_refusals);
    free(*queue);
    *queue = NULL;
}

/* Returns the slot for `repeat_key` in the cache of recently audited reads, or else the oldest slot
 * that the key may take. Evicting a key is harmless: at worst a repeated read gets an extra audit
 * line. */
static struct recently_audited_read *find_recently_audited_read(struct audit_queue *q,
                                                                uint64_t            repeat_key)
{
    struct recently_audited_read *set = q->recent_reads[repeat_key % RECENT_SETS], *oldest = set;
    for (size_t i = 0; i < RECENT_WAYS; i++) {
        if (set[i].repeat_key == repeat_key) return &set[i];
        if (set[i].at_s < oldest->at_s) oldest = &set[i];
    }
    return oldest;
}

enum gz_err audit_queue_add(struct audit_queue *queue, const struct audit_entry *entry,
                            uint64_t repeat_key)
{
    TURN_TAKE(queue->lock);
    struct recently_audited_read *recent = find_recently_audited_read(queue, repeat_key);
    if (repeat_key != 0 && recent->repeat_key == repeat_key &&
        llabs(entry->at.s - recent->at_s) < REPEAT_S)
        return GZ_OK;
    if (queue->entries.n / sizeof *entry >= AUDIT_QUEUE_MAX) return GZ_BUSY;
    TRY(buf_add(&queue->entries, (struct bytes){(const uint8_t *)entry, sizeof *entry}));
    *recent = (struct recently_audited_read){repeat_key, entry->at.s};
    return GZ_OK;
}

enum gz_err audit_queue_add_anonymous_refusal(struct audit_queue       *queue,
                                              const struct audit_entry *entry)
{
    TURN_TAKE(queue->lock);
    if (queue->entries.n / sizeof *entry >= AUDIT_QUEUE_MAX) return GZ_BUSY;
    return refused_request_counts_add(&queue->anonymous_refusals, entry, &queue->entries);
}

static enum gz_err queue_refused_request_counts_of_past_hour(struct audit_queue *q)
{
    TURN_TAKE(q->lock);
    return refused_request_counts_flush_past_hour(&q->anonymous_refusals, clock_now(), &q->entries);
}

static enum gz_err queue_all_refusal_counts(struct audit_queue *q)
{
    TURN_TAKE(q->lock);
    return refused_request_counts_flush(&q->anonymous_refusals, &q->entries);
}

static size_t count_waiting_entries(struct audit_queue *q)
{
    TURN_TAKE(q->lock);
    return q->entries.n / sizeof(struct audit_entry);
}

static enum gz_err copy_oldest_queued_entries(struct audit_queue *q, size_t n, struct buf *out)
{
    TURN_TAKE(q->lock);
    return buf_add(out, (struct bytes){q->entries.p, n * sizeof(struct audit_entry)});
}

static enum gz_err write_oldest_queued_entries(struct audit_queue *q, size_t n)
{
    DEFER(buf_fini) struct buf first = {0};
    TRY(copy_oldest_queued_entries(q, n, &first));
    DB_SESSION(db, q->pool);
    DB_BEGIN(db);
    TRY(audit_entries_write(db, (const void *)first.p, n));
    TRY(db_commit(db));
    TURN_TAKE(q->lock);
    q->entries.n -= first.n;
    memmove(q->entries.p, q->entries.p + first.n, q->entries.n);
    if (q->entries.n == 0) buf_fini(&q->entries);
    return GZ_OK;
}

enum gz_err audit_queue_flush(struct audit_queue *queue)
{
    TURN_TAKE(queue->write_lock);
    TRY(queue_refused_request_counts_of_past_hour(queue));
    for (size_t left = count_waiting_entries(queue); left > 0;) {
        const size_t n = left < LINES_AT_ONCE ? left : LINES_AT_ONCE;
        TRY(write_oldest_queued_entries(queue, n));
        left -= n;
    }
    return GZ_OK;
}

enum gz_err audit_queue_flush_with_refusal_counts(struct audit_queue *queue)
{
    TRY(queue_all_refusal_counts(queue));
    return audit_queue_flush(queue);
}
