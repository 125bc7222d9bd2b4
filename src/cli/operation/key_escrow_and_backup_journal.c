/* guzheng keepers manages the escrow file, an encrypted copy of the master keys for their
 * custodians. guzheng journal manages the backup journal, a copy of the writes since the last
 * backup. A bank or court platform keeps both on a separate disk. */
#include <inttypes.h>
#include <stdio.h>

#include "base/refusal.h"
#include "cli/commands.h"
#include "cli/print_usage_error.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/command_line_options.h"
#include "process/court_config.h"
#include "process/process_journal.h"
#include "process/process_store.h"
#include "store/db/db_server.h"

enum { STATUS_REFUSED = 1 };

static const char escrow_usage[] =
    "usage: guzheng keepers seal    --config F [--to FOLDER] [--court]\n"
    "       guzheng keepers recover --config F --key FILE [--from FOLDER] [--court]\n"
    "  两把主密钥封存在一个文件 (" KEEPER_FILE ") 里，keeper_keys 所列的两名保管人\n"
    "  均可单独打开。备份不含主密钥：恢复后从该文件取回。\n"
    "  seal     封存当前的主密钥，取代上一份。有 journal_folder 的，"
    "进程每次启动和销毁时自动执行\n"
    "  recover  取回主密钥，放到配置所写的位置；--key 是一名保管人的私钥\n"
    "  --to, --from  该文件所在的目录，在另一块磁盘上；默认是 journal_folder\n"
    "  --court  F 是法院受理平台的配置\n"
    "退出码：0 已完成，1 被拒绝或执行失败，2 参数错误\n";

static const char journal_usage[] =
    "usage: guzheng journal try   --config F [--court]\n"
    "       guzheng journal renew --config F [--court]\n"
    "  备份流水 (journal_folder)：每次写入先在另一台机器上落盘，再返回响应。"
    "进程运行与否均可。\n"
    "  try    立即试写一次，失败时说明原因\n"
    "  renew  放弃原有的流水，重新开始：用于其磁盘已丢失，或确要放弃其中较新的写入 "
    "(journal_ahead)；\n         此后须立即备份\n"
    "  --court  F 是法院受理平台的配置\n"
    "退出码：0 已完成，1 执行失败，2 参数错误\n";

struct key_escrow_command_state {
    const char    *config_path, *folder, *key_path;
    bool           is_court;
    struct config *config;
    struct db     *db;
    struct vault  *vaults[SIDES];
    struct keepers custodians;
    struct buf     why;
};
static void key_escrow_command_state_fini(struct key_escrow_command_state *c)
{
    for (size_t i = 0; i < SIDES; i++) vault_close(&c->vaults[i]);
    db_close(&c->db);
    config_free(&c->config);
    buf_fini(&c->why);
}

static enum gz_err refuse_key_escrow_command(struct key_escrow_command_state *c, const char *reason)
{
    return refusef(&c->why, GZ_DENIED, "%s\n", reason);
}

static enum gz_err open_database(struct key_escrow_command_state *c)
{
    return process_open_database(c->config, &c->db, &c->why);
}

/* --- Writing and reading the escrow copy of the master keys ----------------------------------- */

static enum gz_err choose_escrow_folder(struct key_escrow_command_state *c)
{
    TRY(process_read_keepers(c->config, &c->custodians, &c->why));
    if (c->folder == NULL) c->folder = c->custodians.folder;
    if (c->folder[0] != 0) return GZ_OK;
    return refuse_key_escrow_command(c, "配置中缺少 journal_folder：用 --to 或 --from 指明目录");
}

static enum gz_err print_master_key_version_and_escrow_path(struct key_escrow_command_state *c,
                                                            const char *action_text)
{
    struct vault_state state;
    TRY(vault_state_get(c->db, SIDE_BUSINESS, &state));
    printf("第 %" PRIu64 " 代主密钥%s：%s/" KEEPER_FILE "\n", state.generation, action_text,
           c->folder);
    return GZ_OK;
}

