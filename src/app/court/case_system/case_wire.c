#include "app/court/case_system/case_wire.h"

#include <stdio.h>

#include "base/owned.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_value.h"

enum { URL_MAX = 1024, ANSWER_MS = 30 * 1000, ANSWER_MAX = 4 * 1024 * 1024 };

const char *case_word(const struct case_system *s, const char *group, const char *name)
{
    const char *text = json_string_value(json_object_get(json_object_get(s->mapping, group), name));
    return text == NULL ? "" : text;
}

const json_t *case_field(const struct case_system *s, const json_t *object, const char *name)
{
    return json_object_get(object, case_word(s, "fields", name));
}

const json_t *case_says(const struct case_system *s, const json_t *event, const char *name)
{
    return json_object_get(case_field(s, event, "says"), case_word(s, "says", name));
}

const char *case_time_text(const json_t *said, char out[TIME_TEXT_SIZE])
{
    const char *text = json_string_value(said);
    struct time t;
    if (text == NULL || strlen(text) < 16) return NULL;
    (void)snprintf(out, TIME_TEXT_SIZE, "%.10sT%.5s:00.000+08:00", text, text + 11);
    return time_decode(bytes_str(out), &t) == GZ_OK ? out : NULL;
}

json_t *case_parties(const struct case_system *s, const struct filed_line *line)
{
    json_t *list = json_array();
    POOL_EACH(p, line->parties) {
        const char *role = case_word(s, "roles", p->role_name);
        if (role[0] == 0) continue; /* it does not register agents */
        if (p->is_dropped) continue;
        (void)json_array_append_new(list, json_pack("{s:s, s:s}", case_word(s, "fields", "role"),
                                                    role, case_word(s, "fields", "name"), p->name));
    }
    return list;
}

/* --- calls ----------------------------------------------------------------------------------- */

/* Over both, one after the other. */
static void sign_request(struct bytes key, struct bytes stamp, struct bytes body,
                         char hex[2 * HASH_SIZE + 1])
{
    DEFER(hmac_fini) struct hmac m;
    hmac_init_suite(&m, SUITE_INTL, key);
    hmac_add(&m, stamp);
    const struct hash sum = hmac_of(&m, body);
    text_to_hex(BYTES_OF(sum.b), hex);
}

static enum gz_err ask_system(const struct case_system *s, struct http_client *http,
                              const char *method, const char *target, struct bytes body,
                              json_t **data)
{
    DEFER(buf_fini) struct buf                 headers = {0};
    DEFER(http_answer_fini) struct http_answer a = {0};
    char                                       url[URL_MAX], stamp[32], sum[2 * HASH_SIZE + 1];
    if (snprintf(url, sizeof url, "%s%s", s->url, target) >= URL_MAX) return GZ_LIMIT;
    (void)snprintf(stamp, sizeof stamp, "%lld\n", (long long)clock_now().s);
    sign_request(buf_bytes(&s->key), bytes_str(stamp), body, sum);
    TRY(buf_addf(&headers, "Content-Type: application/json\r\nX-Timestamp: %.*s\r\nX-Sign: %s\r\n",
                 (int)strlen(stamp) - 1, stamp, sum));
    const struct http_client_request r = {.method = method,
                                          .url = url,
                                          .headers = buf_bytes(&headers),
                                          .body = body,
                                          .timeout_ms = ANSWER_MS,
                                          .body_max = ANSWER_MAX};
    if (http_client_send(http, &r, &a) != GZ_OK || a.status != 200) return GZ_BUSY;
    DEFER(json_unref) json_t *answer = json_parse(buf_bytes(&a.body));
    const json_t             *rules = json_object_get(s->mapping, "answer");
    const json_t             *code = json_object_get(answer, case_word(s, "answer", "code"));
    if (answer == NULL || code == NULL) return GZ_BUSY;
    *data = json_incref(json_object_get(answer, case_word(s, "answer", "data")));
    if (json_equal(code, json_object_get(rules, "done"))) return GZ_OK;
    log_line(LOG_ERROR, "court", "the case system refuses code=%lld",
             (long long)json_integer_value(code));
    return GZ_DENIED;
}

enum gz_err case_get(const struct case_system *s, struct http_client *http, const char *target,
                     json_t **data)
{
    return ask_system(s, http, "GET", target, (struct bytes){NULL, 0}, data);
}

enum gz_err case_find(const struct case_system *s, struct http_client *http, const char *path,
                      const char *field, const char *receipt_id, json_t **found)
{
    char target[CASE_TARGET_MAX];
    (void)snprintf(target, sizeof target, "%s?%s=%s", json_member_str(s->mapping, path),
                   case_word(s, "fields", field), receipt_id);
    return case_get(s, http, target, found);
}

enum gz_err case_post(const struct case_system *s, const char *path, const json_t *object)
{
    DEFER(free_secret_text) char               *text = json_dumps(object, JSON_COMPACT);
    DEFER(json_unref) json_t                   *data = NULL;
    DEFER(http_client_free) struct http_client *once = NULL;
    if (text == NULL) return GZ_MEMORY;
    /* A connection of its own: libcurl sends a request again by itself where a kept one is cut. */
    TRY(http_client_new(&once));
    return ask_system(s, once, "POST", json_member_str(s->mapping, path), bytes_str(text), &data);
}
