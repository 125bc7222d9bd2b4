#include "consortium/block_log.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/text.h"
#include "consortium/block_inside.h"
#include "consortium/block_proposal.h"
#include "host/alarm.h"
#include "host/cond.h"
#include "host/host.h"
#include "ledger/former_member.h"
#include "log/misconduct.h"

enum { PATH_SIZE = BLOCK_LOG_PATH, FOLDER_MODE = 0700, FILE_MODE = 0600 };

/* --- blocks ----------------------------------------------------------------------------------- */

void block_log_head(struct block_log *b, struct block_head *out)
{
    pthread_mutex_lock(&b->lock);
    out->state = b->state;
    pthread_mutex_unlock(&b->lock);
    out->app_hash = block_state_app_hash(b->suite, &out->state);
}

enum gz_err block_log_begin(struct block_log *b, struct bytes app_state, struct hash *app_hash)
{
    const struct hash h = hash_of(b->suite, buf_bytes(&b->genesis));
    char              expected[2 * HASH_SIZE + 3] = "\"";
    text_to_hex(BYTES_OF(h.b), expected + 1);
    strcat(expected, "\"");
    if (!bytes_eq(app_state, bytes_str(expected))) {
        alarm_raise(ALARM_GENESIS_WRONG, "engine", "chain",
                    "the engine's genesis names another genesis than ours=%s", expected);
        return GZ_MISMATCH;
    }
    if (b->state.height > 0) return GZ_CONFLICT;
    if (b->state.size < ledger_continued_size(chain_ledger(b->chain))) {
        alarm_raise(
            ALARM_GENESIS_WRONG, "engine", "chain",
            "the engine begins with the first block, and the log that the genesis continues is "
            "not here: see guzheng init-node --import and --snapshot");
        return GZ_MISMATCH;
    }
    *app_hash = block_state_app_hash(b->suite, &b->state);
    return GZ_OK;
}

/* With the lock held: whether it may wait in the engine's pool. Only what is held: anybody could
 * send names of nothing. */
static enum gz_err check_reference(struct block_log *b, struct bytes wire,
                                   struct ledger_outcome *out)
{
    struct reference r;
    struct bytes     named;
    *out = (struct ledger_outcome){.result = LEDGER_MALFORMED};
    if (reference_decode(wire, &r) != GZ_OK) return GZ_OK;
    out->result = LEDGER_DENIED;
    return held_submissions_find(b->held, &r, &named) == GZ_OK ? chain_check(b->chain, named, out)
                                                               : GZ_OK;
}

/* With the lock held. */
static enum gz_err check(struct block_log *b, struct bytes wire, struct ledger_outcome *out)
{
    if (reference_is(wire)) return check_reference(b, wire, out);
    if (gov_tx_is(wire)) {
        *out = (struct ledger_outcome){0};
        return governance_file_check(b->gov, wire, ledger_tree(chain_ledger(b->chain))->size,
                                     &out->result, NULL);
    }
    TRY(chain_check(b->chain, wire, out));
    bool is_denied = false;
    if (out->result != LEDGER_EXECUTED && out->result != LEDGER_WAITING) return GZ_OK;
    TRY(governance_file_denies(b->gov, wire, &is_denied));
    if (is_denied) out->result = LEDGER_DENIED;
    return GZ_OK;
}

enum gz_err block_log_check(struct block_log *b, struct bytes wire, struct ledger_outcome *out)
{
    pthread_mutex_lock(&b->lock);
    const enum gz_err e = check(b, wire, out);
    pthread_mutex_unlock(&b->lock);
    return e;
}

bool block_log_is_formed(struct bytes wire)
{
    struct gov_tx    tx; /* a policy's hash is of no matter here, so the suite is of none */
    struct reference r;
    if (reference_is(wire)) return reference_is_end(wire) || reference_decode(wire, &r) == GZ_OK;
    if (gov_tx_is(wire)) return gov_tx_decode(wire, SUITE_GM, &tx) == GZ_OK;
    DEFER(buf_fini) struct buf memory = {0};
    struct submission          s;
    if (buf_reserve(&memory, SUBMISSION_MEMORY) != GZ_OK) return true; /* the execution will say */
    struct arena arena = {memory.p, 0, SUBMISSION_MEMORY};
    return submission_decode(wire, &arena, &s) == GZ_OK;
}

