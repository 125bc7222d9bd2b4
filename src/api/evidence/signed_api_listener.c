#include "api/evidence/signed_api_listener.h"

#include <stdlib.h>
#include <string.h>

#include "api/evidence/evidence_site.h"
#include "api/media_type.h"
#include "api/problem.h"
#include "api/route.h"
#include "app/audit_note.h"
#include "app/people/sm2_encrypted_file.h"
#include "base/wiped_buf.h"
#include "host/host.h"

/* The listener has more threads than any caller's limit of concurrent requests, so that no single
 * caller can occupy them all. */
enum { SIGNED_PORT_THREADS = 80 };

struct signed_request_state {
    const struct signed_listener *listener;
    /* The request as it is passed on to the API handler after authentication. */
    struct http_request           request;
    struct http_reply            *reply;
    struct caller_pass            admission;
    /* The streaming callbacks of the API handler that will receive this request. NULL if that
     * handler takes the body in one piece. */
    const struct http_upload     *upload;
    struct hasher                 hasher;
    bool                          is_encrypted;
    bool                          is_push; /* It would record something, unlike a dry run. */
    /* The bytes of memory reserved for buffering the request body. 0: the body is passed on as it
     * arrives. */
    size_t                        reserved_bytes;
    struct buf                    buffered_body;
};

static void signed_request_state_fini(struct signed_request_state *c)
{
    if (c->request.upload != NULL) c->upload->close(c->request.upload);
    if (c->reserved_bytes > 0) evidence_let_go(c->listener->site, c->reserved_bytes);
    wiped_buf_fini(&c->buffered_body);
    api_request_admission_fini(&c->admission);
}

/* --- error replies to signed requests --------------------------------------------------------- */

/* Behind a gateway, a refusal counts against the certificate's owner, so that nobody can make
 * another caller appear refused. A client that must wait a second simply tries again. */
static void note_refused_push(const struct signed_request_state *c, const struct problem *p)
{
    const char *header = c->listener->gateway_header;
    const char *owner = header[0] == 0 ? NULL : http_header(&c->request, header);
    if (!c->is_push || (header[0] != 0 && owner == NULL)) return;
    if (p->kind == PROBLEM_QUOTA && c->admission.retry_after_s <= 1) return;
    caller_pass_note_refused_push(&c->admission, owner,
                                  p->title != NULL ? p->title : problem_title(p->kind));
}

static enum gz_err reply_with_problem_json(struct signed_request_state *c, struct problem p)
{
    note_refused_push(c, &p);
    p.request_id = c->request.id;
    api_request_count_refusal(&c->admission);
    return problem_reply(&p, c->reply);
}

static enum gz_err refuse_signed_request(struct signed_request_state *c, enum problem_kind kind,
                                         const char *detail)
{
    return reply_with_problem_json(c, (struct problem){kind, .detail = detail});
}

static enum gz_err refuse_bad_signature(struct signed_request_state *c)
{
    struct http_signature_result *s = &c->admission.signature;
    TRY(buf_add_byte(&s->detail, 0));
    c->reply->authenticate = "Signature";
    return reply_with_problem_json(
        c, (struct problem){PROBLEM_SIGNATURE, http_signature_error_code(s->failed_rule),
                            .title = http_signature_error_title(s),
                            .caller_state = http_signature_key_rejection_reason(s),
                            .detail = (const char *)s->detail.p});
}

/* --- authenticating and authorising the caller ------------------------------------------------ */

static bool caller_may_do_action(const struct api_caller_permissions *a, enum act act)
{
    switch (act) {
    case ACT_EVIDENCE_ADD: return (a->rights & CALLER_MAY_PUSH) != 0;
    case ACT_EVIDENCE_PROVE: return (a->rights & CALLER_MAY_READ) != 0;
    case ACT_TICKET_ISSUE: return (a->rights & CALLER_MAY_GET_TICKETS) != 0;
    default: return false;
    }
}

static bool certificate_matches_signer(const struct signed_request_state *c)
{
    if (c->listener->gateway_header[0] == 0) return true;
    const char *owner = http_header(&c->request, c->listener->gateway_header);
    return owner != NULL && strcmp(owner, c->admission.signature.key.name) == 0;
}

