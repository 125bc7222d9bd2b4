/* A backup with the journal laid over it is what the lost disk was, whatever happened in between.
 */
#include <errno.h>
#include <signal.h>
#include <sqlite3.h>
#include <sys/wait.h>

#include "app/open_vaults.h"
#include "app/operation/journal.h"
#include "app/operation/backup_journal_file.h"
#include "app/operation/backup_journal_replay.h"
#include "folder_fixture.h"
#include "host/signer.h"
#include "store/db/statement.h"
#include "store/db/wal.h"
#include "vault/blob_stream.h"

enum { KIB = 1024, BALLAST = 2048 * KIB, TICK_MS = 5, WAIT_MS = 60 * 1000, HANG_MS = 200 };

static struct db                                   *db;
static struct vault                                *vaults[SIDES];
static struct key                                   reader;
static struct unwrap_key                           *reader_key;
static struct journal_files_at_backup_start_and_end mark;
static struct backup_journal_replay_result          laid;
static struct backup_journal_source_paths           live, restored;
static int64_t                                      tick_ms, patience_ms;
static uint64_t                                     dice;
static char                                         said[1024];

static uint64_t roll_dice(uint64_t sides)
{
    dice = dice * 6364136223846793005u + 1442695040888963407u;
    return (dice >> 33) % sides;
}

/* --- disks: nothing is really synced, and the journal's can hang or fail ---------------------- */

static _Atomic enum { DISK_WORKS, DISK_HANGS, DISK_FAILS } disk;
static _Atomic uint64_t synced_size;

int fdatasync(int fd)
{
    char link[32], path[256] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    if (readlink(link, path, sizeof path - 1) < 0 || strstr(path, "/far/") == NULL) return 0;
    while (disk == DISK_HANGS) usleep(1000);
    errno = EIO;
    if (disk == DISK_FAILS) return -1;
    synced_size = (uint64_t)lseek(fd, 0, SEEK_END);
    return 0;
}
int fsync(int)
{
    return 0;
}
int syncfs(int fd)
{
    return fsync(fd);
}

/* --- a database with a journal ---------------------------------------------------------------- */

__attribute__((format(printf, 1, 2))) static void run_shell(const char *format, ...)
{
    char    command[512];
    va_list list;
    va_start(list, format);
    const int n = snprintf(command, sizeof command, "cd %s && ", folder);
    vsnprintf(command + n, sizeof command - (size_t)n, format, list);
    va_end(list);
    assert_int_equal(system(command), 0);
}

static void name_paths(const char *where, struct backup_journal_source_paths *out)
{
    static const char *const roots[] = {"vault", "identity", "handed-in"};
    for (size_t i = 0; i < WAL_TAIL_FILES; i++)
        snprintf(out->databases[i], PATH_MAX, "%s/%s/db%zu", folder, where, i);
    for (size_t i = 0; i < JOURNAL_ROOTS; i++)
        snprintf(out->data_folders[i], PATH_MAX, "%s/%s/%s", folder, where, roots[i]);
}

static void open_database(const char *owner)
{
    DEFER(buf_fini) struct buf why = {0};
    assert_ok(db_open(live.databases[0], &db, &why));
    assert_ok(db_join_identity(db, live.databases[1], &why));
    const struct backup_journal_options o = {.folder = in_folder("far"),
                                             .owner = owner,
                                             .paths = live,
                                             .readers = {1, {reader}, NULL},
                                             .tick_ms = tick_ms,
                                             .timeout_ms = patience_ms};
    assert_ok(owner == NULL ? backup_journal_request_data_folder_scan(live.databases[0])
                            : backup_journal_attach_to_db(db, &o, &why));
}

static void open_as(const char *owner)
{
    DEFER(buf_fini) struct buf why = {0};
    open_database(owner);
    const struct vault_options o[SIDES] = {
        {.folder = live.data_folders[0], .master = {.path = in_folder("master0")}},
        {.folder = live.data_folders[1], .master = {.path = in_folder("master1")}}};
    assert_ok(vaults_open(o, db, vaults, &why));
}

static void close_all(void)
{
    db_close(&db);
    for (size_t i = 0; i < SIDES; i++) vault_close(&vaults[i]);
}

static void run_sql(sqlite3 *c, const char *sql)
{
    assert_int_equal(sqlite3_exec(c, sql, NULL, NULL, NULL), SQLITE_OK);
}

