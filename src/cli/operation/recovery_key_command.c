/* guzheng recovery-key: the operator hands the recovery keys to their holders, takes them back as
 * proof that they are kept, and replaces lost ones. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/magic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "app/operation/backup_reader.h"
#include "app/operation/backup_status_file.h"
#include "app/operation/recovery_keys.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/operation/config_edit.h"
#include "cli/operation/init_recovery_keys.h"
#include "cli/operation/packaged_service.h"
#include "cli/print_usage_error.h"
#include "host/command_line_options.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "process/backup_config.h"
#include "process/pair_config.h"
#include "process/process.h"
#include "process/process_journal.h"

#define COMMAND "recovery-key"

enum { KEY_FILE_MAX = 4096, KEY_MODE = 0600 };

static const char usage[] =
    "usage: guzheng recovery-key take 目录 [--config F]\n"
    "       guzheng recovery-key return 密钥文件 [--config F]\n"
    "       guzheng recovery-key renew [--config F]\n"
    "  交接 start 和 init-bank 生成的两个恢复密钥。以 root 或银行进程的用户执行。\n"
    "  take      领取：把一个密钥写入该目录，如保管人的 U 盘。两名保管人各领取一次\n"
    "  return    交回：保管人在领取的次日或以后出示密钥，命令核对后删除服务器上的副本\n"
    "  renew     密钥遗失或从未配置备份的，生成两个新密钥并写入配置。须先停止银行\n"
    "  --config  银行的配置，默认 " INIT_BANK_FOLDER "/config.yaml\n"
    "退出码：0 已完成，1 被拒绝或执行失败，2 参数错误\n";

struct handover {
    struct init_transaction run; /* Only `renew` writes files through it. */
    struct config          *config;
    const char             *operand;
    char                    folder[PATH_MAX];
    int                     lock; /* on that folder */
    struct recovery_keys    keys;
    struct date             today;
};

static void handover_fini(struct handover *h)
{
    config_free(&h->config);
    file_close(&h->lock);
}

/* Root opens the holder's disk, but the files in the bank's folder must stay the service's. */
static enum gz_err become_owner_of_bank(const struct handover *h)
{
    struct stat st;
    if (geteuid() != 0 || stat(h->folder, &st) != 0 || st.st_uid == 0) return GZ_OK;
    return packaged_service_become_owner(&st);
}

static bool is_on_this_server(const struct handover *h, const char *path)
{
    struct stat   file, data, root;
    struct statfs kind;
    return stat(path, &file) != 0 || stat(h->folder, &data) != 0 || stat("/", &root) != 0 ||
           statfs(path, &kind) != 0 || file.st_dev == data.st_dev || file.st_dev == root.st_dev ||
           kind.f_type == TMPFS_MAGIC;
}

static void print_what_remains(const struct handover *h)
{
    static const char *const remains[RECOVERY_STATES] = {
        [RECOVERY_KEPT] = "交接已完成。请继续把密钥与备份分开保管。",
        [RECOVERY_ON_SERVER] =
            "还有一个密钥无人领取：请另一名保管人执行 guzheng " COMMAND " take。",
        [RECOVERY_AWAITED] =
            "还有密钥待交回：请在领取的次日或以后执行 guzheng " COMMAND " return。",
        [RECOVERY_UNPROVEN] = ""};
    puts(remains[recovery_keys_state(&h->keys)]);
}

/* --- take ------------------------------------------------------------------------------------- */

static enum gz_err read_server_copy(struct handover *h, const struct recovery_key *k,
                                    struct buf *out)
{
    DEFER(unwrap_key_close) struct unwrap_key *key = NULL;
    TRY(buf_reserve(out, KEY_FILE_MAX));
    if (unwrap_key_open(k->server_copy, &key) == GZ_OK &&
        unwrap_key_matches_public(key, &k->public_key) &&
        file_read(k->server_copy, KEY_FILE_MAX, out) == GZ_OK)
        return GZ_OK;
    return init_print_error(&h->run, "%s 已损坏或无权读取：已损坏的，请用 renew 更换密钥",
                            k->server_copy);
}

