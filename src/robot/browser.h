/* Drives a browser as a person would: one window is in front, and elements are found by their
 * visible text (web/robot). Only the thread that opened a browser may use it. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

struct browser;
struct browser_options {
    const char *driver;  /* The chromedriver executable. */
    const char *program; /* The Chromium executable. */
    /* The folder for the browser's profile and downloads, which both start empty. */
    const char *folder;
    const char *ca_certificates; /* The bank's own CA certificates (site_ca_certificates.h); NULL or
                               "" if none. */
    bool        is_visible;
    /* Keep Chromium from resending a request after a broken connection; slower. */
    bool        never_resends;
    /* Log server addresses, to detect pages loaded from other machines. */
    bool        logs_server_addresses;
    /* The browser calls this while it waits, and aborts if the result is false. May be NULL. */
    bool (*should_continue)(void *ctx);
    void *ctx;
};
/* Returns GZ_MISSING, with the reason in *why, if the browser cannot start on this machine.
 * browser_open makes this check too, and returns GZ_IO if the disk is nearly full. */
enum gz_err browser_check_program(const struct browser_options *o, struct buf *why);
enum gz_err browser_open(const struct browser_options *o, struct browser **out, struct buf *why);
void        browser_close(struct browser **b);     /* Use with DEFER. */
const char *browser_name(const struct browser *b); /* Returns the browser's name and version. */
/* Returns true if the browser has exited or stopped responding. The caller must then close it. */
bool        browser_has_exited_or_hung(const struct browser *b);

/* Resets the browser's per-run state; call this before each run of a robot script. The robot may
 * use only those cross-origin frames that `origins` allows. */
void browser_begin_flow_run(struct browser *b, json_t *origins);
/* Until the current robot flow ends, browser_open_url never requests a URL twice, because the
 * request may submit a filing to a court. */
void browser_disable_url_retries(struct browser *b);
/* Retries, with a longer timeout, the page's scripts and style sheets that failed to load. Returns
 * false if there are none, or if they were already retried in this robot run. */
bool browser_retry_unloaded_scripts_and_css(struct browser *b);
/* Returns true if a site's certificate was rejected in this run. A retry would not help. */
bool browser_rejected_certificate(const struct browser *b);

/* The browser actions from here on return GZ_MISSING if an element did not appear in time (*why
 * names it), GZ_BUSY if the caller aborted them, and GZ_IO if the browser is gone. */

enum gz_err   browser_open_url(struct browser *b, const char *url, struct buf *why);
enum gz_err   browser_back(struct browser *b, struct buf *why); /* Goes to the previous page. */
/* Returns GZ_MALFORMED, with the reason in *why, if the window or a frame shows the browser's error
 * page. Finding the cause may navigate away from that page. */
enum gz_err   browser_check_for_error_page(struct browser *b, struct buf *why);
/* Runs an action in the web page, such as a click, retrying until it succeeds or wait_ms is over.
 * `answer`, if not NULL, receives a new reference to the result. GZ_CONFLICT: a person must step
 * in. */
enum gz_err   browser_run_page_action(struct browser *b, const char *action, const json_t *options,
                                      unsigned wait_ms, json_t **answer, struct buf *why);
/* Returns {"title","address"} of the page that answered last, or NULL if none has. The address ends
 * with the path, since the query may name a person. Valid until the next request to the page. */
const json_t *browser_page_title_and_url(const struct browser *b);
/* Runs the page action "file" and clicks where it says, without waiting for a new page. *found
 * receives a new reference to its answer. If that has the member "list", nothing was clicked. */
enum gz_err   browser_click_for_download(struct browser *b, const json_t *options, unsigned wait_ms,
                                         json_t **found, struct buf *why);
/* Waits for that click's file. *path receives its local path, and *name the site's name for it.
 * `wait_ms` is the longest time without progress, extended to some minutes while the server is
 * still generating the file. A full disk also gives GZ_IO. */
enum gz_err   browser_await_download(struct browser *b, unsigned wait_ms, struct buf *path,
                                     struct buf *name, struct buf *why);
/* Attaches files to an upload field. First select the field with the page action "slot". `paths` is
 * an array of strings. */
enum gz_err   browser_attach_files(struct browser *b, const json_t *paths, struct buf *why);
/* Checks that all pages loaded since the previous call, and the website's declared origins, are on
 * this machine. Both IP addresses and host names are checked, because a local proxy could hide a
 * remote server. */
enum gz_err   browser_loaded_only_local_pages(struct browser *b, bool *is_local);
/* Takes a PNG screenshot of the window in a few shades of grey, with personal data masked. `names`
 * lists more texts to mask. */
enum gz_err   browser_masked_screenshot(struct browser *b, const json_t *names, struct buf *png);
/* Takes a PNG screenshot of one element, such as a captcha. First select the element with the page
 * action "picture". */
enum gz_err   browser_element_screenshot(struct browser *b, struct buf *png);
/* Resets the browser to one empty window, signed out of all sites. */
enum gz_err   browser_reset(struct browser *b);
/* Closes all windows but the first. */
enum gz_err   browser_close_other_windows(struct browser *b);
/* Returns and clears the texts of the dialogs since the previous call, as a new array. All dialogs
 * were accepted. */
json_t       *browser_take_dialog_texts(struct browser *b);
