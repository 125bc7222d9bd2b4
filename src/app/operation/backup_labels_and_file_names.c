#include "app/operation/backup_labels_and_file_names.h"

#include <ctype.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/beijing.h"
#include "base/text.h"
#include "host/file.h"
#include "host/folder_list.h"
#include "host/host.h"
#include "vault/encrypted_envelope.h"

#define AHEAD_MARK "0-ahead-"

enum { NEAR_MS = 10 * 60 * 1000 };
enum { STAMP_SIZE = sizeof "20261227-033000.123" - 1, STEM_SIZE = KEY_NAME_MAX + 16 };

const char *backed_up_process_type_name(enum backed_up_process_type role)
{
    static const char *const role_names[BACKUP_ROLES] = {"bank", "court", "witness", "node"};
    return role_names[role];
}

/* --- encoding and decoding a backup's label --------------------------------------------------- */

void backup_label_encode(const struct backup_label *l, char out[BACKUP_LABEL_SIZE])
{
    char made[TIME_TEXT_SIZE];
    (void)time_encode(backup_made_at(l), BEIJING_MINUTES, made);
    (void)snprintf(out, BACKUP_LABEL_SIZE, "%s organisation=%s made=%s generation=%llu genesis=%s",
                   backed_up_process_type_name(l->role), l->organisation, made,
                   (unsigned long long)l->generation, l->genesis);
}

enum gz_err backup_label_decode(const char *text, struct backup_label *out)
{
    struct backup_label l = {0};
    struct time         at;
    char                role[8], made[TIME_TEXT_SIZE], generation[TEXT_U64_SIZE];
    int                 end = 0;
    if (sscanf(text, "%7s organisation=%128s made=%31s generation=%20s genesis=%64[0-9a-f]%n", role,
               l.organisation, made, generation, l.genesis, &end) != 5 ||
        text[end] != 0 || !key_name_has_form(bytes_str(l.organisation)))
        return GZ_MALFORMED;
    while (l.role < BACKUP_ROLES && strcmp(role, backed_up_process_type_name(l.role)) != 0)
        l.role++;
    if (l.role == BACKUP_ROLES) return GZ_MALFORMED;
    TRY(time_decode(bytes_str(made), &at));
    /* Reject a time that could not be encoded again in a label or file name. */
    if (at.s < 0 || !date_is_real(date_in_beijing(at))) return GZ_MALFORMED;
    TRY(text_to_u64(bytes_str(generation), INT64_MAX, &l.generation));
    l.made_ms = time_to_ms(at);
    *out = l;
    return GZ_OK;
}

enum gz_err backup_label_read(int fd, struct backup_label *out)
{
    struct envelope_header head;
    TRY(envelope_read_header(fd, BACKUP_KIND, &head));
    return backup_label_decode(head.label, out);
}

static bool have_same_owner(const struct backup_label *a, const struct backup_label *b)
{
    return a->role == b->role && strcmp(a->organisation, b->organisation) == 0;
}

bool backup_labels_are_of_same_process(const struct backup_label *a, const struct backup_label *b)
{
    return have_same_owner(a, b) && strcmp(a->genesis, b->genesis) == 0;
}

/* --- building and recognising backup file names ----------------------------------------------- */

static void write_backup_name_prefix(const struct backup_label *l, char out[STEM_SIZE])
{
    (void)snprintf(out, STEM_SIZE, "%s-%s-", backed_up_process_type_name(l->role), l->organisation);
    for (char *c = out; *c != 0; c++)
        if (isascii(*c) && !isalnum(*c) && *c != '.') *c = '-';
}

void backup_file_name(const struct backup_label *l, char out[BACKUP_NAME_SIZE])
{
    char stem[STEM_SIZE], t[TIME_TEXT_SIZE];
    write_backup_name_prefix(l, stem);
    (void)time_encode(backup_made_at(l), BEIJING_MINUTES, t);
    (void)snprintf(out, BACKUP_NAME_SIZE, "%s%.4s%.2s%.2s-%.2s%.2s%.6s" BACKUP_ENDING, stem, t,
                   t + 5, t + 8, t + 11, t + 14, t + 17);
}

