#include "cli/bank_client.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/un.h>

#include "base/text.h"
#include "base/wiped_buf.h"
#include "cli/kept_session.h"
#include "cli/read_password.h"
#include "host/error_text.h"
#include "host/host.h"
#include "host/http_client.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "host/json_text.h"

enum {
    CONNECT_TIMEOUT_MS = 5000,
    ASK_EVERY_MS = 10 * 1000, /* the bank, how it gets on */
    ASK_TIMEOUT_MS = 2000,
    PATIENCE_DEFAULT_S = 10 * 60,
    PATIENCE_MAX_S = 24 * 3600,
    ANSWER_MAX = 512 * 1024 * 1024, /* The largest is the preview of a whole bank's import. */
    URL_SIZE = 1024,
    SOCKET_PATH_MAX = sizeof((struct sockaddr_un *)0)->sun_path - 1,
};

static const struct service_words {
    const char *name, *command, *english;
} services[] = {
    [SERVICE_BANK] = {"银行进程", "guzheng bank", "bank"},
    [SERVICE_COURT] = {"受理平台", "guzheng court", "platform"},
    [SERVICE_EITHER] = {"银行进程或受理平台", "guzheng bank 或 guzheng court", "service"},
};

/* Long work is waited for as long as it gets on. */
struct patience {
    struct http_client *http; /* on a connection of its own */
    int64_t             most_ms, every_ms, asked_ms, moved_ms;
    uint64_t            steps, received;
};
struct bank_client {
    const struct service_words *service;
    struct http_client         *http;
    const char                 *socket;
    const char                 *refusal; /* NULL: the usual words */
    struct patience             patience;
    struct buf                  session, reason; /* under `people: named` */
    bool                        has_signed_in;   /* the session is not the kept one */
};

/* --- patience --------------------------------------------------------------------------------- */

static uint64_t ask_steps(struct patience *p)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    if (http_get(p->http, "http://bank/control/progress", ASK_TIMEOUT_MS, URL_SIZE, &a) != GZ_OK)
        return p->steps;
    json_t        *said = json_loadb((const char *)a.body.p, a.body.n, 0, NULL);
    const uint64_t steps = (uint64_t)json_integer_value(json_object_get(said, "steps"));
    json_decref(said);
    return steps;
}

static bool goes_on(void *ctx, uint64_t received)
{
    struct patience *p = ctx;
    const int64_t    now = clock_monotonic_ms();
    if (received != p->received) p->moved_ms = now;
    p->received = received;
    if (now - p->asked_ms < p->every_ms) return true;
    const uint64_t steps = ask_steps(p);
    if (steps != p->steps) p->moved_ms = now;
    p->steps = steps;
    p->asked_ms = clock_monotonic_ms();
    return p->asked_ms - p->moved_ms < p->most_ms;
}

/* At the begin of a call. */
static void be_patient(struct patience *p)
{
    p->asked_ms = p->moved_ms = clock_monotonic_ms();
}

static enum gz_err open_patience(const char *socket, struct patience *p)
{
    const char *text = getenv("GUZHENG_PATIENCE_S");
    uint64_t    s = PATIENCE_DEFAULT_S;
    if (text != NULL && (text_to_u64(bytes_str(text), PATIENCE_MAX_S, &s) != GZ_OK || s == 0)) {
        fputs("guzheng: GUZHENG_PATIENCE_S 须为 1 至 86400 的整数秒\n", stderr);
        return GZ_MALFORMED;
    }
    p->most_ms = (int64_t)s * 1000;
    p->every_ms = p->most_ms / 4 < ASK_EVERY_MS ? p->most_ms / 4 : ASK_EVERY_MS;
    return http_client_new_local(socket, &p->http);
}

/* --- calls ------------------------------------------------------------------------------------ */

const char *bank_client_socket(enum socket_service service, const char *given)
{
    const char *set = given != NULL ? given : getenv("GUZHENG_SOCKET");
    if (set != NULL) return set;
    return service == SERVICE_COURT ? "/run/guzheng/court.sock" : "/run/guzheng/bank.sock";
}

