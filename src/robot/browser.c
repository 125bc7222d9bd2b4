#include "robot/browser.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "core/base64.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "robot/browser_files.h"
#include "robot/driver_process.h"
#include "robot/loopback.h"
#include "robot/page_world.h"
#include "robot/screenshot.h"
#include "robot/single_sending.h"
#include "robot/webdriver.h"

enum {
    POLL_MS = 50,
    LOOK_MS =
        400, /* the page itself looks for so long before it answers that something is missing */
    SETTLE_MS_MAX = 20 * 1000, /* slow systems answer after ten seconds */
    PAGE_MS_MAX = 40 * 1000,   /* a site that has not answered by then will not */
    FILE_MS_MAX = 15 * 60 * 1000,
    BROKEN_MS = 3000,   /* a download that broke off begins again sooner */
    DIALOGUES_MAX = 20, /* one behind the other */
    HANDLE_SIZE = 128,
    FOLDER_MODE = 0700,
    SCRIPT_ERRORS_MAX = 100, /* a page that is just being replaced fails a few times */
};

struct browser {
    struct browser_options o;
    struct driver_process  driver;
    struct webdriver      *web;
    char                   downloads[BROWSER_PATH_MAX];
    char                   first[HANDLE_SIZE], front[HANDLE_SIZE];
    json_t                *witnessed; /* windows, as a set */
    json_t                *where;
};

static void pause_ms(long ms)
{
    const struct timespec t = {ms / 1000, ms % 1000 * 1000000};
    (void)nanosleep(&t, NULL);
}

static bool goes_on(const struct browser *b)
{
    return b->o.goes_on == NULL || b->o.goes_on(b->o.ctx);
}

/* What the driver says of a site is for people too. */
static void say_refusal(const struct browser *b, struct buf *why)
{
    const struct bytes said = webdriver_why(b->web);
    const uint8_t     *net = memmem(said.p, said.n, "net::", 5);
    if (bytes_starts(said, BYTES_LIT("timeout"))) (void)buf_add_str(why, "网站没有回答");
    else if (net != NULL) {
        const struct bytes code = bytes_slice(said, (size_t)(net - said.p), said.n);
        (void)buf_addf(why, "网页打不开（%.*s）", (int)code.n, (const char *)code.p);
    } else (void)buf_add(why, said);
}

/* The driver refuses a command while a dialogue is open, such as one that the page has opened by
 * itself meanwhile. That is accepted, and the command is given again. body: NULL closes. */
static enum gz_err call_past_dialogues(struct browser *b, const char *path, const json_t *body,
                                       json_t **value)
{
    for (int i = 0; i < DIALOGUES_MAX; i++) {
        const enum gz_err e = body == NULL ? webdriver_delete(b->web, path, value)
                                           : webdriver_call(b->web, path, body, value);
        if (e != GZ_BUSY) return e;
    }
    return GZ_MALFORMED;
}

/* --- opening ---------------------------------------------------------------------------------- */

static json_t *capabilities_of(const struct browser *b, const char *profile)
{
    char       shell[BROWSER_PATH_MAX];
    const bool is_shell = !b->o.is_visible && browser_find_shell(b->o.program, shell);

    json_t *arguments = json_pack(
        "[s,s,s,s,s,s,s,s,s]", "--no-first-run", "--disable-gpu", "--disable-background-networking",
        "--disable-component-update", "--disable-sync", "--disable-quic", "--lang=zh-CN",
        "--window-size=1280,860", "--remote-debugging-pipe" /* it ends with its driver */);
    char data[BROWSER_PATH_MAX + 32];
    (void)snprintf(data, sizeof data, "--user-data-dir=%s", profile);
    json_array_append_new(arguments, json_string(data));
    if (!b->o.is_visible) json_array_append_new(arguments, json_string("--headless"));
    /* Chromium refuses its own sandbox to root. */
    if (browser_is_root()) json_array_append_new(arguments, json_string("--no-sandbox"));
    return json_pack("{s:s, s:s, s:s, s:{s:i}, s:{s:s, s:o, s:{s:s, s:b, s:b, s:b}}}",
                     "browserName", is_shell ? "chrome-headless-shell" : "chrome",
                     "unhandledPromptBehavior", "ignore", "pageLoadStrategy", "normal", "timeouts",
                     "pageLoad", PAGE_MS_MAX, "goog:chromeOptions", "binary",
                     is_shell ? shell : b->o.program, "args", arguments, "prefs",
                     "download.default_directory", b->downloads, "download.prompt_for_download", 0,
                     "plugins.always_open_pdf_externally", 1, "credentials_enable_service", 0);
}

