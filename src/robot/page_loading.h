/* Waits for pages to load. The driver does not wait (pageLoadStrategy: none), because it would also
 * wait for every image and abort a slow export. The functions return GZ_IO if the browser does not
 * answer, GZ_BUSY if a dialog blocks it, GZ_MISSING if the window is gone, and GZ_MALFORMED for
 * other browser errors. */
#pragma once
#include "robot/webdriver.h"

enum {
    /* The timeout for scripts in the browser session. It limits how long page_loading_is_pending
     * waits. */
    PAGE_LOADING_POLL_MS = 1000,
    PAGE_LOADING_GIVEN_UP_MAX = 32,
};

/* The images, scripts and style sheets that never loaded, and that the robot no longer waits for
 * (web/robot/stalled.js). Initialise it with zeros. */
struct stalled_page_resources {
    /* The URLs of images, and of scripts and style sheets, that never loaded. A URL that ends in *
     * is a prefix. */
    json_t *skipped_images, *skipped_scripts_and_css;
    bool    uses_long_timeout;
    /* True if the stalled scripts and style sheets also failed to load when retried with a longer
     * timeout. */
    bool    has_long_timeout_expired;
    /* The list of blocked URLs must be sent again to the browser's active window. */
    bool    is_block_list_outdated;
};
void page_loading_fini(struct stalled_page_resources *l);

/* Returns true while the browser's active window has requested a page and nothing has arrived.
 * During that time a DevTools command for the window would block without any timeout. */
bool        page_loading_is_pending(struct webdriver *w);
/* Stops a page load that has taken too long, and records a timeout error. Returns GZ_MALFORMED, or
 * GZ_IO if the browser itself hangs. */
enum gz_err page_loading_abort_as_timed_out(struct webdriver *w);

/* Returns a new JSON object that tells the page script which resources never loaded, so that it
 * does not wait for them again. */
json_t     *page_loading_stalled_urls_json(const struct stalled_page_resources *l);
/* Remembers the resources that the page script's `answer` reports as never having loaded. */
enum gz_err page_loading_remember_stalled_urls(struct stalled_page_resources *l,
                                               const json_t                  *answer);
/* Makes the browser's active window block the scripts and style sheets that earlier failed to
 * load. */
enum gz_err page_loading_block_stalled_urls(struct stalled_page_resources *l, struct webdriver *w);
/* Unblocks the scripts and style sheets that failed to load, and allows them more time. Returns
 * false if there are none, or if that was already done. */
bool        page_loading_retry_scripts_and_css(struct stalled_page_resources *l);

/* Checks whether the browser shows its own error page, in the window or in a frame from one of
 * `origins`. If so, replaces *why with the cause and returns GZ_MALFORMED, or GZ_DENIED for a
 * certificate error. Finding the cause makes the window leave its current page. */
enum gz_err page_loading_check_error_page(struct webdriver *w, const json_t *origins,
                                          struct buf *why);
