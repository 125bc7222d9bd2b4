#include "witness/log_service.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/text.h"
#include "host/alarm.h"
#include "host/cond.h"
#include "host/host.h"
#include "log/continuation.h"
#include "witness/log_inside.h"
#include "witness/log_start.h"

enum { PATH_SIZE = LOG_PATH_SIZE, FOLDER_MODE = 0755, ASK_MS = 300, WRITE_AGAIN_MS = 1000 };
/* While what we have sent is not published yet; while others send; else. */
enum { FOLLOW_OWN_MS = 20, FOLLOW_MS = 100, FOLLOW_REST_MS = 1000 };

/* --- the thread ------------------------------------------------------------------------------- */

static bool is_ending(struct log_service *s)
{
    pthread_mutex_lock(&s->lock);
    const bool is = s->is_ending;
    pthread_mutex_unlock(&s->lock);
    return is;
}

static void set_state(struct log_service *s, enum log_state state)
{
    pthread_mutex_lock(&s->lock);
    s->state = state;
    pthread_mutex_unlock(&s->lock);
}

static void start_fini(struct log_start *s)
{
    log_start_fini(s);
}

/* Until the rule at start has been met, or never will be. */
static enum log_start_result await_start(struct log_service *s, struct http_client *http)
{
    DEFER(start_fini)
    struct log_start start = {.policy = s->policy,
                              .chain = s->chain,
                              .ledger_lock = &s->ledger_lock,
                              .origin = ledger_origin(chain_ledger(s->chain)),
                              .hash = s->hash,
                              .folder = s->folder,
                              .bank_folder = s->bank_folder[0] == 0 ? NULL : s->bank_folder};
    log_start_init(&start);
    enum log_start_result r = log_start_round(&start, http);
    while (r == LOG_START_ASKING && !is_ending(s)) {
        nanosleep(&(struct timespec){0, ASK_MS * 1000000}, NULL);
        r = log_start_round(&start, http);
    }
    return r;
}

/* Our mirror must have all that the node has, before its content can be compared with the store's:
 * so a bank that was restored from a backup notices that the chain is ahead. */
static enum log_start_result await_mirror(struct log_service *s, struct http_client *http)
{
    uint64_t size = 0;
    while (!is_ending(s)) {
        if (log_remote_size(&s->remote, http, &size) == GZ_OK && chain_size(s->chain) >= size)
            return LOG_START_MAY_APPEND;
        worker_wake(s->follower);
        nanosleep(&(struct timespec){0, ASK_MS * 1000000}, NULL);
    }
    return LOG_START_ASKING;
}

static void wake(void *ctx);

/* From the thread that follows governance, for all the others. */
static void note_members(struct log_service *s)
{
    const struct governance *g = governance_file_state(s->governance);
    pthread_mutex_lock(&s->lock);
    s->members_n = g->members_n;
    memcpy(s->members, g->members, sizeof s->members);
    pthread_mutex_unlock(&s->lock);
}

static enum gz_err commit_again(struct log_service *s)
{
    pthread_mutex_lock(&s->ledger_lock);
    const enum gz_err e = chain_commit_again(s->chain);
    pthread_mutex_unlock(&s->ledger_lock);
    return e;
}

static int64_t follow_round(void *ctx)
{
    struct log_service *s = ctx;
    if (chain_is_unwritten(s->chain) && commit_again(s) != GZ_OK) return WRITE_AGAIN_MS;
    const enum log_remote_result r = log_remote_follow(&s->remote, s->follow_http);
    note_members(s);
    alarm_set_if(ALARM_MIRROR_STOPPED, "disk", r == LOG_REMOTE_UNWRITTEN);
    if (r == LOG_REMOTE_UNWRITTEN) return WRITE_AGAIN_MS;
    if (r == LOG_REMOTE_NEWS) wake(s);
    if (r == LOG_REMOTE_CONTRADICTED || r == LOG_REMOTE_FAILED) {
        alarm_raise(ALARM_MIRROR_STOPPED, "", "log", "the chain is not followed any more");
        alarm_set_if(ALARM_LOG_CONTRADICTED, "", r == LOG_REMOTE_CONTRADICTED);
        set_state(s, r == LOG_REMOTE_FAILED ? LOG_FAILED : LOG_CONTRADICTED);
        return INT32_MAX;
    }
    pthread_mutex_lock(&s->lock);
    const bool waits = s->acknowledged > chain_size(s->chain);
    pthread_mutex_unlock(&s->lock);
    if (waits && r != LOG_REMOTE_UNREACHABLE) return FOLLOW_OWN_MS;
    return waits || r == LOG_REMOTE_NEWS ? FOLLOW_MS : FOLLOW_REST_MS;
}

