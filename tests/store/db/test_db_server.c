/* What only a database on a server can meet: refusals at the door, and connections that break. */
#include <pthread.h>
#include <sys/socket.h>
#include <sys/wait.h>

#include "host/alarm.h"
#include "store/db/db_bulk.h"
#include "store/db/pg_lock_holder.h"
#include "store/db/pg_statement.h"
#include "store/evidence/audit.h"
#include "store/store_fixture.h"

static void assert_refused(struct db_server server, enum db_kind kind, enum gz_err error,
                           const char *remedy)
{
    DEFER(buf_fini) struct buf why = {0};
    struct db                 *other = NULL;
    assert_err(db_server_open(&server, kind, DB_LOOK, &other, &why), error);
    assert_true(contains(buf_bytes(&why), bytes_str(remedy)));
    assert_false(contains(buf_bytes(&why), BYTES_LIT("s3cret")));
}

static void what_cannot_be_used_is_refused_with_its_remedy(void **)
{
    const struct test_database ascii = server_name(NULL), absent = server_name("absent");
    char                       url[1024];
    (void)snprintf(url, sizeof url, "%s&password=s3cret", on_server.url);
    assert_refused((struct db_server){url, "", "", 0}, DB_OF_BANK, GZ_MALFORMED,
                   "database_password_file");
    assert_refused((struct db_server){"s3cret", "", "", 0}, DB_OF_BANK, GZ_MALFORMED,
                   "postgresql://");
    assert_refused((struct db_server){on_server.url, "s3cret", "", 0}, DB_OF_BANK, GZ_DENIED,
                   "路径");
    assert_ok(file_create(in_folder("open"), BYTES_LIT("s3cret\n"), 0600));
    assert_int_equal(chmod(in_folder("open"), 0644), 0);
    assert_refused((struct db_server){on_server.url, in_folder("open"), "", 0}, DB_OF_BANK,
                   GZ_DENIED, "chmod 600");
    assert_refused((struct db_server){absent.url, "", "", 0}, DB_OF_BANK, GZ_DENIED, "absent");
    assert_refused((struct db_server){on_server.url, "", "", 0}, DB_OF_COURT, GZ_CORRUPT,
                   "分别使用不同的库");
    assert_true(server_order("CREATE DATABASE %s TEMPLATE template0 ENCODING 0", ascii.name));
    assert_refused((struct db_server){ascii.url, "", "", 0}, DB_OF_BANK, GZ_MALFORMED,
                   "CREATE DATABASE");
}

static void a_copy_of_the_folder_is_refused_while_the_true_one_is_connected(void **)
{
    const struct db_server own = {on_server.url, "", "a'1", 0}, copy = {on_server.url, "", "b", 0};
    DEFER(db_close) struct db *process = NULL, *command = NULL, *looking = NULL, *trial = NULL;
    DEFER(buf_fini) struct buf why = {0};
    assert_ok(db_server_open(&copy, DB_OF_BANK, DB_LOOK, &looking, &why));
    assert_ok(db_server_open(&own, DB_OF_BANK, DB_MAKE, &process, &why));
    assert_ok(db_server_open(&own, DB_OF_BANK, DB_MIGRATE, &command, &why));
    assert_err(db_server_open(&copy, DB_OF_BANK, DB_MIGRATE, &trial, &why), GZ_CONFLICT);
    assert_true(contains(buf_bytes(&why), BYTES_LIT("a'1")));
}

static void a_password_may_be_saved_on_windows(void **)
{
    DEFER(pg_connection_settings_fini) struct pg_connection_settings login = {0};
    assert_ok(file_create(in_folder("password"), BYTES_LIT("\xef\xbb\xbfp 'w\r\n"), 0600));
    assert_ok(pg_connection_settings_init(
        &(struct db_server){on_server.url, in_folder("password"), "", 0}, &login,
        &(struct buf){0}));
    assert_string_equal(login.password.p, "p 'w");
}

