#include "api/embedded_web_files.h"

#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#include "api/browser_features.h"

enum { GZIP_WINDOW = 15 + 16 }; /* zlib's windowBits: the largest window, in gzip format. */
enum { PIECE_SIZE = 16 * 1024 };

/* The Content-Security-Policy forbids other origins, inline scripts and styles, and framing. */
static const char scripts[] =
    "Content-Security-Policy: default-src 'none'; script-src 'self' 'wasm-unsafe-eval'";
static const char fields[] =
    "; style-src 'self'; img-src 'self' data: blob:; connect-src 'self'; font-src 'none';"
    " base-uri 'none'; form-action 'self'; frame-ancestors 'none'\r\n"
    "Referrer-Policy: no-referrer\r\n"
    "Cross-Origin-Opener-Policy: same-origin\r\n"
    "Cross-Origin-Resource-Policy: same-origin\r\n"
    "X-Frame-Options: DENY\r\n";

static enum gz_err add_security_and_cache_headers(struct http_reply *reply,
                                                  const char        *extra_script_sources,
                                                  const char        *cache_control)
{
    return buf_add_all(&reply->fields, scripts, extra_script_sources, fields,
                       "Cache-Control: ", cache_control, "\r\n");
}

enum gz_err page_add_security_headers(struct http_reply *reply, const char *cache_control)
{
    return add_security_and_cache_headers(reply, "", cache_control);
}

/* Returns whether the page verifies evidence in WebAssembly. Only such pages may get 'unsafe-eval';
 * the staff's pages never do. */
static bool is_evidence_verifier_page(const struct embedded_web_file *f)
{
    return strcmp(f->path, "/phone.html") == 0 || strcmp(f->path, "/open.html") == 0;
}

static const struct embedded_web_file *find_embedded_file(struct bytes path)
{
    for (size_t i = 0; i < page_files_n; i++)
        if (bytes_eq(path, bytes_str(page_files[i].path))) return &page_files[i];
    return NULL;
}

static bool is_path_below_prefix(struct bytes path, struct bytes prefix)
{
    return bytes_starts(path, prefix) &&
           (path.n == prefix.n || path.p[prefix.n] == '/' || prefix.p[prefix.n - 1] == '/');
}

static const struct embedded_web_file *find_html_file_for_path(const struct page_entries *entries,
                                                               struct bytes               path)
{
    const struct page_entry *best = NULL;
    for (size_t i = 0; i < entries->n; i++) {
        const struct page_entry *e = &entries->list[i];
        if (!is_path_below_prefix(path, bytes_str(e->prefix))) continue;
        if (best == NULL || strlen(e->prefix) > strlen(best->prefix)) best = e;
    }
    return best == NULL ? NULL : find_embedded_file(bytes_str(best->file));
}

/* Reads the uncompressed size from the gzip trailer. */
static size_t gzip_uncompressed_size(struct bytes gzip)
{
    const uint8_t *end = gzip.p + gzip.n;
    return (size_t)end[-4] | (size_t)end[-3] << 8 | (size_t)end[-2] << 16 | (size_t)end[-1] << 24;
}

static enum gz_err decompress_file(struct bytes gzip, struct buf *out)
{
    TRY(buf_reserve(out, gzip_uncompressed_size(gzip) + 1));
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

enum gz_err web_files_read_uncompressed(const char *path, struct buf *out)
{
    const struct embedded_web_file *f = find_embedded_file(bytes_str(path));
    return f == NULL ? GZ_MISSING : decompress_file(f->gzip_content, out);
}

/* An embedded file that is being sent. It is streamed and never copied whole, so that clients who
 * request many files without reading them use little of the server's memory. */
struct web_file_stream {
    struct bytes gzip;
    bool         must_decompress; /* Decompress, for the rare client that does not accept gzip. */
    z_stream     inflater;
    uint8_t      chunk[PIECE_SIZE];
};

static enum gz_err next_web_file_chunk(void *ctx, struct bytes *chunk)
{
    struct web_file_stream *f = ctx;
    *chunk = f->gzip;
    if (!f->must_decompress) return GZ_OK;
    f->inflater.next_out = f->chunk;
    f->inflater.avail_out = sizeof f->chunk;
    const int status = inflate(&f->inflater, Z_NO_FLUSH);
    *chunk = (struct bytes){f->chunk, sizeof f->chunk - f->inflater.avail_out};
    return (status == Z_OK || status == Z_STREAM_END) && chunk->n > 0 ? GZ_OK : GZ_CORRUPT;
}

static void close_web_file_stream(void *ctx)
{
    struct web_file_stream *f = ctx;
    if (f->must_decompress) (void)inflateEnd(&f->inflater);
    free(f);
}

static enum gz_err stream_file_as_reply_body(const struct http_request *r, struct bytes gzip,
                                             struct http_reply *reply)
{
    const char             *accepted = http_header(r, "Accept-Encoding");
    struct web_file_stream *f = calloc(1, sizeof *f);
    if (f == NULL) return GZ_MEMORY;
    f->gzip = gzip;
    f->must_decompress = accepted == NULL || strstr(accepted, "gzip") == NULL;
    f->inflater = (z_stream){.next_in = (Bytef *)(uintptr_t)gzip.p, .avail_in = (uInt)gzip.n};
    reply->source =
        (struct http_source){f, f->must_decompress ? gzip_uncompressed_size(gzip) : gzip.n,
                             next_web_file_chunk, close_web_file_stream};
    if (!f->must_decompress) return buf_add_str(&reply->fields, "Content-Encoding: gzip\r\n");
    return inflateInit2(&f->inflater, GZIP_WINDOW) == Z_OK ? GZ_OK : GZ_MEMORY;
}

enum gz_err web_files_handle_request(void *ctx, const struct http_request *r,
                                     struct http_reply *reply)
{
    static const struct bytes       assets = BYTES_LIT("/assets/");
    const struct embedded_web_file *f = find_embedded_file(r->path);
    /* An asset's name includes a digest of its content, so it can be cached for good. */
    const bool                      is_asset = bytes_starts(r->path, assets);
    if (f == NULL && !is_asset) f = find_html_file_for_path(ctx, r->path);
    if (f == NULL) return GZ_MISSING;
    reply->status = 200;
    reply->content_type = f->media_type;
    const bool checks = is_evidence_verifier_page(f);
    const bool is_older = checks && browser_wasm_needs_unsafe_eval(http_header(r, "User-Agent"));
    TRY(buf_add_all(&reply->fields, "Vary: Accept-Encoding", checks ? ", User-Agent" : "", "\r\n"));
    TRY(add_security_and_cache_headers(reply, is_older ? " 'unsafe-eval'" : "",
                                       is_asset ? "public, max-age=31536000, immutable"
                                                : "no-cache"));
    return stream_file_as_reply_body(r, f->gzip_content, reply);
}
