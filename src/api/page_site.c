#include "api/page_site.h"

#include <string.h>

#include "api/audit_request.h"
#include "api/download_token.h"
#include "api/file_preview_and_download.h"
#include "api/request_limits.h"
#include "api/embedded_web_files.h"
#include "api/web_request_metrics.h"
#include "api/sensitive_action_checks.h"
#include "api/sign_in_limiter.h"
#include "app/audit_note.h"
#include "app/loan/opened_rows.h"
#include "app/outage.h"
#include "app/litigation/import/case_import.h"
#include "app/people/export_approval.h"
#include "app/people/field_unmasking_limit.h"
#include "app/people/second_factor.h"
#include "app/people/staff_ldap.h"
#include "app/people/staff_account_reminders.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/disk_room.h"
#include "host/error_text.h"
#include "host/host.h"
#include "host/http_public.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "litigation/reference_data.h"
#include "store/people/bank_identity.h"

/* --- writing JSON and error responses --------------------------------------------------------- */

enum gz_err page_write_json(struct http_reply *reply, int status, const json_t *answer)
{
    DEFER(json_unref) json_t *none = json_object();
    reply->body.n = 0;
    TRY(json_add_text(answer == NULL ? none : answer, &reply->body));
    reply->status = status;
    reply->content_type = status < 400 ? "application/json" : "application/problem+json";
    return GZ_OK;
}

enum gz_err page_write_problem(struct http_reply *reply, int status, const char *code,
                               struct bytes detail, json_t *extra_fields)
{
    DEFER(json_unref) json_t *j =
        json_pack("{s:i, s:s, s:s%}", "status", status, "code", code, "detail", detail.p, detail.n);
    if (j == NULL || (extra_fields != NULL && json_object_update(j, extra_fields) != 0))
        return GZ_MEMORY;
    return page_write_json(reply, status, j);
}

/* Replies with HTTP 503 for a database outage. Use it only if the request has changed nothing,
 * because the web UI retries automatically. If the database has lost committed data, the reply has
 * a different error code, since waiting will not help. */
static enum gz_err refuse_for_database_outage(struct http_reply *reply)
{
    const char *sentence = outage_sentence();
    const bool  passes = outage_database_health().state != DB_SERVER_LOST_COMMITS;
    reply->retry_after_s = OUTAGE_RETRY_S;
    return page_write_problem(reply, 503, passes ? "database_outage" : err_name(GZ_BUSY),
                              bytes_str(sentence != NULL ? sentence : error_text(GZ_BUSY)), NULL);
}

/* Appends a refusal without its hints at a command's options, such as " (--file FILE.pdf)". */
static enum gz_err add_refusal_without_options(struct bytes why, struct buf *out)
{
    for (size_t at = 0; at < why.n; at++) {
        const struct bytes rest = bytes_slice(why, at, why.n);
        if (bytes_starts(rest, BYTES_LIT(" (--"))) at += bytes_find(rest, ')');
        else TRY(buf_add_byte(out, why.p[at]));
    }
    return GZ_OK;
}

enum gz_err page_write_error(struct http_reply *reply, enum gz_err e, struct bytes why)
{
    if (outage_explains(e)) {
        reply->retry_after_s = OUTAGE_RETRY_S;
        return page_write_problem(
            reply, 503, err_name(GZ_BUSY),
            BYTES_LIT("数据库在办理过程中断开。恢复后请先确认是否已办理成功，未成功的请重新办理。"),
            NULL);
    }
    if (disk_is_full_and_explains(e))
        return page_write_problem(reply, 503, err_name(GZ_BUSY), BYTES_LIT(DISK_IS_FULL), NULL);
    DEFER(buf_fini) struct buf detail = {0};
    const char                *trouble = e == GZ_BUSY && why.n == 0 ? outage_sentence() : NULL;
    if (trouble != NULL) why = bytes_str(trouble);
    TRY(add_refusal_without_options(why.n > 0 ? why : bytes_str(error_text(e)), &detail));
    return page_write_problem(reply, err_status(e), err_name(e), buf_bytes(&detail), NULL);
}

