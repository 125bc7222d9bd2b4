/* The database connection pool of a running process. Each request or job opens a session, which is
 * used like any other struct db. A session runs its transactions on the pool's single writing
 * connection, and borrows a reading connection only while a statement is open. Code that waits
 * between statements therefore holds no connection.
 * If no reading connection is idle, the pool opens another and keeps it, so only the number of
 * threads limits its size. A smaller limit could deadlock: readers that wait for a lock in the
 * middle of a query could hold every connection while the lock's owner needs one.
 * On PostgreSQL such a reading connection is only a handle in memory. The handles share a fixed
 * number of real connections (pg_read_connections.h). */
#pragma once
#include "store/db/db.h"

/* This many reading connections are opened at start, in case the process later runs out of file
 * descriptors. */
enum { DB_POOL_FIRST = 4 };

struct db_pool;

/* Creates the connection pool. The pool takes ownership of *writer and its identity database, even
 * on error, and uses that connection only to run all transactions. Fails with GZ_IO or
 * GZ_MEMORY. */
enum gz_err db_pool_open(struct db **writer, struct db_pool **out);
void        db_pool_close(struct db_pool **pool); /* Close all sessions first. Use with DEFER. */

/* Opens a session, which db_close ends. Any thread may call this, and it is cheap enough for each
 * request. Fails with GZ_MEMORY. If the pool cannot open another connection, the session's reads
 * wait for an idle one and fail with GZ_BUSY after DB_BUSY_MS. */
enum gz_err db_session_open(struct db_pool *pool, struct db **out);
/* Declares a session that lasts to the end of its block. On failure it returns the error, like
 * TRY. */
#define DB_SESSION(name, pool)                                                                     \
    DEFER(db_close) struct db *name = NULL; /* NOLINT(bugprone-macro-parentheses): a declarator */ \
    TRY(db_session_open(pool, &(name)))
