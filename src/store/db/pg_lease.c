#include "store/db/pg_lease.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "host/host.h"
#include "store/db/pg_connection.h"

enum { ANSWER_MS = 5000, NUMBER_SIZE = 24, MEMBER_COLUMNS = 4 };

/* The WITH clause that names the parameters of every lease statement and sets synchronous_commit.
 * Heartbeats commit asynchronously, because a missing PostgreSQL standby would otherwise block them
 * and make the active process look dead. */
#define GIVEN(commit)                                                                              \
    "WITH given (home, version, settings, since, number) AS (SELECT $1::text, $2::text, $3::text," \
    " now() - $4::bigint * interval '1 ms', $5::bigint,"                                           \
    " set_config('synchronous_commit', '" commit "', true)) "
#define STATE                                                                                      \
    " epoch, renewals, active, active_version, active_settings, active_at > since,"                \
    " standby, standby_version, standby_settings, standby_at > since"
#define TAKEOVER                                                                                   \
    "SELECT epoch, (extract(epoch FROM at) * 1000)::bigint, failed, successor,"                    \
    " (SELECT count(failed) FROM pair.takeovers WHERE epoch <= t.epoch)"                           \
    " FROM pair.takeovers t, given"

struct pg_lease {
    struct pg_connection_settings login;
    struct pair_node              self;
    char                          lease_ms[NUMBER_SIZE];
    PGconn                       *connection;
    size_t                        host;
    char                          cause[DB_SERVER_TEXT_SIZE];
};

enum gz_err pg_lease_open(const struct db_server *server, const struct pair_node *self,
                          int64_t lease_ms, struct pg_lease **out, struct buf *why)
{
    DEFER(pg_lease_close) struct pg_lease *lease = calloc(1, sizeof *lease);
    if (lease == NULL) return GZ_MEMORY;
    lease->self = *self;
    (void)snprintf(lease->lease_ms, sizeof lease->lease_ms, "%" PRId64, lease_ms);
    TRY(pg_connection_settings_init(server, &lease->login, why));
    *out = lease;
    lease = NULL;
    return GZ_OK;
}

void pg_lease_close(struct pg_lease **lease)
{
    if (*lease == NULL) return;
    pg_connection_close(&(*lease)->connection);
    pg_connection_settings_fini(&(*lease)->login);
    free(*lease);
    *lease = NULL;
}

const char *pg_lease_last_error(const struct pg_lease *lease)
{
    return lease->cause;
}

static enum gz_err connect_to_lease_database(struct pg_lease *lease)
{
    if (lease->connection != NULL) return GZ_OK;
    return pg_connect_to_writable_host(&lease->login, &lease->host, &lease->connection,
                                       lease->cause);
}

static enum gz_err await_lease_answer(struct pg_lease *lease, int send_result, PGresult **r)
{
    if (send_result &&
        pg_connection_await(lease->connection, clock_monotonic_ms() + ANSWER_MS, r) ==
            PG_ANSWERED &&
        PQresultStatus(*r) != PGRES_FATAL_ERROR)
        return GZ_OK;
    const char *state = PQresultErrorField(*r, PG_DIAG_SQLSTATE);
    (void)snprintf(lease->cause, sizeof lease->cause, "%s",
                   state == NULL ? "no answer" : PQresultErrorField(*r, PG_DIAG_MESSAGE_PRIMARY));
    pg_connection_close(&lease->connection);
    if (state == NULL) return GZ_BUSY;
    /* SQLSTATE 42P01 means that a table does not exist. */
    if (strcmp(state, "42P01") == 0) return GZ_MISSING;
    /* SQLSTATE 42501 means that the database role lacks a privilege. */
    return strcmp(state, "42501") == 0 ? GZ_DENIED : GZ_BUSY;
}

static struct pair_node read_pair_node(const PGresult *r, int column)
{
    struct pair_node m;
    (void)snprintf(m.installation_id, sizeof m.installation_id, "%s", PQgetvalue(r, 0, column));
    (void)snprintf(m.version, sizeof m.version, "%s", PQgetvalue(r, 0, column + 1));
    (void)snprintf(m.settings_digest, sizeof m.settings_digest, "%s", PQgetvalue(r, 0, column + 2));
    m.is_alive = m.installation_id[0] != 0 && PQgetvalue(r, 0, column + 3)[0] == 't';
    return m;
}

/* Runs a statement on the lease's connection. The statement's five parameters are this machine's
 * installation ID, its program version, its settings digest, the lease's duration, and `number`. */
static enum gz_err run_lease_statement(struct pg_lease *lease, const char *sql, int64_t number,
                                       PGresult **r)
{
    char digits[NUMBER_SIZE];
    (void)snprintf(digits, sizeof digits, "%" PRId64, number);
    const struct pair_node *m = &lease->self;
    const char *const       values[] = {m->installation_id, m->version, m->settings_digest,
                                        lease->lease_ms, digits};
    TRY(connect_to_lease_database(lease));
    const int sent =
        PQsendQueryParams(lease->connection, sql, COUNT_OF(values), NULL, values, NULL, NULL, 0);
    return await_lease_answer(lease, sent, r);
}

