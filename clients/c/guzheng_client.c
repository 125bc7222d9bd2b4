#include "guzheng_client.h"

#include <string.h>
#include <time.h>

#include "signature.h"

enum { FIRST_PAUSE_MS = 200, LONGEST_PAUSE_MS = 5000, TIMEOUT_S = 60 };
enum outcome { SUCCEEDED, FAILED, TRANSIENT };
enum expected { ANY_BODY, RECORD, POLICY, FILING };

struct gzc_client {
    CURL             *curl;
    struct gzc_key    key;
    struct gzc_text   base_url;
    long              retry_s;
    struct gzc_answer answer;
};

static void forget_answer(struct gzc_client *c)
{
    free(c->answer.body);
    json_decref(c->answer.json);
    c->answer = (struct gzc_answer){.code = "", .caller_state = ""};
}

static bool fail(struct gzc_client *c, const char *sentence)
{
    forget_answer(c);
    c->answer.code = sentence;
    return false;
}

static size_t collect_body(const char *piece, size_t size, size_t count, void *ctx)
{
    struct gzc_answer *a = ctx;
    char              *longer = realloc(a->body, a->size + size * count + 1);
    if (longer == NULL) return 0;
    a->body = longer;
    memcpy(a->body + a->size, piece, size * count);
    a->size += size * count;
    a->body[a->size] = 0;
    return size * count;
}

static const char *configure(struct gzc_client *c, const struct gzc_options *o)
{
    if (o->base_url == NULL || !gzc_append(&c->base_url, "%s", o->base_url))
        return "the base URL is missing or too long";
    for (size_t n = strlen(c->base_url.s); n > 0 && c->base_url.s[n - 1] == '/'; n--)
        c->base_url.s[n - 1] = 0;
    if (!gzc_key_read_public(o->vkey, &c->key))
        return "the public key is not the output of guzheng keygen --purpose http";
    if (!gzc_key_read_private(o->key_file, &c->key))
        return "the private key is unreadable, or it and the public key are not a pair";
    c->retry_s = o->retry_s;
    forget_answer(c);
    c->curl = curl_easy_init();
    if (c->curl == NULL) return "libcurl cannot start";
    curl_easy_setopt(c->curl, CURLOPT_SSLCERT, o->tls_cert);
    curl_easy_setopt(c->curl, CURLOPT_SSLKEY, o->tls_key);
    if (o->tls_ca != NULL) {
        curl_easy_setopt(c->curl, CURLOPT_CAINFO, o->tls_ca);
        curl_easy_setopt(c->curl, CURLOPT_CAPATH, NULL);
    }
    curl_easy_setopt(c->curl, CURLOPT_NOSIGNAL, 1L);
    gzc_set_timeout(c, TIMEOUT_S);
    curl_easy_setopt(c->curl, CURLOPT_WRITEFUNCTION, collect_body);
    curl_easy_setopt(c->curl, CURLOPT_WRITEDATA, &c->answer);
    return NULL;
}

struct gzc_client *gzc_open(const struct gzc_options *options, const char **why)
{
    struct gzc_client *c = calloc(1, sizeof *c);
    *why = c == NULL ? "out of memory" : configure(c, options);
    if (*why == NULL) return c;
    gzc_close(c);
    return NULL;
}

void gzc_close(struct gzc_client *c)
{
    if (c == NULL) return;
    curl_easy_cleanup(c->curl);
    forget_answer(c);
    EVP_PKEY_free(c->key.pkey);
    free(c);
}

const struct gzc_answer *gzc_last(const struct gzc_client *c)
{
    return &c->answer;
}

void gzc_set_timeout(struct gzc_client *c, long seconds)
{
    curl_easy_setopt(c->curl, CURLOPT_TIMEOUT, seconds > 0 ? seconds : (long)TIMEOUT_S);
}

