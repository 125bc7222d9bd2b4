#include "store/db/pg_transaction.h"

#include <stdio.h>
#include <unistd.h>

#include "host/alarm.h"
#include "host/host.h"
#include "store/db/pg_bulk_write_and_prefetch.h"
#include "store/db/pg_lease.h"
#include "store/db/pg_lock_holder.h"
#include "store/db/pg_read_connections.h"

enum { SQL_SIZE = 320, ASK_AGAIN_US = 100 * 1000 };

#define LOCK_WRITER "SELECT pg_advisory_xact_lock(" PG_WRITE_LOCK_KEY ");"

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

static enum gz_err queue_begin(struct pg_link *link, PGresult **epoch)
{
    TRY(pg_link_queue_sql(link, "BEGIN", NULL));
    TRY(pg_link_queue_sql(link, LOCK_WRITER, NULL));
    return link->lease_epoch == 0
               ? GZ_OK
               : pg_link_queue_sql(link, "SELECT (" PG_LEASE_EPOCH ")::text", epoch);
}

/* With a BEGIN, this exits the process if the other machine of an active/standby pair has taken
 * over. The check runs under the write lock. The new active machine records its takeover first and
 * then waits for that lock, so it sees every transaction that passed the check. */
static enum gz_err exchange_once(struct pg_link *link, enum gz_err (*queue)(void *), void *ctx)
{
    DEFER(pg_result_free) PGresult *epoch = NULL;
    TRY(pg_link_ensure_connected(link));
    enum gz_err e = link->is_begin_due ? queue_begin(link, &epoch) : GZ_OK;
    if (e == GZ_OK && queue != NULL) e = queue(ctx);
    const enum gz_err flushed = pg_link_flush(link);
    if (epoch != NULL && pg_result_first_int64(epoch) != link->lease_epoch)
        pg_lease_exit_after_takeover();
    return e == GZ_OK ? flushed : e;
}

enum gz_err pg_transaction_exchange(struct pg_link *link, enum gz_err (*queue)(void *), void *ctx)
{
    PG_CONNECTION_FOR_BLOCK(link, PG_ANY_CONNECTION);
    enum gz_err e = exchange_once(link, queue, ctx);
    if (link->was_cut && !link->in_transaction) e = exchange_once(link, queue, ctx);
    if (!link->is_begin_due) return e;
    link->is_begin_due = link->has_written = false;
    link->in_transaction = true;
    link->failure = pg_primary_health(link->primary).state == DB_SERVER_LOST_COMMITS ? GZ_IO : e;
    return link->failure;
}

enum gz_err pg_transaction_ensure_begun(struct pg_link *link)
{
    return link->is_begin_due ? pg_transaction_exchange(link, NULL, NULL)
                              : pg_link_ensure_connected(link);
}

enum gz_err pg_transaction_begin(struct pg_link *link)
{
    link->is_begin_due = true;
    const enum gz_err e = pg_transaction_ensure_begun(link);
    if (e != GZ_OK) pg_transaction_roll_back(link);
    return e;
}

void pg_transaction_begin_pipelined(struct pg_link *link)
{
    link->is_begin_due = link->is_pipelined = true;
}

/* If ROLLBACK fails, closing the connection has the same effect. */
void pg_transaction_roll_back(struct pg_link *link)
{
    (void)!pg_link_flush(link);
    pg_bulk_free(&link->bulk);
    link->is_begin_due = link->is_pipelined = false;
    link->failure = GZ_OK;
    if (link->c != NULL && PQtransactionStatus(link->c) != PQTRANS_IDLE &&
        pg_link_run_sql(link, "ROLLBACK", NULL) != GZ_OK)
        pg_connection_close(&link->c);
    link->in_transaction = false;
}

/* Finds out whether a commit took effect after the connection broke. It takes the write lock first,
 * which waits for the old session in case that is still committing. Reconnecting ends that session
 * if the commit has not reached it. */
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
    commits->pending_since_ms = clock_monotonic_ms(); /* first, for those who keep their reads */
    (void)snprintf(sql, sizeof sql, "SELECT note_commit(%lld, %lld)",
                   (long long)commits->process_id, (long long)++commits->last_sent);
    enum gz_err e = pg_link_queue_sql(link, sql, NULL);
    if (e == GZ_OK) e = pg_link_queue_sql(link, "COMMIT", NULL);
    if (e == GZ_OK) e = pg_link_flush(link);
    if (link->c == NULL || (e == GZ_OK && link->was_warned)) {
        link->in_transaction = false;
        e = check_if_interrupted_commit_took_effect(
            link, commits, commits->pending_since_ms + DB_SERVER_PATIENCE_MS);
    }
    commits->pending_since_ms = 0;
    TRY(e);
    commits->last_confirmed = commits->last_sent;
    if (clock_monotonic_ms() - commits->disk_full_ms >= PG_DISK_FULL_LASTS_MS)
        alarm_clear(ALARM_DISK_REFUSED, "database");
    return GZ_OK;
}

/* Commits the transaction. Its status is checked first, because COMMIT after a failed statement
 * rolls back without reporting an error. Deferred writes travel with the COMMIT, which the server
 * skips if one fails. Only this side checks a number of changed rows, so that must come before. */
enum gz_err pg_transaction_commit(struct pg_link *link)
{
    pg_bulk_free(&link->bulk);
    TRY(pg_transaction_ensure_begun(link));
    for (size_t i = 0; i < link->queued_n; i++)
        if (link->queue[i].changes != 0) TRY(pg_link_flush(link));
    if (link->queued_n == 0 && PQtransactionStatus(link->c) != PQTRANS_INTRANS) return GZ_IO;
    TRY(link->has_written ? commit_write_transaction(link) : pg_link_run_sql(link, "COMMIT", NULL));
    link->in_transaction = link->is_pipelined = false;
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
