#include "consortium/closing_fetch.h"

#include <stdio.h>
#include <stdlib.h>

#include "host/http_client.h"
#include "host/worker.h"

enum { URL_SIZE = 600, ASK_MS = 2000, REST_MS = 1000 };

struct closing_fetch {
    struct closing_fetch_options o;
    struct http_client          *http;
    struct worker               *worker;
    size_t                       turn; /* The member to ask next. */
};

static bool is_own_checkpoint(const struct chain_files *chain, struct bytes wire, uint64_t size)
{
    struct note       note;
    struct checkpoint c;
    struct hash       root;
    if (note_decode(wire, &note) != GZ_OK || checkpoint_decode(note.text, &c) != GZ_OK)
        return false;
    return c.size == size && bytes_eq(c.origin, ledger_origin(chain_ledger(chain))) &&
           chain_root(chain, size, &root) == GZ_OK && hash_eq(root, c.root);
}

static enum gz_err fetch_closing(struct closing_fetch *f, struct bytes node, uint64_t size)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    char                                       url[URL_SIZE];
    if (node.n == 0) return GZ_MISSING;
    const int n = snprintf(url, sizeof url, "%.*s/checkpoint/%llu", (int)node.n,
                           (const char *)node.p, (unsigned long long)size);
    if (n < 0 || (size_t)n >= sizeof url) return GZ_LIMIT;
    TRY(http_get(f->http, url, ASK_MS, CHECKPOINT_NOTE_MAX, &a));
    if (a.status != 200) return GZ_MISSING;
    if (!is_own_checkpoint(f->o.chain, buf_bytes(&a.body), size)) return GZ_MISMATCH;
    return checkpoint_store_put(f->o.store, buf_bytes(&a.body), 0, CHECKPOINT_CLOSING);
}

/* A round asks one member, so that a silent one does not delay the node's shutdown for long. */
static int64_t fetch_missing_closings(void *ctx)
{
    struct closing_fetch *f = ctx;
    const struct policy  *in_force = policies_at(f->o.policies, UINT64_MAX).policy;
    struct bytes          node;
    (void)policy_witness(in_force, f->turn++ % policy_count_witnesses(in_force), &node);
    for (size_t i = 0; i + 1 < policies_count(f->o.policies); i++) {
        const uint64_t size = policies_term(f->o.policies, i).until;
        if (checkpoint_store_at(f->o.store, size, NULL, NULL) != GZ_MISSING) continue;
        const enum gz_err e = fetch_closing(f, node, size);
        const bool        has_answered = e == GZ_OK || e == GZ_MISSING || e == GZ_MISMATCH;
        if (!has_answered) break;
    }
    return REST_MS;
}

enum gz_err closing_fetch_open(const struct closing_fetch_options *o, struct closing_fetch **out)
{
    DEFER(closing_fetch_close) struct closing_fetch *f = calloc(1, sizeof *f);
    if (f == NULL) return GZ_MEMORY;
    f->o = *o;
    TRY(http_client_new(&f->http));
    TRY(worker_start(fetch_missing_closings, f, &f->worker));
    *out = f;
    f = NULL;
    return GZ_OK;
}

void closing_fetch_close(struct closing_fetch **f)
{
    if (*f == NULL) return;
    worker_stop(&(*f)->worker);
    http_client_free(&(*f)->http);
    free(*f);
    *f = NULL;
}