static CURLcode exchange(struct gzc_client *c, const char *url, const struct gzc_request *r)
{
    struct curl_slist *headers = NULL;
    CURLcode           result = CURLE_BAD_FUNCTION_ARGUMENT;
    if (gzc_sign(&c->key, url, r, &headers)) {
        curl_easy_setopt(c->curl, CURLOPT_URL, url);
        curl_easy_setopt(c->curl, CURLOPT_HTTPHEADER, headers);
        curl_easy_setopt(c->curl, CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)r->size);
        curl_easy_setopt(c->curl, CURLOPT_POSTFIELDS, r->size > 0 ? r->body : "");
        if (r->media_type == NULL) curl_easy_setopt(c->curl, CURLOPT_HTTPGET, 1L);
        curl_easy_setopt(c->curl, CURLOPT_CUSTOMREQUEST, r->method);
        result = curl_easy_perform(c->curl);
    }
    curl_slist_free_all(headers);
    return result;
}

static enum outcome judge_transport(CURLcode result, const char *url)
{
    switch (result) {
    /* libcurl also reports an answer that is not HTTP in this way. */
    case CURLE_UNSUPPORTED_PROTOCOL: return strncmp(url, "http", 4) == 0 ? TRANSIENT : FAILED;
    case CURLE_WEIRD_SERVER_REPLY:
    case CURLE_COULDNT_RESOLVE_PROXY:
    case CURLE_HTTP2:
    case CURLE_COULDNT_RESOLVE_HOST:
    case CURLE_COULDNT_CONNECT:
    case CURLE_SSL_CONNECT_ERROR:
    case CURLE_OPERATION_TIMEDOUT:
    case CURLE_SEND_ERROR:
    case CURLE_RECV_ERROR:
    case CURLE_GOT_NOTHING:
    case CURLE_HTTP2_STREAM:
    case CURLE_PARTIAL_FILE: return TRANSIENT;
    default: return FAILED;
    }
}

static bool has_code(const struct gzc_answer *a, const char *code)
{
    return strcmp(a->code, code) == 0;
}

static const char *text_of(const json_t *object, const char *member)
{
    const char *text = json_string_value(json_object_get(object, member));
    return text == NULL ? "" : text;
}

static json_int_t chunk_size_of(const json_t *policy)
{
    return json_integer_value(json_object_get(json_object_get(policy, "limits"), "chunk_bytes"));
}

/* Returns whether a 2xx answer is a success. If it is not, the answer gets a code. */
static bool read_success(struct gzc_answer *a, enum expected expected)
{
    json_t *row = json_array_get(json_object_get(a->json, "results"), 0);
    if (expected == ANY_BODY || (expected == RECORD && text_of(a->json, "id")[0] != 0) ||
        (expected == POLICY && chunk_size_of(a->json) > 0))
        return true;
    a->code = "bad_answer";
    if (expected != FILING || text_of(row, "result")[0] == 0) return false;
    json_incref(row);
    json_decref(a->json);
    a->json = row;
    a->code = text_of(row, "result");
    return has_code(a, "received") || has_code(a, "repeated");
}

static enum outcome judge_answer(struct gzc_answer *a, enum expected expected)
{
    if (a->status >= 300) {
        a->code = text_of(a->json, "code");
        a->caller_state = text_of(a->json, "caller_state");
    } else if (read_success(a, expected)) {
        return SUCCEEDED;
    }
    if (has_code(a, "not_published") || has_code(a, "nonce_reused") || has_code(a, "busy"))
        return TRANSIENT;
    return a->status == 429 || a->status == 500 || (a->status >= 502 && a->status <= 504)
               ? TRANSIENT
               : FAILED;
}

static enum outcome attempt(struct gzc_client *c, const char *url, const struct gzc_request *r,
                            enum expected expected)
{
    forget_answer(c);
    const CURLcode result = exchange(c, url, r);
    if (result != CURLE_OK) {
        (void)fail(c, curl_easy_strerror(result));
        return judge_transport(result, url);
    }
    curl_easy_getinfo(c->curl, CURLINFO_RESPONSE_CODE, &c->answer.status);
    c->answer.json = json_loadb(c->answer.body, c->answer.size, 0, NULL);
    return judge_answer(&c->answer, expected);
}

