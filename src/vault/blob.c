#include "vault/blob.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "vault/blob_object.h"

enum { BLOB_MODE = 0400, BLOB_RANDOM = BLOB_NAME_SIZE / 2, PART_NAME_SIZE = 2 };

static bool is_hex(const char *name, size_t n)
{
    if (strlen(name) != n) return false;
    for (size_t i = 0; i < n; i++)
        if (text_hex_digit((uint8_t)name[i]) < 0) return false;
    return true;
}

static enum gz_err seal_blob(const struct vault_key *k, struct bytes plain,
                             char name[BLOB_NAME_SIZE + 1], struct buf *sealed)
{
    uint8_t random[BLOB_RANDOM];
    random_bytes(random, sizeof random);
    text_to_hex(BYTES_OF(random), name);
    return vault_seal(k, bytes_str(name), plain, sealed);
}

/* unsynced: the file, open, for who syncs it later; NULL: it is synced now. */
static enum gz_err put(struct vault *v, const struct vault_key *k, struct bytes plain,
                       int *unsynced, char name[BLOB_NAME_SIZE + 1])
{
    DEFER(buf_fini) struct buf sealed = {0};
    char new[BLOB_NAME_SIZE + 1], folder[VAULT_PATH_MAX], path[VAULT_PATH_MAX];
    TRY(seal_blob(k, plain, new, &sealed));
    TRY(vault_make_part(v, new, folder));
    TRY(path_join(folder, new, path, sizeof path));
    TRY(unsynced == NULL ? file_create(path, buf_bytes(&sealed), BLOB_MODE)
                         : file_create_unsynced(path, buf_bytes(&sealed), BLOB_MODE, unsynced));
    const enum gz_err e = vault_note_blob(v, path);
    if (e == GZ_OK) memcpy(name, new, sizeof new);
    else if (unsynced != NULL) file_close(unsynced);
    return e;
}

enum gz_err blob_put(struct vault *v, const struct vault_key *k, struct bytes plain,
                     char name[BLOB_NAME_SIZE + 1])
{
    if (vault_objects(v) == NULL) return put(v, k, plain, NULL, name);
    DEFER(blob_group_drop) struct blob_group alone = {0};
    TRY(blob_group_put(&alone, v, k, plain, name));
    return blob_group_sync(&alone);
}

static enum gz_err path_of(const struct vault *v, const char *name, char path[VAULT_PATH_MAX])
{
    char       folder[VAULT_PATH_MAX];
    const char part[PART_NAME_SIZE + 1] = {name[0], name[1], 0};
    TRY(path_join(vault_folder(v), part, folder, sizeof folder));
    return path_join(folder, name, path, VAULT_PATH_MAX);
}

enum gz_err blob_path(const struct vault *v, const char *name, char path[VAULT_PATH_MAX])
{
    return is_hex(name, BLOB_NAME_SIZE) ? path_of(v, name, path) : GZ_MISSING;
}

/* --- groups ----------------------------------------------------------------------------------- */

/* A store that is known to fail refuses this one record now, and not all of its transaction later.
 */
static enum gz_err hold_object(struct blob_group *g, struct vault *v, const struct vault_key *k,
                               struct bytes plain, char name[BLOB_NAME_SIZE + 1])
{
    DEFER(buf_fini) struct buf       sealed = {0};
    DEFER(wiped_buf_fini) struct buf opened = {0};
    TRY(object_store_admit(vault_objects(v)));
    TRY(seal_blob(k, plain, name, &sealed));
    const enum gz_err e = vault_unseal(k, bytes_str(name), buf_bytes(&sealed), &opened);
    if (e == GZ_MEMORY) return e;
    if (e != GZ_OK || !bytes_eq(buf_bytes(&opened), plain)) return GZ_CORRUPT;
    g->bytes += sealed.n;
    g->list[g->n].fd = -1;
    g->list[g->n].sealed = sealed;
    sealed = (struct buf){0};
    return GZ_OK;
}

