/* guzheng ledger adopt: switches a member's server to a new evidence log, which carries on the old
 * log with new keys. Everything is checked first. The database, log folder, keys and genesis file
 * are then each changed atomically, so the command can be run again after a crash. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "app/evidence/switch_to_new_evidence_log.h"
#include "app/operation/backup_status_file.h"
#include "cli/consortium/continued_keys.h"
#include "cli/consortium/ledger_command.h"
#include "cli/consortium/consortium_member_config.h"
#include "cli/history_digest.h"
#include "core/self_signed.h"
#include "host/error_text.h"
#include "host/host.h"
#include "log/comeback.h"
#include "log/continuation.h"
#include "process/process_store.h"

enum { FILE_MODE = 0644, SUFFIX_SIZE = 40 };

struct log_switch_state {
    const struct ledger_options     *o;
    /* The folder with the new genesis file, which `guzheng init-chain` wrote for all members. */
    const char                      *shared_folder;
    struct consortium_member_process member;
    struct process_genesis           new_genesis;
    struct policies                 *policies;
    /* The replacement keys of all consortium members, from the new genesis file. */
    struct continued_keys            replaced;
    struct member_process_locks      locks;
    /* This suffix is appended to the names of the old files, which are kept. */
    char                             suffix[SUFFIX_SIZE];
    /* The paths of the new log folder and of the archived old one. */
    char                             new_folder[LEDGER_PATH_SIZE], archive_folder[LEDGER_PATH_SIZE];
    bool                             is_new_key[MEMBER_KEYS_MAX];
    struct key                       submission;
    struct chain_files              *chain; /* The new log, opened in the new log folder. */
    struct uncopied_checkpoint_summary left;
    struct evidence_log_switch_result  store;
    bool has_printed_error; /* The reason for a failure has been printed. */
};

static void log_switch_state_fini(struct log_switch_state *a)
{
    chain_close(&a->chain);
    if (a->new_folder[0] != 0) (void)!folder_remove(a->new_folder);
    member_process_locks_fini(&a->locks);
    policies_free(&a->policies);
    process_genesis_fini(&a->new_genesis);
    consortium_member_fini(&a->member);
}

static enum gz_err refuse_log_switch(struct log_switch_state *a, const char *reason,
                                     const char *detail)
{
    fprintf(stderr, "guzheng ledger: %s%s；未作改动\n", reason, detail);
    a->has_printed_error = true;
    return GZ_MISMATCH;
}

/* --- Checking that the new log continues this member's log ------------------------------------ */

static bool is_new_genesis_configured(const struct log_switch_state *a)
{
    return bytes_eq(buf_bytes(&a->member.genesis.wire), buf_bytes(&a->new_genesis.wire));
}

/* Checks that the new evidence log's history of trusted keys contains the keys that this member
 * trusts now, at the right position. Without this check, a forger could supply a history with the
 * forger's own keys. */
static bool is_current_policy_in_new_log_history(const struct log_switch_state *a)
{
    const struct genesis    *own_genesis = &a->member.genesis.genesis;
    const struct policy_term term = policies_at(a->policies, own_genesis->continues.size + 1);
    return bytes_eq(own_genesis->origin, a->new_genesis.genesis.origin) && term.closed != 0 &&
           bytes_eq(term.text, own_genesis->policy_text) &&
           (policy_count_logs(own_genesis->policy) > 1 ||
            term.until == a->new_genesis.genesis.continues.size);
}

static enum gz_err decode_policy_history(const struct buf *text, struct buf *memory,
                                         struct policy_history *out)
{
    const size_t room = policy_arena_size(text->n);
    const char  *why = NULL;
    TRY(buf_reserve(memory, room));
    struct arena arena = {.p = memory->p, .cap = room};
    return policy_history_decode(buf_bytes(text), &arena, out, &why);
}

static bool is_same_policy_version(const struct policy_version *a, const struct policy_version *b)
{
    return bytes_eq(a->text, b->text) && a->to_size == b->to_size && a->closed == b->closed &&
           hash_eq(a->closing.root, b->closing.root);
}

/* Checks that the new log's history of trusted keys extends the history that this member already
 * has, and ends with the new genesis file's keys. The members' comparison of genesis hashes does
 * not cover this history. */
