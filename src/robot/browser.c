#include "robot/browser.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/refusal.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "robot/browser_folders.h"
#include "robot/browser_launch.h"
#include "robot/loopback_host_detection.h"
#include "robot/page_frames.h"
#include "robot/page_loading.h"
#include "robot/page_script_execution.h"
#include "robot/screenshot_compression.h"
#include "robot/browser_resend_prevention.h"
#include "robot/webdriver.h"

enum {
    POLL_MS = 50,
    FRAMES_POLL_MS = 100,
    ELEMENT_SEARCH_MS =
        400, /* The page script searches this long before it reports an element missing. */
    /* The longest wait for a page to stop changing. Slow sites take ten seconds. */
    SETTLE_MS_MAX = 20 * 1000,
    PAGE_MS_MAX = 40 * 1000, /* After this long, a site counts as not answering. */
    /* How many times to try to open a page, or to mask its personal data. */
    TRIES_MAX = 3,
    /* How long to wait for a download's first byte, unless the robot script sets a longer
     * timeout. */
    EXPORT_MS_MAX = 3 * 60 * 1000,
    EXPORT_POLL_MS = 5000,
    FILE_MS_MAX = 15 * 60 * 1000,
    BROKEN_MS = 3000,   /* The browser restarts a broken download within this time. */
    DIALOGUES_MAX = 20, /* The most dialogs in a row that one command accepts. */
    HANDLE_SIZE = 128,
    FOLDER_MODE = 0700,
    /* The most script errors to tolerate; some occur while a new page loads. */
    SCRIPT_ERRORS_MAX = 100,
};

struct browser {
    struct browser_options        o;
    struct chromedriver_process   driver;
    struct webdriver             *web;
    char                          downloads[BROWSER_PATH_MAX];
    struct timespec               downloads_cleared_at;
    char                          main_window[HANDLE_SIZE], current_window[HANDLE_SIZE];
    json_t                       *location;
    struct stalled_page_resources loading;
    struct page_frames            frames;
    /* True if the page has finished loading and the robot has done nothing since. */
    bool                          is_page_stable;
    /* True if the last page that finished loading was the browser's error page. */
    bool                          shows_error_page;
    bool                          has_opened_url, has_rejected_certificate, is_submitting;
};

static void pause_ms(long ms)
{
    const struct timespec t = {ms / 1000, ms % 1000 * 1000000};
    (void)nanosleep(&t, NULL);
}

static bool should_keep_waiting(const struct browser *b)
{
    return b->o.should_continue == NULL || b->o.should_continue(b->o.ctx);
}

/* Appends a message for the user about the last WebDriver error. */
static void append_driver_error_reason(const struct browser *b, struct buf *why)
{
    if (webdriver_last_command_timed_out(b->web)) (void)buf_add_str(why, "网站无响应");
    else (void)buf_add(why, webdriver_error_text(b->web));
}

/* Sends a WebDriver command, and repeats it while a dialog blocks it. The dialog, which the page
 * may have opened by itself, is accepted each time. A NULL `body` sends DELETE. */
static enum gz_err call_driver_accepting_dialogs(struct browser *b, const char *path,
                                                 const json_t *body, json_t **value)
{
    for (int i = 0; i < DIALOGUES_MAX; i++) {
        const enum gz_err e = body == NULL ? webdriver_send_delete(b->web, path, value)
                                           : webdriver_send_command(b->web, path, body, value);
        if (e != GZ_BUSY) return e;
    }
    return GZ_MALFORMED;
}

/* --- Starting the browser --------------------------------------------------------------------- */

