/* One event of the case system's feed, and whether the platform has seen it. An event is known by
 * its content, because it may become visible late and its number may be used again. */
#pragma once
#include "app/court/case_system/case_system_protocol.h"
#include "store/court/case_feed_position.h"
#include "store/court/skipped_event.h"

struct feed_event {
    uint64_t      seq;   /* 0 if it has no number */
    size_t        place; /* within its page */
    const json_t *json;
    struct hash   mark; /* see case_feed_position.h */
    /* For an event that comes from the queue: its key there, and its suit. Otherwise 0. */
    uint64_t      queue_key;
    int64_t       queued_for;
};
/* Reads the number and calculates the mark. `json` is borrowed. */
enum gz_err feed_event_init(struct feed_event *e, const struct court *c,
                            const struct case_system_config *s, const json_t *json);
/* Sets the name and the position under which the event is listed if it is skipped. */
enum gz_err feed_event_name(const struct case_system_config *s, const struct feed_event *e,
                            struct skipped_event *out);
/* Gives a skipped event, whose number now stands for another event, a name of its own. */
void        feed_event_name_as_former(struct skipped_event *e, const struct hash *mark);

enum feed_event_standing {
    FEED_EVENT_NEW,
    FEED_EVENT_READ,    /* it was read under this number */
    FEED_EVENT_KNOWN,   /* it was taken under another number, or a person has it to decide */
    FEED_EVENT_CHANGED, /* another event was taken under its number, and it may be a copy of that */
};
enum gz_err feed_event_find_standing(struct db *db, const struct case_system_config *s,
                                     const struct feed_event *e, enum feed_event_standing *out);

enum feed_event_fate { FEED_EVENT_TAKEN, FEED_EVENT_PASSED };
/* Notes that the event was read and moves the position, or removes it from the queue. A passed
 * event is looked at afresh if it comes under another number. Call inside a transaction. */
enum gz_err feed_event_record(struct db *db, const struct feed_event *e, enum feed_event_fate fate);
