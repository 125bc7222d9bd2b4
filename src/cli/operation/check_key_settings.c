#include "cli/operation/check_key_settings.h"

#include <errno.h>
#include <pwd.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/operation/check_database_settings.h"
#include "cli/operation/check_paths_and_ports.h"
#include "host/error_text.h"
#include "host/sdf_key.h"
#include "process/pair_config.h"
#include "process/process_store.h"
#include "vault/master_device.h"

enum { OTHERS_MODE = 0177 };

const struct genesis *check_and_load_genesis_setting(const struct config_check_context *c,
                                                     struct process_genesis            *out)
{
    const char *path = get_valid_setting_text(c, "genesis"), *why = NULL;
    if (path[0] == 0) return NULL;
    check_report_mark_as_checked(c, "创世文件");
    const enum gz_err e = process_load_genesis(path, out, &why);
    if (e == GZ_OK) return &out->genesis;
    check_report_add_problemf(c, CHECK_ERROR, "genesis",
                              "%s 不可用（%s）：请向联盟取得创世文件，逐字节与各方一致", path,
                              why == NULL ? error_text(e) : why);
    return NULL;
}

/* --- Checking the signing keys ---------------------------------------------------------------- */

/* Checks that a secret's file exists, belongs to this user and is closed to others. `remedy` is the
 * advice for a missing file. */
static bool check_secret_file_permissions(const struct config_check_context *c, const char *setting,
                                          const char *remedy)
{
    const char *path = get_valid_setting_text(c, setting);
    struct stat s;
    if (stat(path, &s) != 0) {
        if (errno == ENOENT)
            check_report_add_problemf(c, CHECK_ERROR, setting, "%s 不存在：%s", path, remedy);
        else
            check_report_add_problemf(c, CHECK_ERROR, setting,
                                      "无法读取 %s (%s)：请检查上级目录的权限", path,
                                      strerror(errno));
        return false;
    }
    const struct passwd *owner = getpwuid(s.st_uid);
    if (s.st_uid != geteuid())
        check_report_add_problemf(
            c, CHECK_ERROR, setting,
            "%s 属于另一用户 %s：请以运行进程的用户执行本命令 (runuser -u)，或用 chown 改正属主",
            path, owner == NULL ? "" : owner->pw_name);
    if ((s.st_mode & OTHERS_MODE) != 0)
        check_report_add_problemf(c, CHECK_ERROR, setting,
                                  "%s 的权限是 %04o：请执行 chmod 600；可能已经泄露的，应当更换",
                                  path, s.st_mode & 0777);
    return s.st_uid == geteuid() && (s.st_mode & OTHERS_MODE) == 0;
}

/* Returns true if the signing key has been replaced. The evidence log's genesis file still lists
 * replaced keys, because they signed older entries. */
static bool is_key_retired(const struct genesis *g, const struct key *k)
{
    bool is_there = false;
    for (const struct genesis_row *r = g->rows; r < g->rows + g->rows_n; r++) {
        const struct key *its =
            k->purpose == KEY_RECEIPT && r->has_receipt ? &r->receipt : &r->submission;
        if (its->purpose != k->purpose || memcmp(its->id, k->id, sizeof k->id) != 0) continue;
        if (r->until_index > g->continues.size) return false;
        is_there = true;
    }
    return is_there;
}

static void check_key_listed_in_genesis(const struct config_check_context *c,
                                        const struct genesis *g, struct key_setting_to_check key,
                                        const struct key *k)
{
    const char *path = get_valid_setting_text(c, key.setting),
               *purpose = process_purpose_word(key.purpose);
    if (is_key_retired(g, k))
        check_report_add_problemf(c, CHECK_ERROR, key.setting,
                                  "%s 是已停用的 %s 密钥：请换用新密钥 (guzheng ledger adopt)",
                                  path, purpose);
    if (key.rule == KEY_NEED_NOT_BE_LISTED || process_is_registered(g, k)) return;
    if (key.rule == KEY_MUST_BE_LISTED)
        check_report_add_problemf(
            c, CHECK_ERROR, key.setting,
            "%s 不是创世文件登记给 %s 的 %s 密钥：请核对 organisation、该路径和创世文件", path,
            k->name, purpose);
    else
        check_report_add_problemf(
            c, CHECK_WARNING, key.setting,
            "%s 不是创世文件登记给 %s 的 %s 密钥：请确认其为此后表决通过的 (guzheng gov status)",
            path, k->name, purpose);
}

