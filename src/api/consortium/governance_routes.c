#include "api/consortium/governance_routes.h"

#include <stdlib.h>

#include "api/consortium/governance_json.h"
#include "api/consortium/key_change_json.h"
#include "app/verify/policy_history.h"
#include "base/text.h"
#include "host/json_ref.h"

enum { STATEMENTS_MAX = 500, RETRY_S = 1 };

static enum gz_err answer(struct http_reply *reply, int status, const json_t *j)
{
    char *text = j == NULL ? NULL : json_dumps(j, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = buf_add_str(&reply->body, text);
    free(text);
    reply->status = status;
    reply->content_type = "application/json";
    return e;
}

static void state_free(struct governance **g)
{
    free(*g);
}

enum gz_err governance_handle_state(void *ctx, const struct http_request *r,
                                    struct http_reply *reply)
{
    const struct node_site              *s = ctx;
    DEFER(state_free) struct governance *g = malloc(sizeof *g);
    (void)r;
    if (g == NULL) return GZ_MEMORY;
    block_log_governance(chain_node_log(s->node), g);
    DEFER(json_unref) json_t *j = governance_state_json(g);
    TRY(key_change_json_add(s->node, g, j));
    return answer(reply, 200, j);
}

/* --- what was stated -------------------------------------------------------------------------- */

struct page {
    uint64_t from, at; /* at: statements seen so far */
    json_t  *list;
};

static enum gz_err list_one(void *ctx, const struct governance_file_seen *s)
{
    struct page *p = ctx;
    const bool   is_in = p->at >= p->from && p->at - p->from < STATEMENTS_MAX;
    p->at++;
    if (!is_in) return GZ_OK;
    return json_array_append_new(p->list, governance_statement_json(s)) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err governance_handle_log(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    const struct node_site   *s = ctx;
    const char               *from = http_query(r, "from");
    struct page               p = {0};
    DEFER(json_unref) json_t *list = json_array();
    if (from != NULL) TRY(text_to_u64(bytes_str(from), INT64_MAX, &p.from));
    p.list = list;
    TRY(block_log_visit_governance(chain_node_log(s->node), &p, list_one));
    const uint64_t next = p.from + json_array_size(list);
    DEFER(json_unref)
    json_t *j = json_pack("{s:O, s:o}", "statements", list, "next",
                          next < p.at ? json_integer((json_int_t)next) : json_null());
    return answer(reply, 200, j);
}

enum gz_err governance_handle_file(void *ctx, const struct http_request *r,
                                   struct http_reply *reply)
{
    const struct node_site *s = ctx;
    const char             *text = http_query(r, "from");
    uint64_t                from = 0;
    if (text != NULL) TRY(text_to_u64(bytes_str(text), INT64_MAX, &from));
    reply->status = 200;
    reply->content_type = "application/octet-stream";
    return block_log_governance_part(chain_node_log(s->node), from, &reply->body);
}

enum gz_err governance_handle_policies(void *ctx, const struct http_request *r,
                                       struct http_reply *reply)
{
    struct chain_node *n = ((const struct node_site *)ctx)->node;
    const struct bytes origin = ledger_origin(chain_ledger(block_log_chain(chain_node_log(n))));
    (void)r;
    reply->status = 200;
    reply->content_type = "application/json";
    return policy_history_write(chain_node_policies(n), chain_node_checkpoints(n), origin,
                                &reply->body);
}

/* --- a new statement -------------------------------------------------------------------------- */

struct search {
    struct bytes wire;
    json_t      *found;
};

static enum gz_err compare_one(void *ctx, const struct governance_file_seen *s)
{
    struct search *f = ctx;
    if (f->found == NULL && bytes_eq(f->wire, s->wire)) f->found = governance_statement_json(s);
    return GZ_OK;
}

static enum gz_err refuse(const struct gov_answer *a, struct http_reply *reply)
{
    static const struct {
        int         status;
        const char *code;
    } rows[] = {[LEDGER_MALFORMED] = {400, "malformed"},
                [LEDGER_TOO_LARGE] = {413, "too_large"},
                [LEDGER_DENIED] = {403, "denied"},
                [LEDGER_CONFLICT] = {409, "conflict"},
                [LEDGER_BEYOND_WINDOW] = {429, "too_many_open"},
                [LEDGER_BAD_SUPERSEDES] = {422, "impossible"}};
    DEFER(json_unref)
    json_t *j = json_pack("{s:s, s:s?}", "code", rows[a->result].code, "why", a->why);
    return answer(reply, rows[a->result].status, j);
}

enum gz_err governance_handle_post(void *ctx, const struct http_request *r,
                                   struct http_reply *reply)
{
    const struct node_site *s = ctx;
    struct search           f = {.wire = r->body};
    struct gov_answer       a;
    const enum gz_err       e = chain_node_govern(s->node, r->body, &a);
    if (e == GZ_BUSY) reply->retry_after_s = RETRY_S;
    TRY(e);
    if (a.result == LEDGER_EXECUTED || a.result == LEDGER_CONFLICT)
        TRY(block_log_visit_governance(chain_node_log(s->node), &f, compare_one));
    DEFER(json_unref) json_t *found = f.found;
    if (found != NULL) return answer(reply, 200, found);
    return a.result == LEDGER_EXECUTED ? GZ_MEMORY : refuse(&a, reply);
}
