#include "app/operation/wal_replay.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>

#include "app/operation/backup_archive.h"
#include "app/operation/postgres_wal_archive_check.h"
#include "host/file.h"

enum { FILE_MODE = 0600, PIECE_SIZE = 64 * 1024 };
enum { RECORD_MAX = 512 * 1024 }; /* A WAL record holds at most 32 table pages. */

void wal_replay_fini(struct wal_replay_state *l)
{
    wal_folder_fini(&l->received);
    wal_folder_fini(&l->from_backup);
}

/* --- reading WAL files ------------------------------------------------------------------------ */

static enum gz_err open_wal_file(const struct wal_folder *f, const char *name, int *fd,
                                 uint64_t *size)
{
    char        path[PATH_MAX];
    struct stat st;
    TRY(path_join(f->path, name, path, sizeof path));
    TRY(file_open(path, O_RDONLY | O_NONBLOCK, 0, fd));
    if (fstat(*fd, &st) != 0) return GZ_IO;
    *size = (uint64_t)st.st_size;
    return GZ_OK;
}

/* Reads bytes from a WAL segment. GZ_MISSING: the segment does not exist or is too short. */
static enum gz_err read_wal_segment_bytes(const struct wal_folder *f, const char *name,
                                          uint64_t offset, void *out, size_t n)
{
    DEFER(file_close) int fd = -1;
    uint64_t              size = 0;
    if (name == NULL) return GZ_MISSING;
    TRY(open_wal_file(f, name, &fd, &size));
    return file_read_all(fd, out, n, offset);
}

/* Reduces *size by the file's trailing zeros. */
static enum gz_err trim_trailing_zeros(int fd, uint64_t *size)
{
    uint8_t piece[PIECE_SIZE];
    for (size_t n = 0; n == 0 && *size > 0; *size += n) {
        n = *size < PIECE_SIZE ? (size_t)*size : PIECE_SIZE;
        *size -= n;
        TRY(file_read_all(fd, piece, n, *size));
        while (n > 0 && piece[n - 1] == 0) n--;
    }
    return GZ_OK;
}

/* Finds the end of the received WAL. pg_receivewal extends a segment to its full size before
 * writing to it, so a shorter segment with data was truncated. */
static enum gz_err find_end_of_received_wal(struct wal_replay_state *l, const char *newest)
{
    DEFER(file_close) int fd = -1;
    uint64_t              size = 0;
    TRY(open_wal_file(&l->received, newest, &fd, &size));
    uint64_t used = size;
    TRY(trim_trailing_zeros(fd, &used));
    if (!wal_name_is_partial(newest)) used = l->segment_header.segment_size;
    l->is_truncated = used > 0 && size != l->segment_header.segment_size;
    l->end = wal_name_start_position(newest, l->segment_header.segment_size) + used;
    return GZ_OK;
}

static bool is_wal_of_backup_cluster(const struct wal_replay_state *l)
{
    for (int i = l->received.segments.n - 1; i >= 0; i--) {
        const char               *name = l->received.segments.entries[i]->d_name;
        struct wal_segment_header head;
        if (read_wal_segment_bytes(&l->received, name, 0, &head, sizeof head) == GZ_OK &&
            head.cluster_id == l->segment_header.cluster_id)
            return true;
    }
    return false;
}

/* --- copying the received WAL into the backup ------------------------------------------------- */

/* Copies a received WAL file into pg_wal, unless the backup already contains that file. The
 * backup's copy is always complete. */
static enum gz_err copy_wal_file(const struct wal_replay_state *l, const char *name)
{
    DEFER(file_close) int from = -1, to = -1;
    char                  plain[WAL_NAME_SIZE], path[PATH_MAX];
    uint8_t               piece[PIECE_SIZE];
    uint64_t              size = 0;
    (void)snprintf(plain, sizeof plain, "%.*s", WAL_NAME_SIZE - 1, name);
    TRY(path_join(l->from_backup.path, plain, path, sizeof path));
    const enum gz_err e = file_open(path, O_WRONLY | O_CREAT | O_EXCL, FILE_MODE, &to);
    if (e != GZ_OK) return e == GZ_CONFLICT ? GZ_OK : e;
    /* pg_receivewal may have completed and renamed the segment since the folder was listed. */
    if (open_wal_file(&l->received, name, &from, &size) != GZ_OK)
        TRY(open_wal_file(&l->received, plain, &from, &size));
    TRY(backup_check_free_space(to, size));
    for (uint64_t at = 0; at < size; at += PIECE_SIZE) {
        const size_t n = size - at < PIECE_SIZE ? (size_t)(size - at) : PIECE_SIZE;
        TRY(file_read_all(from, piece, n, at));
        TRY(file_write_all(to, piece, n, at));
    }
    return wal_name_is_segment(name) ? file_truncate(to, l->segment_header.segment_size) : GZ_OK;
}

