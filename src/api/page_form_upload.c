#include "api/page_form_upload.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/multipart.h"
#include "api/request_limits.h"
#include "host/host.h"

struct multipart_form_upload {
    const struct page_site *site;
    struct buf              body;
    struct multipart        parts;
    struct rate_limit_reservation
        reservation; /* Counts the body's memory against the limit for uploads. */
};

/* Wipes and frees the body. Its buffer was allocated at full size, so no reallocation has left a
 * copy in freed memory. */
static void release_form_body(struct multipart_form_upload *f)
{
    if (f->body.p != NULL) explicit_bzero(f->body.p, f->body.n);
    buf_fini(&f->body);
    rate_limiter_release_request(&f->reservation);
}

enum gz_err page_form_begin_upload(struct page_site *s, const struct http_request *r,
                                   struct http_reply *reply, void **state)
{
    struct page_call  call = {.request = r, .now = clock_now(), .reply = reply};
    const enum gz_err e = page_site_identify_caller(s, &call);
    if (e != GZ_OK) return e == GZ_DENIED && reply->status != 0 ? GZ_OK : e;
    if (r->declared > s->form_max)
        return page_write_error(reply, GZ_LIMIT, bytes_str(s->form_too_large_message));
    const size_t size = r->declared > 0 ? r->declared : s->form_max;
    const bool   is_public = s->listener == AT_CUSTOMER_PAGES || s->listener == AT_PARTY_PAGES;
    DEFER(request_limit_check_fini) struct request_limit_check budget = {
        s->listener, s->pool, &call, is_public ? BUDGET_UPLOAD : BUDGET_STAFF_UPLOAD,
        .upload_bytes = (int64_t)size};
    const enum gz_err admitted = request_limits_admit(&budget);
    if (admitted != GZ_OK) return admitted == GZ_DENIED ? GZ_OK : admitted;
    struct multipart_form_upload *f = calloc(1, sizeof *f);
    if (f == NULL) return GZ_MEMORY;
    f->site = s;
    f->reservation = budget.reservation;
    budget.reservation = (struct rate_limit_reservation){0};
    *state = f;
    return buf_reserve(&f->body, size);
}

enum gz_err page_form_receive_chunk(void *state, struct bytes chunk, struct http_reply *reply)
{
    struct multipart_form_upload *f = state;
    if (chunk.n > f->site->form_max - f->body.n)
        return page_write_error(reply, GZ_LIMIT, bytes_str(f->site->form_too_large_message));
    return buf_add(&f->body, chunk);
}

void page_form_free_upload(void *state)
{
    release_form_body(state);
    free(state);
}

static enum gz_err parse_multipart_form(const struct http_request    *r,
                                        struct multipart_form_upload *f, struct bytes *json_body)
{
    const char *type = http_header(r, "Content-Type");
    char        boundary[MULTIPART_BOUNDARY_MAX + 1];
    TRY(multipart_boundary(type == NULL ? "" : type, boundary));
    TRY(multipart_read(buf_bytes(&f->body), boundary, &f->parts));
    const struct multipart_part *part = multipart_find(&f->parts, BYTES_LIT("event"));
    if (part == NULL || part->content.n > PAGE_BODY_MAX) return GZ_MALFORMED;
    *json_body = part->content;
    return GZ_OK;
}

static enum gz_err dispatch_form_request(struct page_site *s, const struct http_request *r,
                                         struct http_reply *reply)
{
    struct multipart_form_upload *f = r->upload;
    struct http_request           operation = *r;
    DEFER(buf_fini) struct buf    path = {0};
    const enum gz_err             e = parse_multipart_form(r, f, &operation.body);
    if (e == GZ_LIMIT)
        return page_write_error(reply, e, BYTES_LIT("单次至多上传 255 个文件：请分批上传"));
    if (e != GZ_OK)
        return page_write_error(reply, e, BYTES_LIT("上传的内容不完整：请刷新页面后重新上传"));
    TRY(buf_add_str(&path, s->prefix));
    TRY(buf_add(&path, bytes_slice(r->path, path.n + strlen("with-files/"), r->path.n)));
    operation.path = buf_bytes(&path);
    return page_site_run_request(s, &operation, &f->parts, reply);
}

enum gz_err page_form_handle_request(struct page_site *s, const struct http_request *r,
                                     struct http_reply *reply)
{
    const enum gz_err e = dispatch_form_request(s, r, reply);
    /* The uploaded body is released before replying, because the reply lets the client begin its
     * next upload. */
    release_form_body(r->upload);
    return e;
}

bool page_call_get_uploaded_file(const struct page_call *call, const char *field, size_t number,
                                 struct bytes *content)
{
    char name[MULTIPART_NAME_MAX + 1];
    (void)snprintf(name, sizeof name, "%s/%zu", field, number);
    const struct multipart_part *part =
        call->files == NULL ? NULL : multipart_find(call->files, bytes_str(name));
    if (part != NULL) *content = part->content;
    return part != NULL;
}
