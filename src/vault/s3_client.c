#include "vault/s3_client.h"

#include <limits.h>
#include <openssl/evp.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/file.h"
#include "host/host.h"
#include "host/mail_and_chat_curl_connection.h"

enum {
    URL_SIZE = 512,
    WORD_MAX = 128, /* The maximum length of an object key prefix or of a region name. */
    KEY_FILE_MAX = 512,
    OTHERS_MODE = 077,
    IDLE_MAX = 16,
    PIECE_SIZE = 64 * 1024,
    MD5_SIZE = 16,
    SHA256_SIZE = 32,
    RETRY_PAUSE_MS = 100,
    POLL_MS = 500,
    /* A PUT's stall timeout grows by one second for each multiple of this many bytes, because a
     * store may sync a large object to disk before it answers. */
    SETTLED_A_SECOND = 16 * 1024 * 1024,
};
#define WORD_LETTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"

struct s3_client {
    char         url[URL_SIZE], ca_file[PATH_MAX], sigv4_scope[WORD_MAX + sizeof "aws:amz::s3"];
    char         key_id[KEY_FILE_MAX + 1], secret[KEY_FILE_MAX + 1];
    _Atomic bool is_aborted, are_listings_aborted;
    struct notification_connection link, list_link;
    pthread_mutex_t                lock; /* Protects idle_n and idle. */
    size_t                         idle_n;
    /* The pool of idle libcurl handles, each with open connections. */
    CURLM                         *idle[IDLE_MAX];
};

/* --- validating the S3 settings and opening the client ---------------------------------------- */

static enum gz_err report_invalid_setting(struct buf *why, const char *setting_name,
                                          const char *message)
{
    return refuse_all(why, GZ_MALFORMED, setting_name, " ", message, "\n");
}

static bool has_only_allowed_chars(const char *text, const char *allowed)
{
    const size_t n = strspn(text, allowed);
    return n > 0 && n <= WORD_MAX && text[n] == 0;
}

static enum gz_err validate_and_set_bucket_url(struct s3_client *s, const char *url,
                                               struct buf *why)
{
    static const char                 row[] = "object_store_url";
    const enum notification_host_kind plain = notification_classify_host(url, "http");
    if (plain == NOTIFY_HOST_OTHER)
        return report_invalid_setting(why, row, "未加密：请改用 https；http 只用于本机");
    const size_t n = strlen(url) - bytes_ends(bytes_str(url), BYTES_LIT("/"));
    (void)snprintf(s->url, sizeof s->url, "%.*s", (int)n, url);
    const char *host = strstr(s->url, "://");
    const char *path = host == NULL ? NULL : strchr(host + strlen("://"), '/');
    if (n < sizeof s->url && host != NULL && strpbrk(url, "?#") == NULL &&
        (path == NULL || has_only_allowed_chars(path + 1, WORD_LETTERS ".")) &&
        (plain == NOTIFY_HOST_LOCAL ||
         notification_classify_host(url, "https") != NOTIFY_HOST_NONE))
        return GZ_OK;
    return report_invalid_setting(
        why, row,
        "不是存储桶的地址：请写成 https://主机/桶名 或 https://桶名.主机，"
        "不带账号；桶内的目录写在 object_store_prefix");
}

/* Reads the S3 access key ID and secret from a file. Errors do not quote the path, because the user
 * may have entered the secret itself as the path. */
static enum gz_err read_key_file(struct s3_client *s, const char *path, struct buf *why)
{
    static const char                row[] = "object_store_key_file";
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct stat                      st;
    char                             more;
    if (stat(path, &st) != 0 || !S_ISREG(st.st_mode) || access(path, R_OK) != 0)
        return report_invalid_setting(
            why, row, "无法读取：请填写访问密钥文件的路径，文件须属于运行进程的用户");
    if ((st.st_mode & OTHERS_MODE) != 0)
        return report_invalid_setting(why, row, "可被其他用户读写：请对其执行 chmod 600");
    static_assert(KEY_FILE_MAX == 512, "the widths below");
    if (file_read(path, KEY_FILE_MAX, &text) == GZ_OK && buf_add_byte(&text, 0) == GZ_OK &&
        sscanf((const char *)text.p, "%512s %512s %c", s->key_id, s->secret, &more) == 2 &&
        text_is_plain(bytes_str(s->key_id)) && text_is_plain(bytes_str(s->secret)))
        return GZ_OK;
    return report_invalid_setting(why, row,
                                  "内容有误：请只写两行，先 Access Key ID，后 Secret Access Key");
}