/* The log has all that the courts hold; of a bank, its owner says when it goes on. */
static void await_owner(struct log_service *s)
{
    log_note_taken(s, chain_size(s->chain)); /* what is there already is not measured */
    pthread_mutex_lock(&s->lock);
    if (s->state == LOG_ASKING) s->state = s->bank_folder[0] == 0 ? LOG_RUNNING : LOG_HELD;
    while (s->state == LOG_HELD && !s->is_ending) pthread_cond_wait(&s->work, &s->lock);
    pthread_mutex_unlock(&s->lock);
}

void log_service_go_on(struct log_service *s)
{
    pthread_mutex_lock(&s->lock);
    if (s->state == LOG_HELD) s->state = LOG_RUNNING;
    pthread_cond_broadcast(&s->work);
    pthread_mutex_unlock(&s->lock);
}

void log_service_ask_again(struct log_service *s)
{
    pthread_mutex_lock(&s->lock);
    if (s->state == LOG_HELD || (s->state == LOG_RUNNING && s->bank_folder[0] != 0))
        s->state = LOG_ASKING;
    if (s->state == LOG_FAILED && s->bank_folder[0] != 0) s->must_ask = true;
    pthread_cond_broadcast(&s->work);
    pthread_mutex_unlock(&s->lock);
}

static bool has_state(struct log_service *s, enum log_state state)
{
    pthread_mutex_lock(&s->lock);
    const bool has = s->state == state && !s->is_ending;
    pthread_mutex_unlock(&s->lock);
    return has;
}

/* A log of our own that continues another must have all of that one, and its last checkpoint: a
 * folder that was lost has come back from the courts without it. */
static enum log_start_result keep_closing(struct log_service *s)
{
    if (log_service_is_mirror(s) || s->policies == NULL) return LOG_START_MAY_APPEND;
    const enum gz_err e = continuation_keep_closing(s->folder, s->policies, s->chain, s->store);
    if (e == GZ_OK) return LOG_START_MAY_APPEND;
    alarm_raise(ALARM_GENESIS_WRONG, "continues", "log",
                "the log that the genesis continues is not here: %s; see guzheng ledger adopt",
                err_name(e));
    return LOG_START_FAILED;
}

/* Returns false if the service ends meanwhile. */
static bool wait_to_write(struct log_service *s)
{
    const int64_t end_ms = clock_monotonic_ms() + WRITE_AGAIN_MS;
    pthread_mutex_lock(&s->lock);
    while (!s->is_ending && cond_wait_until(&s->work, &s->lock, end_ms)) continue;
    const bool goes_on = !s->is_ending;
    pthread_mutex_unlock(&s->lock);
    return goes_on;
}

/* Repeats a commit that the disk has refused until it succeeds, then enters the state `next`.
 * Returns false if there is no such commit, or if the service ends first. */
static bool await_disk(struct log_service *s, enum log_state next)
{
    if (log_service_is_mirror(s) || !chain_is_unwritten(s->chain)) return false;
    do {
        if (!wait_to_write(s)) return false;
    } while (commit_again(s) != GZ_OK);
    log_note_taken(s, chain_size(s->chain));
    alarm_clear(ALARM_LOG_STOPPED, "");
    log_line(LOG_INFO, "log", "the disk accepts writes again");
    pthread_mutex_lock(&s->lock);
    s->state = s->must_ask ? LOG_ASKING : next;
    pthread_mutex_unlock(&s->lock);
    return true;
}

/* Callers append on their own threads, so the log may have failed before this one sees it run. */
static void serve_while_running(struct log_service *s)
{
    do {
        if (s->publisher != NULL && has_state(s, LOG_RUNNING))
            publisher_committed(s->publisher, chain_size(s->chain));
        log_queue_serve(s);
    } while (await_disk(s, LOG_RUNNING));
}

