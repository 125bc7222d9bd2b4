#include "app/court/restore_hold.h"

#include <limits.h>
#include <unistd.h>

#include "app/record/restored_backup.h"
#include "host/file.h"
#include "host/host.h"
#include "store/court/case_feed_position.h"
#include "store/evidence/outbox.h"

/* `guzheng restore` leaves a file. A database that was set back in another way shows by the log,
 * which has receipts that it lacks or that an operator has just imported. */
static enum gz_err find_signs_of_restore(const struct court *c, struct db *db, const char *marker,
                                         struct time started, enum case_feed_hold *out)
{
    struct log_status log;
    int64_t           imported_ms = 0;
    bool              is_behind = false;
    log_service_status(c->records->log, &log);
    TRY(store_is_behind(log_service_chain(c->records->log), c->records->organisation, db,
                        &is_behind));
    TRY(outbox_last_import(db, &imported_ms));
    const bool is_marked = access(marker, F_OK) == 0;
    if (is_marked || is_behind || imported_ms >= time_to_ms(started)) *out = FEED_HOLD_RESTORED;
    else *out = log.state == LOG_ASKING ? FEED_HOLD_UNSURE : FEED_HOLD_NONE;
    return GZ_OK;
}

static enum gz_err store_hold(struct db *db, enum case_feed_hold hold)
{
    DB_BEGIN(db);
    TRY(case_feed_position_set_hold(db, hold));
    if (hold == FEED_HOLD_NONE) TRY(case_system_queue_wake_unsent(db, time_to_ms(clock_now())));
    return db_commit(db);
}

enum gz_err restore_hold_update(const struct court *c, struct db *db, struct time started)
{
    struct case_feed_position position;
    enum case_feed_hold       hold = FEED_HOLD_NONE;
    char                      marker[PATH_MAX];
    TRY(case_feed_position_get(db, &position));
    if (position.hold == FEED_HOLD_RESTORED) return GZ_OK;
    TRY(path_join(c->folder, RESTORED_MARKER, marker, sizeof marker));
    TRY(find_signs_of_restore(c, db, marker, started, &hold));
    return hold == position.hold ? GZ_OK : store_hold(db, hold);
}

enum gz_err restore_hold_release(const struct court *c, struct db *db)
{
    struct case_feed_position position;
    char                      marker[PATH_MAX];
    TRY(path_join(c->folder, RESTORED_MARKER, marker, sizeof marker));
    (void)unlink(marker);
    TRY(case_feed_position_get(db, &position));
    return position.hold == FEED_HOLD_NONE ? GZ_OK : store_hold(db, FEED_HOLD_NONE);
}

enum gz_err restore_hold_applies(struct db *db, const struct case_system_queued_suit *suit,
                                 bool *out)
{
    struct case_feed_position position;
    TRY(case_feed_position_get(db, &position));
    *out = position.hold != FEED_HOLD_NONE && !suit->is_received && !suit->is_declared_new;
    return GZ_OK;
}

enum gz_err restore_hold_applies_to_id(struct db *db, int64_t suit_id, bool *out)
{
    struct case_system_queued_suit suit;
    const enum gz_err              e = case_system_queue_get_suit(db, suit_id, &suit);
    *out = false;
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return restore_hold_applies(db, &suit, out);
}
