#include "robot/webdriver.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "host/host.h"
#include "host/http_client.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/web_socket_client.h"

enum {
    ANSWER_MAX = 64 * 1024 * 1024, /* Largest HTTP response; fits a screenshot in Base64. */
    CALL_MS_MAX = 60 * 1000,
    SIGN_MS_MAX = 10 * 1000, /* How long a page has to answer a liveness check. */
    URL_SIZE = 512,
    ID_SIZE = 128,
};

static const char timed_out[] = "timeout: Timed out";

struct webdriver {
    struct http_client *http;
    unsigned            port;
    char                session[ID_SIZE], browser[ID_SIZE];
    struct buf          error_text;
    json_t             *dialog_texts;
    bool                accepts_dialogs; /* Accept dialogs after noting their texts. */
    /* The driver or browser is unresponsive, so later calls fail at once. */
    bool                is_unresponsive;
    int64_t             dialog_stuck_at_ms; /* When the open dialog first refused to close, or 0. */
};

/* Maps the name of a W3C error to a gz_err. */
static enum gz_err error_code_of_webdriver_error(const char *name)
{
    static const struct {
        const char *name;
        enum gz_err e;
    } known[] = {
        {"unexpected alert open", GZ_BUSY},
        {"no such window", GZ_MISSING},
        {"no such element", GZ_MISSING},
        {"stale element reference", GZ_MISSING},
        {"no such frame", GZ_MISSING},
        {"invalid session id", GZ_IO},
        {"session not created", GZ_IO},
        {"timeout", GZ_MALFORMED},
        {"disconnected", GZ_IO},
        {"chrome not reachable", GZ_IO},
    };
    for (size_t i = 0; i < COUNT_OF(known); i++)
        if (strcmp(name, known[i].name) == 0) return known[i].e;
    return GZ_MALFORMED;
}

/* Stores a shortened driver error message in *why: its first line, plus the second line if that
 * gives the cause ("from …"). */
static enum gz_err store_shortened_error_message(const char *message, struct buf *why)
{
    static const char because[] = "\nfrom ";
    const size_t      first = strcspn(message, "\n");
    const char       *rest = message + first;
    why->n = 0;
    TRY(buf_add(why, (struct bytes){(const uint8_t *)message, first}));
    if (strncmp(rest, because, strlen(because)) != 0) return GZ_OK;
    rest += strlen(because);
    return buf_addf(why, ": %.*s", (int)strcspn(rest, "\n"), rest);
}

static enum gz_err parse_webdriver_error(struct webdriver *w, const json_t *value)
{
    const char       *name = json_string_value(json_object_get(value, "error"));
    const char       *message = json_string_value(json_object_get(value, "message"));
    json_t           *text = json_object_get(json_object_get(value, "data"), "text");
    const enum gz_err e = name == NULL ? GZ_MALFORMED : error_code_of_webdriver_error(name);
    if (message == NULL) message = "no reason";
    if (json_is_string(text)) json_array_append(w->dialog_texts, text);
    TRY(store_shortened_error_message(message, &w->error_text));
    /* If the error message says that the browser has crashed or disconnected, the result is GZ_IO,
     * whichever error code WebDriver reported. */
    const bool is_gone = strstr(message, "disconnected") != NULL ||
                         strstr(message, "crashed") != NULL ||
                         strstr(message, "not reachable") != NULL;
    return is_gone ? GZ_IO : e;
}

static enum gz_err send_command_over_http(struct webdriver *w, const char *method, const char *path,
                                          const json_t *body, unsigned wait_ms, json_t **value)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    DEFER(json_unref) json_t                  *answer = NULL;
    char                                       url[URL_SIZE];
    char *text = body == NULL ? NULL : json_dumps(body, JSON_COMPACT | JSON_ENCODE_ANY);
    (void)snprintf(url, sizeof url, "http://127.0.0.1:%u/session%s%s%s", w->port,
                   w->session[0] == 0 ? "" : "/", w->session, path);
    const struct http_client_request r = {
        .method = method,
        .url = url,
        .headers = BYTES_LIT("Content-Type: application/json\r\n"),
        .body = text == NULL ? (struct bytes){0} : bytes_str(text),
        .timeout_ms = wait_ms,
        .body_max = ANSWER_MAX};
    const enum gz_err e = http_client_send(w->http, &r, &a);
    free(text);
    TRY(e);
    answer = json_parse(buf_bytes(&a.body));
    json_t *got = json_object_get(answer, "value");
    if (got == NULL) return GZ_IO;
    if (a.status != 200) return parse_webdriver_error(w, got);
    if (value != NULL) *value = json_incref(got);
    return GZ_OK;
}

