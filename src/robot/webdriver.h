/* A W3C WebDriver client for one session with one browser, over HTTP. Use it from one thread at a
 * time. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

struct webdriver;
/* Starts a browser session through the driver at `port`. `capabilities` is borrowed and sent as
 * alwaysMatch. Returns GZ_IO, with the reason in *why, if the browser did not start. */
enum gz_err webdriver_open(unsigned port, const json_t *capabilities, struct webdriver **out,
                           struct buf *why);
void        webdriver_close(struct webdriver **w); /* Also ends the browser. Use with DEFER. */

/* From now on, accepts every dialog that blocks a command. Use this for sessions in which the
 * driver itself leaves dialogs open (unhandledPromptBehavior: ignore). */
void        webdriver_auto_accept_dialogs(struct webdriver *w);
/* Sends a WebDriver BiDi command. It applies to all windows, including later pop-ups before their
 * first request. The session needs "webSocketUrl". Returns GZ_IO or GZ_MALFORMED on failure. */
enum gz_err webdriver_send_bidi(struct webdriver *w, const char *method, const json_t *params);
/* BiDi runs in a hidden page, and no new window loads while that hangs. Returns GZ_IO if it does,
 * and the browser then counts as unresponsive. */
enum gz_err webdriver_check_bidi(struct webdriver *w);

/* Sends one command: POST if there is a body, otherwise GET. `path` is relative to the session,
 * such as "/url". If `value` is not NULL, it receives a new reference. Errors:
 * - GZ_IO: the driver or browser does not answer.
 * - GZ_BUSY: a dialog blocked the command; its text is in webdriver_dialog_texts.
 * - GZ_MISSING: the window or element is gone.
 * - GZ_MALFORMED: any other error, described by webdriver_error_text. */
enum gz_err  webdriver_send_command(struct webdriver *w, const char *path, const json_t *body,
                                    json_t **value);
/* Sends a DevTools protocol command to the browser's active window. Takes over the reference to
 * `params`. */
enum gz_err  webdriver_call_devtools(struct webdriver *w, const char *method, json_t *params,
                                     json_t **result);
/* Sends a DELETE command, such as the one that closes a window. */
enum gz_err  webdriver_send_delete(struct webdriver *w, const char *path, json_t **value);
/* Records an error that the caller found inside a response, and returns GZ_MALFORMED.
 * webdriver_error_text then gives its first line. */
enum gz_err  webdriver_fail_with_message(struct webdriver *w, const char *why);
/* Records that a site timed out, and returns GZ_MALFORMED. Returns GZ_IO if the browser itself
 * hangs. */
enum gz_err  webdriver_fail_with_timeout(struct webdriver *w);
/* Returns true if the last error was a timeout. */
bool         webdriver_last_command_timed_out(const struct webdriver *w);
struct bytes webdriver_error_text(const struct webdriver *w);
/* Returns the texts of the dialogs seen, in order. The caller empties the list. */
json_t      *webdriver_dialog_texts(struct webdriver *w);
/* Returns true once a call has returned GZ_IO. All later calls then fail at once. */
bool         webdriver_is_unresponsive(const struct webdriver *w);
/* Returns the browser's name and version. */
const char  *webdriver_browser_version(const struct webdriver *w);
