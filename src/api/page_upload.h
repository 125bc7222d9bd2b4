/* Files that somebody sends from a page: taken in pieces, as they come (http_upload). */
#pragma once
#include "api/page_site.h"

/* Errors are answered as those of a page_handler. */
struct page_upload {
    const char *path; /* all of it: "/api/intake/files" */
    size_t      body_max;
    const char *too_large; /* what is said of a larger one: the limit, and what to do */
    enum gz_err (*open)(void *ctx, struct page_call *call,
                        void **state); /* before anything comes */
    enum gz_err (*take)(void *state, struct bytes piece, struct buf *why);
    enum gz_err (*end)(void *state, json_t **answer, struct buf *why); /* all has come */
    /* In place of end, for an answer that is a file. */
    enum gz_err (*reply)(void *state, struct http_reply *reply, struct buf *why);
    void (*close)(void *state); /* whatever came, also after an error of open that set state */
};
enum { PAGE_UPLOADS_MAX = 4 };
struct page_uploads {
    struct page_site *site; /* who may send */
    size_t            n;
    struct {
        void                     *ctx;
        const struct page_upload *upload;
    } list[PAGE_UPLOADS_MAX];
};
/* http_upload of each of their paths, but for its prefix, and the handler of its POST route. */
enum gz_err page_upload_open(struct page_uploads *u, const struct http_request *r,
                             struct http_reply *reply, void **state);
enum gz_err page_upload_take(void *state, struct bytes piece, struct http_reply *reply);
void        page_upload_close(void *state);
enum gz_err page_upload_end(const struct http_request *r, struct http_reply *reply);
