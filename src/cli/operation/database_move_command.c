/* guzheng database: moves a bank or a courts' platform between SQLite and PostgreSQL. */
#include <inttypes.h>
#include <stdio.h>

#include "app/evidence/check_store.h"
#include "app/operation/backup_status_file.h"
#include "app/operation/journal.h"
#include "base/refusal.h"
#include "cli/commands.h"
#include "cli/print_usage_error.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/host.h"
#include "host/command_line_options.h"
#include "log/sent_journal.h"
#include "process/court_config.h"
#include "process/process.h"
#include "process/process_store.h"
#include "store/db/db_move.h"

enum { STATUS_REFUSED = 1, PROGRESS_EVERY_MS = 2000, FINDINGS_MAX = 20 };

static const char usage[] =
    "usage: guzheng database move    --config F --to postgres|sqlite [--with-damage]\n"
    "       guzheng database compare --config F\n"
    "  F 是银行或法院受理平台的配置，其中写有 database_url。先停止进程，"
    "再以该进程的用户执行。\n"
    "  move     把业务库与身份库迁到另一种数据库；全部值比对一致、"
    "全部记录核查通过后方生效。\n"
    "           随时可以中断，重新执行即可。原件、密钥和日志留在原处\n"
    "  compare  比对 SQLite 与 PostgreSQL 两边的每一个值\n"
    "  --with-damage  有记录或原件早已损坏、无从恢复的，按原样迁移\n"
    "退出码：0 已迁移或两边相同，1 被拒绝、执行失败或两边不同，2 参数错误\n";

static const char *const engine_names[] = {[STORE_SQLITE] = "SQLite",
                                           [STORE_POSTGRES] = "PostgreSQL"};

struct database_move {
    const char            *config_path;
    /* The target database engine. STORE_NOWHERE means only to compare the two databases. */
    enum store_engine      target_engine;
    bool                   accepts_damage;
    struct config         *config;
    struct process_genesis genesis;
    /* The lock on the file that records the submissions sent to the evidence log. Holding it keeps
     * the service from running while the database is moved. */
    int                    journal_lock_fd;
    struct db_move         move;
    struct vault          *vaults[SIDES];
    const char            *step;
    int64_t                last_progress_ms;
    uint64_t               problems_found;
    struct buf             why;
};
static void database_move_fini(struct database_move *m)
{
    for (size_t i = 0; i < SIDES; i++) vault_close(&m->vaults[i]);
    db_close(&m->move.to);
    db_close(&m->move.from);
    file_close(&m->journal_lock_fd);
    process_genesis_fini(&m->genesis);
    config_free(&m->config);
    buf_fini(&m->why);
}

static enum gz_err refuse_database_move(struct database_move *m, const char *reason)
{
    return refuse_all(&m->why, GZ_DENIED, reason, "\n");
}

static void print_move_progress(void *ctx, uint64_t done, uint64_t total)
{
    struct database_move *m = ctx;
    if (done < total && clock_monotonic_ms() - m->last_progress_ms < PROGRESS_EVERY_MS) return;
    m->last_progress_ms = clock_monotonic_ms();
    fprintf(stderr, "%s %" PRIu64 " / %" PRIu64 "\n", m->step, done, total);
}

/* --- Opening the source and target databases -------------------------------------------------- */

/* Keeps the service from running while its database is moved. Besides the database, this locks the
 * file that records submissions to the evidence log, because a process that started before
 * database_url was configured holds only that lock. */
static enum gz_err lock_out_running_service(struct database_move *m)
{
    TRY(store_engine_lock(m->config, STORE_EXCLUSIVE, &m->why));
    const enum gz_err e =
        sent_journal_claim(config_text(m->config, "submitted"), &m->journal_lock_fd);
    return e == GZ_BUSY ? refuse_database_move(m, "数据库正在使用：请先停止进程 (in use)") : e;
}

static enum gz_err open_existing_database(struct database_move *m, enum store_engine engine,
                                          struct db **out)
{
    const enum gz_err e = process_open_engine(m->config, engine, DB_MIGRATE, out, &m->why);
    if (e != GZ_MISSING) return e;
    return refuse_database_move(
        m, engine == STORE_SQLITE ? "缺少 SQLite 的两个文件：请核对 database 与 identity_database"
                                  : "该 PostgreSQL 数据库为空：请核对 database_url");
}

/* Opens the encrypted file stores before the long database copy, so that a missing master key is
 * reported at once. */
