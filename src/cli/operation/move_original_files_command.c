/* guzheng originals: moves the encrypted original documents of a bank or court platform between
 * local folders and an object store. */
#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

#include "base/refusal.h"
#include "cli/commands.h"
#include "cli/print_usage_error.h"
#include "host/error_text.h"
#include "host/command_line_options.h"
#include "process/court_config.h"
#include "process/pair_config.h"
#include "process/process_store.h"
#include "vault/blob_storage_migration.h"
#include "vault/object_owner.h"

enum { STATUS_REFUSED = 1 };

static const char usage[] =
    "usage: guzheng originals to-store --config F [--court]\n"
    "       guzheng originals to-files --config F [--court]\n"
    "       guzheng originals claim    --config F [--court]\n"
    "  原件与对象存储 (object_store_url)。迁移时每个原件都读回比对；中断的，"
    "重新执行即可。\n"
    "  to-store  将保险库目录中的原件迁入对象存储；进程可以照常运行\n"
    "  to-files  把原件全部取回保险库目录，此后可以去掉 object_store_url；须先停止进程\n"
    "  claim     恢复或迁移之后：此后由本安装清理、销毁对象存储中的原件。"
    "演练用的副本请勿执行\n"
    "  --court   F 是法院受理平台的配置\n"
    "退出码：0 已完成，1 被拒绝或未完成，2 参数错误\n";

struct original_files_move_state {
    const char    *config_path;
    bool           is_court;
    struct config *config;
    struct db     *db;
    struct vault  *vaults[SIDES];
    struct buf     why;
};
static void original_files_move_state_fini(struct original_files_move_state *o)
{
    for (size_t i = 0; i < SIDES; i++) vault_close(&o->vaults[i]);
    db_close(&o->db);
    config_free(&o->config);
    buf_fini(&o->why);
}

static enum gz_err refuse_to_move_original_files(struct original_files_move_state *o,
                                                 const char                       *message)
{
    return refuse_all(&o->why, GZ_DENIED, message, "\n");
}

static enum gz_err open_encrypted_file_stores(struct original_files_move_state *o)
{
    TRY(config_read(o->config_path, o->is_court ? court_config : bank_config,
                    o->is_court ? court_config_n : bank_config_n, &o->config, &o->why));
    if (config_text(o->config, "object_store_url")[0] == 0)
        return refuse_to_move_original_files(
            o, "配置中缺少 object_store_url：请先填写；取回原件时同样需要该项");
    /* A server that has only been a standby has no folder of encrypted files
     * (vault_folder) yet. */
    if (access(config_text(o->config, "vault_folder"), F_OK) != 0 &&
        (!pair_is_configured(o->config) || process_lacks_database(o->config)))
        return refuse_to_move_original_files(
            o, "尚无保险库 (vault_folder)：新安装无需迁移，直接启动即可");
    TRY(process_open_database(o->config, &o->db, &o->why));
    return process_open_vaults(o->config, o->db, o->vaults, &o->why);
}

static enum gz_err move_original_files(struct original_files_move_state *o,
                                       enum gz_err (*move)(struct vault            *v,
                                                           struct blob_move_totals *out))
{
    struct blob_move_totals moved = {0};
    enum gz_err             e = GZ_OK;
    for (size_t i = 0; i < SIDES && e == GZ_OK; i++) e = move(o->vaults[i], &moved);
    printf("%" PRIu64 " 个原件（%" PRIu64 " 字节）已迁移，读回一致；%" PRIu64
           " 个不一致 (moved, bytes, differing)\n",
           moved.blobs, moved.bytes, moved.differing);
    if (e == GZ_BUSY)
        return refuse_to_move_original_files(
            o, "对象存储不可用，迁移未完成；原件均完好。请排除后重新执行");
    if (e != GZ_OK || moved.differing == 0) return e;
    return refuse_to_move_original_files(
        o, "以上原件两侧不一致或不完整，均未改动："
           "请用 guzheng fsck 核查（存在文件时读取文件），移走损坏的一份后重新执行");
}

static void print_object_store_addresses(const struct original_files_move_state *o,
                                         const char                             *heading)
{
    puts(heading);
    for (size_t i = 0; i < SIDES; i++)
        printf("  %s\n", object_store_address(vault_objects(o->vaults[i])));
}

static enum gz_err move_originals_to_object_store(struct original_files_move_state *o)
{
    TRY(move_original_files(o, blob_move_to_object_store));
    print_object_store_addresses(o,
                                 "原件均已在对象存储中。此后的备份不含原件，请另行保护以下两处：");
    return GZ_OK;
}

static enum gz_err move_originals_to_local_files(struct original_files_move_state *o)
{
    for (size_t i = 0; i < SIDES; i++)
        if (vault_lock(o->vaults[i]) != GZ_OK)
            return refuse_to_move_original_files(o, "保险库正在使用：请先停止进程");
    TRY(move_original_files(o, blob_move_to_local_files));
    for (size_t i = 0; i < SIDES; i++)
        TRY(object_store_delete_local_marker_file(vault_objects(o->vaults[i])));
    print_object_store_addresses(
        o, "原件已取回保险库目录：请从配置中去掉 object_store_url，启动后立即备份。\n"
           "对象存储中的原件未删除；此前的备份均不再需要时，可删除以下两处：");
    return GZ_OK;
}

static enum gz_err claim_object_store_ownership(struct original_files_move_state *o)
{
    for (size_t i = 0; i < SIDES; i++)
        TRY(object_store_take_ownership(vault_objects(o->vaults[i])));
    print_object_store_addresses(o, "此后仅由本安装清理、销毁以下两处的原件：");
    return GZ_OK;
}

static bool parse_file_move_options(int argc, char **argv, struct original_files_move_state *o)
{
    const struct command_option options[] = {
        {"config", .text = &o->config_path}, {"court", .flag = &o->is_court}, {0}};

    return options_parse(argc, argv, options) && optind == argc && o->config_path != NULL;
}

int command_originals(int argc, char **argv)
{
    static const struct {
        const char *word;
        enum gz_err (*run)(struct original_files_move_state *o);
    } verbs[] = {{"to-store", move_originals_to_object_store},
                 {"to-files", move_originals_to_local_files},
                 {"claim", claim_object_store_ownership}};
    DEFER(original_files_move_state_fini) struct original_files_move_state o = {0};
    size_t                                                                 verb = 0;
    if (strcmp(argv[argc - 1], "--help") == 0) return fputs(usage, stdout) < 0;
    while (verb < COUNT_OF(verbs) && (argc < 2 || strcmp(argv[1], verbs[verb].word) != 0)) verb++;
    if (verb == COUNT_OF(verbs) || !parse_file_move_options(argc - 1, argv + 1, &o))
        return print_usage_and_fail(usage);
    if (verbs[verb].run == claim_object_store_ownership)
        object_store_mute_alarm_about_other_owner();
    enum gz_err e = open_encrypted_file_stores(&o);
    if (e == GZ_OK) e = verbs[verb].run(&o);
    if (e == GZ_OK) return STATUS_OK;
    if (o.why.n == 0) fprintf(stderr, "guzheng originals: %s\n", error_text(e));
    else fprintf(stderr, "guzheng originals: %.*s", (int)o.why.n, (const char *)o.why.p);
    return STATUS_REFUSED;
}
