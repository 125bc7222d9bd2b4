#include "api/command_socket_auth.h"

#include "api/socket_command_helpers.h"
#include "api/sensitive_action_checks.h"
#include "app/audit_note.h"
#include "app/people/second_factor.h"
#include "base/refusal.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static thread_local const struct account                 *admitted_person;
static thread_local const struct command_auth_middleware *passed_gate;

const struct command_auth_middleware *command_auth_current_middleware(void)
{
    return passed_gate;
}

const struct account *command_auth_signed_in_account(void)
{
    return admitted_person;
}

struct permission_request command_auth_permit(const struct account *who, enum act act)
{
    const struct page_house  *house = &passed_gate->organisation;
    struct permission_request permit = account_build_permission_request(who, act);
    permit.head_branch = house->name(house->ctx, permission_requester_unit(&permit));
    return permit;
}

static struct bytes command_session_token(const struct http_request *r)
{
    const char *token = http_header(r, "X-Session");
    return bytes_str(token == NULL ? "" : token);
}

static bool is_user_in_request_enrolled_in_2fa(const struct command_auth_middleware *g,
                                               const json_t                         *body)
{
    DEFER(db_close) struct db *db = NULL;
    const struct bytes         user = command_request_string_field(body, "user");
    struct staff_member        s;
    return some_users_sign_in_with_totp() && user.n > 0 && db_session_open(g->pool, &db) == GZ_OK &&
           staff_account_get(db, user, &s) == GZ_OK && staff_has_second_factor(&s);
}

static enum gz_err begin_command_session(const struct command_auth_middleware *g,
                                         const struct http_request *r, json_t **answer,
                                         struct buf *why)
{
    DEFER(json_unref) json_t *body = json_parse(r->body);
    const struct time         now = clock_now();
    struct login_session      session;
    struct account            who;
    char                      token[PAGE_COOKIE_SIZE];
    TRY(route_find(g->listener, r, body, &(struct routed){0}));
    people_refresh();
    if (!people_are_named() && !is_user_in_request_enrolled_in_2fa(g, body))
        return refuse(why, GZ_CONFLICT, "尚未启用实名管理，无须登录：请在各命令中使用 --user");
    DB_SESSION(db, g->pool);
    TRY(command_authenticate_user(db, body, now, &who, why));
    audit_note_set_account(&who);
    TRY(login_session_begin(db, g->listener, &who, BYTES_LIT(""), now, token, &session));
    *answer = json_pack("{ss ss}", "session", token, "person", who.person);
    return GZ_OK;
}

static enum gz_err handle_command_sign_in(void *ctx, const struct http_request *r,
                                          struct http_reply *reply)
{
    DEFER(json_unref) json_t  *answer = NULL;
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err          e = begin_command_session(ctx, r, &answer, &why);
    return command_write_reply(e, answer, &why, reply);
}

static enum gz_err refuse_command(struct http_reply *reply, int status, const char *code,
                                  const char *detail)
{
    TRY(page_write_problem(reply, status, code, bytes_str(detail), NULL));
    return GZ_DENIED;
}

static enum gz_err identify_command_user(const struct command_auth_middleware *g, struct db *db,
                                         struct page_call *call)
{
    struct login_session session;
    TRY(login_session_find(db, g->listener, command_session_token(call->request), call->now,
                           &session));
    TRY(account_get_by_id(db, session.row.user_id, &call->who));
    if (call->who.is_disabled) return GZ_MISSING;
    return login_session_read_security_state(db, &session, &call->who, &call->security_state);
}

static enum gz_err handle_command_sign_out(void *ctx, const struct http_request *r,
                                           struct http_reply *reply)
{
    const struct command_auth_middleware *g = ctx;
    struct page_call                      call = {.request = r, .now = clock_now()};
    TRY(route_find(g->listener, r, NULL, &(struct routed){0}));
    DB_SESSION(db, g->pool);
    if (identify_command_user(g, db, &call) == GZ_OK) audit_note_set_account(&call.who);
    TRY(login_session_end(db, command_session_token(r)));
    return page_write_json(reply, 200, NULL);
}

/* A command that asks for no user, such as `find`, does not know of sub-branches. */
static bool route_covers_all_sub_branches(const struct route *route)
{
    return route->asks == ASKS_NOTHING;
}

static enum gz_err require_session(const struct command_auth_middleware *g, struct page_call *call)
{
    DB_SESSION(db, g->pool);
    const enum gz_err e = identify_command_user(g, db, call);
    if (e != GZ_MISSING) return e;
    return refuse_command(call->reply, 401, "signed_out", "请先用 guzheng sign-in 登录");
}

