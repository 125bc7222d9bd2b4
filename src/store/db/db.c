#include "store/db/db.h"

#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "host/file.h"
#include "host/host.h"
#include "store/db/commit_hook.h"
#include "store/db/db_bulk.h"
#include "store/db/db_follower.h"
#include "store/db/deferred_sync.h"
#include "store/db/migration.h"
#include "store/db/pg_plan.h"
#include "store/db/pg_schema.h"
#include "store/db/pg_transaction.h"
#include "store/db/wal.h"

enum {
    HEADER_WRITE_VERSION = 18, /* offsets in the file's first page: 2 is WAL */
    HEADER_READ_VERSION = 19,
    CHECK_DEFECTS_MAX = 20,
    ASK_EVERY = 10000, /* steps of SQLite's machine: less than a millisecond */
    DB_PATH_MAX = 4096,
};

/* --- opening ---------------------------------------------------------------------------------- */

static enum gz_err say(struct buf *why, enum gz_err e, const char *path, const char *what)
{
    TRY(buf_addf(why, "%s: %s\n", path, what));
    return e;
}

/* Its count of memory, which nobody asks for, is a lock that every allocation takes. */
static void configure_sqlite(void)
{
    (void)sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
}

enum gz_err db_new(const struct schema *schema, struct db **out)
{
    DEFER(db_close) struct db *db = calloc(1, sizeof *db);
    if (db == NULL) return GZ_MEMORY;
    db->schema = schema;
    db->writer = db;
    db->log = -1;
    db->kept = calloc(DB_KEPT_PLACES, sizeof *db->kept);
    if (db->kept == NULL) return GZ_MEMORY;
    *out = db;
    db = NULL;
    return GZ_OK;
}

static enum gz_err connect_to(const char *path, const struct schema *schema, int flags,
                              struct db **out)
{
    static pthread_once_t      once = PTHREAD_ONCE_INIT;
    DEFER(db_close) struct db *db = NULL;
    (void)pthread_once(&once, configure_sqlite);
    TRY(db_new(schema, &db));
    TRY(db_error(db, sqlite3_open_v2(path, &db->c, flags | SQLITE_OPEN_NOMUTEX, NULL)));
    (void)sqlite3_extended_result_codes(db->c, 1);
    (void)sqlite3_busy_timeout(db->c, DB_BUSY_MS);
    (void)sqlite3_db_config(db->c, SQLITE_DBCONFIG_DEFENSIVE, 1, NULL);
    (void)sqlite3_db_config(db->c, SQLITE_DBCONFIG_TRUSTED_SCHEMA, 0, NULL);
    *out = db;
    db = NULL;
    return GZ_OK;
}

enum gz_err db_open_in_memory(const struct schema *schema, struct db **out)
{
    DEFER(db_close) struct db *db = NULL;
    TRY(connect_to(":memory:", schema, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, &db));
    /* Four records to a page. In smaller ones up to a third stays empty; of larger ones a single
     * record writes a dozen. Those made until December 2026 have pages of 16 KiB. */
    TRY(db_error(db, sqlite3_exec(db->c, "PRAGMA page_size = 8192", NULL, NULL, NULL)));
    TRY(migration_run(db));
    *out = db;
    db = NULL;
    return GZ_OK;
}

static void free_image(unsigned char **p)
{
    sqlite3_free(*p);
}

/* Built in memory and put in place whole: an empty file beside the vault is then always damage,
 * never a database that was about to be made. SQLite must not be handed a file that this process
 * also opens and closes by itself: closing would drop the locks of its other connections. */
static enum gz_err create(const char *path, const struct schema *schema)
{
    DEFER(db_close) struct db       *db = NULL;
    sqlite3_int64                    n = 0;
    DEFER(free_image) unsigned char *image = NULL;
    TRY(db_open_in_memory(schema, &db));
    TRY(db_error(db, sqlite3_exec(db->c, "VACUUM", NULL, NULL, NULL))); /* what the steps dropped */
    image = sqlite3_serialize(db->c, "main", &n, 0);
    if (image == NULL || n <= HEADER_READ_VERSION) return GZ_MEMORY;
    image[HEADER_WRITE_VERSION] = image[HEADER_READ_VERSION] = 2;
    const enum gz_err e = file_create(path, (struct bytes){image, (size_t)n}, DB_MODE);
    return e == GZ_CONFLICT ? GZ_OK : e; /* another process was first */
}

