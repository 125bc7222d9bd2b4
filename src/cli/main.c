/* The program: one const row for each subcommand. */
#include <stdio.h>
#include <string.h>

#include "base/err.h"
#include "cli/commands.h"
#include "host/sdf_pool.h"
#include "host/version.h"

extern const char built_version[]; /* of built.c.in */

static const struct command {
    const char *name, *sentence;
    int (*run)(int argc, char **argv);
} commands[] = {
    {"start", "单独启动一家银行，目录为空的先建立 (start a bank alone)", command_start},
    {"verify", "核验存证证书与原件 (check certificates and originals, off line)", command_verify},
    {"witness", "法院的共签进程 (a court's witness)", command_witness},
    {"bank", "银行进程：受理、固证、出证 (the bank's process)", command_bank},
    {"court", "法院受理平台及其操作 (the courts' filing platform)", command_court},
    {"node", "联盟链成员节点 (a member's node of the chain)", command_node},
    {"engine", "节点的共识引擎 (the node's consensus engine)", command_engine},
    {"submit", "向银行进程提交批量文件 (load batch files)", command_submit},
    {"certificate", "获取存证证书与原件 (fetch certificates)", command_certificate},
    {"voucher", "生成借据、还款明细 (readable vouchers)", command_voucher},
    {"find", "查找存证记录 (find records)", command_find},
    {"history", "贷款或记录的历史 (history of a loan or record)", command_history},
    {"receipt", "获取存证回执 (fetch the receipt of a record)", command_receipt},
    {"recognise", "识别影像：证件、执照、合同、回单 (read images of papers)", command_recognise},
    {"reconcile", "比对库、日志与各法院副本 (compare store, log and mirrors)", command_reconcile},
    {"status", "银行进程的状态 (state of the bank's process)", command_status},
    {"alarm", "告警：列出、登记处理、监控规则 (alarms: list, note, rules)", command_alarm},
    {"drill", "应急演练：在虚构的联盟上演练并计时 (drills, with their times)", command_drill},
    {"grievance", "办理投诉 (complaints)", command_grievance},
    {"compensation", "风险补偿和准备金 (compensation)", command_compensation},
    {"incident", "应急事件，暂停新业务 (incidents)", command_incident},
    {"exit", "业务退出 (ending the service)", command_exit},
    {"version", "已安装及运行中的版本 (installed and running)", command_version},
    {"calc", "逾期债权与诉讼费的计算 (claims and court fees to the fen)", command_calc},
    {"papers", "起诉文书及其核对 (the papers of a suit, and what stops them)", command_papers},
    {"check-config", "核对配置，一次列出全部缺陷 (check a configuration)", command_check_config},
    {"fsck", "核查日志或副本的文件 (check the files of a log or a mirror)", command_fsck},
    {"case", "逾期贷款的诉讼：起草、复核 (suits: draft, approve)", command_case},
    {"case-import", "导入存量案件的台账 (import existing cases)", command_case_import},
    {"robot", "机器人：按流程操作无接口的系统 (robots for old systems)", command_robot},
    {"account", "行员账号与角色 (accounts of staff)", command_account},
    {"people", "启用实名管理，应急重置管理员 (first administrators; rescue)", command_people},
    {"sign-in", "登录命令行 (sign in for commands)", command_sign_in},
    {"try-message", "试发告警和提醒的邮件、群消息 (send a trial message)", command_try_message},
    {"hold", "保全与留存要求 (legal holds)", command_hold},
    {"log", "操作日志：查询、导出、比对 (the audit log)", command_log},
    {"sign-order", "经办人为销毁指令签名 (sign an order to destroy)", command_sign_order},
    {"destroy-matter", "依法销毁一笔贷款的密钥 (destroy a matter's keys)", command_destroy_matter},
    {"keepers", "主密钥的封存与取回 (the master keys and their keepers)", command_keepers},
    {"recovery-key", "恢复密钥的领取、交回和更换 (hand over the recovery keys)",
     command_recovery_key},
    {"journal", "另一台机器上的备份流水 (the journal on another machine)", command_journal},
    {"originals", "原件迁入、迁出对象存储 (originals and the object store)", command_originals},
    {"keygen", "生成签名密钥 (make a signing key)", command_keygen},
    {"chain", "联盟链各节点的状态、查看条目 (the chain's nodes and entries)", command_chain},
    {"gov", "联盟事务：提案、表决、记录 (proposals and votes of the chain)", command_gov},
    {"init-bank", "新建银行：密钥、配置、网关 (set up a bank)", command_init_bank},
    {"init-court", "新建法院的共签与受理平台 (set up a court)", command_init_court},
    {"gateway", "生成客户网页或当事人网页的网关配置 (the public gateway)", command_gateway},
    {"init-mapping", "根据样本生成批量文件的映射 (a first mapping from a sample)",
     command_init_mapping},
    {"init-node", "建立联盟链成员的目录 (make a member's folder)", command_init_node},
    {"backup", "运行中备份，检验备份 (back up while it runs; check a backup)", command_backup},
    {"restore", "由备份恢复；确认无其他副本在运行 (restore a backup)", command_restore},
    {"database", "在 SQLite 与 PostgreSQL 之间迁移 (move the database)", command_database},
    {"pair", "主机与备机的状态 (the active and the standby machine)", command_pair},
    {"reference", "补充节假日安排和 LPR (holidays and the loan prime rate)", command_reference},
    {"import", "旧备份恢复后接续链上交易 (go on behind the chain)", command_import},
    {"init-chain", "汇总生成联盟链的共同文件 (make what the members share)", command_init_chain},
    {"ledger", "账本的接续：更换密钥或两个副本并行之后 (new keys; after two copies)",
     command_ledger},
    {"make-master", "生成保险库主密钥 (make the vaults' master keys)", command_make_master},
    {"init-demo", "建立演示联盟 (make the demonstration consortium)", command_init_demo},
};

static void say_usage(FILE *out)
{
    fputs("usage: guzheng COMMAND [OPTION…]      guzheng COMMAND --help\n", out);
    for (size_t i = 0; i < COUNT_OF(commands); i++)
        fprintf(out, "  %-14s %s\n", commands[i].name, commands[i].sentence);
}

int main(int argc, char **argv)
{
    version_adopt(built_version);
    if (argc < 2) {
        say_usage(stderr);
        return STATUS_USAGE;
    }
    if (strcmp(argv[1], "--help") == 0 || strcmp(argv[1], "help") == 0) {
        say_usage(stdout);
        return STATUS_OK;
    }
    if (strcmp(argv[1], "--version") == 0) {
        printf("guzheng %s\n", version_own()->number);
        return STATUS_OK;
    }
    for (size_t i = 0; i < COUNT_OF(commands); i++) {
        if (strcmp(argv[1], commands[i].name) != 0) continue;
        const int status = commands[i].run(argc - 1, argv + 1);
        sdf_pool_close();
        return status;
    }
    fprintf(stderr, "guzheng: 子命令 %s 不存在 (no such command)\n", argv[1]);
    say_usage(stderr);
    return STATUS_USAGE;
}
