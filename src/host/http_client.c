#include "host/http_client_inside.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/text.h"
#include "host/file.h"
#include "host/host.h"
#include "host/url_text.h"
#include "host/http_client_stream.h"

enum { CONNECT_TIMEOUT_MS = 5000, RETRY_AFTER_MAX_S = 24 * 3600, REFUSAL_MAX = 64 * 1024 };

struct http_client {
    CURL *curl;
    char *socket_path; /* NULL: by TCP */
    bool (*goes_on)(void *ctx, uint64_t received);
    void *ctx;
};

static pthread_once_t begun = PTHREAD_ONCE_INIT;

static void begin(void)
{
    if (curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK) abort();
}

void http_answer_fini(struct http_answer *a)
{
    buf_fini(&a->body);
    *a = (struct http_answer){0};
}

static bool is_success(const struct http_exchange *x)
{
    long status = 0;
    curl_easy_getinfo(x->curl, CURLINFO_RESPONSE_CODE, &status);
    return status / 100 == 2;
}

static size_t take_body(char *data, size_t size, size_t n, void *ctx)
{
    struct http_exchange *x = ctx;
    (void)size; /* always 1 */
    if (x->has_file && is_success(x)) {
        x->error = file_write_all(x->file, data, n, x->written);
        x->written += n;
    } else if (n > x->body_max - x->answer.body.n) x->error = GZ_LIMIT;
    else x->error = buf_add(&x->answer.body, (struct bytes){(const uint8_t *)data, n});
    return x->error == GZ_OK ? n : 0;
}

/* The value of the header, without blanks around it, where line is that header. */
static bool header_is(struct bytes line, const char *name, struct bytes *value)
{
    const size_t n = strlen(name);
    if (line.n <= n || line.p[n] != ':' || strncasecmp((const char *)line.p, name, n) != 0)
        return false;
    struct bytes v = bytes_slice(line, n + 1, line.n);
    while (v.n > 0 && (v.p[0] == ' ' || v.p[0] == '\t')) v = bytes_slice(v, 1, v.n);
    while (v.n > 0 && v.p[v.n - 1] <= ' ') v.n--;
    *value = v;
    return true;
}

/* Unix seconds; 0: it is no date. */
static int64_t read_http_date(struct bytes value)
{
    char text[128];
    if (value.n >= sizeof text) return 0;
    memcpy(text, value.p, value.n);
    text[value.n] = 0;
    const time_t t = curl_getdate(text, NULL);
    return t > 0 ? (int64_t)t : 0;
}

/* RFC 9110 10.2.3: seconds, or a date, by the server's clock where that is known by now. */
static unsigned read_retry_after(struct bytes value, int64_t date_s)
{
    uint64_t seconds;
    if (text_to_u64(value, UINT64_MAX, &seconds) != GZ_OK) {
        const int64_t left = read_http_date(value) - (date_s > 0 ? date_s : clock_now().s);
        seconds = left > 0 ? (uint64_t)left : 0;
    }
    return seconds < RETRY_AFTER_MAX_S ? (unsigned)seconds : RETRY_AFTER_MAX_S;
}

static size_t take_header(char *data, size_t size, size_t n, void *ctx)
{
    struct http_answer *a = &((struct http_exchange *)ctx)->answer;
    const struct bytes  line = {(const uint8_t *)data, size * n};
    struct bytes        value;
    if (header_is(line, "Content-Type", &value) && value.n < sizeof a->content_type) {
        memcpy(a->content_type, value.p, value.n);
        a->content_type[value.n] = 0;
    } else if (header_is(line, "Date", &value)) a->date_s = read_http_date(value);
    else if (header_is(line, "Retry-After", &value))
        a->retry_after_s = read_retry_after(value, a->date_s);
    return size * n;
}

CURL *http_curl_new(void)
{
    (void)pthread_once(&begun, begin);
    return curl_easy_init();
}

enum gz_err http_client_new(struct http_client **out)
{
    struct http_client *c = calloc(1, sizeof *c);
    if (c == NULL) return GZ_MEMORY;
    c->curl = http_curl_new();
    if (c->curl == NULL) {
        free(c);
        return GZ_MEMORY;
    }
    *out = c;
    return GZ_OK;
}

enum gz_err http_client_new_local(const char *socket_path, struct http_client **out)
{
    struct http_client *c = NULL;
    TRY(http_client_new(&c));
    c->socket_path = strdup(socket_path);
    if (c->socket_path == NULL) {
        http_client_free(&c);
        return GZ_MEMORY;
    }
    *out = c;
    return GZ_OK;
}