enum gz_err s3_open(const struct s3_settings *settings, struct s3_client **out, struct buf *why)
{
    DEFER(s3_close) struct s3_client *s = calloc(1, sizeof *s);
    const char                       *prefix = settings->prefix;
    if (s == NULL) return GZ_MEMORY;
    (void)pthread_mutex_init(&s->lock, NULL);
    TRY(validate_and_set_bucket_url(s, settings->url, why));
    if (!has_only_allowed_chars(prefix, WORD_LETTERS "/") || prefix[0] == '/' ||
        prefix[strlen(prefix) - 1] == '/' || strstr(prefix, "//") != NULL)
        return report_invalid_setting(
            why, "object_store_prefix",
            "格式错误：请只用字母、数字、- 和 _，各级之间一个 /，首尾不带 /");
    if (!has_only_allowed_chars(settings->region, WORD_LETTERS))
        return report_invalid_setting(why, "object_store_region",
                                      "格式错误：请写区域的代号，如 cn-north-1");
    if (settings->roots[0] != 0 && access(settings->roots, R_OK) != 0)
        return report_invalid_setting(why, "object_store_roots",
                                      "无法读取：请填写根证书 (PEM) 文件的路径");
    TRY(read_key_file(s, settings->key_file, why));
    (void)snprintf(s->ca_file, sizeof s->ca_file, "%s", settings->roots);
    (void)snprintf(s->sigv4_scope, sizeof s->sigv4_scope, "aws:amz:%s:s3", settings->region);
    s->link = (struct notification_connection){s->url, s->ca_file, &s->is_aborted};
    s->list_link = (struct notification_connection){s->url, s->ca_file, &s->are_listings_aborted};
    *out = s;
    s = NULL;
    return GZ_OK;
}

void s3_abort_all_requests(struct s3_client *s)
{
    s->is_aborted = s->are_listings_aborted = true;
}

void s3_abort_listings(struct s3_client *s)
{
    s->are_listings_aborted = true;
}

void s3_close(struct s3_client **s)
{
    if (*s == NULL) return;
    for (size_t i = 0; i < (*s)->idle_n; i++) curl_multi_cleanup((*s)->idle[i]);
    (void)pthread_mutex_destroy(&(*s)->lock);
    explicit_bzero(*s, sizeof **s);
    free(*s);
    *s = NULL;
}

/* --- building one S3 request for libcurl ------------------------------------------------------ */

/* An S3 request in progress. A zeroed struct is an unused slot. */
struct s3_transfer {
    struct s3_call    *call;
    CURL              *curl;
    struct curl_slist *headers;
    unsigned           tries;
};

void s3_call_fini(struct s3_call *c)
{
    buf_fini(&c->response_body);
}

static enum gz_err read_from_buffer_or_file(const struct s3_span *span, uint64_t offset, void *dest,
                                            size_t n)
{
    progress_note();
    if (span->p == NULL) return file_read_all(span->fd, dest, n, span->at + offset);
    memcpy(dest, span->p + offset, n);
    return GZ_OK;
}

static size_t supply_request_body(char *to, size_t size, size_t count, void *ctx)
{
    struct s3_call *c = ctx;
    const uint64_t  left = c->body_buffer_or_file.n - c->transferred_bytes;
    const size_t    n = left < size * count ? (size_t)left : size * count;
    if (read_from_buffer_or_file(&c->body_buffer_or_file, c->transferred_bytes, to, n) != GZ_OK)
        c->outcome = S3_LOCAL_ERROR;
    c->transferred_bytes += n;
    return c->outcome == S3_DONE ? n : CURL_READFUNC_ABORT;
}

/* libcurl resends the body if a reused connection turns out to be closed. */
static int rewind_request_body(void *ctx, curl_off_t offset, int origin)
{
    ((struct s3_call *)ctx)->transferred_bytes = 0;
    return offset == 0 && origin == SEEK_SET ? CURL_SEEKFUNC_OK : CURL_SEEKFUNC_FAIL;
}