static void change_rows(sqlite3 *c, uint64_t size)
{
    char sql[160];
    if (roll_dice(4) == 0) run_sql(c, "DELETE FROM t WHERE id > 0 AND id % 3 = 0");
    snprintf(sql, sizeof sql, "REPLACE INTO t VALUES (%llu, randomblob(%llu))",
             (unsigned long long)roll_dice(40) + 1, (unsigned long long)size + 1);
    run_sql(c, sql);
}

static enum gz_err commit_rows(enum gz_err (*begin)(struct db *))
{
    TRY(begin(db));
    change_rows(db->c, roll_dice(30 * KIB));
    if (roll_dice(2) == 0) change_rows(db->identity->c, roll_dice(10 * KIB));
    return db_commit(db);
}

/* Of either form; now and then the one before goes. */
static void commit_original(void)
{
    static const uint8_t                       content[2 * JOURNAL_CONTENT_MAX];
    static char                                name[SIDES][BLOB_NAME_SIZE + 1];
    const struct vault_key                     key = {{1}};
    const size_t                               side = roll_dice(SIDES);
    DEFER(blob_draft_close) struct blob_draft *d = NULL;
    if (roll_dice(3) == 0) assert_ok(blob_remove(vaults[side], name[side]));
    if (roll_dice(6) > 0) {
        assert_ok(
            blob_put(vaults[side], &key, (struct bytes){content, roll_dice(KIB)}, name[side]));
    } else {
        assert_ok(blob_draft_open(vaults[side], &d));
        assert_ok(blob_draft_add(d, (struct bytes){content, roll_dice(sizeof content)}));
        assert_ok(blob_draft_end(d));
        assert_ok(blob_draft_place(d, vaults[side], &key, name[side]));
    }
    assert_ok(commit_rows(db_begin));
}

/* --- backup and restore ----------------------------------------------------------------------- */

static void copy_database(const struct db *from, const char *name)
{
    sqlite3 *to = NULL;
    assert_int_equal(sqlite3_open(in_folder(name), &to), SQLITE_OK);
    sqlite3_backup *b = sqlite3_backup_init(to, "main", from->c, "main");
    assert_int_equal(sqlite3_backup_step(b, -1), SQLITE_DONE);
    assert_int_equal(sqlite3_backup_finish(b), SQLITE_OK);
    assert_int_equal(sqlite3_close(to), SQLITE_OK);
}

/* With commits between all of its steps. */
static void make_backup(void)
{
    DEFER(buf_fini) struct buf why = {0};
    char                       text[JOURNAL_BACKUP_LINK_TEXT_SIZE];
    run_shell("rm -rf backup && mkdir backup");
    assert_ok(backup_journal_mark_backup_start(db, &mark, &why));
    assert_ok(commit_rows(db_begin));
    assert_ok(commit_rows(db_begin_early));
    copy_database(db, "backup/db0");
    copy_database(db->identity, "backup/db1");
    assert_ok(backup_journal_mark_backup_end(db, &mark, &why));
    assert_ok(commit_rows(db_begin));
    run_shell("cp -a live/vault live/identity live/handed-in backup/");
    assert_ok(backup_journal_prune_after_backup(db, &mark, &why));
    backup_journal_file_range_encode(&mark, text);
    assert_ok(backup_journal_file_range_decode(bytes_str(text), &mark));
}

static enum gz_err restore_from(const char *journal, enum backup_journal_gap_policy rule)
{
    DEFER(buf_fini) struct buf why = {0};
    run_shell("rm -rf restored && cp -a backup restored");
    const struct backup_journal_replay_options l = {in_folder(journal), reader_key, mark,
                                                    &restored,          rule,       false};
    const enum gz_err                          e = backup_journal_replay(&l, &laid, &why);
    assert_true((e != GZ_OK || laid.has_gap) == (why.n > 0));
    snprintf(said, sizeof said, "%.*s", (int)why.n, why.n > 0 ? (const char *)why.p : "");
    return e;
}

static void hash_rows(sqlite3 *c, struct hasher *h)
{
    sqlite3_stmt *s = NULL;
    assert_int_equal(
        sqlite3_prepare_v2(c, "SELECT id || hex(substr(x, -16)) || length(x) FROM t", -1, &s, NULL),
        SQLITE_OK);
    while (sqlite3_step(s) == SQLITE_ROW)
        hasher_add(h, bytes_str((const char *)sqlite3_column_text(s, 0)));
    assert_int_equal(sqlite3_finalize(s), SQLITE_OK);
}

