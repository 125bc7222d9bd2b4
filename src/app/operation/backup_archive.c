/* A backup is an envelope (vault/encrypted_envelope.h) whose pieces of 64 KiB form one stream of
 * entries. A "text" is a 32-bit big-endian length followed by that many bytes.
 *
 *   'D', text                                       a folder
 *   'F', text, texts up to an empty one, 32 bytes   a file: path, content, SM3
 *   'E', text, 64 bytes                             the end: a public key and its signature
 *
 * Paths are relative, without empty parts, "." or "..", and there are no links. The receipt key
 * signs, or the cosigning key of a witness or node. The signed lines are "guzheng/backup/v1", the
 * header's label, and the hex SM3 of a list with one line "SUM  PATH" per file. A restore leaves
 * that list in BACKUP_LIST_FILE. */
#include "app/operation/backup_archive.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/text.h"
#include "host/file.h"
#include "host/host.h"

enum { ENTRY_FOLDER = 'D', ENTRY_FILE = 'F', ENTRY_END = 'E' };
enum {
    PIECE_SIZE = 64 * 1024,
    /* The backup file is synced after this many bytes, so that other syncs on the same disk never
     * wait behind more data. */
    FLUSH_SIZE = 4 * 1024 * 1024,
    FILE_MODE = 0600,
    FOLDER_MODE = 0700,
};

bool backup_path_is_safe_relative(struct bytes path)
{
    if (path.n > BACKUP_PLACE_MAX || bytes_find(path, 0) < path.n) return false;
    for (;;) {
        const struct bytes part = bytes_slice(path, 0, bytes_find(path, '/'));
        if (part.n <= 2 && bytes_starts(BYTES_LIT(".."), part)) return false;
        if (part.n == path.n) return true;
        path = bytes_slice(path, part.n + 1, path.n);
    }
}

enum gz_err backup_check_free_space(int fd, uint64_t bytes)
{
    struct statvfs disk;
    /* The check passes if the disk's size is unknown, as on some network shares. */
    if (fstatvfs(fd, &disk) != 0 || disk.f_blocks == 0) return GZ_OK;
    return (uint64_t)disk.f_bavail * disk.f_frsize >= bytes + BACKUP_RESERVE ? GZ_OK : GZ_LIMIT;
}

/* --- building the list of the backed-up files' checksums -------------------------------------- */

struct backup_checksum_list {
    struct hasher                 hasher;
    struct backup_content_summary sums;
    struct buf                    line; /* the most recent line of the checksum list */
};

static enum gz_err add_file_to_checksum_list(struct backup_checksum_list *l,
                                             const char *archive_path, struct hash checksum,
                                             uint64_t size)
{
    char hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(checksum.b), hex);
    l->line.n = 0;
    TRY(buf_add_all(&l->line, strpbrk(archive_path, "\n\\") == NULL ? "" : "\\", hex, "  "));
    for (const char *c = archive_path; *c != 0; c++) {
        if (*c == '\n' || *c == '\\') TRY(buf_add_byte(&l->line, '\\'));
        TRY(buf_add_byte(&l->line, *c == '\n' ? 'n' : (uint8_t)*c));
    }
    TRY(buf_add_byte(&l->line, '\n'));
    hasher_add(&l->hasher, buf_bytes(&l->line));
    l->sums.files++;
    l->sums.needs_object_store |=
        bytes_ends(bytes_str(archive_path), BYTES_LIT("/" OBJECT_STORE_MARK));
    l->sums.bytes += size;
    return GZ_OK;
}

/* Finishes hashing the list of checksums, and appends the text to be signed: the backup's label and
 * that hash. */
static enum gz_err finish_checksum_list(struct backup_checksum_list *l,
                                        const struct backup_label *label, struct buf *out)
{
    char text[BACKUP_LABEL_SIZE], hex[2 * HASH_SIZE + 1];
    l->sums.checksum_list_hash = hasher_end(&l->hasher);
    text_to_hex(BYTES_OF(l->sums.checksum_list_hash.b), hex);
    backup_label_encode(label, text);
    return buf_add_all(out, "guzheng/backup/v1\n", text, "\n", hex, "\n");
}

