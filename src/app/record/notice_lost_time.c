#include "app/record/notice_lost_time.h"

#include "app/record/restored_backup.h"
#include "host/alarm.h"
#include "host/host.h"
#include "store/evidence/outbox.h"

static enum gz_err store_period_of_data_lost_in_restore(struct db *db)
{
    struct period_lost_in_db_restore t = {.detected_ms = time_to_ms(clock_now())};
    DB_BEGIN(db);
    TRY(outbox_last_answer(db, &t.start_ms));
    TRY(period_lost_in_db_restore_add(db, &t));
    alarm_raise(ALARM_STORE_OLD, "database", "import",
                "the store knows nothing of a time that the log has");
    return db_commit(db);
}

enum gz_err lost_time_notice(const struct bank *bank, struct db *db)
{
    struct log_status                log;
    bool                             is_ahead = false;
    struct period_lost_in_db_restore last = {0};
    log_service_status(bank->log, &log);
    if (log.state == LOG_ASKING) return GZ_BUSY;
    TRY(store_is_behind(log_service_chain(bank->log), bank->organisation, db, &is_ahead));
    const enum gz_err e = period_lost_in_db_restore_get_newest(db, &last);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    const bool is_open = e == GZ_OK && last.imported_ms == 0;
    if (is_ahead == is_open) return GZ_OK;
    return is_ahead ? store_period_of_data_lost_in_restore(db) : lost_time_end(db, 0, 0);
}

enum gz_err lost_time_end(struct db *db, uint64_t submissions, uint64_t lost)
{
    struct period_lost_in_db_restore t = {0};
    DB_BEGIN(db);
    const enum gz_err e = period_lost_in_db_restore_get_newest(db, &t);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    t.imported_ms = time_to_ms(clock_now());
    t.submissions += submissions;
    t.lost_records += lost;
    TRY(period_lost_in_db_restore_update(db, &t));
    return db_commit(db);
}
