#include "process/process_store.h"

#include <signal.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "app/open_vaults.h"
#include "base/refusal.h"
#include "process/court_config.h"
#include "process/pair_config.h"
#include "process/process.h"
#include "process/process_journal.h"
#include "store/db/db_move.h"
#include "store/db/migration.h"
#include "store/db/pg_lease.h"
#include "vault/object_owner.h"

static int64_t lease_epoch;

void process_fence_store(int64_t epoch)
{
    lease_epoch = epoch;
}

/* A file does not say whose it is, so the defects of the likelier reading are told. */
enum gz_err process_read_either_config(const char *path, struct config **out, struct buf *why)
{
    DEFER(buf_fini) struct buf as_bank = {0}, as_court = {0};
    if (config_read(path, bank_config, bank_config_n, out, &as_bank) == GZ_OK ||
        config_read(path, court_config, court_config_n, out, &as_court) == GZ_OK)
        return GZ_OK;
    TRY(buf_add(why, buf_bytes(as_bank.n <= as_court.n ? &as_bank : &as_court)));
    TRY(buf_add_str(why, "--config 须是银行或法院受理平台可用的配置\n"));
    return GZ_DENIED;
}

struct db_server process_database_server(const struct config *c)
{
    return (struct db_server){.url = config_text(c, "database_url"),
                              .password_file = config_text(c, "database_password_file")};
}

/* Before its first start an installation has no folder. */
struct db_server process_home_server(const struct config *c)
{
    struct db_server server = process_database_server(c);
    struct utsname   host;
    struct stat      folder;
    if (uname(&host) == 0 && stat(config_text(c, "folder"), &folder) == 0)
        (void)snprintf(server.home, sizeof server.home, "%.24s:%llu%s", host.nodename,
                       (unsigned long long)folder.st_ino,
                       pair_is_configured(c) ? PG_LEASE_HOME_MARK : "");
    server.lease_epoch = lease_epoch;
    return server;
}

enum gz_err process_open_engine(const struct config *c, enum store_engine engine,
                                enum db_access how, struct db **out, struct buf *why)
{
    DEFER(db_close) struct db *db = NULL;
    const bool                 is_court = config_source(c).rows == court_config;
    const struct db_server     server = process_home_server(c);
    const char *path = config_text(c, "database"), *identity = config_text(c, "identity_database");
    if (engine == STORE_POSTGRES)
        return db_server_open(&server, is_court ? DB_OF_COURT : DB_OF_BANK, how, out, why);
    assert(how != DB_LOOK);
    if (how != DB_MAKE && (access(path, F_OK) != 0 || access(identity, F_OK) != 0))
        return GZ_MISSING;
    TRY((is_court ? db_open_court : db_open)(path, &db, why));
    TRY(db_join_identity(db, identity, why));
    *out = db;
    db = NULL;
    return GZ_OK;
}

/* Tables alone may be those of a move that was broken off. */
static enum gz_err open_used_server(const struct config *c, enum db_access how, struct db **db,
                                    struct buf *why)
{
    struct vault_state state;
    enum gz_err        e =
        process_open_engine(c, STORE_POSTGRES, how == DB_MAKE ? DB_MIGRATE : how, db, why);
    if (e == GZ_OK && vault_state_get(*db, SIDE_BUSINESS, &state) == GZ_MISSING) e = GZ_MISSING;
    if (e != GZ_MISSING) return e;
    TRY(buf_addf(why,
                 "database_url 所指的库为空，但本进程已有数据：请核对地址和库名，或从备份恢复；"
                 "数据确已无从恢复的，删除 %s/" STORE_ENGINE_FILE " 后从空库开始\n",
                 config_text(c, "folder")));
    return GZ_CONFLICT;
}

enum gz_err process_open_store(const struct config *c, enum db_access how, struct db **out,
                               struct buf *why)
{
    DEFER(db_close) struct db *db = NULL;
    const enum store_engine    configured = store_engine_configured(c);
    enum store_engine          found;
    if (configured == STORE_POSTGRES && how != DB_LOOK)
        TRY(store_engine_lock(c, STORE_SHARED, why));
    TRY(store_engine_check(c, &found, why));
    if (found == STORE_POSTGRES) TRY(open_used_server(c, how, &db, why));
    else TRY(process_open_engine(c, configured, how, &db, why));
    TRY(db_move_check_not_left(db, why));
    *out = db;
    db = NULL;
    return GZ_OK;
}

bool process_lacks_database(const struct config *c)
{
    DEFER(db_close) struct db *db = NULL;
    DEFER(buf_fini) struct buf unheard = {0};
    enum store_engine          found;
    if (store_engine_configured(c) == STORE_POSTGRES)
        return process_open_store(c, DB_LOOK, &db, &unheard) == GZ_MISSING;
    return store_engine_check(c, &found, &unheard) == GZ_OK &&
           access(config_text(c, "database"), F_OK) != 0;
}