static enum gz_err authorise_signed_request(struct signed_request_state *c)
{
    struct routed found;
    c->request.caller = &c->admission;
    TRY(route_enter(AT_PUSH_API, &c->request, ROLE_CALLER, &found));
    if (found.route->act == ACT_OPEN) return GZ_OK;
    c->is_push = found.route->act == ACT_EVIDENCE_ADD && c->upload != NULL &&
                 !bytes_ends(c->request.path, BYTES_LIT("/check"));
    const enum gz_err e = api_admission_check_request(
        c->listener->gate, http_request_head(&c->request), clock_now().s, &c->admission);
    if (e == GZ_DENIED) return refuse_bad_signature(c);
    audit_note_program(c->admission.signature.key.name, ROLE_CALLER);
    if (e == GZ_LIMIT) {
        TRY(refuse_signed_request(c, PROBLEM_QUOTA, c->admission.over_quota));
        c->reply->retry_after_s = c->admission.retry_after_s;
        return GZ_OK;
    }
    TRY(e);
    hasher_init(&c->hasher, c->admission.signature.key.suite);
    if (!certificate_matches_signer(c)) return refuse_signed_request(c, PROBLEM_CERTIFICATE, NULL);
    if (!caller_may_do_action(&c->admission.access, found.route->act))
        return refuse_signed_request(c, PROBLEM_RIGHT, NULL);
    audit_note_mark_access_granted();
    return GZ_OK;
}

static enum gz_err handle_signed_get(void *ctx, const struct http_request *r,
                                     struct http_reply *reply)
{
    DEFER(signed_request_state_fini) struct signed_request_state c = {ctx, *r, .reply = reply};
    TRY(authorise_signed_request(&c));
    return reply->status != 0 ? GZ_OK : evidence_dispatch(c.listener->site, &c.request, reply);
}

/* --- receiving and verifying signed request bodies -------------------------------------------- */

static const struct http_upload *find_evidence_upload_handler(struct bytes path)
{
    for (size_t i = 0; i < evidence_http_uploads_n; i++)
        if (bytes_eq(path, bytes_str(evidence_http_uploads[i].prefix)))
            return &evidence_http_uploads[i];
    return NULL;
}

/* Checks the content headers and decides how to receive the body. Nothing may be stored before the
 * body's digest is verified, so the body is buffered in memory. Only multipart uploads are
 * streamed, because their handler stores nothing until the end. */
static enum gz_err check_headers_and_choose_buffering(struct signed_request_state *c)
{
    const char    *type = http_header(&c->request, "Content-Type");
    const uint64_t size = c->request.declared;
    c->is_encrypted = evidence_is_sealed(&c->request);
    if (http_request_head(&c->request)->is_chunked)
        return refuse_signed_request(c, PROBLEM_MALFORMED, "请求须有 Content-Length");
    if (c->admission.access.must_encrypt_body && !c->is_encrypted)
        return refuse_signed_request(c, PROBLEM_MEDIA_TYPE,
                                     "按登记的要求，请求体须加密为 " EVIDENCE_SEALED_TYPE);
    if (c->is_encrypted && c->listener->decryption_key == NULL)
        return refuse_signed_request(c, PROBLEM_MEDIA_TYPE, "银行尚未配置解密私钥：请联系运维人员");
    if (c->upload != NULL && media_type_is(type, "multipart/form-data")) return GZ_OK;
    if (size > CALLER_BODY_IN_MEMORY_MAX)
        return refuse_signed_request(
            c, PROBLEM_TOO_LARGE,
            "请求体至多 64 MiB：请分批提交，大的原件用 multipart/form-data 另附");
    if (!evidence_keep(c->listener->site, size)) return GZ_BUSY;
    c->reserved_bytes = size;
    return buf_reserve(&c->buffered_body, size);
}

static enum gz_err begin_signed_body(void *ctx, const struct http_request *r,
                                     struct http_reply *reply, void **state)
{
    struct signed_request_state *c = malloc(sizeof *c);
    if (c == NULL) return GZ_MEMORY;
    *c = (struct signed_request_state){ctx, *r, reply,
                                       .upload = find_evidence_upload_handler(r->path)};
    *state = c;
    TRY(authorise_signed_request(c));
    if (reply->status == 0) TRY(check_headers_and_choose_buffering(c));
    if (reply->status != 0 || c->upload == NULL) return GZ_OK;
    return c->upload->open(c->listener->site, &c->request, reply, &c->request.upload);
}