enum gz_err blob_group_put(struct blob_group *g, struct vault *v, const struct vault_key *k,
                           struct bytes plain, char name[BLOB_NAME_SIZE + 1])
{
    if (g->n == BLOB_GROUP_MAX || g->bytes >= BLOB_GROUP_BYTES) TRY(blob_group_sync(g));
    TRY(vault_objects(v) == NULL ? put(v, k, plain, &g->list[g->n].fd, name)
                                 : hold_object(g, v, k, plain, name));
    g->list[g->n].vault = v;
    memcpy(g->list[g->n].name, name, BLOB_NAME_SIZE + 1);
    g->n++;
    return GZ_OK;
}

static bool has_its_folder(const struct blob_group *g, size_t before, size_t i)
{
    for (size_t k = 0; k < before; k++)
        if (g->list[k].vault == g->list[i].vault &&
            memcmp(g->list[k].name, g->list[i].name, PART_NAME_SIZE) == 0)
            return true;
    return false;
}

static enum gz_err sync_group(const struct blob_group *g)
{
    char folder[VAULT_PATH_MAX];
    for (size_t i = 0; i < g->n; i++)
        if (g->list[i].fd >= 0) TRY(file_sync(g->list[i].fd));
    for (size_t i = 0; i < g->n; i++) {
        if (g->list[i].fd < 0 || has_its_folder(g, i, i)) continue;
        TRY(vault_make_part(g->list[i].vault, g->list[i].name, folder));
        TRY(folder_sync(folder));
    }
    return GZ_OK;
}

static enum gz_err send_objects(struct blob_group *g, const struct vault *v)
{
    struct stored_object list[BLOB_GROUP_MAX];
    size_t               n = 0;
    for (size_t i = 0; i < g->n; i++) {
        const struct s3_span sealed = {.p = g->list[i].sealed.p, .n = g->list[i].sealed.n};
        if (g->list[i].vault == v) list[n++] = (struct stored_object){g->list[i].name, sealed};
    }
    TRY(object_store_put(vault_objects(v), list, n));
    for (size_t i = 0; i < g->n; i++)
        if (g->list[i].vault == v) buf_fini(&g->list[i].sealed);
    return GZ_OK;
}

enum gz_err blob_group_sync(struct blob_group *g)
{
    TRY(g->error); /* a second sync would succeed */
    if (sync_group(g) != GZ_OK) g->error = GZ_IO;
    for (size_t i = 0; i < g->n && g->error == GZ_OK; i++)
        if (g->list[i].sealed.n > 0) g->error = send_objects(g, g->list[i].vault);
    TRY(g->error);
    blob_group_drop(g);
    return GZ_OK;
}

void blob_group_drop(struct blob_group *g)
{
    for (size_t i = 0; i < g->n; i++) {
        file_close(&g->list[i].fd);
        buf_fini(&g->list[i].sealed);
    }
    g->n = g->bytes = 0;
    g->error = GZ_OK;
}

/* --- reading ---------------------------------------------------------------------------------- */

enum gz_err blob_get(struct vault *v, const struct vault_key *k, const char *name,
                     struct buf *plain)
{
    DEFER(blob_reader_close) struct blob_reader *r = NULL;
    const size_t                                 before = plain->n;
    struct bytes                                 piece;
    enum gz_err                                  e = GZ_OK;
    TRY(blob_reader_open(v, k, name, &r));
    while (e == GZ_OK && (e = blob_reader_next(r, &piece)) == GZ_OK)
        e = piece.n > VAULT_PLAIN_MAX - (plain->n - before) ? GZ_LIMIT : buf_add(plain, piece);
    if (e == GZ_MISSING) return GZ_OK;
    plain->n = before;
    return e;
}

/* --- removing --------------------------------------------------------------------------------- */

static enum gz_err remove_file(struct vault *v, const char *name)
{
    char       path[VAULT_PATH_MAX], folder[VAULT_PATH_MAX];
    const char part[PART_NAME_SIZE + 1] = {name[0], name[1], 0};
    TRY(path_of(v, name, path));
    TRY(path_join(vault_folder(v), part, folder, sizeof folder));
    const bool was_there = unlink(path) == 0;
    if (!was_there && errno != ENOENT) return GZ_IO;
    if (was_there) TRY(folder_sync(folder));
    return vault_note_blob(v, path);
}