void http_client_free(struct http_client **c)
{
    if (*c == NULL) return;
    curl_easy_cleanup((*c)->curl);
    free((*c)->socket_path);
    free(*c);
    *c = NULL;
}

void http_client_watch(struct http_client *c, bool (*goes_on)(void *ctx, uint64_t received),
                       void               *ctx)
{
    c->goes_on = goes_on;
    c->ctx = ctx;
}

static int ask_whether(void *ctx, curl_off_t down_total, curl_off_t down, curl_off_t up_total,
                       curl_off_t up)
{
    const struct http_client *c = ctx;
    (void)down_total, (void)up_total, (void)up;
    return !c->goes_on(c->ctx, (uint64_t)down);
}

/* A reset keeps the connections. No proxy, even if the environment names one. */
static void set_common(struct http_client *c, const char *url, unsigned timeout_ms,
                       struct http_exchange *x)
{
    CURL *curl = c->curl;
    curl_easy_reset(curl);
    if (c->socket_path != NULL) curl_easy_setopt(curl, CURLOPT_UNIX_SOCKET_PATH, c->socket_path);
    curl_easy_setopt(curl, CURLOPT_URL, url);
    curl_easy_setopt(curl, CURLOPT_PATH_AS_IS, 1L); /* a signature covers it */
    curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http");
    curl_easy_setopt(curl, CURLOPT_FOLLOWLOCATION, 0L);
    curl_easy_setopt(curl, CURLOPT_PROXY, "");
    curl_easy_setopt(curl, CURLOPT_NOPROXY, "*");
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_TCP_KEEPALIVE, 1L);
    curl_easy_setopt(curl, CURLOPT_USERAGENT, "guzheng");
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, c->goes_on == NULL ? (long)timeout_ms : 0L);
    curl_easy_setopt(curl, CURLOPT_NOPROGRESS, c->goes_on == NULL ? 1L : 0L);
    curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, ask_whether);
    curl_easy_setopt(curl, CURLOPT_XFERINFODATA, c);
    curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS,
                     (long)(timeout_ms < CONNECT_TIMEOUT_MS ? timeout_ms : CONNECT_TIMEOUT_MS));
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, take_body);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, x);
    curl_easy_setopt(curl, CURLOPT_HEADERFUNCTION, take_header);
    curl_easy_setopt(curl, CURLOPT_HEADERDATA, x);
}

enum gz_err http_exchange_end(struct http_exchange *x, CURLcode code, struct http_answer *out)
{
    const char *url = "";
    long        status = 0;
    if (code != CURLE_OK) {
        http_answer_fini(&x->answer);
        if (x->error != GZ_OK) return x->error;
        curl_easy_getinfo(x->curl, CURLINFO_EFFECTIVE_URL, &url);
        log_line(LOG_DEBUG, "http", "no answer url=%s why=%s", url_text(url, (char[256]){0}, 256),
                 curl_easy_strerror(code));
        return code == CURLE_ABORTED_BY_CALLBACK ? GZ_BUSY : GZ_IO;
    }
    curl_easy_getinfo(x->curl, CURLINFO_RESPONSE_CODE, &status);
    x->answer.status = (int)status;
    http_answer_fini(out);
    *out = x->answer;
    x->answer = (struct http_answer){0};
    return GZ_OK;
}

void http_exchange_fini(struct http_exchange *x)
{
    curl_slist_free_all(x->headers);
    http_answer_fini(&x->answer);
    x->headers = NULL;
}

static enum gz_err add_header(struct curl_slist **list, const char *line)
{
    struct curl_slist *longer = curl_slist_append(*list, line);
    if (longer == NULL) return GZ_MEMORY;
    *list = longer;
    return GZ_OK;
}

/* "Name: value". Without a value it would take a header away. */
static bool is_header(struct bytes line)
{
    const size_t colon = bytes_find(line, ':');
    if (colon == 0 || colon + 2 >= line.n || line.p[colon + 1] != ' ') return false;
    for (size_t i = 0; i < line.n; i++)
        if (line.p[i] < ' ' || line.p[i] == 0x7f) return false;
    return line.p[colon + 2] != ' ';
}

