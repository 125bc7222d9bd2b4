#include "app/operation/backup_journal_state.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text.h"
#include "core/crypto/hash.h"
#include "host/file.h"
#include "host/host.h"

enum {
    FOLDER_MODE = 0700,
    FILE_MODE = 0600,
    LINK_SIZE = 8 + JOURNAL_ID_SIZE,
    NOTE_RANDOM = 8,
    NOTE_ROOT_AT = 2 * NOTE_RANDOM + 1,
};

/* --- encoding a backup's position in the journal ---------------------------------------------- */

void backup_journal_file_range_encode(const struct journal_files_at_backup_start_and_end *m,
                                      char out[JOURNAL_BACKUP_LINK_TEXT_SIZE])
{
    uint8_t wire[2 * LINK_SIZE];
    write_be64(wire, m->first.number);
    memcpy(wire + 8, m->first.secret_id, JOURNAL_ID_SIZE);
    write_be64(wire + LINK_SIZE, m->last.number);
    memcpy(wire + LINK_SIZE + 8, m->last.secret_id, JOURNAL_ID_SIZE);
    text_to_hex(BYTES_OF(wire), out);
}

enum gz_err backup_journal_file_range_decode(struct bytes                                  text,
                                             struct journal_files_at_backup_start_and_end *out)
{
    uint8_t wire[2 * LINK_SIZE];
    TRY(text_from_hex(text, wire, sizeof wire));
    out->first.number = read_be64(wire);
    memcpy(out->first.secret_id, wire + 8, JOURNAL_ID_SIZE);
    out->last.number = read_be64(wire + LINK_SIZE);
    memcpy(out->last.secret_id, wire + LINK_SIZE + 8, JOURNAL_ID_SIZE);
    return GZ_OK;
}

/* --- opening and locking the journal's state folder ------------------------------------------- */

static enum gz_err state_dir_path(const char *database, char out[PATH_MAX])
{
    const int n = snprintf(out, PATH_MAX, "%s" JOURNAL_STATE_SUFFIX, database);
    return n < PATH_MAX ? GZ_OK : GZ_LIMIT;
}

bool backup_journal_state_dir_exists(const char *database_path)
{
    char folder[PATH_MAX];
    return state_dir_path(database_path, folder) == GZ_OK && access(folder, F_OK) == 0;
}

void copy_file_owner_if_root(int fd, const char *reference_path)
{
    struct stat s;
    if (geteuid() == 0 && stat(reference_path, &s) == 0) (void)!fchown(fd, s.st_uid, s.st_gid);
}

static enum gz_err make_state_dir(const char *folder, const char *database)
{
    DEFER(file_close) int made = -1, state = -1;
    char                  path[PATH_MAX];
    TRY(folder_make(folder, FOLDER_MODE));
    TRY(file_open(folder, O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, &made));
    TRY(path_join(folder, "state", path, sizeof path));
    if (file_open(path, O_RDWR | O_CREAT | O_EXCL, FILE_MODE, &state) == GZ_OK)
        copy_file_owner_if_root(state, database);
    copy_file_owner_if_root(made, database);
    return GZ_OK;
}

enum gz_err backup_journal_state_dir_open(const char                      *database_path,
                                          struct backup_journal_state_dir *out)
{
    char path[PATH_MAX];
    TRY(state_dir_path(database_path, out->folder));
    if (!backup_journal_state_dir_exists(database_path))
        TRY(make_state_dir(out->folder, database_path));
    TRY(path_join(out->folder, "state", path, sizeof path));
    TRY(file_open(path, O_RDWR | O_CREAT, FILE_MODE, &out->fd));
    return folder_sync(out->folder);
}

void backup_journal_state_dir_close(struct backup_journal_state_dir *h)
{
    file_close(&h->fd);
}

enum gz_err backup_journal_state_dir_lock(struct backup_journal_state_dir *h)
{
    while (flock(h->fd, LOCK_EX) != 0)
        if (errno != EINTR) return GZ_IO;
    return GZ_OK;
}

void backup_journal_state_dir_unlock(struct backup_journal_state_dir **h)
{
    (void)flock((*h)->fd, LOCK_UN);
}

/* --- reading and writing the journal's state -------------------------------------------------- */

struct stored_journal_state {
    struct backup_journal_state state;
    struct hash                 checksum;
};
static_assert(sizeof(struct stored_journal_state) <= 512,
              "a disk writes one sector whole or not at all");

static struct hash state_checksum(const struct backup_journal_state *s)
{
    return hash_of(SUITE_GM, (struct bytes){(const uint8_t *)s, sizeof *s});
}

enum gz_err backup_journal_state_read(const struct backup_journal_state_dir *h,
                                      struct backup_journal_state *out, int64_t *written_s)
{
    struct stored_journal_state kept;
    struct stat                 s;
    if (fstat(h->fd, &s) != 0) return GZ_IO;
    const enum gz_err e = file_read_all(h->fd, &kept, sizeof kept, 0);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    const bool is_whole = e == GZ_OK && hash_eq(kept.checksum, state_checksum(&kept.state));
    *out = is_whole ? kept.state : (struct backup_journal_state){0};
    *written_s = s.st_mtime;
    return GZ_OK;
}

