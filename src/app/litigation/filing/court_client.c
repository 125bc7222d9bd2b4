#include "app/litigation/filing/court_client.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "host/host.h"
#include "host/http_signature.h"
#include "host/json_type_conversions.h"

enum { TARGET_MAX = 512, URL_MAX = 1024 };

static bool should_keep_waiting_for_response(void *ctx, uint64_t)
{
    const struct court_client *c = ctx;
    if (c->parent != NULL && c->parent->is_stopping) return false;
    return !c->is_stopping && clock_monotonic_ms() < c->deadline_ms;
}

/* Opens a new connection. If the court's gateway had closed a reused connection, the request would
 * be lost, or sent twice with the same nonce. So only a client with a parent keeps its connection:
 * it uploads one filing's files in quick succession, and an upload can safely be repeated. */
static enum gz_err open_new_connection(struct court_client *c)
{
    http_client_free(&c->http);
    TRY(http_client_new(&c->http));
    http_client_watch(c->http, should_keep_waiting_for_response, c);
    return GZ_OK;
}

enum gz_err court_client_open(const struct court *court, struct court_client *c)
{
    c->court = court;
    return open_new_connection(c);
}

void court_client_close(struct court_client *c)
{
    http_client_free(&c->http);
}

void court_answer_fini(struct court_answer *a)
{
    json_decref(a->body);
    buf_fini(&a->raw);
    *a = (struct court_answer){0};
}

/* Returns true if the court's error suggests that a gateway sent the request twice. The court
 * refuses one copy as a replay, but may have accepted the other. */
static bool was_request_possibly_sent_twice(const struct court_answer *a)
{
    return strcmp(a->error_code, "nonce_reused") == 0 ||
           strcmp(a->error_code, "signature_time") == 0;
}

static void classify_http_answer(const struct http_answer *http, struct court_answer *a)
{
    const char *code = json_string_value(json_object_get(a->body, "code"));
    a->status = http->status;
    a->retry_after_s = http->retry_after_s;
    a->outcome = COURT_NO_ANSWER;
    if (http->status == 200 && json_is_object(a->body)) a->outcome = COURT_DONE;
    if (http->status / 100 == 2 || code == NULL) return;
    (void)snprintf(a->error_code, sizeof a->error_code, "%s", code);
    if (http->status == 500 || was_request_possibly_sent_twice(a)) return;
    a->outcome =
        http->status == 404 && strcmp(code, "not_found") == 0 ? COURT_ABSENT : COURT_DENIED;
}

static enum gz_err send_signed_request(struct court_client *c, const char *method,
                                       const char *target, const char *media_type,
                                       struct bytes body, struct court_answer *out)
{
    DEFER(buf_fini) struct buf                   headers = {0};
    DEFER(http_answer_fini) struct http_answer   answer = {0};
    DEFER(court_answer_fini) struct court_answer a = {.outcome = COURT_NO_ANSWER};
    char                                         url[URL_MAX];
    const struct http_to_sign                    sign = {.method = method,
                                                         .base = c->court->base,
                                                         .target = target,
                                                         .content_type = media_type,
                                                         .body = body,
                                                         .created_s = clock_now().s};
    if (snprintf(url, sizeof url, "%s%s", c->court->url, target) >= (int)sizeof url)
        return GZ_LIMIT;
    const unsigned timeout_ms = media_type == NULL ? COURT_ASK_MS : COURT_SEND_MS;
    TRY(http_signature_make(c->court->signer, &sign, &headers));
    if (c->parent == NULL) TRY(open_new_connection(c));
    c->deadline_ms = clock_monotonic_ms() + timeout_ms;
    const struct http_client_request r = {.method = method,
                                          .url = url,
                                          .headers = buf_bytes(&headers),
                                          .body = body,
                                          .timeout_ms = timeout_ms,
                                          .body_max = COURT_ANSWER_MAX};
    const enum gz_err                e = http_client_send(c->http, &r, &answer);
    if (e == GZ_MEMORY || e == GZ_MALFORMED) return e;
    if (e == GZ_OK) {
        a.body = json_parse(buf_bytes(&answer.body));
        classify_http_answer(&answer, &a);
        a.raw = answer.body;
        answer.body = (struct buf){0};
    }
    c->unanswered_n = a.outcome == COURT_NO_ANSWER ? c->unanswered_n + 1 : 0;
    court_answer_fini(out);
    *out = a;
    a = (struct court_answer){0};
    return GZ_OK;
}

enum gz_err court_api_send_request(struct court_client *c, const char *target,
                                   const char *media_type, struct bytes body,
                                   struct court_answer *out)
{
    return send_signed_request(c, media_type == NULL ? "GET" : "POST", target, media_type, body,
                               out);
}

enum gz_err court_download_file(struct court_client *c, const char *target, struct buf *out)
{
    DEFER(court_answer_fini) struct court_answer a = {0};
    TRY(court_api_send_request(c, target, NULL, (struct bytes){0}, &a));
    return a.status == 200 ? buf_add(out, buf_bytes(&a.raw)) : GZ_MISSING;
}

enum gz_err court_download_filing_pdf(struct court_client *c, const char *filing_reference,
                                      const char *pdf_name, struct buf *out)
{
    char target[TARGET_MAX];
    (void)snprintf(target, sizeof target, "/v1/filings/%s/%s", filing_reference, pdf_name);
    return court_download_file(c, target, out);
}

enum gz_err court_upload_file_chunk(struct court_client *c, struct hash file, uint64_t size,
                                    uint64_t offset, struct bytes chunk, struct court_answer *out,
                                    uint64_t *received)
{
    char target[TARGET_MAX], hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(file.b), hex);
    (void)snprintf(target, sizeof target, "/v1/files/%s?size=%" PRIu64 "&offset=%" PRIu64, hex,
                   size, offset);
    TRY(send_signed_request(c, "PUT", target, "application/octet-stream", chunk, out));
    *received = (uint64_t)json_member_int(out->body, "received");
    return GZ_OK;
}

struct filing_event filing_event_of_court_answer(const struct court_answer *a)
{
    switch (a->outcome) {
    case COURT_DENIED:
        return (struct filing_event){.kind = FILING_REFUSED, .retry_after_s = a->retry_after_s};
    case COURT_ABSENT: return (struct filing_event){.kind = FILING_ABSENT};
    default: return (struct filing_event){.kind = FILING_LOST};
    }
}

/* Whether a gateway, and not the court, has rejected the request as too large. The court's own 413
 * response always has an error code. */
bool court_gateway_rejects_size(const struct court_answer *a)
{
    return a->status == 413 && a->error_code[0] == 0;
}

const char *court_error_message_for_operator(const struct court_answer *a)
{
    if (court_gateway_rejects_size(a))
        return "请求大小超过通往法院平台的网关上限 (413)，材料无需修改："
               "请运维人员调高本行或法院网关的上限（nginx 的 client_max_body_size）";
    if (a->status != 401) return NULL;
    if (strcmp(a->error_code, "key_unknown") == 0)
        return "法院不接受本行的签名密钥，该密钥已过期或未登记 (key_unknown)："
               "请运维人员联系法院续期，或更换 court_key 并向法院登记";
    if (strcmp(a->error_code, "signature_time") == 0)
        return "本机与法院的时钟相差超过 5 分钟 (signature_time)：请运维人员校准时钟";
    if (strcmp(a->error_code, "nonce_reused") == 0)
        return NULL; /* A gateway repeated the request; there is nothing to fix. */
    return "法院平台或其网关不接受本行的请求签名 (401)："
           "请运维人员核对 court_base 是否为与法院约定的地址，以及网关是否改动了请求";
}