/* --- values ----------------------------------------------------------------------------------- */

static struct bytes odd_text(size_t seed, uint8_t room[32])
{
    static const char *const pieces[] = {"a",    "周", "\xe5\x91",         "\xd6\xdc",        "\\'",
                                         "\xf4", "",   "\xf4\x8f\xbc\x80", "\xf4\x8f\xbb\xbf"};
    size_t                   n = 0;
    for (; seed > 0; seed /= COUNT_OF(pieces)) {
        const char  *piece = pieces[seed % COUNT_OF(pieces)];
        const size_t length = piece[0] == 0 ? 1 : strlen(piece);
        memcpy(room + n, piece, length);
        n += length;
    }
    return (struct bytes){room, n};
}

static enum gz_err compare_audit(void *ctx, int64_t id, const struct audit *a)
{
    size_t *n = ctx;
    uint8_t room[32];
    assert_true(bytes_eq(a->detail, odd_text((*n)++, room)));
    if (id == 1) take_in_many(0, 1); /* between the rows of the cursor */
    return GZ_OK;
}

static void any_bytes_come_back_from_a_long_list(void **)
{
    enum { ROWS = 4 * PG_FETCH_ROWS };
    uint8_t room[32];
    size_t  n = 0;
    assert_ok(db_begin(db));
    for (size_t i = 0; i < ROWS; i++)
        assert_ok(audit_add(db, &(struct audit){.at_ms = 1, .detail = odd_text(i, room)}));
    assert_ok(db_commit(db));
    assert_ok(audit_list(db, compare_audit, &n));
    assert_int_equal(n, ROWS);
}

static void a_row_without_its_parent_is_found(void **)
{
    DEFER(buf_fini) struct buf why = {0};
    assert_ok(alter_rows(db, "ALTER TABLE loan_look DROP CONSTRAINT loan_look_loan_id_fkey;"
                             "INSERT INTO loan_look VALUES (7, 1, 1); ALTER TABLE loan_look"
                             " ADD FOREIGN KEY (loan_id) REFERENCES matter NOT VALID"));
    assert_err(db_check(db, &why), GZ_CORRUPT);
    assert_true(contains(buf_bytes(&why), BYTES_LIT("loan_look")));
}

/* --- lost connections ------------------------------------------------------------------------- */

static void end_sessions(void)
{
    assert_true(server_order("SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity"
                             " WHERE datname = '%s' AND usename = current_user",
                             on_server.name));
}

static void an_idle_connection_that_broke_is_not_felt(void **)
{
    take_in_many(0, 1);
    end_sessions();
    assert_int_equal(count_records(), 1);
    end_sessions();
    take_in_many(1, 1);
    assert_int_equal(db_server_health(db).state, DB_SERVER_HEALTHY);
}

static void a_transaction_does_not_go_on_over_a_new_connection(void **)
{
    struct matter m;
    assert_ok(db_begin(db));
    add_matter(0, &m);
    end_sessions();
    m = matter_n(1);
    for (int i = 0; i < 2; i++) assert_err(matter_add(db, hash_n(1).b, &m), GZ_BUSY);
    assert_err(db_commit(db), GZ_BUSY);
    assert_err(matter_next(db, 0, &m), GZ_MISSING);
}

/* Shutting the reading side lets the commit go out, and loses its answer. */
static void a_commit_without_an_answer_is_asked_about(void **)
{
    struct matter m;
    assert_ok(db_begin(db));
    add_matter(0, &m);
    assert_int_equal(shutdown(PQsocket(db->link->c), SHUT_RD), 0);
    assert_ok(db_commit(db));
    assert_int_equal(db->link->connections, 2);
    assert_ok(matter_get(db, hash_n(0).b, &m));

    assert_ok(db_begin(db));
    add_matter(1, &m);
    end_sessions();
    assert_err(db_commit(db), GZ_BUSY);
    assert_err(matter_get(db, hash_n(1).b, &m), GZ_MISSING);
}