static enum gz_err authorise_signed_in_person(const struct command_auth_middleware *g,
                                              const struct route *route, struct page_call *call)
{
    TRY(require_session(g, call));
    audit_note_set_account(&call->who);
    call->permit = command_auth_permit(&call->who, route->act);
    if (!account_role_allows(&call->who, route->act))
        return refuse_command(call->reply, 403, "role", permission_refusal(route->act));
    if (route_covers_all_sub_branches(route) &&
        !permission_target_is_in_scope(&call->permit, &(struct permission_target){0}))
        return refuse_command(call->reply, 403, "role",
                              "本命令涉及全部机构的数据：支行人员请在页面办理");
    return sensitive_action_check_prerequisites(g->pool, call, &call->security_state);
}

/* Checks a command's session and permission. The robots' requests and the status request, which
 * monitoring tools poll, need no session. GZ_DENIED: the error response is already in the reply. */
static enum gz_err check_command_access(const struct command_auth_middleware *g,
                                        struct page_call                     *call)
{
    const struct http_request *r = call->request;
    DEFER(json_unref) json_t  *body = json_parse(r->body);
    struct routed              found;
    if (route_find(g->listener, r, body, &found) != GZ_OK) {
        people_refresh();
        return people_are_named() ? GZ_MISSING : GZ_OK;
    }
    const enum act act = found.route->act;
    call->body = body;
    if (act != ACT_ROBOT_WORK && act != ACT_STATUS) {
        people_refresh();
        if (people_are_named()) TRY(authorise_signed_in_person(g, found.route, call));
        else if (is_user_in_request_enrolled_in_2fa(g, body)) TRY(require_session(g, call));
    }
    /* Note for the audit log that access is granted, since no permission check will follow. Backups
     * are skipped, because their transaction must not write to the audit log. */
    if (found.route->asks == ASKS_NOTHING && act != ACT_BACKUP) audit_note_mark_access_granted();
    return GZ_OK;
}

/* Picks the handler as the HTTP server does: an exact path, or else the longest prefix. */
static http_handler find_handler_for_command_path(const struct http_options *o,
                                                  const struct http_request *r)
{
    http_handler best = NULL;
    size_t       longest = 0;
    for (size_t i = 0; i < o->routes_n; i++) {
        const struct bytes prefix = bytes_str(o->routes[i].prefix);
        const bool         fits = bytes_ends(prefix, BYTES_LIT("/")) ? bytes_starts(r->path, prefix)
                                                                     : bytes_eq(r->path, prefix);
        if (!fits || prefix.n < longest || strcmp(o->routes[i].method, r->method) != 0) continue;
        best = o->routes[i].handler;
        longest = prefix.n;
    }
    return best;
}

static enum gz_err authorise_and_run_command(void *ctx, const struct http_request *r,
                                             struct http_reply *reply)
{
    const struct command_auth_middleware *g = ctx;
    const http_handler handler = find_handler_for_command_path(&g->wrapped_options, r);
    struct page_call   call = {.request = r, .now = clock_now(), .reply = reply};
    if (handler == NULL) return GZ_MISSING;
    passed_gate = g;
    enum gz_err e = check_command_access(g, &call);
    if (e != GZ_OK)
        return reply->status != 0 ? GZ_OK : command_write_reply(e, NULL, &call.why, reply);
    admitted_person = call.who.id == 0 ? NULL : &call.who;
    e = handler(g->wrapped_options.ctx, r, reply);
    admitted_person = NULL;
    return e;
}

enum gz_err command_auth_open_server(struct command_auth_middleware *g,
                                     const struct http_options *o, struct http_server **out)
{
    struct http_options outer = *o;
    assert(o->routes_n + 2 <= COMMAND_ROUTES_MAX && o->uploads_n == 0);
    g->wrapped_options = *o;
    for (size_t i = 0; i < o->routes_n; i++) {
        g->routes[i] = o->routes[i];
        g->routes[i].handler = authorise_and_run_command;
    }
    g->routes[outer.routes_n++] =
        (struct http_route){"POST", "/control/session", handle_command_sign_in, 0};
    g->routes[outer.routes_n++] =
        (struct http_route){"POST", "/control/session/end", handle_command_sign_out, 0};
    outer.routes = g->routes;
    outer.ctx = g;
    return http_server_open(&outer, out);
}