enum gz_err blob_check_removal(struct vault *v)
{
    if (vault_objects(v) == NULL) return GZ_OK;
    const enum gz_err e = object_store_check_owner(vault_objects(v));
    return e == GZ_DENIED ? GZ_BUSY : e;
}

enum gz_err blob_remove(struct vault *v, const char *name)
{
    if (!is_hex(name, BLOB_NAME_SIZE)) return GZ_OK;
    TRY(blob_check_removal(v));
    TRY(remove_file(v, name));
    return vault_objects(v) == NULL ? GZ_OK : blob_object_remove(v, name);
}

/* --- the sweep -------------------------------------------------------------------------------- */

enum gz_err blob_remove_old(struct vault *v, const char *name, struct time now)
{
    char path[VAULT_PATH_MAX];
    TRY(blob_path(v, name, path));
    return file_is_older(AT_FDCWD, path, BLOB_ORPHAN_DAYS, now) ? remove_file(v, name) : GZ_OK;
}

static void close_folder(DIR **d)
{
    if (*d != NULL) (void)closedir(*d);
}

static enum gz_err open_folder(const char *path, DIR **d)
{
    *d = opendir(path);
    if (*d != NULL) return GZ_OK;
    log_line(LOG_ERROR, "vault", "open failed: %s: %s", path, strerror(errno));
    return GZ_IO;
}

struct sweep {
    blob_holder holds;
    void       *ctx;
    struct time now;
    bool        removes; /* the second walk; the first only counts */
    uint64_t    held, orphans, removed;

    struct object_store *objects;
    uint64_t             old_objects;
};

static enum gz_err sweep_blob(struct sweep *s, int folder, const char *name)
{
    bool holds = true;
    TRY(s->holds(s->ctx, name, &holds));
    if (holds) s->held++;
    else s->orphans++;
    if (holds || !s->removes || !file_is_older(folder, name, BLOB_ORPHAN_DAYS, s->now))
        return GZ_OK;
    s->removed++;
    if (unlinkat(folder, name, 0) == 0 || errno == ENOENT) return GZ_OK;
    log_line(LOG_ERROR, "vault", "remove failed blob=%s: %s", name, strerror(errno));
    return GZ_IO;
}

/* Blobs only where blob_get would look for them; anything else is not ours to remove. */
static enum gz_err sweep_part(void *ctx, const char *path, const char *part)
{
    struct sweep            *s = ctx;
    DEFER(close_folder) DIR *d = NULL;
    const uint64_t           before = s->removed;
    TRY(open_folder(path, &d));
    for (const struct dirent *e; (e = readdir(d)) != NULL;) {
        if (!is_hex(e->d_name, BLOB_NAME_SIZE)) continue;
        if (memcmp(e->d_name, part, PART_NAME_SIZE) != 0) continue;
        TRY(sweep_blob(s, dirfd(d), e->d_name));
    }
    return s->removed > before ? folder_sync(path) : GZ_OK;
}

typedef enum gz_err (*part_visitor)(void *ctx, const char *path, const char *part);

static enum gz_err visit_parts(struct vault *v, part_visitor visit, void *ctx)
{
    DEFER(close_folder) DIR *d = NULL;
    char                     path[VAULT_PATH_MAX];
    TRY(open_folder(vault_folder(v), &d));
    for (const struct dirent *e; (e = readdir(d)) != NULL;) {
        if (!is_hex(e->d_name, PART_NAME_SIZE)) continue;
        TRY(path_join(vault_folder(v), e->d_name, path, sizeof path));
        TRY(visit(ctx, path, e->d_name));
    }
    return GZ_OK;
}

struct file_listing {
    blob_visitor visit;
    void        *ctx;
};

static enum gz_err list_part(void *ctx, const char *path, const char *part)
{
    const struct file_listing *l = ctx;
    DEFER(close_folder) DIR   *d = NULL;
    TRY(open_folder(path, &d));
    for (const struct dirent *e; (e = readdir(d)) != NULL;)
        if (is_hex(e->d_name, BLOB_NAME_SIZE) && memcmp(e->d_name, part, PART_NAME_SIZE) == 0)
            TRY(l->visit(l->ctx, e->d_name));
    return GZ_OK;
}

