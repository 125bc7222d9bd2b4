#include "store/db/pg_primary_tracker.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/refusal.h"
#include "host/host.h"

enum { SEARCH_EVERY_MS = 250, TRIAL_WAIT_MS = 2000, SQL_SIZE = 256 };

struct pg_primary_tracker {
    struct pg_connection_settings login;
    struct pg_commit_counters     commits;
    _Atomic size_t                reference_count;
    _Atomic uint64_t              epoch;
    _Atomic bool                  is_lost, has_lost_commits;

    pthread_mutex_t lock; /* Protects the members up to lock_holder. Never held while waiting. */
    _Atomic enum db_server_state state;
    int64_t                      lost_ms;
    struct pg_host               host;
    char                         cause[DB_SERVER_TEXT_SIZE];
    _Atomic int64_t locked_since_ms; /* When the first write that timed out began to wait, or 0. */
    char            lock_holder[DB_SERVER_TEXT_SIZE];

    /* Held by the thread that searches for the primary. Protects the members below. */
    pthread_mutex_t search_lock;
    int64_t         next_search_ms;
    size_t          last_found; /* The index in login.hosts that is tried first. */
    /* The connection used to test whether a server can act as primary. It is reused across
     * attempts, because closing it would leave a blocked session behind on the server each time. */
    PGconn         *probe;
    PGresult       *probe_result;
    bool            probe_was_warned;
    /* The number of this process's last confirmed commit when the test of a new primary server
     * began. The new primary must contain that commit. */
    int64_t         confirmed_commit_at_probe;
};

/* --- creating and releasing the tracker of the primary server --------------------------------- */

static const char *connect_error_advice(enum gz_err e)
{
    if (e == GZ_DENIED) return "PostgreSQL 拒绝登录，请核对账号、库名、口令和 pg_hba.conf";
    if (e == GZ_MALFORMED)
        return "PostgreSQL 须是 15 或更新的版本，不支持 openGauss、GaussDB、人大金仓 (KingbaseES)";
    return "无法连接可写的 PostgreSQL 主库，请核对 database_url 和服务器";
}

enum gz_err pg_primary_tracker_open(const struct db_server *server, struct pg_primary_tracker **out,
                                    PGconn **first_connection, struct buf *why)
{
    DEFER(pg_primary_tracker_release) struct pg_primary_tracker *p = calloc(1, sizeof *p);
    uint8_t                                                      who[sizeof(int64_t)];
    if (p == NULL) return GZ_MEMORY;
    p->reference_count = 1;
    (void)pthread_mutex_init(&p->lock, NULL);
    (void)pthread_mutex_init(&p->search_lock, NULL);
    random_bytes(who, sizeof who);
    p->commits.process_id = (int64_t)(read_be64(who) >> 1);
    TRY(pg_connection_settings_init(server, &p->login, why));
    const enum gz_err e =
        pg_connect_to_writable_host(&p->login, &p->last_found, first_connection, p->cause);
    if (e != GZ_OK) return refusef(why, e, "%s：%s\n", connect_error_advice(e), p->cause);
    p->host = pg_connection_host(*first_connection);
    *out = p;
    p = NULL;
    return GZ_OK;
}

struct pg_primary_tracker *pg_primary_tracker_add_reference(struct pg_primary_tracker *p)
{
    p->reference_count++;
    return p;
}

static void close_probe_connection(struct pg_primary_tracker *p)
{
    pg_result_free(&p->probe_result);
    pg_connection_close(&p->probe);
}

void pg_primary_tracker_release(struct pg_primary_tracker **primary)
{
    struct pg_primary_tracker *p = *primary;
    *primary = NULL;
    if (p == NULL || --p->reference_count > 0) return;
    close_probe_connection(p);
    pg_connection_settings_fini(&p->login);
    (void)pthread_mutex_destroy(&p->search_lock);
    (void)pthread_mutex_destroy(&p->lock);
    free(p);
}

/* --- detecting the loss of the primary server and finding the new one ------------------------- */

