#include "vault/keeper_file.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/refusal.h"
#include "base/text.h"
#include "host/file.h"
#include "vault/keeper_file_copy.h"

#define KIND       "master-keys"
#define NEXT_FILE  KEEPER_FILE MASTER_NEXT
#define GENERATION "generation "

enum { FILE_MODE = 0600, CHECK_SHOWN = 8 };

struct master_keys_of_both_vaults {
    uint8_t keys[SIDES][MASTER_SIZE];
};
static void wipe_master_keys_of_both_vaults(struct master_keys_of_both_vaults *p)
{
    explicit_bzero(p, sizeof *p);
}

static enum gz_err report_escrow_file_error(struct buf *why, enum gz_err e, const char *folder,
                                            const char *message)
{
    return refusef(why, e, "%s/" KEEPER_FILE ": %s\n", folder, message);
}

static enum gz_err open_in_folder(const char *folder, const char *name, int flags, int *fd)
{
    char path[VAULT_PATH_MAX];
    TRY(path_join(folder, name, path, sizeof path));
    return file_open(path, flags | O_NONBLOCK, 0, fd);
}

/* --- reading and checking the master key generation in the escrow file's header --------------- */

static void format_key_generation_label(const struct vault_state *s,
                                        char                      out[ENVELOPE_LABEL_MAX + 1])
{
    char check[2 * CHECK_SHOWN + 1];
    text_to_hex((struct bytes){s->check, CHECK_SHOWN}, check);
    (void)snprintf(out, ENVELOPE_LABEL_MAX + 1, GENERATION "%" PRIu64 " %s", s->generation, check);
}

static enum gz_err read_key_generation_label(struct db *db, char out[ENVELOPE_LABEL_MAX + 1])
{
    struct vault_state state;
    TRY(vault_state_get(db, SIDE_BUSINESS, &state));
    format_key_generation_label(&state, out);
    return GZ_OK;
}

/* Reads the escrow file's header. *generation is 0 if there is no file. */
static enum gz_err read_escrow_key_generation(const char *folder, struct envelope_header *head,
                                              uint64_t *generation, struct buf *why)
{
    DEFER(file_close) int fd = -1;
    enum gz_err           e = open_in_folder(folder, KEEPER_FILE, O_RDONLY, &fd);
    *generation = 0;
    if (e == GZ_MISSING) return GZ_OK;
    if (e == GZ_OK) e = envelope_read_header(fd, KIND, head);
    if (e != GZ_OK || !bytes_starts(bytes_str(head->label), BYTES_LIT(GENERATION)))
        return report_escrow_file_error(why, GZ_IO, folder,
                                        "无法读取或已损坏：请检查该磁盘；确已损坏的，请移走该文件");
    *generation = strtoull(head->label + strlen(GENERATION), NULL, 10);
    return GZ_OK;
}

static enum gz_err refuse_outdated_backup(const char *folder, uint64_t escrow_generation,
                                          uint64_t db_generation, struct buf *why)
{
    return refusef(why, GZ_ERASED,
                   "%s/" KEEPER_FILE ": 主密钥已是第 %" PRIu64 " 代，该数据库止于第 %" PRIu64
                   " 代，其后有贷款已依法销毁，不能再用 (backup_void)：请使用销毁之后的备份，"
                   "或连同备份流水一起恢复\n",
                   folder, escrow_generation, db_generation);
}

bool keeper_file_is_in(const char *folder)
{
    char path[VAULT_PATH_MAX];
    return path_join(folder, KEEPER_FILE, path, sizeof path) == GZ_OK && access(path, F_OK) == 0;
}

bool keeper_file_fits(const char *folder, struct db *db)
{
    DEFER(buf_fini) struct buf unheard = {0};
    struct envelope_header     head;
    uint64_t                   generation = 0;
    char                       label[ENVELOPE_LABEL_MAX + 1];
    return read_key_generation_label(db, label) == GZ_OK &&
           read_escrow_key_generation(folder, &head, &generation, &unheard) == GZ_OK &&
           generation > 0 && strcmp(head.label, label) == 0;
}

static bool is_key_among(const struct key *key, const struct key *keys, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (memcmp(keys[i].public_key, key->public_key, key->public_n) == 0) return true;
    return false;
}

bool keepers_are_among(const struct keepers *k, const struct key *keys, size_t n)
{
    for (size_t i = 0; i < k->readers.keys_n; i++)
        if (!is_key_among(&k->readers.keys[i], keys, n)) return false;
    return true;
}

bool keepers_open_file(const struct keepers *k, const char *folder)
{
    DEFER(buf_fini) struct buf unheard = {0};
    struct envelope_header     head;
    uint64_t                   generation = 0;
    return read_escrow_key_generation(folder, &head, &generation, &unheard) == GZ_OK &&
           generation > 0 && keepers_are_among(k, head.keys, head.keys_n);
}