static json_t *build_webdriver_capabilities(const struct browser *b, const char *profile)
{
    char       shell[BROWSER_PATH_MAX];
    const bool is_shell = !b->o.is_visible && browser_find_headless_shell(b->o.program, shell);

    json_t *arguments =
        json_pack("[s,s,s,s,s,s,s,s,s]", "--no-first-run", "--disable-gpu",
                  "--disable-background-networking", "--disable-component-update", "--disable-sync",
                  "--disable-quic", "--lang=zh-CN", "--window-size=1280,860",
                  "--remote-debugging-pipe" /* This makes the browser exit with its driver. */);
    char data[BROWSER_PATH_MAX + 32];
    (void)snprintf(data, sizeof data, "--user-data-dir=%s", profile);
    json_array_append_new(arguments, json_string(data));
    if (!b->o.is_visible) json_array_append_new(arguments, json_string("--headless"));
    /* Chromium refuses to run its sandbox as root. */
    if (browser_runs_as_root()) json_array_append_new(arguments, json_string("--no-sandbox"));
    return JSON_OBJECT_OF(
        PUT("browserName", is_shell ? "chrome-headless-shell" : "chrome"),
        PUT("unhandledPromptBehavior", "ignore"), PUT("pageLoadStrategy", "none"),
        PUT("timeouts", JSON_OBJECT_OF(PUT("pageLoad", json_integer(PAGE_MS_MAX)),
                                       PUT("script", json_integer(PAGE_LOADING_POLL_MS)))),
        PUT("goog:chromeOptions",
            JSON_OBJECT_OF(
                PUT("binary", is_shell ? shell : b->o.program), PUT("args", arguments),
                PUT("prefs", JSON_OBJECT_OF(PUT("download.default_directory", b->downloads),
                                            PUT("download.prompt_for_download", json_false()),
                                            PUT("plugins.always_open_pdf_externally", json_true()),
                                            PUT("credentials_enable_service", json_false()))))));
}

static enum gz_err read_current_window_handle(struct browser *b)
{
    DEFER(json_unref) json_t *handle = NULL;
    TRY(webdriver_send_command(b->web, "/window", NULL, &handle));
    if (!json_is_string(handle) || json_string_length(handle) >= HANDLE_SIZE) return GZ_IO;
    (void)snprintf(b->current_window, sizeof b->current_window, "%s", json_string_value(handle));
    return GZ_OK;
}

/* Checks that the browser is installed and, if it must be visible, that there is a display. The
 * driver would take a minute to report the same failure. */
enum gz_err browser_check_program(const struct browser_options *o, struct buf *why)
{
    if (access(o->program, X_OK) != 0)
        return refusef(why, GZ_MISSING, "缺少浏览器 %s：请安装 Debian 软件包 chromium", o->program);
    if (!o->is_visible || getenv("DISPLAY") != NULL || getenv("WAYLAND_DISPLAY") != NULL)
        return GZ_OK;
    return refuse(why, GZ_MISSING, "本机无图形桌面，无法显示浏览器窗口：请在桌面的终端中执行");
}

enum gz_err browser_open(const struct browser_options *o, struct browser **out, struct buf *why)
{
    DEFER(browser_close) struct browser *b = calloc(1, sizeof *b);
    char                                 profile[BROWSER_PATH_MAX];
    if (b == NULL) return GZ_MEMORY;
    b->o = *o;
    TRY(browser_check_program(o, why));
    TRY(browser_folders_make(o->folder, profile, b->downloads));
    if (!browser_has_disk_space(o->folder, why)) return GZ_IO;
    TRY(browser_launch_driver(o, profile, &b->driver, why));
    DEFER(json_unref) json_t *wanted = build_webdriver_capabilities(b, profile);
    if (wanted == NULL) return GZ_MALFORMED;
    TRY(browser_launch_add_capabilities(wanted));
    if (o->never_resends) TRY(browser_add_options_to_prevent_resends(wanted));
    if (o->logs_server_addresses)
        json_object_set_new(wanted, "goog:loggingPrefs", json_pack("{s:s}", "performance", "ALL"));
    TRY(webdriver_open(b->driver.port, wanted, &b->web, why));
    /* The driver is set to ignore dialogs, so the robot accepts them itself and gets their
     * texts. */
    webdriver_auto_accept_dialogs(b->web);
    if (o->never_resends) TRY(browser_disable_keep_alive(b->web, why));
    TRY(page_script_install_activity_monitor(b->web, why));
    TRY(read_current_window_handle(b));
    memcpy(b->main_window, b->current_window, sizeof b->main_window);
    *out = b;
    b = NULL;
    return GZ_OK;
}

void browser_close(struct browser **b)
{
    if (*b == NULL) return;
    webdriver_close(&(*b)->web);
    chromedriver_process_stop(&(*b)->driver);
    browser_folders_remove((*b)->o.folder);
    json_decref((*b)->location);
    page_loading_fini(&(*b)->loading);
    page_frames_fini(&(*b)->frames);
    free(*b);
    *b = NULL;
}

const char *browser_name(const struct browser *b)
{
    return webdriver_browser_version(b->web);
}

bool browser_has_exited_or_hung(const struct browser *b)
{
    return webdriver_is_unresponsive(b->web);
}

void browser_begin_flow_run(struct browser *b, json_t *origins)
{
    page_frames_fini(&b->frames);
    b->frames.origins = json_incref(origins);
    b->loading.uses_long_timeout = b->has_rejected_certificate = b->is_page_stable =
        b->is_submitting = false;
}

