#include "host/http_call.h"

#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#include "base/wiped_buf.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/host.h"
#include "host/http_observer.h"
#include "host/http_public.h"

/* A refused body is read and dropped, so that the client gets to read the answer: up to here where
 * it has not said how much comes. */
enum { DISCARD_MAX = 16 * 1024 * 1024, RETRY_AFTER_DEFAULT_S = 1 };

static const char problem_type[] = "application/problem+json";

/* RFC 9457. Every word in it is ours. */
static enum gz_err write_refusal(const struct http_refusal *r, struct buf *out)
{
    TRY(buf_addf(out, "{\"type\":\"about:blank\",\"title\":\"%s\",\"status\":%d,", r->title,
                 r->status));
    if (r->detail != NULL) TRY(buf_addf(out, "\"detail\":\"%s\",", r->detail));
    return buf_addf(out, "\"code\":\"%s\",\"request_id\":\"%s\"}\n", r->code, r->request_id);
}

static void forget_reply(struct http_reply *reply)
{
    buf_fini(&reply->body);
    buf_fini(&reply->fields);
    if (reply->has_file) file_close(&reply->file);
    if (reply->source.next != NULL) reply->source.close(reply->source.ctx);
    *reply = (struct http_reply){0};
}

/* The body goes, and with it what it was counted for. */
static void forget_body(struct http_call *call)
{
    if (call->upload == NULL && call->body.n > 0) *call->kept -= call->body.n;
    buf_fini(&call->body);
}

static enum gz_err keep(struct http_call *call, struct bytes some)
{
    const uint64_t    before = atomic_fetch_add(call->kept, some.n);
    const bool        fits = call->o->grace_ms == 0 ? before + some.n <= HTTP_KEPT_MAX
                                                    : before + some.n <= HTTP_PUBLIC_KEPT_MAX ||
                                                   call->body.n + some.n <= HTTP_SMALL_BODY;
    const enum gz_err e = fits ? buf_add(&call->body, some) : GZ_BUSY;
    if (e != GZ_OK) *call->kept -= some.n;
    return e;
}

static void refuse(struct http_call *call, int status, const char *code, const char *title,
                   const char *detail)
{
    const struct http_refusal r = {status, code, title, call->request_id, detail};
    forget_reply(&call->reply);
    call->route = NULL;
    forget_body(call);
    call->reply.status = status;
    call->reply.content_type = problem_type;
    if (status == 503) call->reply.retry_after_s = RETRY_AFTER_DEFAULT_S;
    const enum gz_err e = call->o->write_refusal != NULL
                              ? call->o->write_refusal(&r, &call->reply.body)
                              : write_refusal(&r, &call->reply.body);
    if (e != GZ_OK) buf_fini(&call->reply.body); /* the status alone says it */
}

void http_call_refuse(struct http_call *call, enum gz_err e)
{
    refuse(call, err_status(e), err_name(e), err_sentence(e), NULL);
}

static void refuse_body(struct http_call *call)
{
    char size[SIZE_TEXT_SIZE], detail[ERROR_TEXT_SIZE];
    (void)snprintf(detail, sizeof detail, "一次发送的内容超过 %s：请减小，或分批发送",
                   size_text(call->body_max, size));
    refuse(call, err_status(GZ_LIMIT), err_name(GZ_LIMIT), err_sentence(GZ_LIMIT), detail);
}

static bool path_fits(const struct http_route *r, const char *path)
{
    const size_t n = strlen(r->prefix);
    return r->prefix[n - 1] == '/' ? strncmp(path, r->prefix, n) == 0 : !strcmp(path, r->prefix);
}

static bool is_exact(const struct http_route *r, const char *path)
{
    return strcmp(r->prefix, path) == 0 && path[strlen(path) - 1] != '/';
}