static long transfer_http_status(const struct s3_transfer *t)
{
    long status = 0;
    curl_easy_getinfo(t->curl, CURLINFO_RESPONSE_CODE, &status);
    return status;
}

static size_t receive_response_body(const char *data, size_t size, size_t count, void *ctx)
{
    const struct s3_transfer *t = ctx;
    struct s3_call           *c = t->call;
    const size_t              n = size * count;
    const bool                is_object =
        c->method == S3_GET && c->body_buffer_or_file.n > 0 && transfer_http_status(t) == 200;
    if (n > (is_object ? c->body_buffer_or_file.n - c->transferred_bytes
                       : S3_XML_MAX - c->response_body.n)) {
        if (is_object) c->outcome = S3_TOO_LARGE;
        return 0;
    }
    const enum gz_err e =
        is_object ? file_write_all(c->body_buffer_or_file.fd, data, n,
                                   c->body_buffer_or_file.at + c->transferred_bytes)
                  : buf_add(&c->response_body, (struct bytes){(const uint8_t *)data, n});
    if (e != GZ_OK) c->outcome = S3_LOCAL_ERROR;
    if (is_object) {
        c->transferred_bytes += n;
        progress_note();
    }
    return e == GZ_OK ? n : 0;
}

static void free_digest_context(EVP_MD_CTX **d)
{
    EVP_MD_CTX_free(*d);
}

static enum gz_err hash_buffer_or_file_range(const struct s3_span *span, const EVP_MD *algorithm,
                                             uint8_t *out)
{
    DEFER(free_digest_context) EVP_MD_CTX *d = EVP_MD_CTX_new();
    uint8_t                                piece[PIECE_SIZE];
    if (d == NULL || EVP_DigestInit(d, algorithm) != 1) return GZ_MEMORY;
    for (uint64_t at = 0; at < span->n; at += PIECE_SIZE) {
        const size_t n = span->n - at < PIECE_SIZE ? (size_t)(span->n - at) : PIECE_SIZE;
        TRY(read_from_buffer_or_file(span, at, piece, n));
        if (EVP_DigestUpdate(d, piece, n) != 1) return GZ_MEMORY;
    }
    return EVP_DigestFinal(d, out, NULL) == 1 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err add_header(struct s3_transfer *t, const char *name, const char *value)
{
    char line[128];
    (void)snprintf(line, sizeof line, "%s: %s", name, value);
    struct curl_slist *longer = curl_slist_append(t->headers, line);
    if (longer == NULL) return GZ_MEMORY;
    t->headers = longer;
    return GZ_OK;
}

/* Sets the request's body and its SHA-256 and MD5 headers. Both hashes are sent, because some
 * stores use the SHA-256 only for the signature and verify the content only by MD5. */
static enum gz_err set_request_body_and_hashes(struct s3_transfer *t)
{
    struct s3_call *c = t->call;
    uint8_t         sum[SHA256_SIZE];
    char            text[2 * SHA256_SIZE + 1];
    TRY(hash_buffer_or_file_range(
        c->method == S3_PUT ? &c->body_buffer_or_file : &(struct s3_span){0}, EVP_sha256(), sum));
    text_to_hex(BYTES_OF(sum), text);
    TRY(add_header(t, "x-amz-content-sha256", text));
    if (c->method != S3_PUT) return GZ_OK;
    TRY(hash_buffer_or_file_range(&c->body_buffer_or_file, EVP_md5(), sum));
    (void)EVP_EncodeBlock((uint8_t *)text, sum, MD5_SIZE);
    TRY(add_header(t, "Content-MD5", text));
    /* In upload mode, libcurl 7.88 would wait for "100 Continue" even before a small body, so the
     * PUT is set up as a POST with a custom method. */
    curl_easy_setopt(t->curl, CURLOPT_POST, 1L);
    curl_easy_setopt(t->curl, CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)c->body_buffer_or_file.n);
    curl_easy_setopt(t->curl, CURLOPT_READFUNCTION, supply_request_body);
    curl_easy_setopt(t->curl, CURLOPT_READDATA, c);
    curl_easy_setopt(t->curl, CURLOPT_SEEKFUNCTION, rewind_request_body);
    curl_easy_setopt(t->curl, CURLOPT_SEEKDATA, c);
    return add_header(t, "Content-Type", "application/octet-stream");
}

