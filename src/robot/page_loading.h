/* Waiting for pages. The driver waits for none (pageLoadStrategy: none): it would wait for each
 * picture too, and break off an export that takes long. Errors are those of webdriver_call. */
#pragma once
#include "robot/webdriver.h"

enum {
    PAGE_LOADING_LOOK_MS = 1000, /* the session's limit for scripts: one page_loading_is_awaited */
    PAGE_LOADING_GIVEN_UP_MAX = 32,
};

/* What the pages of a browser were waiting for in vain (web/robot/stalled.js). Begins as {0}. */
struct page_loading {
    json_t *pictures, *files; /* addresses; one that ends in * stands for all that begin so */
    bool    is_patient;
    bool    is_waited_out; /* each of files was given up with patience */
    bool    has_news;      /* the window in front does not know files as it is now */
};
void page_loading_fini(struct page_loading *l);

/* The window in front has asked for a page, of which nothing has come yet. Meanwhile the browser
 * holds back all commands of the DevTools protocol for it, and the driver sets them no limit. */
bool        page_loading_is_awaited(struct webdriver *w);
/* Ends that. GZ_MALFORMED, and webdriver_is_late; GZ_IO: it is the browser that hangs. */
enum gz_err page_loading_give_up(struct webdriver *w);

/* For robot.arrive: a new reference. */
json_t     *page_loading_known(const struct page_loading *l);
/* answer: of robot.arrive. */
enum gz_err page_loading_note(struct page_loading *l, const json_t *answer);
/* From now on the window in front does not ask for the files that were given up. */
enum gz_err page_loading_block(struct page_loading *l, struct webdriver *w);
/* Files that were given up get another chance, and more time. false: there are none, or they have
 * had it. */
bool        page_loading_be_patient(struct page_loading *l);

/* Does the browser's own page stand in place of one that did not come: in the window, or in a frame
 * of one of the origins? Then GZ_MALFORMED, or GZ_DENIED for a certificate; *why says it anew. To
 * find out why, the window leaves its page. */
enum gz_err page_loading_check(struct webdriver *w, const json_t *origins, struct buf *why);
