/* Records which events of the courts' case system each suit has received, because that system may
 * send events twice or out of order. */
#pragma once
#include "core/crypto/hash.h"
#include "store/db/db.h"

struct seen_case_event {
    int64_t     filed_id;
    struct hash content_hash; /* A keyed hash of the event's content. */
    /* The time at which the event scheduled a hearing, in seconds. 0 if it scheduled none, or if
     * the time is unknown. */
    int64_t     hearing_scheduled_s;
};
/* Records an event, and sets *is_new if the suit had not received it. Requires a transaction. */
enum gz_err seen_case_event_add(struct db *db, const struct seen_case_event *e, bool *is_new);
/* Reports whether a hearing of this suit was scheduled at a time t with after_s < t <= until_s. */
enum gz_err was_hearing_scheduled_between(struct db *db, int64_t filed_id, int64_t after_s,
                                          int64_t until_s, bool *out);
