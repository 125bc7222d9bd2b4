/* Signed HTTP requests, by the profile of RFC 9421 that the courts' filing interface fixes. Covered
 * are the method, the whole address and, where the request has them, Content-Digest (RFC 9530),
 * Content-Type, Webhook-Id and Webhook-Timestamp. The address is base + target: base is agreed
 * between the two sides ("https://court.example", no slash at its end) and never read from Host,
 * which gateways rewrite. */
#pragma once
#include "base/date.h"
#include "host/http_bar.h"
#include "host/http_message.h"
#include "host/signer.h"

enum {
    HTTP_NONCE_MIN = 16, /* characters of A-Z a-z 0-9 _ - */
    HTTP_NONCE_MAX = 64,
    HTTP_SIGNATURE_WINDOW_S = 300, /* created may be off by so much, either way */
    HTTP_KEYID_MAX = KEY_NAME_MAX + 1 + 2 * KEY_ID_SIZE,
};

/* Writes and returns the keyid, "organisation+ID". */
const char *http_keyid_write(const struct key *k, char out[HTTP_KEYID_MAX + 1]);

/* --- signing ---------------------------------------------------------------------------------- */

struct http_to_sign {
    const char  *method;       /* "GET"; POST and PUT have a body, if an empty one */
    const char  *base;         /* as agreed, whatever address the request is sent to */
    const char  *target;       /* path and query, as they will stand on the request line */
    const char  *content_type; /* NULL: none */
    const char  *webhook_id;   /* of a call-back; Webhook-Timestamp is then created. NULL: none */
    struct bytes body;
    int64_t      created_s; /* Unix seconds: now */
    const char  *nonce;     /* NULL: a fresh one, as every sending needs */
};
/* Appends the header lines of the request, each with its CRLF, as http_client_send takes them:
 * Content-Type and Webhook-* too, so that what is signed is what is sent. s is of KEY_HTTP.
 * GZ_MALFORMED: a value that no header can carry (not printable ASCII), a POST or PUT without
 * content_type, a nonce or a name of the key without the form. */
enum gz_err http_signature_make(struct signer *s, const struct http_to_sign *r,
                                struct buf *headers);

/* --- checking --------------------------------------------------------------------------------- */

/* X(name, code of the 401, its title). In the order in which they are checked. */
#define HTTP_SIGNATURE_TABLE(X)                                                                    \
    X(HTTP_SIGNATURE_FITS, "", "")                                                                 \
    X(HTTP_SIGNATURE_MISSING, "signature_missing", "请求缺少签名")                                 \
    X(HTTP_SIGNATURE_FORM, "signature_form", "签名的格式不符")                                     \
    X(HTTP_SIGNATURE_COVERAGE, "signature_coverage", "签名未恰好覆盖应签的内容")                   \
    X(HTTP_SIGNATURE_KEY, "key_unknown", "密钥未登记，或不在有效期内")                             \
    X(HTTP_SIGNATURE_TIME, "signature_time", "签名时间不在窗口内")                                 \
    X(HTTP_SIGNATURE_WRONG, "signature_wrong", "签名验证不通过")                                   \
    X(HTTP_SIGNATURE_NONCE, "nonce_reused", "随机串已使用过")                                      \
    X(HTTP_SIGNATURE_DIGEST, "content_digest", "正文与摘要不符")

enum http_signature_rule {
#define HTTP_SIGNATURE_ENUM(name, code, title) name,
    HTTP_SIGNATURE_TABLE(HTTP_SIGNATURE_ENUM)
#undef HTTP_SIGNATURE_ENUM
};
const char *http_signature_code(enum http_signature_rule rule);

/* A key as it was registered, with its first and last day (Beijing time). */
struct http_key {
    struct key  key;
    struct date first, last;
};
/* What the side that is asked knows. The callbacks' other errors end the check and are returned. */
struct http_signature_judge {
    const char *base;
    int64_t     now_s;
    void       *ctx;
    /* GZ_MISSING: no key is registered under this keyid, "organisation+ID". */
    enum gz_err (*find_key)(void *ctx, struct bytes keyid, struct http_key *out);
    /* Keep the nonce until until_s (Unix seconds, that second included), across restarts.
     * GZ_CONFLICT: this key has used it already. Asked only once the signature is right. */
    enum gz_err (*take_nonce)(void *ctx, struct bytes keyid, struct bytes nonce, int64_t until_s);
    /* A faster replacement for key_verify, or NULL. */
    enum gz_err (*verify)(void *ctx, const struct key *key, struct bytes message,
                          const uint8_t signature[KEY_SIGNATURE_SIZE]);
    /* Why the key that find_key has just returned may not call. NULL: only its days can bar it. */
    enum http_bar (*find_bar)(void *ctx);
};
struct http_signature {
    enum http_signature_rule rule;   /* the first that fails, or HTTP_SIGNATURE_FITS */
    enum http_bar            bar;    /* with HTTP_SIGNATURE_KEY, if the signature is valid */
    struct buf               detail; /* why, for the caller; of signature_wrong with the base */
    struct key               key;    /* who has signed: key.name is the organisation */
    struct bytes             digest; /* Content-Digest, in the request's head; at NULL: no body */
};
void        http_signature_fini(struct http_signature *s);
const char *http_signature_title(const struct http_signature *s);
const char *http_signature_caller_state(const struct http_signature *s); /* NULL: none is told */
/* All rules but the body's: call it before the body is read. GZ_DENIED: a rule fails, see *out,
 * which is set then too; the caller frees it either way. */
enum gz_err http_signature_check(const struct http_head *head, const struct http_signature_judge *j,
                                 struct http_signature *out);
/* The last rule. body: hash of the whole body by s->key.suite. GZ_DENIED as above. */
enum gz_err http_signature_check_body(struct http_signature *s, struct hash body);
