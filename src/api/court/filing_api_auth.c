#include "api/court/filing_api_auth.h"

#include <stdlib.h>

#include "api/audit_request.h"
#include "api/court/filing_api_errors.h"
#include "api/route.h"
#include "app/audit_note.h"
#include "app/outage.h"
#include "host/host.h"
#include "store/court/request_nonce_store.h"

/* --- verifying a request's signature ---------------------------------------------------------- */

static enum gz_err find_caller_signing_key(void *ctx, struct bytes keyid,
                                           struct http_signing_key *out)
{
    const struct filing_api_call     *c = ctx;
    const struct admitted_filer_keys *a = c->wants_sign_in_ticket
                                              ? &c->api_state->options.sign_in_ticket_requesters
                                              : &c->api_state->options.filers;
    for (size_t i = 0; i < a->n; i++)
        if (bytes_eq(keyid, bytes_str(a->list[i].keyid))) {
            *out = a->list[i].key;
            return GZ_OK;
        }
    return GZ_MISSING;
}

/* Stores a request's nonce to prevent replays. The write is not synced to disk: it survives a
 * killed process, and after a power failure the request's signature expires before the machine is
 * back. */
static enum gz_err store_nonce_if_unused(void *ctx, struct bytes keyid, struct bytes nonce,
                                         int64_t until_s)
{
    const struct filing_api_call *c = ctx;
    DEFER(db_rollback) struct db *open = NULL;
    TRY(db_begin_early(c->db));
    open = c->db;
    TRY(register_nonce_or_reject_replay(c->db, keyid, nonce, clock_now().s, until_s));
    open = NULL;
    return db_commit(c->db);
}

static enum gz_err check_request_signature(struct filing_api_call *c, const struct http_request *r,
                                           struct http_reply *reply)
{
    const struct http_signature_verifier judge = {.base_url = c->api_state->options.base_url,
                                                  .now_s = clock_now().s,
                                                  .ctx = c,
                                                  .find_key = find_caller_signing_key,
                                                  .store_nonce = store_nonce_if_unused};
    const enum gz_err e = http_signature_check(http_request_head(r), &judge, &c->signature);
    return e == GZ_DENIED ? filing_api_refuse_signature(r, &c->signature, reply) : e;
}

/* --- authenticating and rate-limiting the caller ---------------------------------------------- */

static enum gz_err authenticate_and_limit_caller(struct filing_api_call    *c,
                                                 const struct http_request *r,
                                                 struct http_reply         *reply)
{
    const char   *header = c->api_state->options.gateway_header, *by_gateway = NULL;
    struct routed found;
    audit_request_arrived(AT_FILING_API, r);
    c->wants_sign_in_ticket = route_enter(AT_TICKET_API, r, ROLE_CALLER, &found) == GZ_OK;
    TRY(check_request_signature(c, r, reply));
    if (reply->status != 0) return GZ_OK;
    audit_note_program(filing_api_caller_name(c),
                       c->wants_sign_in_ticket ? ROLE_CALLER : ROLE_FILER);
    if (header[0] != 0) by_gateway = http_header(r, header);
    if (header[0] != 0 &&
        (by_gateway == NULL || strcmp(by_gateway, filing_api_caller_name(c)) != 0))
        return filing_api_refuse(r, COURT_DENIED, NULL, reply);
    if (c->wants_sign_in_ticket) return GZ_OK;
    TRY(route_enter(AT_FILING_API, r, ROLE_FILER, &found));
    c->is_counted_in_limits =
        filing_api_admit_request(c->api_state, filing_api_caller_name(c), clock_now());
    if (!c->is_counted_in_limits) return filing_api_refuse(r, COURT_TOO_MANY, NULL, reply);
    return court_filer_load_or_create(c->api_state->options.court, c->db,
                                      bytes_str(filing_api_caller_name(c)), &c->filer);
}

void filing_api_call_close_db(struct filing_api_call **c)
{
    if (*c != NULL) db_close(&(*c)->db);
}

void filing_api_call_fini(struct filing_api_call *c)
{
    filing_api_call_close_db(&c);
    if (c->is_counted_in_limits) filing_api_end_request(c->api_state, filing_api_caller_name(c));
    if (c->reserved_body_bytes > 0)
        filing_api_release_body_memory(c->api_state, c->reserved_body_bytes);
    court_filer_fini(&c->filer);
    http_signature_fini(&c->signature);
    buf_fini(&c->body);
    c->is_counted_in_limits = false;
    c->reserved_body_bytes = 0;
}

enum gz_err filing_api_call_authenticate(struct filing_api_state *s, const struct http_request *r,
                                         struct http_reply *reply, struct filing_api_call *out)
{
    out->api_state = s;
    /* Every request's nonce must be stored to prevent replays, which is impossible during a
     * database outage. */
    if (outage_is_on()) return filing_api_refuse_for_error(r, GZ_BUSY, reply);
    enum gz_err e = db_session_open(s->options.court->records->pool, &out->db);
    if (e == GZ_OK) e = authenticate_and_limit_caller(out, r, reply);
    return e == GZ_OK ? GZ_OK : filing_api_refuse_for_error(r, e, reply);
}

/* --- receiving request bodies ----------------------------------------------------------------- */

static enum gz_err begin_receiving_body(struct filing_api_call *c, const struct http_request *r,
                                        struct http_reply *reply)
{
    if (http_request_head(r)->is_chunked)
        return filing_api_refuse(r, COURT_MALFORMED, "请求须有 Content-Length", reply);
    if (!filing_api_reserve_body_memory(c->api_state, r->declared))
        return filing_api_refuse(r, COURT_UNAVAILABLE, NULL, reply);
    c->reserved_body_bytes = r->declared;
    hasher_init(&c->hasher, c->signature.key.suite);
    return GZ_OK;
}

enum gz_err filing_api_body_begin(void *ctx, const struct http_request *r, struct http_reply *reply,
                                  void **state)
{
    struct filing_api_call *c = calloc(1, sizeof *c);
    if (c == NULL) return filing_api_refuse(r, COURT_UNAVAILABLE, NULL, reply);
    *state = c;
    DEFER(filing_api_call_close_db) struct filing_api_call *working = c;
    TRY(filing_api_call_authenticate(ctx, r, reply, c));
    return reply->status != 0 ? GZ_OK : begin_receiving_body(c, r, reply);
}

enum gz_err filing_api_body_add_chunk(void *state, struct bytes chunk, struct http_reply *)
{
    struct filing_api_call *c = state;
    hasher_add(&c->hasher, chunk);
    return buf_add(&c->body, chunk);
}

void filing_api_body_free(void *state)
{
    filing_api_call_fini(state);
    free(state);
}

enum gz_err filing_api_call_verify_body(const struct http_request *r, struct http_reply *reply,
                                        struct filing_api_call **out)
{
    struct filing_api_call *c = r->upload;
    enum gz_err             e = http_signature_check_body(&c->signature, hasher_end(&c->hasher));
    if (e == GZ_DENIED) return filing_api_refuse_signature(r, &c->signature, reply);
    if (e == GZ_OK) e = db_session_open(c->api_state->options.court->records->pool, &c->db);
    if (e != GZ_OK) return filing_api_refuse_for_error(r, e, reply);
    audit_note_mark_access_granted();
    *out = c;
    return GZ_OK;
}
