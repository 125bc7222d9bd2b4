/* guzheng destroy-matter: carries out an order that two operators have signed. */
#include <getopt.h>
#include <stdio.h>
#include <string.h>
#include <stdlib.h>

#include "app/evidence/batch_cleanup.h"
#include "app/evidence/destroy_matter.h"
#include "app/litigation/lists/open_case.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/shown_text.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "process/pair_protections.h"
#include "process/process_journal.h"
#include "process/process_people.h"
#include "process/process_store.h"

enum { STATUS_REFUSED = 1, STATUS_FAILED = 3 };

static const char usage[] =
    "usage: guzheng destroy-matter --config F --order FILE [--keys-to FOLDER]\n"
    "  依两名经办人签名的指令，销毁一笔贷款的密钥：本机构控制的内容（含备份）从此不可读，\n"
    "  已出具的证书与账本中的证明仍然有效。银行进程在运行时由该进程执行，其间短暂暂停受理；"
    "\n"
    "  停止时由本命令办理。完成后立即重做备份：\n"
    "  此前的备份，其密钥由已销毁的主密钥保护，不能再用于恢复。\n"
    "  条件：理由与依据、保存期限已满、无保全或留存要求、无未办结投诉、无未了结案件。\n"
    "  --order  指令文件，一行 JSON，由两名经办人用 guzheng sign-order 签名：\n"
    "  {\"type\":\"guzheng/destroy-order/v1\",\"organisation\":\"本机构\",\n"
    "   \"matter\":\"事项句柄\" 或 \"record\":\"证据编号\",\n"
    "   \"reason\":\"理由\",\"ground\":\"依据的条款\",\"retention_until\":\"2036-01-31\",\n"
    "   \"no_legal_hold\":true,\"no_open_grievance\":true}\n"
    "  --keys-to  配置有 keeper_keys 而没有 journal_folder 时必填："
    "新的主密钥封存到该目录，\n"
    "             取代其中的上一份；须在另一块磁盘上，且银行进程可写入\n"
    "退出码：0 已销毁，1 被拒绝（未作改动），2 参数错误，\n"
    "        3 已开始但未完成：排除故障后启动银行进程，或重新执行\n";

/* What the command works with; closed in the opposite order. */
struct opened {
    struct config  *config;
    struct catalog *catalog;
    struct db      *db;
    struct vault   *vaults[SIDES];
    struct keepers  keepers;
    size_t          operators_n;
    struct key      operators[DESTROY_OPERATORS_MAX];
};
static void opened_fini(struct opened *o)
{
    for (size_t i = 0; i < SIDES; i++) vault_close(&o->vaults[i]);
    db_close(&o->db);
    catalog_close(&o->catalog);
    config_free(&o->config);
}

static enum gz_err say(enum gz_err e, const struct buf *why)
{
    if (e == GZ_OK) return GZ_OK;
    if (why->n == 0) fprintf(stderr, "guzheng destroy-matter: %s\n", error_text(e));
    else fprintf(stderr, "guzheng destroy-matter: %.*s", (int)why->n, (const char *)why->p);
    return e;
}

static enum gz_err open_all(struct opened *o, const char *keys_to)
{
    DEFER(buf_fini) struct buf why = {0};
    TRY(say(process_read_keepers(o->config, &o->keepers, &why), &why));
    TRY(say(destroy_choose_keepers(&o->keepers, keys_to, &o->keepers, &why), &why));
    TRY(say(pair_protections_adopt_in_command(o->config, &(struct pair_demands){0}, &why), &why));
    TRY(say(process_read_operators(o->config, o->operators, &o->operators_n, &why), &why));
    TRY(say(catalog_open(config_text(o->config, "kinds"), config_text(o->config, "mappings"),
                         &o->catalog, &why),
            &why));
    TRY(say(process_open_database(o->config, &o->db, &why), &why));
    TRY(say(journal_try(o->db, &why), &why));
    return say(process_open_vaults(o->config, o->db, o->vaults, &why), &why);
}

static int status_of(enum gz_err e)
{
    if (e == GZ_OK) return STATUS_OK;
    return e == GZ_IO || e == GZ_CORRUPT || e == GZ_MEMORY ? STATUS_FAILED : STATUS_REFUSED;
}