/* Writes the escrow file, an encrypted copy of the master keys for their custodians. Only one such
 * file may exist, because a stray copy of old master keys would make erased loans readable
 * again. */
static enum gz_err write_key_escrow_file(struct key_escrow_command_state *c)
{
    struct keepers custodians;
    TRY(process_read_keepers(c->config, &custodians, &c->why));
    if (!keepers_are_named(&custodians))
        return refuse_key_escrow_command(c, "配置中缺少 keeper_keys：请先填写两名保管人的公钥");
    if (c->folder != NULL && custodians.folder[0] != 0)
        return refuse_key_escrow_command(c, "主密钥仅封存一份，位于 journal_folder：请勿指定 --to");
    TRY(choose_escrow_folder(c));
    TRY(path_join("", c->folder, custodians.folder, sizeof custodians.folder));
    TRY(open_database(c));
    TRY(journal_try(c->db, &c->why));
    TRY(process_open_vaults(c->config, c->db, c->vaults, &c->why));
    TRY(keeper_file_seal(&custodians, c->vaults, c->db, &c->why));
    return print_master_key_version_and_escrow_path(c, "已封存给两名保管人");
}

/* Opens a database that was restored from backup. Continuous backup stays off, because the old
 * server may still be writing to the same backup location. */
static enum gz_err open_restored_database(struct key_escrow_command_state *c)
{
    const enum gz_err e = process_open_store(c->config, DB_MIGRATE, &c->db, &c->why);
    if (e != GZ_MISSING) return e;
    return refuse_key_escrow_command(c, "尚无数据库：先恢复备份 (guzheng restore)，再取回主密钥");
}

static enum gz_err recover_keys_from_escrow(struct key_escrow_command_state *c)
{
    DEFER(unwrap_key_close) struct unwrap_key *key = NULL;
    struct vault_options                       o[SIDES];
    TRY(choose_escrow_folder(c));
    if (unwrap_key_open(c->key_path, &key) != GZ_OK)
        return refuse_key_escrow_command(
            c, "--key 无法读取，或不是 keygen --purpose backup 生成的私钥");
    TRY(open_restored_database(c));
    process_vault_options(c->config, o);
    const struct master_source masters[SIDES] = {o[0].master, o[1].master};
    TRY(keeper_file_recover(c->folder, key, c->db, masters, &c->why));
    return print_master_key_version_and_escrow_path(c, "已取回，出自");
}

/* --- Testing and restarting the continuous backup --------------------------------------------- */

static enum gz_err open_database_with_backup_journal(struct key_escrow_command_state *c)
{
    if (config_text(c->config, "journal_folder")[0] != 0) return open_database(c);
    return refuse_key_escrow_command(c, "配置中缺少 journal_folder");
}

static enum gz_err test_backup_journal(struct key_escrow_command_state *c)
{
    TRY(open_database_with_backup_journal(c));
    TRY(journal_try(c->db, &c->why));
    const struct wal_archive_status rows = backup_journal_check_wal_archive(c->db);
    const bool                      is_unbacked = rows.state == JOURNAL_WAL_NO_BACKUP;
    if (db_is_on_server(c->db) && !is_unbacked && wal_archive_problem_text(rows) != NULL)
        return refuse_key_escrow_command(c, wal_archive_problem_text(rows));
    puts(backup_journal_get_health(c->db).has_backup && !is_unbacked
             ? "备份流水可写入，与最近一次备份衔接"
             : "备份流水可写入，但尚无与之衔接的备份：请运行 guzheng backup");
    return GZ_OK;
}

/* Starts a new log of the writes since the last backup, after the old log was lost. Also rewrites
 * the escrow copy of the master keys, which was on the same disk. */
