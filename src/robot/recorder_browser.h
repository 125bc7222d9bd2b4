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
    /* What the recording script needs to recognise labels and typed values: {"dictionary": [[label,
     * synonym, …]], "values": [{"name","value","type"}], "models": descriptions of the tables and
     * fields that the bank wants read (web/robot/model.js)}. */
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
/* Finds the page on which the recorded flow should start: one from which a signed-in user can do
 * the flow's first step. `first_step` is the result of recorder_describe_first_step, plus "words"
 * with its synonyms. Returns "首页" (home page), the page on which that step was recorded, or NULL
 * if neither works. The result lives as long as `first_step`. This function navigates the browser,
 * so call it only after the recording has ended. */
const char *recorder_browser_find_start_page(struct recorder_browser *b, const json_t *first_step);
/* Returns the title of the page in the first window. The text is valid until the next call. */
const char *recorder_browser_page_title(const struct recorder_browser *b);