void browser_disable_url_retries(struct browser *b)
{
    b->is_submitting = true;
}

bool browser_retry_unloaded_scripts_and_css(struct browser *b)
{
    return page_loading_retry_scripts_and_css(&b->loading);
}

bool browser_rejected_certificate(const struct browser *b)
{
    return b->has_rejected_certificate;
}

/* --- Switching between browser windows -------------------------------------------------------- */

static enum gz_err switch_to_window(struct browser *b, const char *handle)
{
    DEFER(json_unref) json_t *body = json_pack("{s:s}", "handle", handle);
    (void)snprintf(b->current_window, sizeof b->current_window, "%s", handle);
    b->is_page_stable = false;
    b->loading.is_block_list_outdated = true;
    page_frames_clear(&b->frames);
    return webdriver_send_command(b->web, "/window", body, NULL);
}

static bool has_new_window(struct browser *b)
{
    DEFER(json_unref) json_t *handles = NULL;
    (void)!webdriver_send_command(b->web, "/window/handles", NULL, &handles);
    const char *last = json_string_value(json_array_get(handles, json_array_size(handles) - 1));
    return last != NULL && strcmp(last, b->current_window) != 0;
}

/* Switches to the newest window. This follows a pop-up, and returns to the previous window once the
 * pop-up closes. */
static enum gz_err switch_to_newest_window(struct browser *b)
{
    DEFER(json_unref) json_t *handles = NULL;
    TRY(webdriver_send_command(b->web, "/window/handles", NULL, &handles));
    const size_t n = json_array_size(handles);
    const char  *last = json_string_value(json_array_get(handles, n - 1));
    if (last == NULL) return GZ_IO;
    return strcmp(last, b->current_window) == 0 ? GZ_OK : switch_to_window(b, last);
}

/* If the browser's main window has been closed, the oldest remaining window becomes the main one. A
 * website may open its own window and close the robot's. */
static void update_main_window_handle(struct browser *b, const json_t *handles)
{
    const char *oldest = json_string_value(json_array_get(handles, 0));
    JSON_EACH(handle, handles)
        if (strcmp(json_string_value(handle), b->main_window) == 0) return;
    if (oldest != NULL) (void)snprintf(b->main_window, sizeof b->main_window, "%s", oldest);
}

enum gz_err browser_close_other_windows(struct browser *b)
{
    DEFER(json_unref) json_t *handles = NULL;
    TRY(webdriver_send_command(b->web, "/window/handles", NULL, &handles));
    update_main_window_handle(b, handles);
    JSON_EACH(item, handles) {
        const char *handle = json_string_value(item);
        if (handle == NULL || strcmp(handle, b->main_window) == 0) continue;
        TRY(switch_to_window(b, handle));
        TRY(call_driver_accepting_dialogs(b, "/window", NULL, NULL));
    }
    return switch_to_window(b, b->main_window);
}

/* Opens a new tab and clears cookies and all sites' storage, which can hold tokens too. Storage is
 * cleared last, when no page is left that could write to it. */
enum gz_err browser_reset(struct browser *b)
{
    static const char kept[] = "cookies,local_storage,indexeddb,cache_storage,service_workers";
    DEFER(json_unref) json_t *tab = json_pack("{s:s}", "type", "tab");
    DEFER(json_unref) json_t *opened = NULL;
    TRY(webdriver_check_bidi(b->web));
    TRY(call_driver_accepting_dialogs(b, "/window/new", tab, &opened));
    const char *handle = json_string_value(json_object_get(opened, "handle"));
    if (handle == NULL || strlen(handle) >= HANDLE_SIZE) return GZ_IO;
    (void)snprintf(b->main_window, sizeof b->main_window, "%s", handle);
    TRY(browser_close_other_windows(b));
    TRY(webdriver_call_devtools(b->web, "Network.clearBrowserCookies", json_object(), NULL));
    b->is_page_stable = true;
    if (b->has_opened_url)
        TRY(webdriver_call_devtools(b->web, "Storage.clearDataForOrigin",
                                    json_pack("{s:s, s:s}", "origin", "*", "storageTypes", kept),
                                    NULL));
    return json_array_clear(webdriver_dialog_texts(b->web)) == 0 ? GZ_OK : GZ_MEMORY;
}

/* --- Running scripts in the page -------------------------------------------------------------- */

