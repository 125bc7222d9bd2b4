#include "consortium/chain_node.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#include "consortium/abci_app.h"
#include "consortium/block_proposal.h"
#include "consortium/closing_fetch.h"
#include "consortium/engine_watch.h"
#include "consortium/growth_rate.h"
#include "consortium/proposed_policy.h"
#include "consortium/submission_sharing.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/worker.h"
#include "ledger/policy_keys.h"
#include "log/misconduct.h"
#include "log/retired_keys.h"

enum { PATH_SIZE = 1024, TURN_MS = 100, TURN_REST_MS = 1000 };

/* Each version of the policy has its own exchange. When one is closed, the next begins as soon as
 * we have signed the last size of the old one, which goes on until that has its quorum. */
struct chain_node {
    struct cosign_exchange_options o; /* but for policy and range */
    char                           folder[PATH_SIZE];
    struct policies               *policies;
    struct block_log              *log;
    struct checkpoint_store       *checkpoints;
    struct worker                 *turning;
    pthread_rwlock_t               lock;     /* the three below */
    size_t                         term;     /* of exchange, in policies */
    struct cosign_exchange        *exchange; /* NULL: that version does not know our keys */
    struct cosign_exchange        *closing;  /* of the version before, or NULL */
    struct outside_witnesses      *outside;  /* NULL: none is configured */
    struct closing_fetch          *closings;
    struct fingerprint_index      *fingerprints;
    struct patrol                 *patrol;
    pthread_mutex_t                pace_lock;
    struct growth_rate             pace;
    struct engine                 *engine;
    struct submission_sharing     *sharing;
    _Atomic unsigned               submits_n;
    _Atomic int64_t                whole_until_ms; /* monotonic: large submissions are not shared */
    struct abci_server            *server;
    struct engine_watch           *watch;
};

/* The members' nodes do not reach one another now: not each submission needs to find that out. */
static void lost(void *node)
{
    struct chain_node *n = node;
    n->whole_until_ms = clock_monotonic_ms() + NODE_WHOLE_MS;
}

static enum gz_err share(void *node, struct bytes wire, struct buf *reference)
{
    struct chain_node *n = node;
    if (wire.n < NODE_SHARED_MIN || clock_monotonic_ms() < n->whole_until_ms) return GZ_BUSY;
    TRY(block_log_hold(n->log, wire, reference));
    const enum gz_err e = submission_sharing_give(n->sharing, wire);
    if (e != GZ_OK) lost(n);
    return e;
}

static enum gz_err send(void *node, struct bytes tx)
{
    return engine_send(((struct chain_node *)node)->engine, tx);
}

enum gz_err chain_node_submit(void *node, struct bytes wire, struct log_answer *out)
{
    struct chain_node        *n = node;
    const struct block_sender sender = {n, send, share, lost};
    const unsigned            before = n->submits_n++;
    const enum gz_err         e = before < NODE_SUBMITS_MAX
                                      ? block_log_submit(n->log, sender, wire, NODE_SUBMIT_MS, out)
                                      : GZ_BUSY;
    n->submits_n--;
    return e;
}

/* Blocks must be executed as they always were, and an old one may have brought a retired key back.
 * So each member's own node refuses to support that, and without their votes it cannot pass. */
enum gz_err chain_node_govern(struct chain_node *n, struct bytes wire, struct gov_answer *out)
{
    DEFER(proposed_policy_fini) struct proposed_policy next = {0};
    const struct block_sender                          sender = {.ctx = n, .send = send};
    TRY(proposed_policy_supported_by(n->log, wire, &next));
    if (next.policy != NULL && retired_keys_return_with(n->policies, next.policy)) {
        *out = (struct gov_answer){LEDGER_BAD_SUPERSEDES, "the next version has a retired key"};
        return GZ_OK;
    }
    return block_log_govern(n->log, sender, wire, NODE_SUBMIT_MS, out);
}

/* --- opening ---------------------------------------------------------------------------------- */

/* No block comes before the exchange is open: the engine's server is opened last. */
static void committed(void *ctx, uint64_t size)
{
    struct chain_node *n = ctx;
    pthread_rwlock_rdlock(&n->lock);
    if (n->exchange != NULL) cosign_exchange_committed(n->exchange, size);
    pthread_rwlock_unlock(&n->lock);
    pthread_mutex_lock(&n->pace_lock);
    growth_rate_note(&n->pace, size, clock_monotonic_ms() / 1000);
    pthread_mutex_unlock(&n->pace_lock);
    if (fingerprint_index_extend(n->fingerprints) != GZ_OK)
        log_line(LOG_WARNING, "chain", "the index of fingerprints is not extended: search is slow");
}

