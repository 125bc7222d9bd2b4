#include "app/people/password_check.h"

#include "app/audit_note.h"

static int64_t time_in_milliseconds(struct time t)
{
    return t.s * 1000 + t.ns / 1000000;
}

int64_t password_retry_delay_s(const struct account *a, struct time now)
{
    if (a->failures < LOG_IN_FREE) return 0;
    const uint64_t more = a->failures - LOG_IN_FREE;
    const int64_t  wait = more >= 10 ? LOG_IN_WAIT_S_MAX : INT64_C(1) << more;
    const int64_t  past = (time_in_milliseconds(now) - a->failed_ms) / 1000;
    return past >= 0 && past < wait ? wait - past : 0;
}

/* Reads the account again in the transaction, because other attempts may have changed its count of
 * wrong passwords. */
enum gz_err password_update_failure_count(struct db *db, const struct account *account,
                                          bool is_password_correct, struct time now)
{
    struct account a;
    if (is_password_correct && account->failures == 0) return GZ_OK;
    DB_BEGIN(db);
    TRY(account_get_by_id(db, account->id, &a));
    a.failures = is_password_correct ? 0 : a.failures + 1;
    a.failed_ms = is_password_correct ? 0 : time_in_milliseconds(now);
    TRY(account_update(db, &a));
    return db_commit(db);
}

enum gz_err verify_login_and_password(struct db *db, struct bytes name, struct bytes password,
                                      struct time now, struct account *out, int64_t *wait_s)
{
    struct account a;
    *wait_s = 0;
    const enum gz_err found = account_get(db, name, &a);
    if (found != GZ_OK && found != GZ_MISSING) return found;
    if (found == GZ_MISSING) return password_verify(password, NULL);
    audit_note_set_account_before_sign_in(&a);
    *wait_s = password_retry_delay_s(&a, now);
    if (*wait_s > 0) return GZ_BUSY;
    const enum gz_err e = password_verify(password, a.is_disabled ? NULL : a.password);
    if (e != GZ_OK && e != GZ_DENIED) return e;
    TRY(password_update_failure_count(db, &a, e == GZ_OK, now));
    if (e == GZ_OK) *out = a;
    return e;
}
