#include "vault/blob_storage_migration.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "host/file.h"
#include "host/host.h"
#include "host/parallel_work.h"
#include "vault/blob_object.h"

enum { MOVE_BATCH_MAX = 256, PIECE_SIZE = 64 * 1024, BLOB_MODE = 0400, LOG_EVERY_N_BLOBS = 10000 };

/* --- moving one encrypted file to or from the object store ------------------------------------ */

/* Compares a file with its object. GZ_MISMATCH: they differ. GZ_MISSING: the object is absent or
 * incomplete. */
static enum gz_err compare_file_with_stored_object(struct vault *v, const char *name, int fd,
                                                   uint64_t *size)
{
    DEFER(file_close) int object = -1;
    uint8_t               file_piece[PIECE_SIZE], object_piece[PIECE_SIZE];
    struct stat           a, b;
    TRY(blob_object_fetch(v, name, &object));
    if (fstat(fd, &a) != 0 || fstat(object, &b) != 0) return GZ_IO;
    if (a.st_size != b.st_size) return GZ_MISMATCH;
    *size = (uint64_t)a.st_size;
    for (uint64_t at = 0; at < *size; at += PIECE_SIZE) {
        const size_t n = *size - at < PIECE_SIZE ? (size_t)(*size - at) : PIECE_SIZE;
        TRY(file_read_all(fd, file_piece, n, at));
        TRY(file_read_all(object, object_piece, n, at));
        if (memcmp(file_piece, object_piece, n) != 0) return GZ_MISMATCH;
    }
    return GZ_OK;
}

/* Uploads a blob and deletes its file. The folder is not synced, because a file that reappears
 * after a crash is simply moved again. */
static enum gz_err upload_blob_and_delete_file(struct vault *v, const char *name, uint64_t *size)
{
    DEFER(file_close) int file = -1;
    char                  path[VAULT_PATH_MAX];
    TRY(blob_path(v, name, path));
    enum gz_err e = file_open(path, O_RDONLY, 0, &file);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e; /* The file was cleaned up meanwhile. */
    e = compare_file_with_stored_object(v, name, file, size);
    if (e == GZ_MISSING) {
        TRY(blob_upload_to_object_store(v, name, file));
        e = compare_file_with_stored_object(v, name, file, size);
    }
    TRY(e);
    return unlink(path) == 0 ? GZ_OK : GZ_IO;
}

static enum gz_err download_blob_into_fd(struct vault *v, const char *name, int file)
{
    DEFER(file_close) int object = -1;
    uint8_t               piece[PIECE_SIZE];
    ssize_t               n;
    TRY(blob_object_fetch(v, name, &object));
    for (off_t at = 0; (n = pread(object, piece, sizeof piece, at)) > 0; at += n)
        TRY(file_write_all(file, piece, (size_t)n, (uint64_t)at));
    return n == 0 ? file_sync(file) : GZ_IO;
}

static enum gz_err fetch_blob_to_file(struct vault *v, const char *name, uint64_t *size)
{
    DEFER(file_close) int file = -1;
    char                  folder[VAULT_PATH_MAX], path[VAULT_PATH_MAX], beside[VAULT_PATH_MAX];
    TRY(vault_make_part(v, name, folder));
    TRY(blob_path(v, name, path));
    if (access(path, F_OK) == 0) {
        TRY(file_open(path, O_RDONLY, 0, &file));
        TRY(compare_file_with_stored_object(v, name, file, size));
        return folder_sync(folder);
    }
    TRY(file_beside(path, beside, sizeof beside));
    TRY(file_open(beside, O_RDWR | O_CREAT | O_EXCL, BLOB_MODE, &file));
    enum gz_err e = download_blob_into_fd(v, name, file);
    if (e == GZ_OK) e = compare_file_with_stored_object(v, name, file, size);
    if (e == GZ_OK) e = file_rename(beside, path);
    if (e == GZ_OK) return folder_sync(folder);
    (void)unlink(beside);
    return e;
}

/* --- moving all encrypted files, in parallel batches ------------------------------------------ */

struct blob_move_batch {
    struct vault *vault;
    enum gz_err (*move)(struct vault *v, const char *name, uint64_t *size);
    struct blob_move_totals *totals;
    enum gz_err              error;
    size_t                   n;
    struct blob_move_item {
        char        name[BLOB_NAME_SIZE + 1];
        uint64_t    size;
        enum gz_err error;
    } items[MOVE_BATCH_MAX];
};

static void move_one_blob_of_batch(void *ctx, size_t, size_t item_index)
{
    struct blob_move_batch *m = ctx;
    m->items[item_index].error =
        m->move(m->vault, m->items[item_index].name, &m->items[item_index].size);
}

static void add_blob_result_to_totals(void *ctx, size_t, size_t item_index)
{
    struct blob_move_batch      *m = ctx;
    const struct blob_move_item *b = &m->items[item_index];
    if (b->error == GZ_OK) {
        m->totals->bytes += b->size;
        if (++m->totals->blobs % LOG_EVERY_N_BLOBS == 0)
            log_line(LOG_INFO, "vault", "moved count=%llu", (unsigned long long)m->totals->blobs);
    } else if (b->error == GZ_MISMATCH || b->error == GZ_MISSING) {
        m->totals->differing++;
        log_line(LOG_ERROR, "vault", "the object differs or is not whole blob=%s", b->name);
    } else m->error = b->error;
}

/* Moves one batch of encrypted files in parallel. The threads mostly wait for the object store, so
 * their number does not depend on the CPU cores. */
static enum gz_err move_blob_batch(struct blob_move_batch *batch)
{
    parallel_work_run(
        &(struct parallel_work){batch->n, batch, move_one_blob_of_batch, add_blob_result_to_totals},
        PARALLEL_THREADS_MAX);
    batch->n = 0;
    return batch->error;
}

static enum gz_err queue_blob_for_move(void *ctx, const char *name)
{
    struct blob_move_batch *m = ctx;
    m->items[m->n] = (struct blob_move_item){0};
    memcpy(m->items[m->n].name, name, BLOB_NAME_SIZE);
    return ++m->n == MOVE_BATCH_MAX ? move_blob_batch(m) : GZ_OK;
}

static enum gz_err queue_object_for_download(void *ctx, const char *object, struct time, int64_t)
{
    char       name[BLOB_NAME_SIZE + 1];
    const bool is_head = blob_object_name(object, name) && strcmp(object, name) == 0;
    return is_head ? queue_blob_for_move(ctx, name) : GZ_OK;
}

enum gz_err blob_move_to_object_store(struct vault *v, struct blob_move_totals *out)
{
    struct blob_move_batch m = {.vault = v, .move = upload_blob_and_delete_file, .totals = out};
    TRY(blob_list_files(v, queue_blob_for_move, &m));
    return move_blob_batch(&m);
}

enum gz_err blob_move_to_local_files(struct vault *v, struct blob_move_totals *out)
{
    struct blob_move_batch m = {.vault = v, .move = fetch_blob_to_file, .totals = out};
    TRY(object_store_list(vault_objects(v), queue_object_for_download, &m));
    return move_blob_batch(&m);
}