static enum gz_err take_key(struct handover *h)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct recovery_key             *k = recovery_keys_next_to_take(&h->keys);
    char                             path[PATH_MAX];
    if (k == NULL)
        return init_print_error(&h->run, "服务器上没有可领取的恢复密钥：已有人保管的，请用 return "
                                         "交回核对；遗失或从未配置的，请用 renew 生成");
    TRY(read_server_copy(h, k, &text));
    TRY(path_join(h->operand, strrchr(k->server_copy, '/') + 1, path, sizeof path));
    /* A USB stick's file system has no hard links, which file_create needs. */
    if (access(path, F_OK) == 0 || file_replace(path, buf_bytes(&text), KEY_MODE) != GZ_OK)
        return init_print_error(&h->run, "无法写入 %s：请给出已有的可写目录，其中不能有同名文件",
                                path);
    const bool is_here = is_on_this_server(h, path);
    k->taken_on = h->today;
    TRY(become_owner_of_bank(h));
    TRY(recovery_keys_write(&h->keys));
    printf("已领取：%s\n", path);
    if (is_here) puts("该目录在服务器上：请把文件移到保管人自己的介质，不要留在此处。");
    print_what_remains(h);
    return GZ_OK;
}

/* --- return ----------------------------------------------------------------------------------- */

/* A file that was left on the server would be lost with it. One that came today was uploaded. */
static bool has_stayed_on_server(const struct handover *h, const struct recovery_key *k)
{
    struct stat shown, own;
    if (stat(h->operand, &shown) != 0) return true;
    if (stat(k->server_copy, &own) == 0 && own.st_dev == shown.st_dev && own.st_ino == shown.st_ino)
        return true;
    return is_on_this_server(h, h->operand) &&
           date_is_before(date_in_beijing((struct time){shown.st_ctime, 0}), h->today);
}

static enum gz_err find_shown_key(struct handover *h, struct unwrap_key **shown,
                                  struct recovery_key **out)
{
    if (unwrap_key_open(h->operand, shown) != GZ_OK)
        return init_print_error(
            &h->run, "%s 无法读取，或不是完好的密钥文件：请给出领取的 .pem 文件", h->operand);
    for (*out = h->keys.keys; *out < h->keys.keys + h->keys.n; ++*out)
        if (unwrap_key_matches_public(*shown, &(*out)->public_key)) return GZ_OK;
    return init_print_error(
        &h->run, "%s 不是本行现用的恢复密钥：请另找；都已遗失的，请用 renew 更换", h->operand);
}

static enum gz_err open_newest_backup(const struct handover *h, struct unwrap_key *key,
                                      char path[BACKUP_PATH_SIZE], struct buf *why)
{
    DEFER(backup_reader_fini) struct backup_reader backup = BACKUP_READER_NONE;
    const char                                    *folder = config_text(h->config, "backup_folder");
    struct backup_label                            own = {.role = BACKUP_BANK};
    (void)snprintf(own.organisation, sizeof own.organisation, "%s",
                   config_text(h->config, "organisation"));
    if (folder[0] == 0) return refuse(why, GZ_MISSING, "配置中没有 backup_folder");
    if (backup_find_newest(folder, &own, path) != GZ_OK)
        return refusef(why, GZ_MISSING, "%s 中没有本行的备份", folder);
    TRY(backup_reader_read_label(&backup, path, why));
    const enum gz_err e =
        backup_reader_unlock(&backup, &(struct envelope_decryption_key){.key = key}, why);
    if (e != GZ_DENIED) return e;
    why->n = 0;
    return refuse(why, e, "最新的备份早于该密钥，还没有备份使用它");
}

/* The holder has shown that he keeps the key, whether or not a backup has it yet. */
static void print_what_key_opens(const struct handover *h, struct unwrap_key *shown,
                                 const char *name)
{
    DEFER(buf_fini) struct buf why = {0};
    char                       path[BACKUP_PATH_SIZE];
    printf("已核对：%s 是本行现用的恢复密钥。系统不再保存该密钥。\n", name);
    if (open_newest_backup(h, shown, path, &why) == GZ_OK)
        printf("已用它打开最新的备份 %s。\n", strrchr(path, '/') + 1);
    else
        printf(
            "尚未用它打开任何备份：%.*s。\n请在银行运行时执行 guzheng backup，再交回一次以核对。\n",
            (int)why.n, (const char *)why.p);
}