static struct hash hash_of_rows(const struct db *of)
{
    struct hasher h;
    hasher_init(&h, SUITE_INTL);
    hash_rows(of->c, &h);
    hash_rows(of->identity->c, &h);
    return hasher_end(&h);
}

static void assert_restored_rows(struct hash wanted)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(db_close) struct db *other = NULL;
    for (size_t i = 0; i < WAL_TAIL_FILES; i++) (void)chmod(restored.databases[i], DB_MODE);
    assert_ok(db_open(restored.databases[0], &other, &why));
    assert_ok(db_join_identity(other, restored.databases[1], &why));
    assert_ok(db_check(other, &why));
    assert_true(hash_eq(hash_of_rows(other), wanted));
}

/* A crash may leave a file half written. */
static void assert_all_is_restored(void)
{
    assert_ok(restore_from("far", JOURNAL_REFUSE_GAP));
    assert_restored_rows(hash_of_rows(db));
    run_shell("for d in live restored; do (cd $d && find vault identity handed-in -type f"
              " ! -name '*.new-*' -exec cksum {} + | sort >../$d.files); done;"
              " cmp live.files restored.files");
}

static uint64_t journal_size(void)
{
    DEFER(folder_list_fini) struct folder_list files = {0};
    char                                       path[PATH_MAX];
    struct stat                                s;
    uint64_t                                   size = 0;
    assert_ok(backup_journal_list_files(in_folder("far"), &files));
    for (int i = 0; i < files.n; i++) {
        assert_ok(path_join(in_folder("far"), files.entries[i]->d_name, path, sizeof path));
        assert_int_equal(stat(path, &s), 0);
        size += (uint64_t)s.st_size;
    }
    return size;
}

static int set_up(void **state)
{
    DEFER(buf_fini) struct buf why = {0};
    if (folder_set_up(state)) return 1;
    run_shell("mkdir -p far live/handed-in");
    name_paths("live", &live);
    name_paths("restored", &restored);
    assert_ok(signer_create(in_folder("key"), SUITE_GM, KEY_BACKUP, BYTES_LIT("k"), &reader));
    assert_ok(unwrap_key_open(in_folder("key"), &reader_key));
    assert_ok(master_create(&(struct master_source){.path = in_folder("master0")}, &why));
    tick_ms = TICK_MS;
    patience_ms = WAIT_MS;
    open_as("bank a");
    assert_ok(db_begin(db));
    run_sql(db->c, "CREATE TABLE t (id INTEGER PRIMARY KEY, x BLOB);"
                   "INSERT INTO t VALUES (0, randomblob(2048 * 1024))");
    run_sql(db->identity->c, "CREATE TABLE t (id INTEGER PRIMARY KEY, x BLOB)");
    assert_ok(db_commit(db));
    assert_false(backup_journal_get_health(db).has_backup);
    make_backup();
    assert_true(backup_journal_get_health(db).has_backup);
    return 0;
}

static int tear_down(void **state)
{
    disk = DISK_WORKS;
    close_all();
    unwrap_key_close(&reader_key);
    return folder_tear_down(state);
}
#define JOURNAL_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

/* --- what may happen -------------------------------------------------------------------------- */

static void commit_at_once(void)
{
    assert_ok(commit_rows(db_begin));
}

static void commit_early(void)
{
    assert_ok(commit_rows(db_begin_early));
}

/* Its frames stand in the -wal, and later ones take their place. */
static void roll_back_spilled(void)
{
    assert_ok(db_begin(db));
    change_rows(db->c, 100 * KIB);
    assert_int_equal(sqlite3_db_cacheflush(db->c), SQLITE_OK);
    db_rollback(&db);
}

static void carry_wal(void)
{
    assert_ok(db_carry_wal(db));
}

static void restart_process(void)
{
    close_all();
    open_as("bank a");
}

/* Commits that nothing has followed yet, and an original of theirs. */
static void crash_process(void)
{
    int status = 0;
    close_all();
    const pid_t child = fork();
    if (child == 0) {
        open_as("bank a");
        commit_original();
        if (roll_dice(2) == 0) carry_wal();
        disk = DISK_HANGS;
        commit_early();
        usleep((useconds_t)roll_dice(2 * TICK_MS * 1000));
        assert_ok(blob_put(vaults[0], &(struct vault_key){{1}}, BYTES_LIT("last"), said));
        commit_early();
        (void)raise(SIGKILL);
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL);
    (void)roll_dice(2);
    open_as("bank a");
}

