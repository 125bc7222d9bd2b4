#include "api/evidence/evidence_body.h"

#include <stdlib.h>

#include "api/media_type.h"
#include "api/problem.h"
#include "vault/blob_stream.h"

static const char form_data[] = "multipart/form-data";

void evidence_body_fini(struct evidence_body *b)
{
    free(b->multipart);
    b->multipart = NULL;
}

static enum gz_err refuse(const struct http_request *r, enum problem_kind kind, const char *detail,
                          struct http_reply *reply)
{
    const struct problem p = {.kind = kind, .detail = detail, .request_id = r->id};
    return problem_reply(&p, reply);
}

enum gz_err evidence_body_check(const struct http_request *r, const struct evidence_form *f,
                                bool *is_multipart, struct http_reply *reply)
{
    const char *type = http_header(r, "Content-Type");
    *is_multipart = media_type_is(type, form_data);
    const bool is_document = media_type_is(type, f->type) && media_type_is_utf8(type);
    const bool is_packed = http_header(r, "Content-Encoding") != NULL;
    if (is_packed || !(*is_multipart || is_document || evidence_is_sealed(r)))
        return refuse(r, PROBLEM_MEDIA_TYPE, f->wanted, reply);
    return GZ_OK;
}

static bool find_part(void *ctx, struct bytes name, struct json_item_part *out)
{
    const struct evidence_body  *b = ctx;
    const struct multipart_part *p = multipart_find(b->multipart, name);
    if (p == NULL) return false;
    *out = (struct json_item_part){.content = p->content,
                                   .size = p->content.n,
                                   .sealed = received_body_sealed(b->received, p->content)};
    if (out->sealed != NULL) out->size = blob_draft_sums(out->sealed)->size;
    return true;
}

static enum gz_err read_sealed(void *sealed, uint64_t at, uint8_t *p, size_t n)
{
    return blob_draft_read(sealed, at, p, n);
}

static enum gz_err refuse_multipart(const struct http_request *r, struct http_reply *reply)
{
    return refuse(r, PROBLEM_MULTIPART, "须完整，至多 256 个部分，名称各不相同，内容不再编码",
                  reply);
}

enum gz_err evidence_body_begin(const struct http_request *r, const struct evidence_form *f,
                                struct evidence_site *site, struct received_body *out,
                                struct http_reply *reply)
{
    char        boundary[MULTIPART_BOUNDARY_MAX + 1];
    const char *type = http_header(r, "Content-Type");
    const bool  is_multipart = media_type_is(type, form_data);
    if (is_multipart && multipart_boundary(type, boundary) != GZ_OK)
        return refuse_multipart(r, reply);
    received_body_init(out, site, is_multipart ? boundary : NULL, f->part);
    return GZ_OK;
}

/* The part's name says what it is; many programs call every part text/plain, or bytes. */
static bool is_document_type(const char *type, const struct evidence_form *f)
{
    if (type[0] == 0) return true;
    const bool is_known = media_type_is(type, f->type) || media_type_is(type, "text/plain") ||
                          media_type_is(type, "application/octet-stream");
    return is_known && media_type_is_utf8(type);
}

static enum gz_err take_document(const struct http_request *r, const struct evidence_form *f,
                                 struct evidence_body *out, struct http_reply *reply)
{
    const struct multipart_part *p = multipart_find(out->multipart, bytes_str(f->part));
    if (p == NULL) return refuse(r, PROBLEM_MULTIPART, f->wanted, reply);
    if (!is_document_type(p->content_type, f))
        return refuse(r, PROBLEM_MEDIA_TYPE, f->wanted, reply);
    out->text = p->content;
    return GZ_OK;
}

enum gz_err evidence_body_add(const char *request_id, struct received_body *received,
                              struct bytes piece, struct http_reply *reply)
{
    const enum gz_err    e = received_body_add(received, piece);
    const struct problem p = {
        .kind = PROBLEM_TOO_LARGE, .detail = received->too_large, .request_id = request_id};
    return e == GZ_LIMIT ? problem_reply(&p, reply) : e;
}

enum gz_err evidence_body_read(const struct http_request *r, const struct evidence_form *f,
                               const struct received_body *received, struct evidence_body *out,
                               struct http_reply *reply)
{
    const struct bytes text = buf_bytes(&received->text);
    *out = (struct evidence_body){.text = text, .received = received};
    if (received->delimiter[0] == 0) return GZ_OK;
    out->multipart = malloc(sizeof *out->multipart);
    if (out->multipart == NULL) return GZ_MEMORY;
    out->parts = (struct json_item_parts){out, find_part, read_sealed};
    const enum gz_err e = multipart_read(text, received->delimiter + 4, out->multipart);
    if (e == GZ_MALFORMED || e == GZ_LIMIT || !received_body_fits(received, out->multipart))
        return refuse_multipart(r, reply);
    TRY(e);
    return take_document(r, f, out, reply);
}

const struct json_item_parts *evidence_body_parts(const struct evidence_body *b)
{
    return b->multipart == NULL ? NULL : &b->parts;
}
