/* Queues events from the courts' case system that cannot be applied yet, because their filing has
 * no case number or was lost in a restore from backup and is not yet resubmitted. After a restore,
 * the case system sends all its events again. */
#pragma once
#include "core/entry.h"
#include "store/db/db.h"

struct queued_case_system_event {
    uint64_t   seq; /* The event's key (case_feed_position_take_queue_key). */
    int64_t    filed_id;
    struct buf encrypted_event; /* The event's encrypted content
                                   (app/court/case_system/queued_event_encryption.h). */
};
void queued_case_system_event_fini(
    struct queued_case_system_event *e); /* Destructor, for scope-exit cleanup with DEFER. */

struct new_case_system_event {
    uint64_t     seq;
    struct bytes receipt_id, event;
    /* The case number, the court and the date of registration. `case_number` is empty unless the
     * event assigns a case number. */
    struct bytes case_number, court, registration_day;
};
/* Stores an event. Storing it again changes nothing. Requires a transaction. */
enum gz_err case_event_enqueue(struct db *db, const struct new_case_system_event *e);
/* Reports whether any event is queued for the filing with this receipt ID. If so, later events for
 * that filing must be queued too, to keep their order. */
enum gz_err case_event_is_queued_for_receipt_id(struct db *db, struct bytes receipt_id, bool *out);
/* Returns the oldest queued event that can now be applied. Either its filing has a case number or
 * gets one from this event, or its case has been linked to a suit that was resubmitted after a
 * restore from backup. GZ_MISSING: there is none. */
enum gz_err case_event_get_next_ready_to_apply(struct db *db, struct queued_case_system_event *out);
/* Removes an event from the queue. Requires a transaction. */
enum gz_err case_event_dequeue(struct db *db, uint64_t seq);
