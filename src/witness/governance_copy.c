#include "witness/governance_copy.h"

#include <stdio.h>
#include <string.h>

enum { URL_SIZE = 1024 };

/* GZ_BUSY: no answer. */
static enum gz_err fetch(struct http_client *http, struct bytes node, uint64_t from,
                         struct http_answer *a)
{
    char      url[URL_SIZE];
    const int n = snprintf(url, sizeof url, "%.*s/governance/file?from=%llu", (int)node.n,
                           (const char *)node.p, (unsigned long long)from);
    if (n < 0 || (size_t)n >= sizeof url) return GZ_LIMIT;
    if (http_get(http, url, GOV_COPY_FETCH_MS, GOV_FILE_PART, a) != GZ_OK) return GZ_BUSY;
    return a->status == 200 ? GZ_OK : GZ_BUSY;
}

enum gz_err governance_copy_follow(struct governance_file *g, struct policies *p,
                                   struct http_client *http, const char *node)
{
    const uint64_t known = governance_file_size(g);
    for (uint64_t before = UINT64_MAX; governance_file_size(g) != before;) {
        DEFER(http_answer_fini) struct http_answer a = {0};
        before = governance_file_size(g);
        TRY(fetch(http, bytes_str(node), before, &a));
        if (a.body.n > 0) TRY(governance_file_take_part(g, buf_bytes(&a.body)));
    }
    if (governance_file_size(g) == known) return GZ_OK;
    return governance_file_visit(g, UINT64_MAX, p, policies_see);
}

/* --- among strangers -------------------------------------------------------------------------- */

struct parts {
    size_t             n;
    struct http_answer list[GOV_MEMBERS_MAX];
};
static void parts_fini(struct parts *p)
{
    for (size_t i = 0; i < p->n; i++) http_answer_fini(&p->list[i]);
}

static size_t common(struct bytes a, struct bytes b)
{
    size_t n = 0;
    while (n < a.n && n < b.n && a.p[n] == b.p[n]) n++;
    return n;
}

/* How much of this part at least `needed` members serve, itself among them. */
static size_t shared_by(const struct parts *p, size_t which, unsigned needed)
{
    size_t most[GOV_MEMBERS_MAX] = {0}; /* descending */
    for (size_t i = 0; i < p->n; i++) {
        size_t n = common(buf_bytes(&p->list[which].body), buf_bytes(&p->list[i].body));
        for (size_t k = 0; k < p->n; k++) {
            if (n <= most[k]) continue;
            const size_t less = most[k];
            most[k] = n;
            n = less;
        }
    }
    return needed <= p->n ? most[needed - 1] : 0;
}

static struct bytes agreed(const struct parts *p, unsigned needed)
{
    struct bytes best = {NULL, 0};
    for (size_t i = 0; i < p->n; i++) {
        const size_t n = shared_by(p, i, needed);
        if (n > best.n) best = bytes_slice(buf_bytes(&p->list[i].body), 0, n);
    }
    return best;
}

static void ask_all(const struct governance_file *g, const struct policy *policy,
                    struct http_client *http, struct parts *out)
{
    for (size_t i = 0; i < policy_count_witnesses(policy) && out->n < GOV_MEMBERS_MAX; i++) {
        DEFER(http_answer_fini) struct http_answer a = {0};
        struct bytes                               url;
        (void)policy_witness(policy, i, &url);
        if (url.n == 0 || fetch(http, url, governance_file_size(g), &a) != GZ_OK) continue;
        out->list[out->n++] = a;
        a = (struct http_answer){0};
    }
}

enum gz_err governance_copy_agree(struct governance_file *g, struct policies *p,
                                  struct http_client *http)
{
    for (;;) {
        DEFER(parts_fini) struct parts parts = {0};
        const struct governance       *state = governance_file_state(g);
        const uint64_t                 before = governance_file_size(g);
        /* Of the voters as far as known; at first those of the genesis. */
        const unsigned voters = gov_voters(state), faulty = voters - gov_needed(voters);
        ask_all(g, policies_at(p, UINT64_MAX).policy, http, &parts);
        const struct bytes news = agreed(&parts, faulty + 1);
        if (news.n > 0) TRY(governance_file_take_part(g, news));
        if (governance_file_size(g) == before) return GZ_OK;
        TRY(governance_file_visit(g, UINT64_MAX, p, policies_see));
    }
}

enum gz_err governance_copy_confirm(struct governance_file *g, struct policies *p,
                                    struct http_client *http, const char *node)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    const uint64_t                             known = governance_file_size(g);
    TRY(fetch(http, bytes_str(node), known, &a));
    if (a.body.n == 0) return GZ_OK;
    TRY(governance_copy_agree(g, p, http));
    return governance_file_size(g) > known ? GZ_OK : GZ_BUSY;
}
