#include "log/folder_repair.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "ledger/snapshot.h"
#include "log/block_history.h"
#include "log/chain_repair.h"
#include "log/checkpoint_repair.h"
#include "log/policies.h"

enum { PATH_SIZE = 2048, URL_SIZE = 1024, TIMEOUT_MS = 10000 };
enum { FOLDER_MODE = 0700, FILE_MODE = 0600, COPY_SIZE = 1024 * 1024, MARKS_SIZE = 16 << 20 };

/* The last block's state comes last: what it counts is there then. The last two are only read. */
static const char *const pieces[] = {"chain/submissions", "governance", "checkpoints", "cosigned",
                                     "block-state",       "snapshots",  POLICIES_FILE};
enum { REPLACED = COUNT_OF(pieces) - 2, NAMED_MAX = 1000 };

struct work {
    const char           *folder;
    char                  copy[PATH_SIZE];
    struct bytes          genesis;
    enum suite            suite;
    struct folder_repair *r;
    struct http_client   *http;
    struct buf           *why;
    bool                  is_node, has_governance;
    struct block_state    state;                                /* of a node */
    struct buf            altered_records, altered_checkpoints; /* places, 8 bytes each */
};

static void work_fini(struct work *w)
{
    buf_fini(&w->altered_records);
    buf_fini(&w->altered_checkpoints);
    http_client_free(&w->http);
    if (w->copy[0] != 0) (void)!folder_remove(w->copy);
}

/* In the form of fsck's own lines. */
static enum gz_err say(struct work *w, const char *file, enum gz_err e, const char *what)
{
    TRY(buf_addf(w->why, "%s: offset 0: %s\n", file, what));
    return e;
}

/* --- the copy --------------------------------------------------------------------------------- */

static enum gz_err copy_bytes(int from, int to)
{
    DEFER(buf_fini) struct buf room = {0};
    struct stat                st;
    TRY(buf_reserve(&room, COPY_SIZE));
    if (fstat(from, &st) != 0) return GZ_IO;
    for (uint64_t at = 0, all = (uint64_t)st.st_size; at < all;) {
        const size_t n = all - at < COPY_SIZE ? (size_t)(all - at) : COPY_SIZE;
        TRY(file_read_all(from, room.p, n, at));
        TRY(file_write_all(to, room.p, n, at));
        at += n;
    }
    return file_sync(to);
}

static enum gz_err copy_piece(const struct work *w, const char *name)
{
    DEFER(file_close) int from = -1;
    DEFER(file_close) int to = -1;
    char                  source[PATH_SIZE], target[PATH_SIZE];
    TRY(path_join(w->folder, name, source, sizeof source));
    TRY(path_join(w->copy, name, target, sizeof target));
    const enum gz_err e = file_open(source, O_RDONLY, 0, &from);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(file_open(target, O_WRONLY | O_CREAT | O_EXCL, FILE_MODE, &to));
    return copy_bytes(from, to);
}

static enum gz_err copy_all(struct work *w)
{
    char chain[PATH_SIZE];
    TRY(path_join(w->folder, "repair", w->copy, sizeof w->copy));
    TRY(folder_remove(w->copy));
    TRY(path_join(w->copy, "chain", chain, sizeof chain));
    TRY(folder_make(chain, FOLDER_MODE));
    for (size_t i = 0; i < COUNT_OF(pieces); i++) TRY(copy_piece(w, pieces[i]));
    return GZ_OK;
}

static bool has_piece(const struct work *w, const char *name)
{
    char        path[PATH_SIZE];
    struct stat st;
    return path_join(w->copy, name, path, sizeof path) == GZ_OK && stat(path, &st) == 0;
}

/* --- a node's last block ---------------------------------------------------------------------- */

