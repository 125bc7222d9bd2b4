/* The connections of a running process. Nobody owns one: a call or a job has a session, a struct db
 * like any other, whose transactions run on the pool's one writer and which borrows a connection
 * only while it has a statement open. So whoever waits between two statements, for courts, people
 * or an upload, holds none.
 *
 * Nobody waits for a connection either: where none is idle, another is opened and kept. There are
 * as many as sessions have ever read at the same moment, which the threads of the process bound.
 * With a smaller bound, readers that wait for a lock or the key gate in the middle of their rows
 * could hold all, while whoever they wait for needs one. */
#pragma once
#include "store/db/db.h"

enum { DB_POOL_FIRST = 4 }; /* opened at once, for a process that later has no descriptors left */

struct db_pool;

/* Takes *writer, with its identity store, also on error: from now on it runs the transactions of
 * all sessions, and nothing else. GZ_IO, GZ_MEMORY. */
enum gz_err db_pool_open(struct db **writer, struct db_pool **out);
void        db_pool_close(struct db_pool **pool); /* for DEFER; after all its sessions */

/* From any thread; cheap enough for each call. db_close ends it. GZ_MEMORY. Where no further
 * connection can be opened, its reading waits for one, and ends with GZ_BUSY after DB_BUSY_MS. */
enum gz_err db_session_open(struct db_pool *pool, struct db **out);
/* Declares a session that lasts to the end of its block. Returns as TRY. */
#define DB_SESSION(name, pool)                                                                     \
    DEFER(db_close) struct db *name = NULL; /* NOLINT(bugprone-macro-parentheses): a declarator */ \
    TRY(db_session_open(pool, &(name)))