static void *run(void *ctx)
{
    struct log_service                         *s = ctx;
    DEFER(http_client_free) struct http_client *http = NULL;
    if (http_client_new(&http) != GZ_OK) return NULL;
    while (has_state(s, LOG_ASKING)) { /* at its start, and whenever its owner wants it */
        enum log_start_result r =
            s->node_url[0] != 0 ? await_mirror(s, http) : await_start(s, http);
        if (r == LOG_START_MAY_APPEND) r = keep_closing(s);
        if (r == LOG_START_CONTRADICTED) set_state(s, LOG_CONTRADICTED);
        if (r == LOG_START_FAILED) {
            set_state(s, LOG_FAILED);
            (void)await_disk(s, LOG_ASKING);
        }
        if (r != LOG_START_MAY_APPEND) continue;
        await_owner(s);
        serve_while_running(s);
    }
    return NULL;
}

/* --- opening ---------------------------------------------------------------------------------- */

/* Name and purpose too: they stand in every line that the key signs. */
static bool is_same_key(const struct key *a, const struct key *b)
{
    return a->suite == b->suite && a->purpose == b->purpose && strcmp(a->name, b->name) == 0 &&
           a->public_n == b->public_n && memcmp(a->public_key, b->public_key, a->public_n) == 0;
}

static enum gz_err read_policy(struct log_service *s, const char **why)
{
    enum { MEMORY = 1024 * 1024 };
    const struct bytes text = ledger_policy_text(chain_ledger(s->chain));
    TRY(buf_reserve(&s->policy_memory, MEMORY));
    struct arena arena = {s->policy_memory.p, 0, MEMORY};
    TRY(policy_decode(text, &arena, &s->policy, why));
    if (s->node_url[0] != 0) return GZ_OK; /* the members' nodes sign */
    if (policy_count_logs(s->policy) > 1 && ledger_continued_size(chain_ledger(s->chain)) > 0) {
        *why = "the genesis is that of a consortium chain: node_url is needed";
        return GZ_MALFORMED;
    }
    if (s->signer == NULL) return GZ_OK; /* it is only read */
    const struct key *ours = signer_key(s->signer);
    for (size_t i = 0; i < policy_count_logs(s->policy); i++)
        if (is_same_key(policy_log(s->policy, i), ours) &&
            bytes_eq(bytes_str(ours->name), ledger_origin(chain_ledger(s->chain))))
            return GZ_OK;
    *why = "the log key is not in the policy of the genesis, or its name is not the origin";
    return GZ_DENIED;
}

void log_note_taken(struct log_service *s, uint64_t size)
{
    pthread_mutex_lock(&s->lock);
    publish_times_taken(&s->times, size, clock_monotonic_ms());
    pthread_mutex_unlock(&s->lock);
}

/* A checkpoint was kept. */
static void wake(void *ctx)
{
    struct log_service    *s = ctx;
    struct kept_checkpoint newest = {0};
    (void)!checkpoint_store_newest(s->store, NULL, &newest);
    pthread_mutex_lock(&s->lock);
    publish_times_cosigned(&s->times, newest.size, clock_monotonic_ms(), clock_now().s);
    pthread_cond_broadcast(&s->done);
    pthread_mutex_unlock(&s->lock);
}

static enum gz_err open_policies(struct log_service *s, struct bytes earlier, struct buf *why)
{
    const char *reason = "";
    enum gz_err e = policies_new(buf_bytes(&s->genesis), &s->policies, &reason);
    if (e == GZ_OK && earlier.n > 0) e = policies_add_earlier(s->policies, earlier, &reason);
    if (e != GZ_OK) (void)buf_add_str(why, reason);
    if (e != GZ_OK || s->governance == NULL) return e;
    return governance_file_visit(s->governance, UINT64_MAX, s->policies, policies_see);
}