enum gz_err process_open_for_start(const struct config *c, struct db **out, struct buf *why)
{
    DEFER(db_close) struct db *db = NULL;
    const bool                 is_court = config_source(c).rows == court_config;
    TRY(process_open_store(c, DB_MAKE, &db, why));
    TRY(process_attach_journal(c, is_court ? "court" : "bank", db, why));
    *out = db;
    db = NULL;
    return GZ_OK;
}

static enum gz_err mark_as_served(struct db_pool *pool)
{
    DB_SESSION(db, pool);
    return migration_mark_served(db);
}

/* A service starts even while its journal refuses writes, so that it can answer queries. */
int process_serve_store(struct db_pool *pool)
{
    while (mark_as_served(pool) != GZ_OK)
        if (process_is_ended_within(1)) return SIGTERM;
    return process_wait();
}

/* A command that cannot write the mark can store nothing else either, but it may still read. */
enum gz_err process_open_database(const struct config *c, struct db **out, struct buf *why)
{
    TRY(process_open_for_start(c, out, why));
    (void)!migration_mark_served(*out);
    return GZ_OK;
}

struct master_source process_master_source(const struct config *c, enum vault_side side)
{
    static const struct {
        const char *key, *token, *pin, *purpose;
    } names[SIDES] = {[SIDE_BUSINESS] = {"master_key", "master_token", "master_pin_file", "master"},
                      [SIDE_IDENTITY] = {"identity_master_key", "identity_token",
                                         "identity_pin_file", "identity_master"}};
    const char *label = config_text(c, names[side].token),
               *device = config_text(c, "master_device");
    struct master_source s = {.path = config_text(c, names[side].key),
                              .device = device[0] == 0 ? NULL : device,
                              .device_purpose = names[side].purpose};
    if (label[0] != 0)
        s.token =
            (struct token){config_text(c, "token_module"), label, config_text(c, names[side].pin)};
    return s;
}

void process_vault_options(const struct config *c, struct vault_options out[SIDES])
{
    object_store_share_ownership(config_text(c, "shared_folder"));
    out[SIDE_BUSINESS] = (struct vault_options){.folder = config_text(c, "vault_folder")};
    out[SIDE_IDENTITY] = (struct vault_options){.folder = config_text(c, "identity_folder")};
    for (size_t i = 0; i < SIDES; i++) {
        out[i].master = process_master_source(c, (enum vault_side)i);
        out[i].objects.s3 = (struct s3_settings){
            .url = config_text(c, "object_store_url"),
            .prefix = config_text(c, "object_store_prefix"),
            .region = config_text(c, "object_store_region"),
            .key_file = config_text(c, "object_store_key_file"),
            .roots = config_text(c, "object_store_roots"),
        };
        out[i].objects.subject = i == SIDE_IDENTITY ? "identity" : "business";
    }
}

enum gz_err process_open_vaults(const struct config *c, struct db *db, struct vault *out[SIDES],
                                struct buf *why)
{
    struct vault_options options[SIDES];
    enum store_engine    found;
    process_vault_options(c, options);
    const enum gz_err e = vaults_open(options, db, out, why);
    if (e == GZ_MISSING && pair_is_configured(c))
        return refuse(why, GZ_CONFLICT,
                      "请检查共享目录 (shared_folder) 和主密钥目录的挂载；"
                      "确已丢失的，用 guzheng keepers recover 取回主密钥\n");
    TRY(e);
    if (!db_is_on_server(db)) return GZ_OK;
    TRY(store_engine_find(c, &found, why));
    return found == STORE_NOWHERE ? store_engine_note(c, STORE_POSTGRES, why) : GZ_OK;
}

enum gz_err process_look_at_vaults(const struct config *c, struct db *db, struct vault *out[SIDES],
                                   struct buf *why)
{
    struct vault_options options[SIDES];
    process_vault_options(c, options);
    for (size_t i = 0; i < SIDES; i++) {
        struct vault_state state;
        options[i].only_looks = true;
        TRY(vault_state_get(db, (enum vault_side)i, &state));
        TRY(vault_open(&options[i], &state, &out[i], why));
    }
    return GZ_OK;
}

enum gz_err process_read_operators(const struct config *c, struct key out[DESTROY_OPERATORS_MAX],
                                   size_t *n, struct buf *why)
{
    const size_t count = config_count(c, "operators"), before = why->n;
    assert(count <= DESTROY_OPERATORS_MAX);
    for (size_t i = 0; i < count; i++) {
        const char *text = config_text_at(c, "operators", i);
        if (key_decode(bytes_str(text), &out[i]) == GZ_OK && out[i].purpose == KEY_OPERATOR)
            continue;
        TRY(buf_addf(why, "operators 第 %zu 项不是经办人公钥 (keygen --purpose operator)\n",
                     i + 1));
    }
    if (why->n > before) return GZ_MALFORMED;
    *n = count;
    return GZ_OK;
}