static enum gz_err start_new_backup_journal(struct key_escrow_command_state *c)
{
    struct keepers custodians;
    TRY(process_read_keepers(c->config, &custodians, &c->why));
    TRY(open_database_with_backup_journal(c));
    if (journal_try(c->db, &c->why) == GZ_OK)
        return refuse_key_escrow_command(c, "备份流水完好且可写入：无需重新开始");
    c->why.n = 0;
    TRY(backup_journal_start_over(c->db, &c->why));
    puts("备份流水已重新开始。此前的备份无法与之衔接：请立即运行 guzheng backup");
    if (!keepers_are_named(&custodians) && !db_is_on_server(c->db)) return GZ_OK;
    TRY(process_open_vaults(c->config, c->db, c->vaults, &c->why));
    backup_journal_save_write_position_in_db(c->db, c->vaults[SIDE_BUSINESS]);
    if (!keepers_are_named(&custodians)) return GZ_OK;
    TRY(choose_escrow_folder(c));
    TRY(keeper_file_seal(&custodians, c->vaults, c->db, &c->why));
    return print_master_key_version_and_escrow_path(c, "已封存给两名保管人");
}

/* --- The entry points of guzheng keepers and guzheng journal ---------------------------------- */

/* How a subcommand uses the master keys' escrow file. A subcommand that writes it accepts --to. One
 * that reads it accepts --from and needs --key. */
enum escrow_file_use { ESCROW_UNUSED, ESCROW_WRITTEN, ESCROW_READ };

static const struct escrow_subcommand {
    const char          *command, *subcommand;
    enum escrow_file_use escrow_use;
    enum gz_err (*run)(struct key_escrow_command_state *c);
} verbs[] = {
    {"keepers", "seal", ESCROW_WRITTEN, write_key_escrow_file},
    {"keepers", "recover", ESCROW_READ, recover_keys_from_escrow},
    {"journal", "try", ESCROW_UNUSED, test_backup_journal},
    {"journal", "renew", ESCROW_UNUSED, start_new_backup_journal},
};

static const struct escrow_subcommand *find_escrow_subcommand(int argc, char **argv)
{
    for (size_t i = 0; i < COUNT_OF(verbs) && argc > 1; i++)
        if (strcmp(verbs[i].command, argv[0]) == 0 && strcmp(verbs[i].subcommand, argv[1]) == 0)
            return &verbs[i];
    return NULL;
}

static bool parse_escrow_options(int argc, char **argv, enum escrow_file_use escrow_use,
                                 struct key_escrow_command_state *c)
{
    const bool writes = escrow_use == ESCROW_WRITTEN, reads = escrow_use == ESCROW_READ;
    const struct command_option options[] = {{"config", .text = &c->config_path},
                                             {"court", .flag = &c->is_court},
                                             {"to", .text = &c->folder, .is_refused = !writes},
                                             {"from", .text = &c->folder, .is_refused = !reads},
                                             {"key", .text = &c->key_path, .is_refused = !reads},
                                             {0}};
    if (!options_parse(argc, argv, options)) return false;
    const bool lacks_key = reads && c->key_path == NULL;
    return optind == argc && c->config_path != NULL && !lacks_key;
}

static int run_escrow_or_journal_command(int argc, char **argv, const char *usage)
{
    DEFER(key_escrow_command_state_fini) struct key_escrow_command_state c = {0};
    const struct escrow_subcommand *verb = find_escrow_subcommand(argc, argv);
    if (strcmp(argv[argc - 1], "--help") == 0) return fputs(usage, stdout) < 0;
    if (verb == NULL || !parse_escrow_options(argc - 1, argv + 1, verb->escrow_use, &c))
        return print_usage_and_fail(usage);
    enum gz_err e = config_read(c.config_path, c.is_court ? court_config : bank_config,
                                c.is_court ? court_config_n : bank_config_n, &c.config, &c.why);
    if (e == GZ_OK) e = verb->run(&c);
    if (e == GZ_OK) return STATUS_OK;
    if (c.why.n == 0) fprintf(stderr, "guzheng %s: %s\n", argv[0], error_text(e));
    else fprintf(stderr, "guzheng %s: %.*s", argv[0], (int)c.why.n, (const char *)c.why.p);
    return STATUS_REFUSED;
}

int command_keepers(int argc, char **argv)
{
    return run_escrow_or_journal_command(argc, argv, escrow_usage);
}

int command_journal(int argc, char **argv)
{
    return run_escrow_or_journal_command(argc, argv, journal_usage);
}