enum gz_err blob_list_files(struct vault *v, blob_visitor visit, void *ctx)
{
    return visit_parts(v, list_part, &(struct file_listing){visit, ctx});
}

/* An object must be old by the store's clock and by ours. */
static enum gz_err sweep_object(void *ctx, const char *object, struct time written, int64_t age_s)
{
    enum { OLD_S = BLOB_ORPHAN_DAYS * 24 * 3600 };
    struct sweep *s = ctx;
    char          name[BLOB_NAME_SIZE + 1];
    bool          holds = true;
    if (!blob_object_name(object, name)) return GZ_OK;
    TRY(s->holds(s->ctx, name, &holds));
    if (holds) s->held++;
    else s->orphans++;
    if (holds || age_s <= OLD_S || s->now.s - written.s <= OLD_S) return GZ_OK;
    s->old_objects++;
    if (!s->removes) return GZ_OK;
    TRY(object_store_remove(s->objects, object));
    s->removed++;
    return GZ_OK;
}

/* A store that fails has its alarm, and must not keep a process from starting. */
static enum gz_err sweep_objects(struct vault *v, struct sweep *s)
{
    s->objects = vault_objects(v);
    if (s->objects == NULL) return GZ_OK;
    enum gz_err e = blob_check_removal(v);
    if (e == GZ_OK) e = object_store_list(s->objects, sweep_object, s);
    if (e != GZ_BUSY) return e;
    s->old_objects = 0;
    return GZ_OK;
}

static enum gz_err sweep_orphans(struct vault *v, struct sweep counting, uint64_t *removed)
{
    struct sweep removing = counting;
    removing.removes = true;
    TRY(visit_parts(v, sweep_part, &counting));
    TRY(sweep_objects(v, &counting));
    if (counting.held == 0 && counting.orphans > BLOB_SWEEP_UNHELD) {
        alarm_raise(ALARM_STORE_OLD, "vault", "vault",
                    "no blob is known to the database: none removed blobs=%llu",
                    (unsigned long long)counting.orphans);
        *removed = 0;
        return GZ_OK; /* a start after a crash in the first batch must not fail by it */
    }
    if (counting.orphans > 0) TRY(visit_parts(v, sweep_part, &removing));
    if (counting.old_objects > 0) TRY(sweep_objects(v, &removing));
    *removed = removing.removed;
    return GZ_OK;
}

static enum gz_err sweep_halves_of_part(void *ctx, const char *path, const char *part)
{
    (void)ctx, (void)part;
    return folder_sweep(path);
}

static enum gz_err sweep_halves(struct vault *v)
{
    TRY(folder_sweep(vault_folder(v)));
    return visit_parts(v, sweep_halves_of_part, NULL);
}

enum gz_err blob_sweep(struct vault *v, struct time now, blob_holder holds, void *ctx,
                       uint64_t *removed)
{
    TRY(vault_lock(v));
    DEFER(vault_share) struct vault *locked = v;
    TRY(sweep_halves(locked));
    return sweep_orphans(locked, (struct sweep){.holds = holds, .ctx = ctx, .now = now}, removed);
}

enum gz_err blob_sweep_halves(struct vault *v)
{
    TRY(vault_lock(v));
    DEFER(vault_share) struct vault *locked = v;
    return sweep_halves(locked);
}

/* The disk may be another machine's, with a clock of its own: by ours, a blob whose transaction is
 * still open could look old. */
enum gz_err blob_sweep_orphans(struct vault *v, struct time now, blob_holder holds, void *ctx,
                               uint64_t *removed)
{
    struct stat touched;
    if (utimensat(AT_FDCWD, vault_folder(v), NULL, 0) != 0 || stat(vault_folder(v), &touched) != 0)
        return GZ_IO;
    if (touched.st_mtime < now.s) now.s = touched.st_mtime;
    return sweep_orphans(v, (struct sweep){.holds = holds, .ctx = ctx, .now = now}, removed);
}