static enum gz_err add_signed_body_chunk(void *state, struct bytes chunk, struct http_reply *reply)
{
    struct signed_request_state *c = state;
    hasher_add(&c->hasher, chunk);
    if (c->reserved_bytes > 0) return buf_add(&c->buffered_body, chunk);
    return c->upload->take(c->request.upload, chunk, reply);
}

static void free_signed_body(void *state)
{
    signed_request_state_fini(state);
    free(state);
}

static enum gz_err decrypt_request_body(struct signed_request_state *c)
{
    DEFER(buf_fini) struct buf sealed = c->buffered_body;
    c->buffered_body = (struct buf){0};
    const enum gz_err e = sm2_file_decrypt(buf_bytes(&sealed), c->listener->decryption_key,
                                           c->listener->site->o.seal_key->id, &c->buffered_body);
    switch (e) {
    case GZ_MALFORMED:
        return refuse_signed_request(c, PROBLEM_SEALED, "不是 guzheng/sealed/v1 格式");
    case GZ_DENIED: return refuse_signed_request(c, PROBLEM_SEALED, "请用 /v1/seal-key 的公钥加密");
    case GZ_MISMATCH: return refuse_signed_request(c, PROBLEM_SEALED, "密文校验不通过：请重新加密");
    default: return e;
    }
}

static enum gz_err verify_and_forward_body(struct signed_request_state *c)
{
    const enum gz_err e =
        http_signature_check_body(&c->admission.signature, hasher_end(&c->hasher));
    if (e == GZ_DENIED) return refuse_bad_signature(c);
    TRY(e);
    if (c->is_encrypted) TRY(decrypt_request_body(c));
    if (c->upload == NULL) c->request.body = buf_bytes(&c->buffered_body);
    if (c->upload == NULL || c->reply->status != 0 || c->buffered_body.n == 0) return GZ_OK;
    /* Releases the memory reserved for the buffered body, because the upload handler that receives
     * the body next makes its own reservation. */
    evidence_let_go(c->listener->site, c->reserved_bytes);
    c->reserved_bytes = 0;
    TRY(c->upload->take(c->request.upload, buf_bytes(&c->buffered_body), c->reply));
    wiped_buf_fini(&c->buffered_body);
    return GZ_OK;
}

static enum gz_err handle_signed_post(void *ctx, const struct http_request *r,
                                      struct http_reply *reply)
{
    const struct signed_listener *port = ctx;
    struct signed_request_state  *c = r->upload;
    const bool                    answers_later = c->upload != NULL && c->upload->answers_later;
    enum gz_err                   e = verify_and_forward_body(c);
    if (e == GZ_OK && reply->status == 0) {
        e = evidence_dispatch(port->site, &c->request, reply);
        /* If the handler answers later, the request's state may already have been freed, so return
         * without touching it. */
        if (answers_later) return e;
    }
    caller_pass_release(&c->admission);
    if (!answers_later) return e;
    http_answer(r, e);
    return GZ_OK;
}

enum gz_err signed_listener_open(struct signed_listener *p, uint16_t port, struct http_server **out)
{
    struct http_options o = {.address = "127.0.0.1",
                             .port = port,
                             .threads = SIGNED_PORT_THREADS,
                             .loops = EVIDENCE_LOOPS,
                             .no_store = true,
                             .ctx = p,
                             .routes = p->routes,
                             .routes_n = evidence_http_routes_n,
                             .uploads = p->uploads,
                             .write_refusal = problem_write_refusal};
    assert(o.routes_n <= SIGNED_ROUTES_MAX);
    for (size_t i = 0; i < o.routes_n; i++) {
        const struct http_route  *route = &evidence_http_routes[i];
        const struct http_upload *inner = find_evidence_upload_handler(bytes_str(route->prefix));
        const bool                is_post = strcmp(route->method, "POST") == 0;
        p->routes[i] = *route;
        p->routes[i].handler = is_post ? handle_signed_post : handle_signed_get;
        if (is_post)
            p->uploads[o.uploads_n++] =
                (struct http_upload){route->prefix, begin_signed_body, add_signed_body_chunk,
                                     free_signed_body, inner != NULL && inner->answers_later};
    }
    return http_server_open(&o, out);
}