/* --- writing the backup archive --------------------------------------------------------------- */

struct backup_writer {
    int                         fd;
    const _Atomic bool         *is_stopping;
    struct backup_label         label;
    struct envelope            *envelope;
    struct backup_checksum_list list;
    struct buf                  sealed;
    uint64_t                    written, flushed;
    size_t                      piece_n;
    uint8_t                     piece[PIECE_SIZE], chunk[PIECE_SIZE];
};

/* Syncs the part of the backup written so far and drops it from the page cache, so that the backup
 * does not push the database out of that cache. */
static enum gz_err sync_and_drop_page_cache(struct backup_writer *w)
{
    TRY(file_sync(w->fd));
    (void)posix_fadvise(w->fd, (off_t)w->flushed, 0, POSIX_FADV_DONTNEED);
    w->flushed = w->written;
    return backup_check_free_space(w->fd, FLUSH_SIZE);
}

static enum gz_err write_encrypted_output(struct backup_writer *w)
{
    if (*w->is_stopping) return GZ_BUSY;
    TRY(file_write_all(w->fd, w->sealed.p, w->sealed.n, w->written));
    w->written += w->sealed.n;
    w->sealed.n = 0;
    progress_note();
    return w->written - w->flushed < FLUSH_SIZE ? GZ_OK : sync_and_drop_page_cache(w);
}

static enum gz_err encrypt_and_write_block(struct backup_writer        *w,
                                           enum envelope_piece_position position)
{
    TRY(envelope_encrypt_piece(w->envelope, (struct bytes){w->piece, w->piece_n}, position,
                               &w->sealed));
    w->piece_n = 0;
    return write_encrypted_output(w);
}

static enum gz_err append_to_archive_stream(struct backup_writer *w, struct bytes data)
{
    while (data.n > 0) {
        const size_t n = data.n < PIECE_SIZE - w->piece_n ? data.n : PIECE_SIZE - w->piece_n;
        memcpy(w->piece + w->piece_n, data.p, n);
        w->piece_n += n;
        data = bytes_slice(data, n, data.n);
        if (w->piece_n == PIECE_SIZE) TRY(encrypt_and_write_block(w, ENVELOPE_NOT_LAST));
    }
    return GZ_OK;
}

static enum gz_err write_length_prefixed_chunk(struct backup_writer *w, struct bytes chunk)
{
    uint8_t length[4];
    write_be32(length, (uint32_t)chunk.n);
    TRY(append_to_archive_stream(w, BYTES_OF(length)));
    return append_to_archive_stream(w, chunk);
}

static enum gz_err write_archive_entry_header(struct backup_writer *w, uint8_t kind,
                                              struct bytes name)
{
    if (kind != ENTRY_END && !backup_path_is_safe_relative(name)) return GZ_MALFORMED;
    TRY(append_to_archive_stream(w, (struct bytes){&kind, 1}));
    return write_length_prefixed_chunk(w, name);
}

static enum gz_err finish_file_entry(struct backup_writer *w, const char *archive_path,
                                     struct hash checksum, uint64_t size)
{
    TRY(write_length_prefixed_chunk(w, (struct bytes){0}));
    TRY(append_to_archive_stream(w, BYTES_OF(checksum.b)));
    return add_file_to_checksum_list(&w->list, archive_path, checksum, size);
}

enum gz_err backup_writer_open(int fd, const struct envelope_recipients *to,
                               const struct backup_label *label, const _Atomic bool *is_stopping,
                               struct backup_writer **out)
{
    DEFER(backup_writer_close) struct backup_writer *w = calloc(1, sizeof *w);
    char                                             text[BACKUP_LABEL_SIZE];
    if (w == NULL) return GZ_MEMORY;
    w->fd = fd;
    w->is_stopping = is_stopping;
    w->label = *label;
    hasher_init(&w->list.hasher, SUITE_GM);
    backup_label_encode(label, text);
    TRY(envelope_begin_encryption(to, BACKUP_KIND, text, &w->envelope, &w->sealed));
    *out = w;
    w = NULL;
    return GZ_OK;
}