static int64_t now_ms(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_MONOTONIC, &now);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static bool send_with_retries(struct gzc_client *c, const struct gzc_request *r,
                              enum expected expected)
{
    struct gzc_text url = c->base_url;
    const int64_t   deadline_ms = now_ms() + (int64_t)c->retry_s * 1000;
    if (!gzc_append(&url, "%s", r->target)) return fail(c, "the URL is too long");
    for (int64_t pause_ms = FIRST_PAUSE_MS;; pause_ms *= 2) {
        curl_off_t         asked_s = 0;
        const enum outcome outcome = attempt(c, url.s, r, expected);
        if (outcome != TRANSIENT) return outcome == SUCCEEDED;
        curl_easy_getinfo(c->curl, CURLINFO_RETRY_AFTER, &asked_s);
        if (asked_s > c->retry_s) return false;
        if (pause_ms > LONGEST_PAUSE_MS) pause_ms = LONGEST_PAUSE_MS;
        const int64_t wait_ms = asked_s * 1000 > pause_ms ? asked_s * 1000 : pause_ms;
        if (now_ms() + wait_ms > deadline_ms) return false;
        (void)nanosleep(&(struct timespec){wait_ms / 1000, wait_ms % 1000 * 1000000}, NULL);
    }
}

bool gzc_send(struct gzc_client *c, const struct gzc_request *request)
{
    return send_with_retries(c, request, ANY_BODY);
}

static bool post_line(struct gzc_client *c, const char *target, const json_t *value,
                      enum expected expected)
{
    const size_t flags = JSON_COMPACT | JSON_SORT_KEYS, size = json_dumpb(value, NULL, 0, flags);
    char        *line = size == 0 ? NULL : malloc(size + 1);
    if (line == NULL) return fail(c, "the JSON cannot be encoded");
    line[json_dumpb(value, line, size, flags)] = '\n';
    const struct gzc_request r = {"POST", target,
                                  expected == FILING ? "application/x-ndjson" : "application/json",
                                  line, size + 1};
    const bool               ok = send_with_retries(c, &r, expected);
    free(line);
    return ok;
}

bool gzc_push(struct gzc_client *c, const json_t *item)
{
    return post_line(c, "/v1/evidence", item, RECORD);
}

bool gzc_file(struct gzc_client *c, const json_t *filing)
{
    return post_line(c, "/v1/filings", filing, FILING);
}

bool gzc_certificate(struct gzc_client *c, const char *id, const char *disclose)
{
    struct gzc_text target = {0};
    char *path = curl_easy_escape(c->curl, id, 0), *query = curl_easy_escape(c->curl, disclose, 0);
    const bool fits = path != NULL && query != NULL &&
                      gzc_append(&target, "/v1/evidence/%s/certificate%s%s", path,
                                 query[0] == 0 ? "" : "?disclose=", query);
    curl_free(path);
    curl_free(query);
    if (!fits) return fail(c, "the URL is too long");
    return gzc_send(c, &(struct gzc_request){.method = "GET", .target = target.s});
}

bool gzc_upload(struct gzc_client *c, const void *content, size_t size, char sm3[GZC_SM3_TEXT_SIZE])
{
    uint8_t digest[GZC_SM3_TEXT_SIZE / 2];
    size_t  offset = 0;
    if (!EVP_Digest(content, size, digest, NULL, EVP_sm3(), NULL))
        return fail(c, "this OpenSSL has no SM3");
    for (size_t i = 0; i < sizeof digest; i++) (void)snprintf(sm3 + 2 * i, 3, "%02x", digest[i]);
    const struct gzc_request policy = {.method = "GET", .target = "/v1/policy"};
    if (!send_with_retries(c, &policy, POLICY)) return false;
    const json_int_t chunk = chunk_size_of(c->answer.json);
    do {
        struct gzc_text          target = {0};
        const size_t             n = size - offset < (size_t)chunk ? size - offset : (size_t)chunk;
        const struct gzc_request r = {"PUT", target.s, "application/octet-stream",
                                      (const char *)content + offset, n};
        (void)gzc_append(&target, "/v1/files/%s?size=%zu&offset=%zu", sm3, size, offset);
        if (!gzc_send(c, &r)) return false;
        offset += n;
    } while (offset < size);
    return true;
}