static enum gz_err check_new_policy_history_extends_old(struct log_switch_state *a)
{
    DEFER(buf_fini) struct buf    our_memory = {0}, memory = {0};
    const struct process_genesis *old = &a->member.genesis;
    const struct genesis         *g = &a->new_genesis.genesis;
    struct policy_history         own_history = {0}, given;
    TRY(decode_policy_history(&a->new_genesis.earlier, &memory, &given));
    if (old->earlier.n > 0) TRY(decode_policy_history(&old->earlier, &our_memory, &own_history));
    bool fits = bytes_eq(given.origin, g->origin) && given.n == g->continues.policy_version &&
                bytes_eq(given.versions[given.n - 1].text, g->policy_text);
    for (size_t i = 0; fits && i < own_history.n && i + 1 < old->genesis.continues.policy_version;
         i++)
        fits = i < given.n && is_same_policy_version(&own_history.versions[i], &given.versions[i]);
    if (fits) return GZ_OK;
    return refuse_log_switch(a, "其中的 " POLICIES_FILE " 与创世文件或本机构已有的策略历史不符：",
                             "该文件已被改动，请向各方核实");
}

static bool is_agreed(const char *name, const char *option)
{
    return strcmp(name, option == NULL ? "" : option) == 0;
}

/* Whoever writes the new genesis could gain a quorum through courts of his own making, so each
 * operator must name the court that joins and the one that leaves. */
static enum gz_err check_member_change_is_agreed(struct log_switch_state *a)
{
    const struct continued_members *m = &a->replaced.members;
    if (is_agreed(m->witness.name, a->o->newcomer) && is_agreed(m->leaver, a->o->leaver))
        return GZ_OK;
    continued_members_print(m, &a->new_genesis.genesis, stderr);
    return refuse_log_switch(a, "新账本的成员变动与 --admit、--without 不符：",
                             "向该法院核实后，以 --admit 写明加入者，以 --without 写明退出者");
}

static enum gz_err find_replaced_keys(struct log_switch_state *a)
{
    if (is_new_genesis_configured(a) || a->member.is_on_chain) return GZ_OK;
    const enum gz_err e =
        find_keys_changed_in_new_genesis(&a->member.genesis, &a->new_genesis, &a->replaced);
    if (e == GZ_OK) return check_member_change_is_agreed(a);
    if (e != GZ_MISMATCH) return e;
    return refuse_log_switch(a, "新创世文件不只更换了密钥，还改动了角色、地址、门限或此前的密钥：",
                             "该文件不是 guzheng init-chain 生成的，请向各方核实");
}

static enum gz_err load_new_genesis_and_policies(struct log_switch_state *a)
{
    char        path[LEDGER_PATH_SIZE];
    const char *why = "it is missing";
    TRY(path_join(a->shared_folder, "genesis.json", path, sizeof path));
    TRY(process_read_genesis(path, &a->new_genesis));
    if (a->new_genesis.genesis.continues.size == 0)
        return refuse_log_switch(a, a->shared_folder,
                                 " 不是 guzheng init-chain --continues 写出的目录");
    TRY(policies_new(buf_bytes(&a->new_genesis.wire), &a->policies, &why));
    if (a->new_genesis.earlier.n == 0 ||
        policies_add_earlier(a->policies, buf_bytes(&a->new_genesis.earlier), &why) != GZ_OK)
        return refuse_log_switch(a, "其中的 " POLICIES_FILE " 不可用，请重新取得整个目录：", why);
    if (!is_new_genesis_configured(a) && !is_current_policy_in_new_log_history(a))
        return refuse_log_switch(a, a->shared_folder,
                                 " 所接续的不是本机构现用的账本；错过一次接续的，请依次改用");
    const bool is_chain = policy_count_logs(a->new_genesis.genesis.policy) > 1;
    if (is_chain != a->member.is_on_chain)
        return refuse_log_switch(a, is_chain ? "这是联盟链" : "这不是联盟链",
                                 is_chain
                                     ? "：法院改用 guzheng init-node；银行和受理平台的配置须先填好 "
                                       "node_url、genesis 与节点的密钥"
                                     : "：配置中不应有 node_url");
    (void)snprintf(a->suffix, sizeof a->suffix, ".before-v%llu",
                   (unsigned long long)a->new_genesis.genesis.continues.policy_version);
    return GZ_OK;
}

static bool is_key_file_valid_in_new_genesis(struct log_switch_state *a, enum key_purpose purpose,
                                             const char *path)
{
    DEFER(signer_free) struct signer *s = NULL;
    if (access(path, F_OK) != 0 ||
        process_open_any_signer(&a->new_genesis.genesis, purpose, a->member.organisation, path,
                                &s) != GZ_OK ||
        !is_key_valid_in_genesis(&a->new_genesis.genesis, signer_key(s)))
        return false;
    if (purpose == KEY_SUBMISSION) a->submission = *signer_key(s);
    return true;
}

