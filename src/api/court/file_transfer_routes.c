/* Uploads and downloads a filer's files at /v1/files. */
#include <stdlib.h>

#include "api/court/filing_api_handlers.h"
#include "api/media_type.h"
#include "app/court/recover_filing_from_filer_copy.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/base64.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "litigation/court_api_capabilities.h"
#include "store/court/filing_row.h"

enum { PREFIX_SIZE = sizeof "/v1/files/" - 1 };

static bool parse_query_number(const struct http_request *r, const char *name, uint64_t min_value,
                               uint64_t default_value, uint64_t *out)
{
    const char *text = http_query(r, name);
    *out = default_value;
    if (text != NULL && text_to_u64(bytes_str(text), INT32_MAX, out) != GZ_OK) return false;
    return *out >= min_value;
}

static bool parse_digest_in_path(const struct http_request *r, struct hash *out)
{
    return text_from_hex(bytes_slice(r->path, PREFIX_SIZE, r->path.n), out->b, HASH_SIZE) == GZ_OK;
}

static enum gz_err store_upload_chunk(struct filing_api_call *c, const struct http_request *r,
                                      const struct court_upload_chunk *p, struct http_reply *reply)
{
    uint64_t            received = 0;
    const struct court *court = c->api_state->options.court;
    enum gz_err         e = court_file_store_upload_chunk(court, c->db, &c->filer, p, &received);
    if (e == GZ_OK && received == p->size)
        e = remember_upload_if_filing_status(court, c->db, &c->filer, p);
    if (e == GZ_MISMATCH) return filing_api_refuse(r, COURT_FILE_DIGEST, NULL, reply);
    if (e == GZ_MALFORMED)
        return filing_api_refuse(r, COURT_PARAMETER, "该分段超出 size 声明的文件大小", reply);
    if (e != GZ_OK) return filing_api_refuse_for_error(r, e, reply);
    reply->status = 200;
    reply->content_type = "application/json";
    return buf_addf(&reply->body, "{\"size\":%llu,\"received\":%llu}", (unsigned long long)p->size,
                    (unsigned long long)received);
}

enum gz_err court_put_file(void *, const struct http_request *r, struct http_reply *reply)
{
    DEFER(filing_api_call_close_db) struct filing_api_call *c = NULL;
    struct court_upload_chunk                               p = {0};
    TRY(filing_api_call_verify_body(r, reply, &c));
    if (c == NULL) return GZ_OK;
    if (!media_type_is(http_header(r, "Content-Type"), "application/octet-stream"))
        return filing_api_refuse(r, COURT_MEDIA_TYPE, "application/octet-stream", reply);
    p.content = buf_bytes(&c->body);
    if (!parse_digest_in_path(r, &p.sm3) || !parse_query_number(r, "size", 1, 0, &p.size) ||
        !parse_query_number(r, "offset", 0, 0, &p.offset))
        return filing_api_refuse(r, COURT_PARAMETER, "地址中须为文件的 SM3；size 必填，offset 可选",
                                 reply);
    return store_upload_chunk(c, r, &p, reply);
}

/* --- uploading several small files in one request --------------------------------------------- */

struct small_files {
    struct buf        contents; /* The decoded bytes that `list` points to. */
    size_t            n;
    struct court_file list[COURT_SMALL_FILES_MAX];
};

static void small_files_fini(struct small_files *files)
{
    wiped_buf_fini(&files->contents);
}

/* Decodes the body {"files": [Base64, …]}. GZ_MALFORMED: it has another form or exceeds a limit. */
static enum gz_err decode_small_files(struct bytes body, struct small_files *out)
{
    DEFER(json_unref) json_t *request = json_parse(body);
    const json_t             *texts = json_object_get(request, "files");
    struct buf               *all = &out->contents;
    if (json_array_size(texts) == 0 || json_array_size(texts) > COURT_SMALL_FILES_MAX)
        return GZ_MALFORMED;
    TRY(buf_reserve(all, body.n));
    JSON_EACH(item, texts) {
        const struct bytes text = {(const uint8_t *)json_string_value(item),
                                   json_string_length(item)};
        size_t             n = 0;
        if (text.n == 0 ||
            base64_decode(BASE64_STD_PADDED, text, all->p + all->n, all->cap - all->n, &n) !=
                GZ_OK ||
            n > COURT_SMALL_FILE_BYTES)
            return GZ_MALFORMED;
        out->list[out->n++] = court_file_from_content((struct bytes){all->p + all->n, n});
        all->n += n;
    }
    return GZ_OK;
}

