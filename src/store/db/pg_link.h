/* What a struct db has on PostgreSQL in place of SQLite's connection: one that is made again when
 * it was lost. The identity store's handle shares it. Of one thread at a time. */
#pragma once
#include "store/db/pg_primary.h"

#define PG_POOLER_ADVICE                                                                           \
    "数据库会话被其他连接共用：不支持事务级连接池，请把 PgBouncer 等改为 session 模式，或直连数据库"

struct pg_link {
    struct pg_primary *primary;
    PGconn            *c;           /* NULL: lost */
    uint64_t           epoch;       /* of the primary, when c was made */
    int64_t            lease_epoch; /* as in struct db_server */
    uint64_t           connections; /* made so far: what an earlier one had prepared is gone */
    uint64_t           names;       /* given to statements and cursors so far */
    bool               in_transaction;
    struct pg_bulk    *bulk;        /* of this transaction or db_read_many, or NULL */
    bool               has_written; /* in this transaction */
    bool               was_warned;  /* by the server, since the last pg_link_ready */
    bool               was_cut;     /* the last answer failed by a connection that broke */
    bool               is_patient;  /* for work on whole tables: no DB_SERVER_PATIENCE_MS */
    _Atomic bool      *is_over;     /* of db_read_until */
};

/* Refuses as db_server_open. */
enum gz_err pg_link_open(const struct db_server *server, struct pg_link **out, struct buf *why);
enum gz_err pg_link_open_beside(const struct pg_link *link, struct pg_link **out);
void        pg_link_close(struct pg_link **link); /* for DEFER */

/* Before anything is sent on link->c. Connects again, but never within a transaction: GZ_BUSY. */
enum gz_err pg_link_ready(struct pg_link *link);
/* Waits for the answer to a PQsend…, which has returned `sent`. out may be NULL. The server's
 * refusals become ours; any of them ends a transaction, and all further in it gives GZ_IO. */
enum gz_err pg_link_answer(struct pg_link *link, int sent, PGresult **out);
/* Both, for a script in PostgreSQL's own words. */
enum gz_err pg_link_run(struct pg_link *link, const char *sql, PGresult **out);

/* The connection of a db that is no session, for libpq's blocking calls and COPY. Within a
 * transaction, what is sent there is committed by db_commit. */
PGconn     *pg_link_raw(struct db *db);
/* Appends the connection string of the primary that db uses, for PostgreSQL's own programs. */
enum gz_err pg_link_describe(const struct db *db, struct buf *out);