void backup_writer_close(struct backup_writer **w)
{
    if (*w == NULL) return;
    envelope_free(&(*w)->envelope);
    buf_fini(&(*w)->list.line);
    buf_fini(&(*w)->sealed);
    explicit_bzero(*w, sizeof **w);
    free(*w);
    *w = NULL;
}

enum gz_err backup_add_folder(struct backup_writer *w, const char *archive_path)
{
    return write_archive_entry_header(w, ENTRY_FOLDER, bytes_str(archive_path));
}

enum gz_err backup_add_bytes(struct backup_writer *w, const char *archive_path,
                             struct bytes content)
{
    TRY(write_archive_entry_header(w, ENTRY_FILE, bytes_str(archive_path)));
    if (content.n > 0) TRY(write_length_prefixed_chunk(w, content));
    return finish_file_entry(w, archive_path, hash_of(SUITE_GM, content), content.n);
}

enum gz_err backup_add_file(struct backup_writer *w, const char *archive_path, int fd)
{
    struct stat   st;
    struct hasher sum;
    off_t         at = 0;
    if (fstat(fd, &st) != 0) return GZ_CORRUPT;
    TRY(write_archive_entry_header(w, ENTRY_FILE, bytes_str(archive_path)));
    hasher_init(&sum, SUITE_GM);
    while (at < st.st_size) {
        const off_t   left = st.st_size - at;
        const ssize_t n = pread(fd, w->chunk, left < PIECE_SIZE ? (size_t)left : PIECE_SIZE, at);
        if (n < 0) return GZ_CORRUPT;
        if (n == 0) break; /* the file has shrunk meanwhile, as when an upload restarts */
        hasher_add(&sum, (struct bytes){w->chunk, (size_t)n});
        TRY(write_length_prefixed_chunk(w, (struct bytes){w->chunk, (size_t)n}));
        at += n;
    }
    return finish_file_entry(w, archive_path, hasher_end(&sum), (uint64_t)at);
}

enum gz_err backup_add_stream(struct backup_writer *w, const char *archive_path, uint64_t size,
                              enum gz_err (*read_chunk)(void *ctx, uint8_t *out, size_t n),
                              void *ctx)
{
    struct hasher sum;
    TRY(write_archive_entry_header(w, ENTRY_FILE, bytes_str(archive_path)));
    hasher_init(&sum, SUITE_GM);
    for (uint64_t at = 0; at < size; at += PIECE_SIZE) {
        const size_t n = size - at < PIECE_SIZE ? (size_t)(size - at) : PIECE_SIZE;
        TRY(read_chunk(ctx, w->chunk, n));
        hasher_add(&sum, (struct bytes){w->chunk, n});
        TRY(write_length_prefixed_chunk(w, (struct bytes){w->chunk, n}));
    }
    return finish_file_entry(w, archive_path, hasher_end(&sum), size);
}

enum gz_err backup_writer_end(struct backup_writer *w, struct signer *signer,
                              struct backup_content_summary *out)
{
    DEFER(buf_fini) struct buf message = {0}, vkey = {0};
    uint8_t                    signature[KEY_SIGNATURE_SIZE];
    TRY(finish_checksum_list(&w->list, &w->label, &message));
    TRY(signer_sign(signer, buf_bytes(&message), signature));
    TRY(key_encode(signer_key(signer), &vkey));
    TRY(write_archive_entry_header(w, ENTRY_END, buf_bytes(&vkey)));
    TRY(append_to_archive_stream(w, BYTES_OF(signature)));
    TRY(encrypt_and_write_block(w, ENVELOPE_LAST));
    TRY(file_sync(w->fd));
    *out = w->list.sums;
    out->signer = *signer_key(signer);
    return GZ_OK;
}

/* --- unpacking the backup archive ------------------------------------------------------------- */

