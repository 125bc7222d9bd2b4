#include "store/db/db_pool.h"

#include <pthread.h>
#include <stdlib.h>

#include "host/cond.h"
#include "host/host.h"
#include "store/db/pg_read_connections.h"
#include "store/db/statement.h"

struct db_pool {
    struct db                  *writer;
    struct pg_read_connections *on_server; /* NULL on SQLite */
    pthread_mutex_t             lock;      /* Protects the stack of idle connections. */
    pthread_cond_t              given;
    /* The idle connections. They form a stack, because the most recently returned one has the
     * warmest cache. */
    struct db                  *idle;
};

static void return_connection_to_pool(struct db_pool *p, struct db *connection)
{
    pthread_mutex_lock(&p->lock);
    connection->next_idle = p->idle;
    p->idle = connection;
    pthread_cond_signal(&p->given);
    pthread_mutex_unlock(&p->lock);
}

/* Returns NULL if no connection became idle within wait_ms. */
static struct db *take_idle_connection(struct db_pool *p, int64_t wait_ms)
{
    const int64_t until_ms = wait_ms == 0 ? 0 : clock_monotonic_ms() + wait_ms;
    pthread_mutex_lock(&p->lock);
    while (p->idle == NULL && wait_ms > 0 && clock_monotonic_ms() < until_ms)
        (void)cond_wait_until(&p->given, &p->lock, until_ms);
    struct db *connection = p->idle;
    if (connection != NULL) p->idle = connection->next_idle;
    pthread_mutex_unlock(&p->lock);
    return connection;
}

static enum gz_err open_read_connection(const struct db_pool *p, struct db **out)
{
    return p->on_server == NULL ? db_open_beside(p->writer, out)
                                : db_server_open_reader(p->writer, p->on_server, out);
}

static enum gz_err borrow_or_open_read_connection(struct db_pool *p, struct db **out)
{
    *out = take_idle_connection(p, 0);
    if (*out != NULL || open_read_connection(p, out) == GZ_OK) return GZ_OK;
    *out = take_idle_connection(p, DB_BUSY_MS);
    return *out == NULL ? GZ_BUSY : GZ_OK;
}

enum gz_err db_pool_open(struct db **writer, struct db_pool **out)
{
    DEFER(db_close) struct db           *own = *writer;
    DEFER(db_pool_close) struct db_pool *p = calloc(1, sizeof *p);
    *writer = NULL;
    if (p == NULL) return GZ_MEMORY;
    (void)pthread_mutex_init(&p->lock, NULL);
    cond_init(&p->given);
    p->writer = own;
    own = NULL;
    if (db_is_on_server(p->writer))
        TRY(pg_read_connections_open(p->writer->link, DB_POOL_FIRST, &p->on_server));
    for (int i = 0; i < DB_POOL_FIRST; i++) {
        struct db *connection = NULL;
        TRY(open_read_connection(p, &connection));
        return_connection_to_pool(p, connection);
    }
    *out = p;
    p = NULL;
    return GZ_OK;
}

void db_pool_close(struct db_pool **pool)
{
    struct db_pool *p = *pool;
    if (p == NULL) return;
    for (struct db *connection; (connection = take_idle_connection(p, 0)) != NULL;)
        db_close(&connection);
    pg_read_connections_close(&p->on_server);
    db_close(&p->writer);
    (void)pthread_cond_destroy(&p->given);
    (void)pthread_mutex_destroy(&p->lock);
    free(p);
    *pool = NULL;
}

/* Allocates a pool session, which shares the write lock and the WAL file descriptor of the
 * connection `writer`. Returns NULL if memory runs out. */
static struct db *allocate_pool_session(struct db_pool *p, struct db *writer)
{
    struct db *s = malloc(sizeof *s);
    if (s == NULL) return NULL;
    *s = (struct db){.schema = writer->schema,
                     .writer = writer,
                     .turn = writer->turn,
                     .log = writer->log,
                     .pool = p,
                     .borrower = s};
    return s;
}

enum gz_err db_session_open(struct db_pool *pool, struct db **out)
{
    DEFER(db_close) struct db *s = allocate_pool_session(pool, pool->writer);
    if (s == NULL) return GZ_MEMORY;
    if (pool->writer->identity != NULL) {
        s->identity = allocate_pool_session(pool, pool->writer->identity);
        if (s->identity == NULL) return GZ_MEMORY;
        s->identity->borrower = s;
    }
    *out = s;
    s = NULL;
    return GZ_OK;
}

enum gz_err db_borrow(struct db *db, struct db **connection)
{
    struct db *s = db->borrower;
    *connection = db;
    if (s == NULL) return GZ_OK;
    if (s->borrowed_n == 0) {
        TRY(borrow_or_open_read_connection(s->pool, &s->borrowed));
        if (s->is_over != NULL) db_read_until(s->borrowed, s->is_over);
    }
    s->borrowed_n++;
    *connection = db == s ? s->borrowed : s->borrowed->identity;
    return GZ_OK;
}

void db_give_back(struct db *db)
{
    struct db *s = db->borrower;
    if (s == NULL || --s->borrowed_n > 0) return;
    if (s->borrowed->is_over != NULL) db_read_until(s->borrowed, NULL);
    return_connection_to_pool(s->pool, s->borrowed);
    s->borrowed = NULL;
}