/* A history file records where a promoted standby or a restored server left the previous
 * timeline. */
static int is_timeline_history_file(const struct dirent *e)
{
    return strcmp(e->d_name + strspn(e->d_name, "0123456789ABCDEF"), ".history") == 0;
}

enum gz_err wal_replay_copy_received_wal(const char *received_wal_folder, const char *data_folder,
                                         struct wal_replay_state *out)
{
    DEFER(folder_list_fini) struct folder_list histories = {0};
    TRY(wal_folder_init(&out->from_backup, data_folder, "pg_wal"));
    TRY(wal_folder_init(&out->received, received_wal_folder, JOURNAL_WAL_FOLDER));
    const char *backed = wal_folder_newest_segment(&out->from_backup),
               *newest = wal_folder_newest_segment(&out->received);
    TRY(read_wal_segment_bytes(&out->from_backup, backed, 0, &out->segment_header,
                               sizeof out->segment_header));
    if (out->segment_header.segment_size == 0 || out->segment_header.page_size == 0) return GZ_IO;
    if (newest == NULL || strcmp(newest, backed) < 0 || !is_wal_of_backup_cluster(out))
        return GZ_OK;
    /* Find the end of the WAL before copying, since pg_receivewal keeps writing during a test
     * restore. */
    TRY(find_end_of_received_wal(out, newest));
    for (int i = 0; i < out->received.segments.n; i++) {
        const char *name = out->received.segments.entries[i]->d_name;
        if (strcmp(name, backed) > 0) TRY(copy_wal_file(out, name));
    }
    TRY(folder_list_read(out->received.path, is_timeline_history_file, &histories));
    for (int i = 0; i < histories.n; i++) TRY(copy_wal_file(out, histories.entries[i]->d_name));
    return GZ_OK;
}

/* --- checking that PostgreSQL replayed all of the WAL ----------------------------------------- */

static uint64_t skip_wal_page_header(const struct wal_segment_header *h, uint64_t position)
{
    if (position % h->segment_size == 0) return position + sizeof *h;
    return position % h->page_size == 0 ? position + sizeof h->page_head : position;
}

/* Returns whether the WAL record at `position` was only cut off, rather than damaged. The server
 * sends whole records or whole pages, so a cut-off record lacks its entire last page. If part of
 * that page is present, the record is damaged. */
static bool is_wal_record_torn(const struct wal_replay_state *l, uint64_t position)
{
    const struct wal_segment_header *h = &l->segment_header;
    uint32_t                         left = 0;
    position = skip_wal_page_header(h, position);
    const char *name = wal_folder_find_segment(&l->received, position, h->segment_size);
    if (read_wal_segment_bytes(&l->received, name, position % h->segment_size, &left,
                               sizeof left) != GZ_OK ||
        left > RECORD_MAX)
        return false;
    for (uint32_t room; left > (room = h->page_size - (uint32_t)(position % h->page_size));) {
        left -= room;
        position = skip_wal_page_header(h, position + room);
    }
    return position >= l->end;
}

/* Returns whether PostgreSQL failed to replay part of the received WAL. An incomplete last record
 * is tolerated only in the segment that was still being received. */
bool wal_replay_has_gap(const struct wal_replay_state *l, const struct pg_recovery_result *replayed)
{
    const char *newest = wal_folder_newest_segment(&l->received);
    if (l->end == 0 || l->is_truncated || replayed->timeline != wal_name_timeline(newest) + 1)
        return true;
    if (replayed->wal_end_position >= l->end) return false;
    return !wal_name_is_partial(newest) || !is_wal_record_torn(l, replayed->wal_end_position);
}

bool wal_replay_receiver_can_resume(const struct wal_replay_state   *l,
                                    const struct pg_recovery_result *replayed)
{
    const char *newest = wal_folder_newest_segment(&l->received);
    return !wal_replay_has_gap(l, replayed) && wal_name_is_partial(newest) &&
           wal_name_start_position(newest, l->segment_header.segment_size) <
               replayed->wal_end_position;
}
