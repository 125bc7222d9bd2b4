/* Signs and verifies HTTP requests under RFC 9421, as the API for filing lawsuits with courts
 * requires. A signature covers the method, the full URL and, if present, Content-Digest (RFC 9530),
 * Content-Type, Webhook-Id and Webhook-Timestamp. Both sides agree on the base URL
 * ("https://court.example", no trailing slash). It is never read from Host, which gateways
 * rewrite. */
#pragma once
#include "base/date.h"
#include "host/signing_key_rejection_reason.h"
#include "host/http_message.h"
#include "host/signer.h"

enum {
    /* The minimum length of a nonce. Its characters must be A-Z, a-z, 0-9, _ or -. */
    HTTP_NONCE_MIN = 16,
    HTTP_NONCE_MAX = 64,
    /* How far a signature's creation time may differ from the server's clock, in either
     * direction. */
    HTTP_SIGNATURE_WINDOW_S = 300,
    HTTP_KEYID_MAX = KEY_NAME_MAX + 1 + 2 * KEY_ID_SIZE,
};

/* Writes and returns the keyid, "organisation+ID". */
const char *http_signature_format_keyid(const struct key *k, char out[HTTP_KEYID_MAX + 1]);

/* --- Signing an outgoing request -------------------------------------------------------------- */

struct http_to_sign {
    const char  *method; /* Such as "GET". POST and PUT always have a body, possibly empty. */
    /* The base URL agreed with the server. The signature covers this URL even if the request goes
     * to another address, such as a gateway. */
    const char  *base;
    const char  *target;       /* The path and query, exactly as on the request line. */
    const char  *content_type; /* NULL if the request has no Content-Type. */
    /* The Webhook-Id header of a callback request, or NULL for any other request. A callback also
     * sends the signature's creation time as Webhook-Timestamp. */
    const char  *webhook_id;
    struct bytes body;
    int64_t      created_s; /* The current time, in Unix seconds. */
    const char  *nonce;     /* If NULL, a fresh nonce is generated. Each attempt needs a new one. */
};
/* Signs an HTTP request and appends its header lines, each ending in CRLF. They include the signed
 * headers Content-Type and Webhook-*. `s` must hold a key for signing HTTP requests. GZ_MALFORMED:
 * a value is not printable ASCII, a POST or PUT has no content_type, or the nonce or the key's name
 * is malformed. */
enum gz_err http_signature_make(struct signer *s, const struct http_to_sign *r,
                                struct buf *headers);

/* --- Verifying the signature of an incoming request ------------------------------------------- */

/* The rules that a signed request must pass, in the order of checking. Each row is X(name, the
 * error code of the 401 response, the response's title). */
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

enum http_signature_check_rule {
#define HTTP_SIGNATURE_ENUM(name, code, title) name,
    HTTP_SIGNATURE_TABLE(HTTP_SIGNATURE_ENUM)
#undef HTTP_SIGNATURE_ENUM
};
const char *http_signature_error_code(enum http_signature_check_rule rule);

/* A registered key, with the first and last date on which it is valid (Beijing time). */
struct http_signing_key {
    struct key  key;
    struct date valid_from, valid_until;
};
/* The settings and callbacks with which a server verifies request signatures. If a callback returns
 * an error that its comment does not list, the check ends with that error. */
struct http_signature_verifier {
    const char *base_url;
    int64_t     now_s;
    void       *ctx;
    /* Looks up a key by its id, "organisation+ID". Returns GZ_MISSING if none is registered. */
    enum gz_err (*find_key)(void *ctx, struct bytes keyid, struct http_signing_key *out);
    /* Stores the nonce until until_s (Unix seconds, inclusive), across restarts. GZ_CONFLICT: this
     * key has already used the nonce. Called only after the signature has verified. */
    enum gz_err (*store_nonce)(void *ctx, struct bytes keyid, struct bytes nonce, int64_t until_s);
    /* Optionally verifies a signature in place of key_verify, for speed. May be NULL. */
    enum gz_err (*verify)(void *ctx, const struct key *key, struct bytes message,
                          const uint8_t signature[KEY_SIGNATURE_SIZE]);
    /* Returns why the key that was just looked up is blocked. If this callback is NULL, only the
     * key's validity dates are checked. */
    enum signing_key_rejection_reason (*find_block_reason)(void *ctx);
};
struct http_signature_result {
    enum http_signature_check_rule
        failed_rule; /* The first rule that failed, or HTTP_SIGNATURE_FITS. */
    /* Why the key is blocked, if the request was rejected although its signature is valid. */
    enum signing_key_rejection_reason block_reason;
    /* The explanation of a rejection, for the client. If the signature did not verify, it includes
     * the text that should have been signed. */
    struct buf                        detail;
    /* The signer's public key. Its `name` is the signer's organisation. */
    struct key                        key;
    /* The Content-Digest header, borrowed from the request. Its pointer is NULL if there is no
     * body. */
    struct bytes                      digest;
};
void        http_signature_fini(struct http_signature_result *s);
const char *http_signature_error_title(const struct http_signature_result *s);
const char *http_signature_key_rejection_reason(
    const struct http_signature_result *s); /* NULL if the signer's key is not blocked. */
/* Verifies a request's signature, apart from the body's digest. Call it before reading the body. On
 * GZ_DENIED, *out says which rule failed. The caller frees *out in either case. */
enum gz_err http_signature_check(const struct http_head               *head,
                                 const struct http_signature_verifier *j,
                                 struct http_signature_result         *out);
/* Checks the Content-Digest header against `body`, the hash of the whole body under the algorithm
 * suite of the signer's key. Returns GZ_DENIED if they differ. */
enum gz_err http_signature_check_body(struct http_signature_result *s, struct hash body);