/* Who has this very path has it alone: its methods are all that there are. */
static const struct http_route *find(const struct http_options *o, const char *method,
                                     const char *path, char allow[static 64])
{
    const struct http_route *best = NULL;
    bool                     has_exact = false;
    allow[0] = 0;
    for (size_t i = 0; i < o->routes_n; i++) has_exact = has_exact || is_exact(&o->routes[i], path);
    for (size_t i = 0; i < o->routes_n; i++) {
        const struct http_route *r = &o->routes[i];
        if (has_exact ? !is_exact(r, path) : !path_fits(r, path)) continue;
        if (strcmp(r->method, method) == 0) {
            if (best == NULL || strlen(r->prefix) > strlen(best->prefix)) best = r;
        } else if (strstr(allow, r->method) == NULL) {
            const size_t n = strlen(allow);
            (void)snprintf(allow + n, 64 - n, "%s%s", n > 0 ? ", " : "", r->method);
        }
    }
    return best;
}

static const struct http_upload *find_upload(const struct http_options *o,
                                             const struct http_route   *route)
{
    if (strcmp(route->method, "POST") != 0 && strcmp(route->method, "PUT") != 0) return NULL;
    for (size_t i = 0; i < o->uploads_n; i++)
        if (strcmp(o->uploads[i].prefix, route->prefix) == 0) return &o->uploads[i];
    return NULL;
}

bool http_call_is_early(const struct http_call *call)
{
    return call->head.expects || call->head.length > DISCARD_MAX;
}

bool http_call_is_short(const struct http_call *call)
{
    return call->has_all && !call->is_open && call->upload != NULL && call->upload->answers_later;
}

/* Behind the head, which reading changes, stands the target as it came. */
static enum gz_err read_head(struct http_call *call, struct bytes text)
{
    const struct bytes target = http_target_find(text);
    TRY(buf_reserve(&call->text, text.n + target.n + 1));
    TRY(buf_add(&call->text, text));
    TRY(buf_add(&call->text, target));
    TRY(buf_add_byte(&call->text, 0));
    TRY(http_head_read((char *)call->text.p, text.n, &call->head));
    call->head.target = (const char *)call->text.p + text.n;
    return GZ_OK;
}

static void find_route(struct http_call *call)
{
    /* HEAD is GET whose body is kept back. */
    const struct http_head *h = &call->head;
    const char             *wanted = strcmp(h->method, "HEAD") == 0 ? "GET" : h->method;
    call->route = find(call->o, wanted, h->path, call->allow);
    if (call->route == NULL && call->allow[0] != 0)
        refuse(call, 405, "METHOD_NOT_ALLOWED", "this path has other methods", NULL);
    else if (call->route == NULL) http_call_refuse(call, GZ_MISSING);
    if (call->route == NULL) return;
    call->body_max = call->route->body_max > 0 ? call->route->body_max : HTTP_BODY_MAX_DEFAULT;
    call->upload = find_upload(call->o, call->route);
    if (h->length > call->body_max) refuse_body(call);
}

void http_call_begin(struct http_call *call, const struct http_options *o, _Atomic uint64_t *kept,
                     struct bytes text)
{
    call->o = o;
    call->kept = kept;
    uuid_v7(clock_now(), call->request_id);
    const enum gz_err e = read_head(call, text);
    if (e == GZ_OK) {
        find_route(call);
        return;
    }
    call->head = (struct http_head){0}; /* no body, and nothing after it */
    const bool is_large = e == GZ_LIMIT || text.n == 0;
    refuse(call, err_status(e), err_name(e), err_sentence(e),
           is_large ? "请求头至多 64 KiB，首部和查询参数各至多 64 个：请删去多余的" : NULL);
}

void http_call_end(struct http_call *call)
{
    if (call->is_open && call->state != NULL) call->upload->close(call->state);
    if (call->observed != NULL) call->observer->release(call->observed);
    forget_reply(&call->reply);
    forget_body(call);
    if (call->over != NULL) call->over(call->over_ctx);
    wiped_buf_fini(&call->text);
    *call = (struct http_call){0};
}

