#include "store/db/pg_lock_holder.h"

#include <stdio.h>

#include "host/host.h"

enum { SQL_SIZE = 1024 };

/* A link marks its session with an advisory lock under its own random key. A process ID would not
 * do, because a pooler gives a server's process to the next client; it releases the locks first. */
#define MARKED_SESSIONS                                                                            \
    "(SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 2"                       \
    " AND classid = %d AND objid = %d)"
#define IS_WRITE_LOCK                                                                              \
    "(locktype, classid, objid, objsubid) = ('advisory', 0, " PG_WRITE_LOCK_KEY ", 1)"

static int mark_high(const struct pg_link *link)
{
    return (int)(link->mark >> 32 & INT32_MAX);
}

static int mark_low(const struct pg_link *link)
{
    return (int)(link->mark & INT32_MAX);
}

/* A refusal is no error. A hardened server may withhold these functions, and must still be usable.
 * Its limit on idle transactions then ends an abandoned one. */
static enum gz_err run_on_new_connection(PGconn *c, const char *sql)
{
    DEFER(pg_result_free) PGresult *r = NULL;
    if (!PQsendQuery(c, sql) ||
        pg_connection_await(c, clock_monotonic_ms() + DB_BUSY_MS, &r) != PG_ANSWERED)
        return GZ_BUSY;
    const char *refusal = PQresultErrorField(r, PG_DIAG_SQLSTATE);
    if (refusal != NULL)
        log_line(LOG_WARNING, "store", "database: cannot end old sessions sqlstate=%s", refusal);
    return GZ_OK;
}

/* An earlier session with the write lock gets a second to finish a commit that has reached it. One
 * that waits for the standby is spared, because ending it would show a commit that is not
 * replicated yet. */
static enum gz_err end_abandoned_session(const struct pg_link *link)
{
    char sql[SQL_SIZE];
    (void)snprintf(sql, sizeof sql,
                   "SELECT pg_sleep(1) FROM pg_locks WHERE " IS_WRITE_LOCK
                   " AND pid IN " MARKED_SESSIONS ";"
                   "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                   " WHERE pid IN " MARKED_SESSIONS " AND pid <> pg_backend_pid()"
                   " AND wait_event IS DISTINCT FROM 'SyncRep'",
                   mark_high(link), mark_low(link), mark_high(link), mark_low(link));
    return run_on_new_connection(link->c, sql);
}

enum gz_err pg_lock_holder_replace_own_session(struct pg_link *link)
{
    char sql[SQL_SIZE];
    if (link->mark == 0) random_bytes((uint8_t *)&link->mark, sizeof link->mark);
    else TRY(end_abandoned_session(link));
    (void)snprintf(sql, sizeof sql, "SELECT pg_advisory_lock_shared(%d, %d)", mark_high(link),
                   mark_low(link));
    return run_on_new_connection(link->c, sql);
}

/* Besides the write lock, an administrator's lock on a table or its rows blocks writes, even while
 * it is only waited for, because later requests queue behind it. Reading and vacuuming do not. The
 * state of another role's session is hidden. */
void pg_lock_holder_look_for_blocker(struct pg_link *reader, const struct pg_link *writer)
{
    DEFER(pg_result_free) PGresult *r = NULL;
    char                            sql[SQL_SIZE];
    (void)snprintf(sql, sizeof sql,
                   "SELECT 'pid=' || pid || coalesce(' state=' || state, '')"
                   " || coalesce(' wait_event=' || wait_event, '')"
                   " FROM pg_locks l JOIN pg_stat_activity USING (pid)"
                   " LEFT JOIN pg_class c ON c.oid = relation"
                   " WHERE l.database = datid AND datname = current_database()"
                   " AND (granted AND " IS_WRITE_LOCK
                   " OR relnamespace::regnamespace::text IN ('business', 'identity', 'guzheng')"
                   " AND mode NOT IN ('AccessShareLock', 'ShareUpdateExclusiveLock'))"
                   " AND pid NOT IN " MARKED_SESSIONS
                   " ORDER BY granted DESC, xact_start NULLS FIRST LIMIT 1",
                   mark_high(writer), mark_low(writer));
    if (pg_link_run_sql(reader, sql, &r) != GZ_OK) return;
    pg_primary_set_lock_holder(reader->primary, PQntuples(r) == 0 ? NULL : PQgetvalue(r, 0, 0));
}
