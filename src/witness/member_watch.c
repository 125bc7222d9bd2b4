#include "witness/member_watch.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "core/self_signed.h"
#include "host/host.h"
#include "host/http_client.h"
#include "host/worker.h"
#include "witness/last_cosigned.h"

enum { URL_SIZE = 1024, MS_PER_S = 1000, SUBSETS_OF_MAX = 12, STARTING_POLL_MS = 50 };

struct member_watch {
    struct log_service *log;
    struct bytes        origin;
    struct http_client *http;
    struct worker      *worker;
    int64_t             started_ms;
    /* The cosigned log size at the last poll. Only the polling thread uses this member and
     * still_ms. */
    uint64_t            cosigned;
    /* Since when log entries have waited without any new cosignature, or 0. */
    int64_t             still_ms;
    pthread_mutex_t     lock; /* Protects the witnesses' last polled status (`seen`). */
    struct members_seen seen;
};

/* --- polling one witness's checkpoint --------------------------------------------------------- */

/* Builds the URL of a witness's checkpoint. A witness serves its copy of each log under the hash of
 * the log's name (origin). */
static enum gz_err make_witness_checkpoint_url(struct bytes base, struct bytes origin,
                                               char out[URL_SIZE])
{
    const struct hash h = hash_of(SUITE_INTL, origin);
    char              hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(h.b), hex);
    const int n =
        snprintf(out, URL_SIZE, "%.*s/%s/checkpoint", (int)base.n, (const char *)base.p, hex);
    return base.n == 0 || n < 0 || n >= URL_SIZE ? GZ_LIMIT : GZ_OK;
}

static void poll_witness_checkpoint(struct member_watch *w, const struct policy *policy,
                                    size_t witness_index, struct polled_witness_status *out)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    struct bytes                               base;
    char                                       url[URL_SIZE];
    struct cosigned                            seen = {0};
    const struct key                          *k = policy_witness(policy, witness_index, &base);
    (void)snprintf(out->name, sizeof out->name, "%s", k->name);
    out->membership_state = log_service_standing(w->log, k->name);
    if (make_witness_checkpoint_url(base, w->origin, url) != GZ_OK ||
        http_get(w->http, url, MEMBER_ANSWER_MS, CHECKPOINT_NOTE_MAX, &a) != GZ_OK)
        return;
    /* A witness counts as reachable if it returns a checkpoint that it has signed itself, or 404,
     * which means that it has cosigned nothing yet. */
    out->is_reachable =
        a.status == 404 ||
        (a.status == 200 && checkpoint_is_cosigned_by(buf_bytes(&a.body), w->origin, k, &seen));
    out->size = seen.size;
    out->cosigned_s = seen.time;
}

static const struct polled_witness_status *find_witness_status(const struct members_seen *seen,
                                                               const char                *name)
{
    for (size_t i = 0; i < seen->n; i++)
        if (strcmp(seen->members[i].name, name) == 0) return &seen->members[i];
    return NULL;
}

/* If a witness does not answer, keeps the log size and the time of its last known cosignature. */
static void keep_last_status_if_unreachable(struct member_watch *w, const struct key *k,
                                            struct polled_witness_status *m)
{
    const struct polled_witness_status *known = find_witness_status(&w->seen, m->name);
    struct cosigned                     last = {0};
    if (m->is_reachable) return;
    if (known != NULL) last = (struct cosigned){known->size, known->cosigned_s};
    else (void)!last_cosigned(log_service_checkpoints(w->log), w->origin, k, &last);
    m->size = last.size;
    m->cosigned_s = last.time;
    m->unreachable_since_s =
        known != NULL && !known->is_reachable ? known->unreachable_since_s : clock_now().s;
}

/* --- polling all witnesses and checking the quorum -------------------------------------------- */

static bool has_quorum(const struct policy *policy, const struct members_seen *seen)
{
    uint64_t times[POLICY_MEMBERS_MAX] = {0};
    for (size_t i = 0; i < seen->n; i++) times[i] = seen->members[i].is_reachable;
    return policy_is_self_signed(policy) || policy_is_met(policy, times);
}

/* Returns the time since which new log entries have been waiting without any being cosigned, or 0
 * if the wait is still short. This detects courts that answer polls but do not cosign. */