enum http_call_taken http_call_take(struct http_call *call, struct bytes some)
{
    if (call->route != NULL && some.n > call->body_max - call->received) {
        refuse_body(call);
    } else if (call->route != NULL) {
        const enum gz_err e = call->upload != NULL ? buf_add(&call->body, some) : keep(call, some);
        call->received += some.n;
        if (e != GZ_OK) http_call_refuse(call, e);
    }
    if (call->route != NULL)
        return call->upload != NULL && call->body.n >= HTTP_PIECE_SIZE ? HTTP_CALL_PIECE
                                                                       : HTTP_CALL_GO_ON;
    call->discarded += some.n;
    return !call->head.is_chunked || call->discarded <= DISCARD_MAX ? HTTP_CALL_GO_ON
                                                                    : HTTP_CALL_HANG_UP;
}

/* The reply, where it is set, is meant. */
static enum gz_err take_piece(struct http_call *call, const struct http_request *r)
{
    const struct http_upload *u = call->upload;
    if (!call->is_open) {
        call->is_open = true;
        TRY(u->open(call->o->ctx, r, &call->reply, &call->state));
    }
    if (call->reply.status != 0 || call->body.n == 0) return GZ_OK;
    const enum gz_err e = u->take(call->state, buf_bytes(&call->body), &call->reply);
    call->body.n = 0;
    return e;
}

static const struct http_observer *_Atomic process_observer;

void http_set_observer(const struct http_observer *observer)
{
    process_observer = observer;
}

static void refuse_on_error(struct http_call *call, enum gz_err e)
{
    if (e == GZ_OK) return;
    log_line(LOG_DEBUG, "http", "refused code=%s request_id=%s", err_name(e), call->request_id);
    http_call_refuse(call, e);
    call->request.body = (struct bytes){0}; /* The refusal has freed it. */
}

void http_call_finish(struct http_call *call, enum gz_err e)
{
    refuse_on_error(call, e);
    if (call->observed != NULL)
        refuse_on_error(call,
                        call->observer->answered(call->observed, &call->request, &call->reply));
}

bool http_call_run(struct http_call *call)
{
    struct http_request *r = &call->request;
    *r = (struct http_request){.method = call->route->method,
                               .path = bytes_str(call->head.path),
                               .id = call->request_id,
                               .declared = call->head.length,
                               .internal = call};
    if (call->observer == NULL) call->observer = process_observer;
    const struct http_observer *observer = call->observer;
    enum gz_err                 e = observer == NULL ? GZ_OK : observer->enter(&call->observed);
    if (e == GZ_OK && call->upload != NULL) e = take_piece(call, r);
    const bool is_refused = e != GZ_OK || call->reply.status != 0;
    const bool is_handled = !is_refused && call->has_all;
    const bool is_later = is_handled && call->upload != NULL && call->upload->answers_later;
    if (is_refused) call->route = NULL;
    if (is_handled) {
        if (call->upload == NULL) r->body = buf_bytes(&call->body);
        r->upload = call->state;
        e = call->route->handler(call->o->ctx, r, &call->reply);
    }
    if (observer != NULL) observer->leave();
    if (is_later) return false;
    if ((is_refused || is_handled) && !call->is_postponed) http_call_finish(call, e);
    return true;
}

const char *http_query(const struct http_request *r, const char *name)
{
    const struct http_call *call = r->internal;
    return http_parameter_find(&call->head.query, name);
}

const char *http_header(const struct http_request *r, const char *name)
{
    const struct http_call *call = r->internal;
    return http_field_find(&call->head.fields, name);
}

const struct http_head *http_request_head(const struct http_request *r)
{
    const struct http_call *call = r->internal;
    return &call->head;
}

void http_when_over(const struct http_request *r, void (*over)(void *ctx), void *ctx)
{
    struct http_call *call = r->internal;
    assert(call->over == NULL);
    call->over = over;
    call->over_ctx = ctx;
}