static enum gz_err ask(void *ctx, const struct reference *r, unsigned attempt)
{
    return submission_sharing_ask(((struct chain_node *)ctx)->sharing, r, attempt);
}

/* As if it had been given to us. */
static void got(void *ctx, struct bytes wire)
{
    DEFER(buf_fini) struct buf reference = {0};
    (void)block_log_hold(((struct chain_node *)ctx)->log, wire, &reference);
}

static void policy_closed(void *ctx)
{
    struct chain_node *n = ctx;
    if (block_log_visit_governance(n->log, n->policies, policies_see) != GZ_OK)
        alarm_raise(ALARM_POLICY_REFUSED, "", "node",
                    "the next version of the policy cannot be taken");
    else alarm_clear(ALARM_POLICY_REFUSED, "");
    pthread_rwlock_rdlock(&n->lock);
    const struct policy_term term = policies_term(n->policies, n->term);
    if (n->exchange != NULL && term.closed != 0) cosign_exchange_end(n->exchange, term.until);
    pthread_rwlock_unlock(&n->lock);
    worker_wake(n->turning);
}

/* GZ_OK and *out NULL: this version does not know our keys, so we cosign nothing under it. */
static enum gz_err open_exchange(const struct chain_node *n, size_t i, struct cosign_exchange **out)
{
    const struct policy_term       term = policies_term(n->policies, i);
    struct cosign_exchange_options o = n->o;
    o.policy = term.policy;
    o.from = term.from;
    o.until = term.closed == 0 ? 0 : term.until;
    const enum gz_err e = cosign_exchange_open(&o, out);
    if (e != GZ_DENIED) return e;
    log_line(LOG_WARNING, "node", "policy version=%llu does not name our keys: nothing is cosigned",
             (unsigned long long)term.version);
    return GZ_OK;
}

/* Has the version before this one its last checkpoint? Only then is it needed no more. */
static bool is_closed(const struct chain_node *n, size_t term)
{
    return term == 0 || checkpoint_store_at(n->checkpoints, policies_term(n->policies, term).from,
                                            NULL, NULL) == GZ_OK;
}

static bool has_signed_last(struct cosign_exchange *x, uint64_t last)
{
    struct cosign_exchange_status s;
    if (x == NULL) return true;
    cosign_exchange_status(x, &s);
    return s.size >= last || s.is_stopped;
}

static void replace(struct chain_node *n, struct cosign_exchange *next,
                    struct cosign_exchange *closing)
{
    struct cosign_exchange *old = n->closing;
    pthread_rwlock_wrlock(&n->lock);
    n->exchange = next;
    n->closing = closing;
    pthread_rwlock_unlock(&n->lock);
    cosign_exchange_close(&old);
}

/* Only this thread changes what the lock guards. */
static int64_t turn_round(void *ctx)
{
    struct chain_node      *n = ctx;
    struct cosign_exchange *next = NULL;
    if (n->term + 1 == policies_count(n->policies)) {
        if (n->closing != NULL && is_closed(n, n->term)) replace(n, n->exchange, NULL);
        return TURN_REST_MS;
    }
    const uint64_t last = policies_term(n->policies, n->term).until;
    /* closed while it was being opened */
    if (n->exchange != NULL) cosign_exchange_end(n->exchange, last);
    if (!has_signed_last(n->exchange, last)) return TURN_MS;
    if (open_exchange(n, n->term + 1, &next) != GZ_OK) return TURN_REST_MS;
    pthread_rwlock_wrlock(&n->lock);
    n->term++;
    pthread_rwlock_unlock(&n->lock);
    replace(n, next, n->exchange);
    return 0;
}

static enum gz_err open_policies(struct chain_node *n, const struct chain_node_options *o,
                                 struct buf *why)
{
    const char *reason = "";
    enum gz_err e = policies_new(o->genesis, &n->policies, &reason);
    if (e == GZ_OK && o->earlier.n > 0) e = policies_add_earlier(n->policies, o->earlier, &reason);
    if (e != GZ_OK) (void)buf_addf(why, "the policy: %s", reason);
    TRY(e);
    return block_log_visit_governance(n->log, n->policies, policies_see);
}

/* The node starts whatever its keys are: a vote that it has yet to read may have made them valid.
 */