static enum gz_err store_small_files(struct filing_api_call *c, const struct small_files *files,
                                     struct buf *response)
{
    const struct court       *court = c->api_state->options.court;
    DEFER(json_unref) json_t *answer = json_pack("{s:[]}", "files");
    TRY(court_files_store_small(court, c->db, &c->filer, files->list, files->n));
    for (const struct court_file *f = files->list; f < files->list + files->n; f++) {
        const struct court_upload_chunk whole = {f->sm3, f->content.n, 0, f->content};
        TRY(remember_upload_if_filing_status(court, c->db, &c->filer, &whole));
        TRY(json_append(json_object_get(answer, "files"), json_of_hash(f->sm3)));
    }
    return json_add_text(answer, response);
}

enum gz_err court_post_small_files(void *, const struct http_request *r, struct http_reply *reply)
{
    DEFER(filing_api_call_close_db) struct filing_api_call *c = NULL;
    DEFER(small_files_fini) struct small_files              files = {0};
    TRY(filing_api_call_verify_body(r, reply, &c));
    if (c == NULL) return GZ_OK;
    if (!media_type_is(http_header(r, "Content-Type"), "application/json"))
        return filing_api_refuse(r, COURT_MEDIA_TYPE, "application/json", reply);
    enum gz_err e = decode_small_files(buf_bytes(&c->body), &files);
    if (e == GZ_MALFORMED)
        return filing_api_refuse(r, COURT_PARAMETER,
                                 "files 须列出 1 至 128 个文件的 Base64，每个文件 1 至 16384 字节；"
                                 "更大的文件请用 PUT 上传",
                                 reply);
    if (e == GZ_OK) e = store_small_files(c, &files, &reply->body);
    if (e != GZ_OK) return filing_api_refuse_for_error(r, e, reply);
    reply->status = 200;
    reply->content_type = "application/json";
    return GZ_OK;
}

/* --- downloading a filer's files -------------------------------------------------------------- */

/* Finds one of the caller's filings by the SM3 of its submitted NDJSON line, and decrypts that
 * line. */
static enum gz_err read_filing_json_by_hash(struct filing_api_call *c, const struct hash *sm3,
                                            struct buf *out)
{
    DEFER(buf_fini) struct buf               sealed = {0};
    DEFER(filing_row_fini) struct filing_row f = {0};
    int64_t                                  id = 0;
    TRY(filing_row_find_by_json_hash(c->db, c->filer.id, sm3, &id));
    TRY(filing_row_get_by_id(c->db, id, &f));
    TRY(filing_row_get_submitted_json(c->db, id, &sealed));
    return vault_unseal(&c->filer.encryption_key, bytes_str(f.receipt_id), buf_bytes(&sealed), out);
}

/* The state of a download, which reads the file in pieces while sending it. */
struct file_download_stream {
    struct blob_reader *reader;
};

static enum gz_err next_download_chunk(void *ctx, struct bytes *chunk)
{
    return blob_reader_next(((struct file_download_stream *)ctx)->reader, chunk);
}

static void close_download_stream(void *ctx)
{
    struct file_download_stream *s = ctx;
    blob_reader_close(&s->reader);
    free(s);
}

static enum gz_err stream_uploaded_file(const struct filing_api_call *c, const struct upload *u,
                                        struct http_reply *reply)
{
    struct file_download_stream *s = calloc(1, sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    const enum gz_err e =
        blob_reader_open(c->api_state->options.court->records->identity, &c->filer.encryption_key,
                         u->vault_file_name, &s->reader);
    if (e != GZ_OK) free(s);
    TRY(e);
    reply->source = (struct http_source){s, u->size, next_download_chunk, close_download_stream};
    return GZ_OK;
}

enum gz_err court_get_file(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    DEFER(filing_api_call_fini) struct filing_api_call c = {0};
    struct upload                                      u;
    struct hash                                        sm3;
    TRY(filing_api_call_authenticate(ctx, r, reply, &c));
    if (reply->status != 0) return GZ_OK;
    if (!parse_digest_in_path(r, &sm3))
        return filing_api_refuse(r, COURT_PARAMETER, "地址中须为文件的 SM3", reply);
    enum gz_err e = upload_get(c.db, c.filer.id, &sm3, &u);
    if (e == GZ_OK) e = upload_is_complete(&u) ? stream_uploaded_file(&c, &u, reply) : GZ_MISSING;
    else if (e == GZ_MISSING) e = read_filing_json_by_hash(&c, &sm3, &reply->body);
    if (e != GZ_OK) return filing_api_refuse_for_error(r, e, reply);
    reply->status = 200;
    reply->content_type = "application/octet-stream";
    return GZ_OK;
}
