#include "api/evidence/evidence_routes.h"

#include <string.h>
#include <strings.h>

#include "api/audit_request.h"
#include "api/evidence/evidence_site.h"
#include "api/media_type.h"
#include "api/problem.h"
#include "api/route.h"
#include "app/audit_note.h"
#include "app/people/assurance.h"
#include "app/people/caller_gate.h"
#include "app/people/second_factor.h"

static const struct route_handler handlers[] = {
    {"POST /v1/evidence", evidence_post},
    {"POST " EVIDENCE_BATCHES_PATH, evidence_post_batch},
    {"POST " EVIDENCE_CHECK_PATH, evidence_post_check},
    {"POST /v1/tickets", evidence_post_ticket},
    {"GET /v1/evidence", evidence_look_up},
    {"GET /v1/evidence/{id}", evidence_get},
    {"GET /v1/evidence/{id}/receipt", evidence_get_receipt},
    {"GET /v1/evidence/{id}/certificate", evidence_get_certificate},
    {"GET /v1/kinds", evidence_get_kinds},
    {"GET /v1/strays", evidence_get_strays},
    {"GET /v1/business", evidence_get_business},
    {"GET /healthz", evidence_get_health},
    {"GET /v1/policy", evidence_get_policy},
    {"GET /v1/genesis", evidence_get_genesis},
    {"GET /v1/seal-key", evidence_get_seal},
    {"GET /openapi.json", evidence_get_openapi},
    {"GET /docs", evidence_get_docs},
};

/* "127.0.0.1:18084", "[::1]", "localhost:18084" */
static bool is_address(const char *host)
{
    static const char localhost[] = "localhost";
    const size_t      name = sizeof localhost - 1;
    if (host[0] == '[') return true;
    if (strncasecmp(host, localhost, name) == 0) return host[name] == 0 || host[name] == ':';
    const size_t n = strspn(host, "0123456789.");
    return n > 0 && (host[n] == 0 || host[n] == ':');
}

static _Atomic bool has_seen_gateway;

bool evidence_is_forwarded(void)
{
    return has_seen_gateway;
}

static bool note_gateway(const struct http_request *r)
{
    const bool is_forwarded = http_header(r, "Forwarded") != NULL ||
                              http_header(r, "X-Forwarded-For") != NULL ||
                              http_header(r, "Via") != NULL;
    if (is_forwarded) has_seen_gateway = true;
    return is_forwarded;
}

enum gz_err evidence_check_caller(const struct http_request *r, struct http_reply *reply)
{
    const struct problem p = {.kind = PROBLEM_DENIED, .request_id = r->id};
    const char          *host = http_header(r, "Host");
    const bool           is_page = http_header(r, "Origin") != NULL;
    struct routed        found;
    if (r->caller != NULL) return GZ_OK; /* the signed port has admitted it */
    const bool is_forwarded = note_gateway(r);
    if (is_forwarded) people_refresh();
    if (is_forwarded && people_are_named()) {
        audit_request_arrived(AT_PUSH_API, r);
        return problem_reply(&(struct problem){PROBLEM_GATEWAY, .request_id = r->id}, reply);
    }
    if (is_page || (host != NULL && !is_address(host))) {
        audit_request_arrived(AT_PUSH_API, r);
        return problem_reply(&p, reply);
    }
    audit_note_program("local", ROLE_CALLER);
    return route_enter(AT_PUSH_API, r, ROLE_CALLER, &found);
}

bool evidence_may_use_source(const struct http_request *r, struct bytes source)
{
    return r->caller == NULL || caller_owns_source(&r->caller->access, source);
}

void evidence_check_source(const struct http_request *r, struct intake_item *item)
{
    static const uint8_t        pointer[] = "/source";
    static struct intake_defect foreign = {
        .column = {pointer, sizeof pointer - 1},
        .code = "foreign_source",
        .hint = "该来源未登记在本接入方名下：请核对，或向银行的安全管理员申请"};
    if (item->source.n == 0 || evidence_may_use_source(r, item->source)) return;
    item->defects = &foreign;
    item->defects_n = 1;
}

bool evidence_is_sealed(const struct http_request *r)
{
    return r->caller != NULL && media_type_is(http_header(r, "Content-Type"), EVIDENCE_SEALED_TYPE);
}

enum gz_err evidence_dispatch(struct evidence_site *s, const struct http_request *r,
                              struct http_reply *reply)
{
    struct routed found;
    TRY(route_find(AT_PUSH_API, r, NULL, &found));
    return route_handler_of(found.route, handlers, COUNT_OF(handlers))(s, r, reply);
}

/* The server has seen to it that a path of the table is asked for with its method only. */
static enum gz_err handle(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    TRY(evidence_check_caller(r, reply));
    return reply->status != 0 ? GZ_OK : evidence_dispatch(ctx, r, reply);
}

const struct http_route evidence_http_routes[] = {
    {"POST", "/v1/evidence", evidence_post, EVIDENCE_BATCH_MAX},
    {"POST", EVIDENCE_BATCHES_PATH, handle, EVIDENCE_BATCH_MAX},
    {"POST", EVIDENCE_CHECK_PATH, handle, EVIDENCE_BATCH_MAX},
    {"POST", "/v1/tickets", handle, 0},
    {"GET", "/v1/evidence", handle, 0},
    {"GET", "/v1/evidence/", handle, 0},
    {"GET", "/v1/kinds", handle, 0},
    {"GET", "/v1/strays", handle, 0},
    {"GET", "/v1/business", handle, 0},
    {"GET", "/healthz", handle, 0},
    {"GET", "/v1/policy", handle, 0},
    {"GET", "/v1/genesis", handle, 0},
    {"GET", "/v1/seal-key", handle, 0},
    {"GET", "/openapi.json", handle, 0},
    {"GET", "/docs", handle, 0},
};
const size_t evidence_http_routes_n = COUNT_OF(evidence_http_routes);

const struct http_upload evidence_http_uploads[] = {
    {"/v1/evidence", evidence_post_open, evidence_post_take, evidence_post_close, true},
    {EVIDENCE_CHECK_PATH, evidence_post_open, evidence_post_take, evidence_post_close, false},
    {EVIDENCE_BATCHES_PATH, evidence_batch_open, evidence_batch_take, evidence_batch_close, false},
};
const size_t evidence_http_uploads_n = COUNT_OF(evidence_http_uploads);
