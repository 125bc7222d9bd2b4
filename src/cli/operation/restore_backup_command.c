/* guzheng restore: restores a backup. With --old-is-off, records the operator's confirmation that
 * no other copy of a restored bank is running. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/evidence/confirm_old_off.h"
#include "app/operation/journal.h"
#include "base/text.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/operation/init_recovery_keys.h"
#include "cli/operation/packaged_service.h"
#include "cli/operation/restore_backup_file.h"
#include "cli/print_usage_error.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/invoking_user.h"
#include "host/json_ref.h"
#include "host/command_line_options.h"
#include "log/comeback.h"
#include "process/pair_config.h"
#include "process/move_restored_data_to_shared_folder.h"
#include "process/process_store.h"
#include "store/evidence/audit.h"

enum { STATUS_REFUSED = 1, PATH_SIZE = 1024 };

static const char usage[] =
    "usage: guzheng restore FILE --key F --by NAME\n"
    "       guzheng restore FILE --folder NEW --key F\n"
    "                       [--journal FOLDER [--up-to-gap] | --without-journal]\n"
    "                       [--sum HEX] [--keys-from FOLDER] [--files-only]\n"
    "       guzheng restore --old-is-off FOLDER [--by NAME] [--if-needed]\n"
    "  不带 --folder 的，在装有软件包的主机上以 root 恢复单独启动的银行，并启动服务；\n"
    "  --key 是任一恢复密钥，--by 是确认原主机不会再启动的人。\n"
    "  带 --folder 的，将 guzheng backup 写出的 FILE 恢复到空目录 NEW，并说明后续步骤。"
    "请以进程的用户运行。\n"
    "  FILE 也可以是存放备份的目录：选用与备份流水衔接的一份，没有流水的选用最新的一份。\n"
    "  --key F              backup_keys 中任一公钥的私钥\n"
    "  --journal FOLDER     备份流水的目录：补齐备份之后受理的全部内容\n"
    "  --up-to-gap          流水有缺口时，只恢复到缺口之前\n"
    "  --without-journal    放弃备份流水及备份之后受理的内容。本项和 --journal 都未给出的，\n"
    "                       只作试恢复：备份流水中有更晚的写入时，进程拒绝启动\n"
    "  --files-only         PostgreSQL 完好，仅进程所在的机器损毁："
    "恢复数据库之外的全部内容\n"
    "  --keys-from FOLDER   封存主密钥的目录：销毁贷款之前的备份，据此拒绝\n"
    "  --sum HEX            备份的清单摘要，见日报或 guzheng backup 的输出；"
    "不一致则不恢复\n"
    "  银行由旧副本恢复后，如原副本仍在运行，两个副本同时写入，账本将永久分叉，已加入的法院随即停止共签。\n"
    "  因此恢复的副本暂不存证（数据接收不受影响），待人工确认：无其他副本在运行，"
    "也不会再启动。\n"
    "  --old-is-off FOLDER  确认；FOLDER 是银行进程的目录（其中有 config.yaml），进程是否在运行\n"
    "                       均可。运行中的进程数秒内自动继续\n"
    "  --by NAME            确认人，记入操作日志；默认为当前系统用户\n"
    "  --if-needed          进程未发现自己是恢复的副本时，不作改动，退出码也为 0\n"
    "退出码：0 已恢复或已确认（含此前已确认），1 被拒绝，或无待确认事项（未作改动），2 参数错误\n";

struct restore_command_options {
    /* For --old-is-off: the restored folder, and who confirms that the old server is off. */
    const char                   *folder, *confirmed_by;
    struct backup_restore_options restore;
    bool                          is_only_if_needed, help;
};

static bool is_absent_or_name(const char *text)
{
    return text == NULL || (text_says_something(bytes_str(text)) && strlen(text) <= AUDIT_TEXT_MAX);
}

