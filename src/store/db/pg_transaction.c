#include "store/db/pg_transaction.h"

#include <stdio.h>
#include <unistd.h>

#include "host/host.h"
#include "store/db/pg_bulk_write_and_prefetch.h"
#include "store/db/pg_lease.h"

enum { SQL_SIZE = 320, ASK_AGAIN_US = 100 * 1000 };

/* Advisory locks are per database, so every installation can use the same key, "GZDB". */
#define LOCK_WRITER "SELECT pg_advisory_xact_lock(1197098050);"

/* Waits until the standby server has all earlier commits. The write lock is taken first, so that
 * repeated attempts to start the program leave at most one waiting session on the server. */
enum gz_err pg_await_standby_caught_up(struct pg_link *link)
{
    DEFER(pg_result_free) PGresult *r = NULL;
    char                            sql[SQL_SIZE];
    (void)snprintf(sql, sizeof sql, LOCK_WRITER PG_CONFIRM_COMMITS, 0LL);
    TRY(pg_link_ensure_connected(link));
    if (!PQsendQuery(link->c, sql) ||
        pg_connection_await(link->c, clock_monotonic_ms() + DB_BUSY_MS, &r) != PG_ANSWERED)
        return GZ_BUSY;
    return PQresultStatus(r) == PGRES_TUPLES_OK && !link->was_warned ? GZ_OK : GZ_BUSY;
}

enum gz_err pg_transaction_admit(const struct pg_link *link)
{
    TRY(pg_primary_search_if_lost(link->primary));
    return pg_primary_health(link->primary).state == DB_SERVER_COMMIT_STALLED ? GZ_BUSY : GZ_OK;
}

/* Begins a transaction, or exits the process if the other machine of an active/standby pair has
 * taken over.
 * The check runs under the write lock. The new active machine records its takeover first and then
 * waits for that lock, so it sees every transaction that passed the check. */
static enum gz_err begin_transaction_or_exit_on_takeover(struct pg_link *link)
{
    DEFER(pg_result_free) PGresult *r = NULL;
    if (link->lease_epoch == 0) return pg_link_run_sql(link, "BEGIN;" LOCK_WRITER, NULL);
    TRY(pg_link_run_sql(link, "BEGIN;" LOCK_WRITER PG_LEASE_EPOCH, &r));
    if (pg_result_first_int64(r) != link->lease_epoch) pg_lease_exit_after_takeover();
    return GZ_OK;
}

/* A connection that broke while idle is detected only on use, so BEGIN is retried once. */
enum gz_err pg_transaction_begin(struct pg_link *link)
{
    enum gz_err e = begin_transaction_or_exit_on_takeover(link);
    if (link->was_cut) e = begin_transaction_or_exit_on_takeover(link);
    if (pg_primary_health(link->primary).state == DB_SERVER_LOST_COMMITS) e = GZ_IO;
    link->in_transaction = true;
    link->has_written = false;
    if (e != GZ_OK) pg_transaction_roll_back(link);
    return e;
}

/* If ROLLBACK fails, closing the connection has the same effect. */
void pg_transaction_roll_back(struct pg_link *link)
{
    pg_bulk_free(&link->bulk);
    if (link->c != NULL && PQtransactionStatus(link->c) != PQTRANS_IDLE &&
        pg_link_run_sql(link, "ROLLBACK", NULL) != GZ_OK)
        pg_connection_close(&link->c);
    link->in_transaction = false;
}

/* Finds out whether a commit took effect after the connection broke. It takes the write lock first,
 * which waits for the old session in case that is still committing. */
static enum gz_err check_if_interrupted_commit_took_effect(struct pg_link                  *link,
                                                           const struct pg_commit_counters *commits,
                                                           int64_t until_ms)
{
    char sql[SQL_SIZE];
    (void)snprintf(sql, sizeof sql, LOCK_WRITER PG_CONFIRM_COMMITS, (long long)commits->process_id);
    for (; clock_monotonic_ms() < until_ms; (void)usleep(ASK_AGAIN_US)) {
        DEFER(pg_result_free) PGresult *r = NULL;
        if (pg_link_run_sql(link, sql, &r) == GZ_OK && !link->was_warned)
            return pg_result_first_int64(r) == commits->last_sent ? GZ_OK : GZ_BUSY;
    }
    log_line(LOG_ERROR, "store", "database: no answer whether the last commit has counted");
    return GZ_IO;
}

static enum gz_err commit_write_transaction(struct pg_link *link)
{
    struct pg_commit_counters *commits = pg_primary_commit_counters(link->primary);
    char                       sql[SQL_SIZE];
    (void)snprintf(sql, sizeof sql, "SELECT note_commit(%lld, %lld); COMMIT",
                   (long long)commits->process_id, (long long)++commits->last_sent);
    commits->pending_since_ms = clock_monotonic_ms();
    enum gz_err e = pg_link_run_sql(link, sql, NULL);
    if (link->c == NULL || (e == GZ_OK && link->was_warned)) {
        link->in_transaction = false;
        e = check_if_interrupted_commit_took_effect(
            link, commits, commits->pending_since_ms + DB_SERVER_PATIENCE_MS);
    }
    commits->pending_since_ms = 0;
    if (e == GZ_OK) commits->last_confirmed = commits->last_sent;
    return e;
}

/* Commits the transaction. Its status is checked first, because COMMIT after a failed statement
 * rolls back without reporting an error. */
enum gz_err pg_transaction_commit(struct pg_link *link)
{
    pg_bulk_free(&link->bulk);
    TRY(pg_link_ensure_connected(link));
    if (PQtransactionStatus(link->c) != PQTRANS_INTRANS) return GZ_IO;
    TRY(link->has_written ? commit_write_transaction(link) : pg_link_run_sql(link, "COMMIT", NULL));
    link->in_transaction = false;
    return GZ_OK;
}

void pg_transaction_sign_off(struct pg_link *link)
{
    enum { WAIT_MS = 1000 };
    const struct pg_commit_counters *commits = pg_primary_commit_counters(link->primary);
    DEFER(pg_result_free) PGresult  *r = NULL;
    char                             sql[SQL_SIZE];
    (void)snprintf(sql, sizeof sql,
                   "SET synchronous_commit = off; DELETE FROM last_commit WHERE who = %lld",
                   (long long)commits->process_id);
    if (commits->last_confirmed > 0 && link->c != NULL && PQsendQuery(link->c, sql))
        (void)pg_connection_await(link->c, clock_monotonic_ms() + WAIT_MS, &r);
}