/* The newest that the node had noted for others; the engine hands it the blocks behind again. */
static enum gz_err take_noted_state(struct work *w)
{
    DEFER(buf_fini) struct buf marks = {0}, state = {0};
    char                       path[PATH_SIZE];
    TRY(path_join(w->copy, "snapshots", path, sizeof path));
    const enum gz_err e = file_read(path, MARKS_SIZE, &marks);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    for (size_t at = 0; at + SNAPSHOT_HEAD <= marks.n; at += SNAPSHOT_HEAD) {
        struct block_state one;
        if (block_state_decode(w->suite, (struct bytes){marks.p + at, BLOCK_STATE_SIZE}, &one) ==
            GZ_OK)
            w->state = one; /* oldest first */
    }
    if (w->state.height == 0)
        return say(w, "block-state", GZ_CORRUPT, "damaged, and no snapshot was noted");
    TRY(block_state_encode(w->suite, &w->state, &state));
    TRY(path_join(w->copy, "block-state", path, sizeof path));
    w->r->has_state = true;
    return file_replace(path, buf_bytes(&state), FILE_MODE);
}

static enum gz_err mend_state(struct work *w)
{
    DEFER(buf_fini) struct buf state = {0};
    char                       path[PATH_SIZE];
    w->is_node = has_piece(w, "block-state") || has_piece(w, "snapshots");
    if (!w->is_node) return GZ_OK;
    TRY(path_join(w->copy, "block-state", path, sizeof path));
    const enum gz_err e = file_read(path, BLOCK_STATE_SIZE, &state);
    if (e == GZ_OK && block_state_decode(w->suite, buf_bytes(&state), &w->state) == GZ_OK)
        return GZ_OK;
    return e == GZ_IO || e == GZ_MEMORY ? e : take_noted_state(w);
}

/* --- governance ------------------------------------------------------------------------------- */

static enum gz_err fetch_governance(struct work *w)
{
    DEFER(buf_fini) struct buf all = {0};
    char                       path[PATH_SIZE], url[URL_SIZE];
    for (size_t before = SIZE_MAX; all.n != before;) {
        DEFER(http_answer_fini) struct http_answer a = {0};
        before = all.n;
        if ((size_t)snprintf(url, sizeof url, "%s/governance/file?from=%zu", w->r->url, all.n) >=
            sizeof url)
            return GZ_LIMIT;
        if (http_get(w->http, url, TIMEOUT_MS, GOV_FILE_PART, &a) != GZ_OK || a.status != 200)
            return say(w, "governance", GZ_MISSING, "not to be had from there");
        TRY(buf_add(&all, buf_bytes(&a.body)));
    }
    TRY(path_join(w->copy, "governance", path, sizeof path));
    w->r->has_governance = true;
    return file_replace(path, buf_bytes(&all), FILE_MODE);
}

static enum gz_err mend_governance(struct work *w)
{
    DEFER(governance_file_close) struct governance_file *g = NULL;
    DEFER(buf_fini) struct buf                           why = {0};
    w->has_governance = w->is_node || has_piece(w, "governance");
    if (!w->has_governance) return GZ_OK;
    const enum gz_err e = governance_file_read(w->copy, w->genesis, &g, &why);
    if (e == GZ_IO || e == GZ_MEMORY) return e;
    return e == GZ_OK ? GZ_OK : fetch_governance(w);
}

/* --- entries and checkpoints ------------------------------------------------------------------ */

static enum gz_err mend_records(struct work *w, struct chain_repair *c)
{
    char path[PATH_SIZE];
    c->url = w->r->url;
    c->size = w->state.size;
    TRY(path_join(w->copy, "chain", path, sizeof path));
    const enum gz_err e = chain_repair(path, w->suite, c);
    w->r->records += c->fetched;
    const enum gz_err added = buf_add(&w->altered_records, buf_bytes(&c->altered));
    buf_fini(&c->altered);
    TRY(added);
    if (e == GZ_MISSING) return say(w, "chain/submissions", e, "not to be had from there");
    return e == GZ_CORRUPT ? say(w, "chain/submissions", e, "what came does not fit into its place")
                           : e;
}