static enum gz_err read_front(struct browser *b)
{
    DEFER(json_unref) json_t *handle = NULL;
    TRY(webdriver_call(b->web, "/window", NULL, &handle));
    if (!json_is_string(handle) || json_string_length(handle) >= HANDLE_SIZE) return GZ_IO;
    (void)snprintf(b->front, sizeof b->front, "%s", json_string_value(handle));
    return GZ_OK;
}

/* Found out here at once; the driver would wait a minute for it. */
enum gz_err browser_check_program(const struct browser_options *o, struct buf *why)
{
    if (access(o->program, X_OK) != 0) {
        (void)buf_addf(why, "没有浏览器 %s：请安装 Debian 软件包 chromium", o->program);
        return GZ_MISSING;
    }
    if (!o->is_visible || getenv("DISPLAY") != NULL || getenv("WAYLAND_DISPLAY") != NULL)
        return GZ_OK;
    (void)buf_add_str(why, "这里没有图形桌面，不能显示浏览器窗口：请在桌面上的终端里执行");
    return GZ_MISSING;
}

enum gz_err browser_open(const struct browser_options *o, struct browser **out, struct buf *why)
{
    DEFER(browser_close) struct browser *b = calloc(1, sizeof *b);
    char                                 profile[BROWSER_PATH_MAX];
    if (b == NULL) return GZ_MEMORY;
    b->o = *o;
    TRY(browser_check_program(o, why));
    b->witnessed = json_object();
    TRY(browser_folders_make(o->folder, profile, b->downloads));
    if (!browser_has_room(o->folder, why)) return GZ_IO;
    TRY(driver_process_start(o->driver, &b->driver, why));
    DEFER(json_unref) json_t *wanted = capabilities_of(b, profile);
    if (wanted == NULL) return GZ_MALFORMED;
    if (o->sends_once) TRY(single_sending_add(wanted));
    if (o->notes_servers)
        json_object_set_new(wanted, "goog:loggingPrefs", json_pack("{s:s}", "performance", "ALL"));
    TRY(webdriver_open(b->driver.port, wanted, &b->web, why));
    webdriver_accept_dialogues(b->web); /* "ignore" leaves them to us, with their texts */
    if (o->sends_once) TRY(single_sending_begin(b->web, why));
    TRY(read_front(b));
    memcpy(b->first, b->front, sizeof b->first);
    *out = b;
    b = NULL;
    return GZ_OK;
}

void browser_close(struct browser **b)
{
    if (*b == NULL) return;
    webdriver_close(&(*b)->web);
    driver_process_end(&(*b)->driver);
    browser_folders_remove((*b)->o.folder);
    json_decref((*b)->witnessed);
    json_decref((*b)->where);
    free(*b);
    *b = NULL;
}

const char *browser_name(const struct browser *b)
{
    return webdriver_browser(b->web);
}

bool browser_is_gone(const struct browser *b)
{
    return webdriver_is_gone(b->web);
}

/* --- windows ---------------------------------------------------------------------------------- */

static enum gz_err take_front(struct browser *b, const char *handle)
{
    DEFER(json_unref) json_t *body = json_pack("{s:s}", "handle", handle);
    (void)snprintf(b->front, sizeof b->front, "%s", handle);
    return webdriver_call(b->web, "/window", body, NULL);
}