static enum gz_err append_escaped_url_value(struct buf *url, const char *prefix, struct bytes value)
{
    char             *escaped = curl_easy_escape(NULL, (const char *)value.p, (int)value.n);
    const enum gz_err e = escaped == NULL ? GZ_MEMORY : buf_add_all(url, prefix, escaped);
    curl_free(escaped);
    return e;
}

/* libcurl 7.88 signs the query without sorting it, so the parameters must be in alphabetical
 * order. */
static enum gz_err append_listing_query_string(const struct s3_call *c, struct buf *url)
{
    const struct s3_cursor *at = c->page.cursor;
    if (at->text.n > 0) {
        TRY(append_escaped_url_value(
            url, at->is_object_key ? "marker=" : "continuation-token=", buf_bytes(&at->text)));
        TRY(buf_add_byte(url, '&'));
    }
    if (!at->is_object_key) TRY(buf_add_str(url, "list-type=2&"));
    if (c->page.keys_max > 0) TRY(buf_addf(url, "max-keys=%u&", c->page.keys_max));
    return append_escaped_url_value(url, "prefix=", bytes_str(c->key));
}

static enum gz_err build_request_url(const struct s3_client *s, const struct s3_call *c,
                                     struct buf *url)
{
    TRY(buf_add_all(url, s->url, "/", c->method == S3_LIST ? "?" : c->key));
    if (c->method == S3_LIST) TRY(append_listing_query_string(c, url));
    return buf_add_byte(url, 0);
}

static enum gz_err configure_curl_transfer(const struct s3_client *s, struct s3_transfer *t)
{
    static const char *const methods[] = {
        [S3_GET] = "GET", [S3_PUT] = "PUT", [S3_DELETE] = "DELETE", [S3_LIST] = "GET"};
    DEFER(buf_fini) struct buf url = {0};
    const uint64_t sent = t->call->method == S3_PUT ? t->call->body_buffer_or_file.n : 0;
    const bool     is_list = t->call->method == S3_LIST;
    const uint64_t stall_s = is_list ? S3_LIST_STALL_S : S3_STALL_S + sent / SETTLED_A_SECOND;
    TRY(notification_curl_open(is_list ? &s->list_link : &s->link, "http,https", &t->curl));
    TRY(build_request_url(s, t->call, &url));
    TRY(set_request_body_and_hashes(t));
    CURL *curl = t->curl;
    if (s->ca_file[0] != 0) curl_easy_setopt(curl, CURLOPT_CAPATH, NULL);
    curl_easy_setopt(curl, CURLOPT_URL, (const char *)url.p);
    curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, methods[t->call->method]);
    curl_easy_setopt(curl, CURLOPT_HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1);
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, t->headers);
    curl_easy_setopt(curl, CURLOPT_TCP_KEEPALIVE, 1L);
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, 0L);
    curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS, (long)S3_CONNECT_MS);
    curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, (long)S3_STALL_BYTES);
    curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, (long)stall_s);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, receive_response_body);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, t);
    curl_easy_setopt(curl, CURLOPT_USERNAME, s->key_id);
    curl_easy_setopt(curl, CURLOPT_PASSWORD, s->secret);
    /* Without this option, libcurl would send the secret itself as a password. */
    return curl_easy_setopt(curl, CURLOPT_AWS_SIGV4, s->sigv4_scope) == CURLE_OK ? GZ_OK
                                                                                 : GZ_MEMORY;
}

/* --- classifying S3 responses as success or error --------------------------------------------- */

