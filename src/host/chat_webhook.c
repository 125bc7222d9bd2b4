#include "host/chat_webhook.h"

#include <openssl/hmac.h>
#include <stdio.h>

#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { CHAT_ANSWER_MAX = 64 * 1024, SIGN_BYTES = 32, SIGN_TEXT_SIZE = 45, STAMP_SIZE = 24 };
enum { TOO_MANY_REQUESTS = 429 };

struct chat_webhook_signature {
    char timestamp[STAMP_SIZE], text[SIGN_TEXT_SIZE];
};

/* Signs a chat webhook request with HMAC-SHA256, based on the text "timestamp, newline, secret".
 * DingTalk signs this text with the secret as the key. Feishu uses the text as the key for an empty
 * message. Timestamps are in milliseconds for DingTalk and seconds for Feishu. */
static enum gz_err sign_webhook_request(const struct chat_webhook     *h,
                                        struct chat_webhook_signature *out)
{
    DEFER(wiped_buf_fini) struct buf both = {0};
    const struct time                now = clock_now();
    const bool                       is_feishu = h->kind == CHAT_FEISHU;
    uint8_t                          mac[SIGN_BYTES];
    (void)snprintf(out->timestamp, STAMP_SIZE, "%lld",
                   (long long)(is_feishu ? now.s : time_to_ms(now)));
    TRY(buf_add_all(&both, out->timestamp, "\n", h->secret));
    const struct bytes key = is_feishu ? buf_bytes(&both) : bytes_str(h->secret);
    if (HMAC(EVP_sha256(), key.p, (int)key.n, both.p, is_feishu ? 0 : both.n, mac, NULL) == NULL)
        return GZ_MEMORY;
    base64_encode(BASE64_STD_PADDED, BYTES_OF(mac), out->text);
    out->text[SIGN_TEXT_SIZE - 1] = 0;
    return GZ_OK;
}

static enum gz_err write_signed_url(const char *url, const struct chat_webhook_signature *sign,
                                    struct buf *out)
{
    TRY(buf_add_all(out, url, strchr(url, '?') == NULL ? "?" : "&", "timestamp=", sign->timestamp,
                    "&sign="));
    for (const char *c = sign->text; *c != 0; c++)
        TRY(strchr("+/=", *c) != NULL ? buf_addf(out, "%%%02X", (unsigned)*c)
                                      : buf_add_byte(out, (uint8_t)*c));
    return buf_add_byte(out, 0);
}

/* Builds the request body. sign is NULL if no secret is configured. */
static json_t *build_chat_request_body(enum chat_service kind, struct bytes text,
                                       const struct chat_webhook_signature *sign)
{
    if (kind != CHAT_FEISHU)
        return json_pack("{s:s, s:{s:s%}}", "msgtype", "text", "text", "content", text.p, text.n);
    return json_pack("{s:s, s:{s:s%}, s:s*, s:s*}", "msg_type", "text", "content", "text", text.p,
                     text.n, "timestamp", sign == NULL ? NULL : sign->timestamp, "sign",
                     sign == NULL ? NULL : sign->text);
}

static size_t collect_chat_response(char *data, size_t size, size_t n, void *ctx)
{
    struct buf        *answer = ctx;
    const struct bytes some = {(const uint8_t *)data, size * n};
    return answer->n + some.n <= CHAT_ANSWER_MAX && buf_add(answer, some) == GZ_OK ? some.n : 0;
}

/* Returns true if the chat service's error `code` means that it is busy or limits the request
 * rate. */
static bool is_rate_limit_error(enum chat_service kind, json_int_t code)
{
    switch (kind) {
    case CHAT_WECOM: return code == -1 || code == 45009 || code == 45033;
    case CHAT_DINGTALK: return code == -1 || code == 130101 || code == 410100;
    case CHAT_FEISHU: return code == 11232 || code == 230020;
    }
    return false;
}

/* Checks the service's response. Its error text is never copied into why, because it may quote the
 * webhook's URL. */
static enum gz_err check_chat_answer(enum chat_service kind, long status, struct bytes answer,
                                     struct buf *why)
{
    DEFER(json_unref) json_t *response = json_parse(answer);
    const json_t *code = json_object_get(response, kind == CHAT_FEISHU ? "code" : "errcode");
    if (code == NULL && kind == CHAT_FEISHU) code = json_object_get(response, "StatusCode");
    if (status == 200 && json_is_integer(code) && json_integer_value(code) == 0) return GZ_OK;
    if (status == TOO_MANY_REQUESTS || is_rate_limit_error(kind, json_integer_value(code)))
        return refusef(why, GZ_LIMIT, "群机器人繁忙或被限流 (HTTP %ld，错误码 %lld)：请稍后重试",
                       status, json_integer_value(code));
    if (json_integer_value(code) != 0)
        TRY(buf_addf(why, "群机器人拒收，错误码 %lld：请核对其地址、加签密钥和关键词",
                     json_integer_value(code)));
    else TRY(buf_addf(why, "响应 (HTTP %ld) 与该类群机器人不符：请核对地址和 chat_kind", status));
    return GZ_DENIED;
}

enum gz_err chat_send(const struct chat_webhook *h, struct bytes text, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf url = {0};
    DEFER(buf_fini) struct buf       answer = {0};
    struct notification_connection   link = h->connection;
    struct chat_webhook_signature    sign;
    const bool                       is_signed = h->secret[0] != 0;
    if (is_signed) TRY(sign_webhook_request(h, &sign));
    if (is_signed && h->kind == CHAT_DINGTALK) {
        TRY(write_signed_url(link.url, &sign, &url));
        link.url = (const char *)url.p;
    }
    DEFER(json_unref) json_t *body =
        build_chat_request_body(h->kind, text, is_signed ? &sign : NULL);
    DEFER(notification_free_curl_list) struct curl_slist *headers =
        curl_slist_append(NULL, "Content-Type: application/json; charset=utf-8");
    DEFER(notification_curl_close) CURL *curl = NULL;
    TRY(notification_curl_open(&link, "http,https", &curl));
    char *wire = headers == NULL ? NULL : json_dumps(body, JSON_COMPACT);
    if (wire == NULL) return GZ_MEMORY;
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers);
    curl_easy_setopt(curl, CURLOPT_POSTFIELDS, wire);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, collect_chat_response);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, &answer);
    const CURLcode code = curl_easy_perform(curl);
    long           status = 0;
    free(wire);
    TRY(notification_explain_curl_error(code, why));
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
    return check_chat_answer(h->kind, status, buf_bytes(&answer), why);
}
