#include "app/court/filing_file_storage.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/court/filing_status.h"
#include "base/content_type.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/close_directory.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_type_conversions.h"
#include "litigation/court_api_capabilities.h"

enum { PIECE = 64 * 1024, PATH_SIZE = 4096, PART_MODE = 0600, DAY_MS = 24 * 3600 * 1000 };

/* --- storing partly uploaded files ------------------------------------------------------------ */

static enum gz_err partial_upload_path(const struct court *c, const struct court_filer *filer,
                                       const struct hash *sm3, char path[PATH_SIZE])
{
    char name[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(sm3->b), name);
    const int n =
        snprintf(path, PATH_SIZE, "%s/%lld-%s.part", c->folder, (long long)filer->id, name);
    return n < 0 || n >= PATH_SIZE ? GZ_LIMIT : GZ_OK;
}

static enum gz_err store_uploads(struct db *db, struct upload *uploads, size_t n)
{
    DEFER(db_rollback) struct db *open = NULL;
    TRY(db_begin_early(db));
    open = db;
    for (struct upload *u = uploads; u < uploads + n; u++) {
        u->last_activity_ms = time_to_ms(clock_now());
        TRY(upload_put(db, u));
    }
    open = NULL;
    return db_commit(db);
}

/* Writes an uploaded chunk to the partial file, skipping the bytes that were already received. */
static enum gz_err write_upload_chunk(int fd, const struct court_upload_chunk *p,
                                      uint64_t *received)
{
    struct stat st;
    if (fstat(fd, &st) != 0) return GZ_IO;
    /* If a crash has cut the file short, continue from its real size. */
    if ((uint64_t)st.st_size < *received) *received = (uint64_t)st.st_size;
    if (p->offset > *received) return GZ_OK;
    if (p->content.n > p->size - p->offset) return GZ_MALFORMED;
    if (p->offset + p->content.n <= *received) return GZ_OK;
    const struct bytes new_bytes = bytes_slice(p->content, *received - p->offset, p->content.n);
    TRY(file_write_all(fd, new_bytes.p, new_bytes.n, *received));
    *received += new_bytes.n;
    return GZ_OK;
}

/* --- storing completely uploaded files -------------------------------------------------------- */

static enum gz_err verify_and_store_blob(const struct court *c, const struct court_filer *filer,
                                         struct blob_draft *d, struct upload *u)
{
    const struct blob_sums *sums = blob_draft_sums(d);
    if (sums->size != u->size || !hash_eq(sums->sm3, u->sm3)) return GZ_MISMATCH;
    u->sha256 = sums->sha256;
    u->received_bytes = u->size;
    return blob_draft_place(d, c->records->identity, &filer->encryption_key, u->vault_file_name);
}

/* Reads a stored file back and compares it. An object store has been checked while writing. */
static enum gz_err check_stored_upload(struct vault *v, const struct vault_key *key,
                                       struct bytes content, const struct upload *u)
{
    DEFER(wiped_buf_fini) struct buf stored = {0};
    if (vault_objects(v) != NULL) return GZ_OK;
    const enum gz_err e = blob_get(v, key, u->vault_file_name, &stored);
    if (e != GZ_OK) return e == GZ_MISMATCH ? GZ_CORRUPT : e;
    return bytes_eq(buf_bytes(&stored), content) ? GZ_OK : GZ_CORRUPT;
}

/* Stores a file of at most one segment. A draft would need one more disk sync. */
static enum gz_err store_small_upload(struct vault *v, const struct vault_key *key,
                                      struct bytes content, struct upload *u)
{
    if (!hash_eq(hash_of(SUITE_GM, content), u->sm3)) return GZ_MISMATCH;
    u->sha256 = hash_of(SUITE_INTL, content);
    u->received_bytes = u->size;
    TRY(blob_put(v, key, content, u->vault_file_name));
    return check_stored_upload(v, key, content, u);
}

static enum gz_err encrypt_upload_content(const struct court *c, const struct court_filer *filer,
                                          struct bytes content, struct upload *u)
{
    DEFER(blob_draft_close) struct blob_draft *d = NULL;
    (void)snprintf(u->media_type, sizeof u->media_type, "%s", content_type_of(content));
    if (content.n <= BLOB_SEGMENT_SIZE)
        return store_small_upload(c->records->identity, &filer->encryption_key, content, u);
    TRY(blob_draft_open(c->records->identity, &d));
    TRY(blob_draft_add(d, content));
    TRY(blob_draft_end(d));
    return verify_and_store_blob(c, filer, d, u);
}

