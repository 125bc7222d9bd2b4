#include "app/evidence/batch_cleanup.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/record/issue_certificate.h"
#include "app/record/lookup_hash.h"
#include "base/text.h"
#include "host/file.h"
#include "host/folder_list.h"
#include "host/host.h"
#include "intake/batch_name.h"
#include "intake/batch_text.h"
#include "store/evidence/search.h"
#include "vault/blob_stream.h"

#define SINCE_FILE "batch-cleanup-since"

enum { DAY_S = 24 * 3600, SINCE_MAX = 64, FILE_MODE = 0600 };

struct cleanup_round {
    const struct bank  *bank;
    struct db          *db;
    const _Atomic bool *is_stopping;
    int64_t             old_before_s;
    uint64_t           *deleted_n;
};

struct plain_file {
    int         fd;
    struct stat st;
};

/* --- Is a batch file stored? ------------------------------------------------------------------ */

static bool is_wholly_accepted(const struct batch *b)
{
    return b->finished && b->accepted + b->repeated == b->rows;
}

static enum gz_err check_batch_is_stored(const struct cleanup_round *r, const struct plain_file *f)
{
    DEFER(buf_fini) struct buf content = {0};
    uint8_t                    digest[HASH_SIZE];
    struct batch               batch;
    if (f->st.st_size == 0 || f->st.st_size > BATCH_FILE_MAX) return GZ_MISSING;
    TRY(buf_reserve(&content, (size_t)f->st.st_size));
    content.n = (size_t)f->st.st_size;
    TRY(file_read_all(f->fd, content.p, content.n, 0));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(r->bank->gate);
    vault_keyed_hash(r->bank->identity, "batch", buf_bytes(&content), digest);
    TRY(batch_find(r->db, digest, &batch));
    return is_wholly_accepted(&batch) ? GZ_OK : GZ_MISSING;
}

/* --- Is an original stored? ------------------------------------------------------------------- */

static enum gz_err hash_plain_file(const struct cleanup_round *r, const struct plain_file *f,
                                   struct hash *out)
{
    uint8_t       piece[BLOB_SEGMENT_SIZE];
    struct hasher h;
    hasher_init(&h, SUITE_GM);
    for (uint64_t at = 0, size = (uint64_t)f->st.st_size; at < size; at += sizeof piece) {
        const size_t n = size - at < sizeof piece ? (size_t)(size - at) : sizeof piece;
        if (*r->is_stopping) return GZ_BUSY;
        TRY(file_read_all(f->fd, piece, n, at));
        hasher_add(&h, (struct bytes){piece, n});
    }
    *out = hasher_end(&h);
    return GZ_OK;
}

static enum gz_err hash_stored_original(const struct cleanup_round *r, const struct record *record,
                                        unsigned n, struct hash *out)
{
    struct blob_reader *reader = NULL;
    struct hasher       h;
    struct bytes        piece;
    uint64_t            size;
    enum gz_err         e;
    TRY(issue_original(r->bank, r->db, bytes_str(record->uuid), n, &reader, &size));
    hasher_init(&h, SUITE_GM);
    while ((e = blob_reader_next(reader, &piece)) == GZ_OK && !*r->is_stopping)
        hasher_add(&h, piece);
    blob_reader_close(&reader);
    key_gate_return(r->bank->gate);
    *out = hasher_end(&h);
    return e == GZ_MISSING ? GZ_OK : GZ_CORRUPT;
}

static enum gz_err keep_record_head(void *ctx, const struct record *head)
{
    *(struct record *)ctx = *head;
    return GZ_OK;
}

static enum gz_err find_newest_record_with(const struct cleanup_round *r, struct hash sm3,
                                           struct record *out)
{
    uint8_t                                digest[HASH_SIZE];
    int64_t                                after;
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(r->bank->gate);
    lookup_hash_file(r->bank, sm3, digest);
    do {
        after = out->id;
        TRY(search_by_file(r->db, digest, after, keep_record_head, out));
    } while (out->id != after);
    return out->id == 0 ? GZ_MISSING : GZ_OK;
}

/* The vault's copy is read back, because the plain file may be the last sound one. An original
 * that new rows still name is not old. One whose loan has been destroyed must go too. */
static enum gz_err check_original_is_stored(const struct cleanup_round *r,
                                            const struct plain_file    *f)
{
    struct record record = {0};
    struct hash   plain, stored;
    TRY(hash_plain_file(r, f, &plain));
    TRY(find_newest_record_with(r, plain, &record));
    if (record.received_ms / 1000 >= r->old_before_s) return GZ_MISSING;
    for (unsigned n = 1;; n++) {
        const enum gz_err e = hash_stored_original(r, &record, n, &stored);
        if (e == GZ_ERASED || (e == GZ_OK && hash_eq(plain, stored))) return GZ_OK;
        TRY(e);
    }
}

/* --- The folders ------------------------------------------------------------------------------ */

