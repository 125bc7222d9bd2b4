#include "cli/operation/restore_backup_file.h"

#include <stdio.h>
#include <unistd.h>

#include "api/operation/backup_route.h"
#include "app/operation/backup_postgres_cluster.h"
#include "base/text.h"
#include "cli/operation/packaged_service.h"
#include "cli/operation/print_backup_summary.h"
#include "cli/operation/restore_alone.h"
#include "host/file.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/stream.h"
#include "host/version.h"
#include "vault/keeper_file.h"

static void print_backup_provenance(const struct backup_reader *b)
{
    DEFER(json_unref) json_t *backup = backup_summary_json(b->path, &b->label, &b->content);
    const char               *version = json_member_str(b->manifest, "version");
    char                      id[2 * KEY_ID_SIZE + 1];
    text_to_hex(BYTES_OF(b->content.signer.id), id);
    backup_print_summary(backup);
    printf("  由 %s+%s 签名；H(genesis.json) %s\n", b->content.signer.name, id, b->label.genesis);
    if (strcmp(version, version_own()->number) != 0)
        printf("  由版本 %s 写出，本程序为 %s；较旧的程序无法打开较新的数据库\n", version,
               version_own()->number);
}

/* Resolves a path from the restored configuration against the restored folder. */
static const char *resolve_restored_path(const char *folder, const json_t *configured_path,
                                         char out[BACKUP_PATH_SIZE])
{
    const char *path = json_is_string(configured_path) ? json_string_value(configured_path) : "";
    return path_join(path[0] == '/' ? "" : folder, path, out, BACKUP_PATH_SIZE) == GZ_OK ? out
                                                                                         : path;
}

static void print_master_key_instructions(const struct backup_restore_options *o,
                                          const struct restored_backup        *r,
                                          const struct restore_alone          *alone)
{
    const char   *from = o->custodian_folder != NULL ? o->custodian_folder : o->journal_folder;
    const char   *row;
    const json_t *place;
    char          path[BACKUP_PATH_SIZE];
    if (alone->keeps_escrow_file) from = o->target_folder;
    if (alone->keeps_escrow_file) puts("- 取回主密钥，再删除该目录中的 " KEEPER_FILE "：");
    else if (o->is_files_only) puts("- 放入数据库现用的那一代主密钥（不在备份中），权限 0600：");
    else
        printf("- 放入第 %llu 代的主密钥（不在备份中），权限 0600：\n",
               (unsigned long long)r->key_generation);
    json_object_foreach(json_object_get(r->backup.manifest, "bring"), row, place)
        printf("    %s: %s\n", row, resolve_restored_path(o->target_folder, place, path));
    printf(
        "  由保管人封存的：guzheng keepers recover --config %s/%s --key 保管人的私钥 --from %s%s\n",
        o->target_folder, json_member_str(r->backup.manifest, "config"),
        from != NULL ? from : "目录", r->backup.label.role == BACKUP_COURT ? " --court" : "");
}

static void print_config_paths_outside_folder(const char *folder, const json_t *manifest)
{
    json_t       *stays = json_object_get(manifest, "stays");
    const char   *row;
    const json_t *place;
    char          joined[BACKUP_PATH_SIZE];
    if (json_object_size(stays) > 0)
        puts("- 核对配置所指的、目录之外的位置（仅作演练、原进程还在用的，须先修改再启动）：");
    json_object_foreach(stays, row, place) {
        const char *path = resolve_restored_path(folder, place, joined);
        const bool  is_missed = strstr(row, "socket") == NULL && access(path, F_OK) != 0;
        printf("    %s: %s%s\n", row, path, is_missed ? "（本机尚不存在）" : "");
    }
}

static void print_postgres_restore_steps(const struct backup_restore_options *o,
                                         const struct restored_backup        *r)
{
    const json_t *cluster = backup_manifest_postgres_info(r->backup.manifest);
    if (cluster == NULL) return;
    if (!o->is_files_only)
        printf("- 关停旧的主库与备库；把 %s/" BACKUP_CLUSTER_FOLDER
               " 移到数据库的机器上，作为 PostgreSQL %lld 的数据目录启动\n",
               o->target_folder, json_member_int(cluster, "version"));
    if (!o->is_files_only && r->has_journal)
        puts(r->can_resume_wal_receiver
                 ? "- 重启 guzheng-wal：将接续接收原有的 WAL"
                 : "- 无法续接旧的 WAL：将流水中的 wal 目录移走，重启 guzheng-wal，再备份");
    puts("- 核对 database_url：它仍指向原来的服务器（仅作演练的，须先修改，"
         "否则下面各步会写入它）");
}