/* Tests the device of a signing key, or else of a master key. Returns true if it works. */
static bool check_device(const struct config_check_context *c, const char *setting,
                         const struct signer *signer, const struct master_source *master)
{
    DEFER(buf_fini) struct buf why = {0};
    if (c->is_offline) {
        check_report_mark_as_skipped(c, "密码设备");
        return false;
    }
    check_report_mark_as_checked(c, "密码设备");
    const enum gz_err e =
        signer != NULL ? signer_check(signer, &why) : master_device_check(master, &why);
    if (e == GZ_BUSY) check_report_add_error_lines(c, CHECK_UNREACHABLE, setting, &why, "");
    else check_report_add_if_error(c, setting, e, &why, "请对照 docs/ops/device.md 改正");
    return e == GZ_OK;
}

void check_signing_key_setting(const struct config_check_context *c, const struct genesis *g,
                               struct key_setting_to_check key, struct signer **out)
{
    DEFER(signer_free) struct signer *s = NULL;
    const char                       *path = get_valid_setting_text(c, key.setting),
               *organisation = get_valid_setting_text(c, "organisation");
    if (config_is_refused(c->config, key.setting)) return;
    if (path[0] == 0) {
        check_report_add_problemf(c, CHECK_ERROR, key.setting, "未填写：请填写 %s 私钥的文件",
                                  process_purpose_word(key.purpose));
        return;
    }
    if (!check_secret_file_permissions(c, key.setting, "请改正路径，或从备份取回该私钥")) return;
    if (g == NULL || organisation[0] == 0) {
        check_report_mark_as_skipped(c, "私钥的内容（须先有创世文件和机构名）");
        return;
    }
    check_report_mark_as_checked(c, "私钥");
    const struct bytes name = key.purpose == KEY_LOG ? g->origin : bytes_str(organisation);
    const enum suite   suite = key.purpose == KEY_SEAL ? SUITE_GM : g->suite;
    if (signer_open(path, suite, key.purpose, name, &s) != GZ_OK) {
        check_report_add_problemf(c, CHECK_ERROR, key.setting,
                                  "%s 中没有 %s 套件的私钥，或 organisation 不能作密钥的名称："
                                  "请用 guzheng keygen --suite %s 写出的文件",
                                  path, suite_name(suite), suite_name(suite));
        return;
    }
    check_key_listed_in_genesis(c, g, key, signer_key(s));
    if (sdf_key_is_file(path) && !check_device(c, key.setting, s, NULL)) return;
    if (out == NULL) return;
    *out = s;
    s = NULL;
}

/* --- Checking the databases and master keys --------------------------------------------------- */

static const struct storage_setting_names {
    const char *database, *folder, *master_key, *pkcs11_token, *pkcs11_pin;
} store_settings[SIDES] = {
    [SIDE_BUSINESS] = {"database", "vault_folder", "master_key", "master_token", "master_pin_file"},
    [SIDE_IDENTITY] = {"identity_database", "identity_folder", "identity_master_key",
                       "identity_token", "identity_pin_file"},
};

/* Reads the master key's state, such as its version number, from an SQLite database. *out is zero
 * if no state is stored yet. Returns false if the database cannot be read. */
static bool read_master_key_state(const struct config_check_context *c, const char *setting,
                                  enum db_kind kind, struct vault_state *out)
{
    DEFER(db_close) struct db *db = NULL;
    DEFER(buf_fini) struct buf why = {0};
    *out = (struct vault_state){0};
    if (get_valid_setting_text(c, setting)[0] == 0) return false;
    check_file_is_writable(c, setting);
    enum gz_err e = db_look(get_valid_setting_text(c, setting), kind, &db, &why);
    if (e == GZ_OK) check_report_mark_as_checked(c, "数据库能否打开");
    /* This connection has only one database, whether it holds business or identity data.
     * SIDE_BUSINESS simply selects that database. */
    if (e == GZ_OK) e = vault_state_get(db, SIDE_BUSINESS, out);
    if (e == GZ_OK || e == GZ_MISSING) return true;
    check_report_add_if_error(c, setting, e, &why, "请改正权限或路径；损坏的，从备份恢复");
    return false;
}

/* Checks that the settings of a PKCS#11 token are complete. Otherwise the process would ignore the
 * token and read the key from the file. */
static bool check_pkcs11_settings(const struct config_check_context  *c,
                                  const struct storage_setting_names *rows)
{
    if (get_valid_setting_text(c, rows->pkcs11_token)[0] == 0 ||
        (get_valid_setting_text(c, "token_module")[0] != 0 &&
         get_valid_setting_text(c, rows->pkcs11_pin)[0] != 0))
        return true;
    check_report_add_problemf(c, CHECK_ERROR, rows->pkcs11_token,
                              "密码设备的配置不完整：请同时填写 token_module 和 %s",
                              rows->pkcs11_pin);
    return false;
}

/* Checks the setting of one master encryption key. A missing key is fine if the first start will
 * create it. The key for business data is not created that way at a bank, or when it is kept in a
 * PKCS#11 token. */