static struct hash hash_txs(enum suite suite, const struct bytes *txs, size_t n)
{
    struct hasher h;
    hasher_init(&h, suite);
    for (size_t i = 0; i < n; i++) {
        const struct hash one = hash_of(suite, txs[i]);
        hasher_add(&h, BYTES_OF(one.b));
    }
    return hasher_end(&h);
}

/* With a key that the members have ended: what it signed, and did not get out, is signed anew. */
static bool is_of_ended_key(const struct block_log *b, struct bytes wire)
{
    DEFER(buf_fini) struct buf memory = {0};
    struct submission          s;
    if (buf_reserve(&memory, SUBMISSION_MEMORY) != GZ_OK) return false;
    struct arena arena = {memory.p, 0, SUBMISSION_MEMORY};
    return submission_decode(wire, &arena, &s) == GZ_OK &&
           ledger_has_ended(chain_ledger(b->chain), s.org, s.key_id);
}

/* A second body for a number: its sender has signed both. With the lock held. */
void block_log_keep_conflict(struct block_log *b, struct bytes wire)
{
    if (is_of_ended_key(b, wire)) return;
    const struct misconduct_part part = {"submission", wire};
    b->conflicts++;
    alarm_raise(ALARM_CHAIN_CONFLICT, "", "chain",
                "another body for a submission number conflicts=%llu",
                (unsigned long long)b->conflicts);
    if (b->conflicts <= LOG_CONFLICTS_KEPT_MAX &&
        misconduct_keep_proof(b->folder, "conflict", &part, 1) != GZ_OK)
        alarm_raise(ALARM_EVIDENCE_NOT_KEPT, "", "chain", "evidence not kept");
}

/* With the lock held. */
static void tell_judged(struct block_log *b, struct bytes wire, enum ledger_result result)
{
    struct reference r = {0};
    const bool       is_named = reference_decode(wire, &r) == GZ_OK;
    for (struct waiter *w = b->waiters; w != NULL; w = w->next)
        if (is_named ? reference_eq(&w->reference, &r) : bytes_eq(w->wire, wire)) {
            w->is_judged = true;
            w->result = result;
        }
}

/* With the lock held: a statement of governance, executed; the history is over its state too. */
static enum gz_err execute_governance(struct block_log *b, struct bytes wire, struct block_state *s,
                                      enum ledger_result *result)
{
    const uint64_t size = ledger_tree(chain_ledger(b->chain))->size;
    struct hash    state;
    TRY(governance_file_execute(b->gov, wire, s->height, size, result, &state));
    if (*result == LEDGER_EXECUTED) {
        block_state_add_governance(b->suite, s, &state);
        TRY(chain_govern(b->chain, governance_file_state(b->gov)));
    }
    tell_judged(b, wire, *result);
    return GZ_OK;
}

/* With the lock held. */
static enum gz_err execute_submission(struct block_log *b, struct bytes wire, struct block_state *s,
                                      enum ledger_result *result)
{
    struct ledger_outcome o = {0};
    bool                  is_denied = false;
    TRY(governance_file_denies(b->gov, wire, &is_denied));
    if (is_denied) TRY(check(b, wire, &o));
    if (o.result != LEDGER_DENIED) TRY(chain_add(b->chain, wire, &o));
    for (size_t i = 0; i < o.executions_n; i++) block_state_add(b->suite, s, &o.executions[i]);
    if (o.result == LEDGER_CONFLICT) block_log_keep_conflict(b, wire);
    if (o.result != LEDGER_EXECUTED) tell_judged(b, wire, o.result);
    *result = o.result;
    return GZ_OK;
}

/* With the lock held: a name out of its turn does nothing. All members say the same of it, whether
 * they hold what it names or not; who does may find that its sender has signed two. */