/* --- session cookies, sign-in and sign-out ---------------------------------------------------- */

/* Returns the value of the request's cookie with this name; empty if there is none. */
static struct bytes request_cookie_value(const struct http_request *r, const char *name)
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

static enum gz_err set_session_cookie(const struct page_site *s, const char *value,
                                      struct http_reply *reply)
{
    return buf_add_all(&reply->fields, "Set-Cookie: ", s->cookie_name, "=", value,
                       "; Path=", s->prefix, "; HttpOnly; SameSite=Strict",
                       s->is_https ? "; Secure" : "", value[0] == 0 ? "; Max-Age=0" : "", "\r\n");
}

/* Lists the actions in this web UI that the user's role permits. */
static json_t *allowed_actions_json(const struct page_site *s, const struct account *who)
{
    json_t *list = json_array();
    bool    is_here[ACTS] = {false};
    for (size_t i = 0; i < route_table_n; i++)
        if ((route_table[i].doors & s->listener) != 0) is_here[route_table[i].act] = true;
    for (enum act act = ACT_NONE + 1; act < ACTS; act++)
        if (is_here[act] && account_role_allows(who, act))
            (void)json_array_append_new(list, json_string(permission_of(act)->name));
    return list;
}

static json_t *session_json(const struct page_site *s, const struct account *who,
                            const struct login_session *session, struct time now)
{
    const struct bytes         organisation = s->house.name(s->house.ctx, bytes_str(who->branch));
    const struct bank_identity bank = bank_identity_now();
    return JSON_OBJECT_OF(
        PUT("user", who->name), PUT("person", who->person), PUT("role", role_name(who->role)),
        PUT("role_label", role_label(who->role)), PUT("house", organisation),
        PUT("place", who->branch), PUT("csrf", session->csrf), PUT("today", date_in_beijing(now)),
        PUT("holidays_until", (int64_t)reference_data_last_year(reference_data_now())),
        PUT_IF(s->listener == AT_CUSTOMER_PAGES && bank.hotline[0] != 0, "hotline",
               bytes_str(bank.hotline)),
        PUT("may", allowed_actions_json(s, who)));
}

static bool is_staff_web_ui(const struct page_site *s)
{
    return s->listener == AT_BANK_PAGES || s->listener == AT_COURT_PAGES;
}

struct session_notices {
    json_t *sentences;
    json_t *links; /* For a sentence, the page on which its matter is settled. */
};

static enum gz_err add_import_notice(struct db *db, const struct account *who,
                                     struct session_notices n)
{
    const size_t at = json_array_size(n.sentences);
    TRY(case_import_remind(db, who, n.sentences));
    const char *sentence = json_string_value(json_array_get(n.sentences, at));
    if (sentence == NULL) return GZ_OK;
    return json_object_set_new(n.links, sentence, json_string("/suits/import")) == 0 ? GZ_OK
                                                                                     : GZ_MEMORY;
}

static enum gz_err add_bank_warning_banners(const struct page_site *s, struct db *db,
                                            const struct account *who, struct time now,
                                            struct session_notices n)
{
    struct permission_request decider = account_build_permission_request(who, ACT_EXPORT_ALLOW);
    decider.head_branch = s->house.name(s->house.ctx, permission_requester_unit(&decider));
    if (account_role_allows(who, ACT_ACCOUNT_ASK))
        TRY(add_unmasking_limit_warnings(db, now, n.sentences));
    if (account_role_allows(who, ACT_SUIT_CONFIRM)) TRY(add_import_notice(db, who, n));
    return account_role_allows(who, ACT_EXPORT_ALLOW)
               ? export_add_approval_reminder(db, &decider, now, n.sentences)
               : GZ_OK;
}

