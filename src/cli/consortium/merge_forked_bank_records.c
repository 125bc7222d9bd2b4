/* guzheng ledger merge: after two copies of a bank's server have both recorded evidence (a fork),
 * imports the records that only the other copy has. */
#include <jansson.h>
#include <stdio.h>
#include <string.h>

#include "app/evidence/merge_bank_instances.h"
#include "cli/consortium/ledger_command.h"
#include "cli/consortium/consortium_member_config.h"
#include "host/error_text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "process/process_store.h"

/* A bank whose server process is stopped, with its database, encrypted file stores and keys opened
 * for reading and writing records. */
struct offline_bank_instance {
    struct consortium_member_process member;
    struct member_process_locks      locks;
    struct catalog                  *catalog;
    struct db                       *db;
    struct vault                    *vaults[SIDES];
    struct signer                   *signer;
    struct bank                      bank;
};

static void offline_bank_instance_fini(struct offline_bank_instance *b)
{
    signer_free(&b->signer);
    for (size_t i = 0; i < SIDES; i++) vault_close(&b->vaults[i]);
    db_close(&b->db);
    catalog_close(&b->catalog);
    member_process_locks_fini(&b->locks);
    consortium_member_fini(&b->member);
}

static enum gz_err print_merge_refusal(const char *reason)
{
    fprintf(stderr, "guzheng ledger: %s；未作改动\n", reason);
    return GZ_MISMATCH;
}

static enum gz_err open_local_bank_database(struct offline_bank_instance *b)
{
    DEFER(buf_fini) struct buf why = {0};
    const struct config       *c = b->member.config;
    TRY(process_say(
        "ledger", "类别或映射不可用 (kinds, mappings)",
        catalog_open(config_text(c, "kinds"), config_text(c, "mappings"), &b->catalog, &why),
        &why));
    TRY(consortium_member_open_database(&b->member, &b->db));
    return process_say("ledger", "保险库无法打开 (vault)",
                       process_open_vaults(c, b->db, b->vaults, &why), &why);
}

/* Opens a stopped bank server's database and encrypted file stores. Continuous backup stays off,
 * because the other copy of the server is configured with the same backup location. */
static enum gz_err open_bank_database_and_encrypted_stores(struct offline_bank_instance *b,
                                                           struct buf                   *why)
{
    TRY(process_open_store(b->member.config, DB_MIGRATE, &b->db, why));
    return process_look_at_vaults(b->member.config, b->db, b->vaults, why);
}

static enum gz_err open_forked_copy_database(struct offline_bank_instance *b)
{
    DEFER(buf_fini) struct buf why = {0};
    return process_say("ledger", "另一银行副本的数据库或保险库无法打开 (--other)",
                       open_bank_database_and_encrypted_stores(b, &why), &why);
}

static enum gz_err open_offline_bank_instance(
    struct offline_bank_instance *b, enum gz_err (*open_store)(struct offline_bank_instance *b))
{
    TRY(consortium_member_lock_folders(&b->member, &b->locks));
    TRY(open_store(b));
    b->bank = (struct bank){.suite = b->member.genesis.genesis.suite,
                            .organisation = bytes_str(b->member.organisation),
                            .origin = b->member.genesis.genesis.origin,
                            .catalog = b->catalog,
                            .vault = b->vaults[SIDE_BUSINESS],
                            .identity = b->vaults[SIDE_IDENTITY]};
    return GZ_OK;
}

static enum gz_err check_copies_are_of_same_bank(const struct consortium_member_process *local,
                                                 const struct consortium_member_process *other)
{
    DEFER(buf_fini) struct buf kept = {0};
    char                       path[LEDGER_PATH_SIZE];
    if (local->process != MEMBER_BANK || other->process != MEMBER_BANK ||
        strcmp(local->organisation, other->organisation) != 0 ||
        strcmp(local->genesis.origin, other->genesis.origin) != 0)
        return print_merge_refusal("--config 与 --other 须是同一家银行的两份配置");
    if (strcmp(local->log_folder, other->log_folder) == 0)
        return print_merge_refusal("两份配置指向同一个目录：请把 --other 中的路径改为该副本自己的");
    const char *url = config_text(local->config, "database_url");
    if (url[0] != 0 && strcmp(url, config_text(other->config, "database_url")) == 0)
        return print_merge_refusal(
            "两份配置的 database_url 相同：请把 --other 中的改为该副本自己的");
    TRY(path_join(local->log_folder, POLICIES_FILE, path, sizeof path));
    if (file_read(path, POLICY_HISTORY_MAX, &kept) != GZ_OK ||
        !bytes_eq(buf_bytes(&kept), buf_bytes(&local->genesis.earlier)))
        return print_merge_refusal("请先对 --config 指定的副本执行 guzheng ledger adopt");
    return GZ_OK;
}