static enum gz_err encrypt_upload_part(const struct court *c, const struct court_filer *filer,
                                       int fd, struct upload *u)
{
    DEFER(blob_draft_close) struct blob_draft *d = NULL;
    uint8_t                                    piece[PIECE];
    TRY(blob_draft_open(c->records->identity, &d));
    for (uint64_t at = 0; at < u->size;) {
        const size_t n = u->size - at < PIECE ? (size_t)(u->size - at) : PIECE;
        TRY(file_read_all(fd, piece, n, at));
        if (at == 0)
            (void)snprintf(u->media_type, sizeof u->media_type, "%s",
                           content_type_of((struct bytes){piece, n}));
        TRY(blob_draft_add(d, (struct bytes){piece, n}));
        at += n;
    }
    TRY(blob_draft_end(d));
    return verify_and_store_blob(c, filer, d, u);
}

static enum gz_err store_partial_upload(const struct court *c, struct db *db,
                                        const struct court_filer        *filer,
                                        const struct court_upload_chunk *p, struct upload *u)
{
    DEFER(file_close) int fd = -1;
    char                  path[PATH_SIZE];
    TRY(partial_upload_path(c, filer, &p->sm3, path));
    TRY(file_open(path, O_RDWR | O_CREAT, PART_MODE, &fd));
    TRY(write_upload_chunk(fd, p, &u->received_bytes));
    if (u->received_bytes < u->size) return store_uploads(db, u, 1);
    const enum gz_err e = encrypt_upload_part(c, filer, fd, u);
    if (e == GZ_MISMATCH) {
        u->received_bytes = 0;
        TRY(store_uploads(db, u, 1));
    }
    if (e == GZ_OK) TRY(store_uploads(db, u, 1));
    if (e == GZ_OK || e == GZ_MISMATCH) (void)unlink(path);
    return e;
}

enum gz_err court_file_store_upload_chunk(const struct court *c, struct db *db,
                                          const struct court_filer        *filer,
                                          const struct court_upload_chunk *chunk,
                                          uint64_t                        *received)
{
    struct upload u = {0};
    enum gz_err   e = upload_get(db, filer->id, &chunk->sm3, &u);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (e == GZ_OK && upload_is_complete(&u)) {
        *received = u.size;
        /* The file is already complete, but sync the database anyway: the request that uploaded its
         * last chunk may not have synced it yet, or may have failed to. */
        return u.size == chunk->size ? db_sync(db) : GZ_MISMATCH;
    }
    if (e == GZ_MISSING || u.size != chunk->size)
        u = (struct upload){.filer_id = filer->id, .sm3 = chunk->sm3, .size = chunk->size};
    if (chunk->offset == 0 && chunk->content.n == chunk->size) {
        TRY(encrypt_upload_content(c, filer, chunk->content, &u));
        TRY(store_uploads(db, &u, 1));
    } else TRY(store_partial_upload(c, db, filer, chunk, &u));
    *received = u.received_bytes;
    return u.received_bytes == u.size ? db_sync(db) : GZ_OK;
}

struct court_file court_file_from_content(struct bytes content)
{
    return (struct court_file){.content = content, .sm3 = hash_of(SUITE_GM, content)};
}

/* Finds the filer's completed upload of this file. GZ_MISSING: there is none, or only a partial
 * one. */
static enum gz_err find_complete_upload(struct db *db, const struct court_filer *filer,
                                        const struct court_file *file, struct upload *out)
{
    TRY(upload_get(db, filer->id, &file->sm3, out));
    return upload_is_complete(out) ? GZ_OK : GZ_MISSING;
}

static struct upload new_upload_of_file(const struct court_filer *filer,
                                        const struct court_file  *file)
{
    struct upload u = {.filer_id = filer->id,
                       .sm3 = file->sm3,
                       .size = file->content.n,
                       .last_activity_ms = time_to_ms(clock_now())};
    (void)snprintf(u.media_type, sizeof u.media_type, "%s", content_type_of(file->content));
    return u;
}

static bool has_upload_with_sm3(const struct upload *uploads, size_t n, struct hash sm3)
{
    for (size_t i = 0; i < n; i++)
        if (hash_eq(uploads[i].sm3, sm3)) return true;
    return false;
}

enum gz_err court_files_store_small(const struct court *c, struct db *db,
                                    const struct court_filer *filer, const struct court_file *files,
                                    size_t n)
{
    DEFER(blob_group_drop) struct blob_group group = {0};
    struct vault                            *v = c->records->identity;
    struct upload                            added[COURT_SMALL_FILES_MAX];
    struct bytes                             contents[COURT_SMALL_FILES_MAX];
    size_t                                   added_n = 0;
    assert(n <= COURT_SMALL_FILES_MAX);
    for (const struct court_file *f = files; f < files + n; f++) {
        struct upload    *u = &added[added_n];
        const enum gz_err e = find_complete_upload(db, filer, f, &(struct upload){0});
        if (e == GZ_OK || has_upload_with_sm3(added, added_n, f->sm3)) continue;
        if (e != GZ_MISSING) return e;
        *u = new_upload_of_file(filer, f);
        u->sha256 = hash_of(SUITE_INTL, f->content);
        u->received_bytes = u->size;
        TRY(blob_group_put(&group, v, &filer->encryption_key, f->content, u->vault_file_name));
        contents[added_n++] = f->content;
    }
    TRY(blob_group_sync(&group));
    for (size_t i = 0; i < added_n; i++)
        TRY(check_stored_upload(v, &filer->encryption_key, contents[i], &added[i]));
    TRY(store_uploads(db, added, added_n));
    return db_sync(db);
}

