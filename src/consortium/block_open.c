/* Opening a log of blocks: its files must be of the last durable block. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "consortium/block_inside.h"
#include "consortium/block_proposal.h"
#include "host/cond.h"
#include "host/file.h"
#include "host/host.h"

enum { PATH_SIZE = BLOCK_LOG_PATH, FOLDER_MODE = 0700, FILE_MODE = 0600 };

/* --- the state's file ------------------------------------------------------------------------- */

static enum gz_err state_path(const struct block_log *b, char out[PATH_SIZE])
{
    return path_join(b->folder, "block-state", out, PATH_SIZE);
}

enum gz_err block_log_write_state(const struct block_log *b, const struct block_state *s)
{
    DEFER(buf_fini) struct buf wire = {0};
    char                       path[PATH_SIZE];
    TRY(state_path(b, path));
    TRY(block_state_encode(b->suite, s, &wire));
    return file_replace(path, buf_bytes(&wire), FILE_MODE);
}

/* --- opening ---------------------------------------------------------------------------------- */

/* What was imported must be what the genesis says that the chain goes on from. */
static enum gz_err check_imported(const struct block_log *b, struct buf *why)
{
    const struct ledger *l = chain_ledger(b->chain);
    const char          *reason = "";
    if (ledger_continued_size(l) == 0) return GZ_OK;
    const enum gz_err e = ledger_check_continued(l, &reason);
    if (e != GZ_OK)
        (void)buf_addf(why,
                       "%s: the imported log is not the one that the genesis continues: %s; see "
                       "guzheng init-node --import and --snapshot",
                       b->folder, reason);
    return e == GZ_OK ? GZ_OK : GZ_CORRUPT;
}

static bool awaits_snapshot(const struct block_log *b)
{
    char path[PATH_SIZE];
    return chain_size(b->chain) == 0 && ledger_continued_size(chain_ledger(b->chain)) > 0 &&
           path_join(b->folder, BLOCK_LOG_AWAITS_SNAPSHOT, path, sizeof path) == GZ_OK &&
           access(path, F_OK) == 0;
}

/* Without a state there is no block, so there may be no entry either, but those of a log that the
 * chain continues. */
static enum gz_err first_open(struct block_log *b, const char *path, struct buf *why)
{
    TRY(chain_open(path, buf_bytes(&b->genesis), &b->chain, why));
    b->suite = ledger_suite(chain_ledger(b->chain));
    b->state = block_state_begin(b->suite);
    /* The snapshot brings that log. No state is written, since no block can follow from this one.
     */
    if (awaits_snapshot(b)) return chain_root(b->chain, 0, &b->state.root);
    TRY(check_imported(b, why));
    const uint64_t size = ledger_continued_size(chain_ledger(b->chain));
    if (chain_size(b->chain) != size) {
        (void)buf_addf(why, "%s has entries, and its block-state is missing", b->folder);
        return GZ_CORRUPT;
    }
    b->state.size = size;
    TRY(chain_root(b->chain, size, &b->state.root));
    return block_log_write_state(b, &b->state);
}

static enum gz_err check_root(const struct block_log *b, struct buf *why)
{
    struct hash root;
    TRY(chain_root(b->chain, b->state.size, &root));
    if (hash_eq(root, b->state.root)) return GZ_OK;
    (void)buf_addf(why, "%s: the entries do not give the root of the last block", b->folder);
    return GZ_CORRUPT;
}

static enum gz_err open_governance(struct block_log *b, struct buf *why)
{
    TRY(governance_file_open(b->folder, buf_bytes(&b->genesis), b->state.height, &b->gov, why));
    b->policy_version = governance_file_state(b->gov)->version;
    return GZ_OK;
}

static enum gz_err open_again(struct block_log *b, const char *path, struct bytes state,
                              struct buf *why)
{
    struct ledger    *ledger = NULL;
    const char       *reason = "";
    const enum gz_err e = ledger_new(buf_bytes(&b->genesis), &ledger, &reason);
    if (e == GZ_MALFORMED) (void)buf_addf(why, "genesis: %s", reason);
    TRY(e);
    b->suite = ledger_suite(ledger);
    ledger_free(&ledger);
    if (block_state_decode(b->suite, state, &b->state) != GZ_OK) {
        (void)buf_addf(why, "%s/block-state is damaged", b->folder);
        return GZ_CORRUPT;
    }
    TRY(open_governance(b, why));
    const struct chain_ground ground = {b->state.size, governance_file_state(b->gov)};
    TRY(chain_open_at(path, buf_bytes(&b->genesis), &ground, &b->chain, why));
    return check_root(b, why);
}

static enum gz_err open_files(struct block_log *b, struct buf *why)
{
    DEFER(buf_fini) struct buf state = {0};
    char                       path[PATH_SIZE];
    TRY(restore_finish(b->folder));
    TRY(state_path(b, path));
    const enum gz_err e = file_read(path, BLOCK_STATE_SIZE + 1, &state);
    if (e != GZ_OK && e != GZ_MISSING && e != GZ_LIMIT) return e;
    TRY(path_join(b->folder, "chain", path, sizeof path));
    TRY(folder_make(path, FOLDER_MODE));
    if (e != GZ_MISSING) return open_again(b, path, buf_bytes(&state), why);
    TRY(first_open(b, path, why));
    return open_governance(b, why);
}

static enum gz_err open_held(struct block_log *b)
{
    char path[PATH_SIZE];
    TRY(path_join(b->folder, "held", path, sizeof path));
    TRY(held_submissions_open(path, b->suite, &b->held));
    block_log_let_go(b);
    return GZ_OK;
}

enum gz_err block_log_open(const struct block_log_options *o, struct block_log **out,
                           struct buf *why)
{
    DEFER(block_log_close) struct block_log *b = calloc(1, sizeof *b);
    if (b == NULL) return GZ_MEMORY;
    pthread_mutex_init(&b->engine_lock, NULL);
    pthread_mutex_init(&b->lock, NULL);
    cond_init(&b->news);
    b->o = *o;
    if (snprintf(b->folder, PATH_SIZE, "%s", o->folder) >= PATH_SIZE) return GZ_LIMIT;
    TRY(buf_add(&b->genesis, o->genesis));
    enum gz_err e = open_files(b, why);
    if (e == GZ_OK) e = open_held(b);
    if (e == GZ_OK) e = snapshots_open(b->folder, b->suite, b->state.height, &b->snapshots);
    if (e != GZ_OK && why->n == 0) (void)!buf_addf(why, "%s: %s", b->folder, err_sentence(e));
    if (e != GZ_OK && b->chain != NULL) chain_abandon(b->chain);
    TRY(e);
    *out = b;
    b = NULL;
    return GZ_OK;
}

void block_log_close(struct block_log **out)
{
    struct block_log *b = *out;
    if (b == NULL) return;
    if (b->chain != NULL && b->pending.is_there) chain_abandon(b->chain); /* of no durable block */
    chain_close(&b->chain);
    governance_file_close(&b->gov);
    snapshots_close(&b->snapshots);
    restore_free(&b->restore);
    held_submissions_close(&b->held);
    free(b->pending.results);
    buf_fini(&b->genesis);
    pthread_cond_destroy(&b->news);
    pthread_mutex_destroy(&b->lock);
    pthread_mutex_destroy(&b->engine_lock);
    free(b);
    *out = NULL;
}
