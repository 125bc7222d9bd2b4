/* With GUZHENG_TEST_POSTGRES (tools/demo/postgres.py run) fixtures have their databases there. Each
 * is a copy of a model, which is quicker than making its tables. */
#pragma once
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "check.h"
#include "store/db/pg_sql_translation.h"
#include "store/db/pg_reconnecting_link.h"
#include "store/db/pg_schema.h"
#include "store/db/statement.h"

struct test_database {
    char name[32], url[512];
};

static inline bool tests_on_server(void)
{
    return getenv("GUZHENG_TEST_POSTGRES") != NULL;
}

/* Whether it succeeded. */
static inline bool server_order(const char *format, const char *name)
{
    DEFER(pg_connection_close) PGconn *c = PQconnectdb(getenv("GUZHENG_TEST_POSTGRES"));
    char                               sql[256];
    (void)snprintf(sql, sizeof sql, format, name);
    DEFER(pg_result_free) PGresult *r = PQexec(c, sql);
    return PQresultStatus(r) != PGRES_FATAL_ERROR;
}

/* NULL: a new name. */
static inline struct test_database server_name(const char *name)
{
    static unsigned      made;
    struct test_database d;
    if (name == NULL) (void)snprintf(d.name, sizeof d.name, "test_%d_%u", getpid(), made++);
    else (void)snprintf(d.name, sizeof d.name, "%s", name);
    (void)snprintf(d.url, sizeof d.url, "%s&dbname=%s", getenv("GUZHENG_TEST_POSTGRES"), d.name);
    return d;
}

static inline struct db *server_open(const struct test_database *d, enum db_kind kind)
{
    DEFER(buf_fini) struct buf why = {0};
    struct db                 *opened = NULL;
    const struct db_server     server = {d->url, "", "", 0};
    if (db_server_open(&server, kind, DB_MAKE, &opened, &why) != GZ_OK)
        fail_msg("%.*s", (int)why.n, why.p);
    return opened;
}

static inline struct test_database server_make_empty(void)
{
    const struct test_database d = server_name(NULL);
    assert_true(server_order("CREATE DATABASE %s", d.name));
    return d;
}

static inline struct test_database server_make_bank(void)
{
    static const char          copy[] = "CREATE DATABASE %s TEMPLATE model STRATEGY file_copy";
    const struct test_database d = server_name(NULL), model = server_name("model");
    if (server_order(copy, d.name)) return d;
    assert_true(server_order("CREATE DATABASE %s", model.name));
    struct db *made = server_open(&model, DB_OF_BANK);
    assert_ok(pg_link_run_sql(made->link,
                              "CREATE FUNCTION zeroblob(int) RETURNS bytea"
                              " RETURN decode(repeat('00', $1), 'hex');"
                              "CREATE FUNCTION randomblob(int) RETURNS bytea"
                              " RETURN substr(sha512(random()::text::bytea), 1, $1)",
                              NULL));
    db_close(&made);
    assert_true(server_order(copy, d.name));
    return d;
}

static inline void server_drop(const struct test_database *d)
{
    assert_true(server_order("DROP DATABASE %s", d->name));
}

/* Runs a script past the store's nouns, on either engine. */
static inline enum gz_err alter_rows(struct db *on, const char *sql)
{
    DEFER(buf_fini) struct buf text = {0};
    if (!db_is_on_server(on)) return db_error(on, sqlite3_exec(on->c, sql, NULL, NULL, NULL));
    TRY(pg_translate_sql_fragment(bytes_str(sql), NULL, &text));
    TRY(buf_add_byte(&text, 0));
    return pg_link_run_sql(on->link, (const char *)text.p, NULL);
}

/* A write that a constraint refuses, after which the test goes on in the same transaction. */
#define ASSERT_REFUSED(on, call)                                                                   \
    do {                                                                                           \
        assert_ok(alter_rows(on, "SAVEPOINT refused"));                                            \
        assert_err(call, GZ_MALFORMED);                                                            \
        if (tests_on_server()) assert_ok(alter_rows(on, "ROLLBACK TO refused"));                   \
    } while (0)

/* How often this connection has run a prepared statement. */
static inline int64_t server_count_calls(struct db *on)
{
    DEFER(pg_result_free) PGresult *r = NULL;
    assert_ok(pg_link_run_sql(
        on->link, "SELECT sum(generic_plans + custom_plans) FROM pg_prepared_statements", &r));
    return pg_result_first_int64(r);
}
