#include "app/court/case_system/case_system_protocol.h"

#include <stdio.h>

#include "base/heap_cleanup.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { URL_MAX = 1024, ANSWER_MS = 30 * 1000, ANSWER_MAX = 4 * 1024 * 1024, PAGES_MAX = 200 };
enum { LATE_MS = 1000 };

#define NOBODYS_RECEIPT "00000000-0000-7000-8000-000000000000"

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

const json_t *case_system_event_rule(const struct case_system_config *s, const json_t *event)
{
    const char *sort = json_string_value(case_system_get_field_by_platform_name(s, event, "sort"));
    return sort == NULL ? NULL : json_object_get(json_object_get(s->mapping, "events"), sort);
}

const char *case_system_path(const struct case_system_config *s, const char *path_key)
{
    return json_member_str(s->mapping, path_key);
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

static bool should_keep_waiting_for_response(void *ctx, uint64_t)
{
    struct signed_request *r = ctx;
    const int64_t          now_ms = clock_monotonic_ms();
    if (r->call.meanwhile != NULL && now_ms >= r->deadline_ms - r->request.timeout_ms + LATE_MS) {
        r->call.meanwhile(r->call.ctx);
        r->deadline_ms += clock_monotonic_ms() - now_ms;
    }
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

/* `sent` is the HTTP client's result. `body` may be NULL. */
static enum gz_err read_response(const struct case_system_config *s, const struct signed_request *r,
                                 enum gz_err sent, json_t **body)
{
    DEFER(wiped_buf_fini) struct buf unused_why = {0};
    DEFER(json_unref) json_t        *unused_body = NULL;
    struct buf                      *why = r->call.why != NULL ? r->call.why : &unused_why;
    if (sent == GZ_LIMIT) return refuse(why, GZ_MALFORMED, "办案系统的答复过长，无法读取");
    if (sent != GZ_OK) return refuse(why, GZ_BUSY, "办案系统无响应");
    return case_system_answer_read(s, &r->answer, body != NULL ? body : &unused_body, why);
}

static enum gz_err send_request(const struct case_system_config *s, struct signed_request *r,
                                json_t **body)
{
    TRY(sign_request(r));
    return read_response(s, r, http_client_send(r->call.http, &r->request, &r->answer), body);
}

enum gz_err case_system_http_get(const struct case_system_config *s,
                                 struct case_system_call_options call, const char *target,
                                 json_t **body)
{
    DEFER(signed_request_fini) struct signed_request r = {.call = call};
    TRY(init_signed_request(s, "GET", target, &r));
    return send_request(s, &r, body);
}

enum gz_err case_system_get_next_page(const struct case_system_config *s,
                                      struct case_system_call_options call, const char *target,
                                      const char *key, struct case_system_rows *rows)
{
    DEFER(json_unref) json_t *body = NULL;
    const char               *parameter = case_system_translate_name(s, "answer", "page");
    const size_t              before = json_array_size(rows->all);
    const bool                is_first = rows->pages_n == 0;
    char                      paged[URL_MAX];
    if (!is_first && (!rows->is_partial || parameter[0] == 0 || rows->pages_n == PAGES_MAX))
        return GZ_MISSING;
    (void)snprintf(paged, sizeof paged, "%s&%s=%d", target, parameter, rows->pages_n + 1);
    TRY(case_system_http_get(s, call, is_first ? target : paged, &body));
    TRY(case_system_answer_add_rows(s, body, key, rows, call.why));
    if (is_first || json_array_size(rows->all) > before) return GZ_OK;
    rows->is_partial = true;
    return GZ_MISSING;
}

/* For each kind of lookup: its path, the field of the receipt ID, and a field of every row. */
static const struct {
    const char *path_key, *receipt, *key;
} lookups[] = {[LOOKUP_SUIT] = {"case_path", "ref", "ref"},
               [LOOKUP_FOLLOW_UP] = {"request_path", "request", "request"},
               [LOOKUP_FILES] = {"file_path", "ref", "file_number"}};

static enum gz_err get_all_pages(const struct case_system_config *s,
                                 struct case_system_call_options call, struct case_system_lookup l,
                                 struct case_system_rows *out)
{
    DEFER(buf_fini) struct buf target = {0};
    const int64_t              end_ms = clock_monotonic_ms() + ANSWER_MS;
    enum gz_err                e;
    TRY(buf_add_all(&target, case_system_path(s, lookups[l.kind].path_key), "?",
                    case_system_translate_name(s, "fields", lookups[l.kind].receipt), "=",
                    l.receipt_id));
    if (l.file_number != 0)
        TRY(buf_addf(&target, "&%s=%d", case_system_translate_name(s, "fields", "file_number"),
                     l.file_number));
    TRY(buf_add_byte(&target, 0));
    do e = case_system_get_next_page(s, call, (const char *)target.p, lookups[l.kind].key, out);
    while (e == GZ_OK && clock_monotonic_ms() < end_ms);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Rows that name no receipt ID prove nothing. The interface of files does not require one, so
 * their rows count if the case system shows that it filters: it has none for nobody's receipt. */
static enum gz_err check_nameless_rows(const struct case_system_config *s,
                                       struct case_system_call_options  call,
                                       struct case_system_lookup        l)
{
    DEFER(case_system_rows_fini) struct case_system_rows control = {0};
    l.receipt_id = NOBODYS_RECEIPT;
    const enum gz_err e =
        l.kind == LOOKUP_FILES ? get_all_pages(s, call, l, &control) : GZ_MALFORMED;
    if (e == GZ_BUSY) return e;
    call.why->n = 0;
    if ((e == GZ_OK || e == GZ_DENIED) && json_array_size(control.all) == 0) return GZ_OK;
    return refuse(call.why, GZ_MALFORMED, "办案系统的查询结果未写明收件编号，无法确定是否属于本案");
}

enum gz_err case_system_look_up(const struct case_system_config *s,
                                struct case_system_call_options  call,
                                struct case_system_lookup lookup, struct case_system_rows *out)
{
    const char *field = lookups[lookup.kind].receipt;
    enum gz_err e = get_all_pages(s, call, lookup, out);
    bool        are_named = json_array_size(out->all) == 0;
    JSON_EACH(row, out->all) {
        const json_t *receipt = case_system_get_field_by_platform_name(s, row, field);
        /* A case that was filed at the counter has null. */
        are_named |=
            lookup.kind == LOOKUP_FILES ? json_string_length(receipt) > 0 : receipt != NULL;
    }
    if (are_named) case_system_answer_keep_own(s, field, lookup.receipt_id, out);
    else if (e == GZ_OK) e = check_nameless_rows(s, call, lookup);
    if (e != GZ_OK) (void)json_array_clear(out->all);
    return e;
}

enum gz_err case_system_http_post(const struct case_system_config *s,
                                  struct case_system_call_options call, const char *path_key,
                                  const json_t *object)
{
    DEFER(free_secret_text) char                    *text = json_dumps(object, JSON_COMPACT);
    DEFER(signed_request_fini) struct signed_request r = {.call = call};
    if (text == NULL) return GZ_MEMORY;
    TRY(init_signed_request(s, "POST", case_system_path(s, path_key), &r));
    r.request.body = bytes_str(text);
    return send_request(s, &r, NULL);
}

enum gz_err case_system_http_post_stream(const struct case_system_config *s,
                                         struct case_system_call_options call, const char *path_key,
                                         const struct http_body_source bodies[2])
{
    DEFER(signed_request_fini) struct signed_request r = {.call = call};
    struct bytes                                     piece;
    TRY(init_signed_request(s, "POST", case_system_path(s, path_key), &r));
    for (uint64_t n = 0; n < bodies[0].size; n += piece.n) {
        TRY(bodies[0].next(bodies[0].ctx, &piece));
        hmac_add(&r.signature, piece);
    }
    TRY(sign_request(&r));
    return read_response(
        s, &r, http_client_stream(r.single_use_client, &r.request, bodies[1], &r.answer), NULL);
}
