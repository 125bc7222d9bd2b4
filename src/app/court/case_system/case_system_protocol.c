#include "app/court/case_system/case_system_protocol.h"

#include <stdio.h>

#include "base/heap_cleanup.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { URL_MAX = 1024, ANSWER_MS = 30 * 1000, ANSWER_MAX = 4 * 1024 * 1024, HTTP_TOO_LARGE = 413 };

const char *case_system_translate_name(const struct case_system_config *s,
                                       const char *mapping_table, const char *name)
{
    const char *text =
        json_string_value(json_object_get(json_object_get(s->mapping, mapping_table), name));
    return text == NULL ? "" : text;
}

const json_t *case_system_get_field_by_platform_name(const struct case_system_config *s,
                                                     const json_t *object, const char *name)
{
    return json_object_get(object, case_system_translate_name(s, "fields", name));
}

const json_t *case_system_get_event_detail(const struct case_system_config *s, const json_t *event,
                                           const char *name)
{
    return json_object_get(case_system_get_field_by_platform_name(s, event, "says"),
                           case_system_translate_name(s, "says", name));
}

const char *case_system_time_to_rfc3339(const json_t *time_text, char out[TIME_TEXT_SIZE])
{
    const char *text = json_string_value(time_text);
    struct time t;
    if (text == NULL || strlen(text) < 16) return NULL;
    (void)snprintf(out, TIME_TEXT_SIZE, "%.10sT%.5s:00.000+08:00", text, text + 11);
    return time_decode(bytes_str(out), &t) == GZ_OK ? out : NULL;
}

/* --- signed HTTP calls to the case system ----------------------------------------------------- */

struct signed_request {
    struct hmac                     signature; /* the request's HMAC, over its timestamp and body */
    char                            url[URL_MAX], timestamp[32];
    struct buf                      headers;
    struct http_client_request      request;
    struct http_answer              answer;
    struct case_system_call_options call;
    struct http_client             *single_use_client;
    int64_t                         deadline_ms; /* when to stop waiting, by the monotonic clock */
};
static void signed_request_fini(struct signed_request *r)
{
    if (r->call.http != NULL) http_client_watch(r->call.http, NULL, NULL);
    http_client_free(&r->single_use_client);
    hmac_fini(&r->signature);
    buf_fini(&r->headers);
    http_answer_fini(&r->answer);
}

static bool should_keep_waiting_for_response(void *ctx, uint64_t received)
{
    const struct signed_request *r = ctx;
    (void)received;
    return !*r->call.is_stopping && clock_monotonic_ms() < r->deadline_ms;
}

static enum gz_err init_signed_request(const struct case_system_config *s, const char *method,
                                       const char *target, struct signed_request *r)
{
    if (snprintf(r->url, sizeof r->url, "%s%s", s->url, target) >= URL_MAX) return GZ_LIMIT;
    (void)snprintf(r->timestamp, sizeof r->timestamp, "%lld", (long long)clock_now().s);
    hmac_init_suite(&r->signature, SUITE_INTL, buf_bytes(&s->signing_secret));
    hmac_add(&r->signature, bytes_str(r->timestamp));
    hmac_add(&r->signature, BYTES_LIT("\n"));
    r->request = (struct http_client_request){
        .method = method,
        .url = r->url,
        .timeout_ms = r->call.timeout_ms != 0 ? r->call.timeout_ms : ANSWER_MS,
        .body_max = r->call.response_size_max != 0 ? r->call.response_size_max : ANSWER_MAX};
    r->deadline_ms = clock_monotonic_ms() + r->request.timeout_ms;
    /* Each POST gets a new connection, because libcurl silently repeats a request if a reused
     * connection is cut. */
    if (strcmp(method, "POST") == 0) {
        TRY(http_client_new(&r->single_use_client));
        r->call.http = r->single_use_client;
    }
    if (r->call.is_stopping != NULL)
        http_client_watch(r->call.http, should_keep_waiting_for_response, r);
    return GZ_OK;
}