static enum gz_err open_chain(struct log_service *s, const char *path, struct bytes earlier,
                              struct buf *why)
{
    const struct bytes  genesis = buf_bytes(&s->genesis);
    struct chain_ground ground = {.size = UINT64_MAX};
    if (s->node_url[0] != 0) {
        TRY(governance_file_open(s->folder, genesis, UINT64_MAX, &s->governance, why));
        TRY(open_policies(s, earlier, why));
        ground.governance = governance_file_state(s->governance);
    }
    TRY(chain_open_at(path, genesis, &ground, &s->chain, why));
    if (s->node_url[0] != 0 || ledger_continued_size(chain_ledger(s->chain)) == 0) return GZ_OK;
    if (earlier.n > 0) return open_policies(s, earlier, why);
    TRY(buf_add_str(why, "the genesis continues a log: " POLICIES_FILE " must lie beside it"));
    return GZ_MISSING;
}

static enum gz_err open_files(struct log_service *s, const struct log_options *o, struct buf *why)
{
    char        path[PATH_SIZE];
    const char *reason = "";
    TRY(buf_add(&s->genesis, o->genesis));
    TRY(path_join(s->folder, "chain", path, sizeof path));
    TRY(folder_make(path, FOLDER_MODE));
    TRY(open_chain(s, path, o->earlier, why));
    const enum gz_err e = read_policy(s, &reason);
    if (e != GZ_OK) (void)!buf_add_str(why, reason);
    TRY(e);
    const struct hash h = hash_of(SUITE_INTL, ledger_origin(chain_ledger(s->chain)));
    s->hash[0] = '/';
    text_to_hex(BYTES_OF(h.b), s->hash + 1);
    TRY(path_join(s->folder, "checkpoints", path, sizeof path));
    TRY(checkpoint_store_open(path, s->policy, &s->store));
    checkpoint_store_follow(s->store, s->policies);
    return GZ_OK;
}

static void init(struct log_service *s, struct signer *signer)
{
    pthread_mutex_init(&s->ledger_lock, NULL);
    pthread_mutex_init(&s->lock, NULL);
    cond_init(&s->work);
    cond_init(&s->done);
    s->last = &s->first;
    s->state = LOG_ASKING;
    s->signer = signer;
}

static enum gz_err open_publisher(struct log_service *s)
{
    const struct publisher_options p = {.policy = s->policy,
                                        .chain = s->chain,
                                        .store = s->store,
                                        .signer = s->signer,
                                        .ctx = s,
                                        .published = wake,
                                        .origin = ledger_origin(chain_ledger(s->chain))};
    return publisher_open(&p, &s->publisher);
}

/* It has its own thread, so that a node that hangs does not hold up the mirror. */
static int64_t survey_round(void *ctx)
{
    struct log_service *s = ctx;
    log_remote_survey(&s->remote, s->survey_http);
    return FOLLOW_REST_MS;
}

static enum gz_err open_remote(struct log_service *s, const struct spare_nodes *spare)
{
    s->remote = (struct log_remote){.submit_url = s->submit_url[0] == 0 ? NULL : s->submit_url,
                                    .chain = s->chain,
                                    .governance = s->governance,
                                    .policies = s->policies,
                                    .store = s->store,
                                    .ledger_lock = &s->ledger_lock,
                                    .origin = ledger_origin(chain_ledger(s->chain))};
    TRY(node_choice_new(s->node_url, spare, &s->remote.nodes));
    if (spare->n > 0) {
        TRY(http_client_new(&s->survey_http));
        TRY(worker_start(survey_round, s, &s->surveyor));
    }
    TRY(http_pool_new(&s->senders));
    TRY(http_client_new(&s->follow_http));
    return worker_start(follow_round, s, &s->follower);
}

static enum gz_err take_url(const char *url, char to[REMOTE_URL_MAX])
{
    const int n = snprintf(to, REMOTE_URL_MAX, "%s", url == NULL ? "" : url);
    return n < REMOTE_URL_MAX ? GZ_OK : GZ_LIMIT;
}