/* As behind a proxy: the program's end of the connection is dead, and the server's stays open. */
static void an_abandoned_session_is_ended(void **)
{
    struct matter m;
    int           dead[2];
    assert_ok(db_begin(db));
    add_matter(0, &m);
    DEFER(file_close) int kept_open = dup(PQsocket(db->link->c));
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, dead), 0);
    assert_true(dup2(dead[0], PQsocket(db->link->c)) >= 0);
    file_close(&dead[0]);
    file_close(&dead[1]);
    assert_err(db_commit(db), GZ_BUSY);
    assert_err(matter_get(db, hash_n(0).b, &m), GZ_MISSING);
    take_in_many(0, 1);
    assert_int_equal(recv(kept_open, &m, 1, MSG_DONTWAIT), 1); /* the server's last words */
}

/* A hardened server withdraws pg_terminate_backend. This role cannot do that, so a view that is
 * found first makes the server refuse the same statement. */
static void a_reconnect_needs_no_right_to_end_sessions(void **)
{
    assert_ok(pg_link_run_sql(db->link, "CREATE TEMP VIEW pg_stat_activity AS SELECT 1 AS nothing",
                              NULL));
    assert_ok(pg_lock_holder_replace_own_session(db->link));
    take_in_many(0, 1);
}

/* A pooler that does not reset its sessions may return the same one, with the mark on it. */
static void a_reconnect_spares_the_new_session(void **)
{
    const int pid = PQbackendPID(db->link->c);
    assert_ok(pg_lock_holder_replace_own_session(db->link));
    take_in_many(0, 1);
    assert_int_equal(PQbackendPID(db->link->c), pid);
}

static void a_pipelined_transaction_meets_the_same_losses(void **)
{
    struct matter m;
    end_sessions();
    assert_ok(db_begin_pipelined(db, DB_SYNCED_AT_COMMIT));
    assert_err(matter_next(db, 0, &m), GZ_MISSING);
    add_matter(0, &m);
    assert_int_equal(shutdown(PQsocket(db->link->c), SHUT_RD), 0);
    const enum gz_err e = db_commit(db);
    assert_true(e == GZ_OK || e == GZ_BUSY);
    assert_err(matter_get(db, hash_n(0).b, &m), e == GZ_OK ? GZ_OK : GZ_MISSING);

    assert_ok(db_begin_pipelined(db, DB_SYNCED_AT_COMMIT));
    add_matter(1, &m);
    end_sessions();
    assert_err(db_commit(db), GZ_BUSY);
    assert_err(matter_get(db, hash_n(1).b, &m), GZ_MISSING);
}

/* Returns whether a process with this epoch outlives the first statement of its transaction. */
static bool survives_with_epoch(int64_t epoch, bool writes)
{
    enum { SURVIVED = 42 };
    struct matter m = matter_n(0);
    int           status;
    const pid_t   child = fork();
    if (child == 0) {
        struct db *own = server_open(&on_server, DB_OF_BANK);
        own->link->lease_epoch = epoch;
        (void)!db_begin_pipelined(own, DB_SYNCED_AT_COMMIT);
        (void)!(writes ? matter_add(own, hash_n(0).b, &m) : matter_next(own, 0, &m));
        _exit(SURVIVED);
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFEXITED(status));
    return WEXITSTATUS(status) == SURVIVED;
}

static void a_pipelined_transaction_checks_the_lease_first(void **)
{
    assert_ok(alter_rows(db, "CREATE SCHEMA pair; CREATE TABLE pair.lease AS SELECT 12 AS epoch"));
    for (int writes = 0; writes < 2; writes++) {
        assert_true(survives_with_epoch(12, writes));
        assert_false(survives_with_epoch(11, writes));
    }
}

