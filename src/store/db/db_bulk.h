/* Combines many similar statements into a few round trips to PostgreSQL, where starting a statement
 * costs more than processing its row. The callbacks call the ordinary store functions. */
#pragma once
#include "store/db/db.h"

typedef enum gz_err (*db_bulk_step)(void *ctx, size_t i);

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

/* Calls `read` for each i below n until a call fails. On PostgreSQL, outside a transaction, the
 * rows that `foresee` queries are prefetched first, so `read` may see data as old as the start of
 * this call. Neither callback may write. */
enum gz_err db_read_many(struct db *db, size_t n, db_bulk_step foresee, db_bulk_step read,
                         void *ctx);