enum gz_err log_service_open(const struct log_options *o, struct log_service **out, struct buf *why)
{
    DEFER(log_service_close) struct log_service *s = calloc(1, sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    init(s, o->signer);
    if (snprintf(s->folder, PATH_SIZE, "%s", o->folder) >= PATH_SIZE) return GZ_LIMIT;
    if (o->bank_folder != NULL &&
        snprintf(s->bank_folder, PATH_SIZE, "%s", o->bank_folder) >= PATH_SIZE)
        return GZ_LIMIT;
    TRY(take_url(o->node_url, s->node_url));
    TRY(take_url(o->submit_url, s->submit_url));
    const enum gz_err e = open_files(s, o, why);
    if (e != GZ_OK && why->n == 0) (void)!buf_addf(why, "%s: %s", s->folder, err_sentence(e));
    TRY(e);
    if (!o->only_reads) {
        TRY(s->node_url[0] != 0 ? open_remote(s, &o->spare_nodes) : open_publisher(s));
        s->has_thread = pthread_create(&s->thread, NULL, run, s) == 0;
        if (!s->has_thread) return GZ_MEMORY;
    }
    *out = s;
    s = NULL;
    return GZ_OK;
}

void log_service_close(struct log_service **out)
{
    struct log_service *s = *out;
    if (s == NULL) return;
    pthread_mutex_lock(&s->lock);
    s->is_ending = true;
    pthread_cond_broadcast(&s->work);
    pthread_cond_broadcast(&s->done);
    pthread_mutex_unlock(&s->lock);
    if (s->has_thread) pthread_join(s->thread, NULL);
    worker_stop(&s->follower);
    worker_stop(&s->surveyor);
    node_choice_free(&s->remote.nodes);
    http_client_free(&s->survey_http);
    http_client_free(&s->follow_http);
    http_pool_free(&s->senders);
    publisher_close(&s->publisher);
    checkpoint_store_close(&s->store);
    chain_close(&s->chain);
    governance_file_close(&s->governance);
    policies_free(&s->policies);
    buf_fini(&s->genesis);
    buf_fini(&s->policy_memory);
    pthread_cond_destroy(&s->work);
    pthread_cond_destroy(&s->done);
    pthread_mutex_destroy(&s->lock);
    pthread_mutex_destroy(&s->ledger_lock);
    free(s);
    *out = NULL;
}

/* --- reading ---------------------------------------------------------------------------------- */

enum gz_err log_service_checkpoint_covering(struct log_service *s, uint64_t index, struct buf *note,
                                            struct kept_checkpoint *out)
{
    return checkpoint_store_covering(s->store, index, note, out);
}

enum gz_err log_service_wait_published(struct log_service *s, uint64_t index, unsigned timeout_ms)
{
    const int64_t end = clock_monotonic_ms() + timeout_ms;
    enum gz_err   e;
    pthread_mutex_lock(&s->lock);
    while ((e = checkpoint_store_covering(s->store, index, NULL, NULL)) == GZ_MISSING)
        if (s->is_ending || !cond_wait_until(&s->done, &s->lock, end)) break;
    pthread_mutex_unlock(&s->lock);
    return e == GZ_MISSING ? GZ_BUSY : e;
}

size_t log_service_in_flight(const struct log_service *s)
{
    return s->node_url[0] == 0 || s->submit_url[0] != 0 ? 1 : LOG_IN_FLIGHT_MAX;
}

const struct policy *log_service_policy(const struct log_service *s)
{
    return s->policies == NULL ? s->policy : policies_at(s->policies, UINT64_MAX).policy;
}

enum gz_err log_service_has_ended(struct log_service *s, struct bytes org,
                                  const uint8_t key_id[KEY_ID_SIZE], bool *out)
{
    DEFER(http_client_free) struct http_client *http = NULL;
    uint64_t                                    size = 0;
    *out = false;
    if (!log_service_is_mirror(s)) return GZ_OK;
    pthread_mutex_lock(&s->ledger_lock);
    const bool has_ended = ledger_has_ended(chain_ledger(s->chain), org, key_id);
    pthread_mutex_unlock(&s->ledger_lock);
    if (!has_ended) return GZ_OK;
    TRY(http_client_new(&http));
    TRY(log_remote_size(&s->remote, http, &size)); /* after it has ended there */
    *out = chain_size(s->chain) >= size;
    return GZ_OK;
}

bool log_service_is_removed(struct log_service *s, const char *member)
{
    if (!log_service_is_mirror(s)) return false;
    pthread_mutex_lock(&s->ledger_lock);
    const bool has_left = ledger_has_ended(chain_ledger(s->chain), bytes_str(member), NULL);
    pthread_mutex_unlock(&s->ledger_lock);
    return has_left;
}

enum log_standing log_standing_of(const struct gov_member *members, size_t n, const char *member)
{
    for (size_t i = 0; i < n; i++) {
        if (strcmp(members[i].name, member) != 0) continue;
        if (members[i].standing == GOV_REMOVED) return LOG_REMOVED;
        if (members[i].standing == GOV_SUSPENDED) return LOG_SUSPENDED;
        return members[i].is_frozen ? LOG_FROZEN : LOG_ACTIVE;
    }
    return LOG_ACTIVE;
}

const char *log_standing_word(enum log_standing s)
{
    static const char *const words[] = {"active", "frozen", "suspended", "removed"};
    return words[s];
}

enum log_standing log_service_standing(struct log_service *s, const char *member)
{
    pthread_mutex_lock(&s->lock);
    const enum log_standing found = log_standing_of(s->members, s->members_n, member);
    pthread_mutex_unlock(&s->lock);
    return found;
}

/* Who stands on the newest checkpoint, where others publish. */
static void note_cosigners(struct log_service *s, const struct policy *policy,
                           struct log_status *out)
{
    DEFER(buf_fini) struct buf wire = {0};
    uint64_t                   times[POLICY_MEMBERS_MAX] = {0};
    struct policy_quorum       quorum;
    struct note                note;
    const char                *why = NULL;
    if (checkpoint_store_newest(s->store, &wire, NULL) != GZ_OK ||
        note_decode(buf_bytes(&wire), &note) != GZ_OK)
        return;
    pthread_mutex_lock(&s->lock);
    const enum gz_err e = verify_cache_check_note(NULL, &s->verified, policy, buf_bytes(&wire),
                                                  &note, &quorum, times, &why);
    pthread_mutex_unlock(&s->lock);
    if (e != GZ_OK) return;
    for (size_t i = 0; i < out->witnesses_n; i++)
        if (times[i] != 0) out->witnesses[i].size = out->published_size;
}

void log_service_publish_times(struct log_service *s, struct publish_times *out)
{
    pthread_mutex_lock(&s->lock);
    *out = s->times;
    pthread_mutex_unlock(&s->lock);
}

void log_service_status(struct log_service *s, struct log_status *out)
{
    struct kept_checkpoint newest = {0};
    const struct policy   *policy = log_service_policy(s);
    (void)!checkpoint_store_newest(s->store, NULL, &newest);
    *out = (struct log_status){.size = chain_size(s->chain),
                               .published_size = newest.size,
                               .quorum_time = newest.quorum_time,
                               .witnesses_n = policy_count_witnesses(policy)};
    for (size_t i = 0; i < out->witnesses_n; i++) {
        struct publisher_witness w = {0};
        if (s->publisher != NULL) publisher_witness(s->publisher, i, &w);
        out->witnesses[i] = (struct log_witness_status){policy_witness(policy, i, NULL)->name,
                                                        w.is_refused, w.last, w.failures_in_a_row};
    }
    if (s->publisher == NULL) note_cosigners(s, policy, out);
    pthread_mutex_lock(&s->lock);
    if (s->acknowledged > out->size) out->size = s->acknowledged;
    out->state = s->state;
    out->conflicts = s->conflicts;
    pthread_mutex_unlock(&s->lock);
}

const struct chain_files *log_service_chain(const struct log_service *s)
{
    return s->chain;
}

bool log_service_is_mirror(const struct log_service *s)
{
    return s->node_url[0] != 0;
}

struct policies *log_service_policies(const struct log_service *s)
{
    return s->policies;
}

struct checkpoint_store *log_service_checkpoints(struct log_service *s)
{
    return s->store;
}

enum gz_err log_service_superseded(struct log_service *s, uint64_t index, bool *has, uint64_t *by)
{
    pthread_mutex_lock(&s->ledger_lock);
    *has = ledger_superseded_by(chain_ledger(s->chain), index, by);
    pthread_mutex_unlock(&s->ledger_lock);
    return GZ_OK;
}
