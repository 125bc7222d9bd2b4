#include "cli/operation/service_shutdown_commands.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "app/operation/backup_reader.h"
#include "base/refusal.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/print_usage_error.h"
#include "host/file.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/command_line_options.h"

#define WORD(text) ((char[]){text}) /* A writable string, since argv is not const. */

enum { EXPORT_INCOMPLETE = 1, EXPORT_NO_ANSWER = 4, REHEARSAL_ARGS_MAX = 32 };

const char exit_work_usage[] =
    "usage: guzheng exit export --folder F [--socket PATH]\n"
    "       guzheng exit open FILE --key KEY --folder NEW\n"
    "       guzheng exit --rehearse --folder NEW [--loans N] [--by NAMES] [--socket PATH]\n"
    "  export      导出每位客户的证据包、留存清单、全部证书和档案，均加密封存\n"
    "  open        保管人用本人的私钥解密导出的 evidence.gzexport；无须银行进程\n"
    "  --rehearse  在虚构的银行上演练退出的全过程；选项和报告同 guzheng drill run\n";

static bool has_argument(int argc, char **argv, const char *argument)
{
    for (int i = 1; i < argc; i++)
        if (strcmp(argv[i], argument) == 0) return true;
    return false;
}

bool is_service_shutdown_subcommand(int argc, char **argv)
{
    if (argc < 2 || has_argument(argc, argv, "--help")) return false;
    return strcmp(argv[1], "export") == 0 || strcmp(argv[1], "open") == 0 ||
           has_argument(argc, argv, "--rehearse");
}

/* Runs another command in this process. `argv` is its argv and ends with NULL. */
static int run_command_in_process(int (*command)(int, char **), char **argv)
{
    int n = 0;
    while (argv[n] != NULL) n++;
    optind = 0;
    return command(n, argv);
}

static int rehearse_service_shutdown(int argc, char **argv)
{
    char *arguments[REHEARSAL_ARGS_MAX] = {WORD("drill"), WORD("run"), WORD("exit")};
    int   n = 3;
    if (argc == 2 || argc > REHEARSAL_ARGS_MAX - n) return print_usage_and_fail(exit_work_usage);
    for (int i = 1; i < argc; i++)
        if (strcmp(argv[i], "--rehearse") != 0) arguments[n++] = argv[i];
    return run_command_in_process(command_drill, arguments);
}

static void print_data_export_counts(const json_t *report)
{
    static const char *const rows[][2] = {{"records", "记录"},
                                          {"unverified", "未通过核验的记录"},
                                          {"packages", "客户的证据包"},
                                          {"failed_packages", "未能生成的证据包"},
                                          {"partial_packages", "须人工补充的证据包"},
                                          {"without_customer", "须人工交付的贷款"},
                                          {"kept", "继续保存的事项"},
                                          {"unlisted", "保存期限不明的事项"}};
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        printf("%s：%lld\n", rows[i][1], json_member_int(report, rows[i][0]));
}

static int back_up_into_export_folder(char *folder, const char *socket)
{
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s", socket == NULL ? "" : socket);
    char *option = socket == NULL ? NULL : WORD("--socket");
    char *arguments[] = {WORD("backup"), WORD("--to"), folder, option, path, NULL};
    return run_command_in_process(command_backup, arguments);
}

static int export_all_bank_data(const char *folder_argument, const char *socket)
{
    DEFER(bank_client_close) struct bank_client *bank = NULL;
    char                                         folder[PATH_MAX];
    if (folder_make(folder_argument, 0700) != GZ_OK || realpath(folder_argument, folder) == NULL) {
        fprintf(stderr, "guzheng exit: 无法建立目录 %s，请另行指定\n", folder_argument);
        return STATUS_USAGE;
    }
    DEFER(json_unref) json_t *report = NULL, *request = json_pack("{ss}", "folder", folder);
    enum gz_err               e = bank_client_open(socket, &bank);
    if (e == GZ_OK) e = bank_client_call(bank, "/control/export", request, &report);
    if (e != GZ_OK) return e == GZ_IO ? EXPORT_NO_ANSWER : EXPORT_INCOMPLETE;
    print_data_export_counts(report);
    if (!json_member_bool(report, "passed")) {
        fprintf(stderr, "guzheng exit: 请处理 %s/problems.txt 中的各项，再重新导出\n",
                folder_argument);
        return EXPORT_INCOMPLETE;
    }
    const int status = back_up_into_export_folder(folder, socket);
    if (status != STATUS_OK) fputs("guzheng exit: 档案未封存。请排除原因，再重新导出\n", stderr);
    else if (!json_member_bool(report, "is_final"))
        puts("导出完成。本行仍在接收数据，终止服务后须重新导出。");
    else printf("导出完成。签署时填写的报告编号：%s\n", json_member_str(report, "number"));
    return status;
}

static enum gz_err decrypt_and_unpack_export(const char *file, const struct unwrap_key *key,
                                             const char *folder, struct buf *why)
{
    DEFER(backup_reader_fini) struct backup_reader o = BACKUP_READER_NONE;
    const _Atomic bool                             is_over = false;
    TRY(backup_reader_read_label(&o, file, why));
    TRY(backup_reader_unlock(&o, &(struct envelope_decryption_key){.key = key}, why));
    const enum gz_err e = backup_unpack(o.envelope, &o.label, folder, &is_over, &o.content);
    if (e == GZ_OK) return GZ_OK;
    return refuse(why, e,
                  e == GZ_MISSING || e == GZ_MISMATCH ? "文件不完整或已损坏，请重新复制"
                                                      : "读写失败，请检查磁盘及其剩余空间");
}

static int decrypt_export_to_folder(const char *file, const char *key_path, const char *folder)
{
    DEFER(unwrap_key_close) struct unwrap_key *key = NULL;
    DEFER(buf_fini) struct buf                 why = {0};
    if (unwrap_key_open(key_path, &key) != GZ_OK) {
        fprintf(stderr, "guzheng exit: %s 无法读取，或不是保管人的私钥\n", key_path);
        return STATUS_USAGE;
    }
    if (mkdir(folder, 0700) != 0) {
        fprintf(stderr, "guzheng exit: 目录 %s 已存在或无法建立，请另行指定\n", folder);
        return STATUS_USAGE;
    }
    if (decrypt_and_unpack_export(file, key, folder, &why) != GZ_OK) {
        fprintf(stderr, "guzheng exit: %.*s\n", (int)why.n, why.n == 0 ? "" : (const char *)why.p);
        (void)!folder_remove(folder);
        return EXPORT_INCOMPLETE;
    }
    printf("已解密到 %s。其中有未加密的个人信息，交付后请删除。\n", folder);
    return STATUS_OK;
}

int service_shutdown_run_command(int argc, char **argv)
{
    const char *folder = NULL, *socket = NULL, *key = NULL;
    const bool  is_opening = strcmp(argv[1], "open") == 0;
    if (has_argument(argc, argv, "--rehearse")) return rehearse_service_shutdown(argc, argv);
    const struct command_option options[] = {
        {"folder", .text = &folder}, {"socket", .text = &socket}, {"key", .text = &key}, {0}};
    if (!options_parse(argc, argv, options)) return print_usage_and_fail(exit_work_usage);
    if (folder == NULL || folder[0] == 0 || argc - optind != (is_opening ? 2 : 1) ||
        is_opening != (key != NULL))
        return print_usage_and_fail(exit_work_usage);
    return is_opening ? decrypt_export_to_folder(argv[optind + 1], key, folder)
                      : export_all_bank_data(folder, socket);
}