static const char *advice_for_s3_error(const struct s3_call *c, long status, const char *code)
{
    static const char by_host[] =
        "不接受路径形式的地址：请把 object_store_url 写成 https://桶名.主机";
    static const char *const advice[][2] = {
        {"NoSuchBucket", "存储桶不存在：请核对 object_store_url，或先建立存储桶"},
        {"InvalidAccessKeyId", "无法识别该访问密钥：请核对 object_store_key_file 的第一行"},
        {"SignatureDoesNotMatch",
         "报告签名不符：请核对 object_store_key_file 的第二行和 object_store_region"},
        {"AuthorizationHeaderMalformed", "不在该区域：请核对 object_store_region"},
        /* Alibaba OSS returns this error code if the bucket is in the URL's path instead of its
         * host name. */
        {"SecondLevelDomainForbidden", by_host},
        /* Tencent COS returns this error code if the bucket is in the URL's path instead of its
         * host name. */
        {"PathStyleDomainForbidden", by_host},
        /* Huawei OBS returns this error code if the bucket is in the URL's path instead of its host
         * name. */
        {"VirtualHostDomainRequired", by_host},
    };
    const bool is_apart = c->date_s > 0 && llabs(c->date_s - clock_now().s) > S3_CLOCK_APART_S;
    if (strcmp(code, "RequestTimeTooSkewed") == 0 || (status == 403 && is_apart))
        return "与本机的时钟相差过大：请校准双方的时钟";
    for (size_t i = 0; i < COUNT_OF(advice); i++)
        if (strcmp(code, advice[i][0]) == 0) return advice[i][1];
    return status == 403 ? "拒绝访问：请核对访问密钥，授予其列出、读、写、删除的权限，并检查配额"
                         : "不接受请求：请核对 object_store_url 和 object_store_region";
}

static void classify_http_response(const struct s3_transfer *t)
{
    struct s3_call     *c = t->call;
    struct curl_header *date = NULL;
    char                code[S3_CODE_SIZE];
    const long          status = transfer_http_status(t);
    if (curl_easy_header(t->curl, "Date", 0, CURLH_HEADER, -1, &date) == CURLHE_OK)
        c->date_s = curl_getdate(date->value, NULL);
    /* Status 200 means success, except for a PUT whose response has a body. A real store sends
     * none, so that response is probably a gateway's web page. */
    if (status == 200 && (c->method != S3_PUT || c->response_body.n == 0)) return;
    s3_xml_error_code(buf_bytes(&c->response_body), code);
    const bool is_absent = status == 404 && strcmp(code, "NoSuchKey") == 0;
    if (c->method == S3_DELETE && (status == 204 || is_absent)) return;
    const bool may_pass = status >= 500 || status == 429 || status == 408 ||
                          strcmp(code, "RequestTimeout") == 0 || strcmp(code, "BadDigest") == 0;
    c->outcome = may_pass ? S3_TEMPORARY_ERROR : S3_REFUSED;
    if (is_absent && c->method == S3_GET) c->outcome = S3_NO_KEY;
    (void)snprintf(c->error_message, sizeof c->error_message, "对象存储%s (HTTP %ld %s)",
                   may_pass ? "当前无法处理请求：请检查其状态和容量"
                            : advice_for_s3_error(c, status, code),
                   status, code);
}

static void classify_transfer_result(const struct s3_transfer *t, CURLcode code)
{
    struct s3_call *c = t->call;
    if (c->outcome != S3_DONE) return; /* A callback aborted the transfer and set the outcome. */
    if (code == CURLE_OK) return classify_http_response(t);
    const bool is_untrusted =
        code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_CACERT_BADFILE;
    c->outcome = is_untrusted ? S3_REFUSED : S3_NO_RESPONSE;
    (void)snprintf(c->error_message, sizeof c->error_message, "对象存储%s (%s)",
                   is_untrusted ? "的证书不可信：请核对地址，将其根证书填入 object_store_roots"
                                : "无响应或响应过慢：请检查其是否在运行，以及地址、端口和网络",
                   curl_easy_strerror(code));
}

/* --- running several S3 requests in parallel -------------------------------------------------- */

struct transfer_batch {
    struct s3_client     *s3;
    CURLM                *multi;
    size_t                done_n;
    const struct s3_call *failed_call;
    struct s3_transfer    transfers[S3_SIDE_BY_SIDE];
};

static CURLM *take_curl_multi_from_pool(struct s3_client *s)
{
    pthread_mutex_lock(&s->lock);
    CURLM *multi = s->idle_n > 0 ? s->idle[--s->idle_n] : NULL;
    pthread_mutex_unlock(&s->lock);
    if (multi == NULL) multi = curl_multi_init();
    if (multi != NULL) curl_multi_setopt(multi, CURLMOPT_MAXCONNECTS, (long)S3_SIDE_BY_SIDE);
    return multi;
}