static enum gz_err reply_with_session_info(const struct page_site *s, const struct account *who,
                                           const struct login_session *session, struct time now,
                                           struct http_reply *reply)
{
    DEFER(json_unref) json_t *answer = session_json(s, who, session, now), *notices = json_array();
    DEFER(json_unref) json_t *links = json_object();
    DB_SESSION(db, s->pool);
    if (answer == NULL) return GZ_MEMORY;
    if (is_staff_web_ui(s)) TRY(staff_add_account_reminders(db, who, now, notices));
    if (s->listener == AT_BANK_PAGES)
        TRY(add_bank_warning_banners(s, db, who, now, (struct session_notices){notices, links}));
    if (json_array_size(notices) > 0) json_object_set(answer, "notices", notices);
    if (json_object_size(links) > 0) json_object_set(answer, "notice_links", links);
    return page_write_json(reply, 200, answer);
}

/* Returns whether the browser reports that another site caused this request. Such a request could
 * carry our cookie. */
static bool is_cross_site_request(const struct http_request *r)
{
    const char *site = http_header(r, "Sec-Fetch-Site");
    return site != NULL && strcmp(site, "same-origin") != 0 && strcmp(site, "none") != 0;
}

static enum gz_err refuse_cross_site(struct http_reply *reply)
{
    return page_write_problem(reply, 403, "origin", BYTES_LIT("不接受其他网页发来的请求"), NULL);
}

/* Counts a sign-in or sign-out against the route's rate limit. The limit applies per account, or
 * per IP address if `who` is NULL. GZ_DENIED: the error response is already in the reply. */
static enum gz_err rate_limit_sign_in_or_out(const struct page_site    *s,
                                             const struct http_request *r,
                                             const struct account *who, struct http_reply *reply)
{
    struct page_call call = {.request = r, .now = clock_now(), .reply = reply};
    struct routed    found;
    TRY(route_find(s->listener, r, NULL, &found));
    if (who != NULL) {
        call.who = *who;
        audit_note_set_account(who);
    }
    DEFER(request_limit_check_fini) struct request_limit_check budget = {
        s->listener, s->pool, &call, .kind = found.route->budget};
    return request_limits_admit(&budget);
}

/* Checks a sign-in's credentials. If the limiter of sign-in attempts (sign_in_limiter.h) refuses,
 * it writes the refusal into the reply itself. */
static enum gz_err check_credentials(const struct page_site *s, struct page_call *call)
{
    const struct http_request *r = call->request;
    if (r->body.n > SIGN_IN_BODY_MAX)
        return refuse(&call->why, GZ_LIMIT, "填写的内容过长，请核对后重新登录。");
    DEFER(json_unref) json_t   *body = json_parse(r->body);
    struct rate_limited_sign_in pass =
        sign_in_limiter_classify_attempt(s->listener, r, body, call->now);
    if (s->is_ticket_sign_in_only && pass.method != SIGN_IN_PHONE_TICKET)
        return refuse(&call->why, GZ_DENIED,
                      "本页不能用密码登录。请从手机银行进入，或者到贷款的支行办理。");
    TRY(sign_in_limiter_admit_attempt(&pass, call->reply));
    enum gz_err e =
        s->authenticator.sign_in(s->authenticator.ctx, body, call->now, &call->who, &call->why);
    /* Refuse an account that signs in too often, even with the right password, because every
     * sign-in costs a database write. The refusal counts as a failed attempt from the client's
     * network. */
    if (e == GZ_OK) e = rate_limit_sign_in_or_out(s, r, &call->who, call->reply);
    return sign_in_limiter_finish_attempt(&pass, e, call->reply);
}

