/* A prepared statement of a connection while it is in use. Only the nouns of this folder use it. */
#pragma once
#include <sqlite3.h>

#include "core/crypto/hash.h"
#include "store/db/db.h"
#include "store/db/write_turn.h"

/* Kept prepared: every connection of a pool comes to meet all statements of the program. */
enum { DB_STATEMENTS_MAX = 1024 };

struct statement_kept {
    const char     *sql; /* NULL: the place is free */
    sqlite3_stmt   *s;
    bool            in_use;
    struct pg_plan *plan; /* on a server, in place of these two */
};
enum { DB_KEPT_PLACES = 2 * DB_STATEMENTS_MAX };

struct schema;
struct db {
    const struct schema *schema;
    struct db           *identity; /* of the bank's database, where it was joined; owned */
    struct db           *writer;   /* on whose connection transactions run: itself, or the pool's */
    struct write_turn   *turn;     /* NULL of a database in memory, which has one connection */
    int                  log;      /* its -wal, for db_sync; -1: none */
    bool                 in_transaction; /* by db_begin: until db_commit or a rollback */
    bool                 is_early;       /* that one is synced later */
    struct settled       settled;        /* once this transaction is committed */
    _Atomic bool        *is_over;        /* of db_read_until */

    /* Of a connection. */
    sqlite3               *c;
    struct pg_link        *link; /* on a server, in place of c; the identity store borrows it */
    size_t                 kept_n;
    struct statement_kept *kept; /* DB_KEPT_PLACES, found by the address of the text */
    struct db             *next_idle;
    bool                   owns_follower, has_opened_server;

    /* Of a session; else NULL. */
    struct db_pool *pool;
    struct db      *borrower; /* itself; of the identity store's, the bank's: they borrow as one */
    struct db      *borrowed;
    size_t          borrowed_n; /* db_borrow without db_give_back */
};
/* A handle that has no connection yet. GZ_MEMORY. */
enum gz_err db_new(const struct schema *schema, struct db **out);
enum gz_err db_open_in_memory(const struct schema *schema, struct db **out);
/* Another connection for reading to the very files of db. GZ_IO: they are no longer there. */
enum gz_err db_open_beside(const struct db *db, struct db **out);
enum gz_err db_server_open_beside(const struct db *db, struct db **out); /* of db_open_beside */
/* The connection on which db reads, until db_give_back: itself, unless it is a session. Nests. */
enum gz_err db_borrow(struct db *db, struct db **connection);
void        db_give_back(struct db *db);

struct statement {
    struct db             *reader; /* that has borrowed db for it; NULL: it is a transaction's */
    struct db             *db;
    sqlite3_stmt          *s;
    struct pg_statement   *pg;    /* on a server, in place of s */
    struct statement_kept *kept;  /* NULL: finalised at its end */
    int                    bound; /* parameters so far */
    enum gz_err            error; /* the first of binding */
};
/* What SQLite answered, as one of ours; said in the log unless it is no failure. */
enum gz_err db_error(struct db *db, int code);

/* sql is a literal: kept prepared by its address. GZ_IO: SQLite ended the transaction by itself
 * after an earlier error; what follows would be committed without it. */
enum gz_err statement_read(struct db *db, const char *sql, struct statement *out);
/* The same for rows without a bound, which a server then does not send all at once. It still finds
 * them all: whoever needs only the first ones says LIMIT. */
enum gz_err statement_read_long(struct db *db, const char *sql, struct statement *out);
/* The same, and a transaction is open (asserted). */
enum gz_err statement_write(struct db *db, const char *sql, struct statement *out);
void        statement_end(struct statement *s); /* for DEFER */

/* The next parameter. Bytes are borrowed until statement_end. */
void bind_i64(struct statement *s, int64_t v);
void bind_u64(struct statement *s, uint64_t v); /* over INT64_MAX: GZ_LIMIT when it runs */
void bind_text(struct statement *s, struct bytes v);
void bind_blob(struct statement *s, struct bytes v);
void bind_null(struct statement *s);

/* The next row. GZ_MISSING: no further one. */
enum gz_err statement_row(struct statement *s);
/* Runs a statement that gives no row; *changed (or NULL): rows. GZ_CONFLICT: a unique key is there;
 * GZ_MALFORMED: against another constraint. On a server the transaction goes on only after the
 * conflict of a plain INSERT … VALUES. */
enum gz_err statement_run(struct statement *s, uint64_t *changed);
/* The same for an INSERT that leaves the column id to the database. *id 0: nothing was added. */
enum gz_err statement_insert(struct statement *s, int64_t *id);

/* Columns of the row, from 0. GZ_CORRUPT: another length. */
bool         column_is_null(const struct statement *s, int at);
int64_t      column_i64(const struct statement *s, int at);
uint64_t     column_u64(const struct statement *s, int at);   /* what bind_u64 wrote */
struct bytes column_bytes(const struct statement *s, int at); /* lives until the next row */
enum gz_err  column_hash(const struct statement *s, int at, uint8_t out[HASH_SIZE]);
enum gz_err  column_text(const struct statement *s, int at, char *out, size_t size); /* and NUL */
