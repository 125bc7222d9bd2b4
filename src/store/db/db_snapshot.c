#include "store/db/db_snapshot.h"

#include <fcntl.h>
#include <unistd.h>

#include "host/file.h"
#include "host/host.h"
#include "store/db/sql_query_helpers.h"

enum { PATH_SIZE = 4096, STEP_PAGES = 256 };

static enum gz_err begin_snapshot(struct db *reader)
{
    return db_error(reader,
                    sqlite3_exec(reader->c, "BEGIN; PRAGMA user_version", NULL, NULL, NULL));
}

/* Starts the snapshots of the business and the identity database while holding both write locks, so
 * that no writer has committed to only one of the two. */
static enum gz_err begin_business_and_identity_snapshots(struct db *db, struct db *reader)
{
    DB_BEGIN(db);
    TRY(begin_snapshot(reader));
    return begin_snapshot(reader->identity);
}

enum gz_err db_snapshot_open(struct db *db, struct db **out)
{
    DEFER(db_close) struct db *reader = NULL;
    assert(db_has_identity(db));
    TRY(db_open_beside(db->writer, &reader));
    TRY(begin_business_and_identity_snapshots(db, reader));
    TRY(db_sync(db));
    *out = reader;
    reader = NULL;
    return GZ_OK;
}

static struct db *get_main_or_identity_snapshot(struct db *snapshot, enum db_file_choice file)
{
    return file == DB_IDENTITY_FILE ? snapshot->identity : snapshot;
}

static enum gz_err read_pragma(struct db *db, const char *sql, uint64_t *out)
{
    DB_FIRST_ROW(q, db, sql);
    *out = column_u64(&q, 0);
    return GZ_OK;
}

enum gz_err db_snapshot_size_in_bytes(struct db *snapshot, enum db_file_choice file,
                                      uint64_t *bytes)
{
    uint64_t pages = 0, page_size = 0;
    TRY(read_pragma(get_main_or_identity_snapshot(snapshot, file), "PRAGMA page_count", &pages));
    TRY(read_pragma(get_main_or_identity_snapshot(snapshot, file), "PRAGMA page_size", &page_size));
    *bytes = pages * page_size;
    return GZ_OK;
}

static void close_sqlite_copy(sqlite3 **copy)
{
    (void)sqlite3_close(*copy);
}

/* Copies a database with SQLite's backup API. `from` has an open read transaction, so other commits
 * do not restart the copy. */
static int copy_sqlite_database(sqlite3 *from, sqlite3 *to, const _Atomic bool *is_cancelled)
{
    sqlite3_backup *b = sqlite3_backup_init(to, "main", from, "main");
    int             code = b == NULL ? sqlite3_errcode(to) : SQLITE_OK;
    while (code == SQLITE_OK) {
        code = *is_cancelled ? SQLITE_INTERRUPT : sqlite3_backup_step(b, STEP_PAGES);
        progress_note();
    }
    const int ended = sqlite3_backup_finish(b);
    return code == SQLITE_DONE ? ended : code;
}

enum gz_err db_snapshot_copy(struct db *snapshot, enum db_file_choice which_file,
                             const char *folder, const _Atomic bool *is_cancelled, int *fd)
{
    DEFER(file_close) int             file = -1;
    DEFER(close_sqlite_copy) sqlite3 *copy = NULL;
    char                              path[PATH_SIZE];
    TRY(path_join(folder, "backup-copy.sqlite", path, sizeof path));
    TRY(file_open(path, O_RDWR | O_CREAT | O_TRUNC | O_NOFOLLOW, DB_MODE, &file));
    int code = sqlite3_open_v2(path, &copy, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, NULL);
    if (code == SQLITE_OK)
        code = sqlite3_exec(copy, "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF", NULL, NULL,
                            NULL);
    (void)unlink(path);
    if (code == SQLITE_OK)
        code = copy_sqlite_database(get_main_or_identity_snapshot(snapshot, which_file)->c, copy,
                                    is_cancelled);
    if (code == SQLITE_INTERRUPT) return GZ_BUSY;
    if (code != SQLITE_OK) {
        log_line(LOG_ERROR, "store", "the database cannot be copied: %s", sqlite3_errstr(code));
        return GZ_IO;
    }
    *fd = file;
    file = -1;
    return GZ_OK;
}