static enum gz_err add_unmerged_record_to_json_list(void *ctx, const struct unmerged_record *record)
{
    json_t *one =
        json_pack("{s:s, s:s, s:s, s:s, s:s}", "id", record->uuid, "kind", record->kind, "source",
                  record->source, "event_number", record->number, "why", record->why);
    return json_append(ctx, one);
}

static void print_merge_result(const struct bank_merge_result *r, const json_t *unmerged)
{
    printf("另一银行副本独有的记录：\n"
           "  已并入        %llu 条，证据编号不变\n"
           "  本行已有      %llu 条，不重复登记\n"
           "  该副本的报告  %llu 条，不并入\n"
           "  须人工处理    %zu 条\n"
           "该副本出具过回执的 %llu 个哈希值将在启动后上链\n",
           (unsigned long long)r->merged, (unsigned long long)r->duplicates,
           (unsigned long long)r->skipped_internal_records, json_array_size(unmerged),
           (unsigned long long)r->queued_fingerprints);
    JSON_EACH(one, unmerged)
        printf("! %s %s 来源 %s 事件编号 %s：%s\n", json_member_str(one, "id"),
               json_member_str(one, "kind"), json_member_str(one, "source"),
               json_member_str(one, "event_number"), json_member_str(one, "why"));
    puts("请封存该副本的目录，勿再启动；其中的诉讼草稿、账号、留存要求与销毁指令不并入");
}

static enum gz_err print_merge_result_json(const struct bank_merge_result *r, json_t *unmerged)
{
    DEFER(json_unref) json_t *all =
        json_pack("{s:I, s:I, s:I, s:I, s:O}", "taken", (json_int_t)r->merged, "known",
                  (json_int_t)r->duplicates, "own", (json_int_t)r->skipped_internal_records,
                  "carried", (json_int_t)r->queued_fingerprints, "left", unmerged);
    return json_dumpf(all, stdout, JSON_INDENT(1)) == 0 && puts("") >= 0 ? GZ_OK : GZ_IO;
}

enum gz_err ledger_merge_forked_bank_records(const struct ledger_options *o)
{
    DEFER(offline_bank_instance_fini) struct offline_bank_instance local = {.locks = {-1, -1}},
                                                                   other = {.locks = {-1, -1}};
    DEFER(json_unref) json_t                                      *left = json_array();
    struct bank_merge_result                                       result = {0};
    TRY(consortium_member_read_config(o->config, &local.member));
    TRY(consortium_member_read_config(o->other_config, &other.member));
    TRY(check_copies_are_of_same_bank(&local.member, &other.member));
    TRY(open_offline_bank_instance(&local, open_local_bank_database));
    TRY(open_offline_bank_instance(&other, open_forked_copy_database));
    TRY(process_open_any_signer(&local.member.genesis.genesis, KEY_SUBMISSION,
                                local.member.organisation,
                                config_text(local.member.config, "submission_key"), &local.signer));
    local.bank.submission_signer = local.signer;
    const struct bank_merge_request order = {.surviving = {&local.bank, local.db},
                                             .other = {&other.bank, other.db},
                                             .operator_name = bytes_str(o->operator_name),
                                             .now = clock_now(),
                                             .ctx = left,
                                             .report_unmerged = add_unmerged_record_to_json_list};
    const enum gz_err               e = merge_bank_instances(&order, &result);
    if (e != GZ_OK)
        fprintf(stderr, "guzheng ledger: 未完成：%s；排除后请重新执行\n", error_text(e));
    TRY(e);
    if (o->as_json) TRY(print_merge_result_json(&result, left));
    else print_merge_result(&result, left);
    return json_array_size(left) == 0 ? GZ_OK : GZ_CONFLICT;
}