/* A window that has opened comes to the front; once it is closed, the one before. */
static enum gz_err follow_windows(struct browser *b)
{
    DEFER(json_unref) json_t *handles = NULL;
    TRY(webdriver_call(b->web, "/window/handles", NULL, &handles));
    const size_t n = json_array_size(handles);
    const char  *last = json_string_value(json_array_get(handles, n - 1));
    if (last == NULL) return GZ_IO;
    return strcmp(last, b->front) == 0 ? GZ_OK : take_front(b, last);
}

/* The first one, or the oldest that is left: a site may open its own and close that. */
static void find_first(struct browser *b, const json_t *handles)
{
    const char *oldest = json_string_value(json_array_get(handles, 0));
    for (size_t i = 0; i < json_array_size(handles); i++)
        if (strcmp(json_string_value(json_array_get(handles, i)), b->first) == 0) return;
    if (oldest != NULL) (void)snprintf(b->first, sizeof b->first, "%s", oldest);
}

enum gz_err browser_close_others(struct browser *b)
{
    DEFER(json_unref) json_t *handles = NULL;
    TRY(webdriver_call(b->web, "/window/handles", NULL, &handles));
    find_first(b, handles);
    for (size_t i = 0; i < json_array_size(handles); i++) {
        const char *handle = json_string_value(json_array_get(handles, i));
        if (handle == NULL || strcmp(handle, b->first) == 0) continue;
        TRY(take_front(b, handle));
        TRY(call_past_dialogues(b, "/window", NULL, NULL));
    }
    return take_front(b, b->first);
}

/* A new tab, which no page of before has left anything in, and no cookies. */
enum gz_err browser_begin_anew(struct browser *b)
{
    DEFER(json_unref)
    json_t *wipe = json_pack("{s:s, s:{}}", "cmd", "Network.clearBrowserCookies", "params");
    DEFER(json_unref) json_t *tab = json_pack("{s:s}", "type", "tab");
    DEFER(json_unref) json_t *opened = NULL;
    TRY(call_past_dialogues(b, "/goog/cdp/execute", wipe, NULL));
    TRY(call_past_dialogues(b, "/window/new", tab, &opened));
    const char *handle = json_string_value(json_object_get(opened, "handle"));
    if (handle == NULL || strlen(handle) >= HANDLE_SIZE) return GZ_IO;
    (void)snprintf(b->first, sizeof b->first, "%s", handle);
    TRY(browser_close_others(b));
    return json_array_clear(webdriver_said(b->web)) == 0 ? GZ_OK : GZ_MEMORY;
}

/* --- scripts ---------------------------------------------------------------------------------- */

/* A function of web/robot, in the window in front. */
static enum gz_err call_page(struct browser *b, const char *function, json_t *arguments,
                             json_t **value)
{
    if (json_object_get(b->witnessed, b->front) == NULL) {
        TRY(page_world_witness(b->web));
        if (json_object_set_new(b->witnessed, b->front, json_true()) != 0) return GZ_MEMORY;
    }
    return page_world_call(b->web, b->front, function, arguments, value);
}

static enum gz_err ask_page(struct browser *b, const char *act, const json_t *options,
                            unsigned wait_ms, json_t **value)
{
    DEFER(json_unref) json_t *arguments = json_pack("[s,O?,i]", act, options, (int)wait_ms);
    TRY(call_page(b, "run", arguments, value));
    json_decref(b->where);
    b->where = json_pack("{s:O?, s:O?}", "title", json_object_get(*value, "title"), "address",
                         json_object_get(*value, "address"));
    return GZ_OK;
}

/* Until nothing changes any more, or SETTLE_MS_MAX: what comes next waits for what it needs. */
static enum gz_err settle_page(struct browser *b)
{
    DEFER(json_unref) json_t *arguments = json_pack("[i]", LOOK_MS);
    const int64_t             until = clock_monotonic_ms() + SETTLE_MS_MAX;
    while (clock_monotonic_ms() < until) {
        DEFER(json_unref) json_t *is_settled = NULL;
        const enum gz_err         e = call_page(b, "settle", arguments, &is_settled);
        if (e == GZ_IO) return e;
        if (e == GZ_MISSING) TRY(follow_windows(b));
        if (e == GZ_OK && json_is_true(is_settled)) return GZ_OK;
        if (!goes_on(b)) return GZ_BUSY;
        if (e != GZ_OK) pause_ms(POLL_MS); /* the page is just being replaced */
    }
    return GZ_OK;
}

