/* guzheng backup: asks the running bank or court platform to make or check a backup. For a witness
 * or a node, which have no database, the command makes the backup itself. */
#include <stdio.h>
#include <unistd.h>

#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/operation/print_backup_summary.h"
#include "cli/print_usage_error.h"
#include "host/file.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/command_line_options.h"
#include "process/backup_config.h"
#include "process/court_config.h"
#include "process/process_backup.h"
#include "vault/keeper_file.h"

enum { STATUS_REFUSED = 1, STATUS_SILENT = 4 };

static const char usage[] =
    "usage: guzheng backup [--to FOLDER] [--socket PATH | --config F] [--json]\n"
    "       guzheng backup check [FILE | FOLDER] [--socket PATH | --config F] [--json]\n"
    "       guzheng court backup …                       (the same, of the courts' platform)\n"
    "  备份为一个加密文件；进程照常运行，业务不受阻塞。主密钥不在其中，须另行保管；\n"
    "  使用恢复密钥的银行除外，其备份带有封存的主密钥。\n"
    "  check     把最新的备份（或 FILE）恢复到临时目录，逐条核查，再出具并核验 100 张证书\n"
    "  --to      写入的目录，须可由进程的用户写入；默认为配置的 backup_folder\n"
    "  --socket  进程的套接字，默认 $GUZHENG_SOCKET\n"
    "  --config  进程的配置，据此确定套接字。共签进程与节点只能以此方式备份：密钥、"
    "配置与引擎的投票\n"
    "            状态；账本恢复后由其他成员取回\n"
    "  恢复见 guzheng restore --help。\n"
    "退出码：0 完成，1 备份失败或未通过（不留下文件），2 参数错误，4 进程无响应\n";

struct backup_options {
    const char *path, *socket, *config; /* `path` is the --to folder, or the backup to check. */
    bool        is_check, is_json, help;
};

static bool parse_backup_options(int argc, char **argv, struct backup_options *o)
{
    const struct command_option options[] = {
        {"to", .text = &o->path},       {"socket", .text = &o->socket},
        {"config", .text = &o->config}, {"json", .flag = &o->is_json},
        {"help", .flag = &o->help},     {0}};
    if (!options_parse(argc, argv, options)) return false;
    o->is_check = optind < argc && strcmp(argv[optind], "check") == 0;
    optind += o->is_check;
    if (o->is_check && optind < argc && o->path == NULL) o->path = argv[optind++];
    return o->help || (optind == argc && (o->socket == NULL || o->config == NULL) &&
                       (o->path == NULL || o->path[0] != 0));
}

static int print_backup_result(const struct backup_options *o, const json_t *answer)
{
    if (answer == NULL) return STATUS_REFUSED;
    if (o->is_json) return json_dumpf(answer, stdout, JSON_INDENT(1)) != 0 || putchar('\n') == EOF;
    const bool  needs_other_key = json_member_bool(answer, "needs_other_key");
    const char *verdict = needs_other_key ? "备份完好" : "备份可用";
    if (json_member_bool(answer, "needs_escrow_file"))
        verdict = "备份完好，但须与同一目录的 " KEEPER_FILE " 一起保存";
    printf("%s：%s\n", o->is_check ? verdict : "已备份", json_member_str(answer, "file"));
    backup_print_summary(answer);
    if (o->is_check)
        printf("  已恢复并核查 %lld 条记录、%lld 个原件、%lld 条存证，核验 %lld 张证书\n",
               json_member_int(answer, "records"), json_member_int(answer, "originals"),
               json_member_int(answer, "entries"), json_member_int(answer, "certificates"));
    else if (!json_member_bool(answer, "has_master_keys")) {
        if (json_member_int(answer, "generation") > 0) puts("  主密钥不在备份中，须另行保管");
    } else if (!needs_other_key) puts("  凭该文件和任一恢复密钥即可恢复");
    if (needs_other_key)
        puts("  注意：现用的恢复密钥不都能单独恢复它。请把 keeper_keys 的公钥都列入 backup_keys，"
             "重启后重新备份");
    return fflush(stdout) != 0;
}

/* --- Asking the running process to make or check a backup ------------------------------------- */

static int request_backup_from_process(const struct backup_options *o, enum socket_service service,
                                       const char *socket)
{
    DEFER(bank_client_close) struct bank_client *process = NULL;
    DEFER(json_unref) json_t                    *answer = NULL;
    char here[BACKUP_PATH_SIZE] = "", place[BACKUP_PATH_SIZE];
    if (o->path != NULL && ((o->path[0] != '/' && getcwd(here, sizeof here) == NULL) ||
                            path_join(here, o->path, place, sizeof place) != GZ_OK)) {
        fputs("guzheng backup: 路径过长，或当前目录已不存在\n", stderr);
        return STATUS_USAGE;
    }
    DEFER(json_unref) json_t *request =
        json_pack("{s:s*}", o->is_check ? "of" : "to", o->path ? place : NULL);
    const char *route = o->is_check ? "/control/backup/check" : "/control/backup";
    if (o->path != NULL && json_object_size(request) == 0) {
        fputs("guzheng backup: 路径须是 UTF-8\n", stderr);
        return STATUS_USAGE;
    }
    if (bank_client_open_to(service, socket, &process) != GZ_OK) return STATUS_SILENT;
    bank_client_word_refusals(process, o->is_check ? "备份未通过检验" : "未能备份");
    if (bank_client_call(process, route, request, &answer) == GZ_OK)
        return print_backup_result(o, answer);
    return bank_client_is_answered(socket) ? STATUS_REFUSED : STATUS_SILENT;
}

