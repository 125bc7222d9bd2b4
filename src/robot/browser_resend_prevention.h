/* Makes a browser send each request only once. If a reused connection breaks before the response
 * begins, Chromium silently resends the request, even a form. This module therefore disables
 * everything that reuses connections or opens them in advance: keep-alive, pre-connecting, backup
 * connections and HTTP/2. */
#pragma once
#include "robot/webdriver.h"

/* Adds the settings that keep Chromium from resending requests to the WebDriver capabilities, which
 * must already have goog:chromeOptions with args and prefs. */
enum gz_err browser_add_options_to_prevent_resends(json_t *capabilities);
/* Turns off HTTP keep-alive. Call this in a new session before its first page. It applies to all
 * windows, including pop-ups. Returns GZ_MISSING, with the reason in *why, if this browser does not
 * support it. */
enum gz_err browser_disable_keep_alive(struct webdriver *w, struct buf *why);