enum gz_err escrow_file_check_key_generation(const char *folder, uint64_t db_key_generation,
                                             struct buf *why)
{
    struct envelope_header head;
    uint64_t               kept = 0;
    TRY(read_escrow_key_generation(folder, &head, &kept, why));
    return kept > db_key_generation ? refuse_outdated_backup(folder, kept, db_key_generation, why)
                                    : GZ_OK;
}

/* --- writing the master keys' escrow file ----------------------------------------------------- */

static enum gz_err encode_escrow_file(const struct keepers *k, struct vault *const vaults[SIDES],
                                      const char *label, struct buf *out, struct buf *why)
{
    DEFER(wipe_master_keys_of_both_vaults) struct master_keys_of_both_vaults pair = {0};
    DEFER(envelope_free) struct envelope                                    *e = NULL;
    for (size_t i = 0; i < SIDES; i++) TRY(vault_read_master(vaults[i], pair.keys[i], why));
    TRY(envelope_begin_encryption(&k->readers, KIND, label, &e, out));
    return envelope_encrypt_piece(e, (struct bytes){pair.keys[0], sizeof pair}, ENVELOPE_LAST, out);
}

enum gz_err keeper_file_encode(const struct keepers *k, struct vault *const vaults[SIDES],
                               struct db *db, struct buf *out, struct buf *why)
{
    char label[ENVELOPE_LABEL_MAX + 1];
    TRY(read_key_generation_label(db, label));
    return encode_escrow_file(k, vaults, label, out, why);
}

static enum gz_err write_new_escrow_file(const struct keepers *k, struct vault *const vaults[SIDES],
                                         const char *label, struct buf *why)
{
    DEFER(buf_fini) struct buf file = {0};
    char                       path[VAULT_PATH_MAX];
    TRY(encode_escrow_file(k, vaults, label, &file, why));
    TRY(path_join(k->folder, NEXT_FILE, path, sizeof path));
    if (file_replace(path, buf_bytes(&file), FILE_MODE) == GZ_OK) return GZ_OK;
    return report_escrow_file_error(why, GZ_IO, k->folder,
                                    "无法写入：请检查该目录是否存在、挂载、权限与剩余空间");
}

enum gz_err keeper_file_seal_next(const struct keepers *k, struct vault *const vaults[SIDES],
                                  struct db *db, struct buf *why)
{
    char label[ENVELOPE_LABEL_MAX + 1];
    TRY(read_key_generation_label(db, label));
    return write_new_escrow_file(k, vaults, label, why);
}

/* Renames the new file into place, and only then overwrites the old file's content with zeros, as
 * is done for a master key. */
static enum gz_err replace_and_wipe_old_escrow_file(const char *folder)
{
    static const uint8_t  zeros[ENVELOPE_HEAD_MAX];
    DEFER(file_close) int last = -1;
    char                  next[VAULT_PATH_MAX], path[VAULT_PATH_MAX];
    TRY(path_join(folder, NEXT_FILE, next, sizeof next));
    TRY(path_join(folder, KEEPER_FILE, path, sizeof path));
    const enum gz_err e = file_open(path, O_WRONLY | O_NONBLOCK, 0, &last);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    TRY(file_rename(next, path));
    TRY(folder_sync(folder));
    /* Errors in wiping the old file are ignored, because a network file server may already have
     * deleted it. */
    if (last >= 0 && pwrite(last, zeros, sizeof zeros, 0) > 0) (void)fdatasync(last);
    return GZ_OK;
}

enum gz_err keeper_file_promote(const struct keepers *k, struct buf *why)
{
    if (replace_and_wipe_old_escrow_file(k->folder) == GZ_OK) return GZ_OK;
    return report_escrow_file_error(
        why, GZ_IO, k->folder, "无法替换为新文件：请检查挂载与权限，再运行 guzheng keepers seal");
}

enum gz_err keeper_file_seal(const struct keepers *k, struct vault *const vaults[SIDES],
                             struct db *db, struct buf *why)
{
    struct vault_state     state;
    struct envelope_header head;
    uint64_t               kept = 0;
    char                   label[ENVELOPE_LABEL_MAX + 1];
    TRY(vault_state_get(db, SIDE_BUSINESS, &state));
    TRY(read_escrow_key_generation(k->folder, &head, &kept, why));
    format_key_generation_label(&state, label);
    if (kept > state.generation)
        return refuse_outdated_backup(k->folder, kept, state.generation, why);
    if (kept == state.generation && strcmp(head.label, label) != 0)
        return report_escrow_file_error(why, GZ_CONFLICT, k->folder,
                                        "其中是另一个保险库的主密钥：请分别使用不同的目录");
    TRY(write_new_escrow_file(k, vaults, label, why));
    return keeper_file_promote(k, why);
}

/* --- recovering the master keys from the escrow file ------------------------------------------ */

static enum gz_err decrypt_escrowed_master_keys(const char *folder, const char *name,
                                                const struct unwrap_key           *key,
                                                struct master_keys_of_both_vaults *out)
{
    DEFER(file_close) int                 fd = -1;
    DEFER(envelope_free) struct envelope *e = NULL;
    struct bytes                          piece;
    TRY(open_in_folder(folder, name, O_RDONLY, &fd));
    TRY(envelope_open_for_decryption(fd, KIND, &(struct envelope_decryption_key){.key = key}, &e));
    if (envelope_read_next_piece(e, &piece) != GZ_OK || piece.n != sizeof *out) return GZ_MISMATCH;
    memcpy(out, piece.p, piece.n);
    return GZ_OK;
}