/* --- Backing up the files of a witness process or chain node ---------------------------------- */

static enum gz_err back_up_witness_or_node_files(enum backed_up_process_type role,
                                                 const struct config *c, const char *folder,
                                                 struct created_backup *out, struct buf *why)
{
    DEFER(process_genesis_fini) struct process_genesis g = {0};
    DEFER(signer_free) struct signer                  *signer = NULL;
    _Atomic bool                                       never = false;
    struct process_to_back_up                          s = {.config = c, .is_stopping = &never};
    TRY(backup_read_public_keys(c, "backup_keys", &s.readers, why));
    TRY(process_read_genesis(config_text(c, "genesis"), &g));
    TRY(process_open_any_signer(&g.genesis, KEY_WITNESS, config_text(c, "organisation"),
                                config_text(c, "witness_key"), &signer));
    s.label = process_build_backup_label(role, c, &g);
    s.signer = signer;
    return backup_create(&s, folder, out, why);
}

static int back_up_witness_or_node(const struct backup_options *o, enum backed_up_process_type role,
                                   const struct config *c)
{
    DEFER(buf_fini) struct buf why = {0};
    struct created_backup      made;
    if (o->is_check || o->path == NULL) {
        fputs("guzheng backup: 共签进程与节点的备份须给出 --to；如需检验，"
              "请用 guzheng restore 恢复到空目录\n",
              stderr);
        return STATUS_USAGE;
    }
    if (back_up_witness_or_node_files(role, c, o->path, &made, &why) != GZ_OK) {
        if (why.n > 0) fprintf(stderr, "guzheng backup: %.*s\n", (int)why.n, (const char *)why.p);
        return STATUS_REFUSED;
    }
    DEFER(json_unref) json_t *answer = backup_summary_json(made.path, &made.label, &made.content);
    return print_backup_result(o, answer);
}

static int back_up_in_role(const struct backup_options *o, enum backed_up_process_type role,
                           const struct config *c)
{
    if (role > BACKUP_COURT) return back_up_witness_or_node(o, role, c);
    return request_backup_from_process(o, role == BACKUP_BANK ? SERVICE_BANK : SERVICE_COURT,
                                       config_text(c, "socket"));
}

/* Backs up the process that the configuration file describes. The file is parsed as each type of
 * process in turn. If no type fits, prints the shortest list of errors. */
static int back_up_by_config_file(const struct backup_options *o)
{
    const struct {
        const struct config_row *rows;
        size_t                   n;
    } tables[BACKUP_ROLES] = {[BACKUP_BANK] = {bank_config, bank_config_n},
                              [BACKUP_COURT] = {court_config, court_config_n},
                              [BACKUP_WITNESS] = {witness_config, witness_config_n},
                              [BACKUP_NODE] = {node_config, node_config_n}};
    DEFER(buf_fini) struct buf fewest = {0};
    for (enum backed_up_process_type role = 0; role < BACKUP_ROLES; role++) {
        DEFER(config_free) struct config *c = NULL;
        DEFER(buf_fini) struct buf        defects = {0};
        if (config_read(o->config, tables[role].rows, tables[role].n, &c, &defects) == GZ_OK)
            return back_up_in_role(o, role, c);
        if (fewest.n > 0 && defects.n >= fewest.n) continue;
        fewest.n = 0;
        (void)!buf_add(&fewest, buf_bytes(&defects));
    }
    fprintf(stderr, "guzheng backup: 配置文件不可用 (the configuration cannot be used):\n%.*s",
            (int)fewest.n, fewest.n == 0 ? "" : (const char *)fewest.p);
    return STATUS_USAGE;
}

static int run_backup(int argc, char **argv, enum socket_service service)
{
    struct backup_options o = {0};
    if (!parse_backup_options(argc, argv, &o)) return print_usage_and_fail(usage);
    if (o.help) return fputs(usage, stdout) < 0;
    if (o.config != NULL) return back_up_by_config_file(&o);
    return request_backup_from_process(&o, service, bank_client_socket(service, o.socket));
}

int command_backup(int argc, char **argv)
{
    return run_backup(argc, argv, SERVICE_EITHER);
}

int command_court_backup(int argc, char **argv)
{
    return run_backup(argc, argv, SERVICE_COURT);
}
