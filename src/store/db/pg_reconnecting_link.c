#include "store/db/pg_reconnecting_link.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <sys/socket.h>

#include "base/refusal.h"
#include "host/alarm.h"
#include "host/host.h"
#include "store/db/pg_lock_holder.h"
#include "store/db/pg_plan.h"
#include "store/db/pg_read_connections.h"
#include "store/db/pg_text_escape.h"
#include "store/db/statement.h"

enum { CANCEL_CHECK_MS = 100 }; /* How often a waiting call checks whether it was cancelled. */
#define LOCK_TIMED_OUT "55P03"  /* an SQLSTATE */
#define DISK_IS_FULL   "53100"  /* another */

/* --- opening, closing and reopening the PostgreSQL connection --------------------------------- */

static enum gz_err set_up_newly_opened_connection(struct pg_link *link)
{
    link->connections++;
    link->cursors_n = 0;
    TRY(pg_lock_holder_replace_own_session(link));
    pg_connection_watch_warnings(link->c, &link->was_warned);
    return GZ_OK;
}

static enum gz_err connect_to_primary(struct pg_link *link)
{
    pg_connection_close(&link->c);
    link->epoch = pg_primary_times_lost(link->primary);
    TRY(pg_primary_connect(link->primary, &link->c));
    return set_up_newly_opened_connection(link);
}

enum gz_err pg_link_open(const struct db_server *server, struct pg_link **out, struct buf *why)
{
    DEFER(pg_link_close) struct pg_link *link = calloc(1, sizeof *link);
    if (link == NULL) return GZ_MEMORY;
    link->lease_epoch = server->lease_epoch;
    TRY(pg_primary_tracker_open(server, &link->primary, &link->c, why));
    if (set_up_newly_opened_connection(link) != GZ_OK)
        return refuse(why, GZ_BUSY, "PostgreSQL 在连接后没有应答：请查看其日志\n");
    *out = link;
    link = NULL;
    return GZ_OK;
}

enum gz_err pg_link_open_second_connection(const struct pg_link *link, struct pg_link **out)
{
    DEFER(pg_link_close) struct pg_link *other = calloc(1, sizeof *other);
    if (other == NULL) return GZ_MEMORY;
    other->lease_epoch = link->lease_epoch;
    other->primary = pg_primary_tracker_add_reference(link->primary);
    TRY(connect_to_primary(other));
    *out = other;
    other = NULL;
    return GZ_OK;
}

enum gz_err pg_link_open_reader(const struct pg_link *link, struct pg_read_connections *lender,
                                struct pg_link **out)
{
    struct pg_link *reader = calloc(1, sizeof *reader);
    if (reader == NULL) return GZ_MEMORY;
    reader->primary = pg_primary_tracker_add_reference(link->primary);
    reader->lender = lender;
    *out = reader;
    return GZ_OK;
}

void pg_link_move_connection(struct pg_link *from, struct pg_link *to)
{
    assert(to->c == NULL && from->queued_n == 0 && !from->in_transaction);
    to->c = from->c;
    to->epoch = from->epoch;
    to->connections = from->connections;
    to->names = from->names;
    to->cursors_n = from->cursors_n;
    to->prepared = from->prepared;
    to->mark = from->mark;
    from->c = NULL;
    from->prepared = NULL;
    if (to->c != NULL) pg_connection_watch_warnings(to->c, &to->was_warned);
}

void pg_link_close(struct pg_link **link)
{
    if (*link == NULL) return;
    pg_prepared_names_free(&(*link)->prepared);
    pg_connection_close(&(*link)->c);
    pg_primary_tracker_release(&(*link)->primary);
    free(*link);
    *link = NULL;
}

static enum gz_err close_and_mark_primary_lost(struct pg_link *link)
{
    link->queued_n = 0;
    pg_connection_close(&link->c);
    pg_primary_mark_lost(link->primary, link->epoch);
    return GZ_BUSY;
}

enum gz_err pg_link_ensure_connected(struct pg_link *link)
{
    link->was_warned = link->was_cut = false;
    if (link->is_over != NULL && *link->is_over) return GZ_BUSY;
    if (link->in_transaction) return link->c == NULL ? GZ_BUSY : link->failure;
    if (link->c != NULL && link->epoch == pg_primary_times_lost(link->primary)) return GZ_OK;
    pg_connection_close(&link->c);
    TRY(pg_primary_search_if_lost(link->primary));
    link->was_cut = connect_to_primary(link) != GZ_OK;
    return link->was_cut ? close_and_mark_primary_lost(link) : GZ_OK;
}