void backup_partial_file_name(const struct backup_label *l, char out[BACKUP_NAME_SIZE])
{
    char stem[STEM_SIZE];
    write_backup_name_prefix(l, stem);
    (void)snprintf(out, BACKUP_NAME_SIZE, ".%spartial", stem);
}

static int has_backup_extension(const struct dirent *d)
{
    return bytes_ends(bytes_str(d->d_name), BYTES_LIT(BACKUP_ENDING));
}

static bool is_backup_file_name_of_this_process(const char *name, const struct backup_label *own)
{
    char stem[STEM_SIZE];
    write_backup_name_prefix(own, stem);
    if (!bytes_starts(bytes_str(name), bytes_str(stem))) return false;
    const char *stamp = name + strlen(stem);
    if (bytes_starts(bytes_str(stamp), BYTES_LIT(AHEAD_MARK))) stamp += strlen(AHEAD_MARK);
    return strlen(stamp) == STAMP_SIZE + strlen(BACKUP_ENDING);
}

/* --- finding and pruning the backups in a folder ---------------------------------------------- */

enum gz_err backup_find_newest(const char *folder, const struct backup_label *own,
                               char path[BACKUP_PATH_SIZE])
{
    DEFER(folder_list_fini) struct folder_list list = {0};
    TRY(folder_list_read(folder, has_backup_extension, &list));
    for (int i = list.n - 1; i >= 0; i--)
        if (is_backup_file_name_of_this_process(list.entries[i]->d_name, own))
            return path_join(folder, list.entries[i]->d_name, path, BACKUP_PATH_SIZE);
    return GZ_MISSING;
}

static bool read_label_of_backup_file(const char *path, struct backup_label *out)
{
    DEFER(file_close) int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    return fd >= 0 && backup_label_read(fd, out) == GZ_OK;
}

enum gz_err backup_find_closest_in_time(const char *folder, const char *owner, int64_t at_ms,
                                        char path[BACKUP_PATH_SIZE])
{
    DEFER(folder_list_fini) struct folder_list list = {0};
    char                                       found[BACKUP_PATH_SIZE], whose[STEM_SIZE];
    int64_t                                    nearest_ms = NEAR_MS;
    TRY(folder_list_read(folder, has_backup_extension, &list));
    for (int i = 0; i < list.n; i++) {
        struct backup_label l;
        TRY(path_join(folder, list.entries[i]->d_name, found, sizeof found));
        if (!read_label_of_backup_file(found, &l)) continue;
        (void)snprintf(whose, sizeof whose, "%s %s", backed_up_process_type_name(l.role),
                       l.organisation);
        const int64_t apart_ms = l.made_ms > at_ms ? l.made_ms - at_ms : at_ms - l.made_ms;
        if (strcmp(whose, owner) != 0 || apart_ms >= nearest_ms) continue;
        nearest_ms = apart_ms;
        memcpy(path, found, sizeof found);
    }
    return nearest_ms < NEAR_MS ? GZ_OK : GZ_MISSING;
}

enum gz_err backup_find_newest_of_sole_process(const char *folder, char path[BACKUP_PATH_SIZE])
{
    DEFER(folder_list_fini) struct folder_list list = {0};
    struct backup_label                        own = {.role = BACKUP_ROLES}, l;
    TRY(folder_list_read(folder, has_backup_extension, &list));
    for (int i = 0; i < list.n; i++) {
        TRY(path_join(folder, list.entries[i]->d_name, path, BACKUP_PATH_SIZE));
        if (!read_label_of_backup_file(path, &l)) continue;
        if (own.role != BACKUP_ROLES && !have_same_owner(&l, &own)) return GZ_CONFLICT;
        own = l;
    }
    return own.role == BACKUP_ROLES ? GZ_MISSING : backup_find_newest(folder, &own, path);
}

