/* Combines many similar statements into a few round trips to PostgreSQL, where starting a statement
 * costs more than processing its row. The callbacks call the ordinary store functions. */
#pragma once
#include "store/db/db.h"

typedef enum gz_err (*db_bulk_step)(void *ctx, size_t i);

/* Calls write for each i below n. On PostgreSQL, the INSERTs and UPDATEs are buffered and sent
 * grouped by SQL text, in the order in which each text first appeared. Each statement must
 * therefore change exactly one row. Errors are reported only by this function (GZ_CONFLICT: a
 * statement changed no row), and the caller must then roll back. Any other kind of statement
 * flushes the buffer and ends the buffering. */
enum gz_err db_write_many(struct db *db, size_t n, db_bulk_step write, void *ctx);

/* Prefetches from PostgreSQL the rows that the caller is about to read. Does nothing on SQLite. To
 * learn the queries, it calls `read`, which must not write, for each i below n as a dry run. Each
 * new query is noted and fails with GZ_BUSY. The noted queries are then sent together, and the
 * failed calls are repeated. No statement of db may be open meanwhile.
 * A result stays cached until the next db_read_ahead, the end of the transaction, or a write to one
 * of its tables. Writes by triggers are not detected. */
enum gz_err db_read_ahead(struct db *db, size_t n, db_bulk_step read, void *ctx);

/* Calls `read` for each i below n until one call fails. On PostgreSQL and outside a transaction, it
 * first prefetches the rows that a dry run of `foresee` asks for. `read` may therefore see data as
 * old as the start of this call. Neither callback may write. */
enum gz_err db_read_many(struct db *db, size_t n, db_bulk_step foresee, db_bulk_step read,
                         void *ctx);
