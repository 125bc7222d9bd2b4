/* A browser in which a person works while the recorder (recorder.h) listens. One thread. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

struct recorder_browser;
struct recorder_browser_options {
    const char   *driver, *program, *folder, *site_roots; /* as those of browser.h */
    const char   *url;
    /* {"dictionary": [[name, other name, …]], "values": [{"name","value","type"}],
     * "models": as web/robot/model.js has them} */
    const json_t *known;
    /* Without a window, for another program that plays the person by this debugging port; 0: with
     * one. */
    unsigned      port;
};
enum gz_err recorder_browser_open(const struct recorder_browser_options *o,
                                  struct recorder_browser **out, struct buf *why);
void        recorder_browser_close(struct recorder_browser **b); /* for DEFER */
/* What was done since, appended to acts in its order (recorder_take). GZ_IO: the browser was
 * closed.
 */
enum gz_err recorder_browser_listen(struct recorder_browser *b, json_t *acts);
/* From where somebody who is signed in comes to this step: {"name","words","isField","page"}, as
 * recorder_first has it, with all words of its name. 首页, or its own page; NULL: from neither. It
 * goes there, so the person has to be done. Lives as long as first. */
const char *recorder_browser_begin(struct recorder_browser *b, const json_t *first);
/* Title of the page that was there first; lives until the next call. */
const char *recorder_browser_title(const struct recorder_browser *b);