static enum gz_err pass_over(struct block_log *b, struct bytes wire, enum ledger_result *result)
{
    struct reference      r;
    struct bytes          named;
    struct ledger_outcome o;
    *result = LEDGER_WAITING;
    tell_judged(b, wire, LEDGER_WAITING);
    if (reference_decode(wire, &r) != GZ_OK || held_submissions_find(b->held, &r, &named) != GZ_OK)
        return GZ_OK;
    TRY(check(b, named, &o));
    if (o.result == LEDGER_CONFLICT) block_log_keep_conflict(b, named);
    return GZ_OK;
}

static enum gz_err execute(struct block_log *b, struct bytes wire, struct block_state *s,
                           enum ledger_result *result)
{
    pthread_mutex_lock(&b->lock);
    const enum gz_err e = gov_tx_is(wire)      ? execute_governance(b, wire, s, result)
                          : reference_is(wire) ? pass_over(b, wire, result)
                                               : execute_submission(b, wire, s, result);
    pthread_mutex_unlock(&b->lock);
    return e;
}

/* After an error the ledger may be ahead of its files: only opening again mends that. */
static enum gz_err fail(struct block_log *b, enum gz_err e)
{
    alarm_raise(ALARM_NODE_STOPPED, "", "chain", "the node cannot go on: %s", err_name(e));
    pthread_mutex_lock(&b->lock);
    b->has_failed = true;
    chain_abandon(b->chain);
    pthread_cond_broadcast(&b->news);
    pthread_mutex_unlock(&b->lock);
    return e;
}

/* txs: with the submissions themselves in the place of what names them. */
static enum gz_err execute_all(struct block_log *b, const struct bytes *txs, size_t n,
                               struct pending *p)
{
    p->results = calloc(n + 1, sizeof *p->results);
    if (p->results == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) TRY(execute(b, txs[i], &p->state, &p->results[i]));
    pthread_mutex_lock(&b->lock);
    chain_forget_waiting(b->chain);
    const struct merkle *tree = ledger_tree(chain_ledger(b->chain));
    p->state.size = tree->size;
    p->state.root = merkle_root(tree);
    pthread_mutex_unlock(&b->lock);
    return GZ_OK;
}

static void list_free(struct bytes **list)
{
    free(*list);
}

static enum gz_err fill_in(struct block_log *b, const struct bytes *txs, size_t n,
                           struct bytes **out)
{
    size_t        named_n = 0;
    struct bytes *all = *out = calloc(n + 1, sizeof *all);
    if (all == NULL) return GZ_MEMORY;
    TRY(block_log_named(b, txs, n, INT64_MAX, all, &named_n));
    for (size_t i = named_n; i < n; i++) all[i] = txs[i];
    return GZ_OK;
}

static enum gz_err finalize(struct block_log *b, uint64_t height, const struct bytes *txs, size_t n,
                            enum ledger_result *results, struct hash *app_hash)
{
    struct pending                *p = &b->pending;
    const struct hash              txs_hash = hash_txs(b->suite, txs, n);
    DEFER(list_free) struct bytes *all = NULL;
    if (b->has_failed) return GZ_IO;
    if (height != b->state.height + 1 || n > BLOCK_LOG_TXS_MAX) return GZ_MISMATCH;
    if (p->is_there && (n != p->n || !hash_eq(txs_hash, p->txs_hash))) return GZ_MISMATCH;
    if (!p->is_there) {
        TRY(fill_in(b, txs, n, &all));
        *p = (struct pending){.is_there = true, .state = b->state, .txs_hash = txs_hash, .n = n};
        p->state.height = height;
        const enum gz_err e = execute_all(b, all, n, p);
        if (e != GZ_OK) return fail(b, e);
    }
    if (n > 0) memcpy(results, p->results, n * sizeof *results);
    *app_hash = block_state_app_hash(b->suite, &p->state);
    return GZ_OK;
}

enum gz_err block_log_finalize(struct block_log *b, uint64_t height, const struct bytes *txs,
                               size_t n, enum ledger_result *results, struct hash *app_hash)
{
    pthread_mutex_lock(&b->engine_lock);
    const enum gz_err e = finalize(b, height, txs, n, results, app_hash);
    pthread_mutex_unlock(&b->engine_lock);
    return e;
}