static enum gz_err add_headers(struct curl_slist **list, struct bytes lines)
{
    DEFER(buf_fini) struct buf text = {0};
    struct bytes               line;
    while (bytes_take_line(&lines, &line)) {
        if (line.n == 0 || line.p[--line.n] != '\r' || !is_header(line)) return GZ_MALFORMED;
        text.n = 0;
        TRY(buf_add(&text, line));
        TRY(buf_add_byte(&text, 0));
        TRY(add_header(list, (const char *)text.p));
    }
    return lines.n == 0 ? GZ_OK : GZ_MALFORMED;
}

enum gz_err http_exchange_begin(struct http_client *c, const struct http_client_request *r,
                                struct http_exchange *x)
{
    const bool has_body = strcmp(r->method, "POST") == 0 || strcmp(r->method, "PUT") == 0;
    *x = (struct http_exchange){.body_max = r->has_file ? REFUSAL_MAX : r->body_max,
                                .curl = c->curl,
                                .has_file = r->has_file,
                                .file = r->file};
    TRY(add_header(&x->headers, "Expect:"));       /* no round trip before the body */
    TRY(add_header(&x->headers, "Content-Type:")); /* only what the caller gives */
    TRY(add_headers(&x->headers, r->headers));
    set_common(c, r->url, r->timeout_ms, x);
    if (has_body) {
        curl_easy_setopt(c->curl, CURLOPT_POSTFIELDS,
                         r->body.n == 0 ? "" : (const char *)r->body.p);
        curl_easy_setopt(c->curl, CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)r->body.n);
    }
    curl_easy_setopt(c->curl, CURLOPT_CUSTOMREQUEST, r->method);
    curl_easy_setopt(c->curl, CURLOPT_HTTPHEADER, x->headers);
    return GZ_OK;
}

enum gz_err http_client_send(struct http_client *c, const struct http_client_request *r,
                             struct http_answer *out)
{
    DEFER(http_exchange_fini) struct http_exchange x = {0};
    TRY(http_exchange_begin(c, r, &x));
    return http_exchange_end(&x, curl_easy_perform(c->curl), out);
}

struct streamed_body {
    struct http_body_source source;
    struct http_exchange   *exchange;
    struct bytes            rest; /* of the last piece */
};

static size_t give_body(char *data, size_t size, size_t room, void *ctx)
{
    struct streamed_body *b = ctx;
    (void)size; /* always 1 */
    if (b->source.size == 0) return 0;
    if (b->rest.n == 0) b->exchange->error = b->source.next(b->source.ctx, &b->rest);
    if (b->exchange->error != GZ_OK) return CURL_READFUNC_ABORT;
    const size_t n = b->rest.n < room ? b->rest.n : room;
    memcpy(data, b->rest.p, n);
    b->rest = bytes_slice(b->rest, n, b->rest.n);
    b->source.size -= n;
    return n;
}

enum gz_err http_client_stream(struct http_client *c, const struct http_client_request *r,
                               struct http_body_source source, struct http_answer *out)
{
    DEFER(http_exchange_fini) struct http_exchange x = {0};
    struct streamed_body                           body = {.source = source, .exchange = &x};
    TRY(http_exchange_begin(c, r, &x));
    curl_easy_setopt(c->curl, CURLOPT_POSTFIELDS, NULL);
    curl_easy_setopt(c->curl, CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)source.size);
    curl_easy_setopt(c->curl, CURLOPT_READFUNCTION, give_body);
    curl_easy_setopt(c->curl, CURLOPT_READDATA, &body);
    return http_exchange_end(&x, curl_easy_perform(c->curl), out);
}

enum gz_err http_get(struct http_client *c, const char *url, unsigned timeout_ms, size_t body_max,
                     struct http_answer *out)
{
    const struct http_client_request r = {
        .method = "GET", .url = url, .timeout_ms = timeout_ms, .body_max = body_max};
    return http_client_send(c, &r, out);
}

enum gz_err http_post(struct http_client *c, const char *url, const char *content_type,
                      struct bytes body, unsigned timeout_ms, size_t body_max,
                      struct http_answer *out)
{
    DEFER(buf_fini) struct buf type = {0};
    TRY(buf_add_all(&type, "Content-Type: ", content_type, "\r\n"));
    const struct http_client_request r = {.method = "POST",
                                          .url = url,
                                          .headers = buf_bytes(&type),
                                          .body = body,
                                          .timeout_ms = timeout_ms,
                                          .body_max = body_max};
    return http_client_send(c, &r, out);
}