static enum gz_err check_path(const char *path, struct buf *why)
{
    if (*path != 0 && *path != ':' && strncmp(path, "file:", 5) != 0) return GZ_OK;
    return say(why, GZ_MALFORMED, path, "this is no path of a file for SQLite: begin it with ./");
}

static enum gz_err has_log(const char *path, bool *out, struct buf *why)
{
    char log[DB_PATH_MAX];
    if ((size_t)snprintf(log, sizeof log, "%s-wal", path) >= sizeof log)
        return say(why, GZ_IO, path, "the path is too long");
    *out = access(log, F_OK) == 0;
    return GZ_OK;
}

/* The file that path leads to: SQLite keeps the log beside that one, not beside a link to it. */
static enum gz_err follow_link(const char *path, char file[DB_PATH_MAX], struct buf *why)
{
    struct stat st;
    bool        is_left = false;
    const bool  is_there = realpath(path, file) != NULL;
    if (!is_there && (size_t)snprintf(file, DB_PATH_MAX, "%s", path) >= DB_PATH_MAX)
        return say(why, GZ_IO, path, "the path is too long");
    if (lstat(path, &st) != 0 || !S_ISLNK(st.st_mode)) return GZ_OK;
    if (!is_there) return say(why, GZ_IO, path, "a link to a file that cannot be reached");
    TRY(has_log(path, &is_left, why));
    if (!is_left) return GZ_OK; /* else SQLite would open the database without it */
    return say(why, GZ_CORRUPT, path, "its log (-wal) is beside the link: move it to the database");
}

/* SQLite would replay what a lost database left behind into the new one. */
static enum gz_err create_anew(const char *path, const struct schema *schema, struct buf *why)
{
    bool is_left = false;
    TRY(has_log(path, &is_left, why));
    /* In this order: another process that makes it now has the database before the log. */
    if (is_left && access(path, F_OK) != 0)
        return say(why, GZ_CORRUPT, path, "lost, but its log (-wal) is there: bring it back");
    if (create(path, schema) == GZ_OK) return GZ_OK;
    return say(why, GZ_IO, path, "the database cannot be made");
}

static enum gz_err check_file(const char *path, const struct schema *schema, struct buf *why)
{
    struct stat st;
    if (stat(path, &st)) {
        if (errno == ENOENT) return create_anew(path, schema, why);
        return say(why, GZ_IO, path, "the database cannot be examined");
    }
    if (!S_ISREG(st.st_mode)) return say(why, GZ_CORRUPT, path, "this is no database");
    if ((st.st_mode & 0177) != 0)
        return say(why, GZ_DENIED, path, "others may read the database: chmod 600");
    return GZ_OK;
}

/* A cache that holds what a transaction of a batch changes: SQLite's own of 2 MB writes pages to
 * the log before their time, and reads them again. */
static const char writer_cache[] = "PRAGMA cache_size = -16384"; /* KiB */
/* A pool has a reader for each thread, and each forgets its pages whenever another has written. */
static const char reader_cache[] = "PRAGMA cache_size = -1024";

static enum gz_err set_durable(struct db *db, const char *cache)
{
    static const char                     pragmas[] = "PRAGMA synchronous = FULL;"
                                                      "PRAGMA foreign_keys = ON;"
                                                      "PRAGMA cell_size_check = ON;";
    DEFER(statement_end) struct statement q = {0};
    TRY(db_error(db, sqlite3_exec(db->c, pragmas, NULL, NULL, NULL)));
    TRY(db_error(db, sqlite3_exec(db->c, cache, NULL, NULL, NULL)));
    TRY(statement_read(db, "PRAGMA journal_mode = WAL", &q));
    TRY(statement_row(&q));
    if (!bytes_eq(column_bytes(&q, 0), BYTES_LIT("wal"))) {
        log_line(LOG_ERROR, "store", "database: no write-ahead log on this file system");
        return GZ_IO;
    }
    wal_watch(db);
    return GZ_OK;
}

static const char *sentence(enum gz_err e)
{
    switch (e) {
    case GZ_CORRUPT: return "damaged, or no database of guzheng: run guzheng fsck";
    case GZ_CONFLICT: return DB_NEWER_ADVICE;
    case GZ_BUSY: return "another process holds the database: end it, then try again";
    default: return err_sentence(e);
    }
}

