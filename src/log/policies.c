#include "log/policies.h"

#include <pthread.h>
#include <stdlib.h>

#include "host/file.h"

enum { PATH_SIZE = 2048 };

/* A text that was proposed, or the first one, with what was read from it. */
struct entry {
    uint64_t           proposal; /* 0: of the genesis */
    struct buf         text, memory;
    struct policy_term term; /* version 0: not carried, or not yet */
    struct entry      *next;
};
struct policies {
    pthread_mutex_t       lock;
    struct entry         *entries;
    size_t                n, cap;
    struct entry        **terms;     /* in order */
    struct hash           continued; /* root of the log that the chain continues */
    struct buf            earlier;   /* a policy history with that log's versions */
    struct buf            earlier_memory;
    struct policy_history before; /* of earlier: the versions before our first one */
};

static void entry_free(struct entry **e)
{
    if (*e == NULL) return;
    buf_fini(&(*e)->text);
    buf_fini(&(*e)->memory);
    free(*e);
    *e = NULL;
}

static enum gz_err add_entry(struct policies *p, uint64_t proposal, struct bytes text,
                             struct entry **out, const char **why)
{
    DEFER(entry_free) struct entry *e = calloc(1, sizeof *e);
    const size_t                    room = policy_arena_size(text.n);
    if (e == NULL) return GZ_MEMORY;
    TRY(buf_add(&e->text, text));
    TRY(buf_reserve(&e->memory, room));
    struct arena arena = {e->memory.p, 0, room};
    TRY(policy_decode(buf_bytes(&e->text), &arena, &e->term.policy, why));
    e->term.text = buf_bytes(&e->text);
    e->proposal = proposal;
    e->next = p->entries;
    *out = p->entries = e;
    e = NULL;
    return GZ_OK;
}

static enum gz_err begin_term(struct policies *p, struct entry *e, uint64_t version, uint64_t from)
{
    if (p->n == p->cap) {
        const size_t   cap = p->cap == 0 ? 8 : 2 * p->cap;
        struct entry **terms = realloc(p->terms, cap * sizeof(struct entry *));
        if (terms == NULL) return GZ_MEMORY;
        p->terms = terms;
        p->cap = cap;
    }
    e->term.version = version;
    e->term.from = from;
    e->term.until = UINT64_MAX;
    p->terms[p->n++] = e;
    return GZ_OK;
}

/* --- from governance -------------------------------------------------------------------------- */

static struct entry *find(struct policies *p, uint64_t proposal)
{
    struct entry *e = p->entries;
    while (e != NULL && e->proposal != proposal) e = e->next;
    return e;
}

static uint64_t carried_proposal(const struct gov_outcome *o)
{
    for (size_t i = 0; i < o->events_n; i++)
        if (o->events[i].kind == GOV_EV_CARRIED) return o->events[i].proposal;
    return 0;
}

static enum gz_err take_closing(struct policies *p, const struct governance_file_seen *s)
{
    struct entry *e = find(p, carried_proposal(s->outcome));
    struct entry *before = p->terms[p->n - 1];
    if (e == NULL) return GZ_CORRUPT;
    if (e->term.version != 0) return GZ_OK; /* seen before */
    TRY(begin_term(p, e, before->term.version + 1, s->size));
    before->term.until = s->size;
    before->term.closed = s->outcome->carried.how;
    return GZ_OK;
}

static enum gz_err see(struct policies *p, const struct governance_file_seen *s)
{
    const struct gov_statement *said = &s->tx->statement;
    struct entry               *e = NULL;
    const char                 *why = NULL;
    if (said->verb == GOV_PROPOSE && gov_act_closes_policy(&said->act) &&
        find(p, s->outcome->proposal) == NULL)
        TRY(add_entry(p, s->outcome->proposal, s->tx->policy_text, &e, &why));
    if (!s->outcome->has_carried || !gov_act_closes_policy(&s->outcome->carried)) return GZ_OK;
    return take_closing(p, s);
}

enum gz_err policies_see(void *ctx, const struct governance_file_seen *s)
{
    struct policies *p = ctx;
    pthread_mutex_lock(&p->lock);
    const enum gz_err e = see(p, s);
    pthread_mutex_unlock(&p->lock);
    return e;
}

/* --- life ------------------------------------------------------------------------------------- */