static enum gz_err open_exchanges(struct chain_node *n, const struct chain_node_options *o)
{
    const struct chain_files *chain = block_log_chain(n->log);
    if (snprintf(n->folder, PATH_SIZE, "%s", o->folder) >= PATH_SIZE) return GZ_LIMIT;
    n->o = (struct cosign_exchange_options){.chain = chain,
                                            .store = n->checkpoints,
                                            .folder = n->folder,
                                            .origin = ledger_origin(chain_ledger(chain)),
                                            .log = o->log,
                                            .witness = o->witness,
                                            .clock = o->clock,
                                            .submitted = o->submitted};
    n->term = policies_count(n->policies) - 1;
    if (!is_closed(n, n->term)) n->term--;
    TRY(open_exchange(n, n->term, &n->exchange));
    const struct closing_fetch_options closings = {n->policies, chain, n->checkpoints};
    TRY(closing_fetch_open(&closings, &n->closings));
    return worker_start(turn_round, n, &n->turning);
}

static enum gz_err open_outside(struct chain_node *n, const struct policy *witnesses)
{
    const struct outside_witnesses_options o = {
        .witnesses = witnesses, .chain = block_log_chain(n->log), .store = n->checkpoints};
    return witnesses == NULL ? GZ_OK : outside_witnesses_open(&o, &n->outside);
}

static enum gz_err open_sharing(struct chain_node *n, const struct chain_node_options *o)
{
    const struct submission_sharing_options s = {
        .policies = n->policies,
        .self = signer_key(o->witness),
        .suite = ledger_suite(chain_ledger(block_log_chain(n->log))),
        .ctx = n,
        .got = got};
    return submission_sharing_open(&s, &n->sharing);
}

static enum gz_err open_log(struct chain_node *n, const struct chain_node_options *o,
                            struct buf *why)
{
    const struct block_log_options log = {.folder = o->folder,
                                          .keep_blocks = o->keep_blocks,
                                          .genesis = o->genesis,
                                          .ctx = n,
                                          .policy_closed = policy_closed,
                                          .committed = committed,
                                          .ask = ask};
    char                           path[PATH_SIZE];
    TRY(block_log_open(&log, &n->log, why));
    growth_rate_init(&n->pace, chain_size(block_log_chain(n->log)));
    TRY(open_policies(n, o, why));
    TRY(path_join(o->folder, "checkpoints", path, sizeof path));
    TRY(checkpoint_store_open(path, NULL, &n->checkpoints));
    checkpoint_store_follow(n->checkpoints, n->policies);
    TRY(fingerprint_index_open(o->folder, block_log_chain(n->log), &n->fingerprints));
    TRY(open_sharing(n, o));
    TRY(open_exchanges(n, o));
    TRY(patrol_open(block_log_chain(n->log), n->checkpoints, &n->patrol));
    return open_outside(n, o->outside);
}

enum gz_err chain_node_open(const struct chain_node_options *o, struct chain_node **out,
                            struct buf *why)
{
    DEFER(chain_node_close) struct chain_node *n = calloc(1, sizeof *n);
    if (n == NULL) return GZ_MEMORY;
    pthread_rwlock_init(&n->lock, NULL);
    pthread_mutex_init(&n->pace_lock, NULL);
    const enum gz_err e = open_log(n, o, why);
    if (e != GZ_OK && why->n == 0) (void)!buf_addf(why, "%s: %s", o->folder, err_sentence(e));
    TRY(e);
    TRY(engine_open(o->engine_url, &n->engine));
    const struct abci_server_options server = {
        .path = o->engine_socket, .ctx = n->log, .answer = abci_app_answer, .failed = o->failed};
    const enum gz_err s = abci_server_open(&server, &n->server);
    if (s != GZ_OK) (void)!buf_addf(why, "%s: %s", o->engine_socket, err_sentence(s));
    TRY(s);
    const struct engine_watch_options watch = {.policies = n->policies,
                                               .self = signer_key(o->witness),
                                               .log = n->log,
                                               .server = n->server};
    TRY(engine_watch_open(&watch, &n->watch));
    *out = n;
    n = NULL;
    return GZ_OK;
}