static enum gz_err open_schema(const char *path, const struct schema *schema, struct db **out,
                               struct buf *why)
{
    DEFER(db_close) struct db *db = NULL;
    char                       file[DB_PATH_MAX];
    TRY(check_path(path, why));
    TRY(follow_link(path, file, why));
    TRY(check_file(file, schema, why));
    deferred_sync_forget_cached(file);
    enum gz_err e = connect_to(file, schema, SQLITE_OPEN_READWRITE, &db);
    if (e == GZ_OK) e = write_turn_open(file, &db->turn);
    if (e == GZ_OK) e = migration_check(db); /* before anything is set, which could write */
    if (e == GZ_OK) e = set_durable(db, writer_cache);
    if (e == GZ_OK) e = migration_run(db);
    if (e == GZ_OK) e = deferred_sync_open(db, file); /* there since something was read */
    if (e == GZ_MISSING || e == GZ_MALFORMED) e = GZ_CORRUPT;
    if (e != GZ_OK) return say(why, e, path, sentence(e));
    *out = db;
    db = NULL;
    return GZ_OK;
}

enum gz_err db_open(const char *path, struct db **out, struct buf *why)
{
    return open_schema(path, &schema_bank, out, why);
}

enum gz_err db_open_court(const char *path, struct db **out, struct buf *why)
{
    return open_schema(path, &schema_court, out, why);
}

enum gz_err db_join_identity(struct db *db, const char *path, struct buf *why)
{
    assert(db->schema != &schema_identity && db->identity == NULL && !db->in_transaction);
    return open_schema(path, &schema_identity, &db->identity, why);
}

/* Without a log beside it nobody has it open, and SQLite would leave an empty log behind. */
static enum gz_err name_for_looking(const char *file, struct buf *uri, struct buf *why)
{
    bool is_in_use = false;
    TRY(has_log(file, &is_in_use, why));
    TRY(buf_add_str(uri, "file:"));
    for (const char *c = file; *c != 0; c++) TRY(buf_addf(uri, "%%%02x", (uint8_t)*c));
    TRY(buf_add_str(uri, is_in_use ? "" : "?immutable=1"));
    return buf_add_byte(uri, 0);
}

enum gz_err db_look(const char *path, enum db_kind kind, struct db **out, struct buf *why)
{
    static const struct schema *const schemas[] = {[DB_OF_BANK] = &schema_bank,
                                                   [DB_OF_COURT] = &schema_court,
                                                   [DB_OF_IDENTITY] = &schema_identity};
    DEFER(db_close) struct db        *db = NULL;
    DEFER(buf_fini) struct buf        uri = {0};
    char                              file[DB_PATH_MAX];
    TRY(check_path(path, why));
    TRY(follow_link(path, file, why));
    if (access(file, F_OK) != 0) return GZ_MISSING;
    TRY(check_file(file, schemas[kind], why));
    TRY(name_for_looking(file, &uri, why));
    enum gz_err e =
        connect_to((const char *)uri.p, schemas[kind], SQLITE_OPEN_READONLY | SQLITE_OPEN_URI, &db);
    if (e == GZ_OK) e = migration_check(db);
    if (e == GZ_MISSING || e == GZ_MALFORMED) e = GZ_CORRUPT;
    if (e != GZ_OK) return say(why, e, path, sentence(e));
    *out = db;
    db = NULL;
    return GZ_OK;
}

/* Nothing is made, migrated or synced: whoever opened db has done that. */
static enum gz_err open_one_beside(const struct db *db, struct db **out)
{
    const char *file = sqlite3_db_filename(db->c, "main");
    TRY(connect_to(file, db->schema, SQLITE_OPEN_READWRITE, out));
    TRY(write_turn_open(file, &(*out)->turn));
    return (*out)->turn == db->turn ? set_durable(*out, reader_cache) : GZ_IO;
}

enum gz_err db_open_beside(const struct db *db, struct db **out)
{
    DEFER(db_close) struct db *other = NULL;
    if (db_is_on_server(db)) return db_server_open_beside(db, out);
    TRY(open_one_beside(db, &other));
    if (db->identity != NULL) TRY(open_one_beside(db->identity, &other->identity));
    *out = other;
    other = NULL;
    return GZ_OK;
}

bool db_has_identity(const struct db *db)
{
    return db->identity != NULL;
}

