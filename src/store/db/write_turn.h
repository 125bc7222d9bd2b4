/* Whose turn it is to write: the connections of one process to one database, first come, first
 * served. SQLite only lets them try again and again, so that one that writes without a pause
 * starves the others; between processes it is still SQLite that decides. */
#pragma once
#include <stdint.h>

#include "base/err.h"

struct write_turn;
struct wal_keeper;
struct db_follower;
/* Rows of the identity store, up to which each has its own in the bank's: identity_sweep.c. */
struct settled {
    int64_t matter, part;
};
/* Transactions that were committed before they were synced. */
struct early {
    _Atomic uint64_t committed, synced; /* so many since the first connection */
    _Atomic bool     is_unsure;
};

/* The one of the database file at path (which is there), shared by whoever asks. GZ_IO, GZ_MEMORY.
 */
enum gz_err write_turn_open(const char *path, struct write_turn **out);
/* Of a database that is no file. GZ_MEMORY. */
enum gz_err        write_turn_new(struct write_turn **out);
struct write_turn *write_turn_share(struct write_turn *t);
void               write_turn_close(struct write_turn **t); /* for each of these three */
/* Of NULL, which nobody else can have, nothing is taken. GZ_BUSY: not within timeout_ms. */
enum gz_err write_turn_take(struct write_turn *t, unsigned timeout_ms);
void        write_turn_give(struct write_turn *t);

/* Kept by the connections for one another, at first zero; for whoever has the turn. */
struct settled    *write_turn_settled(struct write_turn *t);
struct wal_keeper *write_turn_keeper(struct write_turn *t);
/* deferred_sync.h; also without the turn. */
struct early      *write_turn_early(struct write_turn *t);
/* db_follower.h; set while there is one thread, so also without the turn. */
struct db_follower **write_turn_follower(struct write_turn *t);