static enum gz_err open_governance(struct work *w, struct governance_file **g, struct policies **p)
{
    const char *reason = "";
    TRY(policies_new(w->genesis, p, &reason));
    const enum gz_err e = policies_add_kept(*p, w->copy, &reason);
    if (e != GZ_OK) return say(w, POLICIES_FILE, e, "damaged: copy it from beside the genesis");
    if (!w->has_governance) return GZ_OK;
    TRY(governance_file_open(w->copy, w->genesis, UINT64_MAX, g, w->why));
    return governance_file_visit(*g, UINT64_MAX, *p, policies_see);
}

static enum gz_err mend_checkpoints(struct work *w, struct policies *p)
{
    struct checkpoint_repair kept = {.policies = p, .http = w->http, .url = w->r->url}, own = {0};
    char                     path[PATH_SIZE];
    if (w->r->kind == LOG_FSCK_MIRROR) return GZ_OK; /* each has its own cosignature alone */
    TRY(path_join(w->copy, "checkpoints", path, sizeof path));
    const enum gz_err e = checkpoint_repair(path, &kept);
    w->r->checkpoints = kept.fetched;
    w->altered_checkpoints = kept.altered;
    if (e == GZ_MISSING) return say(w, "checkpoints", e, "not to be had from there");
    if (e == GZ_MISMATCH)
        return say(w, "checkpoints", GZ_CORRUPT, "what came is not signed by the members");
    TRY(e);
    TRY(path_join(w->copy, "cosigned", path, sizeof path));
    return checkpoint_repair(path, &own);
}

/* --- judging ---------------------------------------------------------------------------------- */

static enum gz_err check_last_block(struct work *w, const struct chain_files *c,
                                    const struct governance_file *g)
{
    struct hash root;
    if (chain_size(c) < w->state.size)
        return say(w, "chain/submissions", GZ_CORRUPT, "shorter than the last block left it");
    TRY(chain_root(c, w->state.size, &root));
    if (!hash_eq(root, w->state.root))
        return say(w, "chain/submissions", GZ_CORRUPT,
                   "it does not give the root of the last block");
    const enum gz_err e = block_history_check(c, g, w->suite, &w->state);
    return e == GZ_CORRUPT
               ? say(w, "governance", e, "with the entries it does not give the last block")
               : e;
}

/* Opening checks every signature, and makes everything derived anew. */
static enum gz_err open_chain(struct work *w, const char *folder, const struct governance_file *g,
                              struct chain_files **out)
{
    const struct chain_ground  ground = {.size = UINT64_MAX,
                                         .governance = g == NULL ? NULL : governance_file_state(g)};
    DEFER(buf_fini) struct buf detail = {0}; /* names the copy, which is gone when it is read */
    char                       path[PATH_SIZE];
    TRY(path_join(folder, "chain", path, sizeof path));
    const enum gz_err e = chain_open_at(path, w->genesis, &ground, out, &detail);
    return e == GZ_CORRUPT ? say(w, "chain/submissions", e,
                                 "a submission that the ledger refuses: signature, order or key is "
                                 "wrong")
                           : e;
}

static enum gz_err judge(struct work *w, const struct governance_file *g)
{
    struct chain_files *c = NULL;
    struct log_fsck     found;
    enum gz_err         e = open_chain(w, w->copy, g, &c);
    if (e == GZ_OK && w->is_node) e = check_last_block(w, c, g);
    chain_close(&c);
    TRY(e);
    return log_fsck(w->copy, w->genesis, w->r->kind, &found, w->why);
}

/* Every record is as its sum says, and together they do not give what was signed. Behind the last
 * root that they do give, each is compared with the other's, up to the last one that is signed:
 * further on nobody could tell which of two is true, so there only what the ledger refuses goes. */