static void a_server_that_is_away_is_told_and_found_again(void **)
{
    assert_true(server_order("ALTER DATABASE %s ALLOW_CONNECTIONS false", on_server.name));
    end_sessions();
    assert_err(db_begin(db), GZ_BUSY);
    assert_int_equal(db_server_health(db).state, DB_SERVER_UNREACHABLE);
    assert_non_null(strstr(db_server_health(db).cause, "not currently accepting"));
    assert_true(server_order("ALTER DATABASE %s ALLOW_CONNECTIONS true", on_server.name));
    for (int i = 0; i < 500 && db_begin(db) != GZ_OK; i++) usleep(20 * 1000);
    assert_int_equal(db_server_health(db).state, DB_SERVER_HEALTHY);
}

static void nothing_is_written_to_a_server_that_lacks_a_commit(void **)
{
    take_in_many(0, 1);
    assert_ok(alter_rows(db, "UPDATE last_commit SET n = n - 1"));
    end_sessions();
    assert_err(db_begin(db), GZ_IO);
    assert_int_equal(db_server_health(db).state, DB_SERVER_LOST_COMMITS);
    reopen();
    take_in_many(1, 1);
}

/* --- two processes ---------------------------------------------------------------------------- */

static enum gz_err add_audits(struct db *own)
{
    for (int i = 0; i < 100; i++) {
        DB_BEGIN(own);
        TRY(audit_add(own, &(struct audit){.at_ms = 1}));
        TRY(db_commit(own));
    }
    return GZ_OK;
}

static void *add_beside(void *own)
{
    return add_audits(own) == GZ_OK ? own : NULL;
}

static enum gz_err count_audit(void *ctx, int64_t, const struct audit *)
{
    ++*(size_t *)ctx;
    return GZ_OK;
}

/* Each row of the audit is chained to the one before. */
static void writers_that_share_no_turn_go_one_at_a_time(void **)
{
    DEFER(db_close) struct db *other = server_open(&on_server, DB_OF_BANK);
    pthread_t                  thread;
    size_t                     n = 0;
    assert_int_equal(pthread_create(&thread, NULL, add_beside, other), 0);
    assert_ok(add_audits(db));
    assert_int_equal(pthread_join(thread, NULL), 0);
    assert_ok(audit_list(db, count_audit, &n));
    assert_int_equal(n, 200);
}

static enum gz_err write_one_audit_row(void)
{
    DB_BEGIN(db);
    TRY(audit_add(db, &(struct audit){.at_ms = 1}));
    return db_commit(db);
}

static void the_holder_of_a_lock_is_named_until_it_lets_go(void **)
{
    static const char *const   locks[] = {"BEGIN; SELECT pg_advisory_xact_lock(" PG_WRITE_LOCK_KEY
                                          ")",
                                          "BEGIN; LOCK audit IN SHARE MODE"};
    DEFER(db_close) struct db *other = server_open(&on_server, DB_OF_BANK);
    char                       pid[32];
    (void)snprintf(pid, sizeof pid, "pid=%d ", PQbackendPID(other->link->c));
    assert_ok(pg_link_run_sql(db->link, "SET lock_timeout = 50", NULL));
    for (size_t i = 0; i < COUNT_OF(locks); i++) {
        assert_ok(pg_link_run_sql(other->link, locks[i], NULL));
        db_server_look_for_lock_holder(db);
        assert_int_equal(db_server_health(db).state, DB_SERVER_HEALTHY); /* nothing has failed */
        assert_err(write_one_audit_row(), GZ_BUSY);
        for (int look = 0; look < 2; look++) db_server_look_for_lock_holder(db);
        assert_int_equal(db_server_health(db).state, DB_SERVER_LOCKED);
        assert_non_null(strstr(db_server_health(db).cause, pid));
        assert_ok(pg_link_run_sql(other->link, "ROLLBACK", NULL));
        db_server_look_for_lock_holder(db);
        assert_int_equal(db_server_health(db).state, DB_SERVER_HEALTHY);
        assert_ok(write_one_audit_row());
    }
}

