#include "app/court/file_list/streaming_zip.h"

#include <stdlib.h>

#include "base/wiped_buf.h"
#include "document/zip_writer.h"
#include "litigation/memory_pool.h"
#include "vault/blob_stream.h"

struct streaming_zip_file {
    const char      *path;
    uint64_t         size;
    /* The file's bytes, or NULL if they must be read from an encrypted file on disk. */
    const uint8_t   *content;
    char             blob[UPLOAD_BLOB_SIZE + 1];
    struct vault_key key;
};

struct streaming_zip {
    struct vault              *vault;
    struct memory_pool         pool;
    struct streaming_zip_file *all;
    size_t                     n, files_started;
    bool                       has_ended;
    struct zip_writer          zip;
    struct blob_reader        *reader;
    struct buf                 chunk;
};

enum gz_err streaming_zip_new(const struct court *c, struct time modified_at,
                              struct streaming_zip **out)
{
    *out = calloc(1, sizeof **out);
    if (*out == NULL) return GZ_MEMORY;
    (*out)->vault = c->records->identity;
    (*out)->zip.at = modified_at;
    return GZ_OK;
}

void streaming_zip_free(struct streaming_zip **a)
{
    if (*a == NULL) return;
    blob_reader_close(&(*a)->reader);
    zip_writer_fini(&(*a)->zip);
    wiped_buf_fini(&(*a)->chunk);
    pool_fini(&(*a)->pool);
    free(*a);
    *a = NULL;
}

enum gz_err streaming_zip_add_upload(struct streaming_zip *a, struct bytes path,
                                     const struct court_filer *filer, const struct upload *file)
{
    struct streaming_zip_file f = {pool_copy_string(&a->pool, path), file->size,
                                   .key = filer->encryption_key};
    memcpy(f.blob, file->vault_file_name, sizeof f.blob);
    POOL_APPEND(&a->pool, *a, &f);
    explicit_bzero(&f.key, sizeof f.key);
    return pool_check_for_failed_allocation(&a->pool);
}

enum gz_err streaming_zip_add_bytes(struct streaming_zip *a, struct bytes path,
                                    struct bytes content)
{
    const struct streaming_zip_file f = {pool_copy_string(&a->pool, path), content.n,
                                         .content =
                                             (const uint8_t *)pool_copy_string(&a->pool, content)};
    POOL_APPEND(&a->pool, *a, &f);
    return pool_check_for_failed_allocation(&a->pool);
}

enum gz_err streaming_zip_size(const struct streaming_zip *a, uint64_t *out)
{
    DEFER(zip_writer_fini) struct zip_writer zip = {.at = a->zip.at};
    DEFER(buf_fini) struct buf               unused = {0};
    POOL_EACH(f, *a) {
        TRY(zip_writer_begin_file(&zip, bytes_str(f->path), f->size, &unused));
        zip_writer_skip_data_for_dry_run(&zip);
        unused.n = 0;
    }
    TRY(zip_writer_finish(&zip, &unused));
    *out = zip.offset;
    return GZ_OK;
}

static enum gz_err begin_next_file(struct streaming_zip *a)
{
    const struct streaming_zip_file *f = &a->all[a->files_started++];
    blob_reader_close(&a->reader);
    TRY(zip_writer_begin_file(&a->zip, bytes_str(f->path), f->size, &a->chunk));
    if (f->content == NULL) return blob_reader_open(a->vault, &f->key, f->blob, &a->reader);
    return zip_writer_add_file_data(&a->zip, (struct bytes){f->content, f->size}, &a->chunk);
}

static enum gz_err write_next_zip_chunk(struct streaming_zip *a)
{
    struct bytes plain;
    if (a->zip.file_bytes_left > 0) {
        TRY(blob_reader_next(a->reader, &plain));
        return zip_writer_add_file_data(&a->zip, plain, &a->chunk);
    }
    if (a->files_started < a->n) return begin_next_file(a);
    a->has_ended = true;
    return zip_writer_finish(&a->zip, &a->chunk);
}

enum gz_err streaming_zip_next_chunk(struct streaming_zip *a, struct bytes *chunk)
{
    enum gz_err e = GZ_OK;
    a->chunk.n = 0;
    while (e == GZ_OK && a->chunk.n == 0 && !a->has_ended) e = write_next_zip_chunk(a);
    *chunk = buf_bytes(&a->chunk);
    return e == GZ_MISSING ? GZ_CORRUPT : e;
}