static enum gz_err check_member_keys_match_new_genesis(struct log_switch_state *a)
{
    for (size_t i = 0; i < a->member.keys_n; i++) {
        const struct member_key *k = &a->member.keys[i];
        char                     next[LEDGER_PATH_SIZE];
        TRY(path_append_suffix(k->path, NEXT_KEY_SUFFIX, next));
        a->is_new_key[i] = is_key_file_valid_in_new_genesis(a, k->purpose, next);
        if (!a->is_new_key[i] && !is_key_file_valid_in_new_genesis(a, k->purpose, k->path))
            return refuse_log_switch(
                a, k->path, " 与其 " NEXT_KEY_SUFFIX " 都不是新创世文件登记给本机构的密钥");
    }
    return GZ_OK;
}

static bool is_log_already_switched(const struct log_switch_state *a)
{
    DEFER(buf_fini) struct buf kept = {0};
    char                       path[LEDGER_PATH_SIZE];
    return path_join(a->member.log_folder, POLICIES_FILE, path, sizeof path) == GZ_OK &&
           file_read(path, POLICY_HISTORY_MAX, &kept) == GZ_OK &&
           bytes_eq(buf_bytes(&kept), buf_bytes(&a->new_genesis.earlier));
}

/* --- Building the new log folder -------------------------------------------------------------- */

/* Copies the new log into its new folder and opens it, which verifies every signature. */
static enum gz_err copy_and_verify_new_log(struct log_switch_state *a)
{
    DEFER(buf_fini) struct buf why = {0};
    const struct genesis      *g = &a->new_genesis.genesis;
    const char                *reason = "it cannot be read";
    char                       from[LEDGER_PATH_SIZE], to[LEDGER_PATH_SIZE];
    TRY(path_join(a->shared_folder, "log/chain", from, sizeof from));
    TRY(path_append_suffix(a->member.log_folder, ".next", a->new_folder));
    TRY(path_join(a->new_folder, "chain", to, sizeof to));
    TRY(folder_remove(a->new_folder));
    enum gz_err e = continuation_copy(from, g->suite, g->continues.size, to);
    if (e == GZ_OK) e = chain_open(to, buf_bytes(&a->new_genesis.wire), &a->chain, &why);
    if (e == GZ_OK) e = ledger_check_continued(chain_ledger(a->chain), &reason);
    if (e == GZ_OK || e == GZ_IO || e == GZ_MEMORY) return e;
    return refuse_log_switch(a, "其中的 log 不是创世文件所接续的条目，请重新取得整个目录：",
                             reason);
}

/* Refuses to switch to the new evidence log, because it lacks a checkpoint that this court
 * cosigned. Certificates may depend on that checkpoint if a quorum cosigned it. A court stores only
 * its own signature, so the message tells the operator to check with the other courts. */
static enum gz_err refuse_new_log_lacking_cosigned_entries(struct log_switch_state *a)
{
    const unsigned long long size = a->left.max_size;
    fprintf(stderr,
            "guzheng ledger: 本院曾共签到第 %llu 条，新账本未包含该检查点。请向其他法院核对：\n"
            "  guzheng ledger heads --genesis %s %s\n"
            "  各院都有答复，且达到门限的最后一个检查点正是 %llu 条的，请加 --no-quorum %llu\n",
            size, config_text(a->member.config, "genesis"), a->member.log_folder,
            (unsigned long long)a->new_genesis.genesis.continues.size, size);
    return refuse_log_switch(a, "否则请勿改用：", "已出具的证书会失效");
}

static enum gz_err build_new_log_folder(struct log_switch_state *a)
{
    /* True if an earlier run crashed after archiving the old log folder but before moving the new
     * one into place. */
    const bool is_aside = access(a->member.log_folder, F_OK) != 0;
    TRY(copy_and_verify_new_log(a));
    TRY(continuation_copy_checkpoints(is_aside ? a->archive_folder : a->member.log_folder,
                                      a->new_folder, a->policies, a->chain, &a->left));
    const bool has_cosigned = a->member.process == MEMBER_WITNESS && a->left.count > 0;
    if (a->left.max_cosigned_size == 0)
        return has_cosigned && a->left.max_size != a->o->no_quorum_size
                   ? refuse_new_log_lacking_cosigned_entries(a)
                   : GZ_OK;
    char size[SUFFIX_SIZE];
    (void)snprintf(size, sizeof size, "%llu 条", (unsigned long long)a->left.max_cosigned_size);
    return refuse_log_switch(a,
                             "本机构持有达到门限、但不在其中的检查点，凭其出具的证书会失效。"
                             "请加入本机构的账本目录重新运行 guzheng ledger heads：",
                             size);
}