/* Waits until the page that the window has requested begins to arrive. */
static enum gz_err wait_for_page_response(struct browser *b)
{
    const int64_t until = clock_monotonic_ms() + PAGE_MS_MAX;
    while (!b->is_page_stable && page_loading_is_pending(b->web)) {
        if (!should_keep_waiting(b)) return GZ_BUSY;
        if (clock_monotonic_ms() >= until) return page_loading_abort_as_timed_out(b->web);
    }
    b->is_page_stable = false;
    return GZ_OK;
}

/* Waits for the current window's page, and blocks the resources that failed to load before. Call
 * this before each request to the current window. */
static enum gz_err prepare_page_for_scripts(struct browser *b)
{
    TRY(wait_for_page_response(b));
    return page_loading_block_stalled_urls(&b->loading, b->web);
}

static bool did_page_time_out(const struct browser *b, enum gz_err e)
{
    return e == GZ_MALFORMED && webdriver_last_command_timed_out(b->web);
}

/* Returns the ID of the page frame that answered the robot's last script call. */
static const char *frame_id_of_last_script_call(const struct browser *b)
{
    return b->frames.last_used_index == 0
               ? b->current_window
               : page_frames_id_at(&b->frames, b->frames.last_used_index);
}

/* Checks whether the page and its cross-origin frames have stopped changing. *answer receives the
 * state of the first frame that is still changing, or else of the last frame. */
static enum gz_err poll_page_state(struct browser *b, json_t **answer)
{
    DEFER(json_unref) json_t *arguments =
        json_pack("[i,o]", ELEMENT_SEARCH_MS, page_loading_stalled_urls_json(&b->loading));
    TRY(prepare_page_for_scripts(b));
    TRY(page_script_call(b->web, b->current_window, "arrive", arguments, answer));
    TRY(page_loading_remember_stalled_urls(&b->loading, *answer));
    if (!json_member_bool(*answer, "hasFrames")) page_frames_clear(&b->frames);
    else if (json_member_bool(*answer, "isSettled"))
        TRY(page_frames_rediscover(&b->frames, b->web, b->current_window));
    for (size_t i = 1; i < page_frames_count(&b->frames) && json_member_bool(*answer, "isSettled");
         i++) {
        json_decref(*answer);
        *answer = NULL;
        TRY(page_script_call(b->web, page_frames_id_at(&b->frames, i), "arrive", arguments,
                             answer));
        TRY(page_loading_remember_stalled_urls(&b->loading, *answer));
    }
    return GZ_OK;
}

/* Waits until the page stops changing, for at most SETTLE_MS_MAX, plus PAGE_MS_MAX if it is still
 * loading. A page that never stops changing is not an error. */
static enum gz_err wait_until_page_stable(struct browser *b)
{
    for (const int64_t begun = clock_monotonic_ms();;) {
        DEFER(json_unref) json_t *answer = NULL;
        const enum gz_err         e = poll_page_state(b, &answer);
        if (e == GZ_IO || did_page_time_out(b, e)) return e;
        if (e == GZ_MISSING) TRY(switch_to_newest_window(b));
        b->is_page_stable = e == GZ_OK && json_member_bool(answer, "isSettled");
        b->shows_error_page = json_member_bool(answer, "hasFailed");
        if (b->is_page_stable) return GZ_OK;
        if (!should_keep_waiting(b)) return GZ_BUSY;
        const int64_t waited = clock_monotonic_ms() - begun;
        if (!json_member_bool(answer, "isLoading") && waited >= SETTLE_MS_MAX) return GZ_OK;
        if (waited >= PAGE_MS_MAX + SETTLE_MS_MAX) return page_loading_abort_as_timed_out(b->web);
        if (e != GZ_OK) pause_ms(POLL_MS); /* The page is being replaced. */
    }
}

/* Runs the action in the window, or in each frame if the page has cross-origin frames. */
static enum gz_err run_action_in_window_or_frames(struct browser *b, const char *action,
                                                  const json_t *options, unsigned wait_ms,
                                                  json_t **value)
{
    TRY(prepare_page_for_scripts(b));
    if (page_frames_count(&b->frames) == 0) {
        DEFER(json_unref) json_t *arguments = json_pack("[s,O?,i]", action, options, (int)wait_ms);
        TRY(page_script_call(b->web, b->current_window, "run", arguments, value));
        if (!json_member_bool(*value, "hasFrames")) return GZ_OK;
        json_decref(*value);
        *value = NULL;
    }
    if (!page_action_continues_in_same_frame(&b->frames, action, options))
        TRY(page_frames_rediscover(&b->frames, b->web, b->current_window));
    TRY(page_frames_run_action(&b->frames, b->web, action, options, value));
    if (wait_ms > 0 && json_member_bool(*value, "again") &&
        json_object_get(*value, "point") == NULL)
        pause_ms(FRAMES_POLL_MS);
    return GZ_OK;
}