static enum gz_err open_source_encrypted_stores(struct database_move *m)
{
    const enum gz_err e = process_look_at_vaults(m->config, m->move.from, m->vaults, &m->why);
    if (e != GZ_MISSING || m->why.n > 0) return e;
    return refuse_database_move(m,
                                "进程尚未在迁出的库上运行过：请核对配置；新建的，先启动一次再迁移");
}

/* --- Comparing the two databases and checking the records ------------------------------------- */

static enum gz_err compare_source_and_target(struct database_move *m)
{
    struct db_comparison_totals same;
    m->step = "比对";
    TRY(db_move_compare(&m->move, &same));
    printf("两边相同：%" PRIu64 " 张表，%" PRIu64 " 行的每一个值 (same)\n", same.tables, same.rows);
    return GZ_OK;
}

static enum gz_err open_and_compare_databases(struct database_move *m)
{
    TRY(open_existing_database(m, STORE_SQLITE, &m->move.from));
    TRY(open_existing_database(m, STORE_POSTGRES, &m->move.to));
    TRY(db_move_begin(&m->move));
    const enum gz_err e = compare_source_and_target(m);
    if (e != GZ_MISMATCH) return e;
    return refuse_database_move(m, "两边不同；迁移之后如进程运行过，属正常情况 (different)");
}

static void print_damaged_record(void *ctx, const struct found_in_store *f)
{
    struct database_move *m = ctx;
    if (!store_finding_is_damage(f->what) || m->problems_found++ >= FINDINGS_MAX) return;
    fprintf(stderr, "%s: %s (%s)\n", f->head != NULL ? f->head->uuid : "-",
            store_finding_what(f->what), store_finding_word(f->what));
}

/* Checks the stored records for damage after the copy. Both databases are identical by then, so the
 * faster one, SQLite, is read. */
static enum gz_err check_moved_records(struct database_move *m)
{
    const struct bank           bank = {.suite = m->genesis.genesis.suite,
                                        .vault = m->vaults[SIDE_BUSINESS],
                                        .identity = m->vaults[SIDE_IDENTITY]};
    const struct store_listener listener = {m, print_damaged_record, print_move_progress};
    struct store_check          counts = {0};
    struct db *files = m->target_engine == STORE_SQLITE ? m->move.to : m->move.from;
    m->step = "核查";
    TRY(check_store(&bank, files, &listener, &counts));
    printf("已核查：%" PRIu64 " 条记录，%" PRIu64 " 个原件；损坏 %" PRIu64 " 条\n", counts.records,
           counts.originals, counts.damaged);
    if (counts.damaged == 0 || m->accepts_damage) return GZ_OK;
    return refuse_database_move(m,
                                "迁出一侧已有损坏：请先从备份恢复；无从恢复的，加 --with-damage");
}

/* --- Moving the data to the other database engine --------------------------------------------- */

static enum gz_err copy_and_verify_database(struct database_move *m)
{
    bool was_used = false;
    m->step = "复制";
    TRY(db_move_copy_rows(&m->move, &was_used));
    const enum gz_err e = compare_source_and_target(m);
    if (e != GZ_MISMATCH) return e;
    if (!was_used)
        return refuse_database_move(m, "复制所得与源数据不同：请检查两台机器的磁盘和内存");
    if (m->target_engine == STORE_POSTGRES)
        return refuse_database_move(m, "该 PostgreSQL 数据库已有其他数据，不予覆盖："
                                       "请让 database_url 指向新建的空库 (not empty)");
    TRY(buf_addf(&m->why, "%s、%s ", config_text(m->config, "database"),
                 config_text(m->config, "identity_database")));
    return refuse_database_move(m, "已有其他数据，不予覆盖：请先移走这两个文件 (not empty)");
}

/* Makes a new backup due at once. The backup journal (the writes since the last backup) cannot be
 * replayed onto a backup that was made with the other database engine. */
static enum gz_err make_next_backup_due_now(const struct database_move *m)
{
    const char         *folder = config_text(m->config, "folder");
    const char         *database = config_text(m->config, "database");
    struct backup_state known;
    if (backup_journal_state_dir_exists(database)) TRY(backup_journal_force_fresh_start(database));
    backup_state_read(folder, &known);
    if (known.first_start_s == 0) return GZ_OK;
    struct backup_state kept = {.first_start_s = known.first_start_s,
                                .generation = known.generation};
    memcpy(kept.backup_folder_id, known.backup_folder_id, sizeof kept.backup_folder_id);
    return backup_state_write(folder, &kept);
}