static enum gz_err return_key(struct handover *h)
{
    DEFER(unwrap_key_close) struct unwrap_key *shown = NULL;
    DEFER(buf_fini) struct buf                 why = {0};
    struct recovery_key                       *k = NULL;
    TRY(find_shown_key(h, &shown, &k));
    if (has_stayed_on_server(h, k))
        return init_print_error(
            &h->run, "%s 一直留在服务器上，会随服务器一同丢失：请保管人出示自己保存的一份",
            h->operand);
    const bool is_uploaded = is_on_this_server(h, h->operand);
    TRY(become_owner_of_bank(h));
    if (recovery_keys_give_back(&h->keys, k, h->today, &why) != GZ_OK)
        return init_print_error(&h->run, "%.*s", (int)why.n, (const char *)why.p);
    print_what_key_opens(h, shown, k->public_key.name);
    if (is_uploaded) printf("确认保管人另有一份后，请删除服务器上的 %s。\n", h->operand);
    print_what_remains(h);
    return GZ_OK;
}

/* --- renew ------------------------------------------------------------------------------------ */

static enum gz_err check_keys_may_be_renewed(struct handover *h)
{
    const size_t own_n =
        config_count(h->config, "backup_keys") + config_count(h->config, "keeper_keys");
    if (own_n > 2 * h->keys.n)
        return init_print_error(&h->run, "配置中有本行自行生成的 backup_keys 或 keeper_keys，"
                                         "未作改动：请按《密钥管理》更换");
    if (bank_client_is_answered(config_text(h->config, "socket")))
        return init_print_error(&h->run, "银行正在运行：请先停止（Ctrl-C，或 systemctl stop "
                                         "guzheng-bank），再执行本命令");
    if (recovery_keys_next_to_take(&h->keys) != NULL)
        return init_print_error(&h->run,
                                "服务器上还有恢复密钥，已有的备份要凭它打开：请用 take 领取；"
                                "确要更换的，请先把 %s/" RECOVERY_KEYS_FOLDER " 移到别处保存",
                                h->folder);
    return GZ_OK;
}

static bool has_key_named(const struct handover *h, const char *name)
{
    char file[sizeof RECOVERY_KEYS_FOLDER + KEY_NAME_MAX + 16];
    for (unsigned i = 1; i <= KEEPERS; i++) {
        (void)snprintf(file, sizeof file, RECOVERY_KEYS_FOLDER "/%s-%u.pem", name, i);
        if (init_path_exists(h->folder, file)) return true;
    }
    return false;
}

/* A killed renewal leaves keys that the configuration does not name. They are passed by and not
 * deleted, because such a file could also be the only key to an older backup. */
static void choose_key_name(const struct handover *h, char out[KEY_NAME_MAX + 1])
{
    char day[DATE_TEXT_SIZE];
    (void)snprintf(out, KEY_NAME_MAX + 1, "recovery-%s", date_encode(h->today, day));
    for (unsigned n = 2; has_key_named(h, out); n++)
        (void)snprintf(out, KEY_NAME_MAX + 1, "recovery-%s.%u", day, n);
}

static bool is_config_rewritten(const struct handover *h)
{
    DEFER(buf_fini) struct buf text = {0};
    const struct config_source old = config_source(h->config);
    return file_read(old.path, INIT_FILE_MAX, &text) == GZ_OK &&
           !bytes_eq(buf_bytes(&text), old.text);
}

/* Replacing the configuration is the one step that changes keys. Nothing older is touched before.
 */
static enum gz_err write_new_keys(struct handover *h)
{
    DEFER(json_unref) json_t *values = json_object();
    struct init_options o = {.uses_package_folders = strcmp(h->folder, INIT_BANK_FOLDER) == 0};
    char                name[KEY_NAME_MAX + 1];
    const bool          has_folder = config_text(h->config, "backup_folder")[0] != 0;
    TRY(path_join("", h->folder, o.folder, sizeof o.folder));
    choose_key_name(h, name);
    if (!has_folder) TRY(init_recovery_keys_choose_backup_folder(&h->run, &o, values));
    TRY(init_recovery_keys_write_keys(&h->run, name, &h->keys, values));
    const struct config_edit edits[] = {
        {"backup_keys", json_member_str(values, "recovery_keys")},
        {"keeper_keys", json_member_str(values, "recovery_keys")},
        {"keeper_file_with_backups", "true"},
        {"backup_folder", json_member_str(values, "backup_folder")}};
    if (config_edit_save(h->config, edits, COUNT_OF(edits) - has_folder) == GZ_OK) return GZ_OK;
    /* Only the last sync has failed. The rollback would delete keys that the file now names. */
    if (is_config_rewritten(h)) return GZ_OK;
    return init_print_error(&h->run, "无法改写 %s，未作改动：请检查磁盘和该文件",
                            config_source(h->config).path);
}