static int may_hold_customer_data(const struct dirent *d)
{
    return batch_name_of(d->d_name) != BATCH_NAME_BESIDE;
}

static int is_named_as_original(const struct dirent *d)
{
    return batch_name_of(d->d_name) == BATCH_NAME_ORIGINAL;
}

static int is_named_as_batch(const struct dirent *d)
{
    return batch_name_of(d->d_name) == BATCH_NAME_ROWS;
}

/* The time of change is that of the file's arrival in its folder, and no sender can set it. */
static bool is_old_file(const struct cleanup_round *r, int folder, const char *name,
                        struct stat *out)
{
    return fstatat(folder, name, out, AT_SYMLINK_NOFOLLOW) == 0 && S_ISREG(out->st_mode) &&
           out->st_ctime < r->old_before_s;
}

struct plain_folder {
    const char *path;
    int (*is_wanted)(const struct dirent *d);
    enum gz_err (*check_is_stored)(const struct cleanup_round *r, const struct plain_file *f);
};

static void delete_file_if_stored(const struct cleanup_round *r, const struct plain_folder *kind,
                                  int folder, const char *name)
{
    struct stat before, after;
    if (!is_old_file(r, folder, name, &before)) return;
    DEFER(file_close) int fd = openat(folder, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (fd < 0 || kind->check_is_stored(r, &(struct plain_file){fd, before}) != GZ_OK) return;
    /* A sender may have written or replaced the file meanwhile. */
    if (is_old_file(r, folder, name, &after) && after.st_ino == before.st_ino)
        *r->deleted_n += unlinkat(folder, name, 0) == 0;
}

static enum gz_err clean_folder(const struct cleanup_round *r, const struct plain_folder *kind)
{
    DEFER(folder_list_fini) struct folder_list names = {0};
    DEFER(file_close) int folder = open(kind->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder < 0) return GZ_OK;
    TRY(folder_list_read(kind->path, kind->is_wanted, &names));
    for (int i = 0; i < names.n && !*r->is_stopping; i++)
        delete_file_if_stored(r, kind, folder, names.entries[i]->d_name);
    return GZ_OK;
}

/* A lost or damaged file makes the days count anew. */
static enum gz_err read_or_start_counting(const char *folder, int64_t now_s, uint64_t *since_s)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       path[PATH_MAX], digits[SINCE_MAX];
    TRY(path_join(folder, SINCE_FILE, path, sizeof path));
    if (file_read(path, SINCE_MAX, &text) == GZ_OK &&
        text_to_u64(buf_bytes(&text), (uint64_t)now_s, since_s) == GZ_OK)
        return GZ_OK;
    *since_s = (uint64_t)now_s;
    (void)snprintf(digits, sizeof digits, "%lld", (long long)now_s);
    return file_replace(path, bytes_str(digits), FILE_MODE);
}

enum gz_err batch_cleanup_run(const struct bank *bank, struct db *db, const struct batch_cleanup *c,
                              uint64_t *deleted_n)
{
    const int64_t              now_s = clock_now().s;
    const struct cleanup_round r = {bank, db, c->is_stopping, now_s - c->keep_days * DAY_S,
                                    deleted_n};
    char                       originals[PATH_MAX];
    uint64_t                   since_s;
    struct stat                st;
    TRY(read_or_start_counting(bank->folder, now_s, &since_s));
    if ((int64_t)since_s >= r.old_before_s) return GZ_OK;
    TRY(clean_folder(&r,
                     &(struct plain_folder){c->done, is_named_as_batch, check_batch_is_stored}));
    TRY(clean_folder(
        &r, &(struct plain_folder){c->inbox, is_named_as_original, check_original_is_stored}));
    TRY(path_join(c->inbox, "files", originals, sizeof originals));
    /* A link in place of that folder may lead to the sender's own archive. */
    if (lstat(originals, &st) != 0 || !S_ISDIR(st.st_mode)) return GZ_OK;
    return clean_folder(
        &r, &(struct plain_folder){originals, is_named_as_original, check_original_is_stored});
}

enum gz_err batch_cleanup_list_remaining(const char *inbox, const char                    *done,
                                         void (*visit)(void *ctx, const char *path), void *ctx)
{
    char originals[PATH_MAX], path[PATH_MAX];
    TRY(path_join(inbox, "files", originals, sizeof originals));
    const char *const folders[] = {done, inbox, originals};
    for (size_t i = 0; i < COUNT_OF(folders); i++) {
        DEFER(folder_list_fini) struct folder_list names = {0};
        const enum gz_err e = folder_list_read(folders[i], may_hold_customer_data, &names);
        if (e != GZ_MISSING) TRY(e);
        for (int k = 0; k < names.n; k++) {
            struct stat st;
            TRY(path_join(folders[i], names.entries[k]->d_name, path, sizeof path));
            if (stat(path, &st) == 0 && S_ISREG(st.st_mode)) visit(ctx, path);
        }
    }
    return GZ_OK;
}
