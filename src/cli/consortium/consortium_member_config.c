#include "cli/consortium/consortium_member_config.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "cli/consortium/ledger_command.h"
#include "cli/consortium/node_keys.h"
#include "host/sdf_key.h"
#include "log/sent_journal.h"
#include "process/court_config.h"
#include "process/device_keys.h"
#include "process/process_store.h"

void consortium_member_fini(struct consortium_member_process *m)
{
    process_genesis_fini(&m->genesis);
    config_free(&m->config);
}

enum gz_err path_append_suffix(const char *path, const char *suffix, char out[LEDGER_PATH_SIZE])
{
    return snprintf(out, LEDGER_PATH_SIZE, "%s%s", path, suffix) < LEDGER_PATH_SIZE ? GZ_OK
                                                                                    : GZ_LIMIT;
}

/* --- reading a member process's configuration file -------------------------------------------- */

/* A configuration file does not name its type of process, so this tries every type. If none fits,
 * it prints the shortest list of errors. */
static enum gz_err read_config_of_any_process_type(const char                       *path,
                                                   struct consortium_member_process *m)
{
    const struct {
        const struct config_row *rows;
        size_t                   n;
    } tables[] = {[MEMBER_BANK] = {bank_config, bank_config_n},
                  [MEMBER_WITNESS] = {witness_config, witness_config_n},
                  [MEMBER_PLATFORM] = {court_config, court_config_n},
                  [MEMBER_NODE] = {node_config, node_config_n}};
    DEFER(buf_fini) struct buf fewest = {0};
    for (size_t i = 0; i < COUNT_OF(tables); i++) {
        DEFER(buf_fini) struct buf defects = {0};
        m->process = (enum member_process_type)i;
        if (config_read(path, tables[i].rows, tables[i].n, &m->config, &defects) == GZ_OK)
            return GZ_OK;
        if (i > 0 && defects.n >= fewest.n) continue;
        fewest.n = 0;
        TRY(buf_add(&fewest, buf_bytes(&defects)));
    }
    fprintf(stderr, "guzheng ledger: %s 不是银行、法院共签、受理平台或节点可用的配置\n%.*s", path,
            (int)fewest.n, fewest.n == 0 ? "" : (const char *)fewest.p);
    return GZ_MALFORMED;
}

static void add_configured_member_key(struct consortium_member_process *m, enum key_purpose purpose,
                                      const char *setting)
{
    m->keys[m->keys_n++] = (struct member_key){purpose, config_text(m->config, setting)};
}

enum gz_err consortium_member_read_config(const char                       *config_path,
                                          struct consortium_member_process *out)
{
    char mirror[2 * HASH_SIZE + 1];
    TRY(read_config_of_any_process_type(config_path, out));
    TRY(process_read_genesis(config_text(out->config, "genesis"), &out->genesis));
    const char *folder = config_text(out->config, "folder");
    out->organisation = config_text(out->config, "organisation");
    if (out->process == MEMBER_NODE) {
        add_configured_member_key(out, KEY_LOG, "log_key");
        add_configured_member_key(out, KEY_WITNESS, "witness_key");
        return path_join(folder, ".", out->log_folder, sizeof out->log_folder);
    }
    if (out->process == MEMBER_WITNESS) {
        const struct hash h = hash_of(SUITE_INTL, out->genesis.genesis.origin);
        text_to_hex(BYTES_OF(h.b), mirror);
        add_configured_member_key(out, KEY_WITNESS, "witness_key");
        return path_join(folder, mirror, out->log_folder, sizeof out->log_folder);
    }
    const bool is_bank = out->process == MEMBER_BANK;
    out->is_on_chain = config_text(out->config, "node_url")[0] != 0;
    if (is_bank && !out->is_on_chain) add_configured_member_key(out, KEY_LOG, "log_key");
    add_configured_member_key(out, KEY_SUBMISSION, "submission_key");
    if (is_bank) add_configured_member_key(out, KEY_RECEIPT, "receipt_key");
    return path_join(folder, is_bank ? "log" : "mirror", out->log_folder, sizeof out->log_folder);
}

/* --- locking and opening the data of a member process that is not running --------------------- */

void member_process_locks_fini(struct member_process_locks *locks)
{
    file_close(&locks->chain_lock_fd);
    file_close(&locks->sender_lock_fd);
}