static enum gz_err switch_database_to_new_log(struct log_switch_state *a)
{
    DEFER(db_close) struct db *db = NULL;
    const struct time          now = clock_now();
    if (a->member.process == MEMBER_WITNESS) return GZ_OK;
    /* A court platform that has never run has no records to update. */
    if (process_lacks_database(a->member.config) &&
        chain_next_seq(a->chain, bytes_str(a->member.organisation)) == 1)
        return GZ_OK;
    TRY(consortium_member_open_database(&a->member, &db));
    const struct evidence_log_switch_request c = {.chain = a->chain,
                                                  .organisation = bytes_str(a->member.organisation),
                                                  .operator_name = bytes_str(a->o->operator_name),
                                                  .key = &a->submission,
                                                  .accepts_unknown_entries = a->o->takes_over,
                                                  .now_ms = now.s * 1000 + now.ns / 1000000};
    const enum gz_err                        e = switch_to_new_evidence_log(&c, db, &a->store);
    if (e != GZ_CONFLICT || a->store.unknown_entries == 0) return e;
    fprintf(stderr, "guzheng ledger: 账本中有 %llu 条以本机构名义写入、但本库缺少的条目\n",
            (unsigned long long)a->store.unknown_entries);
    return refuse_log_switch(
        a, "数据库为旧备份的，请先恢复更新的备份；条目由另一银行副本写入的，建议改用该副本。",
        "确认由盗用者或已停用的副本写入的，请加 --take-over");
}

/* --- replacing the member's log folder, keys and genesis file by the new ones ----------------- */

/* Replaces the file at `path` by the one at new_path. The old file is kept under its name plus
 * a->suffix, unless such a copy already exists. */
static enum gz_err archive_and_replace_file(const struct log_switch_state *a, const char *new_path,
                                            const char *path)
{
    char aside[LEDGER_PATH_SIZE], above[LEDGER_PATH_SIZE];
    TRY(path_append_suffix(path, a->suffix, aside));
    if (access(path, F_OK) == 0 && access(aside, F_OK) != 0) TRY(file_rename(path, aside));
    TRY(file_rename(new_path, path));
    const char *slash = strrchr(path, '/');
    (void)snprintf(above, sizeof above, "%.*s.", slash == NULL ? 0 : (int)(slash + 1 - path), path);
    return folder_sync(above);
}

/* Makes the server take a backup as soon as it next starts, because no existing backup contains the
 * new keys and genesis file. */
static enum gz_err mark_backups_outdated(const char *folder)
{
    struct backup_state state;
    backup_state_read(folder, &state);
    if (state.folder_backup_s == 0) return GZ_OK;
    state.folder_backup_s = 0;
    return backup_state_write(folder, &state);
}

static enum gz_err replace_old_log_folder_with_new(struct log_switch_state *a)
{
    TRY(build_new_log_folder(a));
    TRY(switch_database_to_new_log(a));
    const char *folder = config_text(a->member.config, "folder");
    if (a->member.process == MEMBER_BANK) TRY(comeback_clear_restore_state(folder));
    TRY(mark_backups_outdated(folder));
    chain_close(&a->chain);
    return archive_and_replace_file(a, a->new_folder, a->member.log_folder);
}

static enum gz_err install_new_keys(const struct log_switch_state *a)
{
    for (size_t i = 0; i < a->member.keys_n; i++) {
        char next[LEDGER_PATH_SIZE];
        TRY(path_append_suffix(a->member.keys[i].path, NEXT_KEY_SUFFIX, next));
        if (a->is_new_key[i]) TRY(archive_and_replace_file(a, next, a->member.keys[i].path));
    }
    return GZ_OK;
}

static enum gz_err install_new_genesis(const struct log_switch_state *a)
{
    const char *path = config_text(a->member.config, "genesis"), *slash = strrchr(path, '/');
    const int   folder_n = slash == NULL ? 0 : (int)(slash + 1 - path);
    char        beside[LEDGER_PATH_SIZE];
    if (is_new_genesis_configured(a) &&
        bytes_eq(buf_bytes(&a->member.genesis.earlier), buf_bytes(&a->new_genesis.earlier)))
        return GZ_OK;
    TRY(path_append_suffix(path, a->suffix, beside));
    if (!is_new_genesis_configured(a))
        TRY(file_replace(beside, buf_bytes(&a->member.genesis.wire), FILE_MODE));
    (void)snprintf(beside, sizeof beside, "%.*s" POLICIES_FILE, folder_n, path);
    TRY(file_replace(beside, buf_bytes(&a->new_genesis.earlier), FILE_MODE));
    /* A file named `policy` beside the genesis file is updated too, because certificate verifiers
     * may read the history of trusted keys from it. */
    (void)snprintf(beside, sizeof beside, "%.*spolicy", folder_n, path);
    if (access(beside, F_OK) == 0)
        TRY(file_replace(beside, buf_bytes(&a->new_genesis.earlier), FILE_MODE));
    return file_replace(path, buf_bytes(&a->new_genesis.wire), FILE_MODE);
}