static bool parse_restore_options(int argc, char **argv, struct restore_command_options *o)
{
    bool                        is_up_to_gap = false;
    const struct command_option options[] = {
        {"old-is-off", .text = &o->folder},
        {"by", .text = &o->confirmed_by},
        {"if-needed", .flag = &o->is_only_if_needed},
        {"folder", .text = &o->restore.target_folder},
        {"key", .text = &o->restore.private_key_path},
        {"sum", .text = &o->restore.expected_checksum},
        {"journal", .text = &o->restore.journal_folder},
        {"up-to-gap", .flag = &is_up_to_gap},
        {"without-journal", .flag = &o->restore.abandons_journal},
        {"keys-from", .text = &o->restore.custodian_folder},
        {"files-only", .flag = &o->restore.is_files_only},
        {"help", .flag = &o->help},
        {0}};
    if (!options_parse(argc, argv, options)) return false;
    o->restore.gap_rule = is_up_to_gap ? JOURNAL_UP_TO_GAP : JOURNAL_REFUSE_GAP;
    if (o->help) return true;
    if (o->restore.abandons_journal && (o->restore.journal_folder != NULL || optind == argc))
        return false;
    if (optind < argc) {
        o->restore.backup_path = argv[optind];
        const char *target = o->restore.target_folder;
        return optind + 1 == argc && o->folder == NULL && !o->is_only_if_needed &&
               o->restore.private_key_path != NULL &&
               (target == NULL ? is_absent_or_name(o->confirmed_by)
                               : target[0] != 0 && o->confirmed_by == NULL);
    }
    return o->restore.target_folder == NULL && o->restore.private_key_path == NULL &&
           o->restore.journal_folder == NULL && !o->restore.is_files_only && o->folder != NULL &&
           o->folder[0] != 0 && is_absent_or_name(o->confirmed_by);
}

static enum gz_err refuse_restore(enum gz_err e, const char *sentence, struct buf *why)
{
    why->n = 0;
    TRY(buf_add_str(why, sentence));
    return e;
}

static enum gz_err read_restored_bank_config(const char *folder, struct config **out,
                                             struct buf *why)
{
    struct stat st;
    char        path[PATH_SIZE];
    if (stat(folder, &st) != 0)
        return refuse_restore(GZ_MISSING, "目录不存在，请核对 --old-is-off 所给的路径", why);
    if (path_join(folder, "config.yaml", path, sizeof path) != GZ_OK) return GZ_LIMIT;
    if (access(path, R_OK) != 0 && errno == EACCES)
        return refuse_restore(GZ_DENIED, "无权读取该目录：请以银行进程的用户或 root 运行", why);
    if (stat(path, &st) != 0)
        return refuse_restore(
            GZ_MISSING, "该目录不是银行进程的目录：其中缺少 config.yaml，请给出银行进程的目录",
            why);
    if (config_read(path, bank_config, bank_config_n, out, why) != GZ_OK)
        return refuse_restore(
            GZ_MALFORMED,
            "其中的 config.yaml 不是银行进程的配置，或有错：请给出银行进程的目录；有错的，"
            "guzheng bank 启动时逐项列出",
            why);
    return GZ_OK;
}

/* A bank forgets its restore once it has caught up, so the audit trail is asked. That counts only
 * while the bank runs: a stopped one may be an old copy, which learns this after its start. */
static enum gz_err find_earlier_confirmation(const struct config *config, bool *out,
                                             struct buf *why)
{
    DEFER(db_close) struct db *db = NULL;
    if (!bank_client_is_answered(config_text(config, "socket"))) return GZ_OK;
    TRY(process_open_database(config, &db, why));
    return confirm_old_off_was_given(db, out);
}

/* A script that repeats the command until it succeeds must not stop before anything is confirmed.
 */
static enum gz_err explain_that_nothing_waits(const struct restore_command_options *o,
                                              const struct config                  *config,
                                              const struct comeback *comeback, struct buf *why)
{
    bool is_confirmed = comeback->noticed_s != 0;
    if (!is_confirmed) TRY(find_earlier_confirmation(config, &is_confirmed, why));
    const char *sentence =
        is_confirmed ? "已确认，无需再次确认。如存证仍未恢复，请用 guzheng status 查看原因"
                     : "无待确认事项，未作改动。刚恢复的副本请先启动：与法院核对后如需确认，"
                       "guzheng status 将给出提示";
    if (!is_confirmed && !o->is_only_if_needed) return refuse_restore(GZ_MISSING, sentence, why);
    fprintf(stderr, "guzheng restore: %s\n", sentence);
    return GZ_OK;
}

static enum gz_err record_that_old_server_is_off(const struct restore_command_options *o,
                                                 struct buf                           *why)
{
    DEFER(config_free) struct config *config = NULL;
    DEFER(db_close) struct db        *db = NULL;
    const char *by = o->confirmed_by != NULL ? o->confirmed_by : invoking_user_login_name();
    TRY(read_restored_bank_config(o->folder, &config, why));
    const char *folder = pair_state_folder(config);
    TRY(pair_move_restored_data_to_shared_folder(config, why));
    struct comeback comeback = {0};
    TRY(comeback_read(folder, &comeback));
    /* This comes before the database is opened, because a bank that never ran has none. */
    if (!comeback_waits(&comeback)) return explain_that_nothing_waits(o, config, &comeback, why);
    TRY(process_open_database(config, &db, why));
    TRY(journal_try(db, why));
    TRY(confirm_old_off(folder, db, bytes_str(by), clock_now()));
    printf("已确认无其他副本在运行（%s），已记入操作日志。银行进程将自动继续；"
           "guzheng status 说明是否还须 guzheng import\n",
           by);
    return GZ_OK;
}