static enum gz_err write_block(struct block_log *b)
{
    TRY(chain_commit(b->chain));
    TRY(governance_file_commit(b->gov));
    return block_log_write_state(b, &b->pending.state);
}

void block_log_tell_policy(struct block_log *b)
{
    const uint64_t version = governance_file_state(b->gov)->version;
    if (version != b->policy_version && b->o.policy_closed != NULL) b->o.policy_closed(b->o.ctx);
    b->policy_version = version;
}

static enum gz_err commit(struct block_log *b)
{
    if (b->has_failed) return GZ_IO;
    if (!b->pending.is_there) return GZ_MISMATCH;
    const bool has_grown = b->pending.state.size > b->state.size;
    pthread_mutex_lock(&b->lock);
    const enum gz_err e = write_block(b);
    if (e == GZ_OK) b->state = b->pending.state;
    pthread_cond_broadcast(&b->news);
    pthread_mutex_unlock(&b->lock);
    if (e != GZ_OK) return fail(b, e);
    free(b->pending.results);
    b->pending = (struct pending){0};
    block_log_let_go(b);
    block_log_tell_policy(b);
    if (snapshots_note(b->snapshots, &b->state) != GZ_OK)
        log_line(LOG_WARNING, "chain", "no snapshot noted for others");
    if (has_grown && b->o.committed != NULL) b->o.committed(b->o.ctx, b->state.size);
    return GZ_OK;
}

enum gz_err block_log_commit(struct block_log *b)
{
    pthread_mutex_lock(&b->engine_lock);
    const enum gz_err e = commit(b);
    pthread_mutex_unlock(&b->engine_lock);
    return e;
}

uint64_t block_log_retained(struct block_log *b)
{
    pthread_mutex_lock(&b->lock);
    const uint64_t height = b->state.height, keep = b->o.keep_blocks;
    pthread_mutex_unlock(&b->lock);
    return keep > 0 && height > keep ? height - keep + 1 : 0;
}

void block_log_stop(struct block_log *b)
{
    held_submissions_stop(b->held);
}

enum gz_err block_log_begin_governance(struct block_log *b, const struct bytes *keys, size_t n)
{
    pthread_mutex_lock(&b->lock);
    const enum gz_err e = governance_file_begin(b->gov, keys, n);
    pthread_mutex_unlock(&b->lock);
    return e;
}

size_t block_log_powers(struct block_log *b, struct block_power *powers)
{
    pthread_mutex_lock(&b->lock);
    const size_t n = governance_file_powers(b->gov, powers);
    pthread_mutex_unlock(&b->lock);
    return n;
}

/* --- reading ---------------------------------------------------------------------------------- */

const struct chain_files *block_log_chain(const struct block_log *b)
{
    return b->chain;
}

enum gz_err block_log_superseded(struct block_log *b, uint64_t index, bool *has, uint64_t *by)
{
    pthread_mutex_lock(&b->lock);
    *has = ledger_superseded_by(chain_ledger(b->chain), index, by);
    pthread_mutex_unlock(&b->lock);
    return GZ_OK;
}

void block_log_status(struct block_log *b, struct block_log_status *out)
{
    pthread_mutex_lock(&b->lock);
    const struct governance *g = governance_file_state(b->gov);
    *out = (struct block_log_status){.height = b->state.height,
                                     .size = b->state.size,
                                     .conflicts = b->conflicts,
                                     .proposals = (unsigned)g->open_n,
                                     .voters = gov_voters(g),
                                     .is_below_minimum = gov_is_below_minimum(g),
                                     .is_missing = b->is_missing,
                                     .has_failed = b->has_failed};
    for (size_t i = 0; i < g->members_n; i++) out->members += !former_member_is(&g->members[i]);
    for (const struct waiter *w = b->waiters; w != NULL; w = w->next) out->waiting++;
    pthread_mutex_unlock(&b->lock);
}