static enum gz_err renew_keys(struct handover *h)
{
    TRY(check_keys_may_be_renewed(h));
    TRY(become_owner_of_bank(h));
    h->run = init_transaction_begin(COMMAND);
    const int status = init_transaction_commit_or_undo(&h->run, write_new_keys(h));
    h->run = (struct init_transaction){.command = COMMAND, .has_refused = true};
    if (status != STATUS_OK) return GZ_MALFORMED;
    /* The backup that was last downloaded needs an old key. Without their acts, the new keys still
     * count as waiting for their holders. */
    const enum gz_err forgotten =
        backup_copy_write(pair_state_folder(h->config), &(struct backup_copy){0});
    if (recovery_keys_write(&h->keys) != GZ_OK || forgotten != GZ_OK)
        fputs("guzheng " COMMAND ": 密钥已更换，但未能记下此事：请检查磁盘\n", stderr);
    puts("已生成两个新的恢复密钥，它们不能打开此前的备份。请启动银行，它随即备份；\n"
         "再用 take 领取密钥，并重新下载或转存备份。");
    return GZ_OK;
}

/* --- The command ------------------------------------------------------------------------------ */

static enum gz_err read_handover(struct handover *h, const char *config_path)
{
    DEFER(buf_fini) struct buf why = {0};
    struct envelope_recipients readers;
    struct keepers             keepers;
    char                       path[PATH_MAX];
    if (realpath(config_path, path) == NULL)
        return init_print_error(
            &h->run, "无法读取 %s：请以 root 执行，或用 --config 给出银行的配置", config_path);
    enum gz_err e = config_read(path, bank_config, bank_config_n, &h->config, &why);
    if (e == GZ_OK) e = backup_read_public_keys(h->config, "backup_keys", &readers, &why);
    if (e == GZ_OK) e = process_read_keepers(h->config, &keepers, &why);
    if (e == GZ_OK && realpath(config_text(h->config, "folder"), h->folder) == NULL) e = GZ_MISSING;
    h->run.has_refused = e != GZ_OK;
    TRY(process_say(COMMAND, "配置文件不可用", e, &why));
    recovery_keys_read(h->folder, &readers,
                       process_is_set(h->config, "keeper_file_with_backups") ? &keepers : NULL,
                       &h->keys);
    h->today = date_in_beijing(clock_now());
    return GZ_OK;
}

/* The configuration names the folder to lock. It is read again, since the command that held the
 * lock may have changed it. */
static enum gz_err open_handover(struct handover *h, const char *config_path)
{
    TRY(read_handover(h, config_path));
    h->lock = open(h->folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (h->lock < 0 || TEMP_FAILURE_RETRY(flock(h->lock, LOCK_EX)) != 0) return GZ_IO;
    config_free(&h->config);
    return read_handover(h, config_path);
}

int command_recovery_key(int argc, char **argv)
{
    static const struct {
        const char *name;
        int         operands_n;
        enum gz_err (*run)(struct handover *h);
    } verbs[] = {{"take", 1, take_key}, {"return", 1, return_key}, {"renew", 0, renew_keys}};
    DEFER(handover_fini) struct handover h = {.run.command = COMMAND, .lock = -1};
    const char                          *config_path = INIT_BANK_FOLDER "/config.yaml";
    bool                                 help = false;
    const struct command_option          options[] = {
        {"config", .text = &config_path}, {"help", .flag = &help}, {0}};
    if (!options_parse(argc, argv, options)) return print_usage_and_fail(usage);
    if (help) return fputs(usage, stdout) < 0;
    for (size_t i = 0; i < COUNT_OF(verbs); i++) {
        if (argc - optind != 1 + verbs[i].operands_n || strcmp(argv[optind], verbs[i].name) != 0)
            continue;
        h.operand = argv[optind + 1];
        if (open_handover(&h, config_path) == GZ_OK && verbs[i].run(&h) == GZ_OK) return STATUS_OK;
        if (!h.run.has_refused) (void)init_print_error(&h.run, "未完成：请检查磁盘和权限");
        return PROCESS_FAILED;
    }
    return print_usage_and_fail(usage);
}