static enum gz_err mend_altered(struct work *w, const struct governance_file *g)
{
    DEFER(buf_fini) struct buf        report = {0};
    DEFER(ledger_free) struct ledger *ledger = NULL;
    const char                       *reason = "";
    struct log_fsck                   found = {0};
    char                              path[PATH_SIZE];
    const enum gz_err e = log_fsck(w->copy, w->genesis, w->r->kind, &found, &report);
    if (e != GZ_OK && e != GZ_CORRUPT) return e;
    TRY(ledger_new(w->genesis, &ledger, &reason));
    if (g != NULL) TRY(ledger_govern(ledger, governance_file_state(g)));
    struct chain_repair c = {.ledger = ledger, .from = found.proved, .to = found.largest};
    TRY(mend_records(w, &c));
    if (c.fetched == 0) return GZ_CORRUPT; /* it is something else, and has been said */
    w->why->n = 0;
    TRY(path_join(w->copy, "chain/state", path, sizeof path));
    (void)unlink(path); /* with it an opening would look only behind it */
    return judge(w, g);
}

/* --- in their place --------------------------------------------------------------------------- */

static enum gz_err replace(struct work *w, const char *name)
{
    char from[PATH_SIZE], to[PATH_SIZE];
    TRY(path_join(w->copy, name, from, sizeof from));
    TRY(path_join(w->folder, name, to, sizeof to));
    return has_piece(w, name) ? file_rename(from, to) : GZ_OK;
}

static enum gz_err replace_all(struct work *w)
{
    char path[PATH_SIZE], chain[PATH_SIZE];
    TRY(path_join(w->folder, "chain", chain, sizeof chain));
    TRY(path_join(chain, "state", path, sizeof path));
    (void)unlink(path); /* first: with it an opening would look only behind it */
    TRY(folder_sync(chain));
    for (size_t i = 0; i < REPLACED; i++) TRY(replace(w, pieces[i]));
    TRY(folder_sync(chain));
    return folder_sync(w->folder);
}

/* What a sum does not find somebody has done on purpose: it is said where. */
static enum gz_err name_altered(struct work *w, const char *file, const struct buf *places)
{
    for (size_t at = 0; at < places->n && at < 8 * (size_t)NAMED_MAX; at += 8)
        TRY(buf_addf(w->why, "%s: offset %llu: %s\n", file,
                     (unsigned long long)read_be64(places->p + at),
                     "altered together with its sum, and put right"));
    return GZ_OK;
}

static enum gz_err mend(struct work *w)
{
    DEFER(governance_file_close) struct governance_file *g = NULL;
    DEFER(policies_free) struct policies                *p = NULL;
    DEFER(file_close) int                                lock = -1;
    char                                                 path[PATH_SIZE];
    TRY(path_join(w->folder, "chain", path, sizeof path));
    TRY(folder_lock(path, &lock));
    TRY(copy_all(w));
    TRY(mend_state(w));
    TRY(mend_governance(w));
    TRY(mend_records(w, &(struct chain_repair){0}));
    TRY(open_governance(w, &g, &p));
    TRY(mend_checkpoints(w, p));
    const enum gz_err judged = judge(w, g);
    TRY(judged == GZ_CORRUPT ? mend_altered(w, g) : judged);
    TRY(replace_all(w));
    file_close(&lock);
    lock = -1;
    struct chain_files *c = NULL;
    const enum gz_err   e = open_chain(w, w->folder, g, &c);
    chain_close(&c);
    TRY(e);
    TRY(name_altered(w, "chain/submissions", &w->altered_records));
    return name_altered(w, "checkpoints", &w->altered_checkpoints);
}

enum gz_err folder_repair(const char *folder, struct bytes genesis, struct folder_repair *r,
                          struct buf *why)
{
    DEFER(work_fini)
    struct work    w = {.folder = folder, .genesis = genesis, .r = r, .why = why};
    struct ledger *ledger = NULL;
    const char    *reason = "";
    TRY(ledger_new(genesis, &ledger, &reason));
    w.suite = ledger_suite(ledger);
    ledger_free(&ledger);
    TRY(http_client_new(&w.http));
    return mend(&w);
}
