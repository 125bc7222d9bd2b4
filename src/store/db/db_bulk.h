/* Saves round trips to PostgreSQL, and combines similar statements, since starting one costs more
 * than processing its row. The callbacks call the ordinary store functions. Nothing here changes
 * what is asked of SQLite. */
#pragma once
#include "store/db/db.h"

typedef enum gz_err (*db_bulk_step)(void *ctx, size_t i);

/* db_begin or db_begin_early, for a caller that rolls back after any error of a write. BEGIN
 * travels with the first read, so do nothing outside the database before that has succeeded. Plain
 * INSERTs, db_write_many and writes whose result nobody reads travel with the next statement or the
 * commit, which also reports their errors. */
enum db_durability { DB_SYNCED_AT_COMMIT, DB_SYNCED_LATER };
enum gz_err db_begin_pipelined(struct db *db, enum db_durability durability);

/* Calls `write` for each i below n. On PostgreSQL, INSERTs and UPDATEs are buffered, and identical
 * SQL texts are sent together, in order of first use. Any other statement flushes the buffer and
 * ends the buffering.
 * A buffered statement's errors are reported only by this function. Each such statement must change
 * exactly one row, or the result is GZ_CONFLICT. After any error the caller must roll back. */
enum gz_err db_write_many(struct db *db, size_t n, db_bulk_step write, void *ctx);

/* Prefetches from PostgreSQL the rows that the caller is about to read. Does nothing on SQLite. No
 * statement of db may be open.
 * The queries are collected by a dry run of `read` for each i below n, in which each uncached query
 * fails with GZ_BUSY. They are then sent together, and the failed calls are repeated. `read` must
 * not write.
 * A result stays cached until the next db_read_ahead, the end of the transaction, or a write to one
 * of its tables. Writes by triggers are not detected. */
enum gz_err db_read_ahead(struct db *db, size_t n, db_bulk_step read, void *ctx);
/* Declares that a row of the query's first table matters to it only if one of the row's columns
 * equals the first parameter. A prefetched result then survives a pipelined INSERT of another row.
 */
struct statement;
void db_mark_keyed(struct statement *query);

/* Calls `read` for each i below n until a call fails. On PostgreSQL, outside a transaction, the
 * rows that `foresee` queries are prefetched first, so `read` may see data as old as the start of
 * this call. Neither callback may write. `read` may be NULL, and may call this function again. */
enum gz_err db_read_many(struct db *db, size_t n, db_bulk_step foresee, db_bulk_step read,
                         void *ctx);
/* Within `read`, makes all further reads of a pool's session ask the server. */
void        db_discard_prefetched(struct db *db);

/* Until db_forget_reads, db holds one connection and answers a repeated read from memory, also one
 * that db_read_many has prefetched. Any commit of this process discards the answers. Those of other
 * processes do not, so keep reads only for one request. Returns db, or NULL if it keeps nothing. */
struct db *db_keep_reads(struct db *db);
void       db_forget_reads(struct db **db); /* Use with DEFER. */
