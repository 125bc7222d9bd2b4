/* The bank's database: SQLite (WAL, synchronous=FULL), or db_server.h. One struct db is used by
 * one thread at a time: a connection of its own (db_open), as a command has it, or in a running
 * process a session of the pool (db_pool.h). All SQL stands beside its noun: batch.c, record.c.
 * Whatever writes is called between db_begin and db_commit (asserted); after an error of it the
 * caller rolls back. Whatever reads may be called anywhere. Any of them may return GZ_CORRUPT (a
 * row is not what was written), GZ_BUSY, GZ_IO or GZ_MEMORY. */
#pragma once
#include "base/buf.h"

enum { DB_BUSY_MS = 10000, DB_MODE = 0600 };

struct db;

/* Made where missing (mode 0600), whole or not at all, and brought to the present schema by
 * append-only migrations. path may be a link to it; the -wal lies beside the file itself.
 * GZ_CORRUPT: no database, damaged, or parted from its -wal;
 * GZ_CONFLICT: written by a newer program; GZ_DENIED: others may read or write it; GZ_BUSY: held by
 * another for over DB_BUSY_MS; GZ_MALFORMED: a path that SQLite takes for something else; GZ_IO.
 * Each with a line in *why for humans. */
enum gz_err db_open(const char *path, struct db **out, struct buf *why);
/* The database of the courts' platform: records as a bank has them, and filings. */
enum gz_err db_open_court(const char *path, struct db **out, struct buf *why);
/* Opens the identity store likewise and joins it to the bank's database: from then on they begin,
 * commit and roll back together, and are closed together. identity.h reads and writes it. */
enum gz_err db_join_identity(struct db *db, const char *path, struct buf *why);
/* One of them by itself, to be read alone: nothing is made or migrated, so it may be of an older
 * schema, and a process may have it open. GZ_MISSING: there is none. Else as db_open. */
enum db_kind { DB_OF_BANK, DB_OF_COURT, DB_OF_IDENTITY };
enum gz_err db_look(const char *path, enum db_kind kind, struct db **out, struct buf *why);
bool        db_has_identity(const struct db *db);
void        db_close(struct db **db); /* for DEFER; rolls back what is open */
/* Reads everything, of both: pages, indexes, foreign keys. GZ_CORRUPT with lines in *why. For fsck.
 */
enum gz_err db_check(struct db *db, struct buf *why);

/* For long reading that nobody waits for: once *is_over is true, whatever this connection runs ends
 * with GZ_BUSY, also in the middle. Until it is called with NULL; nothing is written meanwhile. */
void db_read_until(struct db *db, _Atomic bool *is_over);

/* BEGIN IMMEDIATE. One level only (asserted). */
enum gz_err db_begin(struct db *db);
/* The identity store first: a crash in between leaves parts that no record has, which
 * identity_sweep removes. On error nothing of the bank's was kept and no transaction is open; only
 * after a GZ_IO because the disk refused the sync it may be found kept after a crash, which the
 * unique keys make harmless. It is kept as well after a GZ_IO of the follower (db_follower.h). */
enum gz_err db_commit(struct db *db);
/* db_begin of a transaction that is durable only once db_sync has returned: others may write
 * meanwhile. What any other transaction commits is durable with all before it. */
enum gz_err db_begin_early(struct db *db);
/* From any thread; nothing to do where nothing was committed early since. Whoever answers or sends
 * by what stands in a row calls it before. GZ_IO: the disk refused it, or another sync meanwhile.
 * Then nothing is known of what was committed early, and from now on this process only reads the
 * database (db_begin: GZ_IO), until it is started anew. */
enum gz_err db_sync(struct db *db);
/* For DEFER on a second `struct db *`: rolls back if a transaction is open. */
void        db_rollback(struct db **db);

/* A transaction that is rolled back when its block is left before db_commit. Returns as TRY. */
#define DB_BEGIN(on)                                                                               \
    TRY(db_begin(on));                                                                             \
    DEFER(db_rollback) struct db *begun_ = (on)