/* A long read blocks an administrator's ALTER TABLE, and every write queues behind that. */
static void a_session_that_only_waits_for_a_table_is_named_too(void **)
{
    DEFER(db_close) struct db *reader = server_open(&on_server, DB_OF_BANK);
    DEFER(db_close) struct db *admin = server_open(&on_server, DB_OF_BANK);
    char                       pid[32];
    (void)snprintf(pid, sizeof pid, "pid=%d ", PQbackendPID(admin->link->c));
    assert_ok(pg_link_run_sql(db->link, "SET lock_timeout = 50", NULL));
    assert_ok(pg_link_run_sql(reader->link, "BEGIN; SELECT count(*) FROM audit", NULL));
    assert_true(PQsendQuery(admin->link->c, "BEGIN; LOCK audit; ROLLBACK"));
    for (int i = 0; i < 500 && write_one_audit_row() == GZ_OK; i++) usleep(10 * 1000);
    db_server_look_for_lock_holder(db);
    const struct db_server_health health = db_server_health(db);
    assert_ok(pg_link_run_sql(reader->link, "ROLLBACK", NULL));
    assert_int_equal(health.state, DB_SERVER_LOCKED);
    assert_non_null(strstr(health.cause, pid));
}

static void a_full_disk_of_the_server_raises_an_alarm(void **)
{
    assert_ok(pg_link_run_sql(db->link,
                              "CREATE FUNCTION no_room() RETURNS trigger LANGUAGE plpgsql"
                              " AS 'BEGIN RAISE disk_full; END';"
                              "CREATE TRIGGER no_room BEFORE INSERT ON audit"
                              " EXECUTE FUNCTION no_room()",
                              NULL));
    assert_err(write_one_audit_row(), GZ_IO);
    assert_int_equal(alarm_cause_of(ALARM_DISK_REFUSED), ALARM_RED);
    assert_ok(pg_link_run_sql(db->link, "DROP TRIGGER no_room ON audit", NULL));
    assert_ok(write_one_audit_row());
    assert_int_equal(alarm_cause_of(ALARM_DISK_REFUSED), ALARM_RED);
    pg_primary_commit_counters(db->link->primary)->disk_full_ms -= PG_DISK_FULL_LASTS_MS;
    assert_ok(write_one_audit_row());
    assert_int_equal(alarm_cause_of(ALARM_DISK_REFUSED), ALARM_NONE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(what_cannot_be_used_is_refused_with_its_remedy),
        STORE_TEST(a_copy_of_the_folder_is_refused_while_the_true_one_is_connected),
        STORE_TEST(a_password_may_be_saved_on_windows),
        STORE_TEST(any_bytes_come_back_from_a_long_list),
        STORE_TEST(a_row_without_its_parent_is_found),
        STORE_TEST(an_idle_connection_that_broke_is_not_felt),
        STORE_TEST(a_transaction_does_not_go_on_over_a_new_connection),
        STORE_TEST(a_commit_without_an_answer_is_asked_about),
        STORE_TEST(an_abandoned_session_is_ended),
        STORE_TEST(a_reconnect_needs_no_right_to_end_sessions),
        STORE_TEST(a_reconnect_spares_the_new_session),
        STORE_TEST(a_pipelined_transaction_meets_the_same_losses),
        STORE_TEST(a_pipelined_transaction_checks_the_lease_first),
        STORE_TEST(a_server_that_is_away_is_told_and_found_again),
        STORE_TEST(nothing_is_written_to_a_server_that_lacks_a_commit),
        STORE_TEST(the_holder_of_a_lock_is_named_until_it_lets_go),
        STORE_TEST(a_session_that_only_waits_for_a_table_is_named_too),
        STORE_TEST(a_full_disk_of_the_server_raises_an_alarm),
        STORE_TEST(writers_that_share_no_turn_go_one_at_a_time)};
    RUN_TESTS(tests);
}