/* Disables TCP's user timeout on both ends. That timeout also fires while the peer is alive but not
 * reading (tcp(7)), so a slow disk would abort a COPY. Keepalives still detect a dead peer. Errors
 * are ignored: either the connection is a Unix socket, or the caller's next statement will fail
 * too. The limit on idle transactions goes as well, since a move pauses to read its source. */
static void disable_timeouts(PGconn *c)
{
    const unsigned none = 0;
    (void)setsockopt(PQsocket(c), IPPROTO_TCP, TCP_USER_TIMEOUT, &none, sizeof none);
    PQclear(PQexec(c, "SET tcp_user_timeout = 0; SET idle_in_transaction_session_timeout = 0"));
}

PGconn *pg_link_raw_connection(struct db *db)
{
    struct pg_link *link = db->link;
    assert(link != NULL);
    link->has_written = link->is_patient = true;
    (void)PQsetnonblocking(link->c, 0);
    disable_timeouts(link->c);
    return link->c;
}

enum gz_err pg_link_connection_string(const struct db *db, struct buf *out)
{
    return pg_primary_connection_string(db->link->primary, out);
}

/* --- waiting for query results and mapping server errors -------------------------------------- */

/* Maps an SQLSTATE to an error code by its prefix. The first match wins. */
static enum gz_err error_of_sqlstate(const char *state)
{
    static const struct {
        const char *state;
        enum gz_err error;
    } all[] = {{"23505", GZ_CONFLICT}, {"23", GZ_MALFORMED}, {"22003", GZ_LIMIT},
               {"54", GZ_LIMIT},       {"40", GZ_BUSY},      {LOCK_TIMED_OUT, GZ_BUSY},
               {"57", GZ_BUSY},        {"53200", GZ_MEMORY}, {"XX001", GZ_CORRUPT},
               {"XX002", GZ_CORRUPT}};
    for (size_t i = 0; i < COUNT_OF(all); i++)
        if (bytes_starts(bytes_str(state), bytes_str(all[i].state))) return all[i].error;
    return GZ_IO;
}

/* Recognises errors about a duplicate or missing prepared statement or cursor. They mean that a
 * connection pooler shares this session with other clients. */
static bool sqlstate_indicates_connection_pooler(const char *state)
{
    return strcmp(state, "42P05") == 0 || strcmp(state, "26000") == 0 ||
           strcmp(state, "42P03") == 0;
}

static void note_obstacle_to_writes(struct pg_primary_tracker *primary, const char *state)
{
    if (strcmp(state, LOCK_TIMED_OUT) == 0) pg_primary_note_lock_timeout(primary);
    if (strcmp(state, DISK_IS_FULL) != 0) return;
    pg_primary_commit_counters(primary)->disk_full_ms = clock_monotonic_ms();
    alarm_set_if(ALARM_DISK_REFUSED, "database", true);
}

/* Maps a server error to an error code and logs it. The server's message may quote stored data, so
 * it is logged only for errors about syntax, permissions or resources (classes 42 and 5x). */
static enum gz_err map_and_log_server_error(struct pg_link *link, const PGresult *r)
{
    static const char format[] = "database: refused sqlstate=%s %s";
    const char       *state = PQresultErrorField(r, PG_DIAG_SQLSTATE);
    /* SQLSTATE 25006 means that the server has become read-only, so it is no longer the primary. */
    if (state == NULL || strcmp(state, "25006") == 0) return close_and_mark_primary_lost(link);
    if (link->lender == NULL) note_obstacle_to_writes(link->primary, state);
    const enum gz_err e = error_of_sqlstate(state);
    const bool        is_harmless = strncmp(state, "42", 2) == 0 || state[0] == '5';
    const char       *message = is_harmless ? PQresultErrorField(r, PG_DIAG_MESSAGE_PRIMARY) : "";
    if (e == GZ_CORRUPT) alarm_raise(ALARM_STORE_DAMAGED, "database", "store", format, state, "");
    else if (sqlstate_indicates_connection_pooler(state))
        log_line(LOG_ERROR, "store", format, state, PG_POOLER_ADVICE);
    else if (e != GZ_CONFLICT) log_line(LOG_ERROR, "store", format, state, message);
    return e;
}

/* Reads the next result, which may be a server error. After any other error link->c is NULL. */
static enum gz_err await_next_result(struct pg_link *link, PGresult **out)
{
    const int64_t       sent_ms = clock_monotonic_ms();
    enum pg_wait_result w = PG_TIMED_OUT;
    for (int64_t ms = CANCEL_CHECK_MS; w == PG_TIMED_OUT; ms += CANCEL_CHECK_MS) {
        if (ms > DB_SERVER_PATIENCE_MS && !link->is_patient)
            return close_and_mark_primary_lost(link);
        if (link->is_over != NULL && *link->is_over) {
            pg_connection_close(&link->c);
            return GZ_BUSY;
        }
        w = pg_connection_await(link->c, sent_ms + ms, out);
    }
    return pg_link_check_sent(link, w == PG_ANSWERED);
}