enum gz_err policies_new(struct bytes genesis, struct policies **out, const char **why)
{
    DEFER(policies_free) struct policies *p = calloc(1, sizeof *p);
    DEFER(buf_fini) struct buf            memory = {0};
    const size_t                          room = genesis_arena_size(genesis.n);
    struct genesis                        g;
    struct entry                         *first = NULL;
    if (p == NULL) return GZ_MEMORY;
    pthread_mutex_init(&p->lock, NULL);
    TRY(buf_reserve(&memory, room));
    struct arena arena = {memory.p, 0, room};
    TRY(genesis_decode(genesis, &arena, &g, why));
    TRY(add_entry(p, 0, g.policy_text, &first, why));
    const uint64_t version = g.continues.size > 0 ? g.continues.policy_version : 1;
    TRY(begin_term(p, first, version, g.continues.size));
    p->continued = g.continues.root;
    *out = p;
    p = NULL;
    return GZ_OK;
}

void policies_free(struct policies **out)
{
    struct policies *p = *out;
    if (p == NULL) return;
    while (p->entries != NULL) {
        struct entry *e = p->entries;
        p->entries = e->next;
        entry_free(&e);
    }
    free(p->terms);
    buf_fini(&p->earlier);
    buf_fini(&p->earlier_memory);
    pthread_mutex_destroy(&p->lock);
    free(p);
    *out = NULL;
}

/* The version before ours is closed by the very tree that the genesis goes on from. */
static bool leads_here(const struct policies *p, const struct policy_history *h)
{
    const struct policy_term *first = &p->terms[0]->term;
    for (size_t i = 0; i < h->n; i++)
        if (h->versions[i].version + 1 == first->version)
            return h->versions[i].closed != POLICY_OPEN && h->versions[i].to_size == first->from &&
                   hash_eq(h->versions[i].closing.root, p->continued);
    return false;
}

enum gz_err policies_add_earlier(struct policies *p, struct bytes text, const char **why)
{
    struct policy_history history;
    const size_t          room = policy_arena_size(text.n);
    assert(p->before.n == 0);
    p->earlier.n = 0;
    TRY(buf_add(&p->earlier, text));
    TRY(buf_reserve(&p->earlier_memory, room));
    struct arena arena = {p->earlier_memory.p, 0, room};
    TRY(policy_history_decode(buf_bytes(&p->earlier), &arena, &history, why));
    *why = "the policy history is not that of the log which this chain continues";
    if (!leads_here(p, &history)) return GZ_MISMATCH;
    p->before = history;
    p->before.n = p->terms[0]->term.version - 1;
    return GZ_OK;
}

enum gz_err policies_add_kept(struct policies *p, const char *folder, const char **why)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       path[PATH_SIZE];
    TRY(path_join(folder, POLICIES_FILE, path, sizeof path));
    const enum gz_err e = file_read(path, POLICY_HISTORY_MAX, &text);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return policies_add_earlier(p, buf_bytes(&text), why);
}

/* --- reading ---------------------------------------------------------------------------------- */

struct bytes policies_earlier(const struct policies *p)
{
    return p->before.n == 0 ? (struct bytes){0} : buf_bytes(&p->earlier);
}

const struct policy_version *policies_last_earlier(const struct policies *p)
{
    return p->before.n == 0 ? NULL : &p->before.versions[p->before.n - 1];
}

struct hash policies_continued_root(const struct policies *p)
{
    return p->continued;
}

bool policies_has_history(struct policies *p)
{
    return p != NULL && (p->before.n > 0 || policies_count(p) > 1);
}

size_t policies_count(struct policies *p)
{
    pthread_mutex_lock(&p->lock);
    const size_t n = p->n;
    pthread_mutex_unlock(&p->lock);
    return n;
}

struct policy_term policies_term(struct policies *p, size_t i)
{
    pthread_mutex_lock(&p->lock);
    assert(i < p->n);
    const struct policy_term term = p->terms[i]->term;
    pthread_mutex_unlock(&p->lock);
    return term;
}

struct policy_term policies_at(struct policies *p, uint64_t size)
{
    const struct policy_version *v = policy_history_at(&p->before, size);
    if (v != NULL)
        return (struct policy_term){.version = v->version,
                                    .from = v->from_size,
                                    .until = v->to_size,
                                    .closed =
                                        v->closed == POLICY_ROTATED ? GOV_ROTATED : GOV_COMPROMISED,
                                    .text = v->text,
                                    .policy = v->policy};
    pthread_mutex_lock(&p->lock);
    size_t i = p->n - 1;
    while (i > 0 && size <= p->terms[i]->term.from) i--;
    const struct policy_term term = p->terms[i]->term;
    pthread_mutex_unlock(&p->lock);
    return term;
}
