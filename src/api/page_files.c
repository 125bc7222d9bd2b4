#include "api/page_files.h"

#include <string.h>
#include <zlib.h>

#include "api/page_browser.h"

enum { GZIP_WINDOW = 15 + 16 }; /* zlib: the largest, in gzip's frame */

/* Nothing from elsewhere, no inline script or style, in nobody's frame. */
static const char scripts[] =
    "Content-Security-Policy: default-src 'none'; script-src 'self' 'wasm-unsafe-eval'";
static const char fields[] =
    "; style-src 'self'; img-src 'self' data: blob:; connect-src 'self'; font-src 'none';"
    " base-uri 'none'; form-action 'self'; frame-ancestors 'none'\r\n"
    "Referrer-Policy: no-referrer\r\n"
    "Cross-Origin-Opener-Policy: same-origin\r\n"
    "Cross-Origin-Resource-Policy: same-origin\r\n"
    "X-Frame-Options: DENY\r\n";

static enum gz_err add_fields(struct http_reply *reply, const char *more_scripts,
                              const char *cache_control)
{
    return buf_add_all(&reply->fields, scripts, more_scripts, fields,
                       "Cache-Control: ", cache_control, "\r\n");
}

enum gz_err page_add_fields(struct http_reply *reply, const char *cache_control)
{
    return add_fields(reply, "", cache_control);
}

/* The pages that check evidence do it in WebAssembly; the desks never get the weaker policy. */
static bool is_checking_page(const struct page_file *f)
{
    return strcmp(f->path, "/phone.html") == 0 || strcmp(f->path, "/open.html") == 0;
}

static const struct page_file *find_file(struct bytes path)
{
    for (size_t i = 0; i < page_files_n; i++)
        if (bytes_eq(path, bytes_str(page_files[i].path))) return &page_files[i];
    return NULL;
}

static bool is_below(struct bytes path, struct bytes prefix)
{
    return bytes_starts(path, prefix) &&
           (path.n == prefix.n || path.p[prefix.n] == '/' || prefix.p[prefix.n - 1] == '/');
}

static const struct page_file *find_entry(const struct page_entries *entries, struct bytes path)
{
    const struct page_entry *best = NULL;
    for (size_t i = 0; i < entries->n; i++) {
        const struct page_entry *e = &entries->list[i];
        if (!is_below(path, bytes_str(e->prefix))) continue;
        if (best == NULL || strlen(e->prefix) > strlen(best->prefix)) best = e;
    }
    return best == NULL ? NULL : find_file(bytes_str(best->file));
}

/* For the rare client that takes no gzip. The frame ends with the size of what is in it. */
static enum gz_err expand_file(struct bytes gzip, struct buf *out)
{
    const uint8_t *end = gzip.p + gzip.n;
    const size_t   size =
        (size_t)end[-4] | (size_t)end[-3] << 8 | (size_t)end[-2] << 16 | (size_t)end[-1] << 24;
    TRY(buf_reserve(out, size + 1));
    z_stream z = {.next_in = (Bytef *)(uintptr_t)gzip.p,
                  .avail_in = (uInt)gzip.n,
                  .next_out = out->p,
                  .avail_out = (uInt)out->cap};
    if (inflateInit2(&z, GZIP_WINDOW) != Z_OK) return GZ_MEMORY;
    const int status = inflate(&z, Z_FINISH);
    out->n = z.total_out;
    (void)inflateEnd(&z);
    return status == Z_STREAM_END ? GZ_OK : GZ_CORRUPT;
}

enum gz_err page_file_read(const char *path, struct buf *out)
{
    const struct page_file *f = find_file(bytes_str(path));
    return f == NULL ? GZ_MISSING : expand_file(f->gzip, out);
}

static enum gz_err write_body(const struct http_request *r, struct bytes gzip,
                              struct http_reply *reply)
{
    const char *accepted = http_header(r, "Accept-Encoding");
    if (accepted == NULL || strstr(accepted, "gzip") == NULL)
        return expand_file(gzip, &reply->body);
    TRY(buf_add_str(&reply->fields, "Content-Encoding: gzip\r\n"));
    return buf_add(&reply->body, gzip);
}

enum gz_err page_files_handle(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    static const struct bytes assets = BYTES_LIT("/assets/");
    const struct page_file   *f = find_file(r->path);
    /* Names of assets have a digest of their content. */
    const bool                is_asset = bytes_starts(r->path, assets);
    if (f == NULL && !is_asset) f = find_entry(ctx, r->path);
    if (f == NULL) return GZ_MISSING;
    reply->status = 200;
    reply->content_type = f->type;
    const bool checks = is_checking_page(f);
    const bool is_older = checks && browser_lacks_wasm_policy(http_header(r, "User-Agent"));
    TRY(buf_add_all(&reply->fields, "Vary: Accept-Encoding", checks ? ", User-Agent" : "", "\r\n"));
    TRY(add_fields(reply, is_older ? " 'unsafe-eval'" : "",
                   is_asset ? "public, max-age=31536000, immutable" : "no-cache"));
    return write_body(r, f->gzip, reply);
}
