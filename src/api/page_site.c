#include "api/page_site.h"

#include <stdio.h>
#include <string.h>

#include "api/page_files.h"
#include "base/beijing.h"
#include "base/date.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "litigation/working_day.h"

/* --- answers ---------------------------------------------------------------------------------- */

enum gz_err page_write_json(struct http_reply *reply, int status, const json_t *answer)
{
    DEFER(json_unref) json_t *none = json_object();
    const json_t             *j = answer == NULL ? none : answer;
    const size_t              n = json_dumpb(j, NULL, 0, JSON_COMPACT);
    if (n == 0) return GZ_MEMORY;
    reply->status = status;
    reply->content_type = status < 400 ? "application/json" : "application/problem+json";
    reply->body.n = 0;
    TRY(buf_reserve(&reply->body, n));
    reply->body.n = json_dumpb(j, (char *)reply->body.p, n, JSON_COMPACT);
    return GZ_OK;
}

static enum gz_err write_problem(struct http_reply *reply, int status, const char *code,
                                 struct bytes detail)
{
    DEFER(json_unref)
    json_t *j =
        json_pack("{s:i, s:s, s:s%}", "status", status, "code", code, "detail", detail.p, detail.n);
    return j == NULL ? GZ_MEMORY : page_write_json(reply, status, j);
}

static enum gz_err refuse_call(struct http_reply *reply, int status, const char *code,
                               const char *why)
{
    return write_problem(reply, status, code, bytes_str(why));
}

enum gz_err page_write_error(struct http_reply *reply, enum gz_err e, const struct buf *why)
{
    const struct bytes detail = why->n > 0 ? buf_bytes(why) : bytes_str(err_sentence(e));
    return write_problem(reply, err_status(e), err_name(e), detail);
}

/* --- sessions --------------------------------------------------------------------------------- */

/* The value of this cookie among those of the request; empty: it has none. */
static struct bytes cookie_of(const struct http_request *r, const char *name)
{
    const size_t n = strlen(name);
    const char  *at = http_header(r, "Cookie");
    while (at != NULL) {
        at += strspn(at, "; ");
        if (strncmp(at, name, n) == 0 && at[n] == '=') {
            const char *value = at + n + 1;
            return (struct bytes){(const uint8_t *)value, strcspn(value, ";")};
        }
        at = strchr(at, ';');
    }
    return (struct bytes){0};
}

static enum gz_err set_cookie(const struct page_site *s, const char *value,
                              struct http_reply *reply)
{
    return buf_add_all(&reply->fields, "Set-Cookie: ", s->cookie, "=", value, "; Path=", s->prefix,
                       "; HttpOnly; SameSite=Strict", s->is_https ? "; Secure" : "",
                       value[0] == 0 ? "; Max-Age=0" : "", "\r\n");
}

static json_t *session_json(const struct page_site *s, const struct account *who,
                            const struct page_session *session, struct time now)
{
    const struct bytes house = s->house.name(s->house.ctx, who);
    char               day[DATE_TEXT_SIZE];
    return json_pack("{s:s, s:s, s:s, s:s, s:s%, s:s, s:s, s:s}", "user", who->name, "person",
                     who->person, "role", account_role_name(who->role), "role_label",
                     account_role_label(who->role), "house", house.p, house.n, "place", who->branch,
                     "csrf", session->csrf, "today", date_encode(date_in_beijing(now), day));
}

/* A page of somebody else's may make a browser send this, with our cookie: browsers say so. */
static bool is_from_elsewhere(const struct http_request *r)
{
    const char *site = http_header(r, "Sec-Fetch-Site");
    return site != NULL && strcmp(site, "same-origin") != 0 && strcmp(site, "none") != 0;
}

static enum gz_err sign_in(const struct page_site *s, const struct http_request *r,
                           struct http_reply *reply)
{
    DEFER(json_unref) json_t  *request = json_loadb((const char *)r->body.p, r->body.n, 0, NULL);
    DEFER(buf_fini) struct buf why = {0};
    const struct time          now = clock_now();
    struct page_session        session;
    struct account             who;
    char                       cookie[PAGE_COOKIE_SIZE];
    const enum gz_err          e = s->people.sign_in(s->people.ctx, request, now, &who, &why);
    if (e != GZ_OK) return page_write_error(reply, e, &why);
    page_session_end(s->sessions, cookie_of(r, s->cookie));
    page_session_begin(s->sessions, who.id, now, cookie, &session);
    DEFER(json_unref) json_t *answer = session_json(s, &who, &session, now);
    TRY(set_cookie(s, cookie, reply));
    explicit_bzero(cookie, sizeof cookie);
    return answer == NULL ? GZ_MEMORY : page_write_json(reply, 200, answer);
}

static enum gz_err sign_out(const struct page_site *s, const struct http_request *r,
                            struct http_reply *reply)
{
    page_session_end(s->sessions, cookie_of(r, s->cookie));
    TRY(set_cookie(s, "", reply));
    return page_write_json(reply, 200, NULL);
}

/* --- who asks --------------------------------------------------------------------------------- */

