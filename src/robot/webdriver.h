/* W3C WebDriver: one session with one browser, over the driver's HTTP. One thread at a time. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

struct webdriver;
/* capabilities: what is asked of the session (alwaysMatch); borrowed. GZ_IO with *why: the browser
 * did not start. */
enum gz_err webdriver_open(unsigned port, const json_t *capabilities, struct webdriver **out,
                           struct buf *why);
void        webdriver_close(struct webdriver **w); /* for DEFER; ends the browser */

/* From now on each dialogue is accepted that a command meets. For a session that leaves them open
 * (unhandledPromptBehavior: ignore). */
void        webdriver_accept_dialogues(struct webdriver *w);
/* A command of WebDriver BiDi, which holds for all windows: also for those that a page opens later,
 * before they ask for anything. For a session with "webSocketUrl". GZ_IO, GZ_MALFORMED: refused. */
enum gz_err webdriver_tell_all(struct webdriver *w, const char *method, const json_t *params);

/* One command: a body makes it a POST. path is what stands behind the session: "/url". value, where
 * it is wanted, is a new reference. GZ_IO: driver or browser do not answer; GZ_BUSY: a dialogue
 * stood in the way, its text is in webdriver_said; GZ_MISSING: the window or
 * element is gone; GZ_MALFORMED: another refusal, which webdriver_why tells. */
enum gz_err  webdriver_call(struct webdriver *w, const char *path, const json_t *body,
                            json_t **value);
/* A command of the DevTools protocol, for the window in front. params is taken over. */
enum gz_err  webdriver_devtools(struct webdriver *w, const char *method, json_t *params,
                                json_t **result);
/* DELETE: closes a window. */
enum gz_err  webdriver_delete(struct webdriver *w, const char *path, json_t **value);
/* For who finds a refusal within an answer: GZ_MALFORMED, and webdriver_why tells its first line.
 */
enum gz_err  webdriver_refuse(struct webdriver *w, const char *why);
/* For who has waited too long for a site: GZ_MALFORMED, or GZ_IO where it is the browser that
 * hangs.
 */
enum gz_err  webdriver_refuse_late(struct webdriver *w);
/* The last refusal was for that reason. */
bool         webdriver_is_late(const struct webdriver *w);
struct bytes webdriver_why(const struct webdriver *w);
/* Texts of dialogues, in their order. The caller empties the list. */
json_t      *webdriver_said(struct webdriver *w);
/* A call has ended with GZ_IO; so does each one after it, at once. */
bool         webdriver_is_gone(const struct webdriver *w);
/* What the browser calls itself. */
const char  *webdriver_browser(const struct webdriver *w);