/* A pop-up is there only a moment after the click. */
static enum gz_err follow_click(struct browser *b)
{
    char before[HANDLE_SIZE];
    TRY(settle_page(b));
    memcpy(before, b->front, sizeof before);
    TRY(follow_windows(b));
    return strcmp(before, b->front) == 0 ? GZ_OK : settle_page(b);
}

static enum gz_err click_at(struct browser *b, const json_t *point)
{
    static const char form[] =
        "{s:[{s:s, s:s, s:{s:s}, s:[{s:s, s:i, s:O, s:O, s:s}, {s:s, s:i}, {s:s, s:i}]}]}";
    DEFER(json_unref)
    json_t *body =
        json_pack(form, "actions", "type", "pointer", "id", "mouse", "parameters", "pointerType",
                  "mouse", "actions", "type", "pointerMove", "duration", 0, "x",
                  json_object_get(point, "x"), "y", json_object_get(point, "y"), "origin",
                  "viewport", "type", "pointerDown", "button", 0, "type", "pointerUp", "button", 0);
    const enum gz_err e = webdriver_call(b->web, "/actions", body, NULL);
    /* The click was made, whatever dialogue or closing window came of it. */
    return e == GZ_BUSY || e == GZ_MISSING ? GZ_OK : e;
}

/* One question; *is_over: the answer stands. A page that is being replaced answers nothing. */
static enum gz_err ask_once(struct browser *b, const char *act, const json_t *options,
                            unsigned wait_ms, json_t **value, bool *is_over, int *errors)
{
    const enum gz_err e = ask_page(b, act, options, wait_ms, value);
    if (e == GZ_IO || e == GZ_MEMORY) return e;
    if (e == GZ_MISSING) return follow_windows(b);
    if (e == GZ_MALFORMED && ++*errors > SCRIPT_ERRORS_MAX) return e;
    if (e != GZ_OK) return GZ_OK;
    const json_t *point = json_object_get(*value, "point");
    const bool    again = json_is_true(json_object_get(*value, "again")) || json_is_null(point);
    if (json_is_object(point)) {
        TRY(click_at(b, point));
        if (!json_is_true(json_object_get(*value, "isQuick"))) TRY(follow_click(b));
    }
    *is_over = !again;
    return GZ_OK;
}

static void say_list(const json_t *list, const char *before, struct buf *why)
{
    for (size_t i = 0; i < json_array_size(list); i++)
        (void)buf_addf(why, "%s%s", i == 0 ? before : "、",
                       json_string_value(json_array_get(list, i)));
}

/* What was looked for. What stands there in its place is added by flow_lacking.h. */
static void say_missing(const json_t *value, struct buf *why)
{
    const json_t *missing = json_object_get(value, "missing");
    const char   *said = json_string_value(json_object_get(value, "why"));
    if (said != NULL) (void)buf_add_str(why, said);
    if (said != NULL || json_array_size(missing) == 0) return;
    say_list(missing, "页面上没有找到：", why);
}

/* The page has found what no waiting mends. */
static enum gz_err heed_stop(const json_t *value, struct buf *why)
{
    const char *reason = json_string_value(json_object_get(value, "stop"));
    if (reason == NULL) return GZ_OK;
    TRY(buf_add_str(why, reason));
    return GZ_CONFLICT;
}