static void close_connection(struct db *d)
{
    for (size_t i = 0; d->kept != NULL && i < DB_KEPT_PLACES; i++) {
        (void)sqlite3_finalize(d->kept[i].s);
        pg_plan_free(&d->kept[i].plan);
    }
    free(d->kept);
    if (d->has_opened_server) pg_transaction_sign_off(d->link);
    if (d->schema != &schema_identity) pg_link_close(&d->link);
    if (deferred_sync_is_unsure(d)) /* the next process reads its log again */
        (void)sqlite3_db_config(d->c, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
    file_close(&d->log);
    const int code = sqlite3_close(d->c);
    assert(code == SQLITE_OK); /* else a statement was left in use */
    write_turn_close(&d->turn);
}

void db_close(struct db **db)
{
    struct db *d = *db;
    if (d == NULL) return;
    assert(d->borrowed_n == 0); /* else a statement was left in use */
    db_rollback(&d);
    db_close_follower(d);
    db_close(&d->identity);
    if (d->pool == NULL) close_connection(d);
    free(d);
    *db = NULL;
}

/* --- checking --------------------------------------------------------------------------------- */

static enum gz_err check_one(struct db *db, struct buf *why)
{
    const char *name = db->schema == &schema_identity ? "identity" : "database";
    DEFER(statement_end) struct statement pages = {0}, keys = {0};
    size_t                                defects = 0;
    enum gz_err                           e;
    TRY(statement_read(db, "PRAGMA integrity_check(20)", &pages));
    while ((e = statement_row(&pages)) == GZ_OK && defects < CHECK_DEFECTS_MAX) {
        const struct bytes line = column_bytes(&pages, 0);
        if (bytes_eq(line, BYTES_LIT("ok"))) continue;
        defects++;
        TRY(buf_addf(why, "%s: %.*s\n", name, (int)line.n, (const char *)line.p));
    }
    if (e != GZ_OK && e != GZ_MISSING) return e;
    TRY(statement_read(db, "PRAGMA foreign_key_check", &keys));
    while ((e = statement_row(&keys)) == GZ_OK && defects < CHECK_DEFECTS_MAX) {
        const struct bytes table = column_bytes(&keys, 0);
        defects++;
        TRY(buf_addf(why, "%s: a row of %.*s belongs to none\n", name, (int)table.n,
                     (const char *)table.p));
    }
    if (e != GZ_OK && e != GZ_MISSING) return e;
    return defects == 0 ? GZ_OK : GZ_CORRUPT;
}

enum gz_err db_check(struct db *db, struct buf *why)
{
    if (db_is_on_server(db)) return pg_schema_check(db, why);
    const enum gz_err e = check_one(db, why);
    if ((e != GZ_OK && e != GZ_CORRUPT) || db->identity == NULL) return e;
    const enum gz_err other = check_one(db->identity, why);
    return other == GZ_OK ? e : other;
}

/* --- long reading ----------------------------------------------------------------------------- */

static int is_true(void *flag)
{
    _Atomic bool *is_over = flag;
    return *is_over;
}

void db_read_until(struct db *db, _Atomic bool *is_over)
{
    assert(!db->in_transaction && db->borrowed_n == 0);
    db->is_over = is_over;
    if (db->link != NULL) db->link->is_over = is_over;
    else if (db->pool == NULL)
        sqlite3_progress_handler(db->c, is_over == NULL ? 0 : ASK_EVERY, is_true, is_over);
}

/* --- transactions ----------------------------------------------------------------------------- */

static enum gz_err run(struct db *db, const char *sql)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    return statement_run(&q, NULL);
}

/* With the turn, outside of a transaction. */
static enum gz_err set_early(struct db *db, bool is_early)
{
    const char *level = is_early ? "PRAGMA synchronous = NORMAL" : "PRAGMA synchronous = FULL";
    if (db->is_early == is_early) return GZ_OK;
    TRY(db_error(db, sqlite3_exec(db->writer->c, level, NULL, NULL, NULL)));
    db->is_early = is_early;
    return GZ_OK;
}

/* The connection is not used before the next one of its owner has the turn. */
static void end_one(struct db *db)
{
    db->in_transaction = db->writer->in_transaction = false;
    const enum gz_err e = set_early(db, false);
    assert(e == GZ_OK); /* else later ones would not be durable */
    write_turn_give(db->turn);
}

static enum gz_err begin_one(struct db *db, bool is_early)
{
    assert(!db->in_transaction);
    TRY(write_turn_take(db->turn, DB_BUSY_MS));
    enum gz_err e = deferred_sync_is_unsure(db) ? GZ_IO : GZ_OK;
    if (e == GZ_OK) e = set_early(db, is_early);
    if (e == GZ_OK) e = run(db->writer, "BEGIN IMMEDIATE");
    db->in_transaction = db->writer->in_transaction = e == GZ_OK;
    if (e != GZ_OK) end_one(db);
    return e;
}

