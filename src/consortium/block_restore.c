#include "consortium/block_restore.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "consortium/block_inside.h"
#include "host/alarm.h"
#include "host/host.h"
#include "log/block_history.h"

enum { PATH_SIZE = BLOCK_LOG_PATH, FOLDER_MODE = 0700, FILE_MODE = 0600 };

struct restore {
    char            folder[PATH_SIZE];
    struct buf      description;
    struct snapshot snapshot;
    uint32_t        next;
};

void restore_free(struct restore **r)
{
    if (*r == NULL) return;
    buf_fini(&(*r)->description);
    free(*r);
    *r = NULL;
}

/* --- the folders ------------------------------------------------------------------------------ */

static const char *const pieces[] = {"chain", "governance", "block-state"};

static bool is_there(const char *path)
{
    struct stat st;
    return lstat(path, &st) == 0;
}

/* From `restored` into its place. The new state comes last: until then the next start goes on. */
static enum gz_err move_piece(const char *folder, const char *restored, const char *name)
{
    char from[PATH_SIZE], to[PATH_SIZE];
    TRY(path_join(restored, name, from, sizeof from));
    TRY(path_join(folder, name, to, sizeof to));
    if (!is_there(from)) return GZ_OK;
    if (strcmp(name, "chain") == 0) TRY(folder_remove(to));
    TRY(file_rename(from, to));
    return folder_sync(folder);
}

enum gz_err restore_finish(const char *folder)
{
    char restore[PATH_SIZE], restored[PATH_SIZE];
    TRY(path_join(folder, "restore", restore, sizeof restore));
    TRY(path_join(folder, "restored", restored, sizeof restored));
    if (is_there(restore)) TRY(folder_remove(restore));
    if (!is_there(restored)) return GZ_OK;
    for (size_t i = 0; i < COUNT_OF(pieces); i++) TRY(move_piece(folder, restored, pieces[i]));
    return folder_remove(restored);
}

/* --- an offer --------------------------------------------------------------------------------- */

static enum gz_err check_offer(struct block_log *b, const struct restore_offer *o,
                               struct snapshot *s)
{
    const struct hash sum = hash_of(b->suite, o->description);
    struct block_head own;
    if (!bytes_eq(o->sum, BYTES_OF(sum.b))) return GZ_MISMATCH;
    if (snapshot_decode(b->suite, o->description, s) != GZ_OK) return GZ_MISMATCH;
    const struct hash app_hash = block_state_app_hash(b->suite, &s->state);
    block_log_head(b, &own);
    const bool fits = bytes_eq(o->app_hash, BYTES_OF(app_hash.b)) && s->state.height == o->height &&
                      s->chunks_n == o->chunks && s->chunks_n > 0 &&
                      s->state.size >= own.state.size;
    return fits ? GZ_OK : GZ_MISMATCH;
}

static enum gz_err make_folder(const struct restore *r)
{
    char chain[PATH_SIZE];
    TRY(folder_remove(r->folder));
    TRY(path_join(r->folder, "chain", chain, sizeof chain));
    return folder_make(chain, FOLDER_MODE);
}

enum gz_err block_log_offer(struct block_log *b, const struct restore_offer *o)
{
    DEFER(restore_free) struct restore *r = calloc(1, sizeof *r);
    if (r == NULL) return GZ_MEMORY;
    restore_free(&b->restore); /* the engine has given up the one before */
    TRY(buf_add(&r->description, o->description));
    struct restore_offer kept = *o;
    kept.description = buf_bytes(&r->description);
    TRY(check_offer(b, &kept, &r->snapshot));
    TRY(path_join(b->folder, "restore", r->folder, sizeof r->folder));
    TRY(make_folder(r));
    log_line(LOG_INFO, "chain", "restoring from a snapshot height=%llu size=%llu chunks=%u",
             (unsigned long long)o->height, (unsigned long long)r->snapshot.state.size,
             (unsigned)r->snapshot.chunks_n);
    b->restore = r;
    r = NULL;
    return GZ_OK;
}

/* --- chunks ----------------------------------------------------------------------------------- */

static enum gz_err write_part(const struct restore *r, const char *name, struct bytes part,
                              uint64_t at)
{
    DEFER(file_close) int fd = -1;
    char                  path[PATH_SIZE];
    TRY(path_join(r->folder, name, path, sizeof path));
    TRY(file_open(path, O_WRONLY | O_CREAT, FILE_MODE, &fd));
    TRY(file_write_all(fd, part.p, part.n, at));
    return file_sync(fd);
}