enum gz_err pg_link_check_sent(struct pg_link *link, int send_result)
{
    link->was_cut = !send_result;
    return link->was_cut ? close_and_mark_primary_lost(link) : GZ_OK;
}

enum gz_err pg_link_run_sql(struct pg_link *link, const char *sql, PGresult **out)
{
    DEFER(pg_result_free) PGresult *r = NULL;
    assert(!link->is_begin_due);
    PG_CONNECTION_FOR_BLOCK(link, PG_ANY_CONNECTION);
    TRY(pg_link_flush(link));
    TRY(pg_link_ensure_connected(link));
    TRY(pg_link_check_sent(link, PQsendQuery(link->c, sql)));
    TRY(await_next_result(link, &r));
    if (PQresultStatus(r) == PGRES_FATAL_ERROR) return map_and_log_server_error(link, r);
    if (out == NULL) return GZ_OK;
    *out = r;
    r = NULL;
    return GZ_OK;
}

/* --- the pipeline ----------------------------------------------------------------------------- */

enum gz_err pg_link_queue(struct pg_link *link, struct pg_queued statement)
{
    if (link->queued_n == PG_QUEUE_MAX) TRY(pg_link_flush(link));
    link->queue[link->queued_n++] = statement;
    return pg_link_check_sent(link, PQenterPipelineMode(link->c));
}

enum gz_err pg_link_queue_sql(struct pg_link *link, const char *sql, PGresult **out)
{
    TRY(pg_link_queue(link, (struct pg_queued){.result = out}));
    return pg_link_check_sent(link, PQsendQueryParams(link->c, sql, 0, NULL, NULL, NULL, NULL, 1));
}

static enum gz_err unescape_text_column(PGresult *r, int column)
{
    for (int row = 0; row < PQntuples(r); row++) {
        const struct bytes stored = {(const uint8_t *)PQgetvalue(r, row, column),
                                     (size_t)PQgetlength(r, row, column)};
        if (pg_text_has_no_escapes(stored)) continue;
        DEFER(buf_fini) struct buf text = {0};
        TRY(pg_text_decode(stored, &text));
        if (!PQsetvalue(r, row, column, (char *)text.p, (int)text.n)) return GZ_MEMORY;
    }
    return GZ_OK;
}

static enum gz_err deliver_result(const struct pg_queued *q, PGresult **r)
{
    if (q->changes != 0 && strtoull(PQcmdTuples(*r), NULL, 10) != q->changes) return GZ_CONFLICT;
    if (q->result == NULL) return GZ_OK;
    for (int column = 0; column < PQnfields(*r); column++)
        if (PQftype(*r, column) == PG_TEXT) TRY(unescape_text_column(*r, column));
    PQclear(*q->result);
    *q->result = *r;
    *r = NULL;
    return GZ_OK;
}

enum gz_err pg_link_flush(struct pg_link *link)
{
    DEFER(pg_result_free) PGresult *refusal = NULL, *end = NULL;
    const size_t                    n = link->queued_n;
    enum gz_err                     e = GZ_OK;
    if (n == 0) return GZ_OK;
    link->queued_n = 0;
    TRY(pg_link_check_sent(link, PQpipelineSync(link->c)));
    for (const struct pg_queued *q = link->queue; q < link->queue + n; q++) {
        DEFER(pg_result_free) PGresult *r = NULL;
        TRY(await_next_result(link, &r));
        if (refusal == NULL && PQresultStatus(r) == PGRES_FATAL_ERROR) refusal = r, r = NULL;
        if (refusal != NULL && q->prepared != NULL) *q->prepared = 0;
        if (refusal == NULL && e == GZ_OK) e = deliver_result(q, &r);
    }
    TRY(await_next_result(link, &end));
    /* Outside a transaction, the implicit commit can fail too: it fills a held cursor. */
    if (refusal == NULL && PQresultStatus(end) == PGRES_FATAL_ERROR) {
        refusal = end, end = NULL;
        TRY(await_next_result(link, &end));
    }
    TRY(pg_link_check_sent(link, PQresultStatus(end) == PGRES_PIPELINE_SYNC &&
                                     PQexitPipelineMode(link->c)));
    if (e != GZ_OK && link->is_pipelined) link->failure = GZ_IO;
    return refusal == NULL ? e : map_and_log_server_error(link, refusal);
}
