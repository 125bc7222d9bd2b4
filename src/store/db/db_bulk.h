/* Many alike statements in few calls to a server, which spends more on beginning a statement
 * than on its row. The nouns' functions are called as always. */
#pragma once
#include "store/db/db.h"

typedef enum gz_err (*db_bulk_step)(void *ctx, size_t i);

/* Calls write for each i below n. On a server their INSERTs and UPDATEs are kept back and sent text
 * by text, in the order in which the texts first came. So each has to change exactly one row, and
 * what is refused is told only here (GZ_CONFLICT: no row was changed); then the caller rolls back.
 * From any other statement on, they go one by one again. */
enum gz_err db_write_many(struct db *db, size_t n, db_bulk_step write, void *ctx);

/* Fetches what the caller is about to read, by a rehearsal; on SQLite it does nothing. read is
 * called for each i below n, and only reads. What has not been fetched yet ends with GZ_BUSY there;
 * if read returns that, it is called again once all such questions have been asked together.
 * An answer serves until the next db_read_ahead, the end of the transaction, or a write to one of
 * its tables, though not a trigger's. No statement of db is open meanwhile. */
enum gz_err db_read_ahead(struct db *db, size_t n, db_bulk_step read, void *ctx);

/* Calls read for each i below n until one fails. Outside a transaction it first reads ahead with
 * foresee, so read may get answers that are as old as this call. Both only read. */
enum gz_err db_read_many(struct db *db, size_t n, db_bulk_step foresee, db_bulk_step read,
                         void *ctx);
