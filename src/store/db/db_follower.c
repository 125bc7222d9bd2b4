#include "store/db/db_follower.h"

#include "store/db/statement.h"
#include "store/db/wal.h"

static void attach_backup_copier_to_databases(struct db *db, struct db_follower *f)
{
    *write_turn_follower(db->turn) = f;
    if (db->identity != NULL) *write_turn_follower(db->identity->turn) = f;
}

void db_set_backup_copier(struct db *db, struct db_follower *f)
{
    assert(db->pool == NULL && db_follower(db) == NULL);
    attach_backup_copier_to_databases(db, f);
    db->owns_follower = true;
}

struct db_follower *db_follower(const struct db *db)
{
    return db->turn == NULL ? NULL : *write_turn_follower(db->turn);
}

enum gz_err db_await_follower(const struct db *db)
{
    struct db_follower *f = db_follower(db);
    return f == NULL ? GZ_OK : f->await(f);
}

enum gz_err db_follower_note(struct db_follower *f, const char *path)
{
    return f == NULL ? GZ_OK : f->note_file(f, path);
}

/* Stops SQLite from checkpointing and deleting the WAL when the last connection closes, because
 * some of it may not yet be copied to the backup disk. */
static void disable_wal_checkpoint_on_close(const struct db *db)
{
    if (db != NULL && db->c != NULL)
        (void)sqlite3_db_config(db->c, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
}

void db_close_follower(struct db *db)
{
    if (!db->owns_follower) return;
    struct db_follower *f = db_follower(db);
    if (!f->is_used(f) || db_carry_wal(db) != GZ_OK) {
        disable_wal_checkpoint_on_close(db);
        disable_wal_checkpoint_on_close(db->identity);
    }
    attach_backup_copier_to_databases(db, NULL);
    db->owns_follower = false;
    f->close(f);
}
