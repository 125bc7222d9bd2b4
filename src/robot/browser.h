/* A browser as a person uses it: one window in front, and things that are found by the words on the
 * screen (web/robot). One thread at a time: the one that opened it. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

struct browser;
struct browser_options {
    const char *driver;     /* chromedriver */
    const char *program;    /* chromium */
    const char *folder;     /* for its profile and what it downloads; emptied first */
    const char *site_roots; /* file of the bank's own authority (site_roots.h); NULL, "": none */
    bool        is_visible;
    bool        sends_once;     /* no request leaves twice, which costs time: single_sending.h */
    bool        notes_servers;  /* for browser_is_local */
    bool (*goes_on)(void *ctx); /* asked while it waits; NULL: always */
    void *ctx;
};
/* GZ_MISSING: it cannot start here, *why says what is missing. browser_open asks it too, and
 * whether the disk has room: GZ_IO. */
enum gz_err browser_check_program(const struct browser_options *o, struct buf *why);
enum gz_err browser_open(const struct browser_options *o, struct browser **out, struct buf *why);
void        browser_close(struct browser **b);     /* for DEFER */
const char *browser_name(const struct browser *b); /* with its version */
/* It has ended, or does not answer any more: close it. */
bool        browser_is_gone(const struct browser *b);

/* Before a run. origins (site_address.h): those of its system, for frames of another address. */
void browser_begin_run(struct browser *b, json_t *origins);
/* Until the run ends, browser_go asks for no address twice: it may be the one that hands in. */
void browser_begin_handing_in(struct browser *b);
/* Scripts and style sheets that did not come were done without. They get another chance, and more
 * time. false: there are none, or they have had it in this run. */
bool browser_be_patient(struct browser *b);
/* In this run a site's certificate was refused, which no second try changes. */
bool browser_has_distrusted(const struct browser *b);

/* Errors of all that follow. GZ_MISSING: it did not find in time what *why names. GZ_BUSY: goes_on
 * said no. GZ_IO: the browser is gone. */

enum gz_err browser_go(struct browser *b, const char *url, struct buf *why);
enum gz_err browser_back(struct browser *b, struct buf *why); /* to the page before */
/* GZ_MALFORMED with *why: the browser shows its own page in place of one that did not come, in the
 * window or in a frame. To find out why, the window may leave it. */
enum gz_err browser_check_page(struct browser *b, struct buf *why);
/* Asks the page (web/robot/run.js) until it has what it needs, and clicks where it says. answer may
 * be NULL, else gets a new reference. GZ_CONFLICT: the page says why a person has to see to it. */
enum gz_err browser_ask(struct browser *b, const char *act, const json_t *options, unsigned wait_ms,
                        json_t **answer, struct buf *why);
/* {"title","address"} of the page that answered last. What stands behind the path may name a
 * person, and is not there. Lives until the next question; NULL: none has answered. */
const json_t *browser_where(const struct browser *b);
/* Clicks for a file; *path (owned text) is where it lies, *name what the site calls it. wait_ms: so
 * long without more of it; some minutes while the server still makes it. GZ_IO: also where the disk
 * is full. */
enum gz_err   browser_download(struct browser *b, const json_t *options, unsigned wait_ms,
                               struct buf *path, struct buf *name, struct buf *why);
/* Files into the field that `slot` has just found. paths: texts. */
enum gz_err   browser_attach(struct browser *b, const json_t *paths, struct buf *why);
/* Did all pages that it has shown since the last question come from this very machine? By the
 * addresses that it was connected with, and by their names, since a proxy may stand between.
 * No other address of the run (browser_begin_run) may lead elsewhere either. */
enum gz_err   browser_is_local(struct browser *b, bool *is_local);
/* PNG of the window in few greys, with what names people covered; names: further texts to cover. */
enum gz_err   browser_picture(struct browser *b, const json_t *names, struct buf *png);
/* PNG of the element that `picture` has just found, such as a captcha. */
enum gz_err   browser_element(struct browser *b, struct buf *png);
/* As if it had just been opened: nobody is signed in anywhere, one empty window. */
enum gz_err   browser_begin_anew(struct browser *b);
/* Closes all windows but the first. */
enum gz_err   browser_close_others(struct browser *b);
/* What dialogues have said since the last time, as a list; a new reference. They were accepted. */
json_t       *browser_said(struct browser *b);
