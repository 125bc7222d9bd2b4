#include "consortium/engine_watch.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "consortium/consensus_stall_detector.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/http_client.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/worker.h"

enum { URL_SIZE = 512 };

struct engine_watch {
    struct engine_watch_options  o;
    struct http_client          *http;
    struct worker               *worker;
    struct engine_stall_detector state; /* Used only by the worker thread. */
    _Atomic bool                 is_still;
    _Atomic bool                 is_ending;
};

/* Asks a member's node for the height of its last block. Returns 0 if there is no usable answer. */
static uint64_t fetch_node_block_height(struct engine_watch *w, struct bytes node)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    DEFER(json_unref) json_t                  *status = NULL;
    char                                       url[URL_SIZE];
    const int n = snprintf(url, sizeof url, "%.*s/chain/status", (int)node.n, (const char *)node.p);
    if (node.n == 0 || n < 0 || (size_t)n >= sizeof url) return 0;
    if (http_get(w->http, url, ENGINE_WATCH_ASK_MS, ENGINE_WATCH_ANSWER_MAX, &a) != GZ_OK ||
        a.status != 200)
        return 0;
    status = json_parse(buf_bytes(&a.body));
    const json_int_t height = json_member_int(status, "height");
    return height < 0 ? 0 : (uint64_t)height;
}

static void count_members_with_higher_block(struct engine_watch *w, uint64_t height,
                                            struct engine_stall_observation *v)
{
    const struct policy *p = policies_term(w->o.policies, policies_count(w->o.policies) - 1).policy;
    v->members = policy_count_witnesses(p);
    for (size_t i = 0; i < v->members && !w->is_ending; i++) {
        struct bytes      url;
        const struct key *k = policy_witness(p, i, &url);
        if (memcmp(k->id, w->o.self->id, KEY_ID_SIZE) != 0)
            v->members_ahead += fetch_node_block_height(w, url) > height;
    }
}

static int64_t restart_engine_if_stalled(void *ctx)
{
    struct engine_watch    *w = ctx;
    struct abci_server_work work;
    struct block_head       head;
    abci_server_look(w->o.server, &work);
    block_log_head(w->o.log, &head);
    struct engine_stall_observation v = {.progress_count = work.steps,
                                         .is_executing = work.is_at_work,
                                         .is_connected = work.connections > 0};
    if (!v.is_executing && v.progress_count == w->state.progress_count)
        count_members_with_higher_block(w, head.state.height, &v);
    v.now_ms = clock_monotonic_ms();
    const bool ends = engine_stall_should_restart(&w->state, &v);
    w->is_still = w->state.is_stalled;
    if (!ends) return ENGINE_WATCH_EVERY_MS;
    alarm_raise(ALARM_ENGINE_STALLED, "", "engine",
                "it stands still at height=%llu while other members go on: it has to start again",
                (unsigned long long)head.state.height);
    abci_server_hang_up(w->o.server);
    return ENGINE_WATCH_EVERY_MS;
}

enum gz_err engine_watch_open(const struct engine_watch_options *o, struct engine_watch **out)
{
    DEFER(engine_watch_close) struct engine_watch *w = calloc(1, sizeof *w);
    if (w == NULL) return GZ_MEMORY;
    w->o = *o;
    TRY(http_client_new(&w->http));
    TRY(worker_start(restart_engine_if_stalled, w, &w->worker));
    *out = w;
    w = NULL;
    return GZ_OK;
}

void engine_watch_close(struct engine_watch **out)
{
    struct engine_watch *w = *out;
    if (w == NULL) return;
    w->is_ending = true;
    worker_stop(&w->worker);
    http_client_free(&w->http);
    free(w);
    *out = NULL;
}

bool engine_watch_is_still(const struct engine_watch *w)
{
    return w->is_still;
}