struct backup_unpacker {
    struct envelope            *envelope;
    const _Atomic bool         *is_stopping;
    int                         folder_fd, checksum_fd;
    /* The size of the checksum list so far, and the read offset at which free disk space was last
     * checked. */
    uint64_t                    checksum_bytes, space_checked_at;
    struct bytes                rest; /* the unread part of the current decrypted block */
    struct backup_checksum_list list;
    /* The path of the file or folder being unpacked */
    char                        name[BACKUP_PLACE_MAX + 1];
};

static void backup_unpacker_fini(struct backup_unpacker *u)
{
    file_close(&u->folder_fd);
    file_close(&u->checksum_fd);
    buf_fini(&u->list.line);
}

static enum gz_err read_next_decrypted_block(struct backup_unpacker *u)
{
    if (*u->is_stopping) return GZ_BUSY;
    if (envelope_has_reached_last_piece(u->envelope)) return GZ_MISMATCH;
    TRY(envelope_read_next_piece(u->envelope, &u->rest));
    progress_note();
    if (envelope_bytes_processed(u->envelope) - u->space_checked_at < FLUSH_SIZE) return GZ_OK;
    u->space_checked_at = envelope_bytes_processed(u->envelope);
    return backup_check_free_space(u->folder_fd, FLUSH_SIZE);
}

/* Reads between 1 and `max` bytes from the decrypted backup. */
static enum gz_err read_available_bytes(struct backup_unpacker *u, size_t max, struct bytes *out)
{
    while (u->rest.n == 0) TRY(read_next_decrypted_block(u));
    *out = bytes_slice(u->rest, 0, max < u->rest.n ? max : u->rest.n);
    u->rest = bytes_slice(u->rest, out->n, u->rest.n);
    return GZ_OK;
}

static enum gz_err read_exact_bytes(struct backup_unpacker *u, uint8_t *out, size_t n)
{
    struct bytes some;
    for (size_t at = 0; at < n; at += some.n) {
        TRY(read_available_bytes(u, n - at, &some));
        memcpy(out + at, some.p, some.n);
    }
    return GZ_OK;
}

static enum gz_err read_length_prefix(struct backup_unpacker *u, size_t *out)
{
    uint8_t length[4];
    TRY(read_exact_bytes(u, length, sizeof length));
    *out = read_be32(length);
    return GZ_OK;
}

static enum gz_err read_archive_entry_header(struct backup_unpacker *u, uint8_t *kind)
{
    size_t n = 0;
    TRY(read_exact_bytes(u, kind, 1));
    TRY(read_length_prefix(u, &n));
    if (n > BACKUP_PLACE_MAX) return GZ_MISMATCH;
    TRY(read_exact_bytes(u, (uint8_t *)u->name, n));
    u->name[n] = 0;
    const struct bytes name = {(const uint8_t *)u->name, n};
    return *kind == ENTRY_END || backup_path_is_safe_relative(name) ? GZ_OK : GZ_MISMATCH;
}

static enum gz_err unpack_error_from_errno(const char *path)
{
    const int e = errno;
    if (e == EEXIST || e == ENOTDIR || e == EISDIR || e == ENAMETOOLONG) return GZ_MISMATCH;
    log_line(LOG_ERROR, "backup", "cannot unpack %s: %s", path, strerror(e));
    return GZ_IO;
}

static enum gz_err make_folder_at(int folder_fd, const char *path)
{
    return mkdirat(folder_fd, path, FOLDER_MODE) == 0 || errno == EEXIST
               ? GZ_OK
               : unpack_error_from_errno(path);
}

static enum gz_err make_parent_folders(int folder_fd, char *path)
{
    for (char *slash = strchr(path, '/'); slash != NULL; slash = strchr(slash + 1, '/')) {
        *slash = 0;
        const enum gz_err e = make_folder_at(folder_fd, path);
        *slash = '/';
        TRY(e);
    }
    return GZ_OK;
}

/* Creates a file inside the target folder. Symbolic links cannot lead the path outside, because the
 * folder started empty and a backup contains no links. */