/* The engine first, so that no block comes any more. */
void chain_node_close(struct chain_node **out)
{
    struct chain_node *n = *out;
    if (n == NULL) return;
    if (n->log != NULL) block_log_stop(n->log);
    submission_sharing_stop(n->sharing);
    engine_watch_close(&n->watch);
    abci_server_close(&n->server);
    submission_sharing_close(&n->sharing);
    engine_close(&n->engine);
    worker_stop(&n->turning);
    closing_fetch_close(&n->closings);
    patrol_close(&n->patrol);
    outside_witnesses_close(&n->outside);
    cosign_exchange_close(&n->exchange);
    cosign_exchange_close(&n->closing);
    checkpoint_store_close(&n->checkpoints);
    fingerprint_index_close(&n->fingerprints);
    block_log_close(&n->log);
    policies_free(&n->policies);
    pthread_rwlock_destroy(&n->lock);
    pthread_mutex_destroy(&n->pace_lock);
    free(n);
    *out = NULL;
}

/* --- reading ---------------------------------------------------------------------------------- */

struct block_log *chain_node_log(struct chain_node *n)
{
    return n->log;
}

struct engine *chain_node_engine(struct chain_node *n)
{
    return n->engine;
}

struct checkpoint_store *chain_node_checkpoints(struct chain_node *n)
{
    return n->checkpoints;
}

struct policies *chain_node_policies(struct chain_node *n)
{
    return n->policies;
}

/* The own one, of whichever exchange has it. */
static enum gz_err own_note(struct chain_node *n, uint64_t size, struct buf *note)
{
    pthread_rwlock_rdlock(&n->lock);
    enum gz_err e =
        n->exchange == NULL ? GZ_MISSING : cosign_exchange_note(n->exchange, size, note);
    if (e == GZ_MISSING && n->closing != NULL) e = cosign_exchange_note(n->closing, size, note);
    pthread_rwlock_unlock(&n->lock);
    return e;
}

const struct fingerprint_index *chain_node_fingerprints(const struct chain_node *n)
{
    return n->fingerprints;
}

enum gz_err chain_node_checkpoint_at(void *node, uint64_t size, struct buf *note)
{
    struct chain_node *n = node;
    const enum gz_err  first =
        size == 0 ? own_note(n, 0, note) : checkpoint_store_at(n->checkpoints, size, note, NULL);
    if (first != GZ_MISSING) return first;
    return size == 0 ? checkpoint_store_newest(n->checkpoints, note, NULL)
                     : own_note(n, size, note);
}

void chain_node_exchange(struct chain_node *n, struct cosign_exchange_status *out)
{
    pthread_rwlock_rdlock(&n->lock);
    if (n->exchange != NULL) cosign_exchange_status(n->exchange, out);
    else *out = (struct cosign_exchange_status){.clock_is_trusted = true}; /* it cosigns nothing */
    pthread_rwlock_unlock(&n->lock);
}

struct outside_witnesses *chain_node_outside(const struct chain_node *n)
{
    return n->outside;
}

void chain_node_patrol(struct chain_node *n, struct patrol_status *out)
{
    patrol_status(n->patrol, out);
}

unsigned chain_node_count_proofs(const struct chain_node *n)
{
    return misconduct_count(n->folder);
}

uint64_t chain_node_last_minute(struct chain_node *n)
{
    pthread_mutex_lock(&n->pace_lock);
    const uint64_t gained = growth_rate_last_minute(&n->pace, clock_monotonic_ms() / 1000);
    pthread_mutex_unlock(&n->pace_lock);
    return gained;
}

unsigned chain_node_connections(struct chain_node *n)
{
    struct abci_server_work work;
    abci_server_look(n->server, &work);
    return work.connections;
}

static bool is_member_that_never_cosigns(struct chain_node *n, const char *name)
{
    struct governance *g = malloc(sizeof *g);
    if (g == NULL) return false;
    block_log_governance(n->log, g);
    const struct gov_member *m = gov_find(g, bytes_str(name));
    const bool is = m != NULL && m->standing != GOV_REMOVED && (m->roles & GOV_WITNESSES) == 0;
    free(g);
    return is;
}

enum node_keys chain_node_keys(struct chain_node *n)
{
    const struct policy *p = policies_at(n->policies, UINT64_MAX).policy;
    const struct key    *witness = signer_key(n->o.witness);
    if (policy_keys_have(p, witness) && policy_keys_have(p, signer_key(n->o.log)))
        return NODE_KEYS_FIT;
    for (size_t i = 0; i < policy_count_witnesses(p); i++)
        if (strcmp(policy_witness(p, i, NULL)->name, witness->name) == 0) return NODE_KEYS_WRONG;
    return is_member_that_never_cosigns(n, witness->name) ? NODE_KEYS_FIT : NODE_KEYS_UNLISTED;
}

bool chain_node_stands_still(const struct chain_node *n)
{
    return engine_watch_is_still(n->watch);
}
