#include "robot/recorder_browser.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "robot/browser.h"
#include "robot/browser_folders.h"
#include "robot/browser_launch.h"
#include "robot/page_frames.h"
#include "robot/page_loading.h"
#include "robot/embedded_page_scripts.h"
#include "robot/page_script_execution.h"
#include "robot/browser_resend_prevention.h"
#include "robot/website_url_origins.h"
#include "robot/webdriver.h"

enum {
    HANDLE_SIZE = 128,
    LOAD_MS_MAX = 30000,
    /* The timeout for loading the flow's start page after a recording has ended. It is short,
     * because the user is waiting for the generated flow. */
    HOME_LOAD_MS_MAX = 10000,
    HOME_MS_MAX = 4000,
    HOME_POLL_MS = 200,
};

struct recorder_browser {
    struct recorder_browser_options options;
    struct chromedriver_process     driver;
    struct webdriver               *web;
    char                            downloads[BROWSER_PATH_MAX], first_window[HANDLE_SIZE];
    json_t *scripted_windows; /* The set of windows that have the recording script. */
    json_t *title;
};

/* Builds the WebDriver capabilities of the browser in which a person's actions are recorded. The
 * actions are collected through the browser's console log, and downloads and dialog answers through
 * its performance log. Dialogs are left for the person to answer. The page-load timeout is
 * shortened, because a loading page could otherwise block a command for five minutes. */
static json_t *build_recording_browser_capabilities(const struct recorder_browser *b,
                                                    const char                    *profile)
{
    char    text[BROWSER_PATH_MAX + 32];
    json_t *arguments = json_pack("[s,s,s,s,s]", "--no-first-run", "--disable-sync", "--lang=zh-CN",
                                  "--disable-background-networking", "--window-size=1280,860");
    (void)snprintf(text, sizeof text, "--user-data-dir=%s", profile);
    json_array_append_new(arguments, json_string(text));
    (void)snprintf(text, sizeof text, "--remote-debugging-port=%u", b->options.debugging_port);
    if (b->options.debugging_port != 0) json_array_append_new(arguments, json_string(text));
    json_array_append_new(
        arguments,
        json_string(b->options.debugging_port != 0 ? "--headless" : "--remote-debugging-pipe"));
    if (browser_runs_as_root()) json_array_append_new(arguments, json_string("--no-sandbox"));
    return JSON_OBJECT_OF(
        PUT("unhandledPromptBehavior", "ignore"),
        PUT("timeouts", JSON_OBJECT_OF(PUT("pageLoad", json_integer(LOAD_MS_MAX)))),
        PUT("goog:loggingPrefs", JSON_OBJECT_OF(PUT("browser", "ALL"), PUT("performance", "ALL"))),
        PUT("goog:chromeOptions",
            JSON_OBJECT_OF(
                PUT("binary", b->options.chromium_path), PUT("args", arguments),
                PUT("perfLoggingPrefs", JSON_OBJECT_OF(PUT("enableNetwork", json_false()),
                                                       PUT("enablePage", json_true()))),
                PUT("prefs", JSON_OBJECT_OF(PUT("download.default_directory", b->downloads),
                                            PUT("download.prompt_for_download", json_false()),
                                            PUT("credentials_enable_service", json_false()))))));
}

static enum gz_err get_window_handles(struct recorder_browser *b, json_t **handles)
{
    TRY(webdriver_send_command(b->web, "/window/handles", NULL, handles));
    return json_array_size(*handles) == 0 ? GZ_IO : GZ_OK;
}

enum gz_err recorder_browser_open(const struct recorder_browser_options *o,
                                  struct recorder_browser **out, struct buf *why)
{
    DEFER(recorder_browser_close) struct recorder_browser *b = calloc(1, sizeof *b);
    DEFER(json_unref) json_t                              *handles = NULL;
    char                                                   profile[BROWSER_PATH_MAX];
    if (b == NULL) return GZ_MEMORY;
    b->options = *o;
    b->scripted_windows = json_object();
    const struct browser_options needed = {.driver = o->chromedriver_path,
                                           .program = o->chromium_path,
                                           .ca_certificates = o->ca_certificates,
                                           .is_visible = o->debugging_port == 0};
    TRY(browser_check_program(&needed, why));
    TRY(browser_folders_make(o->work_folder, profile, b->downloads));
    TRY(browser_launch_driver(&needed, profile, &b->driver, why));
    DEFER(json_unref) json_t *wanted = build_recording_browser_capabilities(b, profile);
    TRY(browser_launch_add_capabilities(wanted));
    /* The browser must never resend a request, because the person may submit a real filing. */
    TRY(browser_add_options_to_prevent_resends(wanted));
    TRY(webdriver_open(b->driver.port, wanted, &b->web, why));
    TRY(browser_disable_keep_alive(b->web, why));
    TRY(page_script_install_activity_monitor(b->web, why));
    TRY(get_window_handles(b, &handles));
    (void)snprintf(b->first_window, sizeof b->first_window, "%s",
                   json_string_value(json_array_get(handles, 0)));
    DEFER(json_unref) json_t *none = json_array();
    /* This first poll returns no actions. It is called because it installs the recording script
     * before the first page loads. */
    TRY(recorder_browser_poll_actions(b, none));
    DEFER(json_unref) json_t  *body = json_pack("{s:s}", "url", o->url);
    const enum gz_err          e = webdriver_send_command(b->web, "/url", body, NULL);
    DEFER(buf_fini) struct buf refused = {0};
    if (e == GZ_OK && page_loading_check_error_page(b->web, NULL, &refused) == GZ_DENIED) {
        TRY(buf_add(why, buf_bytes(&refused)));
        return GZ_MALFORMED;
    }
    if (e == GZ_MALFORMED)
        (void)buf_addf(why, "无法打开 %s：%.*s", o->url, (int)webdriver_error_text(b->web).n,
                       (const char *)webdriver_error_text(b->web).p);
    if (e != GZ_BUSY) TRY(e);
    *out = b;
    b = NULL;
    return GZ_OK;
}