static enum gz_err write_chunk(const struct restore *r, uint32_t index, struct bytes chunk)
{
    const uint64_t     first = r->snapshot.submissions, at = (uint64_t)index * SNAPSHOT_CHUNK_SIZE;
    const uint64_t     left = at < first ? first - at : 0;
    const size_t       n = left < chunk.n ? (size_t)left : chunk.n;
    const struct bytes rest = bytes_slice(chunk, n, chunk.n);
    if (n > 0) TRY(write_part(r, "chain/submissions", bytes_slice(chunk, 0, n), at));
    return rest.n == 0 ? GZ_OK : write_part(r, "governance", rest, at + n - first);
}

/* --- is it what the chain has decided? -------------------------------------------------------- */

/* Nobody's copy is replaced by another history, whoever has signed it. */
static enum gz_err check_beginning(const struct block_log *own, const struct block_log *other)
{
    struct hash root;
    TRY(chain_root(other->chain, own->state.size, &root));
    if (hash_eq(root, own->state.root)) return GZ_OK;
    alarm_pulse(ALARM_GENESIS_WRONG, "snapshot", "chain",
                "a snapshot is of another history than ours size=%llu",
                (unsigned long long)own->state.size);
    return GZ_CORRUPT;
}

static enum gz_err open_restored(struct block_log *b, struct block_log **out)
{
    DEFER(block_log_close) struct block_log *other = NULL;
    DEFER(buf_fini) struct buf               state = {0}, why = {0};
    char                                     path[PATH_SIZE];
    const struct restore                    *r = b->restore;
    const struct block_log_options o = {.folder = r->folder, .genesis = buf_bytes(&b->genesis)};
    TRY(path_join(r->folder, "block-state", path, sizeof path));
    TRY(block_state_encode(b->suite, &r->snapshot.state, &state));
    TRY(file_replace(path, buf_bytes(&state), FILE_MODE));
    enum gz_err e = block_log_open(&o, &other, &why);
    if (e == GZ_OK) e = block_history_check(other->chain, other->gov, b->suite, &other->state);
    if (e == GZ_OK) e = check_beginning(b, other);
    if (e != GZ_OK && e != GZ_MEMORY && e != GZ_IO) e = GZ_CORRUPT;
    if (e != GZ_OK)
        alarm_pulse(ALARM_GENESIS_WRONG, "snapshot", "chain", "a snapshot is refused: %s %.*s",
                    err_name(e), (int)why.n, why.n > 0 ? (const char *)why.p : "");
    TRY(e);
    *out = other;
    other = NULL;
    return GZ_OK;
}

/* The decision is the name `restored`; after it an error ends the node, and its next start goes on
 * from there. */
static enum gz_err take_over(struct block_log *b, struct block_log *other)
{
    char restored[PATH_SIZE];
    TRY(path_join(b->folder, "restored", restored, sizeof restored));
    TRY(file_rename(b->restore->folder, restored));
    TRY(folder_sync(b->folder));
    TRY(restore_finish(b->folder));
    pthread_mutex_lock(&b->lock);
    const enum gz_err e = chain_replace(b->chain, &other->chain);
    if (e == GZ_OK) {
        struct governance_file *old = b->gov;
        b->gov = other->gov;
        other->gov = old;
        b->state = other->state;
    }
    pthread_mutex_unlock(&b->lock);
    return e;
}

static enum gz_err finish(struct block_log *b)
{
    DEFER(block_log_close) struct block_log *other = NULL;
    TRY(open_restored(b, &other));
    TRY(take_over(b, other));
    log_line(LOG_INFO, "chain", "restored from a snapshot height=%llu size=%llu",
             (unsigned long long)b->state.height, (unsigned long long)b->state.size);
    block_log_tell_policy(b);
    if (b->o.committed != NULL && b->state.size > 0) b->o.committed(b->o.ctx, b->state.size);
    return GZ_OK;
}

enum gz_err block_log_apply(struct block_log *b, uint32_t index, struct bytes chunk)
{
    struct restore *r = b->restore;
    if (r == NULL || index > r->next || index >= r->snapshot.chunks_n) return GZ_CORRUPT;
    const struct hash sum = hash_of(b->suite, chunk);
    if (memcmp(sum.b, r->snapshot.sums + (size_t)index * HASH_SIZE, HASH_SIZE) != 0)
        return GZ_MISMATCH;
    if (index < r->next) return GZ_OK;
    TRY(write_chunk(r, index, chunk));
    if (++r->next < r->snapshot.chunks_n) return GZ_OK;
    const enum gz_err e = finish(b);
    restore_free(&b->restore);
    return e;
}