static void await_health(bool is_well)
{
    const int64_t end = clock_monotonic_ms() + WAIT_MS;
    while ((backup_journal_get_health(db).error_text == NULL) != is_well &&
           clock_monotonic_ms() < end)
        usleep(1000);
    assert_true((backup_journal_get_health(db).error_text == NULL) == is_well);
}

static void fail_disk(void)
{
    disk = DISK_FAILS;
    assert_int_not_equal(commit_rows(db_begin), GZ_OK);
    assert_err(db_begin(db), GZ_BUSY);
    assert_err(db_sync(db), GZ_IO);
    assert_err(db_carry_wal(db), GZ_BUSY);
    if (roll_dice(2) == 0) close_all();
    disk = DISK_WORKS;
    if (db == NULL) open_as("bank a");
    await_health(true);
}

static void run_without_journal(void)
{
    close_all();
    open_as(NULL);
    assert_ok(blob_put(vaults[1], &(struct vault_key){{1}}, BYTES_LIT("unnoted"), said));
    commit_at_once();
    restart_process();
}

/* As somebody with SQLite's shell does. */
static void write_past_it(void)
{
    sqlite3 *c = NULL;
    assert_int_equal(sqlite3_open(live.databases[roll_dice(2)], &c), SQLITE_OK);
    (void)sqlite3_busy_timeout(c, WAIT_MS);
    for (int i = 0; i < 2; i++) {
        change_rows(c, 20 * KIB);
        run_sql(c, "PRAGMA wal_checkpoint(TRUNCATE)");
    }
    if (roll_dice(2) == 0) run_sql(c, "VACUUM");
    assert_int_equal(sqlite3_close(c), SQLITE_OK);
}

static void hand_in_folder(void)
{
    if (exists(in_folder("live/handed-in/1-a"))) run_shell("rm -r live/handed-in/1-a");
    else run_shell("cd live/handed-in && mkdir -p 1-a/files && date >1-a/1 && : >1-a/files/empty");
    assert_ok(db_follower_note(db_follower(db), in_folder("live/handed-in/1-a")));
    commit_at_once();
}

/* The restored one goes on, with the same backup and journal. */
static void lose_disk(void)
{
    assert_ok(db_sync(db));
    assert_all_is_restored();
    close_all();
    run_shell("rm -r live && mv restored live");
    open_as("bank a");
}

/* --- the tests -------------------------------------------------------------------------------- */

static void any_history_is_restored(void **)
{
    enum { SEED = 183386562 };
    static void (*const events[])(void) = {
        commit_at_once,  commit_at_once, commit_early,        commit_early,  commit_original,
        commit_original, carry_wal,      carry_wal,           fail_disk,     roll_back_spilled,
        restart_process, crash_process,  run_without_journal, write_past_it, hand_in_folder,
        make_backup,     lose_disk};
    const char *seed = getenv("GUZHENG_SEED");
    dice = seed != NULL ? strtoull(seed, NULL, 10) : SEED;
    print_message("GUZHENG_SEED=%llu\n", (unsigned long long)dice);
    for (int left = getenv("GUZHENG_SOAK") != NULL ? 3000 : 120; left > 0; left--)
        events[roll_dice(COUNT_OF(events))]();
    lose_disk();
}

static void only_what_is_new_is_written(void **)
{
    static void (*const events[])(void) = {commit_early, carry_wal,       roll_back_spilled,
                                           carry_wal,    restart_process, fail_disk,
                                           lose_disk,    carry_wal};
    const uint64_t before = journal_size();
    for (size_t i = 0; i < COUNT_OF(events); i++) {
        events[i]();
        commit_at_once();
    }
    assert_in_range(journal_size() - before, 1, BALLAST - 1);
    const uint64_t quiet = journal_size();
    usleep(10 * TICK_MS * 1000);
    assert_ok(db_sync(db));
    assert_int_equal(journal_size(), quiet);
    assert_all_is_restored();
}

static void it_is_sealed_and_synced_before_the_commit_returns(void **)
{
    char        path[PATH_MAX];
    struct stat s;
    assert_ok(db_begin(db));
    run_sql(db->c, "INSERT INTO t VALUES (99, 'a borrower of Yunting')");
    assert_ok(db_commit(db));
    assert_ok(backup_journal_file_path(in_folder("far"), mark.last.number, path));
    assert_int_equal(stat(path, &s), 0);
    assert_int_equal(synced_size, s.st_size);
    assert_false(file_contains(path, BYTES_LIT("Yunting")));
    assert_all_is_restored();
}