enum gz_err browser_ask(struct browser *b, const char *act, const json_t *options, unsigned wait_ms,
                        json_t **answer, struct buf *why)
{
    DEFER(json_unref) json_t *value = NULL;
    const int64_t             until = clock_monotonic_ms() + wait_ms;
    int                       errors = 0;
    for (bool is_over = false; !is_over;) {
        json_decref(value);
        value = NULL;
        const int64_t     left = until - clock_monotonic_ms();
        const unsigned    look = left > LOOK_MS ? LOOK_MS : left < 0 ? 0 : (unsigned)left;
        const enum gz_err e = ask_once(b, act, options, look, &value, &is_over, &errors);
        if (e == GZ_MALFORMED) say_refusal(b, why);
        TRY(e);
        if (is_over) break;
        if (!goes_on(b)) return GZ_BUSY;
        if (clock_monotonic_ms() >= until) {
            say_missing(value, why);
            return GZ_MISSING;
        }
        if (json_is_object(json_object_get(value, "point"))) continue;
        if (value == NULL) pause_ms(POLL_MS); /* the page is just being replaced */
        TRY(follow_windows(b));               /* one may open some time after the click */
    }
    TRY(heed_stop(value, why));
    if (answer != NULL) *answer = json_incref(value);
    return GZ_OK;
}

enum gz_err browser_go(struct browser *b, const char *url, struct buf *why)
{
    DEFER(json_unref) json_t *body = json_pack("{s:s}", "url", url);
    const enum gz_err         e = call_past_dialogues(b, "/url", body, NULL);
    if (e == GZ_MALFORMED) say_refusal(b, why);
    TRY(e);
    return settle_page(b);
}

enum gz_err browser_back(struct browser *b, struct buf *why)
{
    DEFER(json_unref) json_t *none = json_object();
    const enum gz_err         e = call_past_dialogues(b, "/back", none, NULL);
    if (e == GZ_MALFORMED) (void)buf_add(why, webdriver_why(b->web));
    TRY(e);
    return settle_page(b);
}

/* --- files and pictures ----------------------------------------------------------------------- */

/* Waits longer while more of it comes: a branch's line is slow, and a file may be large. Where a
 * line breaks the browser tries again by itself, and removes what it has given up. */
static enum gz_err receive_file(struct browser *b, unsigned wait_ms, struct buf *path,
                                struct buf *name, struct buf *why)
{
    const int64_t begun = clock_monotonic_ms();
    int64_t       until = begun + wait_ms;
    bool          has_begun = false;
    for (uint64_t size = 0; !browser_download_is_there(b->downloads, path, name);) {
        const int64_t  now = clock_monotonic_ms();
        const uint64_t before = size;
        size = browser_download_size(b->downloads);
        has_begun |= size > 0;
        if (size > before) until = now + wait_ms;
        if (size < before) until = now + BROKEN_MS;
        if (now >= until || now >= begun + FILE_MS_MAX) {
            (void)buf_add_str(why, has_begun ? "文件下载到一半就断了" : "文件没有下载下来");
            return GZ_MISSING;
        }
        if (!browser_has_room(b->o.folder, why)) return GZ_IO;
        if (!goes_on(b)) return GZ_BUSY;
        pause_ms(POLL_MS);
    }
    return GZ_OK;
}

enum gz_err browser_download(struct browser *b, const json_t *options, unsigned wait_ms,
                             struct buf *path, struct buf *name, struct buf *why)
{
    DEFER(json_unref) json_t *answer = NULL;
    const int64_t             until = clock_monotonic_ms() + wait_ms;
    TRY(browser_downloads_clear(b->downloads));
    for (int errors = 0;;) { /* finds where to click, without waiting for a page to come */
        const enum gz_err e = ask_page(b, "click", options, LOOK_MS, &answer);
        if (e == GZ_IO || (e == GZ_MALFORMED && ++errors > SCRIPT_ERRORS_MAX)) return e;
        if (e == GZ_OK) TRY(heed_stop(answer, why));
        if (e == GZ_OK && json_is_object(json_object_get(answer, "point"))) {
            const enum gz_err clicked = click_at(b, json_object_get(answer, "point"));
            if (clicked == GZ_MALFORMED) say_refusal(b, why);
            TRY(clicked);
            if (!json_is_true(json_object_get(answer, "again"))) break;
        }
        if (clock_monotonic_ms() >= until) return GZ_MISSING;
        if (!goes_on(b)) return GZ_BUSY;
        json_decref(answer);
        answer = NULL;
        pause_ms(POLL_MS);
    }
    TRY(receive_file(b, wait_ms, path, name, why));
    DEFER(json_unref) json_t *none = json_array();
    DEFER(json_unref) json_t *nothing = NULL;
    (void)!call_page(b, "stays", none, &nothing);
    return follow_windows(b);
}