uint64_t pg_primary_times_lost(const struct pg_primary_tracker *p)
{
    return p->epoch;
}

void pg_primary_mark_lost(struct pg_primary_tracker *p, uint64_t loss_count_at_connect)
{
    pthread_mutex_lock(&p->lock);
    if (loss_count_at_connect == p->epoch && !p->is_lost) {
        const int64_t waiting_ms = p->commits.pending_since_ms;
        p->is_lost = true;
        p->epoch++;
        p->lost_ms = waiting_ms != 0 ? waiting_ms : clock_monotonic_ms();
        log_line(LOG_WARNING, "store", "database: connection lost host=%s", p->host.name);
    }
    pthread_mutex_unlock(&p->lock);
}

static enum db_server_state probe_hosts_for_primary(struct pg_primary_tracker *p,
                                                    char cause[DB_SERVER_TEXT_SIZE])
{
    /* Only the call that sends the test query to a server waits for the result. Later calls just
     * check whether it has arrived. */
    int64_t until_ms = 0;
    if (p->probe == NULL) {
        char sql[SQL_SIZE];
        (void)snprintf(sql, sizeof sql, PG_CONFIRM_COMMITS, (long long)p->commits.process_id);
        p->confirmed_commit_at_probe = p->commits.last_confirmed;
        if (pg_connect_to_writable_host(&p->login, &p->last_found, &p->probe, cause) != GZ_OK ||
            !PQsendQuery(p->probe, sql))
            return DB_SERVER_UNREACHABLE;
        p->probe_was_warned = false;
        pg_connection_watch_warnings(p->probe, &p->probe_was_warned);
        until_ms = clock_monotonic_ms() + TRIAL_WAIT_MS;
    }
    const enum pg_wait_result w = pg_connection_await(p->probe, until_ms, &p->probe_result);
    if (w == PG_TIMED_OUT) return DB_SERVER_COMMIT_STALLED;
    if (w == PG_ANSWERED && PQresultStatus(p->probe_result) == PGRES_TUPLES_OK &&
        !p->probe_was_warned)
        return DB_SERVER_HEALTHY;
    const char *message = PQresultErrorField(p->probe_result, PG_DIAG_MESSAGE_PRIMARY);
    (void)snprintf(cause, DB_SERVER_TEXT_SIZE, "%s", message != NULL ? message : "not confirmed");
    return DB_SERVER_UNREACHABLE;
}

/* Accepts the host that has just passed the test query as the primary server. The caller holds
 * p->lock and p->search_lock. */
static void accept_tested_host_as_primary(struct pg_primary_tracker *p)
{
    p->host = pg_connection_host(p->probe);
    log_line(LOG_INFO, "store", "database: connected again host=%s after_ms=%lld", p->host.name,
             (long long)(clock_monotonic_ms() - p->lost_ms));
    if (pg_result_first_int64(p->probe_result) < p->confirmed_commit_at_probe) {
        log_line(LOG_ERROR, "store", "database: it lacks what was committed; nothing is written");
        p->has_lost_commits = true;
    }
    p->is_lost = false;
}

static void search_for_primary(struct pg_primary_tracker *p)
{
    char                       cause[DB_SERVER_TEXT_SIZE] = "";
    const enum db_server_state state = probe_hosts_for_primary(p, cause);
    pthread_mutex_lock(&p->lock);
    p->state = state;
    memcpy(p->cause, cause, sizeof cause);
    if (state == DB_SERVER_HEALTHY) accept_tested_host_as_primary(p);
    pthread_mutex_unlock(&p->lock);
    if (state != DB_SERVER_COMMIT_STALLED) close_probe_connection(p);
    p->next_search_ms = state == DB_SERVER_HEALTHY ? 0 : clock_monotonic_ms() + SEARCH_EVERY_MS;
}

/* Searches for the primary server if it was lost. Other threads wait for the first search, so that
 * a brief disconnection causes no errors. During later searches they get GZ_BUSY at once. */