static enum gz_err sign_in(const struct page_site *s, const struct http_request *r,
                           struct http_reply *reply)
{
    const struct time    now = clock_now();
    struct page_call     call = {.request = r, .now = now, .reply = reply};
    struct login_session session;
    char                 cookie[PAGE_COOKIE_SIZE];
    /* Sign-in is refused during a database outage, because a wrong password could not be
     * counted. */
    if (outage_is_on()) return refuse_for_database_outage(reply);
    DB_SESSION(db, s->pool);
    enum gz_err                e = check_credentials(s, &call);
    DEFER(buf_fini) struct buf why = call.why;
    const struct account       who = call.who;
    if (e == GZ_OK)
        e = login_session_begin(db, s->listener, &who, request_cookie_value(r, s->cookie_name), now,
                                cookie, &session);
    const bool is_answered = reply->status != 0;
    if (!is_answered && outage_explains(e)) return refuse_for_database_outage(reply);
    if (e == GZ_DENIED || e == GZ_BUSY) web_metrics_count_refused_sign_in(s->listener);
    if (e != GZ_OK) return is_answered ? GZ_OK : page_write_error(reply, e, buf_bytes(&why));
    audit_note_set_account(&who);
    TRY(set_session_cookie(s, cookie, reply));
    explicit_bzero(cookie, sizeof cookie);
    e = reply_with_session_info(s, &who, &session, now, reply);
    return outage_explains(e) ? refuse_for_database_outage(reply) : e;
}

static void free_caller_data(struct page_call *call)
{
    if (call->caller_data.data != NULL) call->caller_data.free(call->caller_data.data);
    call->caller_data = (struct cached_caller_data){0};
}

static enum gz_err sign_out(const struct page_site *s, const struct http_request *r,
                            struct http_reply *reply)
{
    DB_SESSION(db, s->pool);
    struct login_session                     session;
    DEFER(free_caller_data) struct page_call call = {.request = r, .now = clock_now()};
    const struct bytes                       cookie = request_cookie_value(r, s->cookie_name);
    const enum gz_err found = login_session_find(db, s->listener, cookie, call.now, &session);
    if (found == GZ_OK &&
        s->authenticator.load_account(s->authenticator.ctx, session.row.user_id, &call) == GZ_OK)
        audit_note_set_account(&call.who);
    /* A sign-out with a valid session cookie is always allowed. One with an unknown cookie is
     * rate-limited, and does not write to the database. */
    enum gz_err e = GZ_OK;
    if (found != GZ_MISSING) e = outage_is_on() ? GZ_BUSY : login_session_end(db, cookie);
    else if (rate_limit_sign_in_or_out(s, r, NULL, reply) == GZ_DENIED) return GZ_OK;
    /* The cookie is cleared even if the session could not be ended in the database. */
    if (e != GZ_OK && found == GZ_OK)
        log_line(LOG_WARNING, "pages", "a session is left to expire: %s", err_name(e));
    TRY(set_session_cookie(s, "", reply));
    return page_write_json(reply, 200, NULL);
}

/* --- authenticating the caller ---------------------------------------------------------------- */

static enum gz_err identify_caller(const struct page_site *s, struct page_call *call,
                                   struct login_session *session)
{
    const struct http_request *r = call->request;
    DB_SESSION(db, s->pool);
    TRY(login_session_find(db, s->listener, request_cookie_value(r, s->cookie_name), call->now,
                           session));
    if (strcmp(r->method, "GET") != 0 && outage_is_on()) return GZ_BUSY;
    const enum gz_err e =
        s->authenticator.load_account(s->authenticator.ctx, session->row.user_id, call);
    if (e != GZ_OK) return e == GZ_BUSY ? e : GZ_MISSING;
    if (http_header(r, "X-Unattended") == NULL)
        login_session_record_activity(db, session, call->now);
    return login_session_read_security_state(db, session, &call->who, &call->security_state);
}

