#include "api/streamed_upload.h"

#include <stdlib.h>

#include "app/audit_note.h"
#include "host/host.h"
#include "host/json_ref.h"

/* The state of one file upload whose body is still arriving. */
struct upload_in_progress {
    const struct streamed_upload_endpoint *endpoint;
    void  *endpoint_state; /* The state of the endpoint's callbacks. */
    size_t received_bytes;
};

/* Writes an error into the reply, which ends the request, and frees `why`. GZ_OK writes nothing. */
static enum gz_err reply_if_error(struct http_reply *reply, enum gz_err e, struct buf *why)
{
    if (e != GZ_OK) e = page_write_error(reply, e, buf_bytes(why));
    buf_fini(why);
    return e;
}

static enum gz_err refuse_oversized_upload(const struct streamed_upload_endpoint *upload,
                                           struct http_reply                     *reply)
{
    struct buf why = {0};
    TRY(buf_add_str(&why, upload->too_large_message));
    return reply_if_error(reply, GZ_LIMIT, &why);
}

static enum gz_err authorise_and_open_upload(struct streamed_upload_endpoints *u,
                                             size_t endpoint_index, struct page_call *call,
                                             void **state)
{
    const struct streamed_upload_endpoint *upload = u->list[endpoint_index].upload;
    const enum gz_err                      e = page_site_authorise_upload(u->site, call);
    if (e != GZ_OK) return e == GZ_DENIED && call->reply->status != 0 ? GZ_OK : e;
    if (call->request->declared > upload->body_max)
        return refuse_oversized_upload(upload, call->reply);
    struct upload_in_progress *r = calloc(1, sizeof *r);
    if (r == NULL) return GZ_MEMORY;
    r->endpoint = upload;
    *state = r;
    return reply_if_error(call->reply,
                          upload->open(u->list[endpoint_index].ctx, call, &r->endpoint_state),
                          &call->why);
}

enum gz_err streamed_upload_begin(struct streamed_upload_endpoints *u, const struct http_request *r,
                                  struct http_reply *reply, void **state)
{
    struct page_call call = {.request = r, .now = clock_now(), .reply = reply};
    for (size_t i = 0; i < u->n; i++)
        if (bytes_eq(r->path, bytes_str(u->list[i].upload->path)))
            return authorise_and_open_upload(u, i, &call, state);
    return GZ_MISSING;
}

enum gz_err streamed_upload_receive_chunk(void *state, struct bytes chunk, struct http_reply *reply)
{
    struct upload_in_progress *r = state;
    struct buf                 why = {0};
    if (chunk.n > r->endpoint->body_max - r->received_bytes)
        return refuse_oversized_upload(r->endpoint, reply);
    r->received_bytes += chunk.n;
    return reply_if_error(reply, r->endpoint->add_chunk(r->endpoint_state, chunk, &why), &why);
}

void streamed_upload_free(void *state)
{
    struct upload_in_progress *r = state;
    if (r->endpoint_state != NULL) r->endpoint->close(r->endpoint_state);
    free(r);
}

enum gz_err streamed_upload_finish(const struct http_request *r, struct http_reply *reply)
{
    audit_note_mark_access_granted();
    const struct upload_in_progress *one = r->upload;
    DEFER(json_unref) json_t        *answer = NULL;
    struct buf                       why = {0};
    if (one->endpoint->reply != NULL)
        return reply_if_error(reply, one->endpoint->reply(one->endpoint_state, reply, &why), &why);
    const enum gz_err e = one->endpoint->end(one->endpoint_state, &answer, &why);
    return e == GZ_OK ? page_write_json(reply, 200, answer) : reply_if_error(reply, e, &why);
}