static void warn_if_backup_journal_not_replayed(const struct backup_restore_options *o,
                                                const struct restored_backup        *r)
{
    const json_t *stays = json_object_get(r->backup.manifest, "stays");
    const char   *folder = json_member_str(stays, "journal_folder");
    if (o->journal_folder != NULL || !(r->has_journal || o->is_files_only)) return;
    printf("注意：未加 --journal，%s。备份流水仍在的，请清空该目录，加上 --journal %s 重新恢复\n",
           o->is_files_only ? "备份之后存在本机的原件都已丢失，guzheng fsck --config 逐条列出"
                            : "备份之后受理的记录都不在其中",
           folder[0] != 0 ? folder : "目录");
    if (r->has_journal && !o->abandons_journal)
        puts("  备份流水未被放弃：其中有更晚的写入时，进程拒绝在该目录启动 (journal_ahead)。"
             "确要放弃这些写入的，请清空该目录，加上 --without-journal 重新恢复");
}

static void print_steps_after_restore(const struct backup_restore_options *o,
                                      const struct restored_backup        *r,
                                      const struct restore_alone          *alone)
{
    const enum backed_up_process_type role = r->backup.label.role;
    const json_t                     *manifest = r->backup.manifest;
    puts("后续步骤：");
    print_postgres_restore_steps(o, r);
    if (r->key_generation > 0 && !alone->has_master_keys)
        print_master_key_instructions(o, r, alone);
    print_config_paths_outside_folder(o->target_folder, manifest);
    if (role == BACKUP_BANK)
        printf(
            "- 关停旧机器之后确认；此前只受理、不写入账本：guzheng restore --old-is-off %s --by 姓名\n",
            o->target_folder);
    else puts("- 先关停旧机器：同一把密钥不可同时在两处使用");
    if (r->backup.content.needs_object_store)
        printf("- 接管对象存储（演练时请勿执行）：guzheng originals claim --config %s/%s%s\n",
               o->target_folder, json_member_str(manifest, "config"),
               role == BACKUP_COURT ? " --court" : "");
    if (role >= BACKUP_WITNESS)
        puts("- 本机构有银行进程或受理平台的，也须启动：该进程重建 submitted 之前，暂停共签");
    printf("- 启动：guzheng %s --config %s/%s\n", backed_up_process_type_name(role),
           o->target_folder, json_member_str(manifest, "config"));
    if (role == BACKUP_NODE)
        printf("    和 guzheng engine start --home %s/engine\n", o->target_folder);
}

static enum gz_err restore_and_report(struct backup_restore_options o, struct restore_alone *alone,
                                      struct buf *why)
{
    DEFER(restored_backup_fini) struct restored_backup r = RESTORED_BACKUP_NONE;
    o.finish = restore_alone_finish;
    o.ctx = alone;
    const enum gz_err e = restore_backup(&o, &r, why);
    while (why->n > 0 && why->p[why->n - 1] == '\n') why->n--;
    if (e == GZ_CORRUPT && o.journal_folder != NULL && o.gap_rule == JOURNAL_REFUSE_GAP)
        TRY(buf_add_str(why, "\n  只恢复到缺口之前：加上 --up-to-gap"));
    TRY(e);
    printf("已恢复到 %s\n", o.target_folder);
    if (strcmp(r.file, o.backup_path) != 0) printf("  选用 %s\n", r.file);
    print_backup_provenance(&r.backup);
    if (alone->has_master_keys) puts("  主密钥已取回");
    stream_write(stdout, &r.journal_report);
    warn_if_backup_journal_not_replayed(&o, &r);
    if (alone->newer_backup[0] != 0 && o.journal_folder == NULL)
        printf("注意：本机有该银行更新的备份，其中较晚的数据没有恢复：\n    %s\n"
               "  需要这些数据的，请先把该文件复制到别处，再写明它的文件名重新恢复。"
               "不要只给出目录：银行启动后随即备份，目录中最新的一份只有本次恢复的数据\n",
               alone->newer_backup);
    if (!alone->is_for_service) print_steps_after_restore(&o, &r, alone);
    return GZ_OK;
}

enum gz_err restore_from_backup_file(const struct backup_restore_options *o, struct buf *why)
{
    return restore_and_report(*o, &(struct restore_alone){.folder = o->target_folder}, why);
}

enum gz_err restore_for_service(const struct backup_restore_options *o, struct buf *why)
{
    struct backup_restore_options as_user = *o;
    if (geteuid() == 0) as_user.before_writing = packaged_service_become_user;
    return restore_and_report(
        as_user, &(struct restore_alone){.folder = o->target_folder, .is_for_service = true}, why);
}