static enum gz_err reply_sign_in_required(const struct page_site *s, bool is_session_replaced,
                                          struct http_reply *reply)
{
    if (is_staff_web_ui(s)) people_refresh();
    const char *detail = is_session_replaced ? "本账号已在其他设备登录，请重新登录" : "请登录";
    DEFER(json_unref) json_t *more =
        json_pack("{so* so* so*}", "asks_code",
                  is_staff_web_ui(s) && some_users_sign_in_with_totp() ? json_true() : NULL,
                  "uses_directory", is_staff_web_ui(s) && staff_ldap_is_used() ? json_true() : NULL,
                  "takes_only_tickets", s->is_ticket_sign_in_only ? json_true() : NULL);
    return page_write_problem(reply, 401, is_session_replaced ? "replaced" : "signed_out",
                              bytes_str(detail), more);
}

/* Checks the session and, except for a GET, the CSRF token. GZ_DENIED: the refusal is already in
 * the reply. */
static enum gz_err check_session_and_csrf_token(const struct page_site *s, struct page_call *call,
                                                struct login_session *session)
{
    struct http_reply *reply = call->reply;
    const char        *token = http_header(call->request, "X-Csrf-Token");
    const bool         reads = strcmp(call->request->method, "GET") == 0;
    const enum gz_err  e = identify_caller(s, call, session);
    if (e != GZ_OK) {
        TRY(e == GZ_BUSY ? refuse_for_database_outage(reply)
                         : reply_sign_in_required(s, e == GZ_CONFLICT, reply));
        return GZ_DENIED;
    }
    audit_note_set_account(&call->who);
    if (reads) return GZ_OK;
    if (token != NULL && strcmp(token, session->csrf) == 0) return GZ_OK;
    TRY(page_write_problem(reply, 403, "csrf",
                           BYTES_LIT("该操作不是由本页面发出的：请刷新页面后重试"), NULL));
    return GZ_DENIED;
}

/* Identifies the caller by the token in a download's URL. A download does not extend the session,
 * because somebody else may have the URL. */
static enum gz_err identify_by_download_token(const struct page_site *s, struct page_call *call,
                                              struct login_session *session)
{
    struct hash token;
    TRY(download_token_check(call->request, call->now, &token));
    DB_SESSION(db, s->pool);
    TRY(login_session_find_by_token(db, s->listener, token, call->now, session));
    TRY(s->authenticator.load_account(s->authenticator.ctx, session->row.user_id, call));
    return login_session_read_security_state(db, session, &call->who, &call->security_state);
}

/* Authorises a download by the token in its URL. GZ_DENIED: the refusal is already in the reply. */
static enum gz_err authorise_download_by_token(const struct page_site *s, struct page_call *call,
                                               struct login_session *session)
{
    const enum gz_err e = identify_by_download_token(s, call, session);
    if (e != GZ_OK) {
        TRY(e == GZ_BUSY
                ? refuse_for_database_outage(call->reply)
                : page_write_problem(
                      call->reply, 403, "token",
                      BYTES_LIT("这个下载地址已经失效。请回到原来的页面，再保存一次。"), NULL));
        return GZ_DENIED;
    }
    audit_note_set_account(&call->who);
    return GZ_OK;
}

/* Sets call->permit and checks the caller's role. GZ_DENIED: the refusal is already in the
 * reply. */
static enum gz_err check_caller_role(const struct page_site *s, const struct route *route,
                                     struct page_call *call)
{
    call->permit = account_build_permission_request(&call->who, route->act);
    call->permit.head_branch =
        s->house.name(s->house.ctx, permission_requester_unit(&call->permit));
    if (route_admits(route, call->permit.role))
        return sensitive_action_check_prerequisites(s->pool, call, &call->security_state);
    TRY(route->asks == ASKS_ROLE_WORDS
            ? page_write_problem(call->reply, 403, err_name(GZ_DENIED),
                                 bytes_str(permission_refusal(route->act)), NULL)
            : page_write_problem(call->reply, 403, "role", bytes_str(PERMISSION_REFUSAL), NULL));
    return GZ_DENIED;
}

