/* Who copies what is committed to a second disk (app/operation/journal.h). With one, db_commit and
 * db_sync return only when it has the copy, and nothing goes back from the -wal into the database
 * file before that: so what it still lacks can always be read again. */
#pragma once
#include "store/db/db.h"

/* All from any thread. */
struct db_follower {
    enum gz_err (*admit)(struct db_follower *f);   /* before a transaction begins */
    enum gz_err (*prepare)(struct db_follower *f); /* before it is committed, with the turn */
    enum gz_err (*await)(struct db_follower *f);   /* until it has all that is committed now */
    enum gz_err (*note_file)(struct db_follower *f, const char *path);
    bool (*is_used)(struct db_follower *f); /* admit or await was called */
    void (*close)(struct db_follower *f);
};
/* Before other threads use the database: from now on for all connections of this process to it and
 * to the joined identity store. It is closed with db. */
void                db_set_follower(struct db *db, struct db_follower *f);
struct db_follower *db_follower(const struct db *db); /* NULL: there is none */

/* Before a row is told that another thread may have committed just now. GZ_IO: no copy. */
enum gz_err db_await_follower(const struct db *db);
/* A file or folder that rows name is now in its place, or gone; before these are committed. Of a
 * NULL f nothing is asked. */
enum gz_err db_follower_note(struct db_follower *f, const char *path);

/* For db_close. */
void db_close_follower(struct db *db);
