/* The error responses of the courts' filing API: application/problem+json (RFC 9457) with a stable
 * code and the request's ID. A refused request has had no effect, except with the code "failed",
 * where the outcome is unknown. */
#pragma once
#include "host/http_server.h"
#include "host/http_signature.h"

/* The errors of the filing API, each as X(name, HTTP status, code, title, Retry-After in
 * seconds). */
#define COURT_PROBLEMS(X)                                                                          \
    X(PARAMETER, 400, "parameter", "请求参数不符合要求", 0)                                        \
    X(MALFORMED, 400, "malformed", "请求不符合 HTTP 或接口说明", 0)                                \
    X(DENIED, 403, "denied", "网关证书与签名不属于同一机构", 0)                                    \
    X(NOT_FOUND, 404, "not_found", "该资源当前不存在", 0)                                          \
    X(METHOD, 405, "method_not_allowed", "该地址不支持此方法", 0)                                  \
    X(NOT_PUBLISHED, 409, "not_published", "回执尚未经法院共签，请稍后再取", 2)                    \
    X(FILE_DIGEST, 409, "file_digest", "文件与哈希值不符，已全部丢弃：请重新上传原件", 0)          \
    X(CLOSED, 409, "closed", "案件已裁判或已终结，未作任何处理", 0)                                \
    X(TOO_LARGE, 413, "too_large", "请求超过受理规则规定的上限，未作任何处理", 0)                  \
    X(MEDIA_TYPE, 415, "media_type", "不支持该内容类型", 0)                                        \
    X(TOO_MANY, 429, "too_many", "请求过于频繁或数量过多，未作任何处理", 1)                        \
    X(FAILED, 500, "failed", "平台出错，结果不明：请按编号查询，或原样重发", 0)                    \
    X(UNAVAILABLE, 503, "unavailable", "暂时无法办理，未作任何处理", 5)

enum filing_api_error {
#define COURT_PROBLEM_ENUM(name, status, code, title, retry) COURT_##name,
    COURT_PROBLEMS(COURT_PROBLEM_ENUM)
#undef COURT_PROBLEM_ENUM
};
/* Fills the reply with the error response for `problem`, and returns GZ_OK. `detail` may be
 * NULL. */
enum gz_err filing_api_refuse(const struct http_request *r, enum filing_api_error problem,
                              const char *detail, struct http_reply *reply);
/* Fills the reply with a 401 that names the signature rule that failed, and returns GZ_OK. */
enum gz_err filing_api_refuse_signature(const struct http_request          *r,
                                        const struct http_signature_result *s,
                                        struct http_reply                  *reply);
/* Fills the reply with the error response for an internal error code, and returns GZ_OK. */
enum gz_err filing_api_refuse_for_error(const struct http_request *r, enum gz_err e,
                                        struct http_reply *reply);
/* Writes the problem+json body for a request that the HTTP server itself refuses. Use it as
 * http_options.write_refusal. */
enum gz_err filing_api_write_refusal_body(const struct http_refusal *r, struct buf *out);