static void print_plain_file(void *ctx, const char *path)
{
    size_t *printed_n = ctx;
    if ((*printed_n)++ == 0) puts("销毁不及于以下明文文件，请删除其中含有该贷款的：");
    fputs("  ", stdout);
    print_terminal_safe_text(path);
    putchar('\n');
}

static int status_done(const struct config *config, enum gz_err e)
{
    const char *inbox = config_text(config, "inbox"), *done = config_text(config, "inbox_done");
    size_t      printed_n = 0;
    if (e != GZ_OK) return status_of(e);
    if (inbox[0] != 0 &&
        batch_cleanup_list_remaining(inbox, done, print_plain_file, &printed_n) != GZ_OK)
        printf("无法列出 %s 和 %s 中的明文文件，请自行检查\n", inbox, done);
    puts("已依法销毁。请立即重做备份，并销毁旧备份与旧主密钥的副本 (destroyed)");
    return STATUS_OK;
}

/* By the running bank, which alone may change what wraps its keys. */
static int ask_bank(const struct config *config, struct bytes order, const char *keys_to)
{
    DEFER(bank_client_close) struct bank_client *bank = NULL;
    DEFER(json_unref) json_t                    *answer = NULL;
    DEFER(json_unref)
    json_t *request = json_pack("{s:o, s:s}", "order", json_stringn((const char *)order.p, order.n),
                                "keys_to", keys_to);
    if (request == NULL) {
        fputs("guzheng destroy-matter: 指令文件不是 UTF-8 文本\n", stderr);
        return STATUS_REFUSED;
    }
    if (bank_client_open(config_text(config, "socket"), &bank) != GZ_OK) return STATUS_FAILED;
    return status_done(config, bank_client_call(bank, "/control/destroy", request, &answer));
}

static int run(const char *config, const char *order_path, const char *keys_to)
{
    DEFER(opened_fini) struct opened o = {0};
    DEFER(buf_fini) struct buf       order = {0}, why = {0};
    if (say(file_read(order_path, DESTROY_ORDER_MAX, &order), &why) != GZ_OK) return STATUS_REFUSED;
    if (say(config_read(config, bank_config, bank_config_n, &o.config, &why), &why) != GZ_OK)
        return STATUS_REFUSED;
    const char *socket = config_text(o.config, "socket");
    /* Only the running bank knows who is signed in. */
    bool        asks_bank =
        strcmp(config_text(o.config, "people"), "named") == 0 || bank_client_is_answered(socket);
    if (!asks_bank && (open_all(&o, keys_to) != GZ_OK ||
                       say(process_people_are_named(o.config, o.db, &asks_bank), &why) != GZ_OK))
        return STATUS_REFUSED;
    if (asks_bank) return ask_bank(o.config, buf_bytes(&order), keys_to);
    const struct bank bank = {.organisation = bytes_str(config_text(o.config, "organisation")),
                              .catalog = o.catalog,
                              .vault = o.vaults[SIDE_BUSINESS],
                              .identity = o.vaults[SIDE_IDENTITY],
                              .keepers = &o.keepers};
    const enum gz_err e = destroy_matter(&bank, o.db, o.operators, o.operators_n, buf_bytes(&order),
                                         clock_now(), open_case_find_in_loan, &why);
    return status_done(o.config, say(e, &why));
}

int command_destroy_matter(int argc, char **argv)
{
    static const struct option longs[] = {{"config", required_argument, NULL, 'c'},
                                          {"order", required_argument, NULL, 'o'},
                                          {"keys-to", required_argument, NULL, 'k'},
                                          {"help", no_argument, NULL, 'h'},
                                          {NULL, 0, NULL, 0}};
    const char                *config = NULL, *order = NULL, *keys_to = NULL;
    char                       folder[PATH_MAX] = "";
    for (int c; (c = getopt_long(argc, argv, "", longs, NULL)) != -1;) {
        if (c == 'h') return fputs(usage, stdout) < 0;
        if (c == 'c') config = optarg;
        else if (c == 'o') order = optarg;
        else if (c == 'k') keys_to = optarg;
        else optind = argc + 1;
    }
    if (keys_to != NULL && realpath(keys_to, folder) == NULL) { /* the bank stands elsewhere */
        fprintf(stderr, "guzheng destroy-matter: --keys-to %s：目录不存在\n", keys_to);
        return STATUS_REFUSED;
    }
    if (config != NULL && order != NULL && optind == argc) return run(config, order, folder);
    fputs(usage, stderr);
    return STATUS_USAGE;
}
