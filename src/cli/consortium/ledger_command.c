/* guzheng ledger: replaces the evidence log's signing keys. It also repairs a fork, which occurs
 * when two copies of a bank's server have both written to the log. */
#include "cli/consortium/ledger_command.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "cli/commands.h"
#include "cli/consortium/node_keys.h"
#include "cli/print_usage_error.h"
#include "host/command_line_options.h"
#include "store/evidence/hold.h"

enum { STATUS_FAILED = 1 };

static const char usage[] =
    "usage: guzheng ledger heads --genesis G [--json] LOG…\n"
    "       guzheng ledger new-keys --config F [--keys 用途,…] [--device 设备文件]\n"
    "       guzheng ledger adopt C --config F --by NAME [--take-over] [--no-quorum SIZE]\n"
    "                            [--admit 法院] [--without 法院]\n"
    "       guzheng ledger adopt --node 节点的配置\n"
    "       guzheng ledger merge --config F --other F2 --by NAME [--json]\n"
    "  账本在法院共签过的一个检查点之后换用新密钥继续，此前的证书仍然有效。用于更换密钥，\n"
    "  以及两份银行同时写入、法院停止共签之后。除 new-keys 外，须先停止所涉的进程。\n"
    "  heads     达到门限的最后一个检查点；各份 LOG（银行目录下的 log）在其后的内容，"
    "各法院的共签位置\n"
    "  new-keys  为 F 所配置的进程（银行、法院共签、受理平台）生成新密钥，存为 原文件.next，\n"
    "            输出公钥，交给 guzheng init-chain --continues LOG --at SIZE --new-keys\n"
    "            F 为联盟链节点的配置时，输出带新密钥的描述，供 gov propose rekey\n"
    "            --keys    节点要换的密钥：log、witness、submission，默认 log,witness\n"
    "            --device  新密钥改用 SDF 密码设备中已有的密钥\n"
    "  adopt     改用 init-chain 写出的目录 C：核对后换上账本、创世文件与新密钥，旧的改名留存；\n"
    "            接续点之后的记录以原哈希值重新上链。可以重复执行\n"
    "            --take-over  账本中有以本机构名义、"
    "但本库缺少的条目（盗用者或另一副本所写）时，仍然继续\n"
    "            --no-quorum  法院共签到第 SIZE 条而新账本未包含该检查点："
    "已向其他法院核实，其未达到门限\n"
    "            --admit、--without  同意该法院加入、退出；C 改变了成员的，须给出\n"
    "            --node       联盟链的节点：换上已表决通过的新密钥，不必先停止节点\n"
    "  merge     adopt 之后，把另一银行副本（配置 F2）独有的记录并入本行："
    "同一事件不重复登记，\n"
    "            该副本出具过回执的哈希值一并上链。可以重复执行\n"
    "退出码：0 完成，1 未完成，或 merge 列出了须人工处理的记录，2 参数错误\n";

static bool has_valid_operator_name(const struct ledger_options *o)
{
    return o->operator_name != NULL && text_says_something(bytes_str(o->operator_name)) &&
           strlen(o->operator_name) <= HOLD_BY_MAX;
}

static bool are_show_checkpoints_options_valid(const struct ledger_options *o)
{
    return o->genesis != NULL && o->arguments_n > 0 && o->arguments_n <= LOG_SIDES_MAX;
}

static bool are_key_replacement_options_valid(const struct ledger_options *o)
{
    return o->config != NULL && o->arguments_n == 0;
}

static bool are_log_switch_options_valid(const struct ledger_options *o)
{
    return o->config != NULL && has_valid_operator_name(o) && o->arguments_n == 1;
}

static bool are_node_options_valid(const struct ledger_options *o)
{
    return o->node != NULL && o->config == NULL && o->arguments_n == 0;
}

static bool are_merge_options_valid(const struct ledger_options *o)
{
    return o->config != NULL && o->other_config != NULL && has_valid_operator_name(o) &&
           o->arguments_n == 0;
}

static const struct {
    const char *word;
    bool (*is_whole)(const struct ledger_options *o);
    enum gz_err (*run)(const struct ledger_options *o);
} verbs[] = {{"heads", are_show_checkpoints_options_valid, ledger_show_last_checkpoints},
             {"new-keys", are_key_replacement_options_valid, ledger_make_replacement_keys},
             {"adopt", are_log_switch_options_valid, ledger_switch_to_continued_log},
             {"adopt", are_node_options_valid, node_keys_adopt},
             {"merge", are_merge_options_valid, ledger_merge_forked_bank_records}};

int command_ledger(int argc, char **argv)
{
    struct ledger_options       o = {0};
    bool                        is_help = false;
    const struct command_option options[] = {
        {"config", .text = &o.config},
        {"genesis", .text = &o.genesis},
        {"other", .text = &o.other_config},
        {"by", .text = &o.operator_name},
        {"device", .text = &o.device},
        {"keys", .text = &o.keys},
        {"node", .text = &o.node},
        {"admit", .text = &o.newcomer},
        {"without", .text = &o.leaver},
        {"json", .flag = &o.as_json},
        {"take-over", .flag = &o.takes_over},
        {"no-quorum", .number = &o.no_quorum_size, .max = INT64_MAX},
        {"help", .flag = &is_help, .stops_parsing = true},
        {0}};
    const bool is_good = options_parse_despite_errors(argc, argv, options);
    if (is_help) return fputs(usage, stdout) < 0;
    for (size_t i = 0; i < COUNT_OF(verbs) && is_good && optind < argc; i++) {
        o.arguments = argv + optind + 1;
        o.arguments_n = (size_t)(argc - optind - 1);
        if (strcmp(argv[optind], verbs[i].word) != 0 || !verbs[i].is_whole(&o)) continue;
        return verbs[i].run(&o) == GZ_OK && fflush(stdout) == 0 ? STATUS_OK : STATUS_FAILED;
    }
    return print_usage_and_fail(usage);
}