enum gz_err page_site_identify_caller(const struct page_site *s, struct page_call *call)
{
    struct login_session session;
    audit_request_arrived(s->listener, call->request);
    TRY(page_add_security_headers(call->reply, "no-store"));
    if (strcmp(call->request->method, "GET") != 0 && is_cross_site_request(call->request)) {
        TRY(refuse_cross_site(call->reply));
        return GZ_DENIED;
    }
    const enum gz_err e = check_session_and_csrf_token(s, call, &session);
    /* Frees the cached data about the caller, because it would be outdated by the time the upload
     * has arrived. */
    free_caller_data(call);
    return e;
}

enum gz_err page_site_authorise_upload(struct page_site *s, struct page_call *call)
{
    struct routed found;
    TRY(page_site_identify_caller(s, call));
    TRY(route_find(s->listener, call->request, NULL, &found));
    return check_caller_role(s, found.route, call);
}

/* --- routing an API request to its handler ---------------------------------------------------- */

const struct page_route *page_site_find_handler(const struct page_site *s,
                                                const struct route *route, void **ctx)
{
    for (size_t i = 0; i < s->route_lists_n; i++)
        for (size_t k = 0; k < s->route_lists[i].n; k++) {
            if (!route_is(route, s->route_lists[i].list[k].route)) continue;
            *ctx = s->route_lists[i].ctx;
            return &s->route_lists[i].list[k];
        }
    return NULL;
}

static enum gz_err run_page_handler(const struct page_site *s, const struct route *route,
                                    struct page_call *call)
{
    DEFER(json_unref) json_t *answer = NULL;
    void                     *ctx = NULL;
    const struct page_route  *bound = page_site_find_handler(s, route, &ctx);
    if (bound == NULL) return GZ_MISSING; /* Upload routes have no page handler. */
    if (call->request->body.n > 0 && !json_is_object(call->body))
        return page_write_problem(call->reply, 400, "json", BYTES_LIT("请求体须是一个 JSON 对象"),
                                  NULL);
    audit_note_mark_access_granted();
    const enum gz_err e = bound->handler(ctx, call, &answer);
    if (strcmp(call->request->method, "GET") == 0 && outage_explains(e))
        return refuse_for_database_outage(call->reply);
    if (e != GZ_OK) return page_write_error(call->reply, e, buf_bytes(&call->why));
    return call->reply->status != 0 ? GZ_OK : page_write_json(call->reply, 200, answer);
}

static bool needs_no_sign_in(const struct page_site *s, const struct http_request *r)
{
    struct routed found;
    return route_find(s->listener, r, NULL, &found) == GZ_OK && found.route->act == ACT_OPEN;
}

/* Chooses the request's rate limit by its path alone, so that the limit can be checked before the
 * body is parsed. */
static enum budget_kind rate_limit_kind_of_path(const struct page_site    *s,
                                                const struct http_request *r)
{
    struct routed found;
    if (route_find(s->listener, r, NULL, &found) == GZ_OK) return found.route->budget;
    return is_staff_web_ui(s) ? BUDGET_NONE : BUDGET_READ;
}

static int64_t size_of_files(const struct multipart *files)
{
    int64_t size = 0;
    for (size_t i = 0; files != NULL && i < files->n; i++)
        size += (int64_t)files->part[i].content.n;
    return size;
}

