#include "api/court/filing_api_errors.h"

#include "app/outage.h"
#include "core/json.h"
#include "host/host.h"

enum { UNAUTHORIZED = 401 };

static const struct {
    int         status;
    const char *code, *title;
    unsigned    retry_s;
} problems[] = {
#define COURT_PROBLEM_ROW(name, status, code, title, retry) {status, code, title, retry},
    COURT_PROBLEMS(COURT_PROBLEM_ROW)
#undef COURT_PROBLEM_ROW
};

static enum gz_err begin_error_response_json(int status, const char *code, const char *title,
                                             struct buf *out)
{
    return buf_addf(out,
                    "{\"type\":\"urn:guzheng:problem:%s\",\"status\":%d,\"title\":\"%s\","
                    "\"code\":\"%s\"",
                    code, status, title, code);
}

static enum gz_err finish_error_response_json(struct bytes detail, const char *request_id,
                                              struct buf *out)
{
    if (detail.n > 0) {
        TRY(buf_add_str(out, ",\"detail\":"));
        TRY(json_add_string(detail, out));
    }
    return buf_addf(out, ",\"request_id\":\"%s\"}", request_id);
}

enum gz_err filing_api_refuse(const struct http_request *r, enum filing_api_error problem,
                              const char *detail, struct http_reply *reply)
{
    reply->status = problems[problem].status;
    reply->content_type = "application/problem+json";
    reply->retry_after_s = problems[problem].retry_s;
    TRY(begin_error_response_json(problems[problem].status, problems[problem].code,
                                  problems[problem].title, &reply->body));
    return finish_error_response_json(bytes_str(detail == NULL ? "" : detail), r->id, &reply->body);
}

enum gz_err filing_api_refuse_signature(const struct http_request          *r,
                                        const struct http_signature_result *s,
                                        struct http_reply                  *reply)
{
    reply->status = UNAUTHORIZED;
    reply->authenticate = "Signature";
    reply->content_type = "application/problem+json";
    TRY(begin_error_response_json(UNAUTHORIZED, http_signature_error_code(s->failed_rule),
                                  http_signature_error_title(s), &reply->body));
    const char *state = http_signature_key_rejection_reason(s);
    if (state != NULL) TRY(buf_add_all(&reply->body, ",\"caller_state\":\"", state, "\""));
    return finish_error_response_json(buf_bytes(&s->detail), r->id, &reply->body);
}

static enum filing_api_error api_error_of_internal_error(enum gz_err e)
{
    switch (e) {
    case GZ_MALFORMED: return COURT_MALFORMED;
    case GZ_LIMIT: return COURT_TOO_LARGE;
    case GZ_MISSING:
    case GZ_ERASED: return COURT_NOT_FOUND;
    case GZ_BUSY:
    case GZ_MEMORY: return COURT_UNAVAILABLE;
    default: return COURT_FAILED;
    }
}

enum gz_err filing_api_refuse_for_error(const struct http_request *r, enum gz_err e,
                                        struct http_reply *reply)
{
    const enum filing_api_error p = api_error_of_internal_error(e);
    if (p == COURT_FAILED)
        log_line(LOG_ERROR, "court", "failed code=%s request_id=%s", err_name(e), r->id);
    reply->body.n = 0;
    return filing_api_refuse(r, p, p == COURT_UNAVAILABLE ? outage_sentence() : NULL, reply);
}

enum gz_err filing_api_write_refusal_body(const struct http_refusal *r, struct buf *out)
{
    size_t i = 0;
    while (i < COURT_FAILED && problems[i].status != r->status) i++;
    if (r->status == 503) i = COURT_UNAVAILABLE;
    if (r->status == 400) i = COURT_MALFORMED;
    const struct bytes detail = r->detail == NULL ? (struct bytes){0} : bytes_str(r->detail);
    TRY(begin_error_response_json(r->status, problems[i].code, problems[i].title, out));
    return finish_error_response_json(detail, r->request_id, out);
}
