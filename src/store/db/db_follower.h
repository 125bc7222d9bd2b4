/* The interface to the backup follower: a component that copies committed data to a second disk
 * (app/operation/journal.h). If one is set, db_commit and db_sync return only after the copy is
 * made. SQLite's WAL is not checkpointed before then, so WAL frames that are not yet copied stay
 * readable. */
#pragma once
#include "store/db/db.h"

/* The callbacks of the component that copies committed data to a backup disk. Any thread may call
 * them. */
struct db_follower {
    /* Called before each database transaction begins. */
    enum gz_err (*admit)(struct db_follower *f);
    /* Called before each database commit, with the write lock held. */
    enum gz_err (*prepare)(struct db_follower *f);
    /* Waits until all commits so far are on the backup disk. */
    enum gz_err (*await)(struct db_follower *f);
    enum gz_err (*note_file)(struct db_follower *f, const char *path);
    /* Returns whether this process has called the `admit` or `await` callback yet. */
    bool (*is_used)(struct db_follower *f);
    void (*close)(struct db_follower *f);
};
/* Sets the component that copies committed data to a backup disk, for all of this process's
 * connections to the business and identity databases. Call it before other threads use the
 * database. Closing db closes the component too. */
void                db_set_backup_copier(struct db *db, struct db_follower *f);
/* Returns the component that copies commits to a backup disk, or NULL if there is none. */
struct db_follower *db_follower(const struct db *db);

/* Waits until all commits so far are copied to the backup disk. Call it before telling a client
 * about a row that another thread may have just committed. GZ_IO: the copy failed. */
enum gz_err db_await_follower(const struct db *db);
/* Notifies `f`, which copies data to a backup disk, that a file or folder was created or removed.
 * Call it before committing the rows that refer to the file. Does nothing if f is NULL. */
enum gz_err db_follower_note(struct db_follower *f, const char *path);

/* Closes the component that copies commits to the backup disk, if `db` owns it. db_close calls
 * this. */
void db_close_follower(struct db *db);
