#include "app/evidence/confirm_old_off.h"

#include "base/beijing.h"
#include "log/comeback.h"
#include "store/evidence/audit.h"
#include "store/litigation/bank_sync_state_with_court.h"

#define AUDITED_ACTION "old_is_off"

/* Forces a full read of the court's list of filings, because the other instance of this bank's
 * system may have filed suits until it was shut down. */
static enum gz_err force_reread_of_court_filings(struct db *db)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    TRY(court_sync_state_get(db, &feed));
    if (feed.full_read_ms == 0) return GZ_OK;
    feed.full_read_ms = 0;
    return court_sync_state_set(db, &feed);
}

static enum gz_err audit_old_server_confirmed_off(struct db             *db,
                                                  const struct comeback *restore_info,
                                                  struct bytes by, struct time now)
{
    DEFER(buf_fini) struct buf detail = {0};
    char                       text[TIME_TEXT_SIZE];
    TRY(buf_addf(&detail, "noticed=%s",
                 time_encode((struct time){restore_info->noticed_s, 0}, BEIJING_MINUTES, text)));
    const struct audit a = {.at_ms = time_to_ms(now),
                            .action = BYTES_LIT(AUDITED_ACTION),
                            .matter = BYTES_LIT(""),
                            .who = by,
                            .detail = buf_bytes(&detail)};
    DB_BEGIN(db);
    TRY(audit_add(db, &a));
    TRY(force_reread_of_court_filings(db));
    return db_commit(db);
}

enum gz_err confirm_old_off(const char *folder, struct db *db, struct bytes by, struct time now)
{
    struct comeback c = {0};
    TRY(comeback_read(folder, &c));
    if (c.noticed_s == 0) return GZ_MISSING;
    if (!comeback_waits(&c)) return GZ_CONFLICT;
    TRY(audit_old_server_confirmed_off(db, &c, by,
                                       now)); /* Audit the confirmation before it takes effect. */
    return comeback_confirm_old_instance_stopped(folder, now.s);
}

static enum gz_err note_confirmation(void *was_given, int64_t, const struct audit *a)
{
    *(bool *)was_given |= bytes_eq(a->action, BYTES_LIT(AUDITED_ACTION));
    return GZ_OK;
}

enum gz_err confirm_old_off_was_given(struct db *db, bool *out)
{
    *out = false;
    return audit_list_matter(db, BYTES_LIT(""), note_confirmation, out);
}