static enum gz_err commit_one(struct db *db)
{
    assert(db->in_transaction);
    const enum gz_err e = run(db->writer, "COMMIT");
    if (e != GZ_OK) deferred_sync_judge(db, sqlite3_extended_errcode(db->writer->c));
    TRY(e);
    if (db->is_early) deferred_sync_committed(db);
    if (db->identity != NULL) *write_turn_settled(db->turn) = db->settled; /* its own came before */
    end_one(db);
    return GZ_OK;
}

static void roll_back_one(struct db *db)
{
    if (db == NULL || !db->in_transaction) return;
    if (!sqlite3_get_autocommit(db->writer->c)) { /* else SQLite did it already */
        const enum gz_err e = run(db->writer, "ROLLBACK");
        /* SQLite rolls back in memory; what stays open would take in what comes next. */
        assert(e == GZ_OK && sqlite3_get_autocommit(db->writer->c));
    }
    end_one(db);
}

/* On a server the identity store has no transaction of its own. */
static void mark_on_server(struct db *db, bool is_open)
{
    for (struct db *d = db; d != NULL; d = d->identity)
        d->in_transaction = d->writer->in_transaction = is_open;
    if (!is_open) write_turn_give(db->turn);
}

/* None is early: a process would outlive the loss of such a commit, and go on as if it stood. */
static enum gz_err begin_on_server(struct db *db, bool is_pipelined)
{
    assert(!db->in_transaction);
    TRY(pg_transaction_admit(db->writer->link));
    TRY(write_turn_take(db->turn, DB_BUSY_MS));
    db->settled = *write_turn_settled(db->turn);
    if (is_pipelined) pg_transaction_begin_pipelined(db->writer->link);
    const enum gz_err e = is_pipelined ? GZ_OK : pg_transaction_begin(db->writer->link);
    mark_on_server(db, e == GZ_OK);
    return e;
}

static enum gz_err commit_on_server(struct db *db)
{
    assert(db->in_transaction);
    TRY(pg_transaction_commit(db->writer->link));
    *write_turn_settled(db->turn) = db->settled;
    mark_on_server(db, false);
    return GZ_OK;
}

static enum gz_err commit_files(struct db *db)
{
    if (db->identity != NULL) TRY(commit_one(db->identity));
    return commit_one(db);
}

static enum gz_err begin(struct db *db, bool is_early, bool is_pipelined)
{
    struct db_follower *follower = db_follower(db);
    if (follower != NULL) TRY(follower->admit(follower));
    if (db_is_on_server(db)) return begin_on_server(db, is_pipelined);
    TRY(begin_one(db, is_early));
    /* The identity store is synced always: no record may be without its part. */
    const enum gz_err e = db->identity == NULL ? GZ_OK : begin_one(db->identity, false);
    if (e != GZ_OK) roll_back_one(db);
    else if (db->identity != NULL) db->settled = *write_turn_settled(db->turn);
    return e;
}

enum gz_err db_begin(struct db *db)
{
    return begin(db, false, false);
}

enum gz_err db_begin_early(struct db *db)
{
    assert(db->log >= 0 || db_is_on_server(db));
    return begin(db, true, false);
}

enum gz_err db_begin_pipelined(struct db *db, enum db_durability durability)
{
    return begin(db, durability == DB_SYNCED_LATER, true);
}

static _Thread_local const struct commit_hook *thread_hook;

void db_set_commit_hook(const struct commit_hook *hook)
{
    thread_hook = hook;
}

/* The follower is waited for when the turn is given back, so that many share its sync. */
enum gz_err db_commit(struct db *db)
{
    struct db_follower *follower = db_follower(db);
    const bool          is_early = db->is_early;
    const bool          is_hooked = thread_hook != NULL && thread_hook->pool == db->pool;
    enum gz_err         e = is_hooked ? thread_hook->before(db) : GZ_OK;
    if (e == GZ_OK && follower != NULL) e = follower->prepare(follower);
    if (e == GZ_OK) e = db_is_on_server(db) ? commit_on_server(db) : commit_files(db);
    if (e != GZ_OK) db_rollback(&db);
    else if (is_hooked) thread_hook->committed();
    return e != GZ_OK || is_early ? e : db_await_follower(db);
}

void db_rollback(struct db **db)
{
    if (*db == NULL) return;
    if ((*db)->in_transaction && db_is_on_server(*db)) {
        pg_transaction_roll_back((*db)->writer->link);
        mark_on_server(*db, false);
    }
    roll_back_one((*db)->identity);
    roll_back_one(*db);
}