static enum gz_err sign_request(struct signed_request *r)
{
    const struct hash sum = hmac_of(&r->signature, r->request.body);
    char              hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(sum.b), hex);
    TRY(buf_addf(&r->headers, "Content-Type: application/json\r\nX-Timestamp: %s\r\nX-Sign: %s\r\n",
                 r->timestamp, hex));
    r->request.headers = buf_bytes(&r->headers);
    return GZ_OK;
}

/* Interprets the case system's HTTP response. For a file's upload, 413 counts as a refusal and not
 * as an outage, because the gateway would refuse the same large body again. */
static enum gz_err parse_case_system_response(const struct case_system_config *s,
                                              const struct signed_request *r, json_t **data)
{
    struct buf *refusal = r->call.refusal_text;
    if (r->answer.status == HTTP_TOO_LARGE && refusal != NULL)
        return refuse(refusal, GZ_DENIED, "文件超过办案系统的大小限制");
    if (r->answer.status != 200) return GZ_BUSY;
    DEFER(json_unref) json_t *answer = json_parse(buf_bytes(&r->answer.body));
    const json_t             *rules = json_object_get(s->mapping, "answer");
    const json_t *code = json_object_get(answer, case_system_translate_name(s, "answer", "code"));
    if (answer == NULL || code == NULL) return GZ_BUSY;
    if (data != NULL)
        *data =
            json_incref(json_object_get(answer, case_system_translate_name(s, "answer", "data")));
    if (json_equal(code, json_object_get(rules, "done"))) return GZ_OK;
    log_line(LOG_ERROR, "court", "the case system refuses code=%lld",
             (long long)json_integer_value(code));
    if (refusal == NULL) return GZ_DENIED;
    return refuse(refusal, GZ_DENIED,
                  json_member_str(answer, case_system_translate_name(s, "answer", "text")));
}

static enum gz_err send_request(const struct case_system_config *s, struct signed_request *r,
                                json_t **data)
{
    TRY(sign_request(r));
    if (http_client_send(r->call.http, &r->request, &r->answer) != GZ_OK) return GZ_BUSY;
    return parse_case_system_response(s, r, data);
}

enum gz_err case_system_http_get(const struct case_system_config *s,
                                 struct case_system_call_options call, const char *target,
                                 json_t **data)
{
    DEFER(signed_request_fini) struct signed_request r = {.call = call};
    TRY(init_signed_request(s, "GET", target, &r));
    return send_request(s, &r, data);
}

enum gz_err case_system_find_by_receipt_id(const struct case_system_config *s,
                                           struct http_client *http, const char *path_key,
                                           const char *query_field, const char *receipt_id,
                                           json_t **found)
{
    char target[CASE_TARGET_MAX];
    (void)snprintf(target, sizeof target, "%s?%s=%s", json_member_str(s->mapping, path_key),
                   case_system_translate_name(s, "fields", query_field), receipt_id);
    return case_system_http_get(s, (struct case_system_call_options){.http = http}, target, found);
}

enum gz_err case_system_http_post(const struct case_system_config *s,
                                  struct case_system_call_options call, const char *path_key,
                                  const json_t *object)
{
    DEFER(free_secret_text) char                    *text = json_dumps(object, JSON_COMPACT);
    DEFER(signed_request_fini) struct signed_request r = {.call = call};
    if (text == NULL) return GZ_MEMORY;
    TRY(init_signed_request(s, "POST", json_member_str(s->mapping, path_key), &r));
    r.request.body = bytes_str(text);
    return send_request(s, &r, NULL);
}

enum gz_err case_system_http_post_stream(const struct case_system_config *s,
                                         struct case_system_call_options call, const char *path_key,
                                         const struct http_body_source bodies[2])
{
    DEFER(signed_request_fini) struct signed_request r = {.call = call};
    struct bytes                                     piece;
    TRY(init_signed_request(s, "POST", json_member_str(s->mapping, path_key), &r));
    for (uint64_t n = 0; n < bodies[0].size; n += piece.n) {
        TRY(bodies[0].next(bodies[0].ctx, &piece));
        hmac_add(&r.signature, piece);
    }
    TRY(sign_request(&r));
    if (http_client_stream(r.single_use_client, &r.request, bodies[1], &r.answer) != GZ_OK)
        return GZ_BUSY;
    return parse_case_system_response(s, &r, NULL);
}