/* A periodic delivery could fall between the commits of the two database files. It would add a
 * place to cut that is as valid as a crash at that moment, and that a test cannot know. This takes
 * effect at the next start. */
static void stop_periodic_deliveries(void)
{
    tick_ms = WAIT_MS;
}

static void a_cut_anywhere_gives_the_last_whole_commit(void **)
{
    enum { COMMITS = 4, CUTS = 12 };
    struct hash rows[COMMITS + 1];
    uint64_t    ends[COMMITS + 1];
    stop_periodic_deliveries();
    restart_process();
    for (size_t i = 0; i <= COMMITS; i++) {
        commit_at_once();
        assert_ok(db_sync(db));
        rows[i] = hash_of_rows(db);
        ends[i] = synced_size;
    }
    run_shell("cp -a far cut");
    for (uint64_t at = ends[COMMITS] - 1, i = COMMITS; at >= ends[0];
         at -= 1 + roll_dice(2 * (ends[COMMITS] - ends[0]) / CUTS) % at) {
        while (ends[i] > at) i--;
        run_shell("truncate -s %llu $(ls cut/*.journal | tail -1)", (unsigned long long)at);
        assert_ok(restore_from("cut", JOURNAL_REFUSE_GAP));
        assert_true(laid.torn_bytes > 0 || at == ends[i]);
        assert_restored_rows(rows[i]);
    }
}

/* harm: with the number of a file, on a copy of the journal. */
static void assert_gap(const char *harm, uint64_t number, const struct hash *rows_before)
{
    char name[32];
    snprintf(name, sizeof name, "%012llu.journal", (unsigned long long)number);
    run_shell("rm -rf cut && cp -a far cut && f=cut/%s && %s", name, harm);
    assert_err(restore_from("cut", JOURNAL_REFUSE_GAP), GZ_CORRUPT);
    assert_non_null(strstr(said, "journal_gap"));
    run_shell("cmp backup/db0 restored/db0");
    assert_ok(restore_from("cut", JOURNAL_UP_TO_GAP));
    assert_true(laid.has_gap);
    if (rows_before != NULL) assert_restored_rows(*rows_before);
    else run_shell("cmp backup/db0 restored/db0");
}

static void a_gap_is_said(void **)
{
    static const char alter[] =
        "printf 'altered!' | dd of=$f bs=1 seek=$(($(stat -c %s $f) - 8)) conv=notrunc status=none";
    struct hash rows[3];
    stop_periodic_deliveries();
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        rows[i] = hash_of_rows(db);
        restart_process();
        commit_at_once();
    }
    assert_gap("rm $f", mark.last.number + 2, &rows[1]);
    assert_gap("truncate -s -1 $f", mark.last.number + 2, &rows[1]);
    assert_gap("truncate -s 0 $f", mark.last.number + 1, &rows[0]);
    assert_gap(alter, mark.last.number + 3, &rows[2]);
    assert_gap("mv $f cut/000000009999.journal", mark.last.number + 3, &rows[2]);
    assert_gap("rm $f", mark.first.number, NULL);
    assert_gap("rm cut/* && cp far/${f#cut/} cut/", mark.first.number, NULL);
    assert_all_is_restored();
}

static void it_is_laid_only_over_its_backup_and_by_its_key(void **)
{
    const struct journal_files_at_backup_start_and_end older = mark;
    make_backup();
    const struct journal_files_at_backup_start_and_end newer = mark;
    mark = older;
    assert_err(restore_from("far", JOURNAL_REFUSE_GAP), GZ_CORRUPT);
    mark = (struct journal_files_at_backup_start_and_end){0};
    assert_err(restore_from("far", JOURNAL_REFUSE_GAP), GZ_MISSING);
    mark = newer;
    assert_err(restore_from("nowhere", JOURNAL_REFUSE_GAP), GZ_MISSING);
    unwrap_key_close(&reader_key);
    assert_ok(signer_create(in_folder("other"), SUITE_GM, KEY_BACKUP, BYTES_LIT("o"), &reader));
    assert_ok(unwrap_key_open(in_folder("other"), &reader_key));
    assert_err(restore_from("far", JOURNAL_REFUSE_GAP), GZ_DENIED);
}