enum gz_err consortium_member_lock_folders(const struct consortium_member_process *m,
                                           struct member_process_locks            *locks)
{
    DEFER(buf_fini) struct buf none = {0};
    char                       chain[LEDGER_PATH_SIZE];
    /* Lock the folder that holds the evidence log: the sub-folder `chain` or, on a court's
     * cosigning server (witness), the whole log folder. */
    enum gz_err                e =
        path_join(m->log_folder, m->process == MEMBER_WITNESS ? "." : "chain", chain, sizeof chain);
    if (e == GZ_OK && access(chain, F_OK) == 0) e = folder_lock(chain, &locks->chain_lock_fd);
    if (e == GZ_OK && (m->process == MEMBER_BANK || m->process == MEMBER_PLATFORM))
        e = sent_journal_claim(config_text(m->config, "submitted"), &locks->sender_lock_fd);
    if (e != GZ_BUSY) return process_say("ledger", m->log_folder, e, &none);
    fprintf(stderr, "guzheng ledger: %s 正在使用：请先停止该进程，未作改动 (in use)\n",
            m->log_folder);
    return e;
}

enum gz_err consortium_member_open_database(const struct consortium_member_process *m,
                                            struct db                             **out)
{
    DEFER(buf_fini) struct buf why = {0};
    if (process_lacks_database(m->config)) {
        const bool  is_file = store_engine_configured(m->config) == STORE_SQLITE;
        const char *path = is_file ? config_text(m->config, "database") : "(database_url)";
        fprintf(stderr, "guzheng ledger: 没有数据库 %s：请先从备份恢复 (no database)\n", path);
        return GZ_MISSING;
    }
    const enum gz_err e = process_open_database(m->config, out, &why);
    return process_say("ledger", "数据库无法打开 (database)", e, &why);
}

/* --- creating replacement keys (`guzheng ledger new-keys`) ------------------------------------ */

static enum gz_err refuse_replacement(const char *path, const char *problem)
{
    fprintf(stderr, "guzheng ledger: %s %s\n", path, problem);
    return GZ_CONFLICT;
}

/* A device's key is not new if the device file still has the index of the key in use. */
static enum gz_err create_next_key(struct wanted_key w, const char *present, const char *next)
{
    DEFER(signer_free) struct signer *old = NULL;
    struct key                        key;
    const bool                        is_in_device = sdf_key_is_file(present);
    if (is_in_device && w.device == NULL)
        return refuse_replacement(present, "在密码设备中：请用 --device 指明新密钥");
    TRY(process_say("ledger", next, device_keys_create(w, next, &key), &(struct buf){0}));
    if (!is_in_device || signer_open(present, w.suite, w.purpose, w.name, &old) != GZ_OK ||
        memcmp(signer_key(old)->public_key, key.public_key, key.public_n) != 0)
        return GZ_OK;
    (void)unlink(next);
    return refuse_replacement(present, "已在使用这把密钥：请在设备文件中填写新密钥的索引");
}

enum gz_err consortium_member_make_next_key(const struct consortium_member_process *m,
                                            const struct member_key *k, const char *device,
                                            struct buf *out)
{
    DEFER(signer_free) struct signer *made = NULL;
    const struct genesis             *g = &m->genesis.genesis;
    const struct bytes name = k->purpose == KEY_LOG ? g->origin : bytes_str(m->organisation);
    char               path[LEDGER_PATH_SIZE];
    TRY(path_append_suffix(k->path, NEXT_KEY_SUFFIX, path));
    if (access(path, F_OK) != 0)
        TRY(create_next_key((struct wanted_key){device, g->suite, k->purpose, name}, k->path,
                            path));
    if (device != NULL && !sdf_key_is_file(path))
        return refuse_replacement(path, "是此前生成的私钥文件：不再需要的，请先删除");
    TRY(process_open_any_signer(g, k->purpose, m->organisation, path, &made));
    TRY(key_encode(signer_key(made), out));
    fprintf(stderr, "新的 %s 私钥：%s（尚未启用）\n", process_purpose_word(k->purpose), path);
    return GZ_OK;
}

enum gz_err ledger_make_replacement_keys(const struct ledger_options *o)
{
    DEFER(consortium_member_fini) struct consortium_member_process m = {0};
    DEFER(buf_fini) struct buf                                     text = {0};
    TRY(consortium_member_read_config(o->config, &m));
    if (m.process == MEMBER_NODE) return node_keys_make_next(&m, o);
    if (policy_count_logs(m.genesis.genesis.policy) > 1) {
        fputs("guzheng ledger: 联盟链上由成员表决换钥：请给出节点的配置，再以 "
              "guzheng gov propose rekey 提案\n",
              stderr);
        return GZ_MISMATCH;
    }
    if (o->keys != NULL) return refuse_replacement("--keys", "只用于联盟链的节点");
    for (size_t i = 0; i < m.keys_n; i++) {
        TRY(consortium_member_make_next_key(&m, &m.keys[i], o->device, &text));
        TRY(buf_add_byte(&text, '\n'));
    }
    return fwrite(text.p, 1, text.n, stdout) == text.n ? GZ_OK : GZ_IO;
}