/* Distinguishes a hung browser from a slow site, whose page still evaluates scripts. A hung browser
 * would make every later call time out too. */
static bool is_browser_hung(struct webdriver *w)
{
    DEFER(json_unref) json_t *sign =
        json_pack("{s:s, s:{s:s}}", "cmd", "Runtime.evaluate", "params", "expression", "1");
    DEFER(buf_fini) struct buf why = w->error_text; /* Preserve the original command's error. */
    w->error_text = (struct buf){0};
    const enum gz_err e =
        send_command_over_http(w, "POST", "/goog/cdp/execute", sign, SIGN_MS_MAX, NULL);
    buf_fini(&w->error_text);
    w->error_text = why;
    why = (struct buf){0};
    return e != GZ_OK;
}

/* Accepts the open browser dialog. Returns false if the dialog has stayed open for SIGN_MS_MAX
 * despite that. Chromium cannot close a dialog that opens while the next page is loading, so the
 * browser must then be restarted. */
static bool accept_browser_dialog(struct webdriver *w)
{
    DEFER(json_unref) json_t *none = json_object();
    const enum gz_err         e =
        send_command_over_http(w, "POST", "/alert/accept", none, CALL_MS_MAX, NULL);
    const int64_t now = clock_monotonic_ms();
    if (e == GZ_OK) w->dialog_stuck_at_ms = 0;
    else if (w->dialog_stuck_at_ms == 0) w->dialog_stuck_at_ms = now;
    return e == GZ_OK || now - w->dialog_stuck_at_ms < SIGN_MS_MAX;
}

static enum gz_err send_command(struct webdriver *w, const char *method, const char *path,
                                const json_t *body, json_t **value)
{
    if (w->is_unresponsive) return GZ_IO;
    const enum gz_err e = send_command_over_http(w, method, path, body, CALL_MS_MAX, value);
    const bool        is_late = webdriver_last_command_timed_out(w);
    const bool        is_stuck = e == GZ_BUSY && w->accepts_dialogs && !accept_browser_dialog(w);
    if (e != GZ_BUSY) w->dialog_stuck_at_ms = 0;
    w->is_unresponsive =
        e == GZ_IO || is_stuck || (e == GZ_MALFORMED && is_late && is_browser_hung(w));
    return w->is_unresponsive ? GZ_IO : e;
}

static enum gz_err start_webdriver_session(struct webdriver *w, const json_t *capabilities)
{
    DEFER(json_unref) json_t *answer = NULL;
    DEFER(json_unref) json_t *body =
        json_pack("{s:{s:O}}", "capabilities", "alwaysMatch", capabilities);
    TRY(send_command(w, "POST", "", body, &answer));
    const char *id = json_string_value(json_object_get(answer, "sessionId"));
    json_t     *got = json_object_get(answer, "capabilities");
    const char *name = json_string_value(json_object_get(got, "browserName"));
    const char *version = json_string_value(json_object_get(got, "browserVersion"));
    if (id == NULL || strlen(id) >= ID_SIZE) return GZ_IO;
    (void)snprintf(w->session, sizeof w->session, "%s", id);
    (void)snprintf(w->browser, sizeof w->browser, "%s %s", name == NULL ? "?" : name,
                   version == NULL ? "?" : version);
    return GZ_OK;
}

/* Turns the driver's message about a failed browser start into advice for the user. */
static void explain_start_failure(struct bytes driver_message, struct buf *why)
{
    static const struct {
        const char *part, *remedy;
    } known[] = {
        {"only supports Chrome version",
         "浏览器和驱动的版本不同。请同时更新：apt install chromium chromium-driver"},
        {"no chrome binary", "该浏览器程序不存在。请安装 Debian 软件包 chromium"},
        {"cannot find Chrome binary", "缺少浏览器程序。请安装 Debian 软件包 chromium"},
        {"user data directory is already in use",
         "其目录正被另一个浏览器使用。请先结束该浏览器，或另行指定目录"},
        {"no answer", "浏览器持续无响应。请在终端直接运行并查看其输出"},
        {"exited", "浏览器启动后立即退出。请在终端直接运行并查看其输出"},
        {"failed to start", "浏览器启动后立即退出。请在终端直接运行并查看其输出"},
    };
    if (driver_message.n == 0) driver_message = BYTES_LIT("no answer");
    const char *remedy = "";
    for (size_t i = 0; i < COUNT_OF(known) && *remedy == 0; i++)
        if (memmem(driver_message.p, driver_message.n, known[i].part, strlen(known[i].part)) !=
            NULL)
            remedy = known[i].remedy;
    (void)buf_addf(why, "浏览器启动失败：%s%s%.*s%s", remedy, *remedy == 0 ? "" : "（",
                   (int)driver_message.n, (const char *)driver_message.p, *remedy == 0 ? "" : "）");
}