enum gz_err bank_client_open(const char *socket, struct bank_client **out)
{
    return bank_client_open_to(SERVICE_BANK, socket, out);
}

enum gz_err bank_client_open_to(enum socket_service service, const char *socket,
                                struct bank_client **out)
{
    socket = bank_client_socket(service, socket);
    struct bank_client *c = calloc(1, sizeof *c);
    if (c == NULL) return GZ_MEMORY;
    c->service = &services[service];
    c->socket = socket;
    kept_session_read(&c->session);
    enum gz_err e = open_patience(socket, &c->patience);
    if (e == GZ_OK) e = http_client_new_local(socket, &c->http);
    if (e != GZ_OK) {
        if (e != GZ_MALFORMED) fprintf(stderr, "guzheng: 套接字 %s：%s\n", socket, error_text(e));
        bank_client_close(&c);
        return e;
    }
    http_client_watch(c->http, goes_on, &c->patience);
    *out = c;
    return GZ_OK;
}

static bool probe_socket(const char *socket, struct http_answer *out)
{
    DEFER(http_client_free) struct http_client *http = NULL;
    return http_client_new_local(bank_client_socket(SERVICE_BANK, socket), &http) == GZ_OK &&
           http_get(http, "http://bank/control/progress", ASK_TIMEOUT_MS, URL_SIZE, out) == GZ_OK;
}

static bool is_from_standby(const struct http_answer *a)
{
    DEFER(json_unref) json_t *problem = json_loadb((const char *)a->body.p, a->body.n, 0, NULL);
    return json_member_is(problem, "code", "standby");
}

bool bank_client_is_answered(const char *socket)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    return probe_socket(socket, &a) && !is_from_standby(&a);
}

bool bank_client_finds_standby(const char *socket)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    return probe_socket(socket, &a) && is_from_standby(&a);
}

void bank_client_word_refusals(struct bank_client *c, const char *words)
{
    c->refusal = words;
}

void bank_client_close(struct bank_client **c)
{
    if (*c == NULL) return;
    http_client_free(&(*c)->http);
    http_client_free(&(*c)->patience.http);
    wiped_buf_fini(&(*c)->session);
    buf_fini(&(*c)->reason);
    free(*c);
    *c = NULL;
}

/* Why nothing answers at the socket, as far as it can be seen from here. */
static const char *why_silent(const char *socket)
{
    struct stat st;
    if (strlen(socket) > SOCKET_PATH_MAX) return "路径过长";
    if (stat(socket, &st) != 0) return errno == EACCES ? "无权访问" : "不存在";
    return S_ISSOCK(st.st_mode) ? "无响应" : "不是套接字";
}

static void say_silent(const struct bank_client *c)
{
    fprintf(stderr,
            "guzheng: %s无响应：套接字 %s %s。\n"
            "  请确认 %s --config … 正在运行，并用 --socket 或环境变量 GUZHENG_SOCKET "
            "指明其套接字。\n  (no answer from the %s's socket)\n",
            c->service->name, c->socket, why_silent(c->socket), c->service->command,
            c->service->english);
}

/* The bank's refusal in its own words, the detail of the problem document, where it has some. */
static enum gz_err say_refusal(const struct bank_client *c, const struct http_answer *a)
{
    const enum gz_err e = a->status == 401 ? GZ_DENIED : error_of_status(a->status);
    json_t           *problem = json_loadb((const char *)a->body.p, a->body.n, 0, NULL);
    const char       *detail = json_string_value(json_object_get(problem, "detail"));
    if (detail == NULL) detail = error_text(e);
    if (c->refusal != NULL) fprintf(stderr, "guzheng: %s：%s\n", c->refusal, detail);
    else fprintf(stderr, "guzheng: %s未办理 (%d)：%s\n", c->service->name, a->status, detail);
    json_decref(problem);
    return is_from_standby(a) ? GZ_IO : e;
}