enum gz_err court_file_stage_encrypted(const struct court *c, struct db *db,
                                       const struct court_filer *filer, struct staged_files *staged,
                                       struct court_file *file)
{
    const enum gz_err e = find_complete_upload(db, filer, file, &(struct upload){0});
    if (e != GZ_MISSING) return e;
    return staged_files_add(staged, c->records->identity, &filer->encryption_key, file->content,
                            &file->staged);
}

enum gz_err court_file_add_to_filer_uploads(const struct court *c, struct db *db,
                                            const struct court_filer *filer,
                                            const struct court_file *file, struct upload *out)
{
    const enum gz_err e = find_complete_upload(db, filer, file, out);
    if (e != GZ_MISSING) return e;
    *out = new_upload_of_file(filer, file);
    TRY(file->staged != NULL ? verify_and_store_blob(c, filer, file->staged, out)
                             : encrypt_upload_content(c, filer, file->content, out));
    return upload_put(db, out);
}

enum gz_err court_document_stage_file(const struct court *c, struct db *db,
                                      const struct filing_row *f, struct staged_files *staged,
                                      struct court_file *file)
{
    DEFER(court_filer_fini) struct court_filer filer = {0};
    TRY(court_filer_load_by_id(c, db, f->filer_id, &filer));
    return court_file_stage_encrypted(c, db, &filer, staged, file);
}

enum gz_err court_document_link_to_filing(const struct court *c, struct db *db,
                                          const struct filing_row *f, struct court_file file,
                                          const char *slot, const char *name, json_t **files)
{
    DEFER(court_filer_fini) struct court_filer filer = {0};
    struct upload                              paper;
    TRY(court_filer_load_by_id(c, db, f->filer_id, &filer));
    TRY(court_file_add_to_filer_uploads(c, db, &filer, &file, &paper));
    TRY(upload_link_to_filing(db, paper.id, f->id));
    return json_assign_or_fail_if_null(
        files, json_pack("[o]", filing_document_json(slot, name, &paper.sm3)));
}

enum gz_err court_file_read(const struct court *c, const struct court_filer *filer,
                            const struct upload *u, size_t max, struct buf *out)
{
    DEFER(blob_reader_close) struct blob_reader *r = NULL;
    struct bytes                                 piece;
    enum gz_err                                  e;
    if (u->size > max) return GZ_LIMIT;
    TRY(buf_reserve(out, u->size));
    TRY(blob_reader_open(c->records->identity, &filer->encryption_key, u->vault_file_name, &r));
    while ((e = blob_reader_next(r, &piece)) == GZ_OK) TRY(buf_add(out, piece));
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- removing expired uploads ----------------------------------------------------------------- */

/* Deletes one expired upload. Its encrypted content may stay on disk until a later clean-up
 * (blob_remove_old). */
static enum gz_err delete_one_expired_upload(const struct court *c, struct db *db, struct time now)
{
    struct upload u;
    DB_BEGIN(db);
    TRY(upload_delete_one_expired(db, time_to_ms(now) - (int64_t)COURT_FILE_KEPT_DAYS * DAY_MS,
                                  &u));
    TRY(db_commit(db));
    return upload_is_complete(&u) ? blob_remove_old(c->records->identity, u.vault_file_name, now)
                                  : GZ_OK;
}

/* Deletes old partial uploads by file time alone. That is safe, because an upload whose .part file
 * is missing starts again. */
static enum gz_err remove_old_partial_uploads(const char *folder, struct time now)
{
    DEFER(close_directory) DIR *d = opendir(folder);
    if (d == NULL) return GZ_IO;
    for (const struct dirent *e; (e = readdir(d)) != NULL;) {
        const struct bytes name = bytes_str(e->d_name), end = BYTES_LIT(".part");
        if (name.n > end.n && bytes_eq(bytes_slice(name, name.n - end.n, name.n), end) &&
            file_is_older(dirfd(d), e->d_name, BLOB_ORPHAN_DAYS, now))
            (void)unlinkat(dirfd(d), e->d_name, 0);
    }
    return GZ_OK;
}

enum gz_err court_files_delete_expired(const struct court *c, struct db *db, struct time now)
{
    enum gz_err e;
    while ((e = delete_one_expired_upload(c, db, now)) == GZ_OK) {
    }
    return e == GZ_MISSING ? remove_old_partial_uploads(c->folder, now) : e;
}