void recorder_browser_close(struct recorder_browser **b)
{
    if (*b == NULL) return;
    webdriver_close(&(*b)->web);
    chromedriver_process_stop(&(*b)->driver);
    json_decref((*b)->scripted_windows);
    json_decref((*b)->title);
    free(*b);
    *b = NULL;
}

const char *recorder_browser_page_title(const struct recorder_browser *b)
{
    const char *title = json_string_value(b->title);
    return title == NULL ? "" : title;
}

/* Builds the JavaScript that is injected into a page to record the person's actions. Its input data
 * (label synonyms and parameter values) is included as JSON. The data goes before the last script,
 * because that script starts listening to the person's actions. */
static enum gz_err build_recording_script(const struct recorder_browser *b, bool is_first_window,
                                          struct buf *out)
{
    DEFER(json_unref) json_t *known = json_copy((json_t *)(uintptr_t)b->options.script_data);
    json_object_set_new(known, "isFirst", json_boolean(is_first_window));
    for (size_t i = 0; i < page_scripts_n; i++) TRY(buf_add(out, page_scripts[i].content));
    for (size_t i = 0; i < recorder_scripts_n; i++) {
        if (i + 1 == recorder_scripts_n) {
            char *text = json_dumps(known, JSON_COMPACT);
            if (text == NULL) return GZ_MEMORY;
            const enum gz_err e = buf_addf(out, "\nwindow.__robot.learn(%s);\n", text);
            free(text);
            TRY(e);
        }
        TRY(buf_add(out, recorder_scripts[i].content));
    }
    return GZ_OK;
}

/* Installs the recording scripts in a new window. If a dialog is open there, this fails and is
 * tried again later. */
static enum gz_err install_recorder_script_in_window(struct recorder_browser *b,
                                                     const char              *window_handle)
{
    DEFER(buf_fini) struct buf script = {0};
    DEFER(json_unref) json_t  *window = json_pack("{s:s}", "handle", window_handle);
    TRY(build_recording_script(b, strcmp(window_handle, b->first_window) == 0, &script));
    TRY(webdriver_send_command(b->web, "/window", window, NULL));
    TRY(page_script_inject_on_every_load(b->web, buf_bytes(&script)));
    return json_put(b->scripted_windows, window_handle, json_true());
}

static enum gz_err install_recorder_in_new_windows(struct recorder_browser *b)
{
    DEFER(json_unref) json_t *handles = NULL;
    TRY(get_window_handles(b, &handles));
    JSON_EACH(handle, handles) {
        const char *name = json_string_value(handle);
        if (json_object_get(b->scripted_windows, name) != NULL) continue;
        const enum gz_err e = install_recorder_script_in_window(b, name);
        if (e == GZ_IO || e == GZ_MEMORY) return e;
    }
    return GZ_OK;
}

/* --- Reading the person's actions from the browser's logs ------------------------------------- */

/* Parses a console line such as `… "guzheng:record" "{\"act\": …}"`. Returns a new reference, or
 * NULL for any other line. */
static json_t *parse_action_from_console_line(const char *message)
{
    static const char mark[] = "\"guzheng:record\" ";
    const char       *at = message == NULL ? NULL : strstr(message, mark);
    if (at == NULL) return NULL;
    DEFER(json_unref) json_t *text = json_loads(at + strlen(mark), JSON_DECODE_ANY, NULL);
    return json_is_string(text) ? json_loads(json_string_value(text), 0, NULL) : NULL;
}

static json_t *parse_devtools_event(const char *message)
{
    DEFER(json_unref) json_t *all = message == NULL ? NULL : json_loads(message, 0, NULL);
    const json_t             *event = json_object_get(all, "message");
    const char               *method = json_string_value(json_object_get(event, "method"));
    const json_t             *params = json_object_get(event, "params");
    if (method == NULL) return NULL;
    if (strcmp(method, "Page.downloadWillBegin") == 0) return json_pack("{s:s}", "act", "download");
    if (strcmp(method, "Page.javascriptDialogClosed") != 0) return NULL;
    return json_pack("{s:s}", "act",
                     json_is_false(json_object_get(params, "result")) ? "undone" : "remark");
}

/* Inserts the action in time order. Actions come from the browser's console log and its performance
 * log, and each log is ordered only within itself. */
