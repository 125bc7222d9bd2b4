#include "app/operation/recovery_keys.h"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "base/refusal.h"
#include "base/text.h"
#include "host/file.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum { ACTS_MAX = 4096, FILE_MODE = 0600, KEY_FILE_SIZE = 512 };

static bool is_among(const struct key *key, const struct envelope_recipients *list)
{
    for (const struct key *k = list->keys; k < list->keys + list->keys_n; k++)
        if (memcmp(k->public_key, key->public_key, key->public_n) == 0) return true;
    return false;
}

static const char *hex_of(const struct key *key, char out[2 * KEY_PUBLIC_MAX + 1])
{
    text_to_hex((struct bytes){key->public_key, key->public_n}, out);
    return out;
}

static struct recovery_key read_recovery_key(const char *folder, const struct key *key,
                                             const json_t *acts)
{
    char                hex[2 * KEY_PUBLIC_MAX + 1];
    const json_t       *own = json_object_get(acts, hex_of(key, hex));
    struct recovery_key k = {.public_key = *key,
                             .made_on = json_member_date(own, "made"),
                             .taken_on = json_member_date(own, "taken"),
                             .returned_on = json_member_date(own, "returned")};
    const int           n = snprintf(k.server_copy, sizeof k.server_copy,
                                     "%s/" RECOVERY_KEYS_FOLDER "/%s.pem", folder, key->name);
    if (n >= (int)sizeof k.server_copy || access(k.server_copy, F_OK) != 0) k.server_copy[0] = 0;
    return k;
}

void recovery_keys_read(const char *folder, const struct envelope_recipients *backup_readers,
                        const struct keepers *keepers, struct recovery_keys *out)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       path[BACKUP_PATH_SIZE];
    const bool is_read = path_join(folder, RECOVERY_KEYS_FILE, path, sizeof path) == GZ_OK &&
                         file_read(path, ACTS_MAX, &text) == GZ_OK;
    DEFER(json_unref) json_t *acts = is_read ? json_parse(buf_bytes(&text)) : NULL;
    *out = (struct recovery_keys){.folder = folder};
    for (size_t i = 0; keepers_are_named(keepers) && i < KEEPERS; i++)
        if (is_among(&keepers->readers.keys[i], backup_readers))
            out->keys[out->n++] = read_recovery_key(folder, &keepers->readers.keys[i], acts);
}

enum gz_err recovery_keys_write(const struct recovery_keys *all)
{
    DEFER(json_unref) json_t *acts = json_object();
    char                      hex[2 * KEY_PUBLIC_MAX + 1], path[BACKUP_PATH_SIZE], text[ACTS_MAX];
    for (const struct recovery_key *k = all->keys; k < all->keys + all->n; k++)
        TRY(json_put(acts, hex_of(&k->public_key, hex),
                     JSON_OBJECT_OF(PUT("made", json_of_date_or_null(k->made_on)),
                                    PUT("taken", json_of_date_or_null(k->taken_on)),
                                    PUT("returned", json_of_date_or_null(k->returned_on)))));
    const size_t n = json_dumpb(acts, text, sizeof text, JSON_INDENT(1));
    if (n == 0 || n > sizeof text) return GZ_MEMORY;
    TRY(path_join(all->folder, RECOVERY_KEYS_FILE, path, sizeof path));
    return file_replace(path, (struct bytes){(const uint8_t *)text, n}, FILE_MODE);
}

static bool is_on_server(const struct recovery_key *k)
{
    return k->server_copy[0] != 0;
}

enum recovery_state recovery_keys_state(const struct recovery_keys *all)
{
    bool is_awaited = false, is_proven = all->n == 0;
    for (const struct recovery_key *k = all->keys; k < all->keys + all->n; k++) {
        if (is_on_server(k) && !date_is_known(k->taken_on)) return RECOVERY_ON_SERVER;
        is_awaited |= is_on_server(k);
        is_proven |= date_is_known(k->returned_on);
    }
    if (is_awaited) return RECOVERY_AWAITED;
    return is_proven ? RECOVERY_KEPT : RECOVERY_UNPROVEN;
}

/* A key that nobody has comes first. */
struct recovery_key *recovery_keys_next_to_take(struct recovery_keys *all)
{
    struct recovery_key *taken = NULL;
    for (struct recovery_key *k = all->keys; k < all->keys + all->n; k++) {
        if (!is_on_server(k)) continue;
        if (!date_is_known(k->taken_on)) return k;
        if (taken == NULL) taken = k;
    }
    return taken;
}

/* Overwrites the file where it lies. The folder goes with its last key. */
static enum gz_err erase_server_copy(const char *data_folder, struct recovery_key *k)
{
    static const uint8_t  zeros[KEY_FILE_SIZE];
    DEFER(file_close) int fd = -1;
    char                  folder[BACKUP_PATH_SIZE];
    TRY(file_open(k->server_copy, O_WRONLY | O_NOFOLLOW, 0, &fd));
    TRY(file_write_all(fd, zeros, sizeof zeros, 0));
    TRY(file_sync(fd));
    if (unlink(k->server_copy) != 0) return GZ_IO;
    k->server_copy[0] = 0;
    TRY(path_join(data_folder, RECOVERY_KEYS_FOLDER, folder, sizeof folder));
    return folder_sync(rmdir(folder) == 0 ? data_folder : folder);
}

/* Somebody has copied the key by hand, perhaps a minute ago. This does not hold for a key that was
 * made elsewhere, or that left the server before these acts were stored. */
static bool is_taken_on_unknown_day(const struct recovery_key *k)
{
    return !date_is_known(k->taken_on) && (is_on_server(k) || date_is_known(k->made_on));
}

enum gz_err recovery_keys_give_back(struct recovery_keys *all, struct recovery_key *key,
                                    struct date today, struct buf *why)
{
    /* A day in the future came from a wrong clock. */
    if (is_taken_on_unknown_day(key) || date_is_before(today, key->taken_on)) key->taken_on = today;
    const bool is_too_early = date_is_same(key->taken_on, today);
    if (!is_too_early) key->returned_on = today;
    if (recovery_keys_write(all) != GZ_OK)
        return refusef(why, GZ_IO, "无法写入 %s/" RECOVERY_KEYS_FILE "：请检查磁盘", all->folder);
    if (is_too_early)
        return refuse(why, GZ_BUSY,
                      "密钥无误，已记为今天领取。当天交回不能说明它已妥善保存：请明天或以后再交回");
    if (!is_on_server(key) || erase_server_copy(all->folder, key) == GZ_OK) return GZ_OK;
    return refuse(why, GZ_IO, "密钥无误，但未能删除服务器上的副本：请检查磁盘，再交回一次");
}
