/* The case system's events that could not be entered. Only their place in the feed is kept, so a
 * retry reads what the case system says by then. Functions that write require a transaction. */
#pragma once
#include "store/db/db.h"

enum skipped_event_state {
    SKIPPED_OPEN = 1,   /* somebody must look at it */
    SKIPPED_RETRY = 2,  /* it is to be read again */
    SKIPPED_PASSED = 3, /* it does not concern the platform, as far as the mapping says */
    SKIPPED_CLOSED = 4, /* somebody has dealt with it */
};
struct skipped_event {
    char     name[24]; /* its number in the feed; see app/court/case_system/feed_event.h */
    uint64_t after;    /* the position from which the feed gives it */
    int64_t  suit_id;  /* 0 if unknown */
    enum skipped_event_state state;
    char                     cause[256]; /* a sentence without personal data */
};
/* Adds or replaces the row, and forgets passed events after 30 days. */
enum gz_err skipped_event_put(struct db *db, const struct skipped_event *e, int64_t now_ms);
enum gz_err skipped_event_get(struct db *db, const char *name, struct skipped_event *out);
enum gz_err skipped_event_remove(struct db *db, const char *name);
typedef enum gz_err (*skipped_event_visitor)(void *ctx, const struct skipped_event *e);
/* Visits the first 10,000 events in this state. The suit 0 stands for all events. */
enum gz_err skipped_event_visit(struct db *db, enum skipped_event_state state, int64_t suit_id,
                                skipped_event_visitor visit, void *ctx);
enum gz_err skipped_event_has_open(struct db *db, int64_t suit_id, bool *out);
/* GZ_MISSING: no event is to be read again. */
enum gz_err skipped_event_next_retry(struct db *db, struct skipped_event *out);
/* Finds a suit whose docket has its registration after its withdrawal, and which has no row named
 * "w" and its ID. GZ_MISSING: there is none. */
enum gz_err skipped_event_next_case_of_withdrawn_suit(struct db *db, int64_t *suit_id);
