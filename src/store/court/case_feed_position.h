/* Where the platform stands in the case system's feed of events, and what it has read there.
 * Functions that write require a transaction. */
#pragma once
#include "core/crypto/hash.h"
#include "store/db/db.h"

/* Why suits wait for the feed to be read to its end. The numbers are stored. */
enum case_feed_hold {
    FEED_HOLD_NONE = 0,
    FEED_HOLD_UNSURE = 1,   /* the log cannot yet say whether the database was restored */
    FEED_HOLD_RESTORED = 2, /* the database was restored */
};
struct case_feed_position {
    uint64_t            after; /* the highest number that was read */
    /* Events up to this number are not read again: an operator has said so, or a release that kept
     * no marks has read them. */
    uint64_t            floor;
    bool                is_requested; /* an operator has asked for the position `requested` */
    uint64_t            requested;
    bool                is_lost; /* the feed no longer shows the event that was read at `after` */
    int64_t             failing_since_ms; /* 0 while the feed can be read */
    enum case_feed_hold hold;
};
enum gz_err case_feed_position_get(struct db *db, struct case_feed_position *out);
/* Moves the position forward, never back. */
enum gz_err case_feed_position_advance(struct db *db, uint64_t seq);
enum gz_err case_feed_position_request(struct db *db, uint64_t seq);
/* Moves to the requested position. Numbers that were read before then count as former ones. */
enum gz_err case_feed_position_apply_request(struct db *db);
enum gz_err case_feed_position_set_lost(struct db *db, bool is_lost);
enum gz_err case_feed_position_set_failing_since(struct db *db, int64_t since_ms);
enum gz_err case_feed_position_set_hold(struct db *db, enum case_feed_hold hold);
/* Gives a key for the queue of events (case_event_queue.h). It is the event's number unless that
 * is too low, since keys must grow even where the numbers do not. */
enum gz_err case_feed_position_take_queue_key(struct db *db, uint64_t seq, uint64_t *key);

/* What was last read under a number. */
struct case_feed_number {
    enum { FEED_NUMBER_UNUSED, FEED_NUMBER_FORMER, FEED_NUMBER_CURRENT } use;
    struct hash mark; /* a keyed hash of the event without its number */
};
enum gz_err case_feed_number_get(struct db *db, uint64_t seq, struct case_feed_number *out);
enum gz_err case_feed_number_put(struct db *db, uint64_t seq, const struct hash *mark,
                                 int64_t now_ms);
/* Gives the highest number that was read before this time, or else the floor. */
enum gz_err case_feed_number_last_read_before(struct db *db, int64_t before_ms, uint64_t *seq);

/* The marks of the events that were entered, queued or given to a person, under any number. */
enum gz_err case_feed_mark_add(struct db *db, const struct hash *mark);
enum gz_err case_feed_mark_is_known(struct db *db, const struct hash *mark, bool *out);
