/* Items that arrive from many callers at once, recorded together: a thread takes what waits, up to
 * INTAKE_GROUP_MAX, into one transaction, and answers each when it is durable. */
#pragma once
#include "app/bank.h"
#include "app/record/item_disclosures.h"
#include "store/evidence/idempotency.h"
#include "store/evidence/record.h"

enum { INTAKE_GROUP_MAX = 200 };

/* An Idempotency-Key, as a keyed hash. */
struct request_key {
    uint8_t key[HASH_SIZE];
};
struct intake_request {
    const struct intake_item *item; /* without defects */
    const struct request_key *key;  /* NULL: none */
    enum gz_err               error;
    bool                      key_is_taken; /* by another item: nothing was recorded */
    struct intake_answer      answer;       /* where error is GZ_OK and the key is not taken */
    struct intake_record      record;       /* of ACCEPTED, REPEATED, CONFLICT */
    struct item_disclosures   made;         /* the queue's own, as the next */
    struct intake_request    *next;
    struct ticket            *ticket;
};

struct intake_queue;
struct intake_queue_options {
    const struct bank *bank; /* with a pool */
    void              *ctx;
    void (*recorded)(void *ctx); /* there are new records to publish */
    /* Requests of intake_queue_add that were together: each has its error, or its answer, which is
     * durable. Called from a thread of the queue's, and now and then from two at once. */
    void (*answer)(void *ctx, struct intake_request *const *requests, size_t n);
};
enum gz_err intake_queue_open(const struct intake_queue_options *o, struct intake_queue **out);
void        intake_queue_close(struct intake_queue **q); /* for DEFER; nobody may add more */
/* Blocks until each of the n has its error, or its answer, which then is durable. Who comes again
 * with the same key and item is answered as the first time. GZ_BUSY: the clock cannot be
 * trusted, or the database is held by another; GZ_LIMIT: the entry would be too large; GZ_IO,
 * GZ_CORRUPT: not recorded. One that fails does not hinder the others. Thread-safe. */
void        intake_queue_record(struct intake_queue *q, struct intake_request *requests, size_t n);
/* The same of one, for a caller that does not wait: r and its item live until it is answered. */
void        intake_queue_add(struct intake_queue *q, struct intake_request *r);