static int report_restore(enum gz_err e, const struct buf *why)
{
    if (e == GZ_OK) return STATUS_OK;
    if (why->n > 0) fprintf(stderr, "guzheng restore: %.*s\n", (int)why->n, (const char *)why->p);
    else fprintf(stderr, "guzheng restore: %s\n", error_text(e));
    return STATUS_REFUSED;
}

/* --- A bank alone, with one command ----------------------------------------------------------- */

static int restore_and_confirm(void *ctx)
{
    DEFER(buf_fini) struct buf     why = {0};
    struct restore_command_options o = *(const struct restore_command_options *)ctx;
    char                           journal[PATH_MAX];
    o.folder = o.restore.target_folder = INIT_BANK_FOLDER;
    /* The service's user works in another folder. */
    if (o.restore.journal_folder != NULL && realpath(o.restore.journal_folder, journal) != NULL)
        o.restore.journal_folder = journal;
    enum gz_err e = restore_for_service(&o.restore, &why);
    if (e == GZ_OK) e = record_that_old_server_is_off(&o, &why);
    return report_restore(e, &why);
}

/* A bank from init-bank has a gateway and perhaps a node of its own, which come first. */
static bool is_restored_bank_from_start(void)
{
    DEFER(json_unref) json_t *setup = json_load_file(INIT_BANK_FOLDER "/setup.json", 0, NULL);
    return json_object_get(setup, "bank") != NULL;
}

/* The new host has no gateway yet, so `start` is told the address again. */
static int start_restored_bank(void)
{
    DEFER(config_free) struct config *config = NULL;
    DEFER(buf_fini) struct buf        why = {0};
    char              command[] = "start", option[] = "--pages", url[PROCESS_URL_MAX + 1];
    char             *arguments[] = {command, option, url, NULL};
    const enum gz_err e = read_restored_bank_config(INIT_BANK_FOLDER, &config, &why);
    if (e != GZ_OK) return report_restore(e, &why);
    (void)snprintf(url, sizeof url, "%s", config_text(config, "pages_url"));
    const bool has_gateway = bytes_starts(bytes_str(url), BYTES_LIT("https://"));
    optind = 0; /* Makes getopt begin again. */
    const int status = command_start(has_gateway ? (int)COUNT_OF(arguments) - 1 : 1, arguments);
    if (status != STATUS_OK)
        fprintf(stderr, "guzheng restore: 数据已恢复。排除上述原因后，请执行 guzheng start%s%s\n",
                has_gateway ? " --pages " : "", has_gateway ? url : "");
    return status;
}

static int restore_packaged_bank(struct restore_command_options *o)
{
    if (o->confirmed_by == NULL) {
        fputs("guzheng restore: 请确认原主机不会再启动，并用 --by 给出确认人的姓名；"
              "恢复到指定目录的，请改用 --folder\n",
              stderr);
        return STATUS_USAGE;
    }
    if (access(INIT_BANK_FOLDER "/config.yaml", F_OK) == 0) {
        fputs(
            "guzheng restore: 本机已有银行，未作改动。确要以备份取代它的，请先执行 systemctl stop "
            "guzheng-bank，再移走 " INIT_BANK_FOLDER " 和 " INIT_MASTER_FOLDER "/bank\n",
            stderr);
        return STATUS_REFUSED;
    }
    const int status = packaged_service_fork(restore_and_confirm, o);
    if (status != STATUS_OK) return status;
    if (is_restored_bank_from_start()) return start_restored_bank();
    puts("请按《备份与恢复》中“恢复银行主机”的第 8 步起，启用网关并启动服务");
    return STATUS_OK;
}

int command_restore(int argc, char **argv)
{
    DEFER(buf_fini) struct buf     why = {0};
    struct restore_command_options o = {0};
    if (!parse_restore_options(argc, argv, &o)) return print_usage_and_fail(usage);
    if (o.help) return fputs(usage, stdout) < 0;
    if (o.restore.backup_path == NULL)
        return report_restore(record_that_old_server_is_off(&o, &why), &why);
    if (o.restore.target_folder == NULL) return restore_packaged_bank(&o);
    return report_restore(restore_from_backup_file(&o.restore, &why), &why);
}