static enum gz_err run_action_when_loaded(struct browser *b, const char *action,
                                          const json_t *options, unsigned wait_ms, json_t **value)
{
    TRY(run_action_in_window_or_frames(b, action, options, wait_ms, value));
    if (json_member_bool(*value, "isLoading")) {
        json_decref(*value);
        *value = NULL;
        TRY(wait_until_page_stable(b));
        TRY(run_action_in_window_or_frames(b, action, options, wait_ms, value));
    }
    b->is_page_stable = json_is_object(*value) && !json_member_bool(*value, "again");
    json_decref(b->location);
    b->location = json_pack("{s:O?, s:O?}", "title", json_object_get(*value, "title"), "address",
                            json_object_get(*value, "address"));
    return GZ_OK;
}

/* Waits for the page and then follows any pop-up, which appears only a moment after the click. */
static enum gz_err await_page_after_click(struct browser *b)
{
    char before[HANDLE_SIZE];
    TRY(wait_until_page_stable(b));
    memcpy(before, b->current_window, sizeof before);
    TRY(switch_to_newest_window(b));
    return strcmp(before, b->current_window) == 0 ? GZ_OK : wait_until_page_stable(b);
}

/* Clicks with DevTools mouse events, because the driver's own click runs a script in the page,
 * which old JavaScript libraries can break. If the point has the flag "isHover", only the pointer
 * is moved. */
static enum gz_err click_at_point(struct browser *b, const json_t *point)
{
    static const char *const events[] = {"mouseMoved", "mousePressed", "mouseReleased"};
    b->is_page_stable = false;
    for (size_t i = 0; i < (json_member_bool(point, "isHover") ? 1 : COUNT_OF(events)); i++) {
        json_t *event = json_pack("{s:s, s:O, s:O, s:s, s:i}", "type", events[i], "x",
                                  json_object_get(point, "x"), "y", json_object_get(point, "y"),
                                  "button", i == 0 ? "none" : "left", "clickCount", i > 0);

        const enum gz_err e =
            webdriver_call_devtools(b->web, "Input.dispatchMouseEvent", event, NULL);
        /* The click counts even if it opened a dialog or closed the window. */
        if (e != GZ_BUSY && e != GZ_MISSING) TRY(e);
    }
    return GZ_OK;
}

/* Converts the click position in the page script's answer from frame to window coordinates. Sets
 * the position to null if the page around the frame covers that spot. */
static enum gz_err convert_point_to_window_coords(struct browser *b, json_t *answer)
{
    DEFER(json_unref) json_t *point = json_incref(json_object_get(answer, "point"));
    if (!json_is_object(point)) return GZ_OK;
    const enum gz_err e = page_frames_to_window_coords(&b->frames, b->web, &point);
    json_object_set(answer, "point", e == GZ_OK ? point : json_null());
    return e == GZ_IO ? e : GZ_OK;
}

/* Runs the page action once, and sets *is_finished if it need not be repeated. A page that is being
 * replaced gives no answer, which is not an error. */
static enum gz_err try_page_script_action_once(struct browser *b, const char *action,
                                               const json_t *options, unsigned wait_ms,
                                               json_t **value, bool *is_finished, int *errors)
{
    const enum gz_err e = run_action_when_loaded(b, action, options, wait_ms, value);
    if (e == GZ_IO || e == GZ_MEMORY || did_page_time_out(b, e)) return e;
    if (e == GZ_MISSING) return switch_to_newest_window(b);
    if (e == GZ_MALFORMED && ++*errors > SCRIPT_ERRORS_MAX) return e;
    if (e != GZ_OK) return GZ_OK;
    TRY(convert_point_to_window_coords(b, *value));
    const json_t *point = json_object_get(*value, "point");
    const bool    again = json_member_bool(*value, "again") || json_is_null(point);
    if (json_is_object(point)) {
        TRY(click_at_point(b, point));
        if (!json_member_bool(*value, "isQuick")) TRY(await_page_after_click(b));
    }
    *is_finished = !again;
    return GZ_OK;
}

