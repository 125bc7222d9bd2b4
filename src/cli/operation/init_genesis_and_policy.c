/* guzheng init-chain --witnessed: sets up a bank's evidence log that courts cosign. From the
 * description files of the bank and the courts, it builds the files that they all share: the
 * genesis file, the policy (trusted keys and quorum) and the member list. */
#include <stdio.h>

#include "cli/commands.h"
#include "cli/operation/init_member_organisations.h"
#include "cli/print_usage_error.h"
#include "host/command_line_options.h"

const char init_witnessed_usage[] =
    "usage: guzheng init-chain --witnessed --folder C 银行.json 法院.json…\n"
    "  银行自行保存账本、法院共签的形式：由 init-bank、"
    "init-court 写出的说明汇总生成共同目录 C\n"
    "  （genesis.json、policy、members.json），输出供各方核对的摘要。门限为过半数的法院。\n"
    "  任一机构执行一次；各方再以 --join C 加入。C 须是新目录或空目录。\n";

int command_init_witnessed(int argc, char **argv)
{
    DEFER(init_members_fini) struct init_member_organisations members = {0};
    const char                                               *folder = "";
    bool                                                      is_witnessed = false, is_help = false;

    const struct command_option options[] = {{"witnessed", .flag = &is_witnessed},
                                             {"folder", .text = &folder},
                                             {"help", .flag = &is_help, .stops_parsing = true},
                                             {0}};
    const bool                  is_good = options_parse_despite_errors(argc, argv, options);
    if (is_help) return fputs(init_witnessed_usage, stdout) < 0;
    if (!is_good || folder[0] == 0 || optind == argc)
        return print_usage_and_fail(init_witnessed_usage);
    struct init_transaction run = init_transaction_begin("init-chain");
    enum gz_err e = init_members_from_files(&run, argv + optind, (size_t)(argc - optind), &members);
    if (e == GZ_OK) e = init_lock_empty_folder(&run, folder, INIT_PUBLIC);
    if (e == GZ_OK) e = init_write_members_policy_and_genesis(&run, &members, folder);
    const int status = init_transaction_commit_or_undo(&run, e);
    if (status != STATUS_OK) return status;
    init_members_print_with_hashes(&members);
    printf("下一步：将目录 %s 原样交给各方（其中不含私钥）\n"
           "  银行    guzheng init-bank --join %s\n"
           "  各法院  guzheng init-court --join %s\n"
           "  %s/policy 由各法院公布：证书核验人只应从法院获取该文件\n",
           folder, folder, folder, folder);
    return STATUS_OK;
}