/* Moves the data from SQLite to PostgreSQL or back. The source stays marked as the database in use
 * until the very last step, so that a half-copied database is never used. */
static enum gz_err move_all_data(struct database_move *m, enum store_engine from)
{
    TRY(process_read_genesis(config_text(m->config, "genesis"), &m->genesis));
    TRY(open_existing_database(m, from, &m->move.from));
    TRY(db_move_check_not_left(m->move.from, &m->why));
    TRY(open_source_encrypted_stores(m));
    TRY(store_engine_note(m->config, from, &m->why));
    TRY(process_open_engine(m->config, m->target_engine, DB_MAKE, &m->move.to, &m->why));
    TRY(db_move_begin(&m->move));
    TRY(copy_and_verify_database(m));
    TRY(check_moved_records(m));
    TRY(db_move_commit(&m->move));
    TRY(make_next_backup_due_now(m));
    TRY(store_engine_note(m->config, m->target_engine, &m->why));
    if (db_move_mark_source_abandoned(&m->move) != GZ_OK)
        fputs("未能在 PostgreSQL 的旧库上注明已迁出：请尽早删除该库\n", stderr);
    return GZ_OK;
}

static enum gz_err move_database(struct database_move *m)
{
    const enum store_engine from = m->target_engine == STORE_SQLITE ? STORE_POSTGRES : STORE_SQLITE;
    enum store_engine       now = STORE_NOWHERE;
    TRY(store_engine_find(m->config, &now, &m->why));
    if (now != m->target_engine) TRY(move_all_data(m, from));
    printf(now == m->target_engine ? "数据已在 %s 中，未作改动 (there already)\n"
                                   : "已迁到 %s (moved)\n",
           engine_names[m->target_engine]);
    if (m->target_engine == STORE_SQLITE)
        puts("  从配置中去掉 database_url 与 database_password_file。");
    printf("  启动进程，立即备份：此前的备份只能恢复到迁移之时。\n"
           "  新备份通过检验后，删除 %s 一侧留下的旧库：主密钥更换以前，其中的内容仍可解密。\n",
           engine_names[from]);
    return GZ_OK;
}

/* --- The entry point of guzheng database ------------------------------------------------------ */

static enum gz_err run_database_command(struct database_move *m)
{
    TRY(process_read_either_config(m->config_path, &m->config, &m->why));
    if (store_engine_configured(m->config) != STORE_POSTGRES)
        return refuse_database_move(
            m, "配置中缺少 database_url：请先填写；迁回 SQLite 的，迁移完成后再删除");
    TRY(lock_out_running_service(m));
    m->move = (struct db_move){.ctx = m, .progress = print_move_progress, .why = &m->why};
    return m->target_engine == STORE_NOWHERE ? open_and_compare_databases(m) : move_database(m);
}

static bool parse_database_command(int argc, char **argv, struct database_move *m)
{
    const bool                  moves = strcmp(argv[0], "move") == 0;
    const char                 *to = "";
    const struct command_option options[] = {
        {"config", .text = &m->config_path},
        {"to", .text = &to, .is_refused = !moves},
        {"with-damage", .flag = &m->accepts_damage, .is_refused = !moves},
        {0}};
    if (!options_parse(argc, argv, options)) return false;
    m->target_engine = store_engine_decode(bytes_str(to));
    return optind == argc && m->config_path != NULL &&
           (moves ? m->target_engine != STORE_NOWHERE : strcmp(argv[0], "compare") == 0);
}

int command_database(int argc, char **argv)
{
    DEFER(database_move_fini) struct database_move m = {.journal_lock_fd = -1};
    if (strcmp(argv[argc - 1], "--help") == 0) return fputs(usage, stdout) < 0;
    if (argc < 2 || !parse_database_command(argc - 1, argv + 1, &m))
        return print_usage_and_fail(usage);
    setlinebuf(stdout);
    const enum gz_err e = run_database_command(&m);
    if (e == GZ_OK) return STATUS_OK;
    if (m.why.n == 0) fprintf(stderr, "guzheng database: %s\n", error_text(e));
    else fprintf(stderr, "guzheng database: %.*s", (int)m.why.n, (const char *)m.why.p);
    if (m.target_engine != STORE_NOWHERE)
        fputs("迁移未完成：排除原因后重新执行 (not moved)\n", stderr);
    return STATUS_REFUSED;
}