static void check_master_key(const struct config_check_context *c, enum db_kind kind,
                             enum vault_side side, const struct vault_state *state)
{
    DEFER(buf_fini) struct buf          why = {0};
    const struct storage_setting_names *rows = &store_settings[side];
    const char                         *path = get_valid_setting_text(c, rows->master_key);
    struct vault_options                options[SIDES];
    const bool                          is_new = state->generation == 0;
    const bool                          is_made =
        side == SIDE_IDENTITY ||
        (kind == DB_OF_COURT && get_valid_setting_text(c, rows->pkcs11_token)[0] == 0);
    if (path[0] == 0 || !check_pkcs11_settings(c, rows)) return;
    const struct master_source source = process_master_source(c->config, side);
    if ((source.device != NULL || sdf_key_is_file(path)) &&
        !check_device(c, rows->master_key, NULL, &source))
        return;
    if (is_new && is_made && access(path, F_OK) != 0)
        return check_file_is_writable(c, rows->master_key);
    check_report_mark_as_checked(c, "主密钥");
    if (!check_secret_file_permissions(c, rows->master_key,
                                       is_new ? "请执行 guzheng make-master --config 本文件"
                                              : "请放回原主密钥，勿新建：已有内容只能由其解密"))
        return;
    process_vault_options(c->config, options);
    check_report_add_if_error(
        c, rows->master_key, vault_check(&options[side], state, &why), &why,
        "请放回与该数据库匹配的主密钥，勿新建；使用密码设备的，请核对其各项配置");
    if (kind == DB_OF_BANK && !is_parent_folder_writable(path))
        check_report_add_problemf(
            c, CHECK_WARNING, rows->master_key,
            "其所在目录无法写入，而依法销毁须更换主密钥：请在销毁前授予进程该目录的写权限");
}

static enum gz_err test_object_store_access(const struct config_check_context *c,
                                            const struct vault_options *o, struct buf *why)
{
    DEFER(object_store_close) struct object_store *s = NULL;
    return c->is_offline ? object_store_open(&o->objects, o->folder, &s, why)
                         : object_store_check(&o->objects, o->folder, why);
}

static void check_object_store(const struct config_check_context *c)
{
    static const char          setting[] = "object_store_url", remedy[] = "请核对对象存储的各项";
    DEFER(buf_fini) struct buf why = {0};
    struct vault_options       options[SIDES];
    enum gz_err                e = GZ_OK;
    if (config_is_refused(c->config, setting)) return;
    process_vault_options(c->config, options);
    for (size_t i = 0; i < SIDES && e == GZ_OK; i++)
        e = test_object_store_access(c, &options[i], &why);
    if (e == GZ_BUSY) check_report_add_error_lines(c, CHECK_UNREACHABLE, setting, &why, remedy);
    else check_report_add_if_error(c, setting, e, &why, remedy);
    if (get_valid_setting_text(c, setting)[0] == 0) return;
    if (c->is_offline || e == GZ_MALFORMED) check_report_mark_as_skipped(c, "对象存储能否读取");
    else check_report_mark_as_checked(c, "对象存储能否读取");
}

void check_databases_and_vaults(const struct config_check_context *c, enum db_kind kind)
{
    static const char *const apart[] = {
        "database",   "identity_database",   "vault_folder", "identity_folder",
        "master_key", "identity_master_key", "submitted",    NULL};
    check_folder_is_creatable(c, "folder");
    check_file_is_writable(c, "submitted");
    check_paths_are_distinct(c, apart);
    DEFER(buf_fini) struct buf why = {0};
    check_report_add_if_error(c, "shared_folder", pair_check_config(c->config, &why), &why, "");
    if (pair_master_keys_share_folder(c->config))
        check_report_add_problemf(c, CHECK_HINT, "identity_master_key",
                                  "两把主密钥在同一目录，能读取该存储的人可同时取得两把："
                                  "请按 docs/ops/keys.md 把身份库主密钥移至单独的存储");
    struct vault_state states[SIDES] = {0};
    const bool         is_on_server = store_engine_configured(c->config) == STORE_POSTGRES;
    bool               is_there = check_data_is_in_configured_database(c);
    if (is_on_server)
        is_there =
            check_database_server(c) && is_there && read_master_key_states_from_postgres(c, states);
    check_object_store(c);
    for (size_t i = 0; i < SIDES; i++) {
        const enum db_kind of = i == SIDE_IDENTITY ? DB_OF_IDENTITY : kind;
        check_folder_is_creatable(c, store_settings[i].folder);
        if (is_there &&
            (is_on_server || read_master_key_state(c, store_settings[i].database, of, &states[i])))
            check_master_key(c, kind, (enum vault_side)i, &states[i]);
        else check_report_mark_as_skipped(c, "主密钥是否相配（须先能读数据库）");
    }
}