enum gz_err browser_attach(struct browser *b, const json_t *paths, struct buf *why)
{
    const enum gz_err e = page_world_attach(b->web, b->front, paths, why);
    if (e == GZ_MALFORMED) (void)buf_add(why, webdriver_why(b->web));
    return e;
}

static enum gz_err decode_picture(const json_t *value, struct buf *png)
{
    const struct bytes text = {(const uint8_t *)json_string_value(value),
                               json_string_length(value)};
    png->n = 0;
    TRY(buf_reserve(png, base64_decoded_max(text.n)));
    return base64_decode(BASE64_STD_PADDED, text, png->p, png->cap, &png->n);
}

enum gz_err browser_picture(struct browser *b, const json_t *names, struct buf *png)
{
    DEFER(json_unref) json_t *options = json_pack("{s:O}", "names", names);
    DEFER(json_unref) json_t *covered = NULL;
    DEFER(json_unref) json_t *value = NULL;
    /* The driver's own command packs each picture as small as it can, which is done here again. */
    DEFER(json_unref)
    json_t *wanted = json_pack("{s:s, s:{s:s, s:b}}", "cmd", "Page.captureScreenshot", "params",
                               "format", "png", "optimizeForSpeed", 1);
    TRY(ask_page(b, "cover", options, 0, &covered)); /* what cannot be covered is not shown */
    TRY(webdriver_call(b->web, "/goog/cdp/execute", wanted, &value));
    TRY(decode_picture(json_object_get(value, "data"), png));
    return screenshot_shrink(png);
}

enum gz_err browser_element(struct browser *b, struct buf *png)
{
    DEFER(json_unref) json_t *value = NULL;
    TRY(page_world_picture(b->web, b->front, &value));
    return decode_picture(json_object_get(value, "data"), png);
}

/* message: of the performance log. Pages of the browser itself have no server. */
static bool is_from_elsewhere(const char *message)
{
    DEFER(json_unref) json_t *all = message == NULL ? NULL : json_loads(message, 0, NULL);
    const json_t             *event = json_object_get(all, "message");
    const json_t             *params = json_object_get(event, "params");
    const json_t             *answer = json_object_get(params, "response");
    const char               *method = json_string_value(json_object_get(event, "method"));
    const char               *type = json_string_value(json_object_get(params, "type"));
    const char               *url = json_string_value(json_object_get(answer, "url"));
    const char               *from = json_string_value(json_object_get(answer, "remoteIPAddress"));
    if (method == NULL || strcmp(method, "Network.responseReceived") != 0 || type == NULL ||
        strcmp(type, "Document") != 0 || url == NULL || strncmp(url, "http", 4) != 0)
        return false;
    return from == NULL || !loopback_has_address(bytes_str(from)) ||
           !loopback_has_url(bytes_str(url));
}

enum gz_err browser_is_local(struct browser *b, bool *is_local)
{
    DEFER(json_unref) json_t *wanted = json_pack("{s:s}", "type", "performance");
    DEFER(json_unref) json_t *entries = NULL;
    const json_t             *entry;
    size_t                    i;
    TRY(webdriver_call(b->web, "/se/log", wanted, &entries));
    *is_local = true;
    json_array_foreach(entries, i, entry) {
        if (is_from_elsewhere(json_string_value(json_object_get(entry, "message"))))
            *is_local = false;
    }
    return GZ_OK;
}

const json_t *browser_where(const struct browser *b)
{
    return b->where;
}

json_t *browser_said(struct browser *b)
{
    json_t *said = webdriver_said(b->web);
    json_t *taken = json_copy(said);
    json_array_clear(said);
    return taken;
}