static void free_transfer_handles(struct transfer_batch *batch, struct s3_transfer *t)
{
    if (t->curl != NULL && batch->multi != NULL) curl_multi_remove_handle(batch->multi, t->curl);
    notification_curl_close(&t->curl);
    notification_free_curl_list(&t->headers);
    *t = (struct s3_transfer){0};
}

/* Returns the connections to the pool. If a request got no response, all connections are closed
 * instead, because the others may be dead too and each would cost another timeout. */
static void transfer_batch_fini(struct transfer_batch *batch)
{
    struct s3_client *s = batch->s3;
    const bool        was_silent =
        batch->failed_call != NULL && batch->failed_call->outcome == S3_NO_RESPONSE;
    for (size_t i = 0; i < S3_SIDE_BY_SIDE; i++) free_transfer_handles(batch, &batch->transfers[i]);
    if (batch->multi == NULL) return;
    pthread_mutex_lock(&s->lock);
    while (was_silent && s->idle_n > 0) curl_multi_cleanup(s->idle[--s->idle_n]);
    if (was_silent || s->idle_n == IDLE_MAX) curl_multi_cleanup(batch->multi);
    else s->idle[s->idle_n++] = batch->multi;
    pthread_mutex_unlock(&s->lock);
}

static void fail_s3_call_with_local_error(struct transfer_batch *batch, struct s3_call *c)
{
    c->outcome = S3_LOCAL_ERROR;
    batch->failed_call = c;
}

static void start_transfer_attempt(struct transfer_batch *batch, struct s3_transfer *t)
{
    if (t->tries++ == 0 && configure_curl_transfer(batch->s3, t) != GZ_OK)
        return fail_s3_call_with_local_error(batch, t->call);
    if (batch->multi == NULL) batch->multi = take_curl_multi_from_pool(batch->s3);
    t->call->outcome = S3_DONE;
    t->call->transferred_bytes = t->call->response_body.n = 0;
    if (curl_multi_add_handle(batch->multi, t->curl) != CURLM_OK)
        fail_s3_call_with_local_error(batch, t->call);
}

/* Finishes or retries an S3 request. Every request is safe to repeat, but one that timed out is not
 * retried, because a database writer may be waiting for it. */
static void finish_or_retry_transfer(struct transfer_batch *batch, const CURL *curl, CURLcode code)
{
    struct s3_transfer *t = batch->transfers;
    while (t->curl != curl) t++;
    classify_transfer_result(t, code);
    const enum s3_outcome outcome = t->call->outcome;
    if ((outcome == S3_TEMPORARY_ERROR || outcome == S3_NO_RESPONSE) &&
        code != CURLE_OPERATION_TIMEDOUT && code != CURLE_ABORTED_BY_CALLBACK &&
        t->tries < S3_TRIES && !batch->s3->is_aborted) {
        curl_multi_remove_handle(batch->multi, t->curl);
        (void)usleep((t->tries - 1) * RETRY_PAUSE_MS * 1000);
        return start_transfer_attempt(batch, t);
    }
    if (outcome != S3_DONE) batch->failed_call = t->call;
    batch->done_n++;
    free_transfer_handles(batch, t);
}

/* Waits for the network or finishes one transfer. Returns false if libcurl fails. */
static bool advance_transfers(struct transfer_batch *batch)
{
    int unused;
    if (curl_multi_perform(batch->multi, &unused) != CURLM_OK) return false;
    const CURLMsg *ended = curl_multi_info_read(batch->multi, &unused);
    if (ended == NULL) return curl_multi_poll(batch->multi, NULL, 0, POLL_MS, NULL) == CURLM_OK;
    finish_or_retry_transfer(batch, ended->easy_handle, ended->data.result);
    return true;
}

const struct s3_call *s3_run_calls(struct s3_client *s, struct s3_call *calls, size_t n)
{
    DEFER(transfer_batch_fini) struct transfer_batch r = {.s3 = s};
    for (size_t begun = 0; r.done_n < n && r.failed_call == NULL;) {
        for (size_t i = 0; i < S3_SIDE_BY_SIDE && begun < n; i++) {
            if (r.transfers[i].call != NULL) continue;
            r.transfers[i].call = &calls[begun++];
            start_transfer_attempt(&r, &r.transfers[i]);
        }
        if (r.failed_call == NULL && !advance_transfers(&r))
            fail_s3_call_with_local_error(&r, calls);
    }
    return r.failed_call;
}