/* Runs a statement and reads the lease row that it returns into *out. out is NULL for a statement
 * that returns no such row. */
static enum gz_err run_and_read_lease_state(struct pg_lease *lease, const char *sql, int64_t number,
                                            struct lease_state *out)
{
    DEFER(pg_result_free) PGresult *r = NULL;
    TRY(run_lease_statement(lease, sql, number, &r));
    if (out == NULL) return GZ_OK;
    if (PQntuples(r) == 0) return GZ_CONFLICT;
    *out = (struct lease_state){.epoch = pg_result_first_int64(r),
                                .renewals = strtoll(PQgetvalue(r, 0, 1), NULL, 10),
                                .active = read_pair_node(r, 2),
                                .standby = read_pair_node(r, 2 + MEMBER_COLUMNS)};
    return GZ_OK;
}

/* Creates the lease's tables if they are missing. A trigger records each takeover, whichever
 * version makes it. */
enum gz_err pg_lease_create_tables(struct pg_lease *lease)
{
    static const char sql[] =
        /* Both machines may start at once, so an advisory lock serialises them. Its key is
         * "GZLS" in ASCII. */
        "SELECT pg_advisory_xact_lock(1197100115);"
        "CREATE SCHEMA IF NOT EXISTS pair;"
        "CREATE TABLE IF NOT EXISTS pair.lease (epoch bigint NOT NULL, renewals bigint NOT NULL,"
        " active text, active_version text, active_settings text, active_at timestamptz,"
        " standby text, standby_version text, standby_settings text, standby_at timestamptz);"
        "CREATE TABLE IF NOT EXISTS pair.declared (home text PRIMARY KEY, protections json);"
        "DO $do$ BEGIN IF to_regclass('pair.takeovers') IS NULL THEN"
        " CREATE TABLE pair.takeovers (epoch bigint PRIMARY KEY, at timestamptz NOT NULL,"
        "  failed text, successor text NOT NULL, is_noted boolean NOT NULL DEFAULT false);"
        " CREATE OR REPLACE FUNCTION pair.record_takeover() RETURNS trigger LANGUAGE plpgsql AS $$"
        "  BEGIN INSERT INTO pair.takeovers VALUES (new.epoch, now(), old.active, new.active)"
        "  ON CONFLICT DO NOTHING; RETURN NULL; END $$;"
        " CREATE OR REPLACE TRIGGER takeover AFTER UPDATE OF epoch ON pair.lease FOR EACH ROW"
        "  WHEN (old.epoch > 0 AND new.active IS NOT NULL) EXECUTE FUNCTION pair.record_takeover();"
        "END IF; END $do$;"
        "INSERT INTO pair.lease SELECT 0, 0 WHERE NOT EXISTS (TABLE pair.lease)";
    DEFER(pg_result_free) PGresult *r = NULL;
    TRY(connect_to_lease_database(lease));
    return await_lease_answer(lease, PQsendQuery(lease->connection, sql), &r);
}

enum gz_err pg_lease_read(struct pg_lease *lease, struct lease_state *out)
{
    static const char sql[] = GIVEN("off") "SELECT" STATE " FROM pair.lease, given";
    return run_and_read_lease_state(lease, sql, 0, out);
}

enum gz_err pg_lease_send_standby_heartbeat(struct pg_lease *lease, struct lease_state *out)
{
    static const char sql[] =
        GIVEN("off") "UPDATE pair.lease SET standby = home, standby_version = version,"
                     " standby_settings = settings, standby_at = now() FROM given RETURNING" STATE;
    return run_and_read_lease_state(lease, sql, 0, out);
}

/* The previous lease holder may hang while it holds the write lock, so its sessions are terminated.
 * This is done only after the new epoch is durable, so that the previous holder notices the
 * takeover if it reconnects. */
enum gz_err pg_lease_acquire(struct pg_lease *lease, const struct lease_state *expected_state,
                             int64_t *epoch)
{
    static const char take[] =
        GIVEN("on") "UPDATE pair.lease SET epoch = epoch + 1, renewals = renewals + 1,"
                    " active = home, active_version = version, active_settings = settings,"
                    " active_at = now(), standby = nullif(standby, home)"
                    " FROM given WHERE renewals = number RETURNING" STATE;
    /* Terminates the previous holder's sessions. The statement runs twice: first to signal all
     * sessions at once, then to wait until they have ended. */
    static const char end_sessions[] =
        GIVEN("off") "SELECT pg_terminate_backend(pid, number) FROM pg_stat_activity, given"
                     " WHERE datname = current_database() AND usename = current_user"
                     " AND application_name LIKE 'guzheng of %" PG_LEASE_HOME_MARK "'";
    struct lease_state taken;
    TRY(run_and_read_lease_state(lease, take, expected_state->renewals, &taken));
    if (expected_state->active.installation_id[0] != 0) {
        TRY(run_and_read_lease_state(lease, end_sessions, 0, NULL));
        TRY(run_and_read_lease_state(lease, end_sessions, ANSWER_MS, NULL));
    }
    *epoch = taken.epoch;
    return GZ_OK;
}

