/* A browser in which a person works while the recorder (flow_recorder.h) listens. Use it from one
 * thread. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

struct recorder_browser;
struct recorder_browser_options {
    /* The paths of chromedriver, Chromium, the folder for profile and downloads, and the bank's CA
     * certificates. */
    const char   *chromedriver_path, *chromium_path, *work_folder, *ca_certificates;
    const char   *url;
    /* JSON input for the script that records the person's actions in the page:
     * - "dictionary": lists of synonymous labels;
     * - "values": the values that the person may type, each as {"name","value","type"};
     * - "models": the tables and fields that the bank wants read. */
    const json_t *script_data;
    /* If the port is not 0, the browser runs without a window, and a test program acts as the
     * person through this debugging port. */
    unsigned      debugging_port;
};
enum gz_err recorder_browser_open(const struct recorder_browser_options *o,
                                  struct recorder_browser **out, struct buf *why);
/* Destructor, for scope-exit cleanup with DEFER. */
void        recorder_browser_close(struct recorder_browser **b);
/* Appends the actions since the previous call to `acts`, in order, for
 * flow_recorder_add_user_action. Returns GZ_IO if the browser was closed. */
enum gz_err recorder_browser_poll_actions(struct recorder_browser *b, json_t *acts);
/* Finds the start page for a recorded script: a page on which its first step works. `first_step`
 * comes from recorder_describe_first_step, with the label's synonyms added as "words". Returns
 * "首页" (home page), the page on which the step was recorded (borrowed from `first_step`), or
 * NULL. This navigates the browser, so call it only after the recording has ended. */
const char *recorder_browser_find_start_page(struct recorder_browser *b, const json_t *first_step);
/* Returns the title of the page in the first window. The text is valid until the next call. */
const char *recorder_browser_page_title(const struct recorder_browser *b);