bool keeper_file_read(const char *folder, const struct unwrap_key *key, struct buf *out,
                      uint64_t *generation)
{
    DEFER(wipe_master_keys_of_both_vaults) struct master_keys_of_both_vaults pair = {0};
    DEFER(buf_fini) struct buf                                               unheard = {0};
    struct envelope_header                                                   head;
    char                                                                     path[VAULT_PATH_MAX];
    return keeper_file_is_in(folder) &&
           decrypt_escrowed_master_keys(folder, KEEPER_FILE, key, &pair) == GZ_OK &&
           read_escrow_key_generation(folder, &head, generation, &unheard) == GZ_OK &&
           path_join(folder, KEEPER_FILE, path, sizeof path) == GZ_OK &&
           file_read(path, 2 * ENVELOPE_HEAD_MAX, out) == GZ_OK;
}

static enum gz_err explain_escrow_open_error(const char *folder, enum gz_err e, struct buf *why)
{
    if (e == GZ_MISSING) return report_escrow_file_error(why, e, folder, "文件不存在");
    if (e == GZ_DENIED)
        return report_escrow_file_error(why, e, folder, "该私钥不是 keeper_keys 所列保管人的私钥");
    return report_escrow_file_error(why, e == GZ_IO ? e : GZ_MISMATCH, folder, "无法读取或已损坏");
}

/* Picks the escrowed master keys, one for business data and one for identity data, that match the
 * database. Both the current escrow file and the one written for a key rotation are tried, because
 * an interrupted rotation may have switched only one of the keys. */
static enum gz_err choose_matching_master_keys(const char *folder, const struct unwrap_key *key,
                                               const struct vault_state           states[SIDES],
                                               struct master_keys_of_both_vaults *out,
                                               struct buf                        *why)
{
    DEFER(wipe_master_keys_of_both_vaults) struct master_keys_of_both_vaults next = {0};
    const enum gz_err e = decrypt_escrowed_master_keys(folder, KEEPER_FILE, key, out);
    const bool has_next = decrypt_escrowed_master_keys(folder, NEXT_FILE, key, &next) == GZ_OK;
    if (e != GZ_OK && !has_next) return explain_escrow_open_error(folder, e, why);
    for (size_t i = 0; i < SIDES; i++) {
        if (has_next && vault_is_master_of(next.keys[i], &states[i]))
            memcpy(out->keys[i], next.keys[i], MASTER_SIZE);
        if (!vault_is_master_of(out->keys[i], &states[i]))
            return report_escrow_file_error(
                why, GZ_MISMATCH, folder,
                "其中的主密钥无法解密该数据库：属于其他安装，或生成于最近一次销毁之前");
    }
    return GZ_OK;
}

/* Checks that a master key's file is missing or already holds the right key. After an interrupted
 * key rotation, the right key may still be in the temporary file for the new key. That is accepted,
 * because the next start moves that file into place. */
static enum gz_err check_master_key_location(const struct master_source *s,
                                             const struct vault_state *state, bool *key_file_exists,
                                             struct buf *why)
{
    DEFER(wipe_master_keys_of_both_vaults) struct master_keys_of_both_vaults found = {0};
    DEFER(buf_fini) struct buf                                               unheard = {0};
    *key_file_exists = access(s->path, F_OK) == 0;
    if (!*key_file_exists) return GZ_OK;
    if (master_read_next(s, found.keys[0], &unheard) == GZ_OK &&
        vault_is_master_of(found.keys[0], state))
        return GZ_OK;
    TRY(master_read(s, found.keys[0], why));
    if (vault_is_master_of(found.keys[0], state)) return GZ_OK;
    return refusef(why, GZ_CONFLICT, "%s: 已有另一把主密钥，不会覆盖：请先将其移走\n", s->path);
}

enum gz_err keeper_file_recover(const char *folder, const struct unwrap_key *key, struct db *db,
                                const struct master_source masters[SIDES], struct buf *why)
{
    DEFER(wipe_master_keys_of_both_vaults) struct master_keys_of_both_vaults pair = {0};
    struct vault_state                                                       states[SIDES];
    bool                                                                     is_there[SIDES];
    for (size_t i = 0; i < SIDES; i++) TRY(vault_state_get(db, (enum vault_side)i, &states[i]));
    TRY(escrow_file_check_key_generation(folder, states[SIDE_BUSINESS].generation, why));
    TRY(choose_matching_master_keys(folder, key, states, &pair, why));
    for (size_t i = 0; i < SIDES; i++)
        TRY(check_master_key_location(&masters[i], &states[i], &is_there[i], why));
    for (size_t i = 0; i < SIDES; i++)
        if (!is_there[i]) TRY(master_put(&masters[i], pair.keys[i], why));
    return GZ_OK;
}