static enum gz_err authorise_and_run_request(const struct page_site    *s,
                                             const struct http_request *r, struct multipart *files,
                                             struct routed *found, struct http_reply *reply)
{
    DEFER(free_caller_data) struct page_call call = {.request = r,
                                                     .now = clock_now(),
                                                     .path_values = found->names,
                                                     .files = files,
                                                     .reply = reply};
    struct login_session                     session;
    const bool                               is_open = needs_no_sign_in(s, r);
    const struct file_view_request view = {file_view_requested_kind(s->listener, r), s->listener,
                                           is_open ? NULL : &session, reply->fields.n};
    if (!is_open)
        TRY(view.kind == FILE_VIEW_DOWNLOAD ? authorise_download_by_token(s, &call, &session)
                                            : check_session_and_csrf_token(s, &call, &session));
    DEFER(request_limit_check_fini) struct request_limit_check budget = {
        s->listener, s->pool, &call, rate_limit_kind_of_path(s, r),
        .upload_bytes = size_of_files(files)};
    TRY(request_limits_admit(&budget));
    DEFER(json_unref) json_t *body = json_parse(r->body);
    if (route_find(s->listener, r, body, found) != GZ_OK ||
        (files != NULL && found->route->act == ACT_SESSION))
        return page_write_problem(reply, 404, "missing", BYTES_LIT("该地址不存在"), NULL);
    call.body = body;
    TRY(check_caller_role(s, found->route, &call));
    if (!is_open && found->route->act == ACT_SESSION)
        return reply_with_session_info(s, &call.who, &session, call.now, reply);
    KEEP_OPENED_ROWS;
    enum gz_err e = run_page_handler(s, found->route, &call);
    if (e == GZ_OK) e = file_view_convert_reply_as_requested(&view, &call);
    buf_fini(&call.why);
    if (e == GZ_OK) request_limits_record_usage(&budget);
    return e;
}

enum gz_err page_site_run_request(const struct page_site *s, const struct http_request *r,
                                  struct multipart *files, struct http_reply *reply)
{
    const int64_t begun_ms = clock_monotonic_ms();
    struct routed found = {0};
    enum gz_err   e = authorise_and_run_request(s, r, files, &found, reply);
    /* No handler has run and so nothing has changed: the page may safely retry after the outage. */
    if (outage_explains(e)) e = refuse_for_database_outage(reply);
    web_metrics_count_request(s->listener, found.route,
                              reply->status != 0 ? reply->status : err_status(e), begun_ms);
    return e == GZ_DENIED && reply->status != 0 ? GZ_OK : e;
}

/* Finds the customer's account, or a party's visit, of which he has one in each case. This is
 * much cheaper than identify_caller, which loads a defendant's case. */
static enum gz_err find_public_caller(const struct page_site *s, const struct http_request *r,
                                      uint64_t *out)
{
    const struct time    now = clock_now();
    struct login_session session;
    struct hash          token;
    DB_SESSION(db, s->pool);
    TRY(download_token_check(r, now, &token) == GZ_OK &&
                file_view_requested_kind(s->listener, r) == FILE_VIEW_DOWNLOAD
            ? login_session_find_by_token(db, s->listener, token, now, &session)
            : login_session_find(db, s->listener, request_cookie_value(r, s->cookie_name), now,
                                 &session));
    *out = (uint64_t)session.row.user_id;
    return GZ_OK;
}

enum gz_err page_site_handle_request(void *ctx, const struct http_request *r,
                                     struct http_reply *reply)
{
    const struct page_site *s = ctx;
    const struct bytes      path = bytes_slice(r->path, strlen(s->prefix), r->path.n);
    const bool              is_post = strcmp(r->method, "POST") == 0;
    uint64_t                caller;
    if (!is_staff_web_ui(s) && find_public_caller(s, r, &caller) == GZ_OK &&
        !http_take_turn(r, caller))
        return GZ_OK;
    TRY(page_add_security_headers(reply, "no-store"));
    if (is_post) audit_request_arrived(s->listener, r);
    if (is_post && is_cross_site_request(r)) return refuse_cross_site(reply);
    if (is_post && bytes_eq(path, BYTES_LIT("session"))) return sign_in(s, r, reply);
    if (is_post && bytes_eq(path, BYTES_LIT("session/end"))) return sign_out(s, r, reply);
    const bool is_download = file_view_requested_kind(s->listener, r) == FILE_VIEW_DOWNLOAD;
    TRY(page_site_run_request(s, r, NULL, reply));
    return is_download ? file_view_error_to_plain_text(reply) : GZ_OK;
}