static void say_still(const struct bank_client *c)
{
    fprintf(stderr,
            "guzheng: %s在 %lld 秒内无进展，不再等待 (GUZHENG_PATIENCE_S)。"
            "请求可能仍在处理：请查看其日志与磁盘，之后可原样重试，不会重复登记。\n  "
            "(no progress)\n",
            c->service->name, (long long)c->patience.most_ms / 1000);
}

/* What is wrong with an exchange that is no refusal. */
static enum gz_err say_failure(const struct bank_client *c, enum gz_err e)
{
    if (e == GZ_IO) say_silent(c);
    else if (e == GZ_BUSY) say_still(c);
    else if (e == GZ_MALFORMED)
        fprintf(stderr, "guzheng: %s的响应格式不符合预期\n", c->service->name);
    else if (e != GZ_OK)
        fprintf(stderr, "guzheng: %s的响应：%s\n", c->service->name, error_text(e));
    return e;
}

static enum gz_err add_header(struct buf *headers, const char *name, struct bytes value)
{
    if (value.n == 0) return GZ_OK;
    TRY(buf_add_all(headers, name, ": "));
    for (size_t i = 0; i < value.n; i++)
        TRY(buf_addf(headers, text_hex_digit(value.p[i]) >= 0 ? "%c" : "%%%02X", value.p[i]));
    return buf_add_str(headers, "\r\n");
}

/* r has its method, and its body or file. */
static enum gz_err send_once(struct bank_client *c, const char *path, struct http_client_request r,
                             struct bytes code, struct http_answer *out)
{
    DEFER(wiped_buf_fini) struct buf headers = {0};
    char                             url[URL_SIZE];
    const int                        n = snprintf(url, sizeof url, "http://bank%s", path);
    if (n < 0 || (size_t)n >= sizeof url) return GZ_LIMIT;
    if (r.body.n > 0) TRY(buf_add_str(&headers, "Content-Type: application/json\r\n"));
    TRY(add_header(&headers, "X-Session", buf_bytes(&c->session)));
    TRY(add_header(&headers, "X-Reason", buf_bytes(&c->reason)));
    TRY(add_header(&headers, "X-Code", code));
    r.url = url;
    r.headers = buf_bytes(&headers);
    r.timeout_ms = CONNECT_TIMEOUT_MS;
    r.body_max = r.has_file ? 0 : ANSWER_MAX;
    be_patient(&c->patience);
    http_answer_fini(out);
    return http_client_send(c->http, &r, out);
}

/* Where the server wants a reason or a code, reads it from standard input and asks again. */
static enum gz_err send_confirmed(struct bank_client *c, const char *path,
                                  struct http_client_request r, struct http_answer *out)
{
    DEFER(wiped_buf_fini) struct buf code = {0}, unanswered = {0};
    for (;;) {
        TRY(send_once(c, path, r, buf_bytes(&code), out));
        if (out->status / 100 != 4 || c->session.n == 0) return GZ_OK;
        DEFER(json_unref) json_t *no = json_loadb((const char *)out->body.p, out->body.n, 0, NULL);
        const bool                lacks_code = json_member_is(no, "code", "code");
        struct buf               *lacking = lacks_code ? &code : &c->reason;
        if ((!lacks_code && !json_member_is(no, "code", "reason")) || lacking->n > 0 ||
            shown_input_read(lacks_code ? "动态口令" : "理由", lacking, &unanswered) != GZ_OK)
            return GZ_OK;
    }
}

/* A GET if there is no request. A refusal is left in *out. */
static enum gz_err send_json(struct bank_client *c, const char *path, const json_t *request,
                             struct http_answer *out)
{
    DEFER(wiped_buf_fini) struct buf body = {0};
    if (request != NULL) TRY(say_failure(c, json_add_text(request, &body)));
    const struct http_client_request r = {request == NULL ? "GET" : "POST",
                                          .body = buf_bytes(&body)};
    return say_failure(c, send_confirmed(c, path, r, out));
}