/* GZ_DENIED: the refusal is written. */
static enum gz_err admit_caller(const struct page_site *s, const struct http_request *r,
                                struct time now, struct account *who, struct page_session *session,
                                struct http_reply *reply)
{
    const char       *token = http_header(r, "X-Csrf-Token");
    const bool        is_attended = http_header(r, "X-Unattended") == NULL;
    const enum gz_err e = (is_attended ? page_session_find : page_session_look)(
        s->sessions, cookie_of(r, s->cookie), now, session);
    if (e != GZ_OK || s->people.get(s->people.ctx, session->who, who) != GZ_OK) {
        TRY(refuse_call(reply, 401, "signed_out", "请登录"));
        return GZ_DENIED;
    }
    if (strcmp(r->method, "GET") == 0) return GZ_OK;
    if (token != NULL && strcmp(token, session->csrf) == 0) return GZ_OK;
    TRY(refuse_call(reply, 403, "csrf", "这一步不是从本页面发出的：请刷新页面再试"));
    return GZ_DENIED;
}

static enum gz_err check_role(unsigned roles, const struct account *who, struct http_reply *reply)
{
    if (roles == 0 || (roles & PAGE_ROLE(who->role)) != 0) return GZ_OK;
    TRY(refuse_call(reply, 403, "role", "这一步不由您的角色办理"));
    return GZ_DENIED;
}

enum gz_err page_site_admit(struct page_site *s, const struct http_request *r, unsigned roles,
                            struct account *who, struct http_reply *reply)
{
    struct page_session session;
    TRY(page_add_fields(reply, "no-store"));
    TRY(admit_caller(s, r, clock_now(), who, &session, reply));
    return check_role(roles, who, reply);
}

/* --- operations ------------------------------------------------------------------------------- */

/* What a handler has to look at: what lies below a path with a slash at its end, or the one name
 * for which a star stands. */
static bool is_route(const struct page_route *route, const struct http_request *r,
                     struct bytes path, struct bytes *rest)
{
    const struct bytes own = bytes_str(route->path);
    const size_t       star = bytes_find(own, '*');
    *rest = (struct bytes){0};
    if (strcmp(route->method, r->method) != 0) return false;
    if (star == own.n && own.p[own.n - 1] != '/') return bytes_eq(path, own);
    if (!bytes_starts(path, bytes_slice(own, 0, star)) || path.n <= star) return false;
    *rest = bytes_slice(path, star, path.n);
    if (star == own.n) return true;
    const size_t name = bytes_find(*rest, '/');
    const bool   is_it =
        name > 0 && bytes_eq(bytes_slice(*rest, name, rest->n), bytes_slice(own, star + 1, own.n));
    *rest = bytes_slice(*rest, 0, name);
    return is_it;
}

/* The longest path wins. */
static const struct page_route *find_route(const struct page_site *s, const struct http_request *r,
                                           struct bytes path, void **ctx, struct bytes *rest)
{
    const struct page_route *best = NULL;
    for (size_t i = 0; i < s->parts_n; i++)
        for (size_t k = 0; k < s->parts[i].n; k++) {
            const struct page_route *route = &s->parts[i].list[k];
            struct bytes             behind;
            if (!is_route(route, r, path, &behind)) continue;
            if (best != NULL && strlen(best->path) >= strlen(route->path)) continue;
            best = route;
            *rest = behind;
            *ctx = s->parts[i].ctx;
        }
    return best;
}

static enum gz_err run_route(const struct page_route *route, void *ctx, struct page_call *call)
{
    const struct http_request *r = call->request;
    DEFER(json_unref) json_t  *body = json_loadb((const char *)r->body.p, r->body.n, 0, NULL);
    DEFER(json_unref) json_t  *answer = NULL;
    if (r->body.n > 0 && !json_is_object(body))
        return refuse_call(call->reply, 400, "json", "请求体须是一个 JSON 对象");
    call->body = body;
    const enum gz_err e = route->handler(ctx, call, &answer);
    if (e != GZ_OK) return page_write_error(call->reply, e, &call->why);
    return call->reply->status != 0 ? GZ_OK : page_write_json(call->reply, 200, answer);
}

static enum gz_err run_call(const struct page_site *s, const struct http_request *r,
                            struct bytes path, struct http_reply *reply)
{
    struct page_call         call = {.request = r, .now = clock_now(), .reply = reply};
    struct page_session      session;
    void                    *ctx = NULL;
    const struct page_route *route = find_route(s, r, path, &ctx, &call.rest);
    TRY(admit_caller(s, r, call.now, &call.who, &session, reply));
    if (bytes_eq(path, BYTES_LIT("session"))) {
        DEFER(json_unref) json_t *answer = session_json(s, &call.who, &session, call.now);
        return page_write_json(reply, 200, answer);
    }
    if (route == NULL) return refuse_call(reply, 404, "missing", "没有这个地址");
    TRY(check_role(route->roles, &call.who, reply));
    call.house = s->house.name(s->house.ctx, &call.who);
    const enum gz_err e = run_route(route, ctx, &call);
    buf_fini(&call.why);
    return e;
}

enum gz_err page_site_handle(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    const struct page_site *s = ctx;
    const struct bytes      path = bytes_slice(r->path, strlen(s->prefix), r->path.n);
    const bool              is_post = strcmp(r->method, "POST") == 0;
    TRY(page_add_fields(reply, "no-store"));
    if (is_post && is_from_elsewhere(r))
        return refuse_call(reply, 403, "origin", "不接受其他网页发来的请求");
    if (is_post && bytes_eq(path, BYTES_LIT("session"))) return sign_in(s, r, reply);
    if (is_post && bytes_eq(path, BYTES_LIT("session/end"))) return sign_out(s, r, reply);
    const enum gz_err e = run_call(s, r, path, reply);
    return e == GZ_DENIED && reply->status != 0 ? GZ_OK : e;
}