enum gz_err pg_primary_search_if_lost(struct pg_primary_tracker *p)
{
    if (!p->is_lost) return GZ_OK;
    if (p->state == DB_SERVER_HEALTHY) pthread_mutex_lock(&p->search_lock);
    else if (pthread_mutex_trylock(&p->search_lock) != 0) return GZ_BUSY;
    if (p->is_lost && clock_monotonic_ms() >= p->next_search_ms) search_for_primary(p);
    pthread_mutex_unlock(&p->search_lock);
    return p->is_lost ? GZ_BUSY : GZ_OK;
}

static struct pg_host current_primary_host(struct pg_primary_tracker *p)
{
    pthread_mutex_lock(&p->lock);
    const struct pg_host host = p->host;
    pthread_mutex_unlock(&p->lock);
    return host;
}

enum gz_err pg_primary_connection_string(struct pg_primary_tracker *p, struct buf *out)
{
    const struct pg_host host = current_primary_host(p);
    return pg_build_connection_string(&p->login, &host, out);
}

/* Connects directly to the known primary. A dead host earlier in the URL would delay each
 * connection by seconds. */
enum gz_err pg_primary_connect(struct pg_primary_tracker *p, PGconn **out)
{
    char cause[DB_SERVER_TEXT_SIZE] = "";
    TRY(pg_primary_search_if_lost(p));
    const struct pg_host host = current_primary_host(p);
    if (pg_connection_open(&p->login, &host, out, cause) == GZ_OK) return GZ_OK;
    log_line(LOG_WARNING, "store", "database: no further connection: %s", cause);
    return GZ_BUSY;
}

struct pg_commit_counters *pg_primary_commit_counters(struct pg_primary_tracker *p)
{
    return &p->commits;
}

/* --- health ----------------------------------------------------------------------------------- */

void pg_primary_note_lock_timeout(struct pg_primary_tracker *p)
{
    pthread_mutex_lock(&p->lock);
    if (p->locked_since_ms == 0) p->locked_since_ms = clock_monotonic_ms() - DB_BUSY_MS;
    pthread_mutex_unlock(&p->lock);
}

bool pg_primary_has_lock_timed_out(const struct pg_primary_tracker *p)
{
    return p->locked_since_ms != 0;
}

void pg_primary_set_lock_holder(struct pg_primary_tracker *p, const char *holder)
{
    pthread_mutex_lock(&p->lock);
    if (holder == NULL) p->locked_since_ms = 0;
    /* Another thread's later answer may have ended the state meanwhile. */
    (void)snprintf(p->lock_holder, sizeof p->lock_holder, "%s",
                   holder == NULL || p->locked_since_ms == 0 ? "" : holder);
    pthread_mutex_unlock(&p->lock);
}

struct db_server_health pg_primary_health(struct pg_primary_tracker *p)
{
    const int64_t waiting_ms = p->commits.pending_since_ms, now_ms = clock_monotonic_ms();
    pthread_mutex_lock(&p->lock);
    struct db_server_health h = {.state = p->has_lost_commits ? DB_SERVER_LOST_COMMITS : p->state};
    if (h.state != DB_SERVER_HEALTHY) h.unhealthy_for_ms = now_ms - p->lost_ms;
    (void)snprintf(h.primary, sizeof h.primary, "%s:%s", p->host.name, p->host.port);
    memcpy(h.cause, p->cause, sizeof h.cause);
    if (h.state == DB_SERVER_HEALTHY && p->lock_holder[0] != 0) {
        h.state = DB_SERVER_LOCKED;
        h.unhealthy_for_ms = now_ms - p->locked_since_ms;
        memcpy(h.cause, p->lock_holder, sizeof h.cause);
    }
    pthread_mutex_unlock(&p->lock);
    if (h.state == DB_SERVER_HEALTHY && waiting_ms != 0 &&
        now_ms - waiting_ms > DB_SERVER_SLOW_MS) {
        h.state = DB_SERVER_COMMIT_STALLED;
        h.unhealthy_for_ms = now_ms - waiting_ms;
    }
    return h;
}