enum gz_err bank_client_sign_in(struct bank_client *c, const char *user, struct bytes password,
                                struct bytes *token)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    DEFER(wiped_buf_fini) struct buf           code = {0}, unanswered = {0};
    DEFER(json_unref) json_t                  *request = json_object();
    json_member_set(request, "user", bytes_str(user));
    json_member_set(request, "password", password);
    /* An account from before has no code. */
    if (shown_input_read("动态口令", &code, &unanswered) == GZ_OK)
        json_member_set(request, "code", buf_bytes(&code));
    TRY(send_json(c, "/control/session", request, &a));
    if (a.status != 200) return say_refusal(c, &a);
    DEFER(json_unref) json_t *answer = json_loadb((const char *)a.body.p, a.body.n, 0, NULL);
    c->session.n = 0;
    c->has_signed_in = true;
    TRY(buf_add(&c->session, json_member_bytes(answer, "session")));
    *token = buf_bytes(&c->session);
    return GZ_OK;
}

/* A request that names its user never goes out under the kept session, which may be another's. */
static enum gz_err call(struct bank_client *c, const char *path, const json_t *request,
                        struct http_answer *out)
{
    const struct bytes password = json_member_bytes(request, "password");
    const char        *user = json_member_str(request, "user");
    const bool         may_sign_in = user[0] != 0 && password.n > 0 && !c->has_signed_in;
    if (may_sign_in) c->session.n = 0;
    TRY(send_json(c, path, request, out));
    if (may_sign_in && out->status == 401) {
        TRY(bank_client_sign_in(c, user, password, &(struct bytes){0}));
        TRY(send_json(c, path, request, out));
    }
    return out->status / 100 == 2 ? GZ_OK : say_refusal(c, out);
}

enum gz_err bank_client_read(const struct bank_client *c, const struct http_answer *a,
                             json_t **answer)
{
    json_t *got = json_loadb((const char *)a->body.p, a->body.n, JSON_REJECT_DUPLICATES, NULL);
    if (got == NULL) return say_failure(c, GZ_MALFORMED);
    *answer = got;
    return GZ_OK;
}

enum gz_err bank_client_ask(struct bank_client *c, const char *path, json_t **answer)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    TRY(call(c, path, NULL, &a));
    return bank_client_read(c, &a, answer);
}

enum gz_err bank_client_post(struct bank_client *c, const char *path, const json_t *request,
                             struct http_answer *out)
{
    if (request != NULL) return call(c, path, request, out);
    fputs("guzheng: 输入的值不是 UTF-8 文本：请检查终端的编码 (not UTF-8)\n", stderr);
    return GZ_MALFORMED;
}

enum gz_err bank_client_call(struct bank_client *c, const char *path, const json_t *request,
                             json_t **answer)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    TRY(bank_client_post(c, path, request, &a));
    return bank_client_read(c, &a, answer);
}

enum gz_err bank_client_get(struct bank_client *c, const char *path, struct buf *out)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    TRY(call(c, path, NULL, &a));
    return buf_add(out, buf_bytes(&a.body));
}

enum gz_err bank_client_get_file(struct bank_client *c, const char *path, int fd)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    const struct http_client_request           r = {"GET", .has_file = true, .file = fd};
    const enum gz_err                          e = send_confirmed(c, path, r, &a);
    if (e == GZ_LIMIT) return say_failure(c, e);
    if (e == GZ_BUSY) say_still(c);
    if (e == GZ_IO)
        fputs("guzheng: 原件未传完：磁盘已满、银行进程已停止，"
              "或库中的原件已损坏（可用 guzheng reconcile 排查）\n  (an original was cut short)\n",
              stderr);
    if (e != GZ_OK) return e;
    return a.status / 100 == 2 ? GZ_OK : say_refusal(c, &a);
}