static int64_t update_cosigning_stall_start_time(struct member_watch *w)
{
    const int64_t     now_ms = clock_monotonic_ms();
    struct log_status log;
    log_service_status(w->log, &log);
    const bool waits = log.size > log.published_size;
    if (!waits) w->still_ms = 0;
    else if (w->still_ms == 0 || log.published_size != w->cosigned) w->still_ms = now_ms;
    w->cosigned = log.published_size;
    const int64_t waited_s = waits ? (now_ms - w->still_ms) / MS_PER_S : 0;
    return waited_s < MEMBER_WAIT_S ? 0 : clock_now().s - waited_s;
}

static void assess_witness_lag_and_quorum(struct member_watch *w, const struct policy *policy,
                                          struct members_seen *seen)
{
    struct kept_checkpoint newest = {0};
    (void)!checkpoint_store_newest(log_service_checkpoints(w->log), NULL, &newest);
    const bool is_settled = clock_now().s > (int64_t)newest.quorum_time + MEMBER_SLOW_S;
    for (size_t i = 0; i < seen->n; i++) {
        struct polled_witness_status *m = &seen->members[i];
        keep_last_status_if_unreachable(w, policy_witness(policy, i, NULL), m);
        m->is_behind = m->size < newest.size &&
                       (is_settled || m->cosigned_s + MEMBER_SLOW_S < newest.quorum_time);
    }
    seen->has_quorum = has_quorum(policy, seen);
    seen->waits_since = update_cosigning_stall_start_time(w);
}

/* A witness that starts together with this process may listen a moment later. */
static int64_t ms_until_next_poll(const struct member_watch *w)
{
    const bool is_starting = clock_monotonic_ms() - w->started_ms < MEMBER_EVERY_MS;
    for (size_t i = 0; is_starting && i < w->seen.n; i++)
        if (!w->seen.members[i].is_reachable) return STARTING_POLL_MS;
    return MEMBER_EVERY_MS;
}

static int64_t poll_all_witnesses(void *ctx)
{
    struct member_watch *w = ctx;
    const struct policy *policy = log_service_policy(w->log);
    struct members_seen  seen = {.n = policy_count_witnesses(policy)};
    if (seen.n > LOG_WITNESSES_MAX) seen.n = LOG_WITNESSES_MAX;
    for (size_t i = 0; i < seen.n; i++) poll_witness_checkpoint(w, policy, i, &seen.members[i]);
    assess_witness_lag_and_quorum(w, policy, &seen);
    pthread_mutex_lock(&w->lock);
    w->seen = seen;
    pthread_mutex_unlock(&w->lock);
    return ms_until_next_poll(w);
}

enum gz_err member_watch_open(struct log_service *log, struct bytes origin,
                              struct member_watch **out)
{
    DEFER(member_watch_close) struct member_watch *w = calloc(1, sizeof *w);
    if (w == NULL) return GZ_MEMORY;
    (void)pthread_mutex_init(&w->lock, NULL);
    w->log = log;
    w->origin = origin;
    w->started_ms = clock_monotonic_ms();
    TRY(http_client_new(&w->http));
    TRY(worker_start(poll_all_witnesses, w, &w->worker));
    *out = w;
    w = NULL;
    return GZ_OK;
}

void member_watch_close(struct member_watch **w)
{
    if (*w == NULL) return;
    worker_stop(&(*w)->worker);
    http_client_free(&(*w)->http);
    (void)pthread_mutex_destroy(&(*w)->lock);
    free(*w);
    *w = NULL;
}

void member_watch_get(struct member_watch *w, struct members_seen *out)
{
    pthread_mutex_lock(&w->lock);
    *out = w->seen;
    pthread_mutex_unlock(&w->lock);
}

bool members_are_stuck(const struct members_seen *seen)
{
    return seen->n > 0 && (!seen->has_quorum || seen->waits_since != 0);
}

unsigned policy_witness_quorum_size(const struct policy *policy)
{
    const size_t n = policy_count_witnesses(policy);
    size_t       most_in_vain = 0, least_met = n + 1;
    if (n > SUBSETS_OF_MAX) return 0;
    for (unsigned set = 0; set < 1u << n; set++) {
        uint64_t     times[POLICY_MEMBERS_MAX] = {0};
        const size_t size = (size_t)__builtin_popcount(set);
        for (size_t i = 0; i < n; i++) times[i] = set >> i & 1;
        const bool is_met = policy_is_met(policy, times);
        if (is_met && size < least_met) least_met = size;
        if (!is_met && size > most_in_vain) most_in_vain = size;
    }
    return least_met == most_in_vain + 1 ? (unsigned)least_met : 0;
}
