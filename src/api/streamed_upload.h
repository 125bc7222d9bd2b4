/* Passes a file uploaded from the web UI, chunk by chunk, to the callbacks of the endpoint for its
 * URL. */
#pragma once
#include "api/page_site.h"

/* The settings and callbacks of one URL that accepts uploads. If a callback fails, the client gets
 * an error response with the message in `why`. */
struct streamed_upload_endpoint {
    const char *path; /* The full path, such as "/api/intake/files". */
    size_t      body_max;
    /* The error message for a body above the size limit. It states the limit and what to do. */
    const char *too_large_message;
    enum gz_err (*open)(void *ctx, struct page_call *call,
                        /* Called before the upload's body arrives, to create its state. */
                        void **state);
    enum gz_err (*add_chunk)(void *state, struct bytes piece, struct buf *why);
    /* Called when the upload's body is complete, to build the JSON response. */
    enum gz_err (*end)(void *state, json_t **answer, struct buf *why);
    /* Writes the response of an endpoint that returns a file. It is called when the upload is
     * complete, instead of the callback that builds a JSON response. */
    enum gz_err (*reply)(void *state, struct http_reply *reply, struct buf *why);
    /* Frees the upload's state. It is called even after an error, provided that the state was
     * created. */
    void (*close)(void *state);
};
enum { PAGE_UPLOADS_MAX = 4 };
struct streamed_upload_endpoints {
    struct page_site *site; /* The web UI whose session identifies the uploader. */
    size_t            n;
    struct {
        void                                  *ctx;
        const struct streamed_upload_endpoint *upload;
    } list[PAGE_UPLOADS_MAX];
};
/* The http_upload callbacks that dispatch to the endpoints listed in a struct
 * streamed_upload_endpoints. streamed_upload_finish handles the POST request once its body is
 * complete. */
enum gz_err streamed_upload_begin(struct streamed_upload_endpoints *u, const struct http_request *r,
                                  struct http_reply *reply, void **state);
enum gz_err streamed_upload_receive_chunk(void *state, struct bytes chunk,
                                          struct http_reply *reply);
void        streamed_upload_free(void *state);
enum gz_err streamed_upload_finish(const struct http_request *r, struct http_reply *reply);