enum gz_err webdriver_open(unsigned port, const json_t *capabilities, struct webdriver **out,
                           struct buf *why)
{
    DEFER(webdriver_close) struct webdriver *w = calloc(1, sizeof *w);
    if (w == NULL) return GZ_MEMORY;
    w->port = port;
    w->dialog_texts = json_array();
    TRY(http_client_new(&w->http));
    const enum gz_err e = start_webdriver_session(w, capabilities);
    if (e != GZ_OK) explain_start_failure(buf_bytes(&w->error_text), why);
    TRY(e);
    *out = w;
    w = NULL;
    return GZ_OK;
}

void webdriver_close(struct webdriver **w)
{
    if (*w == NULL) return;
    if ((*w)->session[0] != 0) (void)!send_command(*w, "DELETE", "", NULL, NULL);
    http_client_free(&(*w)->http);
    buf_fini(&(*w)->error_text);
    json_decref((*w)->dialog_texts);
    free(*w);
    *w = NULL;
}

enum gz_err webdriver_send_command(struct webdriver *w, const char *path, const json_t *body,
                                   json_t **value)
{
    return send_command(w, body == NULL ? "GET" : "POST", path, body, value);
}

enum gz_err webdriver_call_devtools(struct webdriver *w, const char *method, json_t *params,
                                    json_t **result)
{
    DEFER(json_unref) json_t *body = json_pack("{s:s, s:o}", "cmd", method, "params", params);
    return body == NULL ? GZ_MEMORY : webdriver_send_command(w, "/goog/cdp/execute", body, result);
}

enum gz_err webdriver_send_delete(struct webdriver *w, const char *path, json_t **value)
{
    return send_command(w, "DELETE", path, NULL, value);
}

void webdriver_auto_accept_dialogs(struct webdriver *w)
{
    w->accepts_dialogs = true;
}

static enum gz_err send_bidi_within(struct webdriver *w, const char *method, const json_t *params,
                                    int wait_ms)
{
    DEFER(buf_fini) struct buf reply = {0};
    DEFER(json_unref) json_t  *answer = NULL;
    DEFER(json_unref) json_t  *command =
        json_pack("{s:i, s:s, s:O}", "id", 1, "method", method, "params", params);
    char  path[URL_SIZE];
    char *text = command == NULL ? NULL : json_dumps(command, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    (void)snprintf(path, sizeof path, "/session/%s", w->session);
    const enum gz_err e = web_socket_request(w->port, path, bytes_str(text), wait_ms, &reply);
    free(text);
    TRY(e);
    answer = json_parse(buf_bytes(&reply));
    const char *type = json_string_value(json_object_get(answer, "type"));
    return type != NULL && strcmp(type, "success") == 0 ? GZ_OK : GZ_MALFORMED;
}

enum gz_err webdriver_send_bidi(struct webdriver *w, const char *method, const json_t *params)
{
    return send_bidi_within(w, method, params, CALL_MS_MAX);
}

enum gz_err webdriver_check_bidi(struct webdriver *w)
{
    DEFER(json_unref) json_t *none = json_object();
    w->is_unresponsive = w->is_unresponsive ||
                         send_bidi_within(w, "browser.getUserContexts", none, SIGN_MS_MAX) == GZ_IO;
    return w->is_unresponsive ? GZ_IO : GZ_OK;
}

enum gz_err webdriver_fail_with_message(struct webdriver *w, const char *why)
{
    TRY(store_shortened_error_message(why == NULL ? "no reason" : why, &w->error_text));
    return GZ_MALFORMED;
}

enum gz_err webdriver_fail_with_timeout(struct webdriver *w)
{
    w->is_unresponsive = w->is_unresponsive || is_browser_hung(w);
    return w->is_unresponsive ? GZ_IO : webdriver_fail_with_message(w, timed_out);
}

/* Returns true if the last command timed out. This tests the error's message and not its code,
 * because chromedriver also reports the code "timeout" when a page is replaced during a command. */
bool webdriver_last_command_timed_out(const struct webdriver *w)
{
    return bytes_starts(buf_bytes(&w->error_text), bytes_str(timed_out));
}

struct bytes webdriver_error_text(const struct webdriver *w)
{
    return buf_bytes(&w->error_text);
}

json_t *webdriver_dialog_texts(struct webdriver *w)
{
    return w->dialog_texts;
}

bool webdriver_is_unresponsive(const struct webdriver *w)
{
    return w->is_unresponsive;
}

const char *webdriver_browser_version(const struct webdriver *w)
{
    return w->browser;
}
