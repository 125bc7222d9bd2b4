/* guzheng make-master: the master keys of a new installation, in files or wrapped by a token; and
 * others in their place. */
#include <errno.h>
#include <getopt.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "app/evidence/destroy_finish.h"
#include "app/evidence/destroy_matter.h"
#include "app/operation/journal.h"
#include "base/text.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "host/error_text.h"
#include "host/host.h"
#include "process/court_config.h"
#include "process/process_journal.h"
#include "process/process_store.h"
#include "store/evidence/hold.h"

enum { STATUS_FAILED = 1 };

static const char usage[] =
    "usage: guzheng make-master --config F\n"
    "       guzheng make-master --replace --config F --by NAME [--keys-to FOLDER]\n"
    "  按配置为业务库与身份库各生成一把主密钥：写入文件，"
    "或由密码设备 (master_device、token_module) 保护。\n"
    "  已有的不会改动。之后请分开保管、分开备份：丢失则内容无法解密。\n"
    "  --replace  更换银行或受理平台的两把主密钥，须先停止其进程。此前的备份将无法打开："
    "请立即备份\n"
    "             新主密钥按现在的 master_device 保存，可借此迁入或迁出密码设备\n"
    "  --keys-to  配置有 keeper_keys 而没有 journal_folder 时，上一份封存的主密钥所在的目录\n"
    "退出码：0 已生成或已有，1 未生成，2 参数错误\n";

static enum gz_err make(const struct master_source *s)
{
    DEFER(buf_fini) struct buf why = {0};
    if (access(s->path, F_OK) == 0) {
        printf("%s: 已存在，未改动 (there already)\n", s->path);
        return GZ_OK;
    }
    const enum gz_err e = master_create(s, &why);
    if (e == GZ_OK) printf("%s: 已生成 (made)\n", s->path);
    else
        fprintf(stderr, "%.*sguzheng make-master: %s\n", (int)why.n,
                why.n == 0 ? "" : (const char *)why.p, error_text(e));
    return e;
}

static int run(const char *path)
{
    DEFER(config_free) struct config *config = NULL;
    DEFER(buf_fini) struct buf        why = {0};
    struct vault_options              options[SIDES];
    const enum gz_err e = config_read(path, bank_config, bank_config_n, &config, &why);
    if (e != GZ_OK) {
        fprintf(stderr, "%.*s", (int)why.n, why.n == 0 ? "" : (const char *)why.p);
        return STATUS_FAILED;
    }
    process_vault_options(config, options);
    for (size_t i = 0; i < SIDES; i++)
        if (make(&options[i].master) != GZ_OK) return STATUS_FAILED;
    return STATUS_OK;
}

/* --- replacing -------------------------------------------------------------------------------- */

struct options {
    const char *config, *by, *keys_to;
    bool        replaces;
};
struct stopped_house {
    struct config *config;
    struct db     *db;
    struct vault  *vaults[SIDES];
};

static void stopped_house_fini(struct stopped_house *h)
{
    for (size_t i = 0; i < SIDES; i++) vault_close(&h->vaults[i]);
    db_close(&h->db);
    config_free(&h->config);
}

static enum gz_err replace_masters(const struct options *o, struct buf *why)
{
    DEFER(stopped_house_fini) struct stopped_house h = {0};
    DEFER(buf_fini) struct buf                     not_a_court = {0};
    struct keepers                                 keepers;
    const bool                                     is_platform =
        config_read(o->config, court_config, court_config_n, &h.config, &not_a_court) == GZ_OK;
    if (!is_platform) TRY(config_read(o->config, bank_config, bank_config_n, &h.config, why));
    if (bank_client_is_answered(config_text(h.config, "socket"))) return GZ_BUSY;
    if (process_lacks_database(h.config)) {
        TRY(buf_add_str(why, "尚无数据库，无须更换\n"));
        return GZ_MISSING;
    }
    TRY(process_read_keepers(h.config, &keepers, why));
    TRY(destroy_choose_keepers(&keepers, o->keys_to, &keepers, why));
    if (keepers_are_named(&keepers) && keepers.folder[0] == 0) {
        TRY(buf_add_str(why, "新的主密钥须封存给保管人：请用 --keys-to 指明目录\n"));
        return GZ_DENIED;
    }
    TRY(process_open_database(h.config, &h.db, why));
    TRY(journal_try(h.db, why));
    TRY(process_open_vaults(h.config, h.db, h.vaults, why));
    const struct master_replacing asked = {&keepers, is_platform, bytes_str(o->by), clock_now()};
    return masters_replace(h.vaults, h.db, &asked, why);
}

static int run_replacing(const struct options *o)
{
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err          e = replace_masters(o, &why);
    if (e == GZ_OK) {
        puts("两把主密钥已更换。请立即重做备份，并销毁旧备份与旧主密钥的副本 (replaced)");
        return STATUS_OK;
    }
    fprintf(stderr, "%.*sguzheng make-master: %s\n", (int)why.n,
            why.n == 0 ? "" : (const char *)why.p,
            e == GZ_BUSY && why.n == 0 ? "保险库正在使用：请先停止其进程 (in use)" : error_text(e));
    return STATUS_FAILED;
}

int command_make_master(int argc, char **argv)
{
    static const struct option longs[] = {
        {"config", required_argument, NULL, 'c'}, {"replace", no_argument, NULL, 'r'},
        {"by", required_argument, NULL, 'b'},     {"keys-to", required_argument, NULL, 'k'},
        {"help", no_argument, NULL, 'h'},         {NULL, 0, NULL, 0}};
    struct options o = {.by = "", .keys_to = ""};
    bool           is_good = true;
    for (int c; (c = getopt_long(argc, argv, "", longs, NULL)) != -1;) {
        if (c == 'h') return fputs(usage, stdout) < 0;
        if (c == 'c') o.config = optarg;
        else if (c == 'r') o.replaces = true;
        else if (c == 'b') o.by = optarg;
        else if (c == 'k') o.keys_to = optarg;
        else is_good = false;
    }
    is_good &= o.replaces ? text_says_something(bytes_str(o.by)) && strlen(o.by) <= HOLD_BY_MAX
                          : o.by[0] == 0 && o.keys_to[0] == 0;
    if (is_good && o.config != NULL && optind == argc)
        return o.replaces ? run_replacing(&o) : run(o.config);
    fputs(usage, stderr);
    return STATUS_USAGE;
}