static void append_text_list(const json_t *list, const char *prefix, struct buf *why)
{
    for (size_t i = 0; i < json_array_size(list); i++)
        (void)buf_addf(why, "%s%s", i == 0 ? prefix : "、",
                       json_string_value(json_array_get(list, i)));
}

/* Adds to *why the names of the elements that the page script did not find, or the script's own
 * reason. */
static void append_missing_elements_reason(const json_t *value, struct buf *why)
{
    const json_t *missing = json_object_get(value, "missing");
    const char   *reason = json_string_value(json_object_get(value, "why"));
    if (!json_is_object(value)) reason = "网页正在跳转，无响应";
    if (reason != NULL) (void)buf_add_str(why, reason);
    if (reason != NULL || json_array_size(missing) == 0) return;
    append_text_list(missing, "页面上未找到：", why);
}

static void explain_refused_cross_origin_frame(const struct browser *b, struct buf *why)
{
    const char *origin = json_string_value(b->frames.refused_origin);
    if (origin == NULL) return;
    (void)buf_addf(why,
                   "。页面中有其他地址的框架，机器人不会在其中填写。如该框架属于本系统，"
                   "请在账号文件中填写“其他地址: %s”（多个地址以空格分隔），再重新登记",
                   origin);
}

/* Returns GZ_CONFLICT if the page script reported a problem that waiting cannot solve. */
static enum gz_err check_page_script_error(const json_t *value, struct buf *why)
{
    const char *reason = json_string_value(json_object_get(value, "stop"));
    if (reason == NULL) return GZ_OK;
    return refuse(why, GZ_CONFLICT, reason);
}

enum gz_err browser_run_page_action(struct browser *b, const char *action, const json_t *options,
                                    unsigned wait_ms, json_t **answer, struct buf *why)
{
    DEFER(json_unref) json_t *value = NULL;
    const int64_t             until = clock_monotonic_ms() + wait_ms;
    int                       errors = 0;
    for (bool is_over = false; !is_over;) {
        json_decref(value);
        value = NULL;
        const int64_t     left = until - clock_monotonic_ms();
        const unsigned    search_ms = left > ELEMENT_SEARCH_MS ? ELEMENT_SEARCH_MS
                                      : left < 0               ? 0
                                                               : (unsigned)left;
        const enum gz_err e =
            try_page_script_action_once(b, action, options, search_ms, &value, &is_over, &errors);
        if (e == GZ_MALFORMED) append_driver_error_reason(b, why);
        TRY(e);
        if (is_over) break;
        if (!should_keep_waiting(b)) return GZ_BUSY;
        if (clock_monotonic_ms() >= until) {
            append_missing_elements_reason(value, why);
            explain_refused_cross_origin_frame(b, why);
            return GZ_MISSING;
        }
        if (json_is_object(json_object_get(value, "point"))) continue;
        if (value == NULL) pause_ms(POLL_MS); /* The page is being replaced. */
        TRY(switch_to_newest_window(b));      /* A pop-up may open some time after the click. */
    }
    TRY(check_page_script_error(value, why));
    if (answer != NULL) *answer = json_incref(value);
    return GZ_OK;
}

/* Opens the URL. If one of the page's scripts never loads, blocks that script and loads the page
 * again. */
enum gz_err browser_open_url(struct browser *b, const char *url, struct buf *why)
{
    DEFER(json_unref) json_t *body = json_pack("{s:s}", "url", url);
    enum gz_err               e = GZ_OK;
    b->has_opened_url = true;
    for (int tries = 0; e == GZ_OK && tries < TRIES_MAX; tries++) {
        (void)!page_loading_block_stalled_urls(&b->loading, b->web);
        const size_t given_up = json_array_size(b->loading.skipped_scripts_and_css);
        b->is_page_stable = false;
        e = call_driver_accepting_dialogs(b, "/url", body, NULL);
        if (e == GZ_OK) e = wait_until_page_stable(b);
        if (b->is_submitting || json_array_size(b->loading.skipped_scripts_and_css) == given_up)
            break;
    }
    if (e == GZ_MALFORMED) append_driver_error_reason(b, why);
    TRY(e);
    return b->shows_error_page ? browser_check_for_error_page(b, why) : GZ_OK;
}

enum gz_err browser_check_for_error_page(struct browser *b, struct buf *why)
{
    enum gz_err e = wait_for_page_response(b);
    if (e == GZ_MALFORMED) append_driver_error_reason(b, why);
    TRY(e);
    /* Legacy sites still work if a banner or a hidden frame fails to load, so not every failed
     * frame is an error. */
    e = page_loading_check_error_page(b->web,
                                      b->frames.has_unusable_frame ? b->frames.origins : NULL, why);
    b->has_rejected_certificate |= e == GZ_DENIED;
    return e == GZ_DENIED ? GZ_MALFORMED : e;
}

