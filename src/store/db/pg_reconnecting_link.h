/* The PostgreSQL connection behind a struct db. It reconnects after it is lost. The handle of the
 * database for identity data uses the same connection. Not thread-safe. */
#pragma once
#include "store/db/pg_primary_tracker.h"

#define PG_POOLER_ADVICE                                                                           \
    "数据库会话被其他连接共用：不支持事务级连接池，请把 PgBouncer 等改为 session 模式，或直连数据库"

enum { PG_QUEUE_MAX = 256, PG_NUMBERED_TABLES_MAX = 32 };

/* PostgreSQL's type OIDs. */
enum pg_type { PG_NULL = 0, PG_BYTEA = 17, PG_INT8 = 20, PG_TEXT = 25 };

/* A statement in libpq's pipeline, whose result has not been read. Each member is optional. */
struct pg_queued {
    PGresult **result;   /* Receives the result, so it must outlive pg_link_flush. */
    uint64_t  *prepared; /* Is set to 0 unless the statement succeeds. */
    size_t     changes;  /* GZ_CONFLICT unless the statement changes this many rows. */
};

struct pg_link {
    struct pg_primary_tracker  *primary;
    /* Of a pool's reader: who lends it a connection, and the number of the one last lent. */
    struct pg_read_connections *lender;
    int                         place;
    bool                        is_lent_connection; /* True from the lending to the taking back. */
    /* In an active/standby pair of machines, the number of the takeover by which this process
     * became active (pg_lease.h). 0 on a single machine. */
    int64_t                     lease_epoch;

    /* These members belong to the connection, and pg_link_move_connection moves them. */
    PGconn                   *c; /* NULL if the connection was lost, or none is lent. */
    /* How many times the primary server had been lost when this connection was opened. If that
     * count has risen since, the connection is replaced. */
    uint64_t                  epoch;
    /* The number of times this link has connected. Prepared statements are lost at each
     * reconnect. */
    uint64_t                  connections;
    uint64_t                  names;     /* Counts the names given to statements and cursors. */
    size_t                    cursors_n; /* How many cursors are open on it. */
    struct pg_prepared_names *prepared;  /* See pg_plan.h. */
    uint64_t                  mark; /* Identifies its sessions on the server (pg_lock_holder.h). */

    bool        in_transaction;
    bool        is_pipelined; /* The transaction is one of db_begin_pipelined. */
    bool        is_begin_due; /* Its BEGIN has not been sent, and in_transaction is still false. */
    enum gz_err failure; /* Why a transaction must not go on, although the server would let it. */
    /* The transaction's buffered writes and prefetched results (db_bulk.h), or NULL. */
    struct pg_bulk_state *bulk;
    bool                  has_written; /* The current transaction has written. */
    bool          was_warned; /* The server has sent a warning during the current request. */
    bool          was_cut;    /* The last request failed because the connection broke. */
    /* If true, requests have no time limit. This is for operations on whole tables. */
    bool          is_patient;
    /* Points to a cancellation flag: once it is true, requests fail with GZ_BUSY. NULL if requests
     * cannot be cancelled. */
    _Atomic bool *is_over;

    size_t                queued_n;
    struct pg_queued      queue[PG_QUEUE_MAX];
    /* One INSERT for each table whose row IDs this link has had to predict (db_bulk.c). */
    size_t                numbered_n;
    const struct pg_plan *numbered[PG_NUMBERED_TABLES_MAX];
};

/* Connects to the primary server. GZ_BUSY: no primary is reachable. GZ_DENIED: the login failed.
 * GZ_MALFORMED: the URL or the server's version is unusable. *why explains each. */
enum gz_err pg_link_open(const struct db_server *server, struct pg_link **out, struct buf *why);
enum gz_err pg_link_open_second_connection(const struct pg_link *link, struct pg_link **out);
/* Makes a link that reads on the connections of `lender` (pg_read_connections.h). */
enum gz_err pg_link_open_reader(const struct pg_link *link, struct pg_read_connections *lender,
                                struct pg_link **out);
void        pg_link_move_connection(struct pg_link *from, struct pg_link *to);
void        pg_link_close(struct pg_link **link); /* Use with DEFER. */

/* Call this before sending anything on link->c. It reconnects if necessary, except inside a
 * transaction, where it returns GZ_BUSY. */
enum gz_err pg_link_ensure_connected(struct pg_link *link);
/* Adds a statement to the pipeline. The caller then makes exactly one PQsend… call, and passes its
 * result to pg_link_check_sent. */
enum gz_err pg_link_queue(struct pg_link *link, struct pg_queued statement);
enum gz_err pg_link_check_sent(struct pg_link *link, int send_result);
/* Does all that for one statement without parameters. Its rows are binary. out may be NULL. */
enum gz_err pg_link_queue_sql(struct pg_link *link, const char *sql, PGresult **out);
/* Waits for all queued statements, which is one round trip, and returns the first error. A server
 * error skips the rest and aborts the transaction, whose later statements return GZ_IO. */
enum gz_err pg_link_flush(struct pg_link *link);
/* Sends a script in PostgreSQL's own dialect and waits for its result. */
enum gz_err pg_link_run_sql(struct pg_link *link, const char *sql, PGresult **out);

/* Returns db's libpq connection, for blocking calls and COPY. db must have its own connection, not
 * one from a pool. Inside a transaction, db_commit also commits whatever is sent this way. */
PGconn     *pg_link_raw_connection(struct db *db);
/* Appends the connection string of the primary that db uses, for PostgreSQL's own programs. */
enum gz_err pg_link_connection_string(const struct db *db, struct buf *out);