static enum gz_err create_file_at(int folder_fd, char *path, int *fd)
{
    const int flags = O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC;
    *fd = openat(folder_fd, path, flags, FILE_MODE);
    if (*fd < 0 && errno == ENOENT) {
        TRY(make_parent_folders(folder_fd, path));
        *fd = openat(folder_fd, path, flags, FILE_MODE);
    }
    return *fd >= 0 ? GZ_OK : unpack_error_from_errno(path);
}

static enum gz_err unpack_file(struct backup_unpacker *u)
{
    DEFER(file_close) int fd = -1;
    struct hasher         sum;
    struct hash           listed;
    struct bytes          some;
    uint64_t              size = 0;
    size_t                left = 0;
    TRY(create_file_at(u->folder_fd, u->name, &fd));
    hasher_init(&sum, SUITE_GM);
    TRY(read_length_prefix(u, &left));
    while (left > 0) {
        TRY(read_available_bytes(u, left, &some));
        hasher_add(&sum, some);
        TRY(file_write_all(fd, some.p, some.n, size));
        size += some.n;
        left -= some.n;
        if (left == 0) TRY(read_length_prefix(u, &left));
    }
    TRY(read_exact_bytes(u, listed.b, sizeof listed.b));
    if (!hash_eq(listed, hasher_end(&sum))) return GZ_MISMATCH;
    TRY(add_file_to_checksum_list(&u->list, u->name, listed, size));
    TRY(file_write_all(u->checksum_fd, u->list.line.p, u->list.line.n, u->checksum_bytes));
    u->checksum_bytes += u->list.line.n;
    return GZ_OK;
}

static enum gz_err verify_signature_and_end_of_archive(struct backup_unpacker    *u,
                                                       const struct backup_label *label)
{
    DEFER(buf_fini) struct buf message = {0};
    uint8_t                    signature[KEY_SIGNATURE_SIZE];
    struct key                *signer = &u->list.sums.signer;
    if (key_decode(bytes_str(u->name), signer) != GZ_OK) return GZ_MISMATCH;
    TRY(read_exact_bytes(u, signature, sizeof signature));
    TRY(finish_checksum_list(&u->list, label, &message));
    TRY(key_verify(signer, buf_bytes(&message), signature));
    while (u->rest.n == 0 && !envelope_has_reached_last_piece(u->envelope))
        TRY(read_next_decrypted_block(u));
    if (u->rest.n > 0) return GZ_MISMATCH;
    const enum gz_err behind = envelope_read_next_piece(u->envelope, &u->rest);
    return behind == GZ_MISSING ? GZ_OK : behind;
}

static enum gz_err unpack_entries(struct backup_unpacker *u)
{
    for (;;) {
        uint8_t kind = 0;
        TRY(read_archive_entry_header(u, &kind));
        if (kind == ENTRY_END) return GZ_OK;
        if (kind != ENTRY_FILE && kind != ENTRY_FOLDER) return GZ_MISMATCH;
        if (kind == ENTRY_FOLDER) TRY(make_parent_folders(u->folder_fd, u->name));
        TRY(kind == ENTRY_FILE ? unpack_file(u) : make_folder_at(u->folder_fd, u->name));
    }
}

enum gz_err backup_unpack(struct envelope *from, const struct backup_label *label,
                          const char *folder, const _Atomic bool *is_stopping,
                          struct backup_content_summary *out)
{
    DEFER(backup_unpacker_fini) struct backup_unpacker u = {
        .envelope = from, .is_stopping = is_stopping, .folder_fd = -1, .checksum_fd = -1};
    char list_name[] = BACKUP_LIST_FILE;
    hasher_init(&u.list.hasher, SUITE_GM);
    if (file_open(folder, O_RDONLY | O_DIRECTORY, 0, &u.folder_fd) != GZ_OK) return GZ_IO;
    TRY(create_file_at(u.folder_fd, list_name, &u.checksum_fd));
    TRY(unpack_entries(&u));
    TRY(verify_signature_and_end_of_archive(&u, label));
    *out = u.list.sums;
    return GZ_OK;
}