enum gz_err backup_journal_state_write(const struct backup_journal_state_dir *h,
                                       const struct backup_journal_state     *s)
{
    const struct stored_journal_state kept = {*s, state_checksum(s)};
    return file_write_all(h->fd, &kept, sizeof kept, 0);
}

/* --- storing the highest known journal file number -------------------------------------------- */

#define KNOWN_FILE "known"

uint64_t backup_journal_read_max_file_number(const struct backup_journal_state_dir *h)
{
    DEFER(file_close) int fd = -1;
    char                  path[PATH_MAX];
    uint8_t               wire[8];
    const bool            is_read = path_join(h->folder, KNOWN_FILE, path, sizeof path) == GZ_OK &&
                                    file_open(path, O_RDONLY, 0, &fd) == GZ_OK &&
                                    file_read_all(fd, wire, sizeof wire, 0) == GZ_OK;
    return is_read ? read_be64(wire) : 0;
}

/* Stores the highest known journal file number. The number is overwritten in place, which works
 * even on a full disk. */
enum gz_err backup_journal_write_max_file_number(const struct backup_journal_state_dir *h,
                                                 uint64_t                               number)
{
    DEFER(file_close) int fd = -1;
    char                  path[PATH_MAX];
    uint8_t               wire[8];
    write_be64(wire, number);
    TRY(path_join(h->folder, KNOWN_FILE, path, sizeof path));
    TRY(file_open(path, O_WRONLY | O_CREAT | O_NOFOLLOW, FILE_MODE, &fd));
    copy_file_owner_if_root(fd, h->folder);
    TRY(file_write_all(fd, wire, sizeof wire, 0));
    TRY(file_sync(fd));
    return folder_sync(h->folder);
}

/* --- one empty marker file for each file that has yet to be copied ---------------------------- */

static void replace_character(char *text, char from, char to)
{
    for (char *at = text; (at = strchr(at, from)) != NULL;) *at = to;
}

/* Queues a file for the backup by creating an empty marker file named <random>-<data folder
 * number><path, with ':' for '/'>. The random part gives a file that is queued twice two separate
 * markers. */
enum gz_err backup_journal_queue_file_for_copying(const struct backup_journal_state_dir *h,
                                                  enum backup_journal_data_folder data_folder,
                                                  const char                     *name)
{
    DEFER(file_close) int fd = -1;
    uint8_t               random[NOTE_RANDOM];
    char                  note[NAME_MAX + 1], path[PATH_MAX];
    if (strlen(name) > JOURNAL_NAME_MAX || strchr(name, ':') != NULL) return GZ_LIMIT;
    random_nonce(random, sizeof random);
    text_to_hex(BYTES_OF(random), note);
    (void)snprintf(note + NOTE_ROOT_AT - 1, sizeof note - NOTE_ROOT_AT, "-%d%s", (int)data_folder,
                   name);
    replace_character(note, '/', ':');
    TRY(path_join(h->folder, note, path, sizeof path));
    return file_open(path, O_WRONLY | O_CREAT, FILE_MODE, &fd) == GZ_OK ? GZ_OK : GZ_IO;
}

static int is_entry_of_file_copy_queue(const struct dirent *e)
{
    const char *name = e->d_name;
    return strlen(name) > NOTE_ROOT_AT && name[NOTE_ROOT_AT - 1] == '-' &&
           name[NOTE_ROOT_AT] >= '0' && name[NOTE_ROOT_AT] < '0' + JOURNAL_ROOTS;
}

enum gz_err backup_journal_list_queued_files(const struct backup_journal_state_dir *h,
                                             struct folder_list                    *out)
{
    return folder_list_read(h->folder, is_entry_of_file_copy_queue, out);
}

void backup_journal_decode_queued_file_name(const struct dirent             *marker,
                                            enum backup_journal_data_folder *data_folder,
                                            char                             name[NAME_MAX + 1])
{
    *data_folder = (enum backup_journal_data_folder)(marker->d_name[NOTE_ROOT_AT] - '0');
    (void)snprintf(name, NAME_MAX + 1, "%s", marker->d_name + NOTE_ROOT_AT + 1);
    replace_character(name, ':', '/');
}

enum gz_err backup_journal_remove_files_from_queue(const struct backup_journal_state_dir *h,
                                                   const struct folder_list              *markers)
{
    char path[PATH_MAX];
    for (int i = 0; i < markers->n; i++) {
        TRY(path_join(h->folder, markers->entries[i]->d_name, path, sizeof path));
        if (unlink(path) != 0 && errno != ENOENT) return GZ_IO;
    }
    return GZ_OK;
}