enum gz_err browser_back(struct browser *b, struct buf *why)
{
    DEFER(json_unref) json_t *none = json_object();
    b->is_page_stable = false;
    enum gz_err e = call_driver_accepting_dialogs(b, "/back", none, NULL);
    if (e == GZ_OK) e = wait_until_page_stable(b);
    if (e == GZ_MALFORMED) append_driver_error_reason(b, why);
    return e;
}

/* --- Files and screenshots -------------------------------------------------------------------- */

/* Returns true if the server may still be generating the file: a new window has opened, or the
 * front window or its page is waiting for a response. */
static bool is_download_still_expected(struct browser *b)
{
    DEFER(json_unref) json_t *answer = NULL;
    if (has_new_window(b) || page_loading_is_pending(b->web)) return true;
    return run_action_when_loaded(b, "awaitsFile", NULL, 0, &answer) == GZ_OK &&
           json_member_bool(answer, "isAwaited");
}

/* Waits for a download as long as it makes progress, because a branch's network is slow and a file
 * may be large. After a broken connection, the browser deletes the partial file and retries by
 * itself. */
static enum gz_err wait_for_download(struct browser *b, unsigned wait_ms, struct buf *path,
                                     struct buf *name, struct buf *why)
{
    const int64_t begun = clock_monotonic_ms();
    int64_t       until = begun + wait_ms;
    bool          has_begun = false;
    for (uint64_t size = 0; !browser_find_finished_download(b->downloads, path, name);) {
        const int64_t  now = clock_monotonic_ms();
        const uint64_t before = size;
        size = browser_download_size(b->downloads);
        const bool was_missed =
            !has_begun && browser_download_was_dropped(b->downloads, b->downloads_cleared_at);
        has_begun |= size > 0 || was_missed;
        if (size > before) until = now + wait_ms;
        if (size < before || was_missed) until = now + BROKEN_MS;
        if (now >= until && !has_begun && now < begun + EXPORT_MS_MAX &&
            is_download_still_expected(b))
            until = now + EXPORT_POLL_MS;
        if (now >= until || now >= begun + FILE_MS_MAX) {
            (void)buf_add_str(why, has_begun ? "文件下载中断" : "文件下载失败");
            if (page_loading_is_pending(b->web) && page_loading_abort_as_timed_out(b->web) == GZ_IO)
                return GZ_IO;
            return GZ_MISSING;
        }
        if (!browser_has_disk_space(b->o.folder, why)) return GZ_IO;
        if (!should_keep_waiting(b)) return GZ_BUSY;
        pause_ms(POLL_MS);
    }
    return GZ_OK;
}

enum gz_err browser_click_for_download(struct browser *b, const json_t *options, unsigned wait_ms,
                                       json_t **found, struct buf *why)
{
    const int64_t until = clock_monotonic_ms() + wait_ms;
    TRY(browser_downloads_clear(b->downloads, &b->downloads_cleared_at));
    for (int errors = 0;; pause_ms(POLL_MS)) {
        DEFER(json_unref) json_t *answer = NULL;
        const enum gz_err         e =
            run_action_when_loaded(b, "file", options, ELEMENT_SEARCH_MS, &answer);
        if (e == GZ_IO || (e == GZ_MALFORMED && ++errors > SCRIPT_ERRORS_MAX)) return e;
        if (e == GZ_OK) TRY(check_page_script_error(answer, why));
        if (e == GZ_OK) TRY(convert_point_to_window_coords(b, answer));
        const json_t     *point = e == GZ_OK ? json_object_get(answer, "point") : NULL;
        const enum gz_err clicked = json_is_object(point) ? click_at_point(b, point) : GZ_OK;
        if (clicked == GZ_MALFORMED) append_driver_error_reason(b, why);
        TRY(clicked);
        if (json_object_get(answer, "list") != NULL ||
            (json_is_object(point) && !json_member_bool(answer, "again"))) {
            *found = json_incref(answer);
            return GZ_OK;
        }
        if (clock_monotonic_ms() >= until) return GZ_MISSING;
        if (!should_keep_waiting(b)) return GZ_BUSY;
    }
}

