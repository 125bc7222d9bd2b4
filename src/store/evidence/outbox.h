/* The outbox: what the log has not taken yet. Rows are added with their record; a submission
 * gathers them, and its signed bytes are stored before they are sent, so that a retry sends the
 * same bytes. */
#pragma once
#include "core/crypto/hash.h"
#include "store/db/db.h"

/* With record_add, in its transaction. */
enum gz_err outbox_add(struct db *db, int64_t record_id, struct hash fingerprint);
/* The same for many records that correct none, a row for those whose numbers follow one another:
 * nothing may be committed before outbox_run_end. */
enum { OUTBOX_RUN_MAX = 1000 };
struct outbox_run {
    int64_t     first; /* record */
    size_t      n;
    struct hash fingerprints[OUTBOX_RUN_MAX];
};
enum gz_err outbox_run_add(struct db *db, struct outbox_run *run, int64_t record_id,
                           struct hash fingerprint);
enum gz_err outbox_run_end(struct db *db, struct outbox_run *run);

/* The oldest rows that belong to no submission: at most max; *n may be 0. A correction is held back
 * until the log has given an index to what it corrects. */
struct outbox_row {
    int64_t     record_id;
    struct hash fingerprint;
    bool        has_supersedes;
    uint64_t    supersedes_index;
};
enum gz_err outbox_next(struct db *db, struct outbox_row *rows, size_t max, size_t *n);

/* A stored submission. Those without an answer are the last ones. */
struct outbox_submission {
    uint64_t   seq;
    uint32_t   count;
    struct buf wire;
};
void        outbox_submission_fini(struct outbox_submission *s); /* for DEFER */
/* The seq of the last stored submission, 0: none. */
enum gz_err outbox_last_seq(struct db *db, uint64_t *seq);
/* When the log last answered; 0: never. */
enum gz_err outbox_last_answer(struct db *db, int64_t *answered_ms);
/* Store the signed bytes and bind the rows to it, in their order. GZ_CONFLICT: seq is there. */
enum gz_err outbox_store(struct db *db, const struct outbox_submission *s,
                         const struct outbox_row *rows);
/* Other signed bytes of the same items for a seq that has no answer. GZ_CONFLICT: it has one. */
enum gz_err outbox_sign_anew(struct db *db, const struct outbox_submission *s);
/* The stored, not yet answered one with the smallest seq. GZ_MISSING: none. */
enum gz_err outbox_unanswered(struct db *db, struct outbox_submission *out);
/* Stored bytes by seq, answered or not. GZ_MISSING. */
enum gz_err outbox_get(struct db *db, uint64_t seq, struct outbox_submission *out);
/* The first index that the log gave to it. GZ_MISSING: it has no answer. */
enum gz_err outbox_get_index(struct db *db, uint64_t seq, uint64_t *index);
/* The log gave index..index+count-1: its records get their index and sequenced_ms, in the order of
 * outbox_store; the rows leave the outbox, the bytes stay. GZ_CORRUPT: count differs; GZ_MISSING:
 * no such submission; GZ_CONFLICT: answered before, or an index is another record's. */
enum gz_err outbox_answered(struct db *db, uint64_t seq, uint64_t index, uint32_t count,
                            int64_t now_ms);

/* A store that was restored from an older backup lacks submissions that the log has in our name. */
struct outbox_waiting; /* what waits, by fingerprint: 40 bytes a record */
enum gz_err outbox_waiting_load(struct db *db, struct outbox_waiting **out);
void        outbox_waiting_free(struct outbox_waiting **w); /* for DEFER */
/* The log's submission of this number, its items standing from index on, is stored as answered; no
 * other may have an answer there. Records of w with such a fingerprint get their index; *lost:
 * items that are no record here. In a transaction. */
struct submission_item;
enum gz_err outbox_import(struct db *db, const struct outbox_submission *s,
                          const struct submission_item *items, uint64_t index, int64_t now_ms,
                          struct outbox_waiting *w, uint64_t *lost);
enum gz_err outbox_is_imported(struct db *db, uint64_t seq, bool *is_imported);
/* Items of all imported submissions that are no record here, and when the log took the last one
 * before them; 0: none. */
enum gz_err outbox_lost(struct db *db, uint64_t *n, int64_t *since_ms);
/* When somebody imported last; 0: never. */
enum gz_err outbox_last_import(struct db *db, int64_t *at_ms);

/* The log has lost the submissions from this number on: their bytes stay and are sent again, and
 * their records wait again. *records: those that had a place. In a transaction. */
enum gz_err outbox_forget_answers(struct db *db, uint64_t seq, uint64_t *records);
/* The log goes on from an earlier size (docs/dev/chain.md): the submissions from this number on are
 * forgotten, and their records wait again. *records: those that had a place. In a transaction. */
enum gz_err outbox_rewind(struct db *db, uint64_t seq, uint64_t *records);
/* Store a submission of fingerprints that are no records here: another copy of the bank has given
 * receipts for them. It is sent as any other. */
enum gz_err outbox_carry(struct db *db, const struct outbox_submission *s);
enum gz_err outbox_is_carried(struct db *db, uint64_t seq, bool *is_carried);

/* Rows that wait, with or without a submission, and received_ms of the oldest (0: none). */
enum gz_err outbox_count(struct db *db, uint64_t *waiting, int64_t *oldest_ms);