enum gz_err pg_lease_renew(struct pg_lease *lease, int64_t epoch, struct lease_state *out)
{
    static const char sql[] =
        GIVEN("off") "UPDATE pair.lease SET renewals = renewals + 1, active_at = now()"
                     " FROM given WHERE epoch = number RETURNING" STATE;
    return run_and_read_lease_state(lease, sql, epoch, out);
}

static enum gz_err query_lease_takeover(struct pg_lease *lease, const char *sql, int64_t number,
                                        struct lease_takeover *out)
{
    enum { AT = 1, FAILED, SUCCESSOR, UNPLANNED };
    DEFER(pg_result_free) PGresult *r = NULL;
    TRY(run_lease_statement(lease, sql, number, &r));
    *out = (struct lease_takeover){0};
    if (PQntuples(r) == 0) return GZ_OK;
    out->epoch = pg_result_first_int64(r);
    out->at_ms = strtoll(PQgetvalue(r, 0, AT), NULL, 10);
    out->unplanned_count = strtoll(PQgetvalue(r, 0, UNPLANNED), NULL, 10);
    (void)snprintf(out->failed_holder, sizeof out->failed_holder, "%s", PQgetvalue(r, 0, FAILED));
    (void)snprintf(out->successor, sizeof out->successor, "%s", PQgetvalue(r, 0, SUCCESSOR));
    return GZ_OK;
}

enum gz_err pg_lease_read_last_takeover(struct pg_lease *lease, struct lease_takeover *out)
{
    static const char sql[] = GIVEN("off") TAKEOVER " ORDER BY t.epoch DESC LIMIT 1";
    return query_lease_takeover(lease, sql, 0, out);
}

enum gz_err pg_lease_next_unacked_takeover(struct pg_lease *lease, int64_t after,
                                           struct lease_takeover *out)
{
    static const char sql[] = GIVEN("off") TAKEOVER
        " WHERE epoch > number AND failed IS NOT NULL AND NOT is_noted ORDER BY t.epoch LIMIT 1";
    return query_lease_takeover(lease, sql, after, out);
}

enum gz_err pg_lease_acknowledge_takeover(struct pg_lease *lease, int64_t epoch)
{
    static const char sql[] =
        GIVEN("off") "UPDATE pair.takeovers SET is_noted = true FROM given WHERE epoch = number";
    return run_and_read_lease_state(lease, sql, epoch, NULL);
}

/* Runs a statement on the table of each machine's declared security settings. $1 is this machine's
 * installation ID, and $2 is `text` unless that is NULL. */
static enum gz_err run_security_settings_query(struct pg_lease *lease, const char *sql,
                                               const char *text, PGresult **r)
{
    const char *const values[] = {lease->self.installation_id, text};
    TRY(connect_to_lease_database(lease));
    const int sent = PQsendQueryParams(lease->connection, sql, text == NULL ? 1 : 2, NULL, values,
                                       NULL, NULL, 0);
    return await_lease_answer(lease, sent, r);
}

/* Stores this machine's security settings for its peer to read. The settings of
 * machines that have left the active/standby pair are deleted. */
enum gz_err pg_lease_publish_security_settings(struct pg_lease *lease, const char *settings_json)
{
    static const char sql[] =
        "WITH replaced AS (DELETE FROM pair.declared USING pair.lease"
        " WHERE active <> $1 AND home NOT IN ($1, active))"
        " INSERT INTO pair.declared VALUES ($1, $2::json)"
        " ON CONFLICT (home) DO UPDATE SET protections = excluded.protections";
    DEFER(pg_result_free) PGresult *r = NULL;
    return run_security_settings_query(lease, sql, settings_json, &r);
}

enum gz_err pg_lease_read_peer_security_settings(struct pg_lease *lease, struct buf *out)
{
    static const char sql[] =
        "SELECT coalesce(json_agg(protections), '[]') FROM pair.declared WHERE home <> $1";
    DEFER(pg_result_free) PGresult *r = NULL;
    TRY(run_security_settings_query(lease, sql, NULL, &r));
    return buf_add_str(out, PQgetvalue(r, 0, 0));
}

enum gz_err pg_lease_delete_peer_security_settings(struct pg_lease *lease)
{
    DEFER(pg_result_free) PGresult *r = NULL;
    return run_security_settings_query(lease, "DELETE FROM pair.declared WHERE home <> $1", NULL,
                                       &r);
}

bool pg_lease_is_connected(const struct pg_lease *lease)
{
    return lease->connection != NULL;
}

void pg_lease_release(struct pg_lease *lease, int64_t epoch)
{
    static const char as_active[] =
        GIVEN("off") "UPDATE pair.lease SET active = NULL FROM given WHERE epoch = number";
    static const char as_standby[] =
        GIVEN("off") "UPDATE pair.lease SET standby = NULL FROM given WHERE standby = home";
    if (lease->connection != NULL)
        (void)!run_and_read_lease_state(lease, epoch == 0 ? as_standby : as_active, epoch, NULL);
}

void pg_lease_exit_after_takeover(void)
{
    log_line(LOG_WARNING, "pair", "the other machine has taken over; this process exits");
    _exit(EXIT_FAILURE);
}