enum gz_err backup_rename_future_dated_files(const char *folder, const struct backup_label *made)
{
    DEFER(folder_list_fini) struct folder_list list = {0};
    char stem[STEM_SIZE], own[BACKUP_NAME_SIZE], from[BACKUP_PATH_SIZE], to[BACKUP_PATH_SIZE];
    write_backup_name_prefix(made, stem);
    backup_file_name(made, own);
    TRY(folder_list_read(folder, has_backup_extension, &list));
    for (int i = list.n - 1; i >= 0 && strcmp(list.entries[i]->d_name, own) > 0; i--) {
        const char *name = list.entries[i]->d_name;
        if (!is_backup_file_name_of_this_process(name, made)) continue;
        TRY(path_join(folder, name, from, sizeof from));
        if (snprintf(to, sizeof to, "%s/%s" AHEAD_MARK "%s", folder, stem, name + strlen(stem)) >=
            (int)sizeof to)
            return GZ_LIMIT;
        TRY(file_rename(from, to));
        log_line(LOG_WARNING, "backup", "dated later than the newest, renamed file=%s", name);
    }
    return GZ_OK;
}

static bool read_label_of_own_backup(const struct backup_shelf *shelf, const char *name,
                                     char path[BACKUP_PATH_SIZE], struct backup_label *out)
{
    if (!is_backup_file_name_of_this_process(name, shelf->own) ||
        path_join(shelf->folder, name, path, BACKUP_PATH_SIZE) != GZ_OK ||
        !read_label_of_backup_file(path, out))
        return false;
    return shelf->is_exclusive ? have_same_owner(out, shelf->own)
                               : backup_labels_are_of_same_process(out, shelf->own);
}

enum gz_err backup_prune(const struct backup_shelf *shelf, unsigned keep_count)
{
    DEFER(folder_list_fini) struct folder_list list = {0};
    const struct backup_label                 *made = shelf->own;
    char                                       path[BACKUP_PATH_SIZE];
    unsigned                                   kept = 1;
    TRY(folder_list_read(shelf->folder, has_backup_extension, &list));
    for (int i = list.n - 1; i >= 0; i--) {
        const char         *name = list.entries[i]->d_name;
        struct backup_label l;
        if (!read_label_of_own_backup(shelf, name, path, &l) || l.made_ms == made->made_ms)
            continue;
        if (l.generation >= made->generation &&
            (kept++ < keep_count || l.made_ms == shelf->tested_made_ms))
            continue;
        if (unlink(path) != 0) return GZ_IO;
        log_line(LOG_INFO, "backup", "removed file=%s", name);
    }
    return GZ_OK;
}

enum gz_err backup_find_spares(const struct backup_shelf *shelf, struct backup_spares *out)
{
    DEFER(folder_list_fini) struct folder_list list = {0};
    char                                       path[BACKUP_PATH_SIZE];
    unsigned                                   newer_n = 0;
    *out = (struct backup_spares){0};
    TRY(folder_list_read(shelf->folder, has_backup_extension, &list));
    for (int i = list.n - 1; i >= 0; i--) {
        struct backup_label l;
        struct stat         st;
        if (!read_label_of_own_backup(shelf, list.entries[i]->d_name, path, &l) ||
            stat(path, &st) != 0)
            continue;
        const bool is_newest = newer_n++ <= (shelf->is_newest_damaged ? 1U : 0U);
        if (is_newest) out->newest_backup_bytes = (uint64_t)st.st_size;
        if (is_newest || l.made_ms == shelf->tested_made_ms) continue;
        out->bytes += (uint64_t)st.st_size;
        memcpy(out->oldest, path, sizeof path);
    }
    return GZ_OK;
}
