#include "store/db/wal.h"

#include "store/db/db_follower.h"
#include "store/db/db_server.h"
#include "store/db/deferred_sync.h"

enum { PASSES_MAX = 8, LITTLE_PAGES = 2000 };

/* --- one pass --------------------------------------------------------------------------------- */

static void end_reading(sqlite3 **reader)
{
    (void)sqlite3_close(*reader);
}

static int begin_reading(const struct db *db, sqlite3 **reader)
{
    const char *path = sqlite3_db_filename(db->c, "main");
    const int   flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX;
    int         code = sqlite3_open_v2(path, reader, flags, NULL);
    if (code == SQLITE_OK)
        code = sqlite3_exec(*reader, "BEGIN; PRAGMA user_version", NULL, NULL, NULL);
    assert(code != SQLITE_OK || sqlite3_txn_state(*reader, "main") == SQLITE_TXN_READ);
    return code;
}

/* SQLite before 3.51.3 loses records where all of the log had gone back, the next checkpoint has
 * read the log's header, and before it goes on, a commit of any process begins the log anew (the
 * WAL-reset bug, https://sqlite.org/wal.html). Therefore another connection reads from before the
 * checkpoint until after it. If it began while a part of the log had not gone back, it reads the
 * log, and SQLite does not begin a log anew that is read. If all had gone back, it reads the
 * database file alone, and SQLite copies nothing into a file that is read in that way.
 * No more goes back than that connection sees, and a follower has this before. Afterwards the
 * follower looks again, to know the file as it is when the log begins anew. */
static int carry(struct db *db, int *pages)
{
    DEFER(end_reading) sqlite3 *reader = NULL;
    int                         code = begin_reading(db, &reader);
    if (code == SQLITE_OK && db_await_follower(db) != GZ_OK) return SQLITE_BUSY;
    if (code == SQLITE_OK)
        code = sqlite3_wal_checkpoint_v2(db->c, NULL, SQLITE_CHECKPOINT_PASSIVE, pages, NULL);
    deferred_sync_judge(db, code);
    return code == SQLITE_OK && db_await_follower(db) != GZ_OK ? SQLITE_BUSY : code;
}

/* --- after a commit --------------------------------------------------------------------------- */

/* True: somebody else does it. */
static bool leave(const struct db *db, int pages)
{
    if (!db->in_transaction || db->turn == NULL) return false; /* without the turn */
    const struct wal_keeper *k = write_turn_keeper(db->turn);
    if (k->tell == NULL) return false;
    k->tell(k->ctx);
    return pages < WAL_PAGES_MAX;
}

/* What fails is done after a later commit: this one stands. */
static int committed(void *ctx, sqlite3 *c, const char *name, int pages)
{
    (void)c, (void)name;
    if (pages >= WAL_PAGES && !leave(ctx, pages)) (void)carry(ctx, NULL);
    return SQLITE_OK;
}

void wal_watch(struct db *db)
{
    (void)sqlite3_wal_hook(db->c, committed, db);
}

/* --- the keeper ------------------------------------------------------------------------------- */

static enum gz_err set_one(struct db *db, struct wal_keeper keeper)
{
    TRY(write_turn_take(db->turn, DB_BUSY_MS));
    *write_turn_keeper(db->turn) = keeper;
    write_turn_give(db->turn);
    return GZ_OK;
}

enum gz_err db_set_keeper(struct db *db, struct wal_keeper keeper)
{
    if (db_is_on_server(db)) return GZ_OK;
    TRY(set_one(db, keeper));
    return db->identity == NULL ? GZ_OK : set_one(db->identity, keeper);
}

/* Others write on meanwhile: again and again until little of it is new. */
static int carry_beside(struct db *db)
{
    int before = 0, pages = 0, code = SQLITE_OK;
    for (int i = 0; i < PASSES_MAX && code == SQLITE_OK; i++) {
        before = pages;
        code = carry(db, &pages);
        if (pages - before < LITTLE_PAGES) break;
    }
    return code;
}

static enum gz_err carry_one(struct db *db)
{
    assert(!db->in_transaction);
    if (deferred_sync_is_unsure(db)) return GZ_IO; /* the log may hold what the disk does not */
    int code = carry_beside(db);
    if (code == SQLITE_OK) {
        TRY(write_turn_take(db->turn, DB_BUSY_MS));
        code = carry(db, NULL);
        write_turn_give(db->turn);
    }
    return code == SQLITE_BUSY ? GZ_BUSY : db_error(db, code);
}

enum gz_err db_carry_wal(struct db *db)
{
    struct db *connection = NULL;
    if (db_is_on_server(db)) return GZ_OK;
    TRY(db_borrow(db, &connection));
    enum gz_err e = carry_one(connection);
    if (e == GZ_OK && connection->identity != NULL) e = carry_one(connection->identity);
    db_give_back(db);
    return e;
}