static const char *describe_earlier_certificates(const struct log_switch_state *a)
{
    const struct policy_version *last = policies_last_earlier(a->policies);
    if (policy_is_self_signed(a->new_genesis.genesis.policy)) return "  仍为" SELF_SIGNED_LABEL;
    if (policy_is_self_signed(last->policy))
        return "  此前的证书仍为银行自行存证；重新出具的证书只证明到法院首次共签的时间。\n"
               "  启动后请执行 guzheng reconcile --record，以取得首次共签";
    return last->closed == POLICY_ROTATED ? "  此前的证书保持原来的时间 (rotated)"
                                          : "  此前的证书只证明到接续的时间 (compromised)";
}

static void print_log_switch_result(const struct log_switch_state *a, bool was_adopted)
{
    printf("%s %s在第 %llu 条接续的账本，创世文件 H(genesis.json) = %s\n", a->member.organisation,
           was_adopted ? "此前已改用" : "已改用",
           (unsigned long long)a->new_genesis.genesis.continues.size, a->new_genesis.hash);
    history_digest_print(&a->new_genesis);
    continued_keys_print(&a->replaced);
    continued_members_print(&a->replaced.members, &a->new_genesis.genesis, stdout);
    puts(describe_earlier_certificates(a));
    for (size_t i = 0; i < a->member.keys_n; i++)
        if (a->is_new_key[i])
            printf("  已换上新的 %s 密钥：%s\n", process_purpose_word(a->member.keys[i].purpose),
                   a->member.keys[i].path);
    if (access(a->archive_folder, F_OK) == 0)
        printf("  原账本及其中的证据保留在 %s\n", a->archive_folder);
    if (a->store.unsent_records > 0)
        printf("  %llu 条记录将在启动后上链，哈希值不变\n",
               (unsigned long long)a->store.unsent_records);
    if (a->store.unknown_entries > 0)
        printf("  %llu 条以本机构名义写入的条目不是本库的记录，留在账本中，已记入操作日志\n",
               (unsigned long long)a->store.unknown_entries);
    printf("与各方核对摘要一致后再启动进程%s\n",
           a->member.process == MEMBER_WITNESS ? ""
                                               : "，随即备份：此前的备份中为旧的密钥与创世文件");
}

static enum gz_err switch_member_to_new_log(struct log_switch_state *a)
{
    if (a->member.process == MEMBER_NODE)
        return refuse_log_switch(a, "节点不改用共同目录：",
                                 "换钥请用 adopt --node，建新链请在新目录中执行 guzheng init-node");
    TRY(load_new_genesis_and_policies(a));
    TRY(check_new_policy_history_extends_old(a));
    TRY(find_replaced_keys(a));
    TRY(check_member_keys_match_new_genesis(a));
    TRY(path_append_suffix(a->member.log_folder, a->suffix, a->archive_folder));
    const bool was_adopted = is_log_already_switched(a);
    if (!was_adopted && access(a->archive_folder, F_OK) == 0 &&
        access(a->member.log_folder, F_OK) == 0)
        return refuse_log_switch(a, a->archive_folder, " 已存在：请先将其移走");
    if (!was_adopted) TRY(replace_old_log_folder_with_new(a));
    TRY(install_new_keys(a));
    TRY(install_new_genesis(a));
    print_log_switch_result(a, was_adopted);
    return GZ_OK;
}

enum gz_err ledger_switch_to_continued_log(const struct ledger_options *o)
{
    DEFER(log_switch_state_fini) struct log_switch_state a = {
        .o = o, .shared_folder = o->arguments[0], .locks = {-1, -1}};
    TRY(consortium_member_read_config(o->config, &a.member));
    TRY(consortium_member_lock_folders(&a.member, &a.locks));
    const enum gz_err e = switch_member_to_new_log(&a);
    if (e != GZ_OK && !a.has_printed_error)
        fprintf(stderr, "guzheng ledger: 未完成：%s；排除后请重新执行\n", error_text(e));
    return e;
}