enum gz_err browser_await_download(struct browser *b, unsigned wait_ms, struct buf *path,
                                   struct buf *name, struct buf *why)
{
    TRY(wait_for_download(b, wait_ms, path, name, why));
    DEFER(json_unref) json_t *none = json_array();
    DEFER(json_unref) json_t *nothing = NULL;
    if (prepare_page_for_scripts(b) == GZ_OK)
        (void)!page_script_call(b->web, frame_id_of_last_script_call(b), "stays", none, &nothing);
    return switch_to_newest_window(b);
}

enum gz_err browser_attach_files(struct browser *b, const json_t *paths, struct buf *why)
{
    const enum gz_err e =
        page_script_attach_files(b->web, frame_id_of_last_script_call(b), paths, why);
    if (e == GZ_MALFORMED) (void)buf_add(why, webdriver_error_text(b->web));
    return e;
}

static enum gz_err decode_base64_screenshot(const json_t *value, struct buf *png)
{
    const struct bytes text = json_string_bytes(value);
    png->n = 0;
    TRY(buf_reserve(png, base64_decoded_max(text.n)));
    return base64_decode(BASE64_STD_PADDED, text, png->p, png->cap, &png->n);
}

/* Masks personal data in the page; no screenshot is taken unless that succeeds. Retries, because a
 * dialog or a new page may interfere. */
static enum gz_err mask_personal_data(struct browser *b, const json_t *names)
{
    DEFER(json_unref) json_t *options = json_pack("{s:O}", "names", names);
    for (int tries = 0; tries < TRIES_MAX; tries++) {
        DEFER(json_unref) json_t *covered = NULL;
        const enum gz_err         e = run_action_when_loaded(b, "cover", options, 0, &covered);
        if (e == GZ_IO || did_page_time_out(b, e)) return e;
        if (e == GZ_OK && json_is_object(covered) && !json_member_bool(covered, "again"))
            return GZ_OK;
    }
    return GZ_MISSING;
}

enum gz_err browser_masked_screenshot(struct browser *b, const json_t *names, struct buf *png)
{
    DEFER(json_unref) json_t *value = NULL;
    /* Use DevTools' fast PNG encoding instead of the driver's slow, strong compression, because the
     * screenshot is compressed again afterwards anyway. */
    DEFER(json_unref) json_t *wanted =
        json_pack("{s:s, s:{s:s, s:b}}", "cmd", "Page.captureScreenshot", "params", "format", "png",
                  "optimizeForSpeed", 1);
    TRY(mask_personal_data(b, names));
    TRY(webdriver_send_command(b->web, "/goog/cdp/execute", wanted, &value));
    TRY(decode_base64_screenshot(json_object_get(value, "data"), png));
    return screenshot_shrink(png);
}

enum gz_err browser_element_screenshot(struct browser *b, struct buf *png)
{
    DEFER(json_unref) json_t *box = NULL;
    DEFER(json_unref) json_t *value = NULL;
    TRY(page_script_element_bounds(b->web, frame_id_of_last_script_call(b), &box));
    TRY(page_frames_to_window_coords(&b->frames, b->web, &box));
    TRY(webdriver_call_devtools(b->web, "Page.captureScreenshot",
                                json_pack("{s:s, s:O}", "format", "png", "clip", box), &value));
    return decode_base64_screenshot(json_object_get(value, "data"), png);
}

/* Returns true if this performance-log message shows a page from another machine. The browser's
 * internal pages have no server and do not count. */
static bool is_page_from_remote_host(const char *message)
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
    return from == NULL || !is_loopback_ip_text(bytes_str(from)) ||
           !url_host_is_loopback(bytes_str(url));
}

enum gz_err browser_loaded_only_local_pages(struct browser *b, bool *is_local)
{
    DEFER(json_unref) json_t *wanted = json_pack("{s:s}", "type", "performance");
    DEFER(json_unref) json_t *entries = NULL;
    TRY(webdriver_send_command(b->web, "/se/log", wanted, &entries));
    *is_local = page_frames_are_all_on_loopback(&b->frames);
    JSON_EACH(entry, entries) {
        if (is_page_from_remote_host(json_string_value(json_object_get(entry, "message"))))
            *is_local = false;
    }
    return GZ_OK;
}

const json_t *browser_page_title_and_url(const struct browser *b)
{
    return b->location;
}

json_t *browser_take_dialog_texts(struct browser *b)
{
    json_t *texts = webdriver_dialog_texts(b->web);
    json_t *taken = json_copy(texts);
    json_array_clear(texts);
    return taken;
}