static void a_disk_that_hangs_is_given_up_and_taken_again(void **)
{
    close_all();
    patience_ms = HANG_MS;
    open_database("bank a");
    while (db_sync(db) != GZ_OK) continue; /* a slow machine hangs too */
    disk = DISK_HANGS;
    assert_int_not_equal(commit_rows(db_begin), GZ_OK);
    await_health(false);
    assert_err(db_begin(db), GZ_BUSY);
    disk = DISK_WORKS;
    while (commit_rows(db_begin) != GZ_OK) usleep(1000);
    assert_all_is_restored();
}

/* The folder of a disk that is not mounted is there, and empty. */
static void an_empty_folder_is_no_journal_until_somebody_says_so(void **)
{
    DEFER(buf_fini) struct buf why = {0};
    run_shell("mv far away && mkdir far");
    await_health(false);
    assert_err(db_begin(db), GZ_BUSY);
    assert_err(journal_try(db, &why), GZ_IO);
    assert_true(contains(buf_bytes(&why), BYTES_LIT("journal renew")));
    run_shell("rmdir far && mv away far");
    await_health(true);
    commit_original();
    assert_all_is_restored();
    run_shell("rm -r far && mkdir far");
    assert_ok(backup_journal_start_over(db, &why));
    assert_err(backup_journal_prune_after_backup(db, &mark, &why),
               GZ_IO); /* a backup that was under way */
    assert_false(backup_journal_get_health(db).has_backup);
    commit_original();
    assert_err(restore_from("far", JOURNAL_REFUSE_GAP), GZ_CORRUPT);
    make_backup();
    assert_all_is_restored();
}

static void what_root_writes_belongs_to_the_process(void **)
{
    if (geteuid() != 0) skip();
    close_all();
    run_shell("rm -r far/* live/db0" JOURNAL_STATE_SUFFIX " && chown 4242 far live/db0");
    open_as("bank other");
    run_shell("test -z \"$(find far live/db0" JOURNAL_STATE_SUFFIX " ! -uid 4242)\"");
}

static void another_owner_does_not_share_the_folder(void **)
{
    close_all();
    run_shell("rm -r live/db0" JOURNAL_STATE_SUFFIX);
    open_database("court b");
    assert_err(db_begin(db), GZ_BUSY);
    assert_non_null(strstr(backup_journal_get_health(db).error_text, "请分别使用不同的目录"));
}

/* A machine that was set back to a snapshot: its history counts, and the other is told of. */
static void two_histories_are_not_mixed(void **)
{
    assert_ok(db_sync(db));
    close_all();
    run_shell("cp -a live snapshot");
    open_as("bank a");
    for (int i = 0; i < 5; i++) commit_at_once();
    close_all();
    run_shell("rm -r live && mv snapshot live");
    open_as("bank a");
    commit_at_once();
    assert_all_is_restored();
    assert_true(laid.superseded_writes >= 5);
}

/* Somebody has started a restored copy with the same journal_folder, while the true one runs. */
static void a_copy_beside_the_true_one_is_noticed(void **)
{
    assert_all_is_restored();
    const struct backup_journal_source_paths own = live;
    struct db                               *true_one = db;
    live = restored;
    open_database("bank a");
    commit_at_once();
    db_close(&db);
    live = own, db = true_one;
    usleep(2000);
    commit_at_once();
    assert_err(restore_from("far", JOURNAL_REFUSE_GAP), GZ_CORRUPT);
    assert_non_null(strstr(said, "两个副本"));
    run_shell("rm far/%012llu.journal", (unsigned long long)mark.last.number + 1);
    assert_all_is_restored();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        JOURNAL_TEST(it_is_sealed_and_synced_before_the_commit_returns),
        JOURNAL_TEST(only_what_is_new_is_written),
        JOURNAL_TEST(a_cut_anywhere_gives_the_last_whole_commit),
        JOURNAL_TEST(a_gap_is_said),
        JOURNAL_TEST(it_is_laid_only_over_its_backup_and_by_its_key),
        JOURNAL_TEST(a_disk_that_hangs_is_given_up_and_taken_again),
        JOURNAL_TEST(an_empty_folder_is_no_journal_until_somebody_says_so),
        JOURNAL_TEST(what_root_writes_belongs_to_the_process),
        JOURNAL_TEST(another_owner_does_not_share_the_folder),
        JOURNAL_TEST(two_histories_are_not_mixed),
        JOURNAL_TEST(a_copy_beside_the_true_one_is_noticed),
        JOURNAL_TEST(any_history_is_restored),
    };
    RUN_TESTS(tests);
}