static void insert_action_in_time_order(json_t *actions, json_t *action, json_int_t timestamp)
{
    size_t i = json_array_size(actions);
    json_object_set_new(action, "at", json_integer(timestamp));
    while (i > 0 && json_member_int(json_array_get(actions, i - 1), "at") > timestamp) i--;
    json_array_insert_new(actions, i, action);
}

static enum gz_err read_actions_from_browser_log(struct recorder_browser *b, const char *log_type,
                                                 json_t *(*parse_action)(const char *message),
                                                 json_t *actions)
{
    DEFER(json_unref) json_t *body = json_pack("{s:s}", "type", log_type);
    DEFER(json_unref) json_t *entries = NULL;
    TRY(webdriver_send_command(b->web, "/se/log", body, &entries));
    JSON_EACH(entry, entries) {
        json_t     *act = parse_action(json_string_value(json_object_get(entry, "message")));
        const char *name = json_string_value(json_object_get(act, "act"));
        if (name == NULL) json_decref(act);
        else insert_action_in_time_order(actions, act, json_member_int(entry, "timestamp"));
        if (name != NULL && b->title == NULL && strcmp(name, "page") == 0 &&
            json_member_bool(act, "first") && json_string_length(json_object_get(act, "title")) > 0)
            b->title = json_incref(json_object_get(act, "title"));
    }
    return GZ_OK;
}

enum gz_err recorder_browser_poll_actions(struct recorder_browser *b, json_t *acts)
{
    DEFER(json_unref) json_t *some = json_array();
    enum gz_err               e =
        read_actions_from_browser_log(b, "browser", parse_action_from_console_line, some);
    if (e == GZ_OK) e = read_actions_from_browser_log(b, "performance", parse_devtools_event, some);
    json_array_extend(acts, some);
    return e == GZ_OK ? install_recorder_in_new_windows(b) : GZ_IO;
}

/* --- Finding the page on which the recorded flow should start --------------------------------- */

/* Returns true if a cross-origin frame contains the element that the recorded script's first step
 * needs. Such frames are searched one by one, because the top page cannot see into them. */
static bool can_run_first_flow_step_in_any_frame(struct recorder_browser *b,
                                                 const json_t            *script_arguments)
{
    DEFER(json_unref) json_t                  *account = json_pack("{s:s}", "地址", b->options.url);
    DEFER(page_frames_fini) struct page_frames frames = {
        .origins = website_origins_of_robot_account(account)};
    if (page_frames_rediscover(&frames, b->web, b->first_window) != GZ_OK) return false;
    for (size_t place = 1; place < page_frames_count(&frames); place++) {
        DEFER(json_unref) json_t *can = NULL;
        (void)!page_script_call(b->web, page_frames_id_at(&frames, place), "canBegin",
                                script_arguments, &can);
        if (json_is_true(can)) return true;
    }
    return false;
}

/* Opens the URL and returns true if the recorded flow's first step can be done there. */
static bool can_run_first_flow_step_at_url(struct recorder_browser *b, const char *url,
                                           const json_t *first_step)
{
    DEFER(json_unref) json_t *page = json_pack("{s:s}", "url", url);
    DEFER(json_unref) json_t *given = json_pack("[O]", first_step);
    if (webdriver_send_command(b->web, "/url", page, NULL) != GZ_OK) return false;
    const int64_t until = clock_monotonic_ms() + HOME_MS_MAX;
    while (clock_monotonic_ms() < until) {
        DEFER(json_unref) json_t *can = NULL;
        const struct timespec     pause = {0, HOME_POLL_MS * 1000000};
        if (page_script_call(b->web, b->first_window, "canBegin", given, &can) == GZ_IO)
            return false;
        if (json_is_boolean(can)) return json_is_true(can);
        if (can_run_first_flow_step_in_any_frame(b, given)) return true;
        (void)nanosleep(&pause, NULL);
    }
    return false;
}

const char *recorder_browser_find_start_page(struct recorder_browser *b, const json_t *first_step)
{
    DEFER(json_unref) json_t  *window = json_pack("{s:s}", "handle", b->first_window);
    DEFER(json_unref) json_t  *wait = json_pack("{s:i}", "pageLoad", HOME_LOAD_MS_MAX);
    DEFER(buf_fini) struct buf own = {0};
    const char                *at = json_string_value(json_object_get(first_step, "page"));
    const char                *host = strstr(b->options.url, "://");
    if (webdriver_send_command(b->web, "/window", window, NULL) != GZ_OK) return NULL;
    if (webdriver_send_command(b->web, "/timeouts", wait, NULL) != GZ_OK) return NULL;
    if (can_run_first_flow_step_at_url(b, b->options.url, first_step)) return "首页";
    if (at == NULL || host == NULL) return NULL;
    const size_t origin = (size_t)(host - b->options.url) + 3 + strcspn(host + 3, "/");
    if (buf_addf(&own, "%.*s%s%c", (int)origin, b->options.url, at, 0) != GZ_OK) return NULL;
    return can_run_first_flow_step_at_url(b, (const char *)own.p, first_step) ? at : NULL;
}
